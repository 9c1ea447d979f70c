//! Finds and parses submitted worksheets. Invalid files are skipped and reported individually.

use cli_support::text;
use judge::text::plain_blanks;
use judge::worksheet::{FreeText, SCHEMA, Sheet};
use serde::Deserialize;
use std::collections::{HashMap, HashSet};
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use workbook::steps::{Catalogue, Entry};
use workbook::worksheet;

/// A worksheet to show.
pub(crate) struct Submission {
    /// Index of its design in the catalogue.
    pub(crate) design: usize,
    /// The parsed values.
    pub(crate) sheet: Sheet,
    /// The file stem, prefixed with its folder if several files share it.
    pub(crate) name: String,
    /// A content hash, used to order worksheets anonymously.
    pub(crate) order: u64,
    path: PathBuf,
}

/// A skipped file.
#[derive(Debug, PartialEq)]
pub(crate) struct Skipped {
    /// Its path, as it was found.
    pub(crate) path: String,
    /// Its file name.
    pub(crate) name: String,
    /// The reason, on one line.
    pub(crate) why: String,
}

/// The result of a search.
pub(crate) struct Found {
    /// Worksheets to show.
    pub(crate) sheets: Vec<Submission>,
    /// Files that could not be used.
    pub(crate) skipped: Vec<Skipped>,
}

/// Reads worksheets from files and, recursively, folders. Ignores dotfiles and `Cargo.toml` so that a folder of clones
/// works.
pub(crate) fn collect(named: &[PathBuf], catalogue: &Catalogue) -> Found {
    let mut search = Search::default();
    for path in named {
        search.named(path);
    }
    let mut sheets = Vec::new();
    for path in std::mem::take(&mut search.files) {
        match read(&path, catalogue) {
            Ok((design, sheet, order)) => sheets.push(Submission { design, sheet, order, name: stem(&path), path }),
            Err(why) => search.skip(&path, &why),
        }
    }
    disambiguate(&mut sheets);
    search.skipped.sort_by(|a, b| a.path.cmp(&b.path));
    Found { sheets, skipped: search.skipped }
}

#[derive(Default)]
struct Search {
    files: Vec<PathBuf>,
    skipped: Vec<Skipped>,
    /// Canonical paths already visited.
    visited: HashSet<PathBuf>,
}

impl Search {
    /// Adds a path from the command line, reporting any problem with it.
    fn named(&mut self, path: &Path) {
        match fs::metadata(path) {
            Ok(metadata) if metadata.is_dir() => self.folder(path),
            Ok(metadata) => self.file(path, metadata.is_file()),
            Err(e) => self.skip(path, &read_error(&e)),
        }
    }

    fn folder(&mut self, top: &Path) {
        let mut waiting = vec![top.to_owned()];
        while let Some(folder) = waiting.pop() {
            if !self.is_new(&folder) {
                // Only a symbolic link can reach a folder twice.
                if folder != top {
                    self.skip(&folder, "links to a folder that has already been read");
                }
                continue;
            }
            let entries = match fs::read_dir(&folder) {
                Ok(entries) => entries,
                Err(e) => {
                    self.skip(&folder, &read_error(&e));
                    continue;
                }
            };
            for entry in entries.flatten() {
                let path = entry.path();
                let name = entry.file_name();
                if name.to_string_lossy().starts_with('.') || name == "Cargo.toml" {
                    continue;
                }
                // Notepad and some phones append `.txt`.
                let lower = name.to_string_lossy().to_lowercase();
                let toml = lower.ends_with(".toml") || lower.ends_with(".toml.txt");
                match fs::metadata(&path) {
                    Ok(metadata) if metadata.is_dir() => waiting.push(path),
                    Ok(metadata) if toml => self.file(&path, metadata.is_file()),
                    Err(e) if toml => self.skip(&path, &read_error(&e)),
                    _ => {}
                }
            }
        }
    }

    fn file(&mut self, path: &Path, is_regular: bool) {
        if !is_regular {
            self.skip(path, "not a regular file");
        } else if self.is_new(path) {
            self.files.push(path.to_owned());
        }
    }

