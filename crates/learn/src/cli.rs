//! The command line: what was typed, and what does it.

mod line;

use crate::check::{self, Session};
use crate::{board, calibration, dispute, export, replay, report, solution};
use crate::{doctor, lab, list, reset, show, watch, worksheet};
use anyhow::{Result, bail};
use clap::error::{ContextKind, ErrorKind};
use clap::{ArgMatches, Command};
use cli_support::Outcome;
use cli_support::suggest::closest;
use line::command;
use std::path::{Path, PathBuf};
use workbook::delegate;
use workbook::steps::{At, Catalogue, Target};
use workbook::workspace::Workspace;

/// Reads the command line and does what it says.
pub(crate) fn run() -> Result<Outcome> {
    let matches = match command().try_get_matches() {
        Ok(matches) => matches,
        Err(error) => match unknown(&error) {
            Some(name) => bail!(no_command(&name)),
            None => error.exit(),
        },
    };
    if matches!(matches.subcommand_name(), Some("verify" | "new-design")) {
        return delegate::authors();
    }
    if matches.subcommand_name() == Some("system") {
        return delegate::system();
    }
    let session = Session::open()?;
    let Some((verb, m)) = matches.subcommand() else {
        return watch::resume(&session, matches.get_flag("once"));
    };
    let text = |name: &str| m.get_one::<String>(name).map(String::as_str);
    let target = || text("target").map(|n| session.catalogue.target(n)).transpose();
    match verb {
        "list" if m.contains_id("out") => list::file(&session, Path::new(text("out").unwrap_or_default())),
        "list" if text("format") == Some("json") => list::json(&session),
        "list" => show::list(&session),
        "next" => show::next(&session),
        "check" => check::check(
            &session,
            target()?,
            m.get_flag("all"),
            text("format").unwrap_or("human"),
        ),
        "hint" => show::hint(&session, target()?),
        "watch" => watch::watch(&session, target()?),
        "lab" if m.get_flag("list") => lab::knobs(&session, text("target").unwrap_or_default()),
        "lab" => lab::lab(&session, &wish(m)),
        "replay" => {
            let wish = replay::Wish {
                test: text("test").map(str::to_owned),
                seed: m.get_one::<u64>("seed").copied(),
                anyway: m.get_flag("anyway"),
                open: m.get_flag("open"),
            };
            replay::replay(&session, the_step(&session, text("target"))?, &wish)
        }
        "solution" => solution::solution(&session, the_step(&session, text("target"))?, m.get_flag("anyway")),
        "reset" => reset::reset(&session, session.catalogue.target(text("target").unwrap_or_default())?),
        "worksheet" => {
            let design = session.catalogue.target(text("target").unwrap_or_default())?.design();
            worksheet::worksheet(&session, design, text("import").map(Path::new))
        }
        "calibration" => calibration::calibration(&session, text("svg").map(Path::new)),
        "board" => {
            let wish = board::Wish {
                sheets: m
                    .get_many::<String>("sheets")
                    .into_iter()
                    .flatten()
                    .map(PathBuf::from)
                    .collect(),
                out: PathBuf::from(text("out").unwrap_or("board.html")),
                reveal: m.get_flag("reveal"),
                names: m.get_flag("names"),
            };
            board::board(&session, &wish)
        }
        "report" => report::report(&session, text("format").unwrap_or("human")),
        "dispute" => dispute::dispute(&session, the_step(&session, text("target"))?),
        "export" => export::export(&session, Path::new(text("file").unwrap_or("my-answers.zip"))),
        "doctor" => doctor::doctor(&session, text("branch")),
        other => unreachable!("clap knows no command {other}"),
    }
}

/// The word that stands where a command should.
fn unknown(error: &clap::Error) -> Option<String> {
    let word = error.get(ContextKind::InvalidSubcommand);
    let word = word.filter(|_| error.kind() == ErrorKind::InvalidSubcommand)?;
    Some(word.to_string())
}

/// What is said about a word that is no command: the one that is meant, or all.
fn no_command(name: &str) -> String {
    let catalogue = Workspace::find().and_then(|workspace| Catalogue::load(&workspace.root));
    if catalogue.is_ok_and(|c| c.target(name).is_ok()) {
        return format!("{name} is not a command; to check it, run: cargo learn check {name}");
    }
    let line = command();
    let names = || {
        line.get_subcommands()
            .filter(|c| !c.is_hide_set())
            .map(Command::get_name)
    };
    if let Some(meant) = closest(name, names()) {
        return format!("unknown command {name:?}; did you mean cargo learn {meant}?");
    }
    let all: Vec<&str> = names().collect();
    format!(
        "unknown command {name:?}; the commands are {}. Run `cargo learn --help` for details",
        all.join(", ")
    )
}

/// The step that a name means; a design alone stands for its first step that is not solved, or its last.
fn the_step(session: &Session, name: Option<&str>) -> Result<At> {
    Ok(match session.catalogue.target(name.unwrap_or_default())? {
        Target::Step(at) => at,
        Target::Design(design) => {
            let last = session.catalogue.of_design(design).last();
            session.current(Some(design))?.or(last).expect("a design has steps")
        }
    })
}

/// What `lab` is asked for.
fn wish(m: &ArgMatches) -> lab::Wish {
    lab::Wish {
        target: m.get_one::<String>("target").cloned().unwrap_or_default(),
        knobs: m.get_many::<String>("knobs").into_iter().flatten().cloned().collect(),
        scene: m.get_one::<String>("scene").cloned(),
        seed: m.get_one::<u64>("seed").copied().unwrap_or(lab::SEED),
        anyway: m.get_flag("anyway"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn knobs_and_options_may_stand_in_any_order() {
        let m = command()
            .try_get_matches_from([
                "cargo learn",
                "lab",
                "02",
                "--seed",
                "9",
                "a=1",
                "--anyway",
                "b=2",
                "--scene",
                "one is slow",
            ])
            .unwrap();
        let wish = wish(m.subcommand().unwrap().1);
        assert_eq!((wish.target.as_str(), wish.seed, wish.anyway), ("02", 9, true));
        assert_eq!(
            (wish.knobs, wish.scene),
            (vec!["a=1".into(), "b=2".into()], Some("one is slow".into()))
        );
    }

    #[test]
    fn former_flag_names_are_hidden_aliases() {
        let lab = |flags: &[&str]| {
            let line = ["cargo learn", "lab", "02"].iter().chain(flags);
            command()
                .try_get_matches_from(line)
                .unwrap()
                .remove_subcommand()
                .unwrap()
                .1
        };
        for flag in ["--parameters", "--knobs"] {
            assert!(lab(&[flag]).get_flag("list"), "{flag}");
        }
        for flag in ["--scenario", "--scene"] {
            assert_eq!(wish(&lab(&[flag, "storm"])).scene.as_deref(), Some("storm"), "{flag}");
        }
        let help = command()
            .find_subcommand_mut("lab")
            .unwrap()
            .render_long_help()
            .to_string();
        assert!(help.contains("--parameters") && help.contains("--scenario"), "{help}");
        assert!(!help.contains("knob") && !help.contains("scene"), "{help}");
    }

    #[test]
    fn what_makes_no_sense_is_refused() {
        for bad in [
            &["lab"][..],
            &["lab", "02", "--seed", "-1"],
            &["lab", "02", "--parameters", "--seed", "1"],
            &["nope"],
        ] {
            let line = std::iter::once("cargo learn").chain(bad.iter().copied());
            assert!(command().try_get_matches_from(line).is_err(), "{bad:?}");
        }
    }
}
