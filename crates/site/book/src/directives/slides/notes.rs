//! Shows a deck in the teaching notes: `{{day 04}}` links to its slides, and `{{notes 04}}` lists its cues.

use super::{Cx, Page, build};
use crate::content::deck::Kind;
use crate::directives::discuss::prompts::PROMPT_MINUTES;
use crate::support::html::escape;
use slide_manifest::Phase;

/// Links to a deck or an agenda, if the book has a page of slides. `rest` continues the URL.
pub(in crate::directives) fn link(cx: &Cx<'_>, page: &Page, show: &str, rest: &str, html: &str) -> String {
    match cx.site.pages.iter().find(|page| page.slides) {
        Some(slides) => format!(
            "<a href=\"{}?deck={}{}\">{html}</a>",
            page.href(slides),
            escape(show),
            escape(rest)
        ),
        None => html.into(),
    }
}

pub(in crate::directives) fn summary(cx: &Cx<'_>, page: &Page, name: &str) -> Result<String, String> {
    let deck = cx.catalogue.deck(name)?;
    let exercise = match cx.catalogue.design(name) {
        Ok(design) if deck.slides.iter().any(|slide| slide.kind == Kind::Exercise) => {
            format!(
                " The class does the exercise’s <em>{}</em> step.",
                design.manifest.day_step.word()
            )
        }
        _ => String::new(),
    };
    Ok(format!(
        "<p>{}, or {}. They take an estimated {} minutes, plus time for questions and {PROMPT_MINUTES} minutes for each optional prompt.{exercise}</p>",
        link(cx, page, name, "", "Present the slides"),
        link(cx, page, name, "&view=print", "read and print them with their notes"),
        deck.minutes()
    ))
}

pub(in crate::directives) fn list(cx: &Cx<'_>, page: &mut Page, name: &str) -> Result<String, String> {
    if !page.allows_spoilers(cx) {
        return Err("{{notes}} gives away answers; move it to the design's facilitate.md".into());
    }
    if let Some((deck, _)) = name.split_once('/') {
        return single(cx, page, deck, name);
    }
    let (mut items, mut minute) = (String::new(), 0);
    for slide in build(cx, page, name)?.iter().filter(|slide| !slide.optional) {
        // The other slides have the same note in every deck.
        if slide.kind != Kind::Intervals && slide.phase.is_none_or(|phase| phase == Phase::Vote) {
            let title = link(cx, page, name, &format!("&slide={}", slide.id), &escape(&slide.title));
            items += &format!("<dt>Minute {minute}: {title}</dt><dd>{}</dd>", slide.note);
        }
        minute += slide.minutes;
    }
    Ok(format!("<dl class=\"cues\">{items}</dl>"))
}

/// One slide's title, text and note.
fn single(cx: &Cx<'_>, page: &mut Page, deck: &str, id: &str) -> Result<String, String> {
    let slides = build(cx, page, deck)?;
    let slide = slides.iter().find(|slide| slide.id == id).ok_or_else(|| {
        let known = cli_support::suggest::available(id, slides.iter().map(|slide| slide.id.as_str()));
        format!("there is no slide “{id}”; {known}")
    })?;
    Ok(format!(
        "<dl class=\"cues\"><dt>{}</dt><dd>{}{}</dd></dl>",
        slide.heading, slide.body, slide.note
    ))
}
