//! Verifies the confusion matrix: every wrong answer is rejected and diagnosed with its own misconception, or with none
//! if it is uncatalogued.

use super::binaries::TestBinaries;
use super::margins::Margins;
use super::sandbox::Sandbox;
use super::{CheckResult, Problem, verdicts};
use crate::answers;
use crate::runner::Ran;
use crate::steps::Entry;
use crate::verdict::tests_in_order;
use crate::workspace::Workspace;
use answers::rust_files;
use anyhow::Result;
use design_schema::manifest::StepKind;
use design_schema::misconception::{self, Header};
use judge::{Report, Verdict};
use std::path::PathBuf;

/// Minimum misconceptions per design.
const MIN_MISCONCEPTIONS: usize = 8;
/// Minimum misconceptions for the in-class step.
const MIN_ON_DAY_STEP: usize = 4;
/// Minimum uncatalogued wrong answers.
const MIN_UNCATALOGUED: usize = 10;

/// One wrong answer.
#[derive(Clone, Debug)]
pub(super) struct WrongAnswer {
    /// Step: `step4_operate`.
    pub(super) step: String,
    /// The file stem: the misconception's key, or `other_…`.
    pub(super) name: String,
    /// The file.
    pub(super) path: PathBuf,
    /// The step's tests, in source order.
    tests: Vec<String>,
    /// The fixture's header.
    pub(super) head: Header,
}

impl WrongAnswer {
    /// Its module in the generated crate.
    pub(super) fn module(&self) -> String {
        format!("{}__{}", self.step, self.name)
    }

    /// Whether it matches no catalogued misconception, so the verdict must not diagnose one.
    pub(super) fn is_other(&self) -> bool {
        misconception::is_outside(&self.name)
    }
}

/// The wrong answers of a design, in order of step and name.
pub(super) fn read(workspace: &Workspace, entry: &Entry) -> Result<Vec<WrongAnswer>> {
    let base = workspace
        .root
        .join("solutions")
        .join(&entry.folder)
        .join("misconceptions");
    let mut out = Vec::new();
    for i in 0..entry.manifest.steps.len() {
        let step = entry.test(i);
        let source = workbook::read_text_or_empty(&workspace.exercise(&entry.folder).join(entry.tests(i)))?;
        let tests = tests_in_order(&source);
        for path in rust_files(&base.join(&step)) {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            let head = Header::of(&workbook::read_text(&path)?);
            let (step, tests) = (step.clone(), tests.clone());
            out.push(WrongAnswer { step, name, path, tests, head });
        }
    }
    Ok(out)
}

/// Checks the number of wrong answers and their required header fields.
pub(super) fn headers(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let all = read(workspace, entry)?;
    let misconceptions = |step: &str| {
        all.iter()
            .filter(|w| !w.is_other() && (step.is_empty() || w.step == step))
            .count()
    };
    let mut least = |have: usize, want: usize, what: &str| {
        if have < want {
            out.push(format!(
                "solutions/{}/misconceptions: needs at least {want} {what}, one per file, but has {have}",
                entry.folder
            ));
        }
    };
    least(misconceptions(""), MIN_MISCONCEPTIONS, "misconceptions");
    least(
        all.iter().filter(|w| w.is_other()).count(),
        MIN_UNCATALOGUED,
        "wrong answers that match no misconception (other_*.rs)",
    );
    for (i, step) in entry
        .manifest
        .steps
        .iter()
        .enumerate()
        .filter(|(_, s)| s.kind != StepKind::Predict)
    {
        let name = entry.test(i);
        let want = if step.kind == entry.manifest.day_step {
            MIN_ON_DAY_STEP
        } else {
            1
        };
        least(misconceptions(&name), want, &format!("misconceptions for {name}"));
    }
    for wrong in &all {
        let path = workspace.display_path(&wrong.path);
        if !wrong
            .name
            .chars()
            .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_')
        {
            out.push(format!(
                "{path}: the file name is the misconception's id, so it must be in snake_case"
            ));
        }
        let h = &wrong.head;
        let required = if wrong.is_other() {
            vec![("Outside the catalogue", &h.believes), ("Rejected by", &h.rejected_by)]
        } else {
            vec![
                ("Believes", &h.believes),
                ("Seen in", &h.seen_in),
                ("Rejected by", &h.rejected_by),
                ("Must hear", &h.must_hear),
            ]
        };
        for (key, text) in required {
            if text.is_empty() {
                out.push(format!("{path}: the header has no `//! {key}: …` line; add one"));
            }
        }
    }
    Ok(())
}

