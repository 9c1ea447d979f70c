//! The site map: each page's design, its relative URLs and the reading order.

use super::scan::{self, Kind};
use crate::content::catalogue::Catalogue;
use crate::content::interactive::Interactive;
use crate::support::markdown;
use mdbook_preprocessor::book::{Book, BookItem};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The part of `SUMMARY.md` that learners don't read.
const INSTRUCTOR_PART: &str = "Teach";

/// The pages of a design.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tab {
    /// `README.md`.
    Read,
    /// `evaluate.md`.
    Evaluate,
    /// `discuss.md`.
    Discuss,
    /// `exercise.md`.
    Exercise,
    /// `debrief.md`.
    Debrief,
    /// `facilitate.md`, which is for instructors and has no tab.
    Facilitate,
}

impl Tab {
    /// The tabs in order.
    pub(crate) const SHOWN: [Tab; 5] = [Tab::Read, Tab::Evaluate, Tab::Exercise, Tab::Discuss, Tab::Debrief];

    /// The file of the page.
    pub(crate) fn file(self) -> &'static str {
        match self {
            Tab::Read => "README.md",
            Tab::Evaluate => "evaluate.md",
            Tab::Discuss => "discuss.md",
            Tab::Exercise => "exercise.md",
            Tab::Debrief => "debrief.md",
            Tab::Facilitate => "facilitate.md",
        }
    }

    /// The tab's label. `is_essay` says whether its page is one.
    pub(crate) fn word(self, is_essay: bool) -> &'static str {
        match self {
            Tab::Read => "Read",
            Tab::Evaluate => "Predict",
            Tab::Discuss => "Discuss",
            Tab::Exercise => "Exercise",
            Tab::Debrief if is_essay => "Essay",
            Tab::Debrief => "Debrief",
            Tab::Facilitate => "Facilitate",
        }
    }

    fn of_file(file: &str) -> Option<Tab> {
        Tab::SHOWN
            .into_iter()
            .chain([Tab::Facilitate])
            .find(|t| t.file() == file)
    }
}

/// One page.
#[derive(Clone, Debug)]
pub(crate) struct Page {
    /// The path within the source folder: `designs/02-fan-out-search/README.md`.
    pub source: PathBuf,
    /// The URL relative to the book's root: `designs/02-fan-out-search/index.html`.
    pub html: String,
    /// Its name in `SUMMARY.md`.
    pub title: String,
    /// Its `# ` heading as plain text. An essay's is its claim, which must not appear in navigation.
    pub heading: String,
    /// The design folder and tab, if the page belongs to a design.
    pub design: Option<(String, Tab)>,
    /// Whether it shows the whole ledger.
    pub ledger: bool,
    /// Whether it shows an agenda, on its own or in a booklet.
    pub agenda: bool,
    /// Whether it holds the slides.
    pub slides: bool,
    /// Whether it lists the essays' claims.
    pub lists_essays: bool,
    /// Whether it is an answer key: `instructor/…-key.md`.
    pub key: bool,
    /// Whether it is in `instructor/`, or in the [`INSTRUCTOR_PART`].
    for_instructors: bool,
    /// The number of `{{guess}}` directives.
    pub guesses: usize,
    /// The number of the drill that the reader answers here.
    pub drill: Option<String>,
    /// The number of the design review on this page.
    pub review: Option<String>,
}

impl Page {
    fn new(source: &Path, title: &str) -> Self {
        let slashed: Vec<String> = source
            .components()
            .map(|c| c.as_os_str().to_string_lossy().into_owned())
            .collect();
        let design = match slashed.as_slice() {
            [designs, folder, file] if designs == "designs" => Tab::of_file(file).map(|t| (folder.clone(), t)),
            _ => None,
        };
        Self {
            source: source.into(),
            html: html_path(&slashed.join("/")),
            title: title.into(),
            heading: title.into(),
            design,
            ledger: false,
            agenda: false,
            slides: false,
            lists_essays: false,
            key: matches!(slashed.as_slice(), [part, file] if part == "instructor" && file.ends_with("-key.md")),
            for_instructors: source.starts_with("instructor"),
            guesses: 0,
            drill: None,
            review: None,
        }
    }

