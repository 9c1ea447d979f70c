//! Judges the `predict` step by comparing the worksheet with the simulator's results.

use crate::verdict::{Kind, TestId, Verdict};
use crate::worksheet::{Asks, Outcome, Question, Sheet, Side};
use std::path::Path;

/// Judges a worksheet file, using first commits where they exist. `truths` simulates one value per question, in order,
/// and is only called for a committed worksheet.
pub fn worksheet(
    folder: &str,
    place: &TestId,
    path: &Path,
    questions: &[Question],
    truths: impl FnOnce() -> Vec<f64>,
) -> Verdict {
    as_asked(folder, place, path, questions, |_| truths())
}

/// Like [`worksheet`], for a design with replaced questions. `truths` receives the versions that the worksheet answers.
pub fn as_asked(
    folder: &str,
    place: &TestId,
    path: &Path,
    questions: &[impl Asks],
    truths: impl FnOnce(&[&Question]) -> Vec<f64>,
) -> Verdict {
    let refuse = |observed: String, ask: &str| {
        let mut v = Verdict::fail(folder, place, Kind::Uncommitted);
        v.observed = observed;
        v.ask = ask.into();
        v
    };
    let text = match crate::text::read(path) {
        Ok(text) => text,
        Err(e) => {
            return refuse(
                format!("cannot read {}: {e}", path.display()),
                "has the file been moved, renamed or saved in a different encoding?",
            );
        }
    };
    let sheet = match Sheet::read(&text, folder, questions) {
        Ok(sheet) => sheet,
        Err(why) => {
            let observed = format!("exercises/{folder}/worksheet.toml cannot be read:\n{why}");
            return refuse(observed, "which line did you change last?");
        }
    };
    let refusals = sheet.refusals_in(&text, questions);
    if !refusals.is_empty() {
        // Invalid and overly wide intervals do not count as answers.
        let observed = format!(
            "not committed: {} of {} questions answered (exercises/{folder}/worksheet.toml)\n{}",
            questions.len() - refusals.len(),
            questions.len(),
            refusals.join("\n")
        );
        return refuse(observed, "before you see the results, what range would you bet on?");
    }
    let outcome = Outcome::of(&sheet, questions, &truths(&sheet.asked(questions)));
    if outcome.passes() {
        let mut v = Verdict::pass(folder, place);
        v.observed = format!(
            "{} of {} intervals contained the simulated value",
            outcome.sides.len() - outcome.missed,
            outcome.sides.len()
        );
        return v;
    }
    unexplained(folder, place, &sheet, &sheet.asked(questions), &outcome)
}

