//! The `cargo learn system` command: parses arguments and prints the report.

mod cli;

use anyhow::{Context, Result, anyhow};
use clap::Parser;
use cli::progress::Batches;
use cli::{check::check, import, link, text};
use cli_support::term::{self, Term, print_document, say};
use cli_support::{Outcome, files};
use command_args::system::{Args, Command, EXAMPLE_NAMES, Format};
use std::path::Path;
use std::process::ExitCode;
use system_analyser::{Comparison, Depth, DescriptionError, EXAMPLES, Effort, FaultReview, NamedFault, Review, System};

#[derive(Parser)]
#[command(name = "cargo learn", bin_name = "cargo learn")]
enum Cli {
    System(Args),
}

// `command-args` can't depend on the library, so it repeats the examples' names.
const _: () = {
    assert!(EXAMPLES.len() == EXAMPLE_NAMES.len());
    let mut index = 0;
    while index < EXAMPLES.len() {
        assert!(EXAMPLES[index].0.eq_ignore_ascii_case(EXAMPLE_NAMES[index]));
        index += 1;
    }
};

fn main() -> ExitCode {
    let Cli::System(args) = Cli::parse();
    match run(&args, &Term::detect()) {
        Ok(outcome) => outcome.into(),
        Err(error) => {
            term::warn(&format!("error: {error:#}"));
            ExitCode::from(2)
        }
    }
}

fn run(args: &Args, term: &Term) -> Result<Outcome> {
    if let Some(Command::Import(args)) = &args.command {
        return import::run(args, term);
    }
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
        return Ok(Outcome::Done);
    }
    if let Some(book) = &args.link {
        let book = book.clone().unwrap_or_else(link::local_book);
        print_document(&format!("{}\n", link::to(&book, &read_text(file)?)?));
        return Ok(Outcome::Done);
    }
    let system = read(file)?;
    if args.assumed {
        for (key, value) in system.assumed() {
            say(&format!("{key}: {value}\n"));
        }
        return Ok(Outcome::Done);
    }
    let effort = Effort::of(&system, args.seed).with_alternatives(args.alternatives);
    if let Some(name) = &args.fault {
        return run_fault(&system, name, effort, args, term);
    }
    let depth = if args.quick { Depth::Quick } else { Depth::Full };
    let review = match &args.against {
        Some(other) => compare(&system, other, effort, depth, args.format, term)?,
        None => evaluate(&system, effort, depth, args, term),
    };
    Ok(if args.check {
        check(&review, "no SLO is missed")
    } else {
        Outcome::Done
    })
}

/// Prints the results for one fault. `--check` then covers only its SLO and the recovery from it.
fn run_fault(system: &System, name: &str, effort: Effort, args: &Args, term: &Term) -> Result<Outcome> {
    let file = args.file.display();
    let fault = NamedFault::find(system, name).map_err(|error| anyhow!("{file}: {error}"))?;
    let observer = Batches::new("Injecting the fault").observer();
    let results = FaultReview::of(system, &fault, effort, observer);
    match args.format {
        Format::Text => say(&text::single_fault(term, &results)),
        Format::Markdown => print_document(&results.markdown()),
        Format::Json => print_document(&results.json()),
    }
    let fails = |one: &system_analyser::Verdict| {
        matches!(
            one.outcome,
            system_analyser::Outcome::Missed | system_analyser::Outcome::Inconclusive
        )
    };
    Ok(match args.check {
        true if results.review.verdicts.iter().any(fails) || results.is_recovery_known() => check(
            &results.review,
            &format!("fault “{name}” misses no SLO, and has no unaccepted risk"),
        ),
        true => {
            term::warn(&format!(
                "check failed: the recovery from fault “{name}” could not be verified"
            ));
            Outcome::Failed
        }
        false => Outcome::Done,
    })
}

/// Prints one system's results. As text, the verdicts appear first, then the advice, and then the crossovers.
fn evaluate(system: &System, effort: Effort, depth: Depth, args: &Args, term: &Term) -> Review {
    let (batches, format) = (Batches::new("Injecting faults"), args.format);
    let review = Review::of(system, effort, depth, batches.observer(), |review| {
        let (label, results) = match review.best_change() {
            None => ("Looking for the best change", text::main_results(term, review)),
            Some(_) => ("Sensitivity analysis", text::advice(term, review, args.alternatives)),
        };
        batches.next_stage(label, || {
            if format == Format::Text {
                say(&results);
            }
        });
    });
    drop(batches);
    match format {
        Format::Text => say(&text::closing(term, &review, system.assumed().len())),
        Format::Markdown => print_document(&review.markdown()),
        Format::Json => print_document(&review.json()),
    }
    review
}

/// Prints a comparison, and returns the results of the system in `other`. As text, the crossovers follow the rest.
fn compare(system: &System, other: &Path, effort: Effort, depth: Depth, format: Format, term: &Term) -> Result<Review> {
    let second = read(other)?;
    let (batches, mut shown) = (Batches::new("Comparing"), Vec::new());
    let comparison = Comparison::of([system, &second], effort, depth, batches.observer(), |comparison| {
        shown.clone_from(&comparison.ranking.findings);
        batches.next_stage("Sensitivity analysis", || {
            if format == Format::Text {
                say(&text::comparison(term, comparison));
            }
        });
    });
    drop(batches);
    let comparison = comparison.map_err(|error| at(other, &error))?;
    match format {
        Format::Text => say(&text::comparison_crossovers(term, &comparison, &shown)),
        Format::Markdown => print_document(&comparison.markdown()),
        Format::Json => print_document(&comparison.json()),
    }
    let [_, second] = comparison.systems;
    Ok(second)
}

fn read(file: &Path) -> Result<System> {
    system_analyser::read(&read_text(file)?).map_err(|error| at(file, &error))
}

fn read_text(file: &Path) -> Result<String> {
    anyhow::ensure!(
        file.exists(),
        "{0} does not exist; to start from an example, run: cargo learn system --new {0}",
        file.display()
    );
    judge::text::read(file)
        .with_context(|| format!("cannot read {}", file.display()))
        .context("could not read the description as text")
}

fn at(file: &Path, DescriptionError { line, what, .. }: &DescriptionError) -> anyhow::Error {
    anyhow!("{}:{line}: {what}", file.display())
}
