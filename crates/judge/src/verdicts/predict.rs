//! Judges the `predict` step by comparing the worksheet with the simulator's results.

mod note;

use crate::verdict::{Kind, TestId, Verdict};
use crate::worksheet::{Asks, Outcome, Question, Rebuttals, Sheet, Side, ZERO_RULE};
use std::io::{self, Write};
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
    with_rebuttals(folder, place, path, questions, &Rebuttals::new(), truths)
}

/// Like [`as_asked`], but a learner who chooses a wrong mechanism is told why it is wrong.
pub fn with_rebuttals(
    folder: &str,
    place: &TestId,
    path: &Path,
    questions: &[impl Asks],
    rebuttals: &Rebuttals,
    truths: impl FnOnce(&[&Question]) -> Vec<f64>,
) -> Verdict {
    match crate::text::read(path) {
        Ok(text) => {
            let mut values = Vec::new();
            let verdict = from_text(folder, place, &text, questions, rebuttals, |asked| {
                values = truths(asked);
                values.clone()
            });
            if verdict.passed
                && note::is_wanted(folder)
                && let Ok(sheet) = Sheet::read(&text, folder, questions)
            {
                let note = note::text(folder, &verdict.observed, &sheet, &sheet.asked(questions), &values);
                // `cargo test` would hide `eprintln!` in a test that passes.
                let _ = io::stderr().write_all(note.as_bytes());
            }
            verdict
        }
        Err(e) => uncommitted(
            folder,
            place,
            format!("cannot read {}: {e}", path.display()),
            "has the file been moved, renamed or saved in a different encoding?",
        ),
    }
}

fn uncommitted(folder: &str, place: &TestId, observed: String, ask: &str) -> Verdict {
    Verdict { observed, ask: ask.into(), ..Verdict::fail(folder, place, Kind::Uncommitted) }
}

