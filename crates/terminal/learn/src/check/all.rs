//! `cargo learn check --all`: compiles every step, runs the tests in parallel and prints one line per step.
//!
//! This never commits a worksheet, though it does restore a recorded first commit. Uncommitted worksheets are skipped,
//! so that learners get no feedback on a prediction before it counts.

use super::bar::Bar;
use super::builds::{self, Builds, Name};
use super::{Program, Session, State, StepResult, Suite, compile_error, lines, real_clock, record};
use crate::passing;
use anyhow::{Context, Result, bail};
use cli_support::term::say;
use design_schema::manifest::StepKind;
use judge::worksheet::Sheet;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};
use workbook::step_run::Finished;
use workbook::steps::{StepId, Target};
use workbook::verdict;
use workbook::worksheet::{self, WorksheetFile};

/// Like [`judge_until`], stopping on Ctrl-C.
pub(super) fn judge(session: &Session, target: Option<Target>, diagnose: bool) -> Result<Vec<StepResult>> {
    let quit = Arc::new(AtomicBool::new(false));
    {
        let quit = Arc::clone(&quit);
        ctrlc::set_handler(move || quit.store(true, Ordering::SeqCst)).context("cannot install the Ctrl-C handler")?;
    }
    match judge_until(session, target, diagnose, &|| quit.load(Ordering::SeqCst))? {
        Some(judged) => Ok(judged),
        None => bail!("interrupted; nothing was recorded"),
    }
}

/// Checks every step of `target`, or of all designs. If stopped, records nothing and returns `None`.
///
/// `diagnose` also finds the cause of each failure, which the one-line results do not need.
pub(crate) fn judge_until(
    session: &Session,
    target: Option<Target>,
    diagnose: bool,
    stop: &dyn Fn() -> bool,
) -> Result<Option<Vec<StepResult>>> {
    let steps: Vec<StepId> = match target {
        Some(Target::Step(at)) => vec![at],
        Some(Target::Design(design)) => session.catalogue.of_design(design).collect(),
        None => session.catalogue.all().collect(),
    };
    let mut sheets = BTreeMap::new();
    let mut results: Vec<Option<StepResult>> = Vec::new();
    for at in &steps {
        results.push(precheck(session, *at, &mut sheets)?);
    }
    let to_run: Vec<StepId> = steps
        .iter()
        .zip(&results)
        .filter(|(_, results)| results.is_none())
        .map(|(at, _)| *at)
        .collect();
    let answers = Vec::from_iter(to_run.iter().map(|at| passing::current_text(session, *at)));
    let Some(builds) = compile(session, &to_run, stop)? else {
        return Ok(None);
    };
    let mut programs = Vec::new();
    for (at, answer) in to_run.into_iter().zip(answers) {
        match builds.programs.get(&name(session, at)) {
            Some(executable) => {
                let program = Program::new(session, at, executable.clone(), answer);
                programs.push((at, Suite::read(session, at)?, program));
            }
            None => {
                let place = steps.iter().position(|a| *a == at).expect("it came from there");
                results[place] = Some(compile_failure(session, at, &builds));
            }
        }
    }
    let Some(ran) = run(session, &programs, diagnose, stop)? else {
        return Ok(None);
    };
    let mut ran = ran.into_iter();
    let mut all: Vec<StepResult> = results
        .into_iter()
        .map(|results| {
            results
                .or_else(|| ran.next())
                .expect("what was not told before was run")
        })
        .collect();

    let recorded = record(session, &mut all, &sheets);
    say(&(lines::all(session, &all) + &restore_advice(session, &all, &builds)));
    recorded.context("the verdicts are valid, but your progress could not be saved")?;
    Ok(Some(all))
}

/// How to get back the passing answer of each solved step that an edit has broken.
fn restore_advice(session: &Session, all: &[StepResult], builds: &Builds) -> String {
    let broken = Vec::from_iter(all.iter().flat_map(|judged| match judged.state {
        State::Fails | State::NotWritten => vec![judged.at],
        State::DoesNotCompile => compile_error::broken_steps(session, judged.at, errors(session, judged.at, builds)),
        State::Passes | State::NotCommitted | State::Unreadable => Vec::new(),
    }));
    let steps = session.catalogue.all().filter(|at| broken.contains(at));
    steps.map(|at| passing::restore_advice(session, at)).collect()
}

/// Identifies a step's test executable.
fn name(session: &Session, at: StepId) -> Name {
    let entry = session.catalogue.entry(at);
    (entry.folder.clone(), entry.test(at.step))
}

