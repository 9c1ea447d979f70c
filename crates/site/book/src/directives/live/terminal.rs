//! A live figure as `cargo learn debrief` shows it.

use super::id;
use super::words::Words;
use crate::content::catalogue::Catalogue;
use crate::directives::inline;
use crate::simulation::simulator::Simulator;
use crate::support::html::escape;
use crate::support::spoiler;

/// The figure as one line of HTML, for [`crate::directives::plain`]. The book's build checks its claims.
pub(in crate::directives) fn for_terminal(
    catalogue: &Catalogue,
    simulator: &Simulator,
    args: &str,
) -> Result<String, String> {
    let (design, name) = inline::dotted(catalogue, args)?;
    let figure = design.live.get(name)?;
    let Words { title, before, positions, answer } = Words::of(simulator, design, figure)?;
    let options = list(figure.answers.iter().map(|answer| escape(&answer.text)));
    let outcomes = list(positions.into_iter().map(|position| position.summary));
    // With nothing to predict, there is nothing to hold back.
    let results = match answer {
        Some(answer) => format!(
            "{}<p>{answer}</p>{outcomes}{}",
            spoiler::open("The answer and the results"),
            spoiler::close()
        ),
        None => outcomes,
    };
    Ok(format!(
        "<div class=\"live\" id=\"{}\"><p><b>Figure: {title}</b></p>{options}\
         <p>{before}<span data-in-book></span></p>{results}</div>",
        id(name)
    ))
}

fn list(items: impl Iterator<Item = String>) -> String {
    let items: String = items.map(|item| format!("<li>{item}</li>")).collect();
    format!("<ul>{items}</ul>")
}
