//! Repeats a question's correction on the slide that asks it.
//!
//! A slide without a title shows the question itself. Most have a shorter version that shares phrases with it.

use super::{Plan, read_if_exists};
use crate::content::catalogue::MANIFESTS;
use crate::content::deck::{FILE, Kind};
use crate::support::finding::Finding;
use crate::support::markdown::line_of;
use anyhow::Result;
use serde::Deserialize;
use std::iter;
use std::path::{Path, PathBuf};
use toml::Spanned;
use workbook::worksheet::Rewording;

/// How many unchanged words on each side of a correction a slide must share with the question.
const CONTEXT_WORDS: usize = 2;

/// The parts of a deck that can quote a question, with their positions in the file.
#[derive(Deserialize)]
struct Deck {
    #[serde(default)]
    slide: Vec<Slide>,
}

#[derive(Deserialize)]
struct Slide {
    #[serde(default)]
    kind: Kind,
    question: Option<String>,
    title: Option<Spanned<String>>,
    text: Option<Spanned<String>>,
}

pub(super) fn plan(root: &Path, folder: &str, rewordings: &[Rewording], plan: &mut Plan) -> Result<()> {
    let file = PathBuf::from(format!("{MANIFESTS}/{folder}/{FILE}"));
    let Some(original) = read_if_exists(root, &file)? else {
        return Ok(());
    };
    let mut text = original.clone();
    for Rewording { id, old, new } in rewordings {
        let deck: Deck = toml::from_str(&text)?;
        let asks = |slide: &Slide| slide.kind == Kind::Predict && slide.question.as_ref() == Some(id);
        let Some(slide) = deck.slide.into_iter().find(asks) else {
            continue;
        };
        let mut spans: Vec<_> = slide.title.iter().chain(&slide.text).map(Spanned::span).collect();
        spans.sort_by_key(|span| span.start);
        let Some(line) = spans.first().map(|span| line_of(&text, span.start)) else {
            continue;
        };
        let (before, after) = changed_phrase(old, new);
        let mut is_corrected = false;
        // Later spans go first, because an edit moves everything after it.
        for span in spans.into_iter().rev() {
            if let Some(corrected) = replace_phrase(&text[span.clone()], &before, &after) {
                text.replace_range(span, &corrected);
                is_corrected = true;
            }
        }
        if !is_corrected {
            let advice = format!("this slide asks “{id}” in other words; check whether it needs the same change");
            plan.reminders.push(Finding::at(&file, line, advice));
        }
    }
    if text != original {
        plan.updates.push((file, text));
    }
    Ok(())
}

/// The words that differ, with their context, before and after the change.
fn changed_phrase(old: &str, new: &str) -> (String, String) {
    let old: Vec<_> = old.split(' ').collect();
    let new: Vec<_> = new.split(' ').collect();
    let same_start = iter::zip(&old, &new).take_while(|(a, b)| a == b).count();
    let from_end = iter::zip(old[same_start..].iter().rev(), new[same_start..].iter().rev());
    let same_end = from_end.take_while(|(a, b)| a == b).count();
    let phrase = |words: &[&str]| {
        let start = same_start.saturating_sub(CONTEXT_WORDS);
        let end = words.len() - same_end.saturating_sub(CONTEXT_WORDS);
        words[start..end].join(" ")
    };
    (phrase(&old), phrase(&new))
}

/// Replaces whole words in a quoted TOML string. `None` if they are absent, or if the new ones might need escaping.
fn replace_phrase(quoted: &str, before: &str, after: &str) -> Option<String> {
    let quote = quoted.chars().next()?;
    // A phrase that only gains words at one end would still match after it had been corrected.
    let is_done = after.contains(before) && quoted.contains(after);
    if before.is_empty() || is_done || after.contains([quote, '\\']) {
        return None;
    }
    let is_boundary = |c: char| c.is_whitespace() || c == quote;
    let (start, _) = quoted.match_indices(before).find(|&(start, _)| {
        quoted[..start].ends_with(is_boundary) && quoted[start + before.len()..].starts_with(is_boundary)
    })?;
    Some([&quoted[..start], after, &quoted[start + before.len()..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_shared_phrase_is_corrected() {
        for (old, new, slide, expected) in [
            (
                "a b c teh d e f",
                "a b c the d e f",
                "'x b c teh d e'",
                Some("'x b c the d e'"),
            ),
            ("a b b c", "a b c", "'a b b c'", Some("'a b c'")),
            ("a b drai", "a b drain", "'a b drai'", Some("'a b drain'")),
            ("a b drai", "a b drain", "'a b drains'", None),
            ("a b c", "Now a b c", "'Now a b c'", None),
            ("a b 10 c d", "a b 20 c d", "'x y 10 c d'", None),
            ("a b its", "a b it's", "'a b its'", None),
            ("a b its", "a b it's", "\"a b its\"", Some("\"a b it's\"")),
        ] {
            let (before, after) = changed_phrase(old, new);
            assert_eq!(replace_phrase(slide, &before, &after).as_deref(), expected, "{slide}");
        }
    }
}