    fn is_new(&mut self, path: &Path) -> bool {
        self.visited
            .insert(fs::canonicalize(path).unwrap_or_else(|_| path.to_owned()))
    }

    fn skip(&mut self, path: &Path, why: &str) {
        let name = path.file_name().unwrap_or(path.as_os_str()).to_string_lossy();
        self.skipped.push(Skipped {
            path: text::visible(&path.display().to_string(), 300),
            name: text::visible(&name, 100),
            why: text::one_line(why),
        });
    }
}

fn read_error(e: &std::io::Error) -> String {
    format!("cannot be read: {e}")
}

fn stem(path: &Path) -> String {
    let mut stem = Path::new(path.file_stem().unwrap_or_default());
    // Notepad and some phones save `ada.toml` as `ada.toml.txt`.
    if stem.extension().is_some_and(|e| e.eq_ignore_ascii_case("toml")) {
        stem = Path::new(stem.file_stem().unwrap_or_default());
    }
    text::visible(&stem.to_string_lossy(), 60)
}

/// Prefixes duplicate names within a design with their folder.
fn disambiguate(sheets: &mut [Submission]) {
    let mut count: HashMap<(usize, String), u32> = HashMap::new();
    for s in &*sheets {
        *count.entry((s.design, s.name.clone())).or_default() += 1;
    }
    for s in sheets {
        if count[&(s.design, s.name.clone())] > 1 {
            let folder = s.path.parent().and_then(Path::file_name).unwrap_or_default();
            s.name = format!("{}/{}", text::visible(&folder.to_string_lossy(), 60), s.name);
        }
    }
}

/// Returns a file's design index, worksheet and sort key.
fn read(path: &Path, catalogue: &Catalogue) -> Result<(usize, Sheet, u64), String> {
    let text = judge::text::read(path).map_err(|e| read_error(&e))?;
    let text = plain_blanks(&text);
    if text.trim().is_empty() {
        return Err("the file is empty".into());
    }
    let (design, entry) = design_of(&text, catalogue)?;
    let sheet =
        Sheet::read(&text, &entry.folder, &entry.manifest.questions).map_err(|why| worksheet::on_one_line(&why))?;
    let unanswered = |a: &judge::worksheet::Answer| a.judged().is_none() && a.reason.trim().is_empty();
    if sheet.answers.iter().all(unanswered) && sheet.verdict == FreeText::default() {
        return Err("no question is answered".into());
    }
    let mut hasher = DefaultHasher::new();
    text.hash(&mut hasher);
    Ok((design, sheet, hasher.finish()))
}

/// Looks up a worksheet's design. A schema mismatch is reported ahead of the errors it would cause.
fn design_of<'a>(text: &str, catalogue: &'a Catalogue) -> Result<(usize, &'a Entry), String> {
    #[derive(Deserialize)]
    struct Head {
        design: Option<toml::Value>,
        schema: Option<toml::Value>,
    }
    if let Some(why) = judge::worksheet::no_toml(text) {
        return Err(worksheet::on_one_line(&why));
    }
    let head: Head = toml::from_str(text).map_err(|e| format!("not valid TOML: {e}"))?;
    let Some(toml::Value::String(design)) = head.design else {
        return Err("not a worksheet: it does not name a design".into());
    };
    match head.schema {
        Some(toml::Value::Integer(n)) if n == i64::from(SCHEMA) => {}
        Some(other) => {
            return Err(format!(
                "has schema = {other}, but this version reads schema {SCHEMA}; export it again from this version of the book"
            ));
        }
        None => return Err(format!("has no `schema` line; this version reads schema = {SCHEMA}")),
    }
    let known = || {
        catalogue
            .entries
            .iter()
            .map(|e| e.folder.as_str())
            .collect::<Vec<_>>()
            .join(", ")
    };
    catalogue
        .entries
        .iter()
        .enumerate()
        .find(|(_, e)| e.folder == design)
        .ok_or_else(|| format!("belongs to an unknown design, {design:?}; this version has {}", known()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_txt_suffix_does_not_change_the_label() {
        for file in ["a.b.toml", "a.b.toml.txt", "class/a.b.TOML.TXT"] {
            assert_eq!(stem(Path::new(file)), "a.b");
        }
    }
}
