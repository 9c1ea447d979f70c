//! `cargo learn replay`: generates a page that shows one run of an answer, next to a built-in policy's if that differs.

mod page;
mod run;

use crate::check::Session;
use crate::lab;
use anyhow::{Context, Result, bail};
use cli_support::Outcome;
use cli_support::term::{Tone, file_url, say};
use cli_support::{browse, files, generated};
use design_schema::manifest::StepKind;
use judge::replay::Lab;
use run::Recording;
use std::fs;
use std::path::{Path, PathBuf};
use workbook::steps::StepId;

/// Arguments of `cargo learn replay`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A design, or one of its steps
    #[arg(value_name = "NN[/step]")]
    pub(crate) target: String,
    /// The test whose scenario to replay (default: the first failing test, or after a pass, one that the naive answer fails)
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
pub(crate) fn replay(session: &Session, at: StepId, args: &Args) -> Result<Outcome> {
    let short = session.catalogue.short(at);
    let entry = session.catalogue.entry(at);
    match session.catalogue.kind(at) {
        StepKind::Predict => bail!(
            "{short} has no run to replay, because predictions are compared with the lab's runs; once yours are committed, see one with `cargo learn lab {}`",
            entry.number()
        ),
        StepKind::Calculate => bail!(
            "{short} has no run to replay, because formulas are checked against known results; `cargo learn check {short}` shows the first failing case"
        ),
        StepKind::Choose | StepKind::Operate | StepKind::Attack => {}
    }
    run::validate_test_name(session, at, args.test.as_deref())?;
    if !lab::confirm_spoiler(session, entry, args.anyway)? {
        return Ok(Outcome::Failed);
    }
    let Some(recording) = run::record(session, at, args)? else {
        return Ok(Outcome::Failed);
    };
    let drawn = recording.replay.as_ref().filter(|r| r.shown.is_some());
    let links = drawn.map(|r| Links::new(session, at, &r.lab, r.seed)).transpose()?;
    let path = write(
        session,
        at,
        &recording,
        &page::page(session, at, &recording, links.as_ref()),
    )?;
    say(&report(session, at, &recording, links.as_ref(), &path));
    if args.open {
        browse::open(&file_url(&path))?;
    }
    Ok(Outcome::Done)
}

/// Links to the same scenario and seed in the lab.
struct Links {
    /// The URL and the command, or `None` if the lab cannot show this scenario.
    same_run: Option<(String, String)>,
    /// How the lab's version differs. May be empty.
    otherwise: String,
}

impl Links {
    fn new(session: &Session, at: StepId, lab: &Lab, seed: u64) -> Result<Links> {
        let entry = session.catalogue.entry(at);
        let same_run = match &lab.knobs {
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
        Ok(Links { same_run, otherwise: lab.otherwise.clone() })
    }
}

/// Marks the page as generated, and so safe to overwrite.
const MARKER: &str = "<meta name=\"generator\" content=\"cargo learn replay\">";

/// Writes the page next to the progress file, falling back to the temporary folder.
fn write(session: &Session, at: StepId, recording: &Recording, page: &str) -> Result<PathBuf> {
    let short = session.catalogue.short(at).replace('/', "-");
    let name = format!("{short}-{}-{}.html", recording.verdict.test, recording.seed);
    let folder = session.workspace.records.join("replays");
    let path = folder.join(&name);
    generated::may_replace(&path, MARKER, "move it elsewhere")?;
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

/// The message printed after writing the page.
fn report(session: &Session, at: StepId, recording: &Recording, links: Option<&Links>, path: &Path) -> String {
    let term = &session.term;
    let mark = if recording.verdict.passed {
        term.tone(Tone::Good, "✓")
    } else {
        term.tone(Tone::Bad, "✗")
    };
    let short = session.catalogue.short(at);
    let mut out = format!(
        "{mark} {}  {}   seed {}\n\n",
        term.tone(Tone::Strong, &short),
        recording.verdict.test,
        recording.seed
    );
    match recording.shown() {
        Some(shown) => out += &term.hang("", 2, &shown.summary),
        None => {
            out += &term.hang(
                "",
                2,
                &format!("There is no run to show: {}", recording.verdict.observed),
            )
        }
    }
    let shown = session.workspace.display_path(path);
    out.push('\n');
    out += &term.labelled("  page   ", &term.file(path, &shown));
    let Some(links) = links else { return out };
    match &links.same_run {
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
