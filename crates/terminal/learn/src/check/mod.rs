//! `cargo learn check`: compiles a step, runs its tests, prints one verdict and records it.

mod all;
mod bar;
mod builds;
mod commit;
mod compile_error;
mod excerpt;
mod fail;
mod json;
mod junit;
mod lines;
mod pass;
mod real_clock;
mod record;
mod result;
mod run;
mod suite;

pub(crate) use all::judge_until;
pub(crate) use builds::{Compiled, Program, build_one};
pub(crate) use commit::{Draft, Predictions};
pub(crate) use compile_error::restore_advice_for_errors;
pub(crate) use excerpt::{Excerpt, OutputSearch};
pub(crate) use result::StepResult;
pub(crate) use run::{Remaining, Run, passes};
pub(crate) use suite::Suite;

use crate::{claim, passing, reveal, show};
use anyhow::{Context, Result};
use cli_support::Outcome;
use cli_support::term::{self, Term, Tone, say};
use design_schema::manifest::StepKind;
use record::record;
use result::State;
use std::cell::Cell;
use std::io::{self, IsTerminal};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::{Duration, Instant};
use workbook::progress::Store;
use workbook::steps::{Catalogue, StepId, Target};
use workbook::workspace::Workspace;

/// Output formats of `cargo learn check`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Format {
    #[default]
    Human,
    Json,
    Junit,
}

/// Whether a pass prints its scorecard, which compares it with other answers, or else how to ask for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparisons {
    Shown,
    BehindFlag,
    BehindKey(&'static str),
}

/// The context shared by all subcommands.
pub(crate) struct Session {
    pub(crate) workspace: Workspace,
    pub(crate) catalogue: Arc<Catalogue>,
    /// Saved progress.
    pub(crate) store: Store,
    pub(crate) term: Term,
}

/// How a check of one step ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Checked {
    /// Every test passes.
    Passes,
    /// A test fails, or the step cannot be checked yet.
    NotYet,
    /// The caller stopped it.
    Stopped,
}

impl Session {
    /// The file that the learner edits for a step.
    pub(crate) fn answer_path(&self, at: StepId) -> PathBuf {
        let entry = self.catalogue.entry(at);
        self.workspace.exercise(&entry.folder).join(entry.file(at.step))
    }

    /// Finds the workspace and loads the design manifests.
    pub(crate) fn open() -> Result<Session> {
        let workspace = Workspace::find()?;
        let store = Store::new(&workspace.records);
        let catalogue = Arc::new(Catalogue::load(&workspace.root)?);
        Ok(Session { workspace, catalogue, store, term: Term::detect() })
    }

    /// The same session, formatting its text for another terminal.
    pub(crate) fn with_term(&self, term: Term) -> Session {
        let (workspace, catalogue) = (self.workspace.clone(), Arc::clone(&self.catalogue));
        Session { store: Store::new(&workspace.records), workspace, catalogue, term }
    }

    /// Whether somebody can see a question and answer it. A script that captures the output would wait for ever, and a
    /// pager at the end of a pipe would compete for the reply.
    pub(crate) fn can_ask(&self) -> bool {
        term::is_interactive() && self.term.terminal
    }

    /// The first unsolved step of `design`. Without one, prefers the step last worked on, then its design, then any.
    pub(crate) fn current(&self, design: Option<usize>) -> Result<Option<StepId>> {
        let progress = self.store.read()?;
        let open = |at: &StepId| progress.step(&self.catalogue.key(*at)).is_open();
        let first_of = |design: usize| self.catalogue.of_design(design).find(open);
        Ok(match design {
            Some(design) => first_of(design),
            None => {
                let last = self.last_step()?;
                last.filter(open)
                    .or_else(|| last.and_then(|at| first_of(at.design)))
                    .or_else(|| self.catalogue.all().find(open))
            }
        })
    }

    /// The step that was worked on last.
    pub(crate) fn last_step(&self) -> Result<Option<StepId>> {
        let (progress, catalogue) = (self.store.read()?, &self.catalogue);
        Ok(catalogue
            .all()
            .find(|at| Some(catalogue.key(*at).as_str()) == progress.last()))
    }

    /// The next unsolved step, wrapping around at the end.
    pub(crate) fn next_open(&self, at: StepId) -> Result<Option<StepId>> {
        let progress = self.store.read()?;
        let all: Vec<StepId> = self.catalogue.all().collect();
        let here = all.iter().position(|a| *a == at).unwrap_or_default();
        let (before, after) = all.split_at(here);
        let others = after.iter().skip(1).chain(before);
        Ok(others
            .copied()
            .find(|at| progress.step(&self.catalogue.key(*at)).is_open()))
    }