/// Like [`with_rebuttals`], for the text of a worksheet.
pub fn from_text(
    folder: &str,
    place: &TestId,
    text: &str,
    questions: &[impl Asks],
    rebuttals: &Rebuttals,
    truths: impl FnOnce(&[&Question]) -> Vec<f64>,
) -> Verdict {
    let refuse = |observed, ask| uncommitted(folder, place, observed, ask);
    let sheet = match Sheet::read(text, folder, questions) {
        Ok(sheet) => sheet,
        Err(why) => {
            let observed = format!("exercises/{folder}/worksheet.toml cannot be read:\n{why}");
            return refuse(observed, "which line did you change last?");
        }
    };
    let refusals = sheet.refusals_in(text, questions);
    if !refusals.is_empty() {
        // Invalid and overly wide intervals do not count as answers.
        let observed = format!(
            "not committed: {} of {} questions answered (exercises/{folder}/worksheet.toml)\n{}\n{ZERO_RULE}",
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
    unexplained(folder, place, &sheet, &sheet.asked(questions), &outcome, rebuttals)
}

/// Presents the first miss that has no correct mechanism yet, without revealing its value or the right choice.
fn unexplained(
    folder: &str,
    place: &TestId,
    sheet: &Sheet,
    questions: &[&Question],
    outcome: &Outcome,
    rebuttals: &Rebuttals,
) -> Verdict {
    let answers = outcome.sides.iter().zip(&sheet.answers).zip(questions);
    let (((id, side), answer), question) = answers
        .filter(|(((_, side), _), _)| *side != Side::Inside)
        .find(|((_, answer), question)| !question.mechanisms.iter().any(|m| m.right && m.key == answer.mechanism))
        .expect("a worksheet that does not pass has an unexplained miss");
    let number = folder.split('-').next().unwrap_or(folder);

    let mut v = Verdict::fail(folder, place, Kind::Unexplained);
    v.observed = format!(
        "{} of {} intervals contained the simulated value\n{id}: the simulated value is {} your interval\n{}",
        outcome.sides.len() - outcome.missed,
        outcome.sides.len(),
        if *side == Side::Below { "below" } else { "above" },
        question.text,
    );
    let noun = if outcome.missed == 1 { "miss" } else { "misses" };
    v.assumes = format!("{} of {} {noun}", outcome.explained, outcome.missed);

    let mut lines = Vec::new();
    if !sheet.committed() {
        lines.push(format!(
            "your answers were checked but not committed (run `cargo learn check {number}/predict` to commit them)."
        ));
    }
    if !answer.mechanism.is_empty() {
        let rebuttal = rebuttals.get(id).and_then(|by_key| by_key.get(&answer.mechanism));
        let sentence = format!(
            "`{}` is not the explanation. {}",
            answer.mechanism,
            rebuttal.map_or("", String::as_str)
        );
        lines.push(sentence.trim_end().to_owned());
    }
    lines.push(format!(
        "Under [answers.{id}], set `mechanism` to the key that explains the simulated value:"
    ));
    // The indentation tells renderers to keep the list together.
    lines.extend(
        question
            .mechanisms
            .iter()
            .map(|m| format!("  {}\n    {}", m.key, m.text)),
    );
    v.instead = lines.join("\n");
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
        let rebuttals = [("p90".into(), [("one".into(), "It ignores the queue.".into())].into())].into();
        let questions = [question("p90"), question("busy")];
        let verdict = with_rebuttals("99-x", &place, &file, &questions, &rebuttals, |_| vec![20.0, 20.0]);
        std::fs::remove_file(&file).unwrap();
        verdict
    }

    /// Judges a worksheet that misses both questions, with this mechanism for the first.
    fn two_misses(mechanism: &str) -> Verdict {
        let body =
            format!("[answers.p90]\nfirst = [1, 9]\nmechanism = {mechanism:?}\n[answers.busy]\nfirst = [30, 40]\n");
        judged(&format!("misses-{mechanism}"), &body)
    }

    #[test]
    fn misses_are_presented_one_at_a_time() {
        let v = two_misses("");
        assert_eq!((v.kind, v.assumes.as_str()), (Kind::Unexplained, "0 of 2 misses"));
        assert_eq!(
            v.observed,
            "0 of 2 intervals contained the simulated value\np90: the simulated value is above your interval\n?"
        );
        let shown = v.to_string();
        assert!(!shown.contains("busy"), "{shown}");
        assert!(shown.contains("what to do") && !shown.contains("instead"), "{shown}");
        assert!(
            shown.contains("\n                         one\n                           it is one\n"),
            "{shown}"
        );

        let v = two_misses("two");
        assert_eq!(v.assumes, "1 of 2 misses");
        assert!(v.observed.contains("busy: the simulated value is below") && !v.to_string().contains("p90"));
    }

    #[test]
    fn a_pass_shows_the_values_only_after_the_commit() {
        let questions = [question("p90"), Question { unit: "1 in".into(), ..question("odds") }];
        let note = |key: &str| {
            let rows = format!("[answers.p90]\n{key} = [10, 30]\n[answers.odds]\n{key} = [2, 9]\n");
            let sheet = Sheet::parse(&format!("design = \"99-x\"\nschema = 1\n{rows}"), "99-x", &questions).unwrap();
            note::text("99-x", "1 of 2", &sheet, &sheet.asked(&questions), &[17.04, 20.66])
        };
        assert_eq!(
            note("first"),
            "\nnote: 1 of 2:\n  p90: 17 ms, inside your [10, 30]\n  odds: 1 in 20.7, above your [2, 9]\n"
        );
        let open = note("answer");
        assert!(open.contains("not committed") && open.contains("`cargo learn check 99/predict`"));
        assert!(!open.contains("17") && !open.contains("20"), "{open}");
    }

    #[test]
    fn a_wrong_mechanism_is_rebutted() {
        let first_line = |mechanism| two_misses(mechanism).instead.lines().next().unwrap().to_owned();
        assert_eq!(first_line("one"), "`one` is not the explanation. It ignores the queue.");
        assert_eq!(first_line("three"), "`three` is not the explanation.");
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
