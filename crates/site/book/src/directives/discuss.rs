//! Lays out a Discuss page, and repeats it with its answers in the teaching notes.
//!
//! Answers and the debate become spoiler sections before directives are expanded. Prompts are laid out afterwards.

mod debate;
pub(super) mod excerpts;
mod notes;
mod outline;
pub(super) mod prompts;
pub(super) mod reveals;
#[cfg(test)]
mod tests;

use super::scan::LocatedError;
use super::site::Tab;
use super::{Cx, Page};
use crate::support::markdown;
use outline::{Kind, apply, blocks, insert, replace};

/// The id of the heading above the variations.
const VARIATIONS: &str = "change-one-thing";

/// How an answer begins.
const ANSWER: &str = "Answer:";

/// The labels of the sections that follow the debate's first and second votes.
pub(super) const CASES: &str = "The case for each side";
pub(super) const OUTCOME: &str = "What real teams did, and where we stand";

const END_SPOILER: &str = "{{end spoiler}}\n\n";

/// Rewrites the discussion markup in a page's source as ordinary directives and HTML.
pub(super) fn prepare(cx: &Cx<'_>, page: &Page, text: &str) -> Result<String, LocatedError> {
    match &cx.site.pages[page.index()].design {
        Some((_, Tab::Discuss)) => fold(text),
        Some((_, Tab::Facilitate)) => notes::include(cx, text),
        _ => Ok(text.into()),
    }
}

/// Puts a Discuss page's answers, and the stages of its debate, in spoiler sections.
pub(super) fn fold(text: &str) -> Result<String, LocatedError> {
    Ok(fold_answers(&debate::lay_out(text)?))
}

/// The arguments of a block that consists of the directive `name`.
fn directive<'a>(source: &'a str, name: &str) -> Option<&'a str> {
    let (found, args) = source.strip_prefix("{{")?.strip_suffix("}}")?.split_once(' ')?;
    (found == name).then_some(args.trim())
}

/// Folds each answer, up to the next heading, debate or variation.
fn fold_answers(text: &str) -> String {
    let variations = markdown::section(text, VARIATIONS).map_or(text.len(), |(at, _)| at);
    let (mut changes, mut in_answer) = (Vec::new(), false);
    for block in blocks(text) {
        let (start, source) = (block.range.start, block.source(text));
        let answer = source.strip_prefix(ANSWER);
        let is_boundary = matches!(block.kind, Kind::Heading(_))
            || source.starts_with(debate::START)
            || (start > variations && block.lead(text).is_some());
        if in_answer && (is_boundary || answer.is_some()) {
            changes.push(insert(text, start, END_SPOILER));
            in_answer = false;
        }
        if let Some(answer) = answer {
            let label = start..start + source.len() - answer.trim_start().len();
            changes.push(replace(text, label, "{{spoiler Our answer}}\n\n"));
            in_answer = true;
        }
    }
    if in_answer {
        changes.push(insert(text, text.len(), END_SPOILER));
    }
    apply(text, changes)
}
