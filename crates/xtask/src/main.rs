//! `cargo xtask`: the maintainers' tools, following the cargo-xtask convention. Learners never compile this crate.

mod cli;
mod labs;
mod members;
mod new_design;
mod verify;

use anyhow::{Result, ensure};
use clap::Parser;
use cli::{Cli, Task, VerifyArgs};
use cli_support::term::{self, Term};
use cli_support::{Outcome, files};
use std::process::ExitCode;
use verify::Wanted;
use workbook::steps::Catalogue;
use workbook::workspace::Workspace;
use workbook::{answers, backup, runner, steps, verdict, workspace};

/// The workspace, its designs and the terminal, as the authoring commands need them.
struct Session {
    place: Workspace,
    catalogue: Catalogue,
    term: Term,
}

impl Session {
    fn new(place: Workspace) -> Result<Self> {
        Ok(Self { catalogue: Catalogue::load(&place.root)?, place, term: Term::detect() })
    }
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
    let task = Cli::parse().task;
    let workspace = Workspace::find()?;
    match task {
        Task::Verify(args) => run_verify(&Session::new(workspace)?, args),
        Task::Labs(args) => labs::run(&workspace.root, &args).map(|()| Outcome::Done),
        Task::Regenerate => labs::regenerate(&workspace.root).map(|()| Outcome::Done),
        Task::NewDesign { folder } => new_design::new_design(&Session::new(workspace)?, &folder),
    }
}

fn run_verify(session: &Session, args: VerifyArgs) -> Result<Outcome> {
    ensure!(
        args.random.is_none(),
        "the random-answer checks have been retired; to check the stored answers on more seeds, use `--pools 50`"
    );
    let design = args
        .design
        .as_deref()
        .map(|d| session.catalogue.design(d))
        .transpose()?;
    let wanted = Wanted {
        pools: args.pools,
        only_limits: args.limits,
        texts: args.texts,
        accept_starters: args.accept_starters,
        accept_reached: args.accept_reached,
        accept_matrix: args.accept_matrix,
        shard: args.shard,
    };
    verify::verify(session, design, &wanted)
}