    /// Whether the page gives away answers, which excludes it from search and print. Besides debriefs and answer keys,
    /// this covers the ledger, the list of essays, agendas, drills, reviews and reality checks.
    pub(crate) fn has_spoilers(&self) -> bool {
        self.ledger
            || self.agenda
            || self.slides
            || self.lists_essays
            || self.key
            || self.gates() > 0
            || matches!(self.design, Some((_, Tab::Debrief | Tab::Facilitate)))
    }

    /// Whether anyone may arrive at this page unasked. Drills, reality checks and debriefs are included,
    /// because a gate hides their answers.
    pub(crate) fn on_reading_path(&self) -> bool {
        self.gates() > 0 || self.is_debrief() || !self.has_spoilers()
    }

    /// Whether this page's previous or next link may lead to `target`. A learner's stay among the learners' pages. An
    /// instructor's visit all of the instructor's, but reach an answer key only from another one.
    pub(crate) fn may_lead_to(&self, target: &Page) -> bool {
        if target.for_instructors {
            self.for_instructors && (self.key || !target.key)
        } else {
            target.on_reading_path()
        }
    }

    /// The number of gates that its directives open, each of which runs to the end of the page.
    pub(crate) fn gates(&self) -> usize {
        self.guesses + usize::from(self.drill.is_some()) + usize::from(self.review.is_some())
    }

    /// Whether it is a debrief.
    pub(crate) fn is_debrief(&self) -> bool {
        matches!(self.design, Some((_, Tab::Debrief)))
    }

    /// Whether it is a debrief that anyone may read. An assessed design's stays locked.
    pub(crate) fn is_essay(&self, catalogue: &Catalogue) -> bool {
        let Some((folder, Tab::Debrief)) = &self.design else {
            return false;
        };
        catalogue
            .by_folder(folder)
            .is_some_and(|design| !design.predictions.assessed)
    }

    /// Whether it is a debrief that stays locked.
    pub(crate) fn is_assessed_debrief(&self, catalogue: &Catalogue) -> bool {
        self.is_debrief() && !self.is_essay(catalogue)
    }
}

/// Maps a source path to its URL as mdBook does: `a/README.md` to `a/index.html`, and `a/b.md` to `a/b.html`.
pub(crate) fn html_path(source: &str) -> String {
    let stem = source.strip_suffix(".md").unwrap_or(source);
    match stem.strip_suffix("README") {
        Some(folder) if folder.is_empty() || folder.ends_with('/') => format!("{folder}index.html"),
        _ => format!("{stem}.html"),
    }
}

/// The relative URL from one page to another.
pub(crate) fn href(from: &str, to: &str) -> String {
    let mut from: Vec<&str> = from.split('/').collect();
    from.pop();
    let to: Vec<&str> = to.split('/').collect();
    let same = from.iter().zip(&to[..to.len() - 1]).take_while(|(a, b)| a == b).count();
    let mut parts = vec![".."; from.len() - same];
    parts.extend(&to[same..]);
    parts.join("/")
}

/// All the pages, in the order of `SUMMARY.md`.
#[derive(Clone, Debug, Default)]
pub(crate) struct Site {
    /// The pages.
    pub pages: Vec<Page>,
    givens: BTreeMap<String, usize>,
    labs: BTreeMap<String, usize>,
    calculators: BTreeMap<String, usize>,
    curves: BTreeMap<String, usize>,
}

