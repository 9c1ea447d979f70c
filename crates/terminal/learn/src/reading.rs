//! `cargo learn debrief` and `cargo learn discuss`: show those pages of the book as text.

mod gate;
mod layout;
mod table;
mod unlock;

pub(crate) use gate::Gate;
pub(crate) use workbook::pages::PageKind;

use crate::check::Session;
use crate::worksheet::with_unit;
use crate::{packed, page, pager};
use anyhow::{Context, Result, ensure};
use cli_support::term::Term;
use cli_support::{Outcome, files};
use design_schema::manifest::ever;
use judge::worksheet::Sheet;
use layout::Layout;
use std::collections::BTreeMap;
use std::path::Path;
use workbook::pages::{Block, Fold, Page, Requirement};
use workbook::worksheet::{WorksheetFile, first_commits};

/// The width of redirected output, which is usually read in a pager.
const REDIRECTED_WIDTH: usize = 80;

#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A design
    #[arg(value_name = "NN")]
    target: String,
    /// Show only this hidden section; the page gives each one's name
    #[arg(long, value_name = "NAME")]
    show: Option<String>,
    /// Show the whole page, with every answer and hidden section
    #[arg(long, visible_alias = "all", conflicts_with = "show")]
    answers: bool,
    /// Show the page even if it gives away something that you have not finished
    #[arg(long)]
    anyway: bool,
    /// Take the design's short version, which opens its pages without the rest of the worksheet or the other steps
    #[arg(long)]
    short: bool,
}

/// A page, and what it needs to know about the learner.
pub(crate) struct Reading {
    /// Check this before showing any text.
    pub(crate) gate: Gate,
    kind: PageKind,
    folder: String,
    blocks: Vec<Block>,
    /// The error says why the worksheet cannot be read.
    sheet: Result<Sheet, String>,
    /// The first commit of each question, with its unit.
    intervals: BTreeMap<String, String>,
    in_book: page::Location,
}

impl Reading {
    /// Loads a page of the design with this index in the catalogue.
    pub(crate) fn open(session: &Session, design: usize, kind: PageKind) -> Result<Self> {
        let entry = &session.catalogue.entries[design];
        let Page { requires, blocks } = load(session, &kind.file(&entry.folder))?;
        let sheet = WorksheetFile::read_or_explain(&session.workspace, entry).map(|file| file.sheet);
        let progress = session.store.read()?;
        let first = first_commits(entry, sheet.as_ref().ok(), &progress.design(&entry.folder));
        let intervals = first.into_iter().filter_map(|(id, interval)| {
            let question = ever(&entry.manifest.questions).find(|question| question.id == id)?;
            Some((id, with_unit(interval, &question.unit)))
        });
        Ok(Self {
            gate: Gate::of(&requires, entry, &progress, sheet.as_ref()),
            kind,
            folder: entry.folder.clone(),
            blocks,
            sheet,
            intervals: intervals.collect(),
            in_book: page::location(session, &format!("designs/{}/{}.html", entry.folder, kind.word())),
        })
    }

    /// The names of the answers and other sections that start hidden, in reading order.
    pub(crate) fn hidden_sections(&self) -> Vec<String> {
        folds(&self.blocks).iter().map(|fold| fold.name.clone()).collect()
    }

    /// The page, wrapped to `term.width`, with the [hidden sections](Self::hidden_sections) named in `revealed`.
    pub(crate) fn text(&self, term: &Term, revealed: &[String]) -> String {
        let mut open = folds(&self.blocks);
        open.retain(|fold| revealed.contains(&fold.name));
        Layout { reading: self, term, open: &open, command: None }.page(&self.blocks)
    }

    /// Records the choice to pass a closed gate. As in the book, only a debrief counts as seeing the results.
    pub(crate) fn record_shown_anyway(&self, session: &Session) -> Result<()> {
        if self.kind == PageKind::Debrief && self.gate.awaits_predictions() {
            session
                .store
                .update(|p| p.design_mut(&self.folder).shown_anyway = true)?;
        }
        Ok(())
    }

    fn fold(&self, name: &str) -> Result<&Fold> {
        let all = folds(&self.blocks);
        let found = all.iter().find(|fold| fold.name.eq_ignore_ascii_case(name));
        found.copied().with_context(|| {
            let names: Vec<_> = all.iter().map(|fold| fold.name.as_str()).collect();
            format!(
                "this page has no hidden section {name:?}; its sections are {}",
                names.join(", ")
            )
        })
    }
}

