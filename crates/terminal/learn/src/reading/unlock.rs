//! What `cargo learn debrief` and `cargo learn discuss` ask when their page is locked.

use super::Gate;
use crate::check::{Draft, Session};
use anyhow::{Result, bail};
use cli_support::term::{self, Term, say};
use design_schema::manifest::StepKind;

/// Offers to commit a finished worksheet, which plain `cargo test` never does. Returns whether it is now committed.
pub(super) fn offer_commit(session: &Session, design: usize) -> Result<bool> {
    let mut steps = session.catalogue.of_design(design);
    let predict = steps.find(|at| session.catalogue.kind(*at) == StepKind::Predict);
    let Some(at) = predict.filter(|_| can_ask(&session.term)) else {
        return Ok(false);
    };
    let Some(shown) = Draft::read(session, at)?.filter(Draft::is_complete) else {
        return Ok(false);
    };
    let text = "The page opens once you commit your predictions. `cargo test` checks them, but doesn't commit them.";
    say(&format!(
        "{}\n{}\n",
        session.term.hang("", 0, text),
        shown.details(session)
    ));
    if !term::confirm("Commit these predictions for good?") {
        return Ok(false);
    }
    // The file may have been saved while the question was open.
    match Draft::read(session, at)? {
        Some(draft) if draft.may_commit(Some(&shown.uncommitted())) => draft.commit_as_shown(session).map(|()| true),
        _ => bail!("nothing was committed, because the worksheet has changed; run the command again"),
    }
}

/// Asks whether to pass a closed gate. It is an error if nobody can be asked.
pub(super) fn confirm_spoiler(term: &Term, gate: &Gate) -> Result<bool> {
    let sentences: Vec<String> = gate.notice().into_iter().chain(gate.cargo_test_advice()).collect();
    let notice = sentences.join(" ");
    if !can_ask(term) {
        bail!("still locked. {notice} To read it now, add --anyway.");
    }
    say(&term.hang("", 0, &notice));
    Ok(term::confirm("Show it anyway?"))
}

/// A pager at the end of a pipe would hide the question, and compete for the reply.
fn can_ask(term: &Term) -> bool {
    term::is_interactive() && term.terminal
}