    /// The step before `at`, whether or not it is solved.
    pub(crate) fn previous(&self, at: StepId) -> Option<StepId> {
        self.catalogue.all().take_while(|step| *step != at).last()
    }

    /// Whether a step has passed, and has not failed since.
    pub(crate) fn is_solved(&self, at: StepId) -> Result<bool> {
        Ok(!self.store.read()?.step(&self.catalogue.key(at)).is_open())
    }
}

/// Checks `target` or the current step; `all` continues past failures. In machine-readable formats, standard output
/// contains only the document.
pub(crate) fn check(
    session: &Session,
    target: Option<Target>,
    all: bool,
    format: Format,
    comparisons: Comparisons,
) -> Result<Outcome> {
    if format != Format::Human {
        term::reserve_stdout();
    }
    let judged = if all {
        all::judge(session, target, format != Format::Human)?
    } else {
        in_order(session, target, format, comparisons)?
    };
    match format {
        Format::Json => term::print_document(&json::document(&session.catalogue, &judged)?),
        Format::Junit => term::print_document(&junit::document(&session.catalogue, &judged)),
        Format::Human => {}
    }
    let passes = judged.iter().all(|j| j.state == State::Passes);
    Ok(if passes { Outcome::Done } else { Outcome::Failed })
}

/// Checks steps in order, stopping at the first that does not pass.
fn in_order(
    session: &Session,
    target: Option<Target>,
    format: Format,
    comparisons: Comparisons,
) -> Result<Vec<StepResult>> {
    let never = || false;
    let steps: Vec<StepId> = match target {
        Some(Target::Step(at)) => vec![at],
        Some(Target::Design(design)) => session.catalogue.of_design(design).collect(),
        None => match session.current(None)? {
            Some(at) => vec![at],
            None => {
                say(&show::all_solved(session));
                return Ok(Vec::new());
            }
        },
    };
    // The other formats print their messages on standard error.
    let must_confirm = session.can_ask() && (format == Format::Human || io::stderr().is_terminal());
    let mut all = Vec::new();
    for at in &steps {
        let judged = match commit::prepare(session, *at, must_confirm)? {
            Some(why) => unjudged(session, *at, State::NotCommitted, why)?,
            None => judge_step(session, *at, format, comparisons, &never, &never)?.expect("nobody stops it"),
        };
        let passes = judged.state == State::Passes;
        all.push(judged);
        if !passes {
            return Ok(all);
        }
    }
    if let Some(last) = steps.last() {
        say(&show::after_pass(session, *last)?);
    }
    Ok(all)
}

/// Checks one Rust step and shows the verdict, but not the next task. Returns whether it passes.
pub(crate) fn check_alone(session: &Session, at: StepId) -> Result<bool> {
    let judged = judge_step(session, at, Format::Human, Comparisons::BehindFlag, &|| false, &|| {
        false
    })?;
    Ok(judged.is_some_and(|judged| judged.state == State::Passes))
}

/// Checks one step, shows the verdict and also returns its scorecard, which `scorecard_key` should show.
///
/// Committing a worksheet, and what comes after a pass, are left to the caller.
pub(crate) fn check_step(
    session: &Session,
    at: StepId,
    scorecard_key: &'static str,
    stop: &dyn Fn() -> bool,
    is_superseded: &dyn Fn() -> bool,
) -> Result<(Checked, String)> {
    let comparisons = Comparisons::BehindKey(scorecard_key);
    Ok(
        match judge_step(session, at, Format::Human, comparisons, stop, is_superseded)? {
            None => (Checked::Stopped, String::new()),
            Some(judged) if judged.state == State::Passes => (Checked::Passes, judged.scorecard),
            Some(judged) => (Checked::NotYet, judged.scorecard),
        },
    )
}

/// Compiles a step's tests, reporting progress and compile errors.
pub(crate) fn compile(session: &Session, at: StepId, stop: &dyn Fn() -> bool) -> Result<Compiled> {
    let short = session.catalogue.short(at);
    let (started, next_notice) = (Instant::now(), Cell::new(Duration::from_secs(5)));
    let progress = || {
        let elapsed = started.elapsed();
        if elapsed < next_notice.get() {
            return;
        }
        next_notice.set(elapsed * 2);
        let text = format!(
            "still compiling after {} s (the first build is the slowest; another cargo process, such as your editor's, may also be holding the build lock)",
            elapsed.as_secs()
        );
        let line = session.term.hang(&format!("· {short}  "), 2, &text);
        say(&session.term.tone(Tone::Faint, &line));
    };
    let built = build_one(session, at, &progress, stop)?;
    if let Compiled::Failed(places) = &built {
        say(&(does_not_compile(session, at, places) + &restore_advice_for_errors(session, at, places)));
    }
    Ok(built)
}

