//! Answers that nobody wrote by hand: drawn within a step's types, and what each is told held against other runs.
//!
//! `solutions/NN-slug/random/step4_operate.rs` draws the answer of a number, says what a test sees of it, and knows which sentences of a
//! verdict are not so. One seed gives one result, so answers that look the same to their test are judged once.

mod common;
mod kept;
mod numbers;
mod pools;
mod sources;

use super::generated::Workspace;
use super::programs::Programs;
use super::{Part, Problem};
use crate::files;
use crate::place::Place;
use crate::runner::Ran;
use crate::steps::Entry;
use crate::verdict::tests_in_order;
use anyhow::{Result, bail, ensure};
use judge::Verdict;
use judge::verdict::Kind;
use std::collections::BTreeSet;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Mutex;
use std::thread;

/// What modules with answers at random find in their generated crate.
pub(super) const DRAWS: &str = concat!(
    include_str!("draws.rs"),
    "mod kept {\n",
    include_str!("kept.rs"),
    "}\npub mod numbers {\n",
    include_str!("numbers.rs"),
    "}\n"
);

/// Draws answers of one step.
#[derive(Clone, Debug)]
pub(super) struct Drawn {
    /// Step: `step4_operate`.
    pub(super) step: String,
    /// The file.
    pub(super) path: PathBuf,
    /// The tests of the step.
    tests: Vec<String>,
}

impl Drawn {
    /// Its module in the generated crate.
    pub(super) fn module(&self) -> String {
        format!("random__{}", self.step)
    }

    /// The two tests through which its module is asked, in a crate that is called `lib`.
    pub(super) fn asked(&self, lib: &str) -> String {
        let (module, step) = (self.module(), &self.step);
        format!(
            "mod {module}_asked {{
    use {lib}::{module}::{step}::{{judged, untrue}};
    #[test]
    fn list() {{ {lib}::list(judged) }}
    #[test]
    fn said() {{ {lib}::said(untrue) }}
}}
"
        )
    }
}

/// The steps of a design whose answers can be drawn.
pub(super) fn read(place: &Place, entry: &Entry) -> Result<Vec<Drawn>> {
    let base = place.root.join("solutions").join(&entry.folder).join("random");
    let mut all = Vec::new();
    for i in 0..entry.manifest.steps.len() {
        let step = entry.test(i);
        let path = base.join(format!("{step}.rs"));
        if path.is_file() {
            let source = files::read_text(&place.exercise(&entry.folder).join(entry.tests(i)))?;
            all.push(Drawn { step, path, tests: tests_in_order(&source) });
        }
    }
    Ok(all)
}

/// Which answers are drawn.
pub(crate) struct Answers {
    /// Their numbers.
    pub(crate) numbers: Range<u64>,
    /// Were they asked for by number? Then nothing else is done, and everything is compiled for speed.
    pub(crate) many: bool,
}

/// Of a hundred answers the first so many are judged on a second pool as well.
const TWICE: u64 = 10;

/// Judges so many answers of each step, each in one of its tests, and holds what they are told against raw runs.
pub(super) fn check(
    place: &Place,
    entry: &Entry,
    made: &Workspace,
    steps: &[&Drawn],
    answers: &Answers,
) -> Result<Part> {
    let profile = if answers.many { super::programs::MANY } else { "test" };
    let programs = Programs::compile_as(profile, &made.root, &made.random, Some(&made.target))?;
    if !programs.errors.is_empty() {
        return Ok(programs.errors.into());
    }
    let reached: toml::Table = files::read_text(&place.root.join("crates/designs/reached.toml"))?.parse()?;
    let reached = reached.get(&entry.folder);
    let judge = sources::of_judge(place, entry, reached)?;
    let mut part = Part::default();
    for drawn in steps {
        let verdicts = made.root.join("kept").join(&judge).join(&drawn.step);
        let checks = verdicts.join(sources::of_checks(drawn, &made.drawn)?);
        let step = Step { programs: &programs, folder: made.root.join("random"), drawn, verdicts, checks };
        let different = step.different(&answers.numbers)?;
        let told = side_by_side(&different, |answer| step.told(answer));
        let (mut refused, mut beliefs) = (0, 0);
        for (answer, told) in different.iter().zip(told) {
            let problems = told.map_or_else(
                |error| vec![format!("{error:#}")],
                |(verdict, mut problems)| {
                    problems.extend(common::untrue(&verdict, reached));
                    refused += usize::from(!verdict.passed);
                    beliefs += usize::from(verdict.belief.is_some());
                    problems
                },
            );
            let Answer { number, test, seen } = answer;
            let named = |what| format!("{}, answer {number} in {test}: {what}\n{seen}", drawn.step);
            part.problems.extend(problems.into_iter().map(named));
        }
        part.report += &format!(
            "      {}: {} answers, {} of them different; {refused} refused, {beliefs} told a belief\n",
            drawn.step,
            answers.numbers.end - answers.numbers.start,
            different.len()
        );
    }
    Ok(part)
}

