//! `cargo xtask`: the maintainers' tools, following the cargo-xtask convention. Learners never compile this crate.

mod ci;
mod cli;
mod compare;
mod course;
mod features;
mod labs;
mod members;
mod mutants;
mod new_design;
mod pack;
mod released_answers;
mod repo;
mod speed;
mod test_all;
mod verify;

use anyhow::Result;
use cli::{Cli, Task};
use cli_support::term::{self, Term};
use cli_support::{Outcome, exit, files};
use std::process::ExitCode;
use verify::Options;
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
    exit::with(match run() {
        Ok(outcome) => outcome.into(),
        Err(error) => {
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    })
}

fn run() -> Result<Outcome> {
    let task = exit::parse_or_exit::<Cli>().task;
    let workspace = Workspace::find()?;
    let sh = &repo::shell(&workspace.root)?;
    match task {
        Task::Labs(args) => labs::run(&workspace.root, &args)?,
        Task::Regenerate { names, all } if names.is_empty() => labs::regenerate(&workspace.root, all)?,
        Task::Regenerate { names, .. } => labs::regenerate_named(&workspace.root, &names)?,
        Task::Ci { args, quick } => return ci::run(sh, ci::Suite::Ci, &if quick { args.quick() } else { args }),
        Task::Nightly(args) => return ci::run(sh, ci::Suite::Nightly, &args),
        Task::Verify(args) => return run_verify(&Session::new(workspace)?, args),
        Task::NewDesign { folder } => return new_design::new_design(&Session::new(workspace)?, &folder),
        Task::Pack(args) => pack::run(sh, &args)?,
        Task::RemoveSolutions => course::remove_solutions(sh)?,
        Task::Features => features::check(sh)?,
        Task::ReleasedAnswers { designs, run: true } => {
            return verify::released::run(sh, &Session::new(workspace)?, &designs);
        }
        Task::ReleasedAnswers { designs, run: false } => released_answers::check(sh, &designs)?,
        Task::Mutants(args) => mutants::run(sh, &args)?,
        Task::Speed { accept } => speed::check(sh, accept)?,
        Task::Compare { again } => compare::run(sh, again)?,
    }
    Ok(Outcome::Done)
}

fn run_verify(session: &Session, args: command_args::verify::Args) -> Result<Outcome> {
    let design = args
        .design
        .as_deref()
        .map(|typed| {
            let name = workbook::typed_path::to_name(&session.place.root, &session.catalogue, typed)?;
            session.catalogue.design(&name)
        })
        .transpose()?;
    let wanted = Options {
        pools: args.pools,
        texts: args.texts,
        accept_starters: args.accept_starters,
        accept_reached: args.accept_reached,
        accept_matrix: args.accept_matrix,
        shard: args.shard,
    };
    verify::verify(session, design, &wanted)
}
