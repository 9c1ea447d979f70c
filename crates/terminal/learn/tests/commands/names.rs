//! Tests of step names, working directories and usage errors.

use crate::fixture::{DESIGN, Fixture};

#[test]
fn shows_the_task_from_any_subfolder() {
    let fixture = Fixture::new();
    let plain = fixture.learn(&[]);
    assert_eq!(plain.code, 0, "{}", plain.err);
    assert!(
        plain.out.contains("02/predict") && plain.out.contains("cargo learn watch"),
        "{}",
        plain.out
    );
    assert!(
        plain.out.contains(&format!("exercises/{DESIGN}/worksheet.toml:")),
        "{}",
        plain.out
    );
    let below = fixture.learn_in(&fixture.exercise("src"), &["next"]);
    assert!(below.out.contains("open   ../worksheet.toml:"), "{}", below.out);
    assert!(!below.out.contains('\x1b'), "no escapes without a terminal");
    let list = fixture.learn(&["list"]);
    assert!(
        list.out.contains("→ 02/predict") && list.out.contains("in class"),
        "{}",
        list.out
    );
    assert!(!fixture.path(".learn").exists(), "looking writes nothing");
}

#[test]
fn an_unknown_name_is_rejected_and_nothing_is_written() {
    let fixture = Fixture::new();
    for (arguments, says) in [
        (&["check", "00"][..], "02 (fan-out-search)"),
        (&["check", "02/nope"], "predict, calculate"),
        (&["hint", "operate"], "02/operate"),
        (&["lab", "00"], "no design"),
        (&["lab", "02", "nope=1"], "hedge_after"),
        (&["lab", "02", "hedge_after"], "name=value"),
        (&["replay", "02/nope", "--seed", "1"], "no step"),
        (&["lab", "02", "--seed", "x"], "--seed"),
        (&["dance"], "the commands are list, next, check"),
        (&["chek"], "did you mean cargo learn check?"),
        (&["02/operate"], "cargo learn check 02/operate"),
        (&["check", "02/operat"], "did you mean 02/operate?"),
        (&["hint", "02/operat"], "did you mean 02/operate?"),
        (&["replay", "02/operat"], "did you mean 02/operate?"),
        (&["lab", "02/operat"], "did you mean 02/operate?"),
        (&["lab", "fan-out-serch"], "did you mean 02 (fan-out-search)?"),
        (&["lab", "02", "hedge_aftr=3"], "did you mean hedge_after?"),
        (
            &["replay", "02/operate", "--test", "keeps_extra_work"],
            "did you mean keeps_extra_work_within",
        ),
    ] {
        let result = fixture.learn(arguments);
        assert_eq!(result.code, 2, "{arguments:?}: {}{}", result.out, result.err);
        assert!(result.err.contains(says), "{arguments:?}: {}", result.err);
    }
    assert!(!fixture.path(".learn").exists());
}

#[test]
fn list_supports_json() {
    let fixture = Fixture::new();
    fixture.learn(&["hint", "02/operate"]);
    let result = fixture.learn(&["list", "--format", "json"]);
    assert_eq!(result.code, 0, "{}", result.err);
    let list: serde_json::Value = serde_json::from_str(&result.out).unwrap();
    assert_eq!(list["schema"], 1);
    let steps = list["steps"].as_array().unwrap();
    let operate = steps.iter().find(|s| s["step"] == "02/operate").unwrap();
    assert_eq!(
        (&operate["design"], &operate["kind"]),
        (&DESIGN.into(), &"operate".into())
    );
    assert_eq!((&operate["hints"], &operate["state"]), (&1.into(), &"open".into()));
    assert!(operate["day_step"] == true && operate["minutes"].as_u64().unwrap() > 0);
    assert_eq!(steps.iter().filter(|s| s["current"] == true).count(), 1);

    // `--out` writes the same JSON and can overwrite its own file.
    for _ in 0..2 {
        let result = fixture.learn(&["list", "--out", "progress.json"]);
        assert!(
            result.code == 0 && result.out.starts_with("progress.json  "),
            "{}{}",
            result.out,
            result.err
        );
    }
    assert_eq!(std::fs::read_to_string(fixture.path("progress.json")).unwrap(), {
        fixture.learn(&["list", "--format", "json"]).out
    });
    let result = fixture.learn(&["list", "--out", "nowhere/progress.json"]);
    assert!(
        result.code != 0 && result.err.contains("nowhere"),
        "{}{}",
        result.out,
        result.err
    );
}

#[test]
fn bad_input_prints_one_line_and_exits_with_2() {
    let fixture = Fixture::new();
    let one_line = |arguments: &[&str], says: &str| {
        let result = fixture.learn(arguments);
        assert_eq!(
            (result.code, result.out.as_str()),
            (2, ""),
            "{arguments:?}: {}",
            result.err
        );
        assert!(
            result.err.contains(says) && result.err.lines().count() == 1,
            "{arguments:?}: {}",
            result.err
        );
    };
    one_line(&["check", "02/nope"], "no step");
    one_line(&["check", "77"], "no design");
    one_line(&["check", "77", "--all"], "no design");
    one_line(&["check", "77", "--format", "json"], "no design");
    std::fs::create_dir_all(fixture.path(".learn")).unwrap();
    std::fs::write(fixture.path(".learn/progress.toml"), "schema = 99\n").unwrap();
    for verb in [
        &["list"][..],
        &["list", "--format", "json"],
        &["next"],
        &["report"],
        &["check"],
        &["hint"],
    ] {
        one_line(verb, "schema = 99");
    }
    assert_eq!(fixture.progress(), "schema = 99\n", "left alone");
}

#[test]
fn every_command_takes_a_path_for_a_name() {
    let file = format!("exercises/{DESIGN}/src/step4_operate.rs:3:1");
    for command in [
        "list",
        "check",
        "claim",
        "hint",
        "solution --anyway",
        "reset",
        "worksheet",
        "lab",
        "debrief --anyway",
        "discuss --anyway",
    ] {
        let run = |target: &str| {
            let arguments: Vec<_> = command.split(' ').chain([target]).collect();
            let result = Fixture::with_solution().learn(&arguments);
            // The rest can include timings and the fixture's folder.
            (
                result.code,
                result.out.lines().next().map(String::from),
                result.err.lines().count(),
            )
        };
        assert_eq!(run(&file), run("02/operate"), "{command}");
    }
    let fixture = Fixture::new();
    fixture.learn_in(&fixture.exercise("src"), &["hint", "step4_operate.rs"]);
    assert!(fixture.progress().contains("02-fan-out-search/operate"));
    assert!(fixture.learn(&[&file]).err.contains("cargo learn check 02/operate"));
    let refused = fixture.learn(&["reset", &format!("exercises/{DESIGN}/src/lib.rs")]);
    assert!(refused.code == 2 && refused.err.contains("one of its steps: 02/predict"));
}
