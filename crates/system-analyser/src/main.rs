//! `cargo learn system`: the answer in a terminal.

use anyhow::{Context, Result, anyhow};
use clap::{Arg, ArgAction, ArgMatches, Command, value_parser};
use cli_support::files;
use cli_support::term::{self, Term, Tone, columns_of, say};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use system_analyser::{Answer, Effort, Mark, Mistake, READY, Row, Section, System};

/// Columns of a question's number and heading.
const HEAD: usize = 16;

fn command() -> Command {
    let path = |name: &'static str| Arg::new(name).value_parser(value_parser!(PathBuf));
    let system = Command::new("system")
        .about("Evaluate your own system, described in a file, with the method's seven questions")
        .after_help("Examples:\n  cargo learn system --new\n  cargo learn system\n  cargo learn system today.toml --against proposal.toml")
        .arg(path("file").value_name("FILE").default_value("my-system.toml").help("The system description, in TOML"))
        .arg(path("against").long("against").value_name("OTHER").help("Compare with another description, using the load and SLOs of FILE"))
        .arg(Arg::new("new").long("new").action(ArgAction::SetTrue).conflicts_with_all(["against", "assumed", "seed"]).help("Write an example description to FILE (never overwrites an existing file)"))
        .arg(Arg::new("like").long("like").requires("new").value_name("EXAMPLE").value_parser(READY.map(|(name, _)| name)).help("The example that --new writes (default: checkout)"))
        .arg(Arg::new("assumed").long("assumed").action(ArgAction::SetTrue).conflicts_with("against").help("List the defaults used for omitted keys, without running the simulation"))
        .arg(Arg::new("seed").long("seed").value_name("N").value_parser(value_parser!(u64)).default_value("1").help("The random seed for the simulation"));
    Command::new("cargo learn")
        .bin_name("cargo learn")
        .subcommand_required(true)
        .subcommand(system)
}

fn main() -> ExitCode {
    let matches = command().get_matches();
    match run(matches.subcommand().expect("clap wants one").1, &Term::detect()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    }
}

fn run(m: &ArgMatches, term: &Term) -> Result<()> {
    let file = m.get_one::<PathBuf>("file").expect("it has a default");
    if m.get_flag("new") {
        let like = m.get_one::<String>("like");
        let (_, text) = READY
            .iter()
            .find(|(name, _)| like.is_none_or(|like| like == name))
            .expect("clap knows the names");
        anyhow::ensure!(
            !file.exists(),
            "{} already exists and was not changed; choose another name: cargo learn system --new other.toml",
            file.display()
        );
        files::write_new(file, text.as_bytes())?;
        say(&term.hang(
            "",
            0,
            &format!(
                "Created {0}. Edit it to describe your system, then run `cargo learn system {0}`.",
                file.display()
            ),
        ));
        return Ok(());
    }
    let system = read(file)?;
    let effort = Effort::of(&system, *m.get_one("seed").expect("it has a default"));
    if m.get_flag("assumed") {
        system
            .assumed()
            .iter()
            .for_each(|(key, value)| say(&format!("{key}: {value}\n")));
    } else if let Some(other) = m.get_one::<PathBuf>("against") {
        let (rows, ahead) =
            system_analyser::against(&system, &read(other)?, effort).map_err(|mistake| at(other, &mistake))?;
        say(&format!("{}\n{}", table(term, &rows), section(term, "", &ahead)));
    } else {
        judge(&system, effort, term);
    }
    Ok(())
}

fn read(file: &Path) -> Result<System> {
    anyhow::ensure!(
        file.exists(),
        "{0} does not exist; to start from an example, run: cargo learn system --new {0}",
        file.display()
    );
    let text = judge::text::read(file)
        .with_context(|| format!("cannot read {}", file.display()))
        .context("could not read the description as text")?;
    system_analyser::read(&text).map_err(|mistake| at(file, &mistake))
}

fn at(file: &Path, Mistake { line, what, .. }: &Mistake) -> anyhow::Error {
    anyhow!("{}:{line}: {what}", file.display())
}

fn judge(system: &System, effort: Effort, term: &Term) {
    say(&format!("{}\n\n", term.tone(Tone::Strong, system.name())));
    let answer = Answer::of(system, effort);
    for (i, one) in answer.sections().iter().enumerate() {
        say(&section(term, &format!("{} ", i + 1), one));
    }
    if term.terminal {
        term::warn("· looking for crossover points; this takes a little longer");
    }
    say(&section(term, "7 ", &answer.reverses()));
    let assumed = format!(
        "Defaults used: {} (run with `--assumed` to list them).",
        system.assumed().len()
    );
    let left_out = "For the model's limitations, see “Your own system” in the book.".into();
    say(&format!(
        "\n{}",
        term.hang("", 0, &[answer.caveats(), vec![assumed, left_out]].concat().join(" "))
    ));
}

/// The heading for a section's title, which the book's page also uses as a key.
fn heading(title: &str) -> &str {
    match title {
        "promise" => "SLO",
        "bill" => "cost",
        "tail" => "latency",
        "whole" => "availability",
        "reverses" => "crossover",
        "ahead" => "comparison",
        other => other,
    }
}

fn section(term: &Term, number: &str, Section { title, findings }: &Section) -> String {
    let mut head = term.tone(
        Tone::Strong,
        &format!("{:HEAD$}", format!("{number}{}", heading(title))),
    );
    let mut out = String::new();
    for finding in findings {
        for line in finding.text.lines() {
            out += &term.hang(&std::mem::replace(&mut head, " ".repeat(HEAD)), HEAD, line);
        }
        let (tone, words) = match finding.mark {
            Some(Mark::Good(words)) => (Tone::Good, words),
            Some(Mark::Bad(words)) => (Tone::Bad, words),
            Some(Mark::Open(words)) => (Tone::Strong, words),
            None => continue,
        };
        out += &format!("{head}{}\n", term.tone(tone, &format!("→ {words}")));
    }
    out
}

/// Side by side where that fits, else one below the other.
fn table(term: &Term, rows: &[Row]) -> String {
    let fit = |row: &&Row| row[1..].iter().all(|cell| columns_of(cell) <= 24);
    let width = |column: usize| {
        rows.iter()
            .filter(fit)
            .map(|row| columns_of(&row[column]))
            .max()
            .unwrap_or(0)
            + 3
    };
    let padded = |row: &Row, column: usize| {
        format!(
            "{}{}",
            row[column],
            " ".repeat(width(column) - columns_of(&row[column]))
        )
    };
    let line = |row: &Row| match fit(&row) && term.fits(width(0) + width(1) + width(2)) {
        true => format!("{}{}{}\n", padded(row, 0), padded(row, 1), row[2]),
        false => format!(
            "{}\n{}{}",
            row[0],
            term.hang("  first   ", 10, &row[1]),
            term.hang("  second  ", 10, &row[2])
        ),
    };
    rows.iter().map(line).collect()
}