/// Returns a result if the step cannot be run. Adds committed worksheets to `sheets`.
fn precheck(session: &Session, at: StepId, sheets: &mut BTreeMap<String, Sheet>) -> Result<Option<StepResult>> {
    let entry = session.catalogue.entry(at);
    let folder = session.workspace.exercise(&entry.folder);
    let results = |state, note| Ok(Some(StepResult::not_run(at, state, note)));
    for file in ["Cargo.toml".into(), format!("tests/{}.rs", entry.test(at.step))] {
        let path = folder.join(file);
        if !path.is_file() {
            let shown = session.workspace.display_path(&path);
            return results(
                State::Unreadable,
                format!("{shown} is missing; restore it from git or a fresh download"),
            );
        }
    }
    // Simulating every starter would make grading slow, and the tests that one passes are not the learner's work.
    if session.catalogue.kind(at).has_scorecard() && judge::starter::is_untouched(&folder, &entry.test(at.step)) {
        return results(State::NotWritten, "the starter is unchanged".into());
    }
    if session.catalogue.kind(at) != StepKind::Predict {
        say(&real_clock::notes(session, at));
        return Ok(None);
    }
    let short = session.catalogue.short(at);
    let read = WorksheetFile::read(&session.workspace, entry).and_then(|mut disk| {
        let restored = disk.restore_first_commits(entry, &session.store.read()?.design(&entry.folder))?;
        Ok((disk, restored))
    });
    let disk = match read {
        Ok((disk, restored)) => {
            if !restored.is_empty() {
                say(&worksheet::restored_message(
                    &session.term,
                    &short,
                    &session.workspace.display_path(&disk.path),
                    &restored,
                ));
            }
            disk
        }
        Err(why) => return results(State::Unreadable, worksheet::on_one_line(&format!("{why:#}"))),
    };
    if disk.committed() {
        sheets.insert(entry.folder.clone(), disk.sheet);
        return Ok(None);
    }
    let questions = &entry.manifest.questions;
    let unanswered = disk.sheet.refusals_in(&disk.text, questions).len();
    let note = if unanswered == 0 {
        format!("every question is answered; run `cargo learn check {short}` to commit")
    } else {
        // Invalid answers count as unanswered.
        format!(
            "{} of {} questions answered",
            questions.len() - unanswered,
            questions.len()
        )
    };
    results(State::NotCommitted, note)
}

fn compile(session: &Session, steps: &[StepId], stop: &dyn Fn() -> bool) -> Result<Option<Builds>> {
    if steps.is_empty() {
        return Ok(Some(Builds::default()));
    }
    let wanted: Vec<(String, Name)> = steps
        .iter()
        .map(|at| (session.catalogue.entry(*at).manifest.slug.clone(), name(session, *at)))
        .collect();
    let bar = Bar::new(&session.term, "compiling", wanted.len());
    builds::build(&session.workspace, &wanted, &bar, stop)
}

/// The result for a step whose exercise did not compile.
fn compile_failure(session: &Session, at: StepId, builds: &Builds) -> StepResult {
    let places = errors(session, at, builds);
    StepResult::not_run(at, State::DoesNotCompile, compile_error::note(session, at, places))
}

/// Where the errors in a step's exercise are.
fn errors<'a>(session: &Session, at: StepId, builds: &'a Builds) -> &'a [String] {
    let folder = &session.catalogue.entry(at).folder;
    builds.errors.get(folder).map_or(&[], Vec::as_slice)
}

/// Runs the executables with one worker per CPU. Returns `None` if stopped.
fn run(
    session: &Session,
    programs: &[(StepId, Suite, Program)],
    diagnose: bool,
    stop: &dyn Fn() -> bool,
) -> Result<Option<Vec<StepResult>>> {
    if programs.is_empty() {
        return Ok(Some(Vec::new()));
    }
    let workers = thread::available_parallelism()
        .map_or(1, usize::from)
        .min(programs.len());
    let (next, stopped) = (AtomicUsize::new(0), AtomicBool::new(false));
    let bar = Bar::new(&session.term, "running", programs.len());
    let mut all: Vec<Option<(Finished, Duration)>> = programs.iter().map(|_| None).collect();
    thread::scope(|scope| -> Result<()> {
        let (send, done) = mpsc::channel();
        for _ in 0..workers {
            let (send, next, stopped) = (send.clone(), &next, &stopped);
            scope.spawn(move || {
                while let Some((i, (_, suite, program))) = {
                    let i = next.fetch_add(1, Ordering::SeqCst);
                    programs.get(i).map(|p| (i, p))
                } {
                    let started = Instant::now();
                    let ended = || stopped.load(Ordering::SeqCst);
                    let ran = suite.tests.run(program.path()).finish(&ended);
                    if ended() || send.send((i, ran, started.elapsed())).is_err() {
                        return;
                    }
                }
            });
        }
        drop(send);
        let mut count = 0;
        loop {
            match done.recv_timeout(Duration::from_millis(100)) {
                Ok((i, ran, duration)) => {
                    // Cancel the other workers after an error.
                    let ran = ran.inspect_err(|_| stopped.store(true, Ordering::SeqCst));
                    all[i] = ran?.map(|finished| (finished, duration));
                    count += 1;
                }
                Err(mpsc::RecvTimeoutError::Timeout) => {}
                Err(mpsc::RecvTimeoutError::Disconnected) => return Ok(()),
            }
            bar.update(count);
            if stop() {
                stopped.store(true, Ordering::SeqCst);
            }
        }
    })?;
    let mut judged = Vec::new();
    for ((at, suite, program), ran) in programs.iter().zip(all) {
        let Some((finished, duration)) = ran.filter(|_| !stop()) else {
            return Ok(None);
        };
        let mut result = StepResult::of_run(*at, suite, program, finished, duration);
        if let Some(failure) = result.failure.as_mut().filter(|_| diagnose) {
            let exercise = session.workspace.exercise(&session.catalogue.entry(*at).folder);
            verdict::diagnose(failure, program.path(), &exercise, stop)?;
        }
        judged.push(result);
    }
    Ok(Some(judged))
}
