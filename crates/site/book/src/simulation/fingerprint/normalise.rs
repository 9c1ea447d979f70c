//! Reduces a source file to the parts that can affect a result. Rust is tokenised with `proc-macro2`.

use super::{DESIGNS, LEDGER_ENTRIES};
use crate::support::memo::Memo;
use anyhow::{Context, Result};
use cli_support::hash::fnv64;
use proc_macro2::TokenTree::{Group, Ident, Literal, Punct};
use proc_macro2::{Delimiter, Spacing, TokenTree};
use regex::Regex;
use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;
use walkdir::WalkDir;

/// The names that are reserved for `#[cfg(test)]` modules in their own file or folder.
pub(super) const TEST_MODULES: [&str; 3] = ["proptests", "test_helpers", "tests"];

static CSS_COMMENT: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"/\*(?s:.*?)\*/").expect("a valid pattern"));
/// A design's entry in the `designs` crate. It is ignored, because adding a design changes no other design's results.
pub(super) static REGISTRY_ENTRY: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"#\[cfg\(feature = "[a-z0-9-]+"\)\]\s*(pub use \w+ as \w+;|&\w+::DESIGN,)"#;
    Regex::new(pattern).expect("a valid pattern")
});

/// Hashes the names and normalised contents of the source files below `folder`, which is relative to `root`.
pub(super) fn hash_folder(root: &Path, folder: &str) -> Result<String> {
    hash_files(root, &source_files(root, folder)?)
}

/// The sorted paths of the source files below `folder`. Like `folder`, they are relative to `root`.
pub(super) fn source_files(root: &Path, folder: &str) -> Result<Vec<String>> {
    let mut names = Vec::new();
    let entries = WalkDir::new(root.join(folder)).sort_by_file_name().into_iter();
    for entry in entries.filter_entry(|entry| entry.depth() == 0 || is_source(&entry.file_name().to_string_lossy())) {
        let path = entry?.into_path();
        if path.is_file() {
            names.push(cli_support::files::with_slashes(path.strip_prefix(root)?));
        }
    }
    Ok(names)
}

/// Hashes the names and normalised contents of files.
pub(super) fn hash_files(root: &Path, names: &[String]) -> Result<String> {
    let mut listing = String::new();
    for name in names {
        writeln!(listing, "{name} {}", hash_file(root, name)?)?;
    }
    Ok(fnv64(listing.as_bytes()))
}

/// Excludes editors' temporary files, unit tests, and the labs' worker, which the book reads afresh on every build.
fn is_source(file_name: &str) -> bool {
    !file_name.starts_with('.')
        && !file_name.ends_with('~')
        && file_name != "worker.js"
        && !TEST_MODULES.contains(&file_name.trim_end_matches(".rs"))
}

/// Hashes the normalised contents of the file `name`. A file that does not parse is hashed as it is.
pub(super) fn hash_file(root: &Path, name: &str) -> Result<String> {
    static HASHES: Memo = Memo::new();
    let contents = fs::read(root.join(name)).with_context(|| format!("cannot read {name}"))?;
    Ok(HASHES.get(name, contents, |contents| {
        let Ok(text) = str::from_utf8(contents) else {
            return fnv64(contents);
        };
        let text = text.replace("\r\n", "\n");
        fnv64(normalise(name, &text).unwrap_or(text).as_bytes())
    }))
}

fn normalise(name: &str, text: &str) -> Option<String> {
    match name.rsplit('.').next()? {
        "rs" if name.strip_prefix(DESIGNS) == Some("/src/lib.rs") => rust(&REGISTRY_ENTRY.replace_all(text, "")),
        "rs" => rust(text),
        "css" => Some(
            CSS_COMMENT
                .replace_all(text, "")
                .split_whitespace()
                .collect::<Vec<_>>()
                .join(" "),
        ),
        "toml" if name.ends_with("/design.toml") => design_inputs(text),
        "toml" if name.starts_with(LEDGER_ENTRIES) => Some(text.parse::<toml::Table>().ok()?.to_string()),
        // Readers see other files, such as the example systems, with their comments.
        _ => None,
    }
}

