//! Checks that the alternative solutions in `styles/` pass, so that tests aren't overfitted to the reference
//! solution.

use super::binaries::TestBinaries;
use super::margins::Margins;
use super::prices::PassingAnswer;
use super::reached::Reached;
use super::sandbox::Sandbox;
use super::{CheckResult, Problem, verdicts};
use crate::answers;
use crate::runner::Ran;
use crate::steps::Entry;
use crate::workspace::Workspace;
use answers::rust_files;
use anyhow::Result;
use design_schema::manifest::StepKind;
use design_schema::misconception::{self, Header};
use std::path::PathBuf;

/// Minimum alternative solutions for a policy step.
const MIN_ALTERNATIVES: usize = 3;

/// An alternative solution.
#[derive(Clone, Debug)]
pub(super) struct Alternative {
    /// Step: `step4_operate`.
    pub(super) step: String,
    /// Stem of the file.
    pub(super) name: String,
    /// The file.
    pub(super) path: PathBuf,
    /// How it differs from the reference solution, from its header.
    differs: String,
    /// Words from the warning that it must get. If this is empty, it must get none.
    must_say: String,
}

impl Alternative {
    /// Its module in the generated crate.
    pub(super) fn module(&self) -> String {
        // Put the step last, so that the test filter `step4_operate__x::` doesn't match.
        format!("style__{}__{}", self.name, self.step)
    }
}

/// Reads a design's alternative solutions, ordered by step and name.
pub(super) fn read(workspace: &Workspace, entry: &Entry) -> Result<Vec<Alternative>> {
    let base = workspace.root.join("solutions").join(&entry.folder).join("styles");
    let mut out = Vec::new();
    for step in (0..entry.manifest.steps.len()).map(|i| entry.test(i)) {
        for path in rust_files(&base.join(&step)) {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            let source = workbook::read_text(&path)?;
            let head = source.lines().next().and_then(|l| l.strip_prefix("//! Another way:"));
            let differs = head.unwrap_or_default().trim().to_owned();
            out.push(Alternative { step: step.clone(), name, path, differs, must_say: Header::of(&source).must_say });
        }
    }
    Ok(out)
}

/// Checks the number of alternatives and their headers.
pub(super) fn headers(workspace: &Workspace, entry: &Entry, out: &mut Vec<Problem>) -> Result<()> {
    let all = read(workspace, entry)?;
    let operate = entry.manifest.steps.iter().position(|s| s.kind == StepKind::Operate);
    if let Some(step) = operate.map(|i| entry.test(i)) {
        let have = all.iter().filter(|s| s.step == step).count();
        if have < MIN_ALTERNATIVES {
            out.push(format!(
                "solutions/{}/styles/{step}: needs at least {MIN_ALTERNATIVES} alternative solutions, each different \
                 from the reference solution, but has {have}",
                entry.folder
            ));
        }
    }
    out.extend(all.iter().filter(|s| s.differs.is_empty()).map(|s| {
        format!(
            "{}: the first line must be `//! Another way: …`, explaining how this solution differs",
            workspace.display_path(&s.path)
        )
    }));
    Ok(())
}

/// Checks that each alternative passes its step's tests on every seed set.
pub(super) fn check(
    sandbox: &Sandbox,
    alternatives: &[&Alternative],
    pools: u64,
    reached: &mut Reached,
    passing: &mut Vec<PassingAnswer>,
) -> Result<CheckResult> {
    let mut part = CheckResult::default();
    let binaries = TestBinaries::compile(sandbox, &sandbox.wrong)?;
    if !binaries.errors.is_empty() {
        part.problems
            .push("the alternative solutions, or the wrong answers in the same crate, do not compile; the compiler's errors are under the previous check, or in another shard's output".into());
        return Ok(part);
    }
    for alternative in alternatives {
        let filter = format!("{}::", alternative.module());
        let name = format!("{}/{}", alternative.step, alternative.name);
        let mut margins = Margins::default();
        let mut failed: Vec<(u64, Ran)> = Vec::new();
        for pool in 0..pools {
            let settings = [("DSR_POOL", pool.to_string())];
            let ran = binaries.run("all", &sandbox.root.join("wrong"), &[&filter], &settings)?;
            ran.verdicts.iter().for_each(|v| margins.add(v));
            if !ran.passed {
                failed.push((pool, ran));
            } else if pool == 0 {
                part.problems
                    .extend(warning_problem(&name, &alternative.must_say, &ran));
                if !misconception::is_borderline(&alternative.path) {
                    ran.verdicts.iter().for_each(|v| reached.add(v));
                    passing.push(PassingAnswer { name: alternative.name.clone(), reports: ran.verdicts });
                }
            }
        }
        part.problems.extend(problem(&name, pools, &failed));
        // Informational only. Alternatives shouldn't be tuned, and a narrow margin suggests that the limit is too
        // strict.
        let nearest = margins.nearest().unwrap_or_else(|| "no limit was measured".into());
        let near = margins.problems("").len();
        let note = if near > 0 {
            format!("; {near} within 20% of the limit")
        } else {
            String::new()
        };
        part.report += &format!("      {name}: {nearest}{note}\n");
    }
    Ok(part)
}

fn warning_problem(name: &str, must_say: &str, ran: &Ran) -> Option<Problem> {
    let warnings: Vec<&str> = ran
        .verdicts
        .iter()
        .flat_map(|v| &v.warnings)
        .map(String::as_str)
        .collect();
    if must_say.is_empty() && !warnings.is_empty() {
        return Some(format!(
            "{name}: gets the warnings {warnings:?}; if it should, add `//! Must say: …` to its header"
        ));
    }
    verdicts::missing_words(name, must_say, &warnings.join(" "))
}

fn problem(name: &str, pools: u64, failed: &[(u64, Ran)]) -> Option<Problem> {
    let (first, ran) = failed.first()?;
    let said = match ran.verdicts.iter().find(|v| !v.passed) {
        Some(v) => format!("{} reports {:?}, {:?} ({:?})", v.test, v.observed, v.instead, v.kind),
        None => ran.output.lines().rev().take(8).collect::<Vec<_>>().join(" | "),
    };
    Some(format!(
        "{name}: fails on {} of {pools} seed sets, first on set {first}: {said}.\nIf this solution is correct, the checker is too strict. If not, move it to misconceptions/",
        failed.len()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use judge::Verdict;
    use judge::verdict::{Kind, TestId};

    #[test]
    fn failing_alternative_is_reported_with_its_verdict() {
        assert_eq!(problem("step4_operate/x", 5, &[]), None);
        let id = TestId { step: "step4_operate".into(), test: "keeps_within".into() };
        let mut verdict = Verdict::fail("02-x", &id, Kind::Trade);
        verdict.observed = "12% more requests".into();
        let failed = [
            (3, Ran { verdicts: vec![verdict.into()], ..Ran::default() }),
            (4, Ran::default()),
        ];
        let said = problem("step4_operate/x", 5, &failed).unwrap();
        assert!(
            said.contains("2 of 5 seed sets, first on set 3: keeps_within reports \"12% more requests\""),
            "{said}"
        );
        let silent = [(0, Ran { output: "no module".into(), ..Ran::default() })];
        assert!(problem("x", 1, &silent).unwrap().contains("no module"));
    }
}