/// The headline for a step with compile errors at `places`.
pub(crate) fn does_not_compile(session: &Session, at: StepId, places: &[String]) -> String {
    let state = State::DoesNotCompile;
    let short = session.term.tone(Tone::Strong, &session.catalogue.short(at));
    let head = format!("{} {short}  ", state.mark(&session.term));
    let note = compile_error::note(session, at, places);
    let mut text = lines::describe(&StepResult::not_run(at, state, note));
    if let Some(why) = compile_error::why_blocked(session, at, places) {
        text += &format!("; {why}");
    }
    session.term.hang(&head, 2, &text)
}

/// Checks one step and shows the verdict; `None` when it was stopped.
///
/// `is_superseded` says that another check is waiting, which cancels only the runs that follow a failure.
fn judge_step(
    session: &Session,
    at: StepId,
    format: Format,
    comparisons: Comparisons,
    stop: &dyn Fn() -> bool,
    is_superseded: &dyn Fn() -> bool,
) -> Result<Option<StepResult>> {
    let short = session.catalogue.short(at);
    // Acknowledge the command before cargo starts.
    say(&session
        .term
        .tone(Tone::Faint, &format!("· {short}  compiling and checking …\n")));
    say(&real_clock::notes(session, at));
    let program = match compile(session, at, stop)? {
        Compiled::Built(program) => program,
        Compiled::Failed(_) => {
            let why = "see the compiler errors".to_owned();
            return Ok(Some(unjudged(session, at, State::DoesNotCompile, why)?));
        }
        Compiled::Stopped => return Ok(None),
    };
    let Some((mut run, remaining)) = Run::until_verdict(session, at, &program, stop)? else {
        return Ok(None);
    };
    let is_cancelled = || stop() || is_superseded();
    if run.result.failure.is_some() {
        fail::show(session, &mut run, remaining, &program, format, &is_cancelled)?;
        if stop() {
            return Ok(None);
        }
    }
    let scorecard = run.scorecard(session);
    let Run { result: judged, recorded, .. } = run;
    let search = OutputSearch::plan(session, &judged).filter(|_| format == Format::Human);
    let show_output = || match search.map(|search| search.run(session, program.path(), stop)) {
        Some(Ok(Some(excerpt))) => say(&format!("\n{}", excerpt.text(&session.term))),
        Some(Err(error)) => say(&note(session, &error)),
        Some(Ok(None)) | None => {}
    };
    if judged.failure.is_some() {
        show_output();
        let advice = passing::restore_advice(session, at);
        if !advice.is_empty() {
            say(&format!("\n{advice}"));
        }
        recorded.context("the verdict is valid, but your progress could not be saved")?;
        if judged.counted && judged.attempts > 1 {
            let text = format!(
                "attempt {}; for a hint, run `cargo learn hint {short}`",
                judged.attempts
            );
            let line = session.term.hang("", 2, &text);
            say(&format!("\n{}", session.term.tone(Tone::Faint, &line)));
        }
    } else {
        pass::show(session, &judged, program.path(), format, stop);
        pass::offer_scorecard(session, at, &scorecard, comparisons);
        show_output();
        if format == Format::Human && session.catalogue.kind(at) == StepKind::Predict {
            say(&reveal::section(session, session.catalogue.entry(at), stop));
        }
        if judged.just_solved {
            say(&show::just_solved(session, at));
        }
        recorded.context("the step passes, but your progress could not be saved")?;
        say(&claim::invitation(session, at).unwrap_or_else(|error| note(session, &error)));
    }
    Ok(Some(StepResult { scorecard, ..judged }))
}

/// Formats a problem that does not affect the verdict.
pub(crate) fn note(session: &Session, error: &anyhow::Error) -> String {
    session.term.message(&format!("note: {error:#}"))
}

/// The result for a step that did not run, with its attempt count.
fn unjudged(session: &Session, at: StepId, state: State, note: String) -> Result<StepResult> {
    let attempts = session.store.read()?.step(&session.catalogue.key(at)).attempts;
    Ok(StepResult { attempts, ..StepResult::not_run(at, state, note) })
}

/// The headline for a step that passes.
pub(crate) fn passed_line(session: &Session, judged: &StepResult) -> String {
    let count = match judged.tests {
        1 => "the test passes".to_owned(),
        n => format!("all {n} tests pass"),
    };
    let attempts = if judged.counted && judged.attempts > 1 {
        format!(", after {} attempts", judged.attempts)
    } else {
        String::new()
    };
    format!(
        "{} {}  {count}{attempts}\n",
        session.term.tone(Tone::Good, "✓"),
        session.term.tone(Tone::Strong, &session.catalogue.short(judged.at))
    )
}
