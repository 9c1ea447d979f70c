//! The `cargo learn system` command: parses arguments and prints the report.

use anyhow::{Context, Result, anyhow};
use clap::Parser;
use cli_support::files;
use cli_support::term::{self, Term, Tone, display_width, say};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use system_analyser::{DescriptionError, EXAMPLES, Effort, Mark, Report, Row, Section, System};

/// The width of the heading column.
const HEAD: usize = 16;

const USAGE_EXAMPLES: &str = "Examples:
  cargo learn system --new
  cargo learn system
  cargo learn system today.toml --against proposal.toml";

#[derive(Parser)]
#[command(name = "cargo learn", bin_name = "cargo learn")]
enum Cli {
    /// Evaluate your own system, described in a file, with the method's seven questions
    #[command(after_help = USAGE_EXAMPLES)]
    System(Args),
}

#[derive(clap::Args)]
struct Args {
    /// The system description, in TOML
    #[arg(default_value = "my-system.toml")]
    file: PathBuf,
    /// Compare with another description, using the load and SLOs of FILE
    #[arg(long, value_name = "OTHER")]
    against: Option<PathBuf>,
    /// Write an example description to FILE (never overwrites an existing file)
    #[arg(long, conflicts_with_all = ["against", "assumed", "seed"])]
    new: bool,
    /// The example that --new writes (default: checkout)
    #[arg(long, requires = "new", value_name = "EXAMPLE", value_parser = EXAMPLES.map(|(name, _)| name))]
    like: Option<String>,
    /// List the defaults used for omitted keys, without running the simulation
    #[arg(long, conflicts_with = "against")]
    assumed: bool,
    /// The random seed for the simulation
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: u64,
}

fn main() -> ExitCode {
    let Cli::System(args) = Cli::parse();
    match run(&args, &Term::detect()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    }
}

fn run(args: &Args, term: &Term) -> Result<()> {
    let file = &args.file;
    if args.new {
        let like = args.like.as_ref();
        let (_, text) = EXAMPLES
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
    let effort = Effort::of(&system, args.seed);
    if args.assumed {
        system
            .assumed()
            .iter()
            .for_each(|(key, value)| say(&format!("{key}: {value}\n")));
    } else if let Some(other) = &args.against {
        let (rows, ahead) =
            system_analyser::against(&system, &read(other)?, effort).map_err(|mistake| at(other, &mistake))?;
        say(&format!("{}\n{}", table(term, &rows), section(term, "", &ahead)));
    } else {
        print_report(&system, effort, term);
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

fn at(file: &Path, DescriptionError { line, what, .. }: &DescriptionError) -> anyhow::Error {
    anyhow!("{}:{line}: {what}", file.display())
}

fn print_report(system: &System, effort: Effort, term: &Term) {
    say(&format!("{}\n\n", term.tone(Tone::Strong, system.name())));
    let report = Report::of(system, effort);
    for (i, one) in report.sections().iter().enumerate() {
        say(&section(term, &format!("{} ", i + 1), one));
    }
    if term.terminal {
        term::warn("· looking for crossover points; this takes a little longer");
    }
    say(&section(term, "7 ", &report.crossovers()));
    let assumed = format!(
        "Defaults used: {} (run with `--assumed` to list them).",
        system.assumed().len()
    );
    let left_out = "For the model's limitations, see “Your own system” in the book.".into();
    say(&format!(
        "\n{}",
        term.hang("", 0, &[report.caveats(), vec![assumed, left_out]].concat().join(" "))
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
        let (tone, label) = match finding.mark {
            Some(Mark::Good(label)) => (Tone::Good, label),
            Some(Mark::Bad(label)) => (Tone::Bad, label),
            Some(Mark::Open(label)) => (Tone::Strong, label),
            None => continue,
        };
        out += &format!("{head}{}\n", term.tone(tone, &format!("→ {label}")));
    }
    out
}

/// Lays out values side by side if they fit, and stacked otherwise.
fn table(term: &Term, rows: &[Row]) -> String {
    let fit = |row: &&Row| row[1..].iter().all(|cell| display_width(cell) <= 24);
    let width = |column: usize| {
        rows.iter()
            .filter(fit)
            .map(|row| display_width(&row[column]))
            .max()
            .unwrap_or(0)
            + 3
    };
    let padded = |row: &Row, column: usize| {
        format!(
            "{}{}",
            row[column],
            " ".repeat(width(column) - display_width(&row[column]))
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
