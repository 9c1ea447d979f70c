//! A live figure as `cargo learn debrief` shows it.

use super::id;
use super::words::Words;
use crate::content::catalogue::Catalogue;
use crate::directives::inline;
use crate::simulation::simulator::Simulator;

/// The figure as one line of HTML, for [`crate::directives::plain`]. The book's build checks its claims.
pub(in crate::directives) fn for_terminal(
    catalogue: &Catalogue,
    simulator: &Simulator,
    args: &str,
) -> Result<String, String> {
    let (design, name) = inline::dotted(catalogue, args)?;
    let Words { title, before, positions, answer } = Words::of(simulator, design, design.live.get(name)?)?;
    let items: String = positions
        .iter()
        .map(|position| format!("<li>{}</li>", position.summary))
        .collect();
    Ok(format!(
        "<div class=\"live\" id=\"{}\"><p><b>Figure: {title}</b> {before}</p><ul>{items}</ul>\
         <p>{}<span data-in-book></span></p></div>",
        id(name),
        answer.unwrap_or_default()
    ))
}
