//! A step's two customers, whose optional goals conflict, and `cargo learn customers`.

use crate::check::{self, Session, Suite};
use crate::passing;
use anyhow::{Context, Result, bail, ensure};
use cli_support::Outcome;
use cli_support::term::{Tone, say};
use judge::Report;
use judge::customers::{CONFLICT, PREFIX, QUESTION, Row, Summary, summarise};
use judge::score::Score;
use std::path::Path;
use workbook::steps::{StepId, Target};

/// Arguments of `cargo learn customers`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A design, or its step that has customers (default: the design that you last worked on)
    #[arg(value_name = "NN[/step]")]
    pub(crate) target: Option<String>,
    /// Show which customer we would serve, and why, without checking your answer
    #[arg(long)]
    view: bool,
}

/// `cargo learn customers`.
pub(crate) fn customers(session: &Session, target: Option<Target>, args: &Args) -> Result<Outcome> {
    let at = choose_step(session, target)?;
    if args.view {
        let title = format!("{}  customers", session.catalogue.short(at));
        say(&format!("{}\n\n", session.term.tone(Tone::Strong, &title)));
        say(&view(session, at));
        return Ok(Outcome::Done);
    }
    if check::check_alone(session, at)? {
        return Ok(Outcome::Done);
    }
    let text = "The customers' results appear once the step passes.";
    say(&format!("\n{}", session.term.hang("", 2, text)));
    Ok(Outcome::Failed)
}

fn choose_step(session: &Session, target: Option<Target>) -> Result<StepId> {
    let catalogue = &session.catalogue;
    let steps = Vec::from_iter(catalogue.all().filter(|at| catalogue.step(*at).customers.is_some()));
    let design = match target {
        Some(target) => Some(target.design()),
        None => session.last_step()?.map(|at| at.design),
    };
    let is_meant = |at: &&StepId| match target {
        Some(Target::Step(step)) => **at == step,
        _ => Some(at.design) == design,
    };
    if let Some(at) = steps.iter().find(is_meant) {
        return Ok(*at);
    }
    ensure!(!steps.is_empty(), "no step in this workbook has customers");
    let names = Vec::from_iter(steps.iter().map(|at| catalogue.short(*at))).join(", ");
    let named = match target {
        Some(Target::Step(at)) => catalogue.short(at),
        Some(Target::Design(design)) => format!("design {}", catalogue.entries[design].number()),
        None => bail!("name a step that has customers: {names}"),
    };
    bail!("{named} has no customers; name a step that has them: {names}")
}

/// Runs the customers' tests on an answer that has passed. Returns `None` if the step has no customers, or if stopped.
///
/// The first answer to be measured is the one that later answers are compared with.
pub(crate) fn measure(
    session: &Session,
    at: StepId,
    step_reports: &[Report],
    program: &Path,
    stop: &dyn Fn() -> bool,
) -> Result<Option<Summary>> {
    let entry = session.catalogue.entry(at);
    if session.catalogue.step(at).customers.is_none() {
        return Ok(None);
    }
    let suite = Suite::read(session, at)?;
    let tests = session.workspace.exercise(&entry.folder).join(entry.tests(at.step));
    ensure!(
        suite.customers.len() == 2,
        "the optional customers were skipped, because {} should have two `{PREFIX}` tests; restore it from git or a fresh download",
        session.workspace.display_path(&tests)
    );
    let ran = suite.run_customers(program, stop)?;
    if ran.stopped {
        return Ok(None);
    }
    let (reports, first) = (
        [&ran.verdicts, step_reports].concat(),
        passing::first_scores(session, at),
    );
    let summary = summarise(&suite.customers, &reports, &first).with_context(|| {
        format!(
            "the optional customers' tests gave no result; to see why, run `cargo test -p {} --test {} -- --include-ignored {PREFIX}`",
            entry.manifest.slug,
            entry.test(at.step)
        )
    })?;
    let scores = Vec::from_iter(summary.rows.iter().map(|row| row.score.clone()));
    // A new release may have changed what a customer measures.
    let has_first = |score: &Score| first.iter().any(|earlier| earlier.has_same_objective(score));
    if !scores.iter().all(has_first) {
        passing::set_first_scores(session, at, scores);
        return Ok(Some(summary));
    }
    if summary.asked.is_none() {
        passing::set_winning_scores(session, at, scores);
        return Ok(Some(summary));
    }
    // Someone who has won one customer, and now serves the other, must not be asked for the first again.
    let since_win = summarise(&suite.customers, &reports, &passing::winning_scores(session, at));
    Ok(Some(
        since_win
            .filter(|since_win| since_win.asked.is_none())
            .unwrap_or(summary),
    ))
}

/// The two customers, and what to do about them. `view_key` shows our view; without one, a command is given.
pub(crate) fn text(session: &Session, at: StepId, summary: &Summary, view_key: Option<&str>) -> String {
    let term = &session.term;
    let row = |row: &Row| {
        let (tone, mark) = if row.score.met {
            (Tone::Good, "✓")
        } else {
            (Tone::Bad, "✗")
        };
        term.hang(&format!("  {}", term.tone(tone, mark)), 4, &row.text())
    };
    let introduction = term.hang("", 2, &format!("{CONFLICT} They are optional, and earn no points."));
    let ending = match (&summary.asked, view_key) {
        (Some(name), _) => {
            let ask = term.tone(Tone::Strong, &format!("Try for {name}:"));
            let how = "edit your answer, and check it again. Your latest passing answer is kept.";
            term.hang(&format!("  {ask} "), 2, how)
        }
        (None, key) => {
            let command = format!("cargo learn customers {} --view", session.catalogue.short(at));
            let view = match key {
                Some(key) => term.hang("", 2, &format!("Decide, and then press {key} to read our view.")),
                None => term.labelled_command("  Decide, and then read our view: ", &command),
            };
            format!("{}\n{}{view}", term.hang("", 2, &summary.outcome), question(session))
        }
    };
    format!(
        "{introduction}{}\n{ending}",
        summary.rows.iter().map(row).collect::<String>()
    )
}

/// The closing question, with our answer to it.
pub(crate) fn view(session: &Session, at: StepId) -> String {
    let declared = session.catalogue.step(at).customers.as_ref();
    let view = declared.map_or("", |customers| customers.view.trim());
    format!(
        "{}\n{}",
        question(session),
        session.term.hang("", 2, &format!("Our view: {view}"))
    )
}

fn question(session: &Session) -> String {
    let lines = session.term.hang("", 2, QUESTION);
    session.term.tone(Tone::Strong, lines.trim_end()) + "\n"
}
