//! Parses the command line and dispatches to the subcommands.

mod args;

use crate::check::{self, Comparisons, Session};
use crate::reading::{self, PageKind};
use crate::{board, calibration, claim, customers, dispute, export, replay, report, solution};
use crate::{doctor, drill, hint, lab, list, races, reset, restore, show, watch, worksheet};
use anyhow::{Result, bail};
use args::{Cli, Command};
use clap::error::{ContextKind, ErrorKind};
use clap::{CommandFactory, Parser};
use cli_support::Outcome;
use cli_support::suggest::closest;
use std::env;
use std::ffi::OsString;
use workbook::delegate;
use workbook::steps::{StepId, Target};

/// Runs the subcommand named on the command line.
pub(crate) fn run() -> Result<Outcome> {
    let cli = match Cli::try_parse() {
        Ok(cli) => cli,
        Err(error) => match unknown_command(&error) {
            Some(name) => bail!(unknown_command_message(&name)),
            None => {
                // Asking for the right arguments would be misleading in a folder that can't grade.
                if error.use_stderr() && from_subcommand().next().is_some_and(|name| name == "grade") {
                    delegate::workspace_with_grader()?;
                }
                cli_support::exit::with_usage(&error)
            }
        },
    };
    let session = Session::open();
    let Some(command) = cli.command else {
        return watch::resume(&session?, cli.once);
    };
    match command {
        // Delegated commands need no session, so `verify` can diagnose a manifest that does not load.
        Command::System(_) => delegate::system_analyser(&forwarded()),
        Command::Grade(_) => delegate::grader(&forwarded()),
        Command::Verify(_) => delegate::verify(&forwarded()),
        Command::List { target, format, out } => {
            let session = session?;
            let design = resolve(&session, target)?.map(Target::design);
            match (out, format) {
                (Some(file), _) => list::file(&session, design, &file),
                (None, list::Format::Json) => list::json(&session, design),
                (None, list::Format::Human) => list::human(&session, design),
            }
        }
        Command::Next => show::next(&session?),
        Command::Check { target, all, format, scorecard } => {
            let comparisons = if scorecard {
                Comparisons::Shown
            } else {
                Comparisons::BehindFlag
            };
            session.and_then(|s| check::check(&s, resolve(&s, target)?, all, format, comparisons))
        }
        Command::Claim(args) => session.and_then(|s| claim::claim(&s, resolve(&s, args.target.clone())?, &args)),
        Command::Customers(args) => {
            session.and_then(|s| customers::customers(&s, resolve(&s, args.target.clone())?, &args))
        }
        Command::Hint { target } => session.and_then(|s| hint::hint(&s, resolve(&s, target)?)),
        Command::Watch { target } => session.and_then(|s| watch::watch(&s, resolve(&s, target)?)),
        Command::Drill { command } => drill::run(&session?, command.unwrap_or_default()),
        Command::Lab(args) if args.parameters => lab::knobs(&session?, &args.target),
        Command::Lab(args) => lab::lab(&session?, &args),
        Command::Replay(args) => session.and_then(|s| replay::replay(&s, resolve_step(&s, &args.target)?, &args)),
        Command::Solution { target, anyway } => session.and_then(|s| match s.name_of(&target)? {
            race if races::is_target(&race) => races::solution(&s, &race),
            name => solution::solution(&s, resolve_step(&s, &name)?, anyway),
        }),
        Command::Discuss(args) => reading::read(&session?, PageKind::Discuss, &args),
        Command::Debrief(args) => reading::read(&session?, PageKind::Debrief, &args),
        Command::Reset { target } => session.and_then(|s| match s.name_of(&target)? {
            race if races::is_target(&race) => races::reset(&s, &race),
            name => reset::reset(&s, s.target(&name)?),
        }),
        Command::Restore { version } => restore::restore(&session?, &version),
        Command::Worksheet { target, import } => {
            session.and_then(|s| worksheet::worksheet(&s, s.target(&target)?.design(), import.as_deref()))
        }
        Command::Calibration { svg } => calibration::calibration(&session?, svg.as_deref()),
        Command::Board(args) => board::board(&session?, &args),
        Command::Report { format } => report::report(&session?, format),
        Command::Dispute { target } => session.and_then(|s| dispute::dispute(&s, resolve_step(&s, &target)?)),
        Command::Export { file } => export::export(&session?, &file),
        Command::Doctor { branch } => doctor::doctor(&session?, branch.as_deref()),
    }
}

