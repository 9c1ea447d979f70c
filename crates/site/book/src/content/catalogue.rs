//! Loads everything that directives can refer to: designs, models, sources and data files.

use crate::content::cards::{self, Cards};
use crate::content::days::Days;
use crate::content::deck::{self, Deck};
use crate::content::goal::{self, Goal};
use crate::content::interactive::Interactive;
use crate::content::layouts::{self, Layouts};
use crate::content::libraries::{self, Libraries};
use crate::content::live::{self, LiveFigures};
use crate::content::numbers::{self, Number};
use crate::content::outcomes;
use crate::content::pictures::{self, Pictures};
use crate::content::predictions::{self, Predictions};
use crate::content::reality::{self, Report};
use crate::content::review_questions::ReviewQuestions;
use crate::content::reviews::{self, Review};
use crate::content::sources::Sources;
use crate::support::finding::{Finding, Findings};
use anyhow::Context;
use cli_support::suggest;
use design_schema::comparisons::{COMPARISONS_FILE, Compared, Comparisons};
use design_schema::manifest::{Manifest, StepKind};
use design_schema::misconception::{self, Header};
use drill_kit::Drill;
use models::Model;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

/// One design.
pub(crate) struct Entry {
    /// Its manifest.
    pub manifest: Manifest,
    /// Where the manifest was read from, relative to the folder of the workspace; `None` in tests.
    pub file: Option<PathBuf>,
    /// The misconceptions behind its wrong answers, by step. Empty without `solutions/`.
    pub misconceptions: Vec<(StepKind, Header)>,
    /// The figures defined in its `pictures.toml`.
    pub pictures: Pictures,
    /// The figures defined in its `live.toml`.
    pub live: LiveFigures,
    /// The systems that those figures draw, from its `layouts.toml`.
    pub layouts: Layouts,
    /// The contents of its `predictions.toml`.
    pub predictions: Predictions,
    /// Its `deck.toml`, which has no slides if the file is missing.
    pub deck: Deck,
    /// The goal that its lab opens on, if it has a `goal.toml`.
    pub goal: Option<Goal>,
    /// The real libraries that it compares, if it has a `libraries.toml`.
    pub libraries: Option<Libraries>,
    /// Its `comparisons.toml`, which is large, and so is read on first use.
    comparisons: OnceLock<Result<Comparisons, toml::de::Error>>,
}

impl Entry {
    /// The two-digit design number.
    pub(crate) fn number(&self) -> String {
        format!("{:02}", self.manifest.number)
    }

    /// The answers that a step is compared with. A new design has none until its first verification.
    pub(crate) fn compared(&self, root: &Path, kind: StepKind) -> anyhow::Result<&[Compared]> {
        let file = root.join(MANIFESTS).join(self.manifest.folder()).join(COMPARISONS_FILE);
        let read = || toml::from_str(&std::fs::read_to_string(&file).unwrap_or_default());
        let parsed = self.comparisons.get_or_init(read).as_ref().map_err(Clone::clone);
        let by_step = parsed.with_context(|| format!("{} is invalid", file.display()))?;
        Ok(by_step.get(kind.word()).map(Vec::as_slice).unwrap_or_default())
    }

    /// Its architecture diagram in miniature, as SVG. It is empty if the design has no such diagram.
    ///
    /// # Errors
    /// Fails if the diagram is invalid.
    pub(crate) fn miniature(&self) -> Result<String, String> {
        Ok(self.pictures.miniature()?.unwrap_or_default())
    }
}

/// Everything that directives can name.
pub(crate) struct Catalogue {
    /// Designs in order of number.
    pub designs: Vec<Entry>,
    /// How the designs are introduced.
    pub cards: Cards,
    /// Which questions to gather for a design review.
    pub review_questions: ReviewQuestions,
    /// Figures of the building blocks.
    pub block_pictures: Pictures,
    /// Their curves, timelines and gallery.
    pub(crate) interactive: Interactive,
    /// Models of the calculators.
    pub models: &'static [&'static Model],
    /// Cited sources.
    pub sources: Sources,
    /// Course schedules.
    pub days: Days,
    /// The decks that belong to no design, by name.
    pub shared_decks: BTreeMap<String, Deck>,
    /// Orders of magnitude.
    pub numbers: Vec<Number>,
    /// Measurements of real servers.
    pub reality: Vec<Report>,
    /// What real servers lost, duplicated or served stale.
    pub outcomes: Vec<outcomes::Report>,
    /// Reviews and incidents to practise on.
    pub drills: Vec<Drill>,
    /// Proposals to comment on.
    pub reviews: Vec<Review>,
}