/// The simulator reads a design's number and givens from its manifest, but none of its prose.
fn design_inputs(text: &str) -> Option<String> {
    let manifest = design_schema::manifest::Manifest::parse(text).ok()?;
    let givens: String = manifest
        .given
        .iter()
        .map(|g| format!(" {}={}{}", g.key, g.value, g.unit))
        .collect();
    Some(format!("{}{givens}", manifest.number))
}

/// The tokens of a Rust file, without comments, doc comments, trailing commas and test modules.
pub(super) fn rust(text: &str) -> Option<String> {
    let tokens: Vec<_> = text.parse::<proc_macro2::TokenStream>().ok()?.into_iter().collect();
    let mut out = String::with_capacity(text.len());
    write_tokens(&tokens, &mut out).ok()?;
    Some(out)
}

fn write_tokens(mut tokens: &[TokenTree], out: &mut String) -> std::fmt::Result {
    let mut previous = None;
    while let [token, rest @ ..] = tokens {
        if is_punct(token, '#')
            && let Some(after) = skip_ignored(rest)
        {
            tokens = after;
            continue;
        }
        match token {
            Group(group) => {
                let mut inner: Vec<_> = group.stream().into_iter().collect();
                let may_be_tuple = group.delimiter() == Delimiter::Parenthesis && !previous.is_some_and(is_callee);
                // The comma in `(x,)` is not formatting.
                if let [items @ .., last] = &inner[..]
                    && is_punct(last, ',')
                    && (!may_be_tuple || items.iter().any(|item| is_punct(item, ',')))
                {
                    inner.pop();
                }
                let (open, close) = match group.delimiter() {
                    Delimiter::Brace => ('{', '}'),
                    Delimiter::Bracket => ('[', ']'),
                    Delimiter::Parenthesis | Delimiter::None => ('(', ')'),
                };
                out.push(open);
                write_tokens(&inner, out)?;
                out.push(close);
            }
            Punct(punct) => {
                out.push(punct.as_char());
                // `a & &b` is not `a && b`.
                if punct.spacing() == Spacing::Alone && rest.first().is_some_and(|next| is_punct(next, punct.as_char()))
                {
                    out.push(' ');
                }
            }
            Ident(_) | Literal(_) => write!(out, "{token} ")?,
        }
        (previous, tokens) = (Some(token), rest);
    }
    Ok(())
}

/// Given the tokens after a `#`, skips a doc comment (which the lexer turns into an attribute) or a test module.
fn skip_ignored(tokens: &[TokenTree]) -> Option<&[TokenTree]> {
    let tokens = &tokens[usize::from(is_punct(tokens.first()?, '!'))..];
    let [Group(attribute), rest @ ..] = tokens else {
        return None;
    };
    let attribute: Vec<_> = attribute.stream().into_iter().collect();
    match (&attribute[..], rest) {
        ([Ident(name), Punct(_), Literal(_)], _) if name == "doc" => Some(rest),
        ([Ident(name), Group(condition)], [Ident(item), Ident(_), _body_or_semicolon, after @ ..])
            if name == "cfg" && item == "mod" && condition.stream().to_string() == "test" =>
        {
            Some(after)
        }
        _ => None,
    }
}

/// Whether parentheses after this token hold arguments rather than a tuple.
fn is_callee(token: &TokenTree) -> bool {
    const KEYWORDS: [&str; 10] = [
        "as", "break", "for", "if", "in", "let", "match", "mut", "return", "while",
    ];
    is_punct(token, '!') || matches!(token, Ident(name) if !KEYWORDS.iter().any(|keyword| name == keyword))
}

fn is_punct(token: &TokenTree, wanted: char) -> bool {
    matches!(token, Punct(punct) if punct.as_char() == wanted)
}
