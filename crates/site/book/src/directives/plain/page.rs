//! Expands a debrief or Discuss page for `cargo learn`, with the same gates and folds as in the book.

use super::{blocks, describe_figure, replacement};
use crate::content::catalogue::{Catalogue, Entry};
use crate::directives::scan::{self, Kind, LocatedError};
use crate::directives::site::Tab;
use crate::directives::{discuss, frame, inline, live, own_verdict, races, results};
use crate::simulation::simulator::Simulator;
use crate::support::finding::Finding;
use crate::support::html::escape;
use crate::support::{markdown, spoiler};
use design_schema::published::Report;
use std::cell::OnceCell;
use std::path::Path;
use workbook::pages::{Block, Page, PageKind, Requirement};

const SOURCES: &str = "Sources on this page";

/// What all pages share.
pub(crate) struct Generator<'a> {
    catalogue: &'a Catalogue,
    simulator: &'a Simulator,
    /// Every debrief lists some of the ledger, which is slow to parse.
    ledger: OnceCell<Result<Report, String>>,
}

impl<'a> Generator<'a> {
    pub(crate) fn new(catalogue: &'a Catalogue, simulator: &'a Simulator) -> Self {
        Self { catalogue, simulator, ledger: OnceCell::new() }
    }

    /// Converts `source`, which is the text of `file`.
    ///
    /// # Errors
    /// Reports the first directive, formula or element that is invalid or has no text form.
    pub(crate) fn page(&self, design: &Entry, kind: PageKind, file: &Path, source: &str) -> Result<Page, Finding> {
        let locate = |text: &str, (at, error): LocatedError| Finding::at(file, markdown::line_of(text, at), error);
        let mut expansion = Expansion { generator: self, design, requires: Vec::new(), cited: Vec::new() };
        let source = match kind {
            PageKind::Discuss => discuss::fold(source).map_err(|error| locate(source, error))?,
            PageKind::Debrief => {
                expansion.require_worksheet();
                source.to_owned()
            }
        };
        let text = expansion.expand(&source).map_err(|error| locate(&source, error))?;
        let footer = expansion.footer(kind).map_err(|error| Finding::of(file, error))?;
        let text = format!("{text}\n\n{footer}");
        let mut blocks = blocks::parse(&text).map_err(|error| locate(&text, error))?;
        name_folds(&mut blocks, kind == PageKind::Discuss, &mut Vec::new());
        Ok(Page { requires: expansion.requires, blocks })
    }
}

/// One page's directives become Markdown and HTML for [`blocks::parse`]. Each takes one line, to keep line numbers.
struct Expansion<'a> {
    generator: &'a Generator<'a>,
    design: &'a Entry,
    requires: Vec<Requirement>,
    cited: Vec<String>,
}

