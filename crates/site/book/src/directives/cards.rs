//! Renders `{{cards}}`: a card for each design, with its diagram, question, origin and duration.

use super::{Cx, Page, blocks};
use crate::content::catalogue::Entry;
use crate::content::short_version::ShortVersion;
use crate::support::html::{escape, json_script, one_line};
use crate::support::time::duration;

/// Every design's card.
pub(super) fn cards(cx: &Cx<'_>, page: &Page) -> Result<String, String> {
    let designs = cx.catalogue.designs.iter();
    let items: String = designs.map(|design| card(cx, page, design)).collect::<Result<_, _>>()?;
    Ok(format!(
        "<ol class=\"design-cards\">{items}</ol>\
         <p class=\"map-note\">Times are for self-study. Every brief also leads to the whole design, which takes about two hours.</p>"
    ))
}

fn card(cx: &Cx<'_>, page: &Page, design: &Entry) -> Result<String, String> {
    let whole = duration(design.manifest.self_study_minutes);
    let (query, time, attribute) = match ShortVersion::of(design) {
        Some(short) => (
            "?short",
            format!("Short: {}", duration(short.minutes())),
            format!(" data-whole-time=\"{whole}\""),
        ),
        None => ("", whole, String::new()),
    };
    let heading = format!("<h3>{}</h3>", blocks::title(cx, page, design, query));
    Ok(format!(
        "<li {}{attribute}>{}</li>",
        blocks::progress_attributes(design),
        contents(cx, design, None, &heading, cx.catalogue.question(design), &time)?
    ))
}

/// What `theme/js/essay-cards.js` draws in place of a card's diagram.
pub(super) struct Still {
    /// The name of the directive that it comes from.
    pub kind: &'static str,
    pub data: serde_json::Value,
}

/// The inside of a design's card, or of its essay's. Only `heading` is HTML.
pub(super) fn contents(
    cx: &Cx<'_>,
    design: &Entry,
    still: Option<Still>,
    heading: &str,
    text: &str,
    time: &str,
) -> Result<String, String> {
    let mut origin = String::new();
    if let Some(card) = cx.catalogue.cards.get(&design.number()) {
        let source = cx.catalogue.sources.get(&card.source);
        source.map_err(|e| format!("{}, design {}: {e}", crate::content::cards::FILE, design.number()))?;
        origin = format!("Based on <b>{}</b>", escape(&card.based_on));
    }
    let (attribute, script) = still.map_or_else(Default::default, |Still { kind, data }| {
        let script = format!("<script type=\"application/json\">{}</script>", json_script(&data));
        (format!(" data-still=\"{kind}\""), script)
    });
    Ok(format!(
        "<div class=\"card-diagram\"{attribute}>{}{script}</div>{heading}<p>{}</p>\
         <p class=\"card-facts\"><span>{origin}</span> <span>{}</span></p>",
        one_line(&design.miniature()?),
        escape(text),
        escape(time),
    ))
}

#[cfg(test)]
mod tests {
    use super::super::tests::{book_of, catalogue};
    use super::*;
    use crate::content::cards::Card;

    fn front_page(card: Option<Card>) -> Result<String, String> {
        let mut catalogue = catalogue();
        catalogue.cards.extend(card.map(|card| ("02".into(), card)));
        let pages = [
            ("front.md", "# Front\n\n{{cards}}\n"),
            ("designs/02-fixture-search/README.md", "# Search\n"),
        ];
        book_of(&catalogue, &pages)
    }

    fn citing(source: &str) -> Card {
        Card { question: "Is p99 < 1 s?".into(), based_on: "R&D".into(), source: source.into() }
    }

    #[test]
    fn a_card_links_to_its_design_and_escapes_its_text() {
        let html = front_page(Some(citing("dean2013"))).unwrap();
        for expected in [
            "<li data-design=\"02\" data-steps=\"predict operate attack\">",
            "<a href=\"designs/02-fixture-search/index.html\">",
            "<p>Is p99 &lt; 1 s?</p>",
            "<span>Based on <b>R&amp;D</b></span>",
        ] {
            assert!(html.contains(expected), "{expected} in {html}");
        }
    }

    #[test]
    fn a_design_without_a_card_shows_its_subtitle() {
        let subtitle = escape(&catalogue().designs[0].manifest.summary);
        assert!(front_page(None).unwrap().contains(&subtitle));
    }

    #[test]
    fn an_unknown_source_fails_the_build() {
        let error = front_page(Some(citing("dean2031"))).unwrap_err();
        assert!(
            error.contains("cards.toml, design 02: ") && error.contains("dean2031"),
            "{error}"
        );
    }
}
