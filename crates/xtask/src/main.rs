//! `cargo learn verify` and `cargo learn new-design`: what authors need, and no learner waits for.

mod cli;
mod new_design;
mod verify;

use anyhow::{Result, ensure};
use cli_support::term::{self, Term};
use cli_support::{Outcome, files};
use std::process::ExitCode;
use verify::Wanted;
use workbook::steps::Catalogue;
use workbook::workspace::Workspace;
use workbook::{answers, backup, runner, steps, verdict, workspace};

/// Where a command runs, and how it shows things.
struct Session {
    place: Workspace,
    catalogue: Catalogue,
    term: Term,
}

fn main() -> ExitCode {
    match run() {
        Ok(outcome) => outcome.into(),
        Err(error) => {
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    }
}

fn run() -> Result<Outcome> {
    let matches = cli::command().get_matches();
    let place = Workspace::find()?;
    let catalogue = Catalogue::load(&place.root)?;
    let session = Session { place, catalogue, term: Term::detect() };
    let (verb, m) = matches.subcommand().expect("clap wants one");
    let text = |name: &str| m.get_one::<String>(name).map(String::as_str);
    if verb == "new-design" {
        return new_design::new_design(&session, text("folder").unwrap_or_default());
    }
    ensure!(
        !m.contains_id("random"),
        "the random-answer checks have been retired; to check the stored answers on more seeds, use `--pools 50`"
    );
    let design = text("design").map(|d| session.catalogue.design(d)).transpose()?;
    let wanted = Wanted {
        pools: m.get_one::<u64>("pools").copied().unwrap_or(1),
        only_limits: m.get_flag("limits"),
        texts: m.get_flag("texts"),
        accept_starters: m.get_flag("accept"),
        accept_reached: m.get_flag("reached"),
        accept_matrix: m.get_flag("matrix"),
        shard: text("shard").map(str::to_owned),
    };
    verify::verify(&session, design, &wanted)
}
