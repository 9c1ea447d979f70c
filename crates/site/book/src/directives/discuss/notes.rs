//! `{{discussion NN}}`: includes a Discuss page in the teaching notes, with nothing folded.

use super::debate::Ballot;
use super::outline::{Kind, apply, blocks, replace};
use super::{ANSWER, Cx, LocatedError, Tab, directive};
use crate::support::html::escape;
use crate::support::markdown;
use pulldown_cmark::HeadingLevel;
use regex::Regex;
use std::path::Path;
use std::sync::LazyLock;

pub(super) static EXPLICIT_ID: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"\s*\{#[\w-]+\}").expect("the pattern is valid"));

pub(super) fn include(cx: &Cx<'_>, text: &str) -> Result<String, LocatedError> {
    let mut changes = Vec::new();
    for block in blocks(text) {
        let Some(number) = directive(block.source(text), "discussion") else {
            continue;
        };
        let at = block.range.start;
        let design = cx.catalogue.design(number).map_err(|what| (at, what))?;
        let file = format!("designs/{}/{}", design.manifest.folder(), Tab::Discuss.file());
        let index = cx.site.find(Path::new(&file));
        let index = index.ok_or_else(|| (at, format!("{file} is not listed in SUMMARY.md")))?;
        let discussion = unfolded(&cx.texts[index].replace("\r\n", "\n"), markdown::line_of(text, at));
        changes.push(replace(text, block.range, &discussion));
    }
    Ok(apply(text, changes))
}

/// The page as plain subsections. Errors in it are reported at `line`.
fn unfolded(text: &str, line: usize) -> String {
    let mut out = String::new();
    for block in blocks(text) {
        let source = EXPLICIT_ID.replace_all(block.source(text), "");
        let shown = match (&block.kind, directive(&source, "vote"), source.strip_prefix(ANSWER)) {
            (Kind::Heading(HeadingLevel::H1), ..) => continue,
            _ if directive(&source, "reveals").is_some() => continue,
            (Kind::Heading(_), ..) => format!("#{source}"),
            (_, Some(args), _) => {
                let question = Ballot::parse(args).map_or("Vote again.", |ballot| ballot.question);
                format!("*{}*", escape(question))
            }
            (.., Some(answer)) => format!("**Our answer.**{answer}"),
            _ => source.to_string(),
        };
        out.push_str(&format!("{}{shown}\n\n", markdown::line_mark(line)));
    }
    out
}
