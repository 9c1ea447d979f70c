//! The smallest difference from each limit that a verdict can tell, as the judge measures it when `DSR_LIMITS` is set.
//!
//! Luck differs between answers, so the solution is asked, and for each limit the wrong answer that comes nearest to it.

use super::Part;
use super::generated::Workspace;
use super::margins::distance;
use super::matrix::Wrong;
use super::programs::{MANY, Programs};
use super::starters::{TESTS, solution};
use crate::files;
use crate::place::Place;
use crate::runner::Ran;
use crate::steps::Entry;
use anyhow::{Result, ensure};
use std::collections::{BTreeMap, BTreeSet};

/// By test and objective: the limit, and the difference.
type Told = BTreeMap<(String, String), (f64, f64)>;

/// Asks for the differences, and writes them beside the solution.
pub(super) fn check(place: &Place, entry: &Entry, made: &Workspace) -> Result<Part> {
    let asked = [("DSR_LIMITS", "1".to_owned())];
    let folder = place.root.join("solutions").join(&entry.folder);
    let mut told = Told::new();
    let (_, ours) = solution(place, entry, MANY)?;
    let wrong = Programs::compile_as(MANY, &made.root, &made.wrong, Some(&made.target))?;
    if let Some(error) = ours.errors.first().or(wrong.errors.first()) {
        return Ok(vec![error.clone()].into());
    }
    // A task asks for no more than a verdict can see: a right answer keeps each limit by more than luck can take.
    let untold = read(&whole(ours.run(TESTS, &folder, &[], &asked)?)?, &mut told);
    let wrong_at = made.root.join("wrong");
    for test in nearest(&made.answers, |filter| wrong.run("all", &wrong_at, &[filter], &[]))? {
        read(
            &whole(wrong.run("all", &wrong_at, &["--exact", &test], &asked)?)?,
            &mut told,
        );
    }
    files::write_atomically(&folder.join("limits.md"), &page(entry, &told))?;
    Ok(untold.into())
}

/// A run that was given up has told less than there is, and the list would look better for it.
fn whole(ran: Ran) -> Result<Ran> {
    let given_up = ran.timed_out || ran.output.contains("the answer gives no result");
    ensure!(
        !given_up,
        "a test was given up, so no list is written; try again on a quieter machine:{}",
        ran.output
    );
    Ok(ran)
}

/// For each limit, the test of the wrong answer that comes nearest to it.
fn nearest(answers: &[Wrong], run: impl Fn(&str) -> Result<Ran>) -> Result<BTreeSet<String>> {
    let mut nearest: BTreeMap<(String, String), (f64, String)> = BTreeMap::new();
    for answer in answers {
        let module = answer.module();
        for verdict in run(&format!("{module}::"))?.verdicts {
            for measured in &verdict.measured {
                let test = format!("{module}::{}::{}", answer.step, verdict.test);
                let place = (verdict.test.clone(), measured.objective.clone());
                let best = nearest.entry(place).or_insert((f64::INFINITY, String::new()));
                if distance(measured) < best.0 {
                    *best = (distance(measured), test);
                }
            }
        }
    }
    Ok(nearest
        .into_values()
        .map(|(_, test)| test)
        .filter(|test| !test.is_empty())
        .collect())
}

/// Takes in what a run tells of its limits: of several answers the one with the most luck counts. Gives those that luck decides for this answer.
fn read(ran: &Ran, told: &mut Told) -> Vec<String> {
    let mut untold = Vec::new();
    for line in ran.output.lines().filter_map(|line| line.strip_prefix("told: ")) {
        let [test, objective, limit, value, least] = line.split(" | ").collect::<Vec<_>>()[..] else {
            continue;
        };
        let (Ok(limit), Ok(value), Ok(least)) = (limit.parse::<f64>(), value.parse::<f64>(), least.parse::<f64>())
        else {
            continue;
        };
        if (value - limit).abs() < least {
            untold.push(format!(
                "{test}, {objective}: {value:.3} is nearer to the limit {limit} than the {least:.3} that are told from luck; more runs, or another limit"
            ));
        }
        let row = told.entry((test.into(), objective.into())).or_insert((limit, least));
        row.1 = row.1.max(least);
    }
    untold
}

fn page(entry: &Entry, told: &Told) -> String {
    let mut page = format!(
        "# {}: what each limit can tell\n\nMade by `cargo learn verify {} --limits`; never edited by hand.\n\nAn answer that truly keeps a limit by this difference passes on each of 200 pools of seeds, and one that misses it by as much passes on none. Nearer than that luck may decide, and mostly for the learner.\n\n| test | objective | limit | difference that is told |\n|---|---|---|---|\n",
        entry.manifest.title,
        entry.number()
    );
    for ((test, objective), (limit, least)) in told {
        let least = if *least == 0.0 {
            "any".into()
        } else {
            two_digits(*least)
        };
        page += &format!("| `{test}` | {objective} | {limit} | {least} |\n");
    }
    page
}

/// Rounded up to two digits: what they prove.
fn two_digits(x: f64) -> String {
    let digits = (1 - x.log10().floor() as i32).max(0) as usize;
    let unit = 10_f64.powi(x.log10().floor() as i32 - 1);
    format!("{:.digits$}", (x / unit).ceil() * unit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_several_answers_the_one_with_the_most_luck_counts() {
        let mut told = Told::new();
        for least in ["0.5", "2", "1"] {
            let output = format!("test x ...\ntold: t | cost (x) | 8 | 6.5 | {least}\n");
            let untold = read(&Ran { output, ..Ran::default() }, &mut told);
            // 6.5 keeps a limit of 8 by 1.5.
            assert_eq!(untold.len(), usize::from(least == "2"));
        }
        assert_eq!(told.into_values().collect::<Vec<_>>(), [(8.0, 2.0)]);
    }

    #[test]
    fn a_run_that_was_given_up_gives_no_list() {
        let said = |output: &str| Ran { output: output.into(), ..Ran::default() };
        assert!(whole(said("told: t | cost (x) | 8 | 6.5 | 1")).is_ok());
        assert!(whole(said("the answer gives no result: Timeout(16)")).is_err());
        assert!(whole(Ran { timed_out: true, ..Ran::default() }).is_err());
    }

    #[test]
    fn a_difference_is_rounded_up() {
        assert_eq!(
            [0.0123, 1.01, 65.4, 1234.0].map(two_digits),
            ["0.013", "1.1", "66", "1300"]
        );
    }
}