impl Site {
    /// The pages of a book before any preprocessor renamed them.
    pub(crate) fn of(book: &Book) -> Self {
        let mut site = Site::default();
        let mut in_instructor_part = false;
        for item in book.iter() {
            if let BookItem::PartTitle(title) = item {
                in_instructor_part = title == INSTRUCTOR_PART;
            }
            let BookItem::Chapter(chapter) = item else { continue };
            let Some(source) = &chapter.source_path else { continue };
            let mut page = Page::new(source, &chapter.name);
            page.heading = markdown::title_text(&chapter.content).unwrap_or(page.heading);
            page.for_instructors |= in_instructor_part;
            for found in scan::scan(&chapter.content).0 {
                let Kind::Directive { name, args } = found.kind else {
                    continue;
                };
                match name {
                    "givens" => _ = site.givens.entry(args).or_insert(site.pages.len()),
                    "lab" => {
                        let design = args.split_whitespace().next().unwrap_or_default();
                        site.labs.entry(design.to_owned()).or_insert(site.pages.len());
                    }
                    "calculator" => {
                        let model = args.split_whitespace().next().unwrap_or_default();
                        site.calculators.entry(model.to_owned()).or_insert(site.pages.len());
                    }
                    "curve" => _ = site.curves.entry(args).or_insert(site.pages.len()),
                    "ledger" => page.ledger |= args.is_empty(),
                    "agenda" | "booklets" => page.agenda = true,
                    "slides" => page.slides = true,
                    "essays" => page.lists_essays = true,
                    "guess" => page.guesses += 1,
                    "review" => page.review = Some(args),
                    "drill" => page.drill = args.strip_suffix(" answer").map(String::from).or(page.drill),
                    _ => {}
                }
            }
            site.pages.push(page);
        }
        site
    }

    /// Finds a page's index by source path.
    pub(crate) fn find(&self, source: &Path) -> Option<usize> {
        self.pages.iter().position(|p| p.source == source)
    }

    /// Finds a page by its slash-separated source path.
    pub(crate) fn page(&self, source: &str) -> Option<&Page> {
        self.find(Path::new(source)).map(|i| &self.pages[i])
    }

    /// Finds a page by its URL. mdBook writes the first chapter a second time as `index.html`.
    pub(crate) fn at(&self, url: &str) -> Option<&Page> {
        match url {
            "index.html" => self.pages.first(),
            _ => self.pages.iter().find(|page| page.html == url),
        }
    }

    /// The page that lists what a design takes as given.
    pub(crate) fn givens(&self, number: &str) -> Option<&Page> {
        self.givens.get(number).map(|i| &self.pages[*i])
    }

    /// The page with the lab of a design.
    pub(crate) fn lab(&self, number: &str) -> Option<&Page> {
        self.labs.get(number).map(|i| &self.pages[*i])
    }

    /// The first page that has the calculator of a model, on its own or below a curve.
    pub(crate) fn calculator(&self, model: &str, figures: &Interactive) -> Option<&Page> {
        let has_it = |name: &str| {
            figures
                .curves
                .with(name, |curve| Ok(curve.model == model && !curve.hide_calculator))
        };
        let below_curves = self.curves.iter().filter(|(name, _)| has_it(name) == Ok(true));
        let first = below_curves.map(|(_, i)| i).chain(self.calculators.get(model)).min();
        first.map(|i| &self.pages[*i])
    }

    /// The page that shows the whole ledger.
    pub(crate) fn ledger(&self) -> Option<&Page> {
        self.pages.iter().find(|p| p.ledger)
    }

    /// The pages before and after one on the reading path.
    pub(crate) fn neighbours(&self, i: usize) -> (Option<&Page>, Option<&Page>) {
        let is_stop = |p: &&Page| self.pages[i].may_lead_to(p);
        (
            self.pages[..i].iter().rfind(is_stop),
            self.pages[i + 1..].iter().find(is_stop),
        )
    }

