//! `{{gallery}}`: a card for each primer, with its picture and the question that it answers.

use super::{about, inline_svg, toy};
use crate::content::interactive::{Card, CardPicture};
use crate::directives::{Cx, Page, blocks};
use crate::support::html::escape;
use diagrams::Screen;
use diagrams::timeline::Switch;
use regex::Regex;
use std::sync::LazyLock;

/// A figure's class, view box and shapes.
static FIGURE: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"(?s)<svg class="([^"]+)"[^>]*?(viewBox="[^"]+").*?</desc>(.*?)</svg>"#).expect("a valid pattern")
});
/// What only a script would use.
static SCRIPT_DATA: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r#"(?s)<g data-during.*?</g>| data-\w+="[^"]*""#).expect("a valid pattern"));

pub(in crate::directives) fn render(cx: &Cx<'_>, page: &Page) -> Result<String, String> {
    let slugs = cx
        .site
        .pages
        .iter()
        .filter_map(|primer| primer.html.strip_prefix("blocks/")?.strip_suffix(".html"));
    let mut cards = String::new();
    for slug in slugs {
        cards += &cx.catalogue.interactive.gallery.with(slug, |card| {
            Ok(format!(
                "<li>{} <p>{}</p> {}</li> ",
                page.primer_link(cx, slug),
                escape(&card.question),
                thumbnail(cx, card)?
            ))
        })?;
    }
    Ok(format!("<ul class=\"primer-gallery\">{cards}</ul>"))
}

fn thumbnail(cx: &Cx<'_>, card: &Card) -> Result<String, String> {
    let (catalogue, about) = (cx.catalogue, about("thumbnail", &card.question, &card.question)?);
    let figure = match &card.picture {
        CardPicture::Curve(name) => catalogue.interactive.curves.with(name, |curve| {
            let sampled = curve.sample(catalogue.model(&curve.model)?)?;
            Ok(sampled.plot()?.draw(&about, Screen::Wide)?.0)
        })?,
        CardPicture::Timeline(name) => catalogue
            .interactive
            .timelines
            .with(name, |timeline| Ok(timeline.draw(&about, Switch::Off, Screen::Wide)?.0))?,
        CardPicture::Toy(name) => toy(cx, name)?,
        CardPicture::Diagram(name) => {
            let [_, narrow] = catalogue
                .block_pictures
                .draw_for_block(name, [blocks::WIDE, blocks::NARROW])?;
            narrow.svg
        }
    };
    let (_, [class, view_box, shapes]) = FIGURE
        .captures(&figure)
        .ok_or("its picture is not an SVG figure")?
        .extract();
    // The label is the EPUB's alt text. On the web, the card's own text says the same.
    Ok(format!(
        "<svg class=\"{class}\" {view_box} aria-hidden=\"true\" aria-label=\"{}\">{}</svg>",
        escape(&card.question),
        inline_svg(&SCRIPT_DATA.replace_all(shapes, ""))
    ))
}