/// The folder of design manifests: `<this>/<name>/design.toml`.
pub(crate) const MANIFESTS: &str = "crates/designs";

/// The folder of solutions and wrong answers: `<this>/NN-slug/misconceptions/STEP/NAME.rs`.
pub(crate) const SOLUTIONS: &str = "solutions";

impl Catalogue {
    /// Loads the workspace's designs and models, and the book's sources and data.
    ///
    /// # Errors
    /// Reports every invalid file with its line.
    pub(crate) fn load(root: &Path) -> Result<Self, Findings> {
        let mut all = Findings::default();
        let manifests = manifests(&workspace(root), &mut all);
        all.into_result()?;
        Self::of(root, manifests, models::MODELS)
    }

    /// Like [`Self::load`], with the designs and models supplied.
    ///
    /// # Errors
    /// Reports every invalid file with its line.
    pub(crate) fn of(
        root: &Path,
        manifests: Vec<(Option<PathBuf>, Manifest)>,
        models: &'static [&'static Model],
    ) -> Result<Self, Findings> {
        let mut all = Findings::default();
        let mut entry = |(file, manifest): (Option<PathBuf>, Manifest)| Entry {
            misconceptions: load_misconceptions(root, &manifest),
            pictures: load_beside(root, file.as_deref(), pictures::FILE, &mut all, |text| {
                Pictures::parse(text).map_err(|e| e.to_string())
            }),
            live: load_beside(root, file.as_deref(), live::FILE, &mut all, LiveFigures::parse),
            layouts: load_beside(root, file.as_deref(), layouts::FILE, &mut all, Layouts::parse),
            predictions: load_beside(root, file.as_deref(), predictions::FILE, &mut all, |text| {
                let predictions: Predictions = toml::from_str(text).map_err(|e| e.to_string())?;
                predictions.check(&manifest).map(|()| predictions)
            }),
            deck: load_beside(root, file.as_deref(), deck::FILE, &mut all, Deck::parse),
            goal: load_beside(root, file.as_deref(), goal::FILE, &mut all, Goal::parse),
            libraries: load_libraries(root, file.as_deref(), &mut all),
            comparisons: OnceLock::new(),
            manifest,
            file,
        };
        let mut designs: Vec<Entry> = manifests.into_iter().map(&mut entry).collect();
        designs.sort_by_key(|d| d.manifest.number);
        let sources = Sources::load(root).map_err(|e| all.extend(e.iter().cloned()));
        let numbers = numbers::load(root).map_err(|e| all.extend(e.iter().cloned()));
        let reality = reality::load(root).map_err(|e| all.extend(e.iter().cloned()));
        let outcomes = outcomes::load(root).map_err(|e| all.extend(e.iter().cloned()));
        let cards = cards::load(root).map_err(|e| all.extend(e.iter().cloned()));
        let review_questions = ReviewQuestions::load(root).map_err(|e| all.extend(e.iter().cloned()));
        let interactive = Interactive::load(root, &mut all);
        let block_pictures = Pictures::load_for_blocks(root).map_err(|e| all.extend(e.iter().cloned()));
        let reviews = reviews::load(root).map_err(|e| all.push(e)).unwrap_or_default();
        let drills = drill_kit::numbers(root)
            .and_then(|numbers| numbers.iter().map(|number| Drill::load(root, number)).collect())
            .map_err(|e| all.push(Finding { file: e.file.into(), line: e.line, message: e.message }));
        let mut shared_decks = deck::load_shared(root, &mut all);
        shared_decks.extend(reviews::decks(&reviews).map_err(|e| all.push(e)).unwrap_or_default());
        let days = Days::load(root).map_err(|e| all.extend(e.iter().cloned()));
        all.into_result()?;
        Ok(Self {
            designs,
            cards: cards.unwrap_or_default(),
            review_questions: review_questions.unwrap_or_default(),
            block_pictures: block_pictures.unwrap_or_default(),
            interactive,
            models,
            sources: sources.unwrap_or_default(),
            shared_decks,
            days: days.unwrap_or_default(),
            numbers: numbers.unwrap_or_default(),
            drills: drills.unwrap_or_default(),
            reviews,
            reality: reality.unwrap_or_default(),
            outcomes: outcomes.unwrap_or_default(),
        })
    }

    /// Looks up a design by number (`02`).
    ///
    /// # Errors
    /// Lists the available designs if there is no match.
    pub(crate) fn design(&self, number: &str) -> Result<&Entry, String> {
        self.designs.iter().find(|d| d.number() == number).ok_or_else(|| {
            let known: Vec<String> = self.designs.iter().map(Entry::number).collect();
            format!(
                "unknown design “{number}”; {}",
                suggest::available(number, known.iter().map(String::as_str))
            )
        })
    }

    /// Looks up a design review by number (`01`).
    pub(crate) fn review(&self, number: &str) -> Result<&Review, String> {
        self.reviews
            .iter()
            .find(|review| review.number == number)
            .ok_or_else(|| {
                let known = self.reviews.iter().map(|review| review.number.as_str());
                format!("unknown review “{number}”; {}", suggest::available(number, known))
            })
    }

    /// Looks up a drill by number (`01`).
    ///
    /// # Errors
    /// Lists the available drills if there is no match.
    pub(crate) fn drill(&self, number: &str) -> Result<&Drill, String> {
        self.drills.iter().find(|drill| drill.number == number).ok_or_else(|| {
            let known = self.drills.iter().map(|drill| drill.number.as_str());
            format!("unknown drill “{number}”; {}", suggest::available(number, known))
        })
    }

    /// Every deck that has slides, with its name: a design's number, or a shared deck's file name.
    pub(crate) fn decks(&self) -> impl Iterator<Item = (String, &Deck)> {
        let designs = self.designs.iter().map(|design| (design.number(), &design.deck));
        let shared = self.shared_decks.iter().map(|(name, deck)| (name.clone(), deck));
        designs.chain(shared).filter(|(_, deck)| !deck.slides.is_empty())
    }

    /// Looks up a deck by name.
    ///
    /// # Errors
    /// Lists the available decks if there is no match.
    pub(crate) fn deck(&self, name: &str) -> Result<&Deck, String> {
        let decks: BTreeMap<_, _> = self.decks().collect();
        decks.get(name).copied().ok_or_else(|| {
            format!(
                "unknown deck “{name}”; {}",
                suggest::available(name, decks.keys().map(String::as_str))
            )
        })
    }

    /// A deck's title, which for a design starts with its number.
    pub(crate) fn deck_title(&self, name: &str) -> String {
        match self.design(name) {
            Ok(design) => format!("{name} {}", design.manifest.title),
            Err(_) => self.deck(name).map_or(name, |deck| &deck.title).into(),
        }
    }

    /// Looks up a design by chapter folder (`02-fan-out-search`).
    pub(crate) fn by_folder(&self, folder: &str) -> Option<&Entry> {
        self.designs.iter().find(|d| d.manifest.folder() == folder)
    }

    /// The question on a design's card, or its subtitle if it has no card.
    pub(crate) fn question<'a>(&'a self, design: &'a Entry) -> &'a str {
        let card = self.cards.get(&design.number());
        card.map_or(&design.manifest.summary, |card| &card.question)
    }

    /// Looks up a model by id.
    ///
    /// # Errors
    /// Lists the available ids if there is no match.
    pub(crate) fn model(&self, id: &str) -> Result<&'static Model, String> {
        self.models.iter().copied().find(|m| m.id == id).ok_or_else(|| {
            format!(
                "unknown calculator “{id}”; {}",
                suggest::available(id, self.models.iter().map(|m| m.id))
            )
        })
    }
}