/// The arguments after the subcommand's name, as typed.
fn forwarded() -> Vec<OsString> {
    from_subcommand().skip(1).collect()
}

/// The subcommand's name and its arguments. Only flags without values can precede that name.
fn from_subcommand() -> impl Iterator<Item = OsString> {
    let is_flag = |argument: &OsString| argument.as_encoded_bytes().starts_with(b"-");
    env::args_os().skip(1).skip_while(is_flag)
}

fn resolve(session: &Session, name: Option<String>) -> Result<Option<Target>> {
    name.map(|name| session.target(&name)).transpose()
}

/// The unrecognised subcommand, if that caused the error.
fn unknown_command(error: &clap::Error) -> Option<String> {
    let word = error.get(ContextKind::InvalidSubcommand);
    let word = word.filter(|_| error.kind() == ErrorKind::InvalidSubcommand)?;
    Some(word.to_string())
}

/// Suggests the closest subcommand, or lists them all.
fn unknown_command_message(name: &str) -> String {
    let check_command = Session::open().and_then(|session| {
        let target = session.name_of(name)?;
        races::reject_unknown(&session, &target)?;
        match target.split_once('/') {
            Some((races::FOLDER, test)) => Ok(format!("cargo test -p {} {test}", races::FOLDER)),
            _ => session.target(&target).map(|_| format!("cargo learn check {target}")),
        }
    });
    if let Ok(command) = check_command {
        return format!("{name} is not a command; to check it, run: {command}");
    }
    let line = Cli::command();
    let names = || line.get_subcommands().map(clap::Command::get_name);
    if let Some(meant) = closest(name, names()) {
        return format!("unknown command {name:?}; did you mean cargo learn {meant}?");
    }
    let all: Vec<&str> = names().collect();
    format!(
        "unknown command {name:?}; the commands are {}. Run `cargo learn --help` for details",
        all.join(", ")
    )
}

/// Resolves a name to a step. A design means its first unsolved step, or else its last.
fn resolve_step(session: &Session, name: &str) -> Result<StepId> {
    Ok(match session.target(name)? {
        Target::Step(at) => at,
        Target::Design(design) => {
            let last = session.catalogue.of_design(design).last();
            session.current(Some(design))?.or(last).expect("a design has steps")
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lab(flags: &[&str]) -> lab::Args {
        match Cli::try_parse_from(["cargo learn", "lab", "02"].iter().chain(flags))
            .unwrap()
            .command
        {
            Some(Command::Lab(args)) => args,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn parameters_and_options_can_be_interleaved() {
        let args = lab(&["--seed", "9", "a=1", "--anyway", "b=2"]);
        assert_eq!((args.target.as_str(), args.seed, args.anyway), ("02", 9, true));
        assert_eq!(args.knobs, ["a=1", "b=2"]);
    }

    #[test]
    fn a_lab_takes_a_scenario_or_lists_its_parameters() {
        assert!(lab(&["--parameters"]).parameters);
        assert_eq!(lab(&["--scenario", "storm"]).scenario.as_deref(), Some("storm"));
    }

    #[test]
    fn rejects_invalid_arguments() {
        for bad in [
            &["lab"][..],
            &["lab", "02", "--seed", "-1"],
            &["lab", "02", "--parameters", "--seed", "1"],
            &["nope"],
        ] {
            let line = std::iter::once("cargo learn").chain(bad.iter().copied());
            assert!(Cli::command().try_get_matches_from(line).is_err(), "{bad:?}");
        }
    }
}
