//! A prose linter: flags the retired terms in `data/retired-terms.toml` wherever readers would see them.

use super::{slash_path, walk};
use crate::support::data;
use crate::support::finding::{Finding, Findings};
use crate::support::markdown::line_of;
use anyhow::Result;
use regex::Regex;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::Path;
use std::sync::LazyLock;

const FILE: &str = "retired-terms.toml";

/// Text that is not prose: inline code, link targets, anchors, format arguments, and directives up to their quoted
/// words.
static NOT_PROSE: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"`[^`\n]*`|\]\([^)\n]*\)|\{\{[^"}\n]*|\{#?[\w-]+[:}]"#).expect("a valid pattern"));

/// In TOML: a comment or a string.
static TOML_TOKEN: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"#.*|"""(?s:.*?)"""|"(?:[^"\\\n]|\\.)*""#).expect("a valid pattern"));

/// In Rust: a comment, a character or a string.
static RUST_TOKEN: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r##"//.*|'(?:[^'\\]|\\.)'|r#"(?s:.*?)"#|"(?s:[^"\\]|\\.)*""##).expect("a valid pattern")
});

/// In JavaScript: a comment, a string, or a template on one line.
static SCRIPT_TOKEN: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"//.*|/\*(?s:.*?)\*/|'(?:[^'\\\n]|\\.)*'|`[^`\n]*`").expect("a valid pattern"));

#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Config {
    /// Folders in which pages, comments and strings are all written for readers.
    prose: Vec<String>,
    /// Folders in which readers see only the strings.
    code: Vec<String>,
    /// Files and folders to leave out.
    skip: Vec<String>,
    /// Each retired term as a regular expression, and what to write instead.
    terms: BTreeMap<String, String>,
}

pub(super) fn check(root: &Path, all: &mut Findings) -> Result<()> {
    let parse = |text: &str| toml::from_str(text).map_err(|e| Finding::in_toml(FILE, text, &e).into());
    let config: Config = data::load(root, FILE, parse)?;
    let mut terms = Vec::new();
    for (pattern, instead) in &config.terms {
        // A phrase may be wrapped across lines.
        terms.push((
            Regex::new(&format!(r"(?i)\b(?:{})\b", pattern.replace(' ', r"\s+")))?,
            instead,
        ));
    }
    let folders = config.prose.iter().map(|folder| (folder, true));
    for (folder, with_comments) in folders.chain(config.code.iter().map(|folder| (folder, false))) {
        let mut files = Vec::new();
        // A course copy has no solutions/.
        if root.join(folder).is_dir() {
            walk(&root.join(folder), &mut |file| files.push(file.to_path_buf()))?;
        }
        for file in files {
            let name = slash_path(file.strip_prefix(root)?);
            if config.skip.iter().any(|skipped| name.starts_with(skipped)) {
                continue;
            }
            let Ok(text) = std::fs::read_to_string(&file) else {
                continue;
            };
            for passage in passages(&name, &text, with_comments) {
                for (term, instead) in &terms {
                    for found in uses(term, &text[passage.clone()]) {
                        let found = passage.start + found.start..passage.start + found.end;
                        let what = format!("“{}” is a retired term; write {instead}", &text[found.clone()]);
                        all.push(Finding::at(&name, line_of(&text, found.start), what));
                    }
                }
            }
        }
    }
    Ok(())
}

/// The parts of a file that readers see.
fn passages(name: &str, text: &str, with_comments: bool) -> Vec<Range<usize>> {
    let (token, end) = match name.trim_end_matches(".in").rsplit('.').next() {
        Some("md" | "html" | "hbs") => return std::iter::once(0..text.len()).collect(),
        Some("toml") => (&TOML_TOKEN, None),
        Some("rs") => (&RUST_TOKEN, text.find("#[cfg(test)]\nmod tests {")),
        Some("js") => (&SCRIPT_TOKEN, None),
        _ => return Vec::new(),
    };
    let tokens = token.find_iter(&text[..end.unwrap_or(text.len())]);
    let visible = tokens.filter_map(|token| match token.as_str().starts_with(['/', '#']) {
        true => with_comments.then(|| token.range()),
        // A string of one word is usually a key.
        false => token.as_str().contains(' ').then(|| token.start() + 1..token.end() - 1),
    });
    visible.collect()
}

/// Where a term is used as a word, rather than in code or as the name of a lab parameter (`patience=120`).
fn uses<'a>(term: &'a Regex, passage: &'a str) -> impl Iterator<Item = Range<usize>> + 'a {
    term.find_iter(passage).map(|found| found.range()).filter(|found| {
        let is_key = passage[found.end..].starts_with('=') || passage[..found.start].ends_with(['=', '.']);
        !is_key
            && !NOT_PROSE
                .find_iter(passage)
                .any(|code| code.range().contains(&found.start))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Lints one file, and returns the line of each finding.
    fn flagged(name: &str, text: &str) -> Vec<usize> {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join(name);
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(file, text).unwrap();
        let config = "prose = ['src']\ncode = ['crates']\nskip = ['src/errata.md']\n\
                      [terms]\npatience = 'timeout'\n'under way' = 'in flight'\n";
        std::fs::write(folder.path().join(FILE), config).unwrap();
        let mut all = Findings::default();
        check(folder.path(), &mut all).unwrap();
        all.iter().map(|finding| finding.line.unwrap()).collect()
    }

    #[test]
    fn flags_prose_in_any_case_and_across_lines() {
        let page = "Patience is 1 s.\nTen are under\nway.\n{{fact 05.x 1..2 \"no patience\"}}\nimpatience\n";
        assert_eq!(flagged("src/a.md", page), [1, 4, 2]);
        assert_eq!(flagged("src/errata.md", page), [0; 0]);
    }

    #[test]
    fn ignores_keys_code_and_anchors() {
        let page = "## Timeouts {#patience}\n`patience`, patience=2, [a](b.md#patience), {{given 05.patience}}\n";
        assert_eq!(flagged("src/a.md", page), [0; 0]);
        let manifest = "key = \"patience\"\nwhat = \"Their patience.\"\n";
        assert_eq!(flagged("src/design.toml", manifest), [2]);
    }

    #[test]
    fn reads_comments_only_in_prose_folders() {
        let source = "// no patience\nlet patience = '\"';\nformat!(\"after {patience} s\");\nsay(\"5 under way\");\n";
        assert_eq!(flagged("src/a.rs", source), [1, 4]);
        assert_eq!(flagged("crates/a.rs", source), [4]);
        assert_eq!(flagged("crates/a.js", "// no patience\nsay(`${n} under way`);\n"), [2]);
    }
}