impl Expansion<'_> {
    fn expand(&mut self, text: &str) -> Result<String, LocatedError> {
        scan::replace(text, |item| self.item(&item.kind))
    }

    /// Expands text from a manifest or a directive's arguments.
    fn nested(&mut self, text: &str) -> Result<String, String> {
        Ok(self.expand(text.trim()).map_err(|(_, error)| error)?.replace('\n', " "))
    }

    fn item(&mut self, kind: &Kind) -> Result<String, String> {
        let Generator { catalogue, simulator, .. } = *self.generator;
        let as_in_a_readme = || replacement(catalogue, simulator, kind).map(|text| escape(&text));
        let (name, args) = match kind {
            Kind::Directive { name, args } => (*name, args.as_str()),
            Kind::Citation(cites) => {
                self.cited.extend(cites.iter().map(|(key, _)| key.clone()));
                return as_in_a_readme();
            }
        };
        Ok(match name {
            // The book's build checks the comparison.
            "holds" => escape(inline::split_quoted_text(name, args)?.1.unwrap_or_default()),
            "explanation" => {
                let (design, id) = inline::dotted(catalogue, args)?;
                let explanation = self.nested(results::explanation_source(design, id)?)?;
                format!("{explanation}<span data-explains=\"{id}\"></span>")
            }
            "moral" => format!(
                "> **Takeaway.** {}",
                self.nested(&catalogue.design(args)?.manifest.takeaway)?
            ),
            "own" => {
                let (_, key) = inline::dotted(catalogue, args)?;
                format!("{} <span data-own=\"{key}\"></span>", own_verdict::label(key)?)
            }
            "figure" => {
                let (name, caption) = args.split_once(' ').unwrap_or((args, ""));
                let (title, description) = describe_figure(catalogue, simulator, name)?;
                // A caption covers some of the same ground, so the two would not read as one paragraph.
                let text = match self.nested(caption)?.as_str() {
                    "" => escape(&description),
                    caption => format!("{caption}<p>What it shows: {}</p>", escape(&description)),
                };
                in_book("Figure", &title, &text)
            }
            "live" => live::for_terminal(catalogue, simulator, args)?,
            "race" => races::for_terminal(args)?,
            "calculator" => {
                let model = catalogue.model(args.split(' ').next().unwrap_or_default())?;
                in_book("Calculator", model.title, "")
            }
            "copy" => String::new(),
            "ledger" => self.ledger(args)?,
            "spoiler" => spoiler::open(args),
            "end" => spoiler::close(),
            "reveals" => {
                args.split_whitespace().try_for_each(|name| self.require(name))?;
                String::new()
            }
            _ => as_in_a_readme()?,
        })
    }

    fn require_worksheet(&mut self) {
        self.requires.push(Requirement::Predictions);
        self.requires
            .extend(self.design.predictions.assessed.then_some(Requirement::Verdict));
    }

    fn require(&mut self, name: &str) -> Result<(), String> {
        if let Some(number) = name.strip_prefix("drill-") {
            self.generator.catalogue.drill(number)?;
            self.requires.push(Requirement::Drill(number.into()));
        } else if name == "predict" {
            self.require_worksheet();
        } else {
            discuss::reveals::step_number(self.design, name)?;
            self.requires.push(Requirement::Step(name.into()));
        }
        Ok(())
    }

    fn ledger(&self, number: &str) -> Result<String, String> {
        let Generator { catalogue, simulator, ledger } = self.generator;
        let page = format!("designs/{}", catalogue.design(number)?.manifest.folder());
        let report = ledger.get_or_init(|| simulator.published()).as_ref()?;
        let mut items = String::new();
        for entry in report.entries.iter().filter(|entry| entry.used_by.contains(&page)) {
            let source = catalogue.sources.get(&entry.source)?.short();
            items += &format!("<li>{} ({})</li>", escape(&entry.title), escape(&source));
        }
        Ok(format!(
            "<p>We checked our models against these published results:</p><ul>{items}</ul>\
             <p>For the numbers, see “The ledger” in the book.</p>"
        ))
    }

    fn footer(&self, kind: PageKind) -> Result<String, String> {
        let (catalogue, manifest) = (self.generator.catalogue, &self.design.manifest);
        let mut out = String::new();
        for (index, key) in self.cited.iter().enumerate() {
            if !self.cited[..index].contains(key) {
                out += &format!("<li>{}</li>", catalogue.sources.get(key)?.entry());
            }
        }
        if !out.is_empty() {
            out = format!("{}<ul>{out}</ul>{}\n\n", spoiler::open(SOURCES), spoiler::close());
        }
        out.extend(frame::date_note(&manifest.as_of, &catalogue.sources, &self.cited).map(|note| note + "\n\n"));
        match kind {
            PageKind::Discuss => {
                let name = Tab::Debrief.word(!self.design.predictions.assessed).to_lowercase();
                out += &format!("**Read the {name}:** `cargo learn debrief {}`\n", self.design.number())
            }
            PageKind::Debrief => {
                for drill in catalogue
                    .drills
                    .iter()
                    .filter(|drill| drill.spec.after == manifest.number)
                {
                    out += &format!("**Try a drill:** `cargo learn drill show {}`\n\n", drill.number);
                }
            }
        }
        Ok(out)
    }
}

/// Stands in for something that only a browser can show.
fn in_book(what: &str, title: &str, description: &str) -> String {
    let stop = if title.ends_with(['.', '?']) { "" } else { "." };
    format!(
        "> **{what}: {}{stop}** {description} <span data-in-book></span>",
        escape(title)
    )
}

/// Numbers belong to a debrief's further detail and a Discuss page's prompts. A figure's results and the other answers
/// get letters.
fn name_folds(blocks: &mut [Block], uses_letters: bool, taken: &mut Vec<String>) {
    let mut prompt = None;
    for block in blocks {
        match block {
            Block::Heading(_, title) => {
                prompt = title
                    .split_once(". ")
                    .and_then(|(number, _)| number.parse::<u32>().ok())
            }
            Block::Fold(fold) => {
                let preferred = match fold.label.as_str() {
                    SOURCES => Some("sources".into()),
                    discuss::CASES => Some("cases".into()),
                    discuss::OUTCOME => Some("outcome".into()),
                    _ => prompt.map(|number| number.to_string()),
                };
                let letters = ('a'..='z').filter(|_| uses_letters).map(String::from);
                let numbers = (1..=taken.len() + 1).map(|number| number.to_string());
                let mut names = preferred.into_iter().chain(letters).chain(numbers);
                fold.name = names
                    .find(|name| !taken.contains(name))
                    .expect("there are more numbers than names");
                taken.push(fold.name.clone());
                name_folds(&mut fold.blocks, uses_letters, taken);
            }
            Block::Aside(inner) => name_folds(inner, true, taken),
            Block::Item(_, inner) | Block::FormerQuestion(_, inner) => name_folds(inner, uses_letters, taken),
            _ => {}
        }
    }
}