/// Does the work for each of a list, on all processors.
fn side_by_side<A: Sync, T: Send>(all: &[A], work: impl Fn(&A) -> T + Sync) -> Vec<T> {
    let mut done: Vec<Option<T>> = all.iter().map(|_| None).collect();
    let left = Mutex::new(all.iter().zip(&mut done));
    let next = || left.lock().expect("no worker panics").next();
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| std::iter::from_fn(next).for_each(|(one, place)| *place = Some(work(one))));
        }
    });
    done.into_iter().flatten().collect()
}

/// An answer that was drawn.
struct Answer {
    number: u64,
    /// The test that judges it, and what that sees of it.
    test: String,
    seen: String,
}

/// The compiled answers of one step.
struct Step<'a> {
    programs: &'a Programs,
    folder: PathBuf,
    drawn: &'a Drawn,
    /// Where verdicts are kept, and what the checks found in them.
    verdicts: PathBuf,
    checks: PathBuf,
}

impl Step<'_> {
    fn run(&self, test: &str, number: u64, more: &[(&str, String)]) -> Result<Ran> {
        // A refusal is a failing test, and its backtrace would take longer than most verdicts.
        let tests = ("DSR_TESTS", self.drawn.tests.join(" "));
        let settings = [
            tests,
            ("DSR_ANSWER", number.to_string()),
            ("RUST_BACKTRACE", "0".into()),
        ];
        let arguments = ["--exact", test, "--nocapture"];
        self.programs
            .run("all", &self.folder, &arguments, &[&settings, more].concat())
    }

    /// The lines that one of the tests of [`Drawn::asked`] gives. One that does not come to its end has proven nothing.
    fn ask(&self, test: &str, number: u64, more: &[(&str, String)]) -> Result<Vec<String>> {
        let ran = self.run(&format!("{}_asked::{test}", self.drawn.module()), number, more)?;
        ensure!(
            ran.passed,
            "{} did not come to its end:{}",
            self.drawn.path.display(),
            ran.output
        );
        let lines = ran.output.lines().filter_map(|line| line.strip_prefix("> "));
        Ok(lines.map(str::to_owned).collect())
    }

    /// The first of each set of answers that look the same to the same test.
    fn different(&self, numbers: &Range<u64>) -> Result<Vec<Answer>> {
        let (mut known, mut different) = (BTreeSet::new(), Vec::new());
        // A few at a time: of a long output only the beginning is read.
        for first in numbers.clone().step_by(500) {
            let these = first..numbers.end.min(first + 500);
            let lines = self.ask("list", first, &[("DSR_UNTIL", these.end.to_string())])?;
            ensure!(
                lines.len() == these.clone().count(),
                "`judged` must give one short line"
            );
            for (number, line) in these.zip(lines).filter(|(_, line)| known.insert(line.clone())) {
                let (test, seen) = line.split_once(' ').unwrap_or((&line, ""));
                different.push(Answer { number, test: test.into(), seen: seen.into() });
            }
        }
        Ok(different)
    }

    /// The verdict on a pool of seeds. What is drawn never panics and always comes back, so such a verdict is the judge's own fault.
    fn verdict(&self, Answer { number, test, seen }: &Answer, pool: u32) -> Result<Verdict> {
        kept::or(&self.verdicts, (test, seen, pool), || {
            let test = format!("{}::{}::{test}", self.drawn.module(), self.drawn.step);
            let mut ran = self.run(&test, *number, &[("DSR_POOL", pool.to_string())])?;
            match ran.verdicts.pop() {
                Some(verdict) if !matches!(verdict.kind, Kind::Crash | Kind::Timeout | Kind::Todo) => Ok(verdict),
                _ => bail!("it was not judged:{}", ran.output),
            }
        })
    }

    /// What an answer is told, and what of that is not so.
    fn told(&self, answer: &Answer) -> Result<(Verdict, Vec<Problem>)> {
        let verdict = self.verdict(answer, 0)?;
        let mut problems = kept::or(&self.checks, (&answer.test, &answer.seen), || {
            let kept = ("DSR_KEPT", self.checks.to_string_lossy().into_owned());
            self.ask(
                "said",
                answer.number,
                &[("DSR_SAID", serde_json::to_string(&verdict)?), kept],
            )
        })?;
        let can_differ = verdict.belief.is_some() || !verdict.measured.is_empty();
        if can_differ && answer.number % 100 < TWICE {
            problems.extend(pools::unsettled(&verdict, &self.verdict(answer, 1)?));
        }
        Ok((verdict, problems))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn work_side_by_side_keeps_its_order() {
        let all: Vec<u32> = (0..100).collect();
        assert_eq!(side_by_side(&all, |n| n + 1), (1..=100).collect::<Vec<_>>());
    }

    #[test]
    fn what_was_found_is_kept_but_no_failure_and_nothing_that_was_cut_off() {
        let folder = tempfile::tempdir().unwrap();
        let ask =
            |question: &str, gives: Result<&str, ()>| kept::or(folder.path(), question, || gives.map(str::to_owned));
        assert_eq!(ask("a", Err(())), Err(()));
        assert_eq!([ask("a", Ok("1")), ask("a", Ok("2"))], [Ok("1".into()), Ok("1".into())]);
        assert_eq!(ask("b", Ok("3")), Ok("3".into()));
        std::fs::write(folder.path().join(kept::name("a")), "\"1").unwrap();
        assert_eq!(ask("a", Ok("4")), Ok("4".into()));
    }
}
