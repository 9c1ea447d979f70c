//! Turns the book's Markdown into text that stands alone: Markdown for a README, or a page for `cargo learn`.

pub(super) mod blocks;
mod formula;
mod page;
#[cfg(test)]
mod tests;

pub(crate) use page::Generator;

use super::blocks::{NARROW, WIDE};
use super::inline;
use super::scan::{self, Kind, LocatedError};
use crate::content::catalogue::Catalogue;
use crate::simulation::simulator::Simulator;
use crate::support::html;
use crate::support::spoiler::NOT_IN_BOOKLET;
use regex::Regex;
use std::sync::LazyLock;

/// A link to another page or anchor of the book. Web addresses have a colon.
static LOCAL_LINK: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\[([^\]]*)\]\([^:)]*\)").expect("a valid pattern"));

/// Fills in the numbers and citations, and describes figures in words. Any other directive is an error.
///
/// # Errors
/// Returns the first error, with its offset in `text`.
pub(crate) fn expand(catalogue: &Catalogue, simulator: &Simulator, text: &str) -> Result<String, LocatedError> {
    let out = scan::replace(text, |item| replacement(catalogue, simulator, &item.kind))?;
    let out = NOT_IN_BOOKLET.replace_all(&out, "$1");
    // The book escapes dollar signs only because of its formulas.
    Ok(LOCAL_LINK.replace_all(&out, "$1").replace("\\$", "$"))
}

fn replacement(catalogue: &Catalogue, simulator: &Simulator, kind: &Kind) -> Result<String, String> {
    match kind {
        Kind::Directive { name: "given", args } => {
            let (design, key) = inline::dotted(catalogue, args)?;
            Ok(inline::given_text(inline::find_given(design, key)?))
        }
        Kind::Directive { name: "fact", args } => inline::fact_text(catalogue, simulator, args),
        Kind::Directive { name: "figure", args } => {
            let (_, description) = describe_figure(catalogue, simulator, args.split(' ').next().unwrap_or_default())?;
            Ok(format!("**Diagram.** {description}"))
        }
        Kind::Directive { name, .. } => Err(format!(
            "{{{{{name}}}}} has no text form, and this passage is also read outside the book; move the directive, or \
             add a text form in crates/site/book/src/directives/plain.rs"
        )),
        Kind::Citation(cites) => {
            let sources = cites.iter().map(|(key, place)| {
                let comma = if place.is_empty() { "" } else { ", " };
                Ok(format!("{}{comma}{place}", catalogue.sources.get(key)?.short()))
            });
            Ok(format!("({})", sources.collect::<Result<Vec<_>, String>>()?.join("; ")))
        }
    }
}

/// A figure's title and alt text.
fn describe_figure(catalogue: &Catalogue, simulator: &Simulator, name: &str) -> Result<(String, String), String> {
    let widths = [WIDE, NARROW];
    let [figure, _] = if let Some(key) = name.strip_prefix("blocks.") {
        catalogue.block_pictures.draw_for_block(key, widths)?
    } else {
        let (design, key) = inline::dotted(catalogue, name)?;
        // Drawing is slow, and only needed if the simulator supplies the words.
        if let Some((title, alt_text)) = design.pictures.title(key).zip(design.pictures.alt_text(key)) {
            return Ok((title.into(), alt_text.into()));
        }
        let drawn = design
            .pictures
            .draw(&(simulator, design), &design.number(), key, widths);
        drawn.unwrap_or_else(|| simulator.figure(design, key, widths))?
    };
    let text_before = |end_tag: &str| Some(html::decode(figure.svg.split_once(end_tag)?.0.rsplit_once('>')?.1));
    let words = text_before("</title>").zip(text_before("</desc>"));
    words.ok_or_else(|| format!("figure {name} needs a title and alt text"))
}
