//! Tests of `report`.

use crate::fixture::{Fixture, Original, execute, offered};
use serde_json::Value;
use std::fs;

fn fixture_with(record: &str) -> Fixture {
    let fixture = Fixture::new();
    fs::create_dir_all(fixture.path(".learn")).unwrap();
    fs::write(fixture.path(".learn/progress.toml"), format!("schema = 1\n{record}")).unwrap();
    fixture
}

/// Progress with solved, committed, attempted and hand-edited entries.
const RECORD: &str = r#"
[steps."02-fan-out-search/operate"]
tries = 7
hints = 3
solved = "2026-03-04T05:06:07Z"
[steps."02-fan-out-search/predict"]
tries = 2
hints = 0
[steps."02-fan-out-search/choose"]
tries = 1
hints = 1
[steps."04-retry-storm/operate"]
tries = 1
solution_shown = true
solved = "=HYPERLINK(\"http://example.org\",\"x\")"
[designs.02-fan-out-search]
committed = "2026-03-03T00:00:00Z"
shown_anyway = true
"#;

/// The points for a claim. A step that was solved before claims became separate includes its claim.
const CLAIM: u32 = 3;

fn minutes(design: &str, kind: &str) -> u32 {
    let manifest = &Original::of(design).manifest;
    manifest.steps.iter().find(|s| s.kind.word() == kind).unwrap().minutes
}

#[test]
fn points_come_from_saved_progress_and_hints_are_free() {
    let fixture = fixture_with(RECORD);
    let result = fixture.learn(&["report"]);
    assert_eq!((result.code, fixture.calls()), (0, 0), "{}", result.err);
    let own = minutes("02", "predict") + minutes("02", "operate") + CLAIM;
    for part in [
        format!(
            "✓ 02/operate     {0:>3} of {0:>3}  solved 2026-03-04, 7 attempts, 3 hints\n",
            minutes("02", "operate")
        ),
        format!(
            "✓ 02/predict     {0:>3} of {0:>3}  committed 2026-03-03, 2 attempts\n",
            minutes("02", "predict")
        ),
        format!(
            "· 02/choose        0 of {:>3}  in progress, 1 attempt, 1 hint\n",
            minutes("02", "choose")
        ),
        format!("02  Fan-out search  {own} of "),
        format!("Total  {} of ", own + minutes("04", "operate") + CLAIM),
        ", 1 attempt, solution viewed early\n".into(),
        "results were viewed before the predictions were committed".into(),
        "one point per minute of its time estimate".into(),
        "are reported but cost nothing".into(),
    ] {
        assert!(result.out.contains(&part), "{part}\n{}", result.out);
    }
    assert!(!fixture.path(".learn/lock").exists(), "looking writes nothing");
}

#[test]
fn json_has_the_same_points() {
    let fixture = fixture_with(RECORD);
    let result = fixture.learn(&["report", "--format", "json"]);
    let report: Value = serde_json::from_str(&result.out).unwrap();
    let own = minutes("02", "predict") + minutes("02", "operate") + CLAIM;
    assert_eq!(report["schema"], 1);
    assert_eq!(report["points"], own + minutes("04", "operate") + CLAIM);
    let design = &report["designs"][0];
    assert_eq!(
        (&design["points"], &design["results_first"]),
        (&Value::from(own), &Value::from(true))
    );
    let steps = design["steps"].as_array().unwrap();
    let operate = steps.iter().find(|s| s["kind"] == "operate").unwrap();
    assert_eq!(
        (&operate["tries"], &operate["hints"], &operate["state"]),
        (&7.into(), &3.into(), &"solved".into())
    );
    assert!(report["rule"].as_str().unwrap().contains("cost nothing"));
    assert_eq!(result.err, "");
}

#[test]
fn a_spreadsheet_gets_cells_and_no_formulas() {
    let fixture = fixture_with(RECORD);
    let result = fixture.learn(&["report", "--format", "csv"]);
    assert_eq!(result.code, 0, "{}", result.err);
    let lines: Vec<&str> = result.out.split("\r\n").collect();
    assert_eq!(
        lines[0],
        "design,step,kind,state,when,tries,hints,solution_first,points,of"
    );
    let designs: Vec<_> = offered().collect();
    let all = designs.iter().flat_map(|m| &m.steps);
    let steps: usize = all.map(|step| 1 + usize::from(step.claim.is_some())).sum();
    assert_eq!(
        lines.len(),
        1 + steps + designs.len() + 1 + 1,
        "a head, steps and claims, totals, and the last line's end"
    );
    assert!(result.out.contains(&format!(
        "02-fan-out-search,02/operate,operate,solved,2026-03-04T05:06:07Z,7,3,no,{0},{0}\r\n",
        minutes("02", "operate")
    )));
    assert!(
        result
            .out
            .contains(r#"04/operate,operate,solved,"'=HYPERLINK(""http://example.org"",""x"")",1,0,yes,"#),
        "{}",
        result.out
    );
    assert!(
        lines[lines.len() - 2].starts_with("all designs,,total,,,,,,"),
        "{}",
        result.out
    );
    assert!(
        result.err.contains("one point per minute of its time estimate"),
        "the rule is said beside it: {}",
        result.err
    );
}

#[test]
fn a_record_of_another_version_is_rejected() {
    let fixture = fixture_with("");
    fs::write(fixture.path(".learn/progress.toml"), "schema = 99\n").unwrap();
    for format in ["human", "json", "csv"] {
        let result = fixture.learn(&["report", "--format", format]);
        assert_eq!((result.code, result.out.as_str()), (2, ""));
        assert!(
            result.err.contains("schema = 99") && result.err.lines().count() == 1,
            "{}",
            result.err
        );
    }
}

#[test]
fn a_later_design_changes_the_total_only_when_it_is_named() {
    let fixture = Fixture::new();
    let report = |designs: &str| {
        let mut command = fixture.command(fixture.folder.path(), &["report", "--format", "csv"]);
        execute(command.env("DSR_DESIGNS", designs))
    };
    let before = report("");
    let folder = fixture.path("crates/designs/18-fleet-repair");
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("design.toml"), designs::fleet_repair::DESIGN.manifest_toml).unwrap();

    let after = report("");
    assert_eq!((after.code, after.out), (0, before.out));
    assert!(after.err.contains("DSR_DESIGNS=01,02,04,08,18"), "{}", after.err);
    let named = report("02,18");
    assert!(named.out.contains("18/operate") && !named.err.contains("not counted"));
}