fn take_short_version(session: &Session, design: usize) -> Result<()> {
    let entry = &session.catalogue.entries[design];
    let debrief = load(session, &PageKind::Debrief.file(&entry.folder))?;
    ensure!(
        !debrief.requires.contains(&Requirement::Verdict),
        "design {} is assessed, so it has no short version; leave out --short",
        entry.number()
    );
    session
        .store
        .update(|p| p.design_mut(&entry.folder).short_version = true)?;
    Ok(())
}

/// `cargo learn debrief` and `cargo learn discuss`.
pub(crate) fn read(session: &Session, kind: PageKind, args: &Args) -> Result<Outcome> {
    let design = session.target(&args.target)?.design();
    if args.short {
        take_short_version(session, design)?;
    }
    let mut reading = Reading::open(session, design, kind)?;
    // Report a wrong name before asking anything.
    args.show.as_deref().map(|name| reading.fold(name)).transpose()?;
    if reading.gate.awaits_only_the_commit() && !args.anyway && unlock::commit_worksheet(session, design)? {
        reading = Reading::open(session, design, kind)?;
    }
    let section = args.show.as_deref().map(|name| reading.fold(name)).transpose()?;
    let number = session.catalogue.entries[design].number();
    let mut command = format!("cargo learn {} {number}", kind.word());
    if !reading.gate.is_open() {
        if !args.anyway && !unlock::confirm_spoiler(session, &reading.gate)? {
            return Ok(Outcome::Failed);
        }
        reading.record_shown_anyway(session)?;
        command += " --anyway";
    }
    pager::show(&session.term, |term| {
        let width = if term.terminal { term.width } else { REDIRECTED_WIDTH };
        let term = &Term { width, terminal: true, ..*term };
        let layout = Layout { reading: &reading, term, open: section.as_slice(), command: Some(&command) };
        match section {
            Some(fold) => layout.page(&with_question(&reading, fold)),
            None if args.answers => reading.text(term, &reading.hidden_sections()),
            None => {
                let everything = term.labelled_command("To show every section: ", &format!("{command} --answers"));
                format!("{}\n{everything}", layout.page(&reading.blocks))
            }
        }
    });
    Ok(Outcome::Done)
}

fn load(session: &Session, file: &Path) -> Result<Page> {
    let workspace = &session.workspace;
    let path = workspace.root.join(file);
    let remedy = if workspace.is_dsr_folder() {
        "run `dsr update` to restore it"
    } else {
        "run `cargo book sync` to generate it"
    };
    let shown = workspace.display_path(&path);
    let packed = packed::matching(workspace, |name| name == file)?.remove(&path);
    let bytes = packed.or(files::read_if_exists(&path)?);
    let bytes = bytes.with_context(|| format!("this copy of the project is missing {shown}; {remedy}"))?;
    serde_json::from_slice(&bytes).with_context(|| format!("{shown} is damaged; {remedy}"))
}

/// Every fold, in reading order.
fn folds(blocks: &[Block]) -> Vec<&Fold> {
    let mut all = Vec::new();
    for block in blocks {
        match block {
            Block::Fold(fold) => {
                all.push(fold);
                all.extend(folds(&fold.blocks));
            }
            Block::Item(_, inner) | Block::Aside(inner) | Block::FormerQuestion(_, inner) => all.extend(folds(inner)),
            _ => {}
        }
    }
    all
}

/// A fold, with the figure or the prompt that it answers.
fn with_question(reading: &Reading, fold: &Fold) -> Vec<Block> {
    let (blocks, fold) = (&reading.blocks, Block::Fold(fold.clone()));
    let is_its_figure = |block: &&Block| matches!(block, Block::Aside(inner) if inner.contains(&fold));
    if let Some(figure) = blocks.iter().find(is_its_figure) {
        return vec![figure.clone()];
    }
    let (PageKind::Discuss, Some(end)) = (reading.kind, blocks.iter().position(|block| *block == fold)) else {
        return vec![fold];
    };
    let start = (0..end).rev().find_map(|at| match blocks[at] {
        Block::Heading(..) => Some(at),
        Block::Fold(_) => Some(at + 1),
        _ => None,
    });
    blocks[start.unwrap_or(0)..=end].to_vec()
}