/// How one wrong answer fared.
#[derive(Debug, PartialEq)]
struct Row {
    /// The first test of the file that rejected it: the one that a learner is shown.
    rejected_by: String,
    /// The distinct misconceptions diagnosed.
    diagnosed: Vec<String>,
    /// Mismatches with the header.
    problems: Vec<Problem>,
}

/// Runs the wrong answers and compares their verdicts with their headers.
pub(super) fn check(entry: &Entry, sandbox: &Sandbox, answers: &[&WrongAnswer], pools: u64) -> Result<CheckResult> {
    let binaries = TestBinaries::compile(sandbox, &sandbox.wrong)?;
    if !binaries.errors.is_empty() {
        return Ok(binaries
            .errors
            .into_iter()
            .map(|e| format!("the wrong answers or alternative solutions do not compile; fix this error:\n{e}"))
            .collect::<Vec<_>>()
            .into());
    }
    let mut part = CheckResult::default();
    let mut rows = Vec::new();
    for wrong in answers {
        let filter = format!("{}::", wrong.module());
        let mut margins = Margins::default();
        let mut first = None;
        for pool in 0..pools {
            let settings = [("DSR_POOL", pool.to_string())];
            let ran = binaries.run("all", &sandbox.root.join("wrong"), &[&filter], &settings)?;
            let mut row = judge(wrong, &ran, &wrong.tests);
            if wrong.step.ends_with("choose") || wrong.step.ends_with("operate") {
                let problem = |v: &Report| {
                    Some(format!(
                        "{}/{}: {} {}",
                        wrong.step,
                        wrong.name,
                        v.test,
                        verdicts::contradiction(v)?
                    ))
                };
                row.problems.extend(ran.verdicts.iter().filter_map(problem));
            }
            let found = std::mem::take(&mut row.problems).into_iter();
            part.problems
                .extend(found.map(|p| if pool == 0 { p } else { format!("{p} (seed set {pool})") }));
            let rejecting = ran.verdicts.iter().filter(|v| !v.passed && v.test == row.rejected_by);
            rejecting.for_each(|v| margins.add(v));
            first.get_or_insert(row);
        }
        // Uncatalogued answers represent unforeseen mistakes, so near misses are allowed.
        if !wrong.is_other() {
            part.problems
                .extend(margins.problems(&format!("{}/{}", wrong.step, wrong.name)));
        }
        let Some(row) = first else { continue };
        rows.push((*wrong, row));
    }
    part.report = table(entry, &rows);
    Ok(part)
}

