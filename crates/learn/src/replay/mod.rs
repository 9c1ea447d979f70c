//! `cargo learn replay`: one run of an answer beside a built-in one, as a page of its own.

mod numbers;
mod page;
mod run;

use crate::check::Session;
use crate::lab;
use anyhow::{Context, Result, bail};
use cli_support::Outcome;
use cli_support::term::{Tone, file_address, say};
use cli_support::{browse, files, generated};
use design_schema::manifest::StepKind;
use judge::replay::Lab;
use run::Taken;
use std::fs;
use std::path::{Path, PathBuf};
use workbook::steps::At;

/// Arguments of `cargo learn replay`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A design, or one of its steps
    #[arg(value_name = "NN[/step]")]
    pub(crate) target: String,
    /// The test whose scenario to replay (default: the first failing test)
    #[arg(long, value_name = "NAME")]
    pub(crate) test: Option<String>,
    /// Random seed (default: the first seed used for the verdict)
    #[arg(long, value_name = "N")]
    pub(crate) seed: Option<u64>,
    /// Show results even if you have not committed your predictions
    #[arg(long)]
    pub(crate) anyway: bool,
    /// Open the page in the browser
    #[arg(long)]
    pub(crate) open: bool,
}

/// `cargo learn replay`.
pub(crate) fn replay(session: &Session, at: At, args: &Args) -> Result<Outcome> {
    let short = session.catalogue.short(at);
    let entry = session.catalogue.entry(at);
    match session.catalogue.kind(at) {
        StepKind::Predict => bail!(
            "{short} has no run to replay, because predictions are compared with the lab's runs; see one with `cargo learn lab {}`",
            entry.number()
        ),
        StepKind::Calculate => bail!(
            "{short} has no run to replay, because formulas are checked against known results; `cargo learn check {short}` shows the first failing case"
        ),
        StepKind::Choose | StepKind::Operate | StepKind::Attack => {}
    }
    run::known(session, at, args.test.as_deref())?;
    if !lab::may_show(session, entry, args.anyway)? {
        return Ok(Outcome::NotYet);
    }
    let Some(taken) = run::take(session, at, args)? else {
        return Ok(Outcome::NotYet);
    };
    let drawn = taken.replay.as_ref().filter(|r| r.shown.is_some());
    let links = drawn.map(|r| Links::new(session, at, &r.lab, r.seed)).transpose()?;
    let path = write(session, at, &taken, &page::page(session, at, &taken, links.as_ref()))?;
    say(&report(session, at, &taken, links.as_ref(), &path));
    if args.open {
        browse::open(&file_address(&path))?;
    }
    Ok(Outcome::Done)
}

/// Where the lab shows such a situation, with the same seed and built-in policies.
struct Links {
    /// In the book, and in the terminal; `None` when it cannot show the situation.
    there: Option<(String, String)>,
    /// What is otherwise there, as a sentence; may be empty.
    otherwise: String,
}

impl Links {
    fn new(session: &Session, at: At, lab: &Lab, seed: u64) -> Result<Links> {
        let entry = session.catalogue.entry(at);
        let there = match &lab.knobs {
            Some(knobs) => {
                let knobs: Vec<String> = knobs.split_whitespace().map(str::to_owned).collect();
                let typed: String = knobs.iter().map(|k| format!(" {k}")).collect();
                let address = lab::address(session, entry, &knobs, seed)
                    .context("the design refers to parameters that its lab does not have")?;
                Some((
                    address,
                    format!("cargo learn lab {}{typed} --seed {seed}", entry.number()),
                ))
            }
            None => None,
        };
        Ok(Links { there, otherwise: lab.otherwise.clone() })
    }
}

/// What a page is known by as ours.
const OURS: &str = "<meta name=\"generator\" content=\"cargo learn replay\">";

/// Writes the page beside the records, or into the folder for temporary files where that cannot be.
fn write(session: &Session, at: At, taken: &Taken, page: &str) -> Result<PathBuf> {
    let short = session.catalogue.short(at).replace('/', "-");
    let name = format!("{short}-{}-{}.html", taken.verdict.test, taken.seed);
    let folder = session.workspace.records.join("replays");
    let path = folder.join(&name);
    generated::may_replace(&path, OURS, "move it elsewhere")?;
    let written = fs::create_dir_all(&folder)
        .with_context(|| format!("cannot create {}", folder.display()))
        .and_then(|()| files::write_atomically(&path, page));
    let Err(why) = written else {
        return Ok(path);
    };
    let other = tempfile::Builder::new()
        .prefix(&format!("{short}-"))
        .tempdir()
        .with_context(|| format!("{why:#}; a temporary folder could not be created either"))?
        .keep();
    say(&session.term.tone(
        Tone::Faint,
        &format!("· {why:#}\n· writing the page to a temporary folder instead\n"),
    ));
    files::write_atomically(&other.join(&name), page)?;
    Ok(other.join(name))
}

/// What is said when the page is there.
fn report(session: &Session, at: At, taken: &Taken, links: Option<&Links>, path: &Path) -> String {
    let term = &session.term;
    let mark = if taken.verdict.passed {
        term.tone(Tone::Good, "✓")
    } else {
        term.tone(Tone::Bad, "✗")
    };
    let short = session.catalogue.short(at);
    let mut out = format!(
        "{mark} {}  {}   seed {}\n\n",
        term.tone(Tone::Strong, &short),
        taken.verdict.test,
        taken.seed
    );
    match taken.shown() {
        Some(shown) => out += &term.hang("", 2, &shown.summary),
        None => out += &term.hang("", 2, &format!("There is no run to show: {}", taken.verdict.observed)),
    }
    let shown = session.workspace.shown(path);
    out.push('\n');
    out += &term.whole("  page   ", &term.file(path, &shown));
    let Some(links) = links else { return out };
    match &links.there {
        Some((address, command)) => {
            out.push('\n');
            let text = "The lab runs this kind of scenario with built-in policies and its own duration. Open it in the book while `cargo book` is running, or run it in the terminal:";
            out += &term.hang("", 2, text);
            let served = crate::page::served(address);
            out += &format!("    {}\n", term.link(&served, &served));
            out += &term.command("", 4, command);
        }
        None => out += "\n  The lab cannot run this scenario.\n",
    }
    if !links.otherwise.is_empty() {
        out += &term.hang("", 2, &links.otherwise);
    }
    out
}
