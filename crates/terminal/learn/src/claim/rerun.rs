//! Measures the current code in a committed claim's scenario. The claim itself never changes.

use super::{Stage, committed, declared, with_stage};
use crate::check::{self, Run, Session};
use crate::passing;
use anyhow::{Context, Result, bail};
use cli_support::Outcome;
use cli_support::term::{Tone, say};
use workbook::steps::{StepId, Target};

/// The current code's result beside the committed one.
pub(crate) struct Rerun {
    pub(crate) text: String,
    /// Whether that code passes the step.
    passes: bool,
}

/// `cargo learn claim --rerun`.
pub(super) fn command(session: &Session, target: Option<Target>) -> Result<Outcome> {
    let at = choose_step(session, target)?;
    let short = session.catalogue.short(at);
    declared(session, at)?;
    // A measurement would give away the answer to a claim that is still open.
    if committed(session, at)?.is_none() {
        let text = format!("only a committed claim can be rerun; first run `cargo learn claim {short}`");
        say(&session.term.hang(&format!("○ {short}  "), 2, &text));
        return Ok(Outcome::Failed);
    }
    let Some(Rerun { text, passes }) = rerun(session, at, &|| false)? else {
        return Ok(Outcome::Failed);
    };
    say(&text);
    Ok(if passes { Outcome::Done } else { Outcome::Failed })
}

/// The named step, or else the only one whose claim is committed.
fn choose_step(session: &Session, target: Option<Target>) -> Result<StepId> {
    let steps: Vec<StepId> = match target {
        Some(Target::Step(at)) => return Ok(at),
        Some(Target::Design(design)) => session.catalogue.of_design(design).collect(),
        None => session.catalogue.all().collect(),
    };
    let mut claimed = Vec::new();
    for at in steps {
        claimed.extend(committed(session, at)?.map(|_| at));
    }
    match claimed[..] {
        [at] => Ok(at),
        [] => bail!("there is no committed claim to rerun; `cargo learn claim` shows one that is due"),
        _ => {
            let names = Vec::from_iter(claimed.iter().map(|at| session.catalogue.short(*at)));
            bail!("name the step whose claim to rerun: {}", names.join(", "))
        }
    }
}

/// Checks the step as usual, and measures the claim. If it cannot, it prints why, unless stopped, and returns `None`.
pub(crate) fn rerun(session: &Session, at: StepId, stop: &dyn Fn() -> bool) -> Result<Option<Rerun>> {
    let first = committed(session, at)?.context("this step's claim is not committed")?;
    with_stage(session, at, |stage| {
        let Some(program) = stage.compile(stop)? else {
            return Ok(None);
        };
        // Only the verdict is shown, so the tests after a failure are cancelled.
        let Some(run) = Run::until_verdict(session, at, &program, stop)?.map(|(run, _)| run) else {
            return Ok(None);
        };
        let unmeasured = "Your code could not be measured in the claim's scenario.";
        let Some(measured) = stage.measure(program.path(), unmeasured, stop)? else {
            if run.result.failure.is_some() && !stop() {
                say(&passing::restore_advice(session, at));
            }
            return Ok(None);
        };
        let term = &session.term;
        let parts = [
            stage.question(),
            term.annotated("Committed answer", &first.text),
            term.annotated("Current code    ", &term.tone(Tone::Strong, &measured.text)),
            format!("\n{}", stage.standing(&run)),
            term.hang("", 2, "Your claim and its points don't change."),
        ];
        Ok(Some(Rerun {
            text: parts.concat(),
            passes: run.result.failure.is_none(),
        }))
    })
}

impl Stage<'_> {
    /// Says whether the code that was measured still passes the step.
    fn standing(&self, Run { result, recorded, .. }: &Run) -> String {
        let (session, term) = (self.session, &self.session.term);
        let head = format!("  {}", result.state.mark(term));
        let unsaved = recorded.as_ref().err().map(|error| check::note(session, error));
        let text = match &result.failure {
            None => term.hang(&head, 4, "The current code still passes the step."),
            Some(failure) => {
                let text = format!("The current code fails the step: {}", failure.verdict.title());
                let command = format!("cargo learn check {}", session.catalogue.short(self.at));
                term.hang(&head, 4, &text)
                    + &term.labelled_command("  To see why: ", &command)
                    + &passing::restore_advice(session, self.at)
            }
        };
        text + &unsaved.unwrap_or_default()
    }
}
