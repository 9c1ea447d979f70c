//! `cargo learn board`: writes a class's predictions as HTML and Markdown.

use crate::check::Session;
use anyhow::{Result, bail, ensure};
use board::{Board, MARK};
use cli_support::Outcome;
use cli_support::term::{self, Tone, say};
use cli_support::text::plural;
use cli_support::{files, generated};
use std::path::{Path, PathBuf};
use std::time::Instant;
use workbook::simulator::Simulator;

/// Arguments of `cargo learn board`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Worksheet files, or folders to search recursively
    #[arg(value_name = "WORKSHEET", required = true)]
    pub(crate) sheets: Vec<PathBuf>,
    /// The HTML file to write; a Markdown version is written next to it
    #[arg(long, value_name = "FILE", default_value = "board.html")]
    pub(crate) out: PathBuf,
    /// Also show the simulated results
    #[arg(long)]
    pub(crate) reveal: bool,
    /// Label each worksheet with its file name instead of a letter
    #[arg(long)]
    pub(crate) names: bool,
}

/// `cargo learn board`.
pub(crate) fn board(session: &Session, args: &Args) -> Result<Outcome> {
    let markdown = markdown_path(&args.out)?;
    for path in [&args.out, &markdown] {
        generated::may_replace(path, MARK, "choose another file with --out, or move this one")?;
    }
    let mut board = Board::load(&args.sheets, &session.catalogue, args.names);
    for (path, reason) in board.skipped() {
        term::warn(&format!("skipped {path}: {reason}"));
    }
    let count = board.worksheet_count();
    if count == 0 {
        bail!(
            "no usable worksheets in {}; pass worksheet files, or a folder that contains them",
            names_of(&args.sheets)
        );
    }
    if args.reveal {
        reveal(session, &mut board)?;
    }
    files::write_atomically(&args.out, &board.html())?;
    files::write_atomically(&markdown, &board.markdown())?;
    let designs = board.designs();
    let text = format!(
        "Built a board from {} for {}: {} (Markdown version: {})",
        plural(count, "worksheet"),
        if designs.len() == 1 {
            format!("design {}", designs[0])
        } else {
            format!("designs {}", designs.join(", "))
        },
        session.term.file(&args.out, &args.out.display().to_string()),
        markdown.display()
    );
    say(&session.term.message(&text));
    if !board.skipped().is_empty() {
        let text = format!(
            "{} skipped; see above, or on the page, for details.",
            plural(board.skipped().len(), "file")
        );
        say(&session.term.message(&text));
    }
    if !args.reveal {
        let text = "The simulated results are hidden. Add --reveal once everyone has made their predictions.";
        say(&session.term.message(text));
    }
    Ok(Outcome::Done)
}

/// Adds the simulated results and reports how long they took.
fn reveal(session: &Session, board: &mut Board) -> Result<()> {
    let simulator = Simulator::ready(&session.workspace, board.entries())?;
    let begin = Instant::now();
    board.reveal(&simulator)?;
    let line = format!("· the simulator took {:.1} s\n", begin.elapsed().as_secs_f64());
    say(&session.term.tone(Tone::Faint, &line));
    Ok(())
}

/// The path of the Markdown version of the page.
fn markdown_path(out: &Path) -> Result<PathBuf> {
    let html = out
        .extension()
        .is_some_and(|e| e.eq_ignore_ascii_case("html") || e.eq_ignore_ascii_case("htm"));
    ensure!(
        html,
        "the board is an HTML page, so the file name after --out must end in .html, for example --out board.html"
    );
    Ok(out.with_extension("md"))
}

fn names_of(paths: &[PathBuf]) -> String {
    let names: Vec<String> = paths
        .iter()
        .take(3)
        .map(|p| cli_support::text::visible(&p.display().to_string(), 200))
        .collect();
    let more = if paths.len() > 3 { ", …" } else { "" };
    format!("{}{more}", names.join(", "))
}