/// Lists the direction of each miss and the mechanisms to choose from, without revealing values or the right choice.
fn unexplained(folder: &str, place: &TestId, sheet: &Sheet, questions: &[&Question], outcome: &Outcome) -> Verdict {
    let mut v = Verdict::fail(folder, place, Kind::Unexplained);
    let misses: Vec<String> = outcome
        .sides
        .iter()
        .filter_map(|(id, side)| match side {
            Side::Below => Some(format!("{id}: the simulated value is below your interval")),
            Side::Above => Some(format!("{id}: the simulated value is above your interval")),
            Side::Inside => None,
        })
        .collect();
    v.observed = format!(
        "{} of {} intervals contained the simulated value\n{}",
        outcome.sides.len() - outcome.missed,
        outcome.sides.len(),
        misses.join("\n")
    );
    let empty = outcome
        .sides
        .iter()
        .zip(&sheet.answers)
        .filter(|((_, side), a)| *side != Side::Inside && a.mechanism.is_empty())
        .count();
    let noun = if outcome.missed == 1 { "miss" } else { "misses" };
    v.assumes = format!("{} of {} {noun}", outcome.explained, outcome.missed);
    let astray = outcome.missed - outcome.explained - empty;
    if empty > 0 {
        v.assumes += &format!("; {empty} without a mechanism");
    }
    match astray {
        0 => {}
        1 => v.assumes += "; 1 with the wrong mechanism",
        n => v.assumes += &format!("; {n} with the wrong mechanism"),
    }
    let number = folder.split('-').next().unwrap_or(folder);
    let pick = "For each miss, set `mechanism` to the key that explains the simulated value:";
    v.instead = if sheet.committed() {
        format!("your first commit is the one that is scored. {pick}")
    } else {
        format!(
            "your answers were checked but not committed (run `cargo learn check {number}/predict` to commit them). {pick}"
        )
    };
    for ((id, side), q) in outcome.sides.iter().zip(questions) {
        if *side != Side::Inside {
            v.instead += &format!("\n{id}:");
            // The indentation tells renderers to keep the list together.
            for m in &q.mechanisms {
                v.instead += &format!("\n  {}\n    {}", m.key, m.text);
            }
        }
    }
    v.ask = "whether you were too high or too low, what determines this number?".into();
    v.replay = format!("cargo learn lab {number}");
    v
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::worksheet::{Axis, Mechanism, Scale};

    fn question(id: &str) -> Question {
        let mechanism = |key: &str, right| Mechanism { key: key.into(), text: format!("it is {key}"), right };
        Question {
            id: id.into(),
            axis: Axis::Cost,
            text: "?".into(),
            unit: "ms".into(),
            scale: Scale::Ratio,
            fact: id.into(),
            mechanisms: vec![
                mechanism("one", false),
                mechanism("two", true),
                mechanism("three", false),
                mechanism("four", false),
            ],
        }
    }

    /// Judges a worksheet with this body. Both true values are 20.
    fn judged(name: &str, body: &str) -> Verdict {
        let file = std::env::temp_dir().join(format!("judge-predict-{}-{name}.toml", std::process::id()));
        std::fs::write(&file, format!("design = \"99-x\"\nschema = 1\n{body}")).unwrap();
        let place = TestId { step: "step1_predict".into(), test: "t".into() };
        let verdict = worksheet("99-x", &place, &file, &[question("p90"), question("busy")], || {
            vec![20.0, 20.0]
        });
        std::fs::remove_file(&file).unwrap();
        verdict
    }

    #[test]
    fn each_miss_lists_its_mechanisms() {
        let sheet = "[answers.p90]\nfirst = [1, 9]\n[answers.busy]\nfirst = [30, 40]\n";
        let v = judged("misses", sheet);
        assert_eq!(v.kind, Kind::Unexplained);
        assert_eq!(
            v.observed,
            "0 of 2 intervals contained the simulated value\np90: the simulated value is above your interval\nbusy: the simulated value is below your interval"
        );
        let lists: Vec<&str> = v.instead.lines().skip(1).collect();
        assert_eq!(lists[..3], ["p90:", "  one", "    it is one"]);
        assert_eq!(lists[9..12], ["busy:", "  one", "    it is one"]);
        let shown = v.to_string();
        assert!(
            shown.contains("\n                         one\n                           it is one\n"),
            "{shown}"
        );
    }

    #[test]
    fn lists_everything_that_blocks_a_commit() {
        let v = judged("open", "[answers.p90]\nanswer = [1, 11]\n");
        assert_eq!(v.kind, Kind::Uncommitted);
        let lines: Vec<&str> = v.observed.lines().collect();
        assert!(
            lines[0].starts_with("not committed: 0 of 2 questions answered"),
            "{lines:?}"
        );
        assert!(
            lines[1].starts_with("p90: wider") && lines[2] == "busy: no answer yet",
            "{lines:?}"
        );
        let v = judged(
            "broken",
            "[answers.p90]\nanswer = [1 11]\n[answers.busy]\nanswer = [5]\n",
        );
        let lines: Vec<&str> = v.observed.lines().collect();
        assert_eq!(lines[0], "exercises/99-x/worksheet.toml cannot be read:");
        assert!(
            lines[1].starts_with("line 4: ") && lines[2].starts_with("line 6: "),
            "{lines:?}"
        );
    }
}
