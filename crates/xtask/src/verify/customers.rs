//! Checks that a step's two customers can each be satisfied by a stored passing answer, and that none satisfies both.
//!
//! There is no margin, because a customer is optional. Only an attempt to satisfy both can show that they conflict.

use super::binaries::TestBinaries;
use super::comparisons::reference_module;
use super::prices::REFERENCE;
use super::sandbox::Sandbox;
use super::{CheckResult, Problem};
use crate::steps::Entry;
use crate::workspace::Workspace;
use anyhow::Result;
use judge::customers::{self, Customer};
use judge::report::SKIP_DIAGNOSIS;
use judge::{Report, test_file};

/// The fewest sets of seeds on which a winner must satisfy its customer.
const MIN_POOLS: u64 = 3;

/// Whether a stored answer satisfied each customer, on each set of seeds.
struct Record {
    answer: String,
    met: Vec<[bool; 2]>,
}

pub(super) fn check(
    workspace: &Workspace,
    entry: &Entry,
    index: usize,
    sandbox: &Sandbox,
    pools: u64,
) -> Result<CheckResult> {
    let (step, file) = (
        entry.test(index),
        workspace.exercise(&entry.folder).join(entry.tests(index)),
    );
    let source = workbook::read_text(&file)?;
    let pair = match pair_in(&source) {
        Ok(pair) => pair,
        Err(problem) => return Ok(vec![format!("{}: {problem}", workspace.display_path(&file))].into()),
    };
    let binaries = TestBinaries::compile(sandbox, &sandbox.wrong)?;
    if let Some(error) = binaries.errors.first() {
        return Ok(vec![format!("the stored answers do not compile; fix this error:\n{error}")].into());
    }
    let styles = sandbox.alternatives.iter().filter(|style| style.step == step);
    let answers = styles.map(|style| (style.name.clone(), style.module()));
    let (mut records, mut report) = (Vec::new(), String::new());
    for (answer, module) in [(REFERENCE.into(), reference_module(&step))].into_iter().chain(answers) {
        let filter = format!("{module}::{step}::{}", customers::PREFIX);
        let mut met = Vec::new();
        for pool in 0..pools.max(MIN_POOLS) {
            let settings = [("DSR_POOL", pool.to_string()), (SKIP_DIAGNOSIS, "1".into())];
            let ran = binaries.run("all", &sandbox.root.join("wrong"), &[&filter, "--ignored"], &settings)?;
            let summary = customers::summarise(&pair, &ran.verdicts, &[]);
            let Some(summary) = summary.filter(|_| ran.verdicts.iter().all(is_strict_goal)) else {
                return Ok(vec![format!(
                    "{step}/{answer}: each customer's test must measure exactly one objective, `.without_tolerance()`"
                )]
                .into());
            };
            if pool == 0 {
                let results = summary.rows.each_ref().map(|row| format!("{} {}", row.name, row.gets));
                report += &format!("      {step}/{answer}: {}\n", results.join(", "));
            }
            met.push(summary.rows.map(|row| row.score.met));
        }
        records.push(Record { answer, met });
    }
    Ok(CheckResult { problems: problems(&pair, &records), report })
}

fn is_strict_goal(report: &Report) -> bool {
    matches!(&report.objectives[..], [goal] if goal.uncertainty.is_none_or(|noise| noise.tolerance == 0.0))
}

fn pair_in(source: &str) -> Result<[Customer; 2], Problem> {
    let pair = <[Customer; 2]>::try_from(customers::in_source(source)).map_err(|found| {
        format!(
            "[steps.customers] needs two tests named `customer_…`, but there are {}",
            found.len()
        )
    })?;
    for Customer { test, reason, .. } in &pair {
        let is_ignored = test_file::tests(source)
            .iter()
            .any(|found| found.name == test && found.is_ignored);
        if reason.is_empty() || !is_ignored {
            return Err(format!(
                "`{test}` needs #[ignore], and a doc comment of the form `Name: reason.`"
            ));
        }
    }
    Ok(pair)
}

fn problems(pair: &[Customer; 2], records: &[Record]) -> Vec<Problem> {
    let has_winner = |index: usize| records.iter().any(|record| record.met.iter().all(|met| met[index]));
    let unserved = (0..2).filter(|&index| !has_winner(index)).map(|index| {
        let test = &pair[index].test;
        format!("{test}: no stored answer passes it on every set of seeds; add one to styles/, or relax the limit")
    });
    let both = records
        .iter()
        .filter(|record| record.met.contains(&[true; 2]))
        .map(|record| {
            let answer = &record.answer;
            format!("{answer} satisfies both customers, so they don't conflict; change their limits, or remove them")
        });
    unserved.chain(both).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOURCE: &str = "/// A: why.\n#[test]\n#[ignore]\nfn customer_a() {}\n\
                          /// B: why.\n#[test]\n#[ignore]\nfn customer_b() {}\n";

    #[test]
    fn a_pair_is_two_ignored_tests_with_names_and_reasons() {
        for (from, to, problem) in [
            ("customer_b", "b", "there are 1"),
            ("B: why.", "Why.", "`customer_b` needs"),
            ("#[ignore]\nfn customer_a", "fn customer_a", "`customer_a` needs"),
        ] {
            let found = pair_in(&SOURCE.replace(from, to)).unwrap_err();
            assert!(found.contains(problem), "{found}");
        }
    }

    #[test]
    fn one_set_of_seeds_is_enough_to_lose_a_winner_or_to_win_both() {
        let (a, b) = ([true, false], [false, true]);
        let problems_with = |second: [[bool; 2]; 3]| {
            let records = [[a; 3], second].map(|met| Record { answer: "x".into(), met: met.into() });
            problems(&pair_in(SOURCE).unwrap(), &records).join("\n")
        };
        assert_eq!(problems_with([b; 3]), "");
        assert!(problems_with([b, b, [false; 2]]).starts_with("customer_b: no stored answer"));
        assert!(problems_with([b, b, [true; 2]]).starts_with("x satisfies both"));
    }
}
