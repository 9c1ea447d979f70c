//! The tables of a description, each value with its line.

use super::{DescriptionError, hints};
use std::cell::RefCell;
use std::ops::RangeInclusive;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// Characters in a name, or in any other text.
const MAX_DURATION: usize = 120;

/// What all tables of one description have in common.
pub(super) struct File {
    /// Where each line ends.
    ends: Vec<usize>,
    pub(super) assumed: RefCell<Vec<(String, String)>>,
    pub(super) currency: RefCell<String>,
}

impl File {
    pub(super) fn new(text: &str) -> File {
        let ends = text.match_indices('\n').map(|(at, _)| at).collect();
        File { ends, assumed: RefCell::default(), currency: RefCell::default() }
    }

    pub(super) fn line(&self, at: usize) -> usize {
        1 + self.ends.partition_point(|end| *end < at)
    }
}

/// A sort of number: how it is read, and which values make sense.
pub(super) struct Sort {
    pub(super) read: fn(&str) -> Result<f64, String>,
    pub(super) range: RangeInclusive<f64>,
    /// That range in words.
    pub(super) between: &'static str,
}

/// A table, or a value in one.
#[derive(Clone)]
pub(super) struct Entry<'a> {
    pub(super) file: &'a File,
    /// Its own name, and its whole one: `slots`, `part.web.slots`.
    pub(super) name: &'a str,
    key: String,
    pub(super) line: usize,
    /// A table that is left out is read as an empty one.
    value: Option<&'a DeValue<'a>>,
}

