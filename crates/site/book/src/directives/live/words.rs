//! A live figure's text, with its numbers filled in. The page and the terminal show the same words.

use super::id;
use crate::content::catalogue::{Catalogue, Entry};
use crate::content::interactive::phrase;
use crate::content::live::{LiveFigure, Position};
use crate::directives::inline;
use crate::simulation::facts;
use crate::simulation::simulator::Simulator;
use crate::support::html::escape;

/// Every field is HTML.
pub(super) struct Words {
    pub title: String,
    pub before: String,
    pub positions: Vec<PositionWords>,
    /// A sentence that answers the prediction, if there is one.
    pub answer: Option<String>,
}

pub(super) struct PositionWords {
    pub caption: String,
    pub outcomes: Vec<String>,
    /// Its label, outcomes and caption, as a paragraph that needs no picture.
    pub summary: String,
}

impl Words {
    pub(super) fn of(simulator: &Simulator, design: &Entry, figure: &LiveFigure) -> Result<Self, String> {
        let positions = figure.positions.iter().map(|position| {
            PositionWords::of(simulator, design, figure, position).map_err(|e| format!("“{}”: {e}", position.label))
        });
        let correct = figure.answers.iter().find(|answer| answer.correct);
        Ok(Self {
            title: phrase::html(&figure.title)?,
            before: phrase::html(&figure.before)?,
            positions: positions.collect::<Result<_, _>>()?,
            answer: correct.map(|answer| format!("The answer is “{}”.", escape(&answer.text))),
        })
    }
}

impl PositionWords {
    fn of(simulator: &Simulator, design: &Entry, figure: &LiveFigure, position: &Position) -> Result<Self, String> {
        let mut outcomes = Vec::new();
        let mut summary = format!("<b>{}.</b>", phrase::html(&position.label)?);
        for (side, outcome) in position.outcomes.iter().enumerate() {
            let text = phrase::html_with(&outcome.text, &mut |key| {
                let results = simulator.lab_results(design, &figure.settings(position, side, ""))?;
                Ok(escape(&facts::pick(&results, key, "the lab")?.text))
            })?;
            summary += &match figure.sides.get(side) {
                Some(side) => format!(" {}: {text}.", escape(&side.label)),
                None => format!(" {text}."),
            };
            outcomes.push(text);
        }
        let caption = phrase::html(&position.caption)?;
        Ok(Self { summary: format!("{summary} {caption}"), caption, outcomes })
    }
}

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
