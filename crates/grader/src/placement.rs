//! Works out which step a file answers when it is not at that step's path in an export.

use crate::entry::Entry;
use crate::export::{self, Bytes};
use crate::files;
use crate::grade::Item;
use std::collections::BTreeSet;
use workbook::{claims, drills};

const WORKSHEET: &str = "worksheet.toml";

/// A file that looks like an answer to the assignment.
pub(crate) struct LooseAnswer {
    pub(crate) contents: Bytes,
    /// The paths in `exercises/` where it could belong.
    pub(crate) paths: BTreeSet<String>,
    /// Whether it certainly belongs at the only one of them.
    pub(crate) is_placed: bool,
}

/// What a file's name, folder and text say about it.
struct Clues<'a> {
    name: String,
    /// The exercise folder that encloses it.
    home: Option<&'a str>,
    /// Empty if it can't be read.
    text: String,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    No,
    Maybe,
    Yes,
}

impl From<bool> for Fit {
    fn from(fits: bool) -> Fit {
        if fits { Fit::Yes } else { Fit::No }
    }
}

impl LooseAnswer {
    /// `None` if the file answers none of the `items`.
    pub(crate) fn recognise(file: &Entry, home: Option<&str>, items: &[Item]) -> Option<LooseAnswer> {
        let name = file.name.to_lowercase();
        let signs = [".rs", ".toml", ".txt", "step", "worksheet", "claims"];
        // Comments on design reviews and notes on debates are prose, which may quote an answer.
        let is_prose = name.contains(".toml") && ["review-", "debate"].iter().any(|kind| name.contains(kind));
        if is_prose || files::is_document(&name) || !signs.iter().any(|sign| name.contains(sign)) {
            return None;
        }
        let contents = export::contents(file);
        let clues = Clues { name, home, text: export::text(&contents).unwrap_or_default() };
        let best = items
            .iter()
            .map(|item| clues.fit(item))
            .max()
            .filter(|fit| *fit != Fit::No)?;
        let paths: BTreeSet<String> = items
            .iter()
            .filter(|item| clues.fit(item) == best)
            .map(Item::path)
            .collect();
        Some(LooseAnswer { contents, is_placed: best == Fit::Yes && paths.len() == 1, paths })
    }
}

impl Clues<'_> {
    fn fit(&self, item: &Item) -> Fit {
        let stem = item
            .file
            .trim_start_matches("src/")
            .split('.')
            .next()
            .unwrap_or_default();
        let is_at_home = self.home.map_or(Fit::Maybe, |home| (home == item.folder).into());
        let is_named_toml = self.name.contains(stem) && self.name.contains(".toml");
        match item.file.as_str() {
            WORKSHEET => match self.value("design") {
                Some(design) if self.after("[answers").is_some() => design.contains(&item.folder).into(),
                _ => is_at_home.min(Fit::Maybe).min(is_named_toml.into()),
            },
            claims::FILE => is_at_home.min((is_named_toml || self.after("[claims.").is_some()).into()),
            _ if item.folder == drills::FOLDER => self.fit_of_drill(stem),
            _ => self.fit_of_code(item, stem, is_at_home),
        }
    }

    fn fit_of_drill(&self, number: &str) -> Fit {
        // An LMS puts its own numbers before the file's name.
        let own_name = self.name.rsplit('_').next().and_then(|name| name.rsplit(" - ").next());
        let named = own_name
            .and_then(|name| name.get(..2))
            .filter(|start| crate::lms::is_number(start));
        match (self.value("cause"), self.after("# Drill ").or(named)) {
            (Some(_), Some(found)) => found.starts_with(number).into(),
            (Some(_), None) => Fit::Maybe,
            (None, _) if self.text.is_empty() && named == Some(number) => Fit::Maybe,
            (None, _) => Fit::No,
        }
    }

    fn fit_of_code(&self, item: &Item, stem: &str, is_at_home: Fit) -> Fit {
        // A step's tests have the same name as its answer.
        if self.text.contains("#[test]") && !self.text.contains("pub fn ") {
            return Fit::No;
        }
        let is_named = self.name.contains(stem);
        let Some(import) = self.after("use designs::") else {
            return is_at_home.min(Fit::Maybe).min(is_named.into());
        };
        let module = item
            .folder
            .trim_start_matches(|c: char| c.is_ascii_digit() || c == '-')
            .replace('-', "_");
        Fit::from(import.contains(&module)).min(if is_named { Fit::Yes } else { Fit::Maybe })
    }

    /// The rest of the first line that starts with `prefix`.
    fn after(&self, prefix: &str) -> Option<&str> {
        self.text
            .lines()
            .find_map(|line| line.trim_start().strip_prefix(prefix))
    }

    /// The value of a TOML key. A file with a syntax error must be recognised too, so this doesn't parse it.
    fn value(&self, key: &str) -> Option<&str> {
        self.after(key)?.trim_start().strip_prefix('=')
    }
}