impl<'a> Entry<'a> {
    pub(super) fn top(file: &'a File, value: &'a DeValue<'a>) -> Entry<'a> {
        Entry { file, name: "", key: String::new(), line: 1, value: Some(value) }
    }

    pub(super) fn wrong(&self, what: impl std::fmt::Display) -> DescriptionError {
        let colon = if self.key.is_empty() { "" } else { ": " };
        DescriptionError::new(self.line, &self.key, &format!("{}{colon}{what}", self.key))
    }

    fn inner(&self, name: &'a str, value: Option<&'a Spanned<DeValue<'a>>>) -> Entry<'a> {
        let dot = if self.key.is_empty() { "" } else { "." };
        let line = value.map_or(self.line, |value| self.file.line(value.span().start));
        Entry {
            file: self.file,
            name,
            key: format!("{}{dot}{name}", self.key),
            line,
            value: value.map(Spanned::get_ref),
        }
    }

    fn as_table(&self) -> Option<&'a DeTable<'a>> {
        self.value?.as_table()
    }

    pub(super) fn is_table(&self) -> bool {
        self.as_table().is_some()
    }

    pub(super) fn get(&self, word: &'a str) -> Option<Entry<'a>> {
        Some(self.inner(word, Some(self.as_table()?.get(word)?)))
    }

    /// The table of that name, which may be left out.
    pub(super) fn table(&self, name: &'a str) -> Entry<'a> {
        self.get(name).unwrap_or_else(|| self.inner(name, None))
    }

    /// What must be there; `ask` is the question to which it is the answer.
    pub(super) fn needed(&self, word: &'a str, ask: &str, example: &str) -> Result<Entry<'a>, DescriptionError> {
        self.get(word).ok_or_else(|| DescriptionError {
            key: self.inner(word, None).key,
            ..self.wrong(format!("{ask} For example: {word} = {example}"))
        })
    }

    /// What stands in this table, in the order of the file.
    pub(super) fn entries(&self) -> Result<Vec<Entry<'a>>, DescriptionError> {
        if self.value.is_some() && !self.is_table() {
            return Err(self.wrong(format!("must be a table; start it with [{}]", self.key)));
        }
        let mut all: Vec<_> = self.as_table().into_iter().flatten().collect();
        all.sort_unstable_by_key(|(name, _)| name.span().start);
        let entry = |(name, value): (&'a Spanned<toml::de::DeString<'a>>, _)| {
            self.plain(name.get_ref())?;
            Ok(self.inner(name.get_ref(), Some(value)))
        };
        all.into_iter().map(entry).collect()
    }

    /// Refuses any other word in this table.
    pub(super) fn knows(&self, words: &[&str]) -> Result<(), DescriptionError> {
        match self.entries()?.iter().find(|entry| !words.contains(&entry.name)) {
            Some(entry) => Err(entry.wrong(format!("unknown key; {}", hints::unknown_key(entry.name, words)))),
            None => Ok(()),
        }
    }

    /// The items of a list; anything else is a list of one.
    pub(super) fn items(&self) -> Vec<Entry<'a>> {
        let item = |value: &'a Spanned<DeValue<'a>>| Entry {
            line: self.file.line(value.span().start),
            value: Some(value.get_ref()),
            ..self.clone()
        };
        match self.value.and_then(DeValue::as_array) {
            Some(list) => list.iter().map(item).collect(),
            None => vec![self.clone()],
        }
    }

    fn plain(&self, text: &str) -> Result<(), DescriptionError> {
        if text.trim().is_empty() || text.chars().count() > MAX_DURATION || text.contains(char::is_control) {
            return Err(self.wrong(format!(
                "a name or text value must be one line of 1 to {MAX_DURATION} characters"
            )));
        }
        Ok(())
    }

    /// A text; or a number, as its digits.
    pub(super) fn text(&self) -> Result<String, DescriptionError> {
        let text = match self.value {
            Some(DeValue::String(text)) => text.to_string(),
            Some(DeValue::Integer(whole)) if whole.radix() == 10 => whole.as_str().into(),
            // To TOML 1.200 is a fraction, so nobody is asked what it means.
            Some(DeValue::Float(number)) => {
                quantity::number::readings(number.as_str()).map_or(number.as_str().into(), |[fraction, _]| fraction)
            }
            _ => return Err(self.wrong("must be a single number, or text in quotation marks")),
        };
        self.plain(&text)?;
        Ok(text)
    }

    pub(super) fn number(&self, sort: &Sort) -> Result<f64, DescriptionError> {
        let value = (sort.read)(&self.text()?).map_err(|why| self.wrong(why))?;
        self.within(value, sort)
    }

    pub(super) fn within(&self, value: f64, sort: &Sort) -> Result<f64, DescriptionError> {
        if sort.range.contains(&value) {
            Ok(value)
        } else {
            Err(self.wrong(format!("must be {}", sort.between)))
        }
    }

    /// A number that may be left out, and then changes nothing.
    pub(super) fn or(&self, word: &'a str, sort: &Sort, nothing: f64) -> Result<f64, DescriptionError> {
        self.get(word).map_or(Ok(nothing), |entry| entry.number(sort))
    }

    /// A number that is assumed where it is left out. The assumption is written as in a description.
    pub(super) fn or_assume(&self, word: &'a str, sort: &Sort, usual: &str) -> Result<f64, DescriptionError> {
        let value = (sort.read)(usual).unwrap_or(f64::INFINITY);
        self.assume(word, usual);
        self.or(word, sort, value)
    }

    /// Notes what stands in for a word, if it is left out.
    pub(super) fn assume(&self, word: &'a str, usual: &str) {
        if self.get(word).is_none() {
            self.file
                .assumed
                .borrow_mut()
                .push((self.inner(word, None).key, usual.into()));
        }
    }

    /// One of some names, as its place among them.
    pub(super) fn among(&self, names: &[&str]) -> Result<usize, DescriptionError> {
        self.find(&self.text()?, names)
    }

    pub(super) fn find(&self, name: &str, names: &[&str]) -> Result<usize, DescriptionError> {
        let at = names.iter().position(|known| *known == name.trim());
        at.ok_or_else(|| self.wrong(format!("“{name}” is not valid here; {}", hints::closest(name, names))))
    }

    /// What one of some words means; where it is left out, the first.
    pub(super) fn choice<T: Copy>(&self, word: &'a str, of: &[(&str, T)]) -> Result<T, DescriptionError> {
        let names: Vec<&str> = of.iter().map(|(name, _)| *name).collect();
        Ok(of[self.get(word).map_or(Ok(0), |entry| entry.among(&names))?].1)
    }

    pub(super) fn flag(&self, word: &'a str) -> Result<bool, DescriptionError> {
        self.get(word).map_or(Ok(false), |entry| {
            let value = entry.value.and_then(DeValue::as_bool);
            value.ok_or_else(|| entry.wrong("must be true or false, without quotation marks"))
        })
    }
}