/// `order` lists the tests in source order, because a learner sees the first one that fails.
fn judge(wrong: &WrongAnswer, ran: &Ran, order: &[String]) -> Row {
    let mut failed: Vec<&Report> = ran.verdicts.iter().filter(|v| !v.passed).collect();
    failed.sort_by_key(|v| order.iter().position(|t| *t == v.test));
    let mut diagnosed: Vec<String> = failed.iter().filter_map(|v| v.misconception.clone()).collect();
    diagnosed.sort();
    diagnosed.dedup();
    let rejected_by = failed.first().map_or_else(String::new, |v| v.test.clone());
    let id = format!("{}/{}", wrong.step, wrong.name);
    let mut problems = Vec::new();
    if ran.passed {
        problems.push(format!("{id}: is not rejected by any test; add a test or tighten one"));
    } else if failed.is_empty() {
        let end: String = ran
            .output
            .lines()
            .rev()
            .take(12)
            .collect::<Vec<_>>()
            .into_iter()
            .rev()
            .collect::<Vec<_>>()
            .join("\n");
        problems.push(format!(
            "{id}: fails without a verdict; end its test with `.assert_passes()`, or fix the answer:\n{end}"
        ));
    } else {
        let v = failed[0];
        if v.test != wrong.head.rejected_by {
            problems.push(format!(
                "{id}: {:?} should reject it, but a learner sees {} fail first; correct `Rejected by` in the header, or reorder the tests",
                wrong.head.rejected_by, v.test
            ));
        }
        problems.extend(verdicts::missing_words(
            &id,
            &wrong.head.must_say,
            &verdicts::sentences(v),
        ));
        if wrong.step.ends_with("attack") && v.runs > 0 && v.unmet().is_none() {
            problems.push(format!(
                "{id}: fails although it meets every listed condition, so it is not told how close it came; add the \
                 missing one to `AttackOutcome::conditions`"
            ));
        }
        if wrong.is_other() {
            for v in failed.iter().filter(|v| v.misconception.is_some()) {
                problems.push(format!(
                    "{id}: {} diagnoses the misconception {:?}, but other_* answers must match none. If this answer \
                     does not have it, narrow the misconception's signature; otherwise change the answer so that it \
                     makes a different mistake",
                    v.test,
                    v.misconception.as_deref().unwrap_or_default()
                ));
            }
        } else {
            problems.extend(check_diagnosis(wrong, v, &id, &diagnosed));
        }
    }
    Row { rejected_by, diagnosed, problems }
}

/// Checks that only the expected misconception is diagnosed, with the expected question.
fn check_diagnosis(wrong: &WrongAnswer, v: &Verdict, id: &str, diagnosed: &[String]) -> Vec<Problem> {
    let mut problems = Vec::new();
    match v.misconception.as_deref() {
        Some(own) if own == wrong.name => {
            if !same_words(&v.ask, &wrong.head.must_hear) {
                problems.push(format!(
                    "{id}: `Must hear` is {:?}, but the verdict asks {:?}; make the header match the misconception",
                    wrong.head.must_hear, v.ask
                ));
            }
        }
        diagnosed => {
            let diagnosed = diagnosed.map_or("no misconception".into(), |b| format!("{b:?}"));
            problems.push(format!(
                "{id}: {} diagnoses {diagnosed}, but should diagnose {:?}; fix that misconception's signature or, in a choose step, the `Setting` that it blames",
                v.test, wrong.name
            ));
        }
    }
    for other in diagnosed.iter().filter(|b| **b != wrong.name) {
        problems.push(format!(
            "{id}: is also diagnosed with {other:?}, a different misconception; narrow that misconception's signature"
        ));
    }
    problems
}

/// Compares text, ignoring case, spacing and a final full stop.
fn same_words(a: &str, b: &str) -> bool {
    let plain = |t: &str| {
        t.split_whitespace()
            .collect::<Vec<_>>()
            .join(" ")
            .trim_end_matches('.')
            .to_lowercase()
    };
    plain(a) == plain(b)
}

