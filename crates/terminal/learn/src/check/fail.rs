//! Prints a failure, each part as soon as it is known, when verdicts are printed one after another.

use super::{Format, Program, Remaining, Run, Session};
use crate::{lab, show};
use anyhow::Result;
use cli_support::term::{Tone, say};
use judge::Kind;
use workbook::verdict::{self, Failure, PassCount};

/// Prints the verdict and then completes `run`, printing the scorecard, the cause and the example as they arrive.
pub(super) fn show(
    session: &Session,
    run: &mut Run,
    remaining: Option<Remaining>,
    program: &Program,
    format: Format,
    stop: &dyn Fn() -> bool,
) -> Result<()> {
    let (term, at) = (&session.term, run.result.at);
    let Some(mut failure) = run.result.failure.clone() else {
        return Ok(());
    };
    if failure.verdict.kind == Kind::Todo {
        say(&show::not_written(session, at, &failure)?);
        return Ok(());
    }
    let entry = session.catalogue.entry(at);
    let folder = session.workspace.exercise(&entry.folder);
    let replay = |failure: &Failure| verdict::replay(term, failure) + &lab::replay_condition(session, entry, failure);
    // An example takes another run, and decides which seed to replay. The other formats have no place for it.
    let wants_example = |failure: &Failure| format == Format::Human && failure.verdict.example_pending;
    let explanation = |failure: &Failure| {
        let replay = if wants_example(failure) {
            String::new()
        } else {
            replay(failure)
        };
        verdict::diagnosis(term, failure) + &replay + &verdict::objectives(term, failure)
    };

    if failure.verdict.is_starter {
        say(&(show::not_started(session, at) + "\n"));
    }
    say(&verdict::headline(
        term,
        &session.catalogue.short(at),
        &failure,
        PassCount::Omitted,
    ));
    let needs_diagnosis = failure.verdict.diagnosis_pending;
    if !needs_diagnosis {
        say(&explanation(&failure));
    }
    if let Some(remaining) = remaining {
        let Some(all) = remaining.wait(at, program, stop)? else {
            return Ok(());
        };
        run.complete(all);
        failure.passing = run.result.passing;
    }
    let totals = totals(session, run);
    if needs_diagnosis {
        let notice = term.hang("·", 2, "changing one setting at a time to find the cause …");
        let totals = totals.map(|totals| totals + "\n").unwrap_or_default();
        say(&format!("{totals}{}\n", term.tone(Tone::Faint, &notice)));
        verdict::diagnose(&mut failure, program.path(), &folder, stop)?;
        if stop() {
            return Ok(());
        }
        say(&explanation(&failure));
    } else if let Some(totals) = totals {
        say(&format!("\n{totals}"));
    }
    if wants_example(&failure) {
        verdict::add_example(&mut failure, program.path(), &folder, stop);
        if let Some(example) = &failure.verdict.example {
            say(&verdict::example(term, example));
        }
        if !failure.verdict.replay.is_empty() {
            say(&format!("\n{}", replay(&failure)));
        }
    }
    run.result.failure = Some(failure);
    Ok(())
}

/// The number of passing tests and the scorecard, if the step has more than one test or a scorecard.
fn totals(session: &Session, run: &Run) -> Option<String> {
    let (passing, tests) = (run.result.passing, run.result.tests);
    let count = (tests > 1).then(|| format!("  {passing} of {tests} tests pass."));
    let scorecard = run.scorecard(session);
    let scorecard = Some(scorecard.trim_end()).filter(|text| !text.is_empty());
    let parts = Vec::from_iter(count.as_deref().into_iter().chain(scorecard));
    (!parts.is_empty()).then(|| parts.join("\n\n") + "\n")
}