/// The workspace with the designs: `root` itself or, for an external book, the one this program was compiled in.
pub(crate) fn workspace(root: &Path) -> PathBuf {
    let ours = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(3);
    let known = [Some(root), ours].into_iter().flatten();
    let found = known.into_iter().find(|folder| folder.join(MANIFESTS).is_dir());
    found.unwrap_or(root).to_path_buf()
}

/// Every `design.toml` below the book's folder, in order of path.
pub(crate) fn manifest_files(root: &Path) -> Vec<PathBuf> {
    let mut files: Vec<PathBuf> = std::fs::read_dir(root.join(MANIFESTS))
        .into_iter()
        .flatten()
        .flatten()
        .map(|e| e.path().join("design.toml"))
        .filter(|f| f.is_file())
        .collect();
    files.sort();
    files
}

fn manifests(root: &Path, all: &mut Findings) -> Vec<(Option<PathBuf>, Manifest)> {
    let mut out = Vec::new();
    for path in manifest_files(root) {
        let file = path.strip_prefix(root).unwrap_or(&path).to_path_buf();
        match std::fs::read_to_string(&path)
            .map_err(|e| e.to_string())
            .and_then(|t| Manifest::parse(&t))
        {
            Ok(m) => out.push((Some(file), m)),
            Err(e) => all.push(toml_finding(&file, &e)),
        }
    }
    out
}