/// Formats each wrong answer with its rejecting test and diagnosis.
fn table(entry: &Entry, rows: &[(&WrongAnswer, Row)]) -> String {
    let width = |f: fn(&(&WrongAnswer, Row)) -> usize| rows.iter().map(f).max().unwrap_or(0);
    let wide = width(|(w, _)| w.step.len() + 1 + w.name.len());
    let wide_test = width(|(_, r)| r.rejected_by.len());
    let good = rows
        .iter()
        .filter(|(w, r)| {
            !r.rejected_by.is_empty()
                && if w.is_other() {
                    r.diagnosed.is_empty()
                } else {
                    r.diagnosed == [w.name.clone()]
                }
        })
        .count();
    let mut out = format!(
        "      {good} of {} wrong answers to {} get the expected feedback\n",
        rows.len(),
        entry.folder
    );
    for (wrong, row) in rows {
        let name = format!("{}/{}", wrong.step, wrong.name);
        let diagnosed = match row.diagnosed.as_slice() {
            [] => "–".to_owned(),
            [one] if *one == wrong.name => "diagnosed correctly".to_owned(),
            many => many.join(", "),
        };
        let by = if row.rejected_by.is_empty() {
            "not rejected"
        } else {
            &row.rejected_by
        };
        out += &format!("      {name:<wide$}  {by:<wide_test$}  {diagnosed}\n");
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use ::judge::verdict::{Kind, TestId};

    fn wrong(name: &str) -> WrongAnswer {
        let head = Header::of(
            "//! Believes: slowness is\n//! always one leaf's own.\n//! Seen in: advice.\n//! Rejected by: keeps_within\n//! Must hear: what then?\n\nuse x;\n//! Believes: not this\n",
        );
        WrongAnswer {
            step: "step4_operate".into(),
            name: name.into(),
            path: PathBuf::new(),
            tests: vec!["keeps_within".into(), "b".into()],
            head,
        }
    }

    fn diagnosed(test: &str, misconception: Option<&str>) -> Verdict {
        let id = TestId { step: "step4_operate".into(), test: test.into() };
        let mut v = Verdict::fail("02-x", &id, Kind::Misconception);
        (v.misconception, v.ask) = (misconception.map(str::to_owned), "What then?".into());
        v
    }

    fn problems(name: &str, verdicts: Vec<Verdict>) -> Vec<Problem> {
        let wrong = wrong(name);
        let verdicts = verdicts.into_iter().map(Report::from).collect();
        judge(&wrong, &Ran { verdicts, ..Ran::default() }, &wrong.tests).problems
    }

    #[test]
    fn header_fields_can_span_lines() {
        let head = wrong("x").head;
        assert_eq!(head.believes, "slowness is always one leaf's own.");
        assert_eq!(
            (head.rejected_by.as_str(), head.must_hear.as_str()),
            ("keeps_within", "what then?")
        );
    }

    #[test]
    fn only_the_expected_misconception_is_diagnosed() {
        assert_eq!(
            problems("mine", vec![diagnosed("keeps_within", Some("mine"))]),
            Vec::<String>::new()
        );
        assert_eq!(
            problems(
                "mine",
                vec![diagnosed("keeps_within", Some("mine")), diagnosed("b", None)]
            )
            .len(),
            0
        );
        assert!(problems("mine", vec![diagnosed("keeps_within", None)])[0].contains("no misconception"));
        assert!(problems("mine", vec![diagnosed("keeps_within", Some("theirs"))])[0].contains("theirs"));
        assert!(problems("mine", vec![diagnosed("b", Some("mine"))])[0].contains("should reject it"));
        // Tests are reported in source order, not alphabetically.
        let both = vec![diagnosed("b", None), diagnosed("keeps_within", Some("mine"))];
        assert_eq!(problems("mine", both), Vec::<String>::new());
        assert!(
            problems(
                "mine",
                vec![diagnosed("keeps_within", Some("mine")), diagnosed("b", Some("theirs"))]
            )[0]
            .contains("a different misconception")
        );
        assert!(problems("mine", vec![])[0].contains("without a verdict"));
    }

    #[test]
    fn uncatalogued_answer_gets_no_diagnosis() {
        assert_eq!(
            problems("other_a", vec![diagnosed("keeps_within", None)]),
            Vec::<String>::new()
        );
        assert!(problems("other_a", vec![diagnosed("keeps_within", Some("mine"))])[0].contains("does not have"));
        let ran = Ran { passed: true, ..Ran::default() };
        assert!(judge(&wrong("other_a"), &ran, &[]).problems[0].contains("not rejected"));
    }

    #[test]
    fn verdict_must_ask_the_expected_question() {
        let mut v = diagnosed("keeps_within", Some("mine"));
        v.ask = "something else?".into();
        assert!(problems("mine", vec![v])[0].contains("`Must hear`"));
    }
}