    /// The title of a building block and its page, if it has one.
    pub(crate) fn primer(&self, slug: &str) -> (String, Option<&Page>) {
        match self.page(&format!("blocks/{slug}.md")) {
            Some(page) => (page.title.clone(), Some(page)),
            None => {
                let words = slug.replace('-', " ");
                let mut letters = words.chars();
                let first = letters.next().map(|c| c.to_uppercase().to_string()).unwrap_or_default();
                (first + letters.as_str(), None)
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use mdbook_preprocessor::book::Chapter;

    fn site(pages: &[(&str, &str)]) -> Site {
        let items = pages
            .iter()
            .map(|(path, text)| BookItem::Chapter(Chapter::new(path, (*text).into(), *path, vec![])))
            .collect();
        Site::of(&Book::new_with_items(items))
    }

    #[test]
    fn urls_match_mdbooks() {
        assert_eq!(html_path("a/README.md"), "a/index.html");
        assert_eq!(html_path("README.md"), "index.html");
        assert_eq!(html_path("a/b.md"), "a/b.html");
        assert_eq!(html_path("a/MYREADME.md"), "a/MYREADME.html");
    }

    #[test]
    fn links_between_pages_are_relative() {
        assert_eq!(href("a.html", "b.html"), "b.html");
        assert_eq!(href("designs/02/index.html", "designs/02/debrief.html"), "debrief.html");
        assert_eq!(href("designs/02/index.html", "blocks/x.html"), "../../blocks/x.html");
        assert_eq!(href("a.html", "designs/02/index.html"), "designs/02/index.html");
        assert_eq!(href("designs/02/a.html", "designs/03/b.html"), "../03/b.html");
    }

    #[test]
    fn the_reading_path_includes_debriefs_but_no_ungated_answers() {
        let s = site(&[
            ("introduction.md", ""),
            ("essays.md", "{{essays}}\n"),
            ("designs/02-x/README.md", "{{givens 02}}\n"),
            ("designs/02-x/debrief.md", ""),
            ("designs/02-x/facilitate.md", ""),
            ("instructor/check-key.md", ""),
            ("blocks/queues-and-tails.md", ""),
        ]);
        let names = |i| {
            let (a, b) = s.neighbours(i);
            (a.map(|p| p.html.as_str()), b.map(|p| p.html.as_str()))
        };
        let debrief = Some("designs/02-x/debrief.html");
        assert_eq!(names(2), (Some("introduction.html"), debrief));
        assert_eq!(
            names(3),
            (Some("designs/02-x/index.html"), Some("blocks/queues-and-tails.html"))
        );
        assert_eq!(names(6), (debrief, None));
        assert_eq!(s.givens("02").unwrap().html, "designs/02-x/index.html");
        assert!(s.givens("03").is_none());
    }

    #[test]
    fn an_instructor_reads_every_page_in_order_except_the_keys() {
        let s = site(&[
            ("introduction.md", ""),
            ("instructor/day.md", "{{agenda whole}}\n"),
            ("instructor/slides.md", "{{slides}}\n"),
            ("instructor/one-key.md", ""),
            ("instructor/other-key.md", ""),
            ("glossary.md", ""),
        ]);
        let next = |i| s.neighbours(i).1.map(|p| p.html.as_str());
        assert_eq!(
            [0, 1, 2, 3].map(next),
            [
                "glossary.html",
                "instructor/slides.html",
                "glossary.html",
                "instructor/other-key.html"
            ]
            .map(Some)
        );
    }

    #[test]
    fn a_drill_is_on_the_reading_path_but_has_spoilers() {
        let page = &site(&[("drills/01.md", "{{drill 01 answer}}\n\n{{drill 01 diagram}}\n")]).pages[0];
        assert_eq!(page.drill.as_deref(), Some("01"));
        assert!(page.has_spoilers() && page.on_reading_path());
    }

    #[test]
    fn a_calculator_is_found_with_options_or_below_a_curve() {
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
        let figures = Interactive::load(&root, &mut crate::support::finding::Findings::default());
        for (text, is_found) in [
            ("{{calculator tails.any_slow parts=5 folded}}\n", true),
            ("{{curve fan-out}}\n", true),
            ("{{curve utilisation}}\n", false),
        ] {
            let s = site(&[("a.md", text)]);
            assert_eq!(s.calculator("tails.any_slow", &figures).is_some(), is_found, "{text}");
        }
    }

    #[test]
    fn a_block_without_a_page_still_has_a_name() {
        let s = site(&[("blocks/caches.md", "")]);
        assert_eq!(s.primer("caches").0, "blocks/caches.md");
        assert_eq!(s.primer("queues-and-tails").0, "Queues and tails");
        assert!(s.primer("queues-and-tails").1.is_none());
    }

    #[test]
    fn only_the_six_files_of_a_design_folder_are_its_pages() {
        let s = site(&[
            ("designs/02-x/evaluate.md", ""),
            ("designs/02-x/notes.md", ""),
            ("designs/README.md", ""),
        ]);
        assert_eq!(s.pages[0].design, Some(("02-x".into(), Tab::Evaluate)));
        assert_eq!(s.pages[1].design, None);
        assert_eq!(s.pages[2].design, None);
    }
}
