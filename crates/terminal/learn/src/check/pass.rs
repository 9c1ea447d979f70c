//! What follows the headline of a pass, when verdicts are printed one after another.

use super::{Comparisons, Format, Session, StepResult, note, passed_line};
use crate::{customers, price};
use cli_support::term::say;
use std::path::Path;
use workbook::steps::StepId;

/// Prints the headline and the price. The customers follow, because they take another run.
pub(super) fn show(session: &Session, judged: &StepResult, program: &Path, format: Format, stop: &dyn Fn() -> bool) {
    say(&passed_line(session, judged));
    let price = price::text(session, judged, None);
    if !price.is_empty() {
        say(&format!("\n{price}\n"));
    }
    // The other formats have no place for them.
    if format == Format::Human {
        match customers::measure(session, judged.at, &judged.reports, program, stop) {
            Ok(Some(summary)) => say(&(customers::text(session, judged.at, &summary, None) + "\n")),
            Ok(None) => {}
            Err(error) => say(&(note(session, &error) + "\n")),
        }
    }
    for line in &judged.observed {
        say(&session.term.hang("", 2, line));
    }
}

/// Prints the scorecard, or how to ask for it.
pub(super) fn offer_scorecard(session: &Session, at: StepId, scorecard: &str, comparisons: Comparisons) {
    let term = &session.term;
    if scorecard.is_empty() {
        return;
    }
    say(&match comparisons {
        Comparisons::Shown => scorecard.to_owned(),
        Comparisons::BehindFlag => {
            let command = format!("cargo learn check {} --scorecard", session.catalogue.short(at));
            term.labelled_command("  Compare with other answers: ", &command)
        }
        Comparisons::BehindKey(key) => term.hang("", 2, &format!("To compare with other answers, press {key}.")),
    });
}