/// Loads an optional file from a manifest's folder.
fn load_beside<T: Default>(
    root: &Path,
    manifest: Option<&Path>,
    name: &str,
    all: &mut Findings,
    parse: impl FnOnce(&str) -> Result<T, String>,
) -> T {
    let Some(file) = manifest.map(|m| m.with_file_name(name)) else {
        return T::default();
    };
    let text = std::fs::read_to_string(workspace(root).join(&file)).unwrap_or_default();
    parse(&text).unwrap_or_else(|e| {
        all.push(toml_finding(&file, &e));
        T::default()
    })
}

fn load_libraries(root: &Path, manifest: Option<&Path>, all: &mut Findings) -> Option<Libraries> {
    let mut found = load_beside(root, manifest, libraries::FILE, all, Libraries::parse)?;
    found.results = load_beside(root, manifest, libraries::RESULTS_FILE, all, libraries::parse_results);
    Some(found)
}

/// Reads the headers of a design's wrong answers, sorted by step and file.
fn load_misconceptions(root: &Path, manifest: &Manifest) -> Vec<(StepKind, Header)> {
    let base = root.join(SOLUTIONS).join(manifest.folder()).join("misconceptions");
    let mut out = Vec::new();
    for kind in manifest.steps.iter().map(|step| step.kind) {
        let folder = base.join(manifest.step_name(kind).unwrap_or_default());
        let mut files: Vec<PathBuf> = std::fs::read_dir(folder)
            .into_iter()
            .flatten()
            .flatten()
            .map(|entry| entry.path())
            .filter(|file| file.extension().is_some_and(|e| e == "rs"))
            .filter(|file| {
                file.file_stem()
                    .is_some_and(|name| !misconception::is_outside(&name.to_string_lossy()))
            })
            .collect();
        files.sort();
        let texts = files.iter().filter_map(|file| std::fs::read_to_string(file).ok());
        out.extend(texts.map(|text| (kind, Header::of(&text))));
    }
    out
}

/// Extracts the line number from a TOML error message.
pub(crate) fn toml_finding(file: &Path, error: &str) -> Finding {
    let line = error
        .split("at line ")
        .nth(1)
        .and_then(|r| r.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok());
    // The last line has the message; the others show the source.
    let what = error.trim().lines().last().unwrap_or(error).trim();
    match line {
        Some(line) => Finding::at(file, line, what),
        None => Finding::of(file, what),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture;

    #[test]
    fn manifests_are_read_from_the_books_own_workspace() {
        let dir = tempfile::tempdir().unwrap();
        let folder = dir.path().join("crates/designs/fixture");
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(folder.join("design.toml"), fixture::MANIFEST).unwrap();
        let loaded = Catalogue::load(dir.path()).unwrap();
        assert_eq!(loaded.designs.len(), 1);
        assert_eq!(
            loaded.design("02").unwrap().file.as_deref(),
            Some(Path::new("crates/designs/fixture/design.toml"))
        );
        let elsewhere = tempfile::tempdir().unwrap();
        let ours = Catalogue::load(elsewhere.path()).unwrap();
        assert!(
            ours.designs.len() > 1,
            "a book elsewhere can show the designs of this workspace"
        );
    }

    #[test]
    fn a_broken_manifest_names_file_and_line() {
        let dir = tempfile::tempdir().unwrap();
        let folder = dir.path().join("crates/designs/fixture");
        std::fs::create_dir_all(&folder).unwrap();
        std::fs::write(
            folder.join("design.toml"),
            fixture::MANIFEST.replace("promise =", "promised ="),
        )
        .unwrap();
        let e = Catalogue::load(dir.path()).err().unwrap().to_string();
        assert!(e.starts_with("crates/designs/fixture/design.toml:"), "{e}");
        assert!(e.contains("promised"), "{e}");
    }

    #[test]
    fn unknown_names_suggest_known_ones() {
        let c = fixture::catalogue();
        assert_eq!(c.design("03").err().unwrap(), "unknown design “03”; available: 02");
        assert_eq!(
            c.model("tails.any").err().unwrap(),
            "unknown calculator “tails.any”; available: tails.any_slow"
        );
    }
}
