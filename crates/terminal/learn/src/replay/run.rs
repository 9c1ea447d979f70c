//! Records a replay: builds the step, chooses a test, runs it with the seed and reads its output.

use super::Args;
use crate::check::{self, Compiled, Session, Suite};
use crate::{scorecard, show};
use anyhow::{Context, Result, bail};
use cli_support::files;
use cli_support::suggest::closest;
use cli_support::term::{Tone, say};
use design_schema::replay::RunComparison;
use judge::replay::Replay;
use judge::verdict::{Kind, TestId};
use judge::{Report, Verdict};
use std::path::Path;
use workbook::runner::{self, Ran};
use workbook::steps::StepId;
use workbook::verdict::{self, Finding};

/// The data behind a replay page.
pub(super) struct Recording {
    pub(super) verdict: Report,
    /// Where the learner's code panicked, as `path:line`.
    pub(super) place: Option<String>,
    /// `None` if the process exited before writing the replay.
    pub(super) replay: Option<Replay<RunComparison>>,
    pub(super) seed: u64,
}

impl Recording {
    /// The comparison to display, if there is one.
    pub(super) fn shown(&self) -> Option<&RunComparison> {
        self.replay.as_ref()?.shown.as_ref()
    }
}

/// A step's tests, of which there is at least one.
fn suite(session: &Session, at: StepId) -> Result<Suite> {
    let (entry, suite) = (session.catalogue.entry(at), Suite::read(session, at)?);
    if suite.tests.names.is_empty() {
        let file = session.workspace.exercise(&entry.folder).join(entry.tests(at.step));
        bail!("{} has no tests", session.workspace.display_path(&file));
    }
    Ok(suite)
}

/// Rejects an unknown test name.
pub(super) fn validate_test_name(session: &Session, at: StepId, test: Option<&str>) -> Result<()> {
    let tests = suite(session, at)?.tests.names;
    let Some(name) = test.filter(|name| !tests.iter().any(|t| t == name)) else {
        return Ok(());
    };
    let short = session.catalogue.short(at);
    if let Some(meant) = closest(name, tests.iter().map(String::as_str)) {
        bail!("{short} has no test {name:?}; did you mean {meant}?");
    }
    bail!("{short} has no test {name:?}; its tests are {}", tests.join(", "))
}

/// Records the run. If there is nothing to run yet, prints why and returns `None`.
pub(super) fn record(session: &Session, at: StepId, args: &Args) -> Result<Option<Recording>> {
    let short = session.catalogue.short(at);
    say(&session
        .term
        .tone(Tone::Faint, &format!("· {short}  compiling and running …\n")));
    let Compiled::Built(program) = check::compile(session, at, &|| false)? else {
        return Ok(None);
    };
    let suite = suite(session, at)?;
    let outcome = match &args.test {
        Some(test) => run_test(session, at, program.path(), test, args.seed)?,
        None => run_default_test(session, at, program.path(), &suite, args.seed)?,
    };
    if outcome.is_without_run() {
        let test = &outcome.verdict.test;
        let others: Vec<&str> = suite
            .tests
            .names
            .iter()
            .map(String::as_str)
            .filter(|t| t != test)
            .collect();
        bail!(
            "{test} has no single run to replay; run `cargo learn check {short}` for its verdict, or use --test with one of: {}",
            others.join(", ")
        );
    }
    if outcome.verdict.kind == Kind::Todo {
        say(&outcome.not_written(session, at)?);
        return Ok(None);
    }
    Ok(Some(outcome.recording(args.seed)))
}

/// Replays the first test that fails, or else the step's featured test.
fn run_default_test(
    session: &Session,
    at: StepId,
    program: &Path,
    suite: &Suite,
    seed: Option<u64>,
) -> Result<Outcome> {
    let tests = &suite.tests.names;
    let run_all = || suite.tests.run(program).finish(&|| false);
    let finished = (tests.len() > 1).then(run_all).transpose()?.flatten();
    let Some(Finding::Fails(failure)) = finished.map(|finished| finished.finding) else {
        let featured = featured_test(session, at)?.filter(|test| tests.contains(test));
        return run_test(session, at, program, featured.as_ref().unwrap_or(&tests[0]), seed);
    };
    // Running it again would only time out again.
    if failure.verdict.kind == Kind::Timeout {
        let verdict = failure.verdict.clone();
        return Ok(Outcome { verdict, failure: Some(failure), judged: false, replay: None });
    }
    // Even if it has no run: a replay of a test that passes would contradict the verdict.
    run_test(session, at, program, &failure.verdict.test, seed)
}

/// A step without a scorecard, such as an attack, has none.
fn featured_test(session: &Session, at: StepId) -> Result<Option<String>> {
    let step = session.catalogue.step(at);
    if step.scorecard.is_none() {
        return Ok(None);
    }
    Ok(workbook::replay::featured_test(step, &scorecard::rivals(session, at)?).map(String::from))
}

/// The result of one test.
struct Outcome {
    verdict: Report,
    failure: Option<Box<verdict::Failure>>,
    /// Whether the test got as far as writing a verdict.
    judged: bool,
    replay: Option<Replay<RunComparison>>,
}

impl Outcome {
    /// Whether the test finished without producing a replay.
    fn is_without_run(&self) -> bool {
        self.judged && self.replay.is_none()
    }

    fn not_written(&self, session: &Session, at: StepId) -> Result<String> {
        match &self.failure {
            Some(failure) => show::not_written(session, at, failure),
            None => Ok(format!("○ {}  not written yet\n", session.catalogue.short(at))),
        }
    }

    fn recording(self, requested: Option<u64>) -> Recording {
        let seed = self.replay.as_ref().map(|r| r.seed).or(requested);
        // A process that crashed has not reported its seed.
        let seed = seed.or_else(|| judge::pool::seeds(1).next()).unwrap_or(1);
        // Report a panic on this seed even if the seeds used for the verdict pass.
        let fault = self.replay.as_ref().and_then(|r| r.fault.clone());
        let verdict = if self.verdict.passed {
            fault.map_or(self.verdict, Report::from)
        } else {
            self.verdict
        };
        Recording { verdict, place: self.failure.and_then(|f| f.place), replay: self.replay, seed }
    }
}

/// Runs one test with a seed.
fn run_test(session: &Session, at: StepId, program: &Path, test: &str, seed: Option<u64>) -> Result<Outcome> {
    let entry = session.catalogue.entry(at);
    let step = entry.test(at.step);
    let drawn = tempfile::Builder::new()
        .prefix("dsr-replay-")
        .tempdir()
        .with_context(|| files::temporary_advice("cannot create a folder for the run"))?;
    let mut settings = vec![("DSR_REPLAY", drawn.path().display().to_string())];
    if let Some(seed) = seed {
        settings.push(("DSR_SEED", seed.to_string()));
    }
    let folder = session.workspace.exercise(&entry.folder);
    let ran = runner::run(
        program,
        &folder,
        &[test, "--exact"],
        &settings,
        runner::DIAGNOSIS_TIMEOUT,
        &|| false,
    )?;
    let replay = match files::read_if_exists(&judge::replay::file(drawn.path(), &step, test))? {
        Some(bytes) => Some(serde_json::from_slice(&bytes).with_context(|| {
            format!(
                "{test} wrote a run that cannot be read; check that the exercise and `cargo learn` were built from the same clone"
            )
        })?),
        None => None,
    };
    Ok(outcome(&ran, &entry.folder, &step, test, replay))
}

fn outcome(ran: &Ran, design: &str, step: &str, test: &str, replay: Option<Replay<RunComparison>>) -> Outcome {
    let judged = ran.verdicts.iter().find(|v| v.test == test);
    let failure = match verdict::find_among(ran, design, step, &[test.into()]) {
        Finding::Fails(failure) if !judged.is_some_and(|v| v.passed) => Some(failure),
        _ => None,
    };
    let id = TestId { step: step.into(), test: test.into() };
    let verdict = failure
        .as_ref()
        .map(|f| f.verdict.clone())
        .or_else(|| judged.cloned())
        .unwrap_or_else(|| Verdict::pass(design, &id).into());
    Outcome { verdict, failure, judged: judged.is_some(), replay }
}
