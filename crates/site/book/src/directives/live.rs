//! `{{live 04.retries}}`: a figure that replays recorded runs.
//!
//! The markup is the figure in words, which is complete without scripts. `theme/js/live/` builds the player from the
//! embedded data.

mod checks;
mod clock;
mod narration;
mod quantities;
mod system;
mod terminal;
mod words;

pub(super) use terminal::for_terminal;

use super::blocks::{self, NARROW, WIDE};
use super::{Cx, Page, inline};
use crate::content::catalogue::Entry;
use crate::content::interactive::phrase;
use crate::content::live::{Drawing, FILE, LiveFigure, Position};
use crate::content::pictures::{Lab, named};
use crate::support::html::{decode, escape, json_script};
use serde_json::{Value, json};
use words::Words;

pub(super) fn render(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (design, name) = inline::dotted(cx.catalogue, args)?;
    let figure = design.live.get(name)?;
    if !page.allows_spoilers(cx) {
        return Err("a live figure would give the answer away here; move it to the essay".into());
    }
    html(cx, page, design, name, figure).map_err(|e| format!("{FILE} of design {}, “{name}”: {e}", design.number()))
}

/// The data of the figure's opening position alone, which is enough to draw a still.
pub(super) fn still_data(cx: &Cx<'_>, args: &str) -> Result<Value, String> {
    let (design, name) = inline::dotted(cx.catalogue, args)?;
    let figure = design.live.get(name)?;
    let mut data = data(cx, design, figure, &Words::of(cx.simulator, design, figure)?)?;
    data["positions"] = json!([data["positions"][figure.opens_on()].take()]);
    data["opensOn"] = json!(0);
    data["answers"] = json!([]);
    Ok(data)
}

/// The figure's anchor.
fn id(name: &str) -> String {
    format!("figure-{name}")
}

fn html(cx: &Cx<'_>, page: &Page, design: &Entry, name: &str, figure: &LiveFigure) -> Result<String, String> {
    let id = id(name);
    let words = Words::of(cx.simulator, design, figure)?;
    checks::answer(cx.simulator, design, figure)?;
    let mut items = String::new();
    for (index, (position, said)) in figure.positions.iter().zip(&words.positions).enumerate() {
        checks::claims(cx.simulator, design, figure, position)?;
        let settings = figure.settings(position, 0, "");
        let link = inline::link_to_run(
            cx,
            page,
            &design.number(),
            &settings,
            "Open this run in the lab",
            "Open in the lab".into(),
        );
        let chart = match figure.drawing {
            Drawing::Chart => chart(cx, design, figure, position, &said.caption, &format!("{id}-{index}"))?,
            Drawing::System | Drawing::Queue | Drawing::Grid => String::new(),
        };
        items += &format!(
            "<div class=\"live-position\"><p>{} <span class=\"figure-run\">{link}</span></p>{chart}</div>",
            said.summary
        );
    }
    let guide = match &figure.guide {
        Some(text) => format!("<p class=\"live-guide\">{}</p>", phrase::html(text)?),
        None => String::new(),
    };
    Ok(format!(
        "<figure class=\"live\" id=\"{id}\" data-drawing=\"{}\" aria-labelledby=\"{id}-title\">\
         <figcaption><span class=\"live-title\" id=\"{id}-title\">{}</span></figcaption>{guide}\
         <details class=\"live-text\" open><summary class=\"needs-script\">Show every result as text</summary>\
         {}<p>{}</p><div class=\"live-positions\">{items}</div>{}</details>\
         <script type=\"application/json\">{}</script></figure>",
        figure.drawing.word(),
        words.title,
        options(figure),
        words.before,
        words
            .answer
            .as_ref()
            .map_or_else(String::new, |answer| format!("<p>{answer}</p>")),
        json_script(&data(cx, design, figure, &words)?),
    ))
}

/// The prediction's answers, for a reader who has no buttons.
fn options(figure: &LiveFigure) -> String {
    let answers: Vec<_> = figure
        .answers
        .iter()
        .map(|answer| format!("“{}”", escape(&answer.text)))
        .collect();
    match answers.split_last() {
        Some((last, others)) => format!("<p>Predict: {} or {last}.</p>", others.join(", ")),
        None => String::new(),
    }
}

/// Draws a position's chart. `caption` is HTML.
fn chart(
    cx: &Cx<'_>,
    design: &Entry,
    figure: &LiveFigure,
    position: &Position,
    caption: &str,
    id: &str,
) -> Result<String, String> {
    let arguments = figure.settings(position, 0, "") + &figure.chart_options();
    let [wide, narrow] = (cx.simulator, design).figure(&figure.plot, [WIDE, NARROW], &arguments)?;
    let (title, description) = (format!("{}: {}", figure.control, position.label), decode(caption));
    let about = (id, title.as_str(), Some(description.as_str()));
    let [wide_svg, narrow_svg] =
        [(&wide, WIDE), (&narrow, NARROW)].map(|(drawn, width)| named(&drawn.svg, about, width));
    Ok(blocks::drawing(
        id,
        &wide_svg,
        &narrow_svg,
        "",
        &blocks::as_table(&wide),
    ))
}

/// Makes each frame and machine in a grid's changes relative to the previous change's, which compresses far better.
fn with_relative_changes(mut recording: Value) -> Value {
    let mut previous = [0, 0];
    for change in recording
        .get_mut("changes")
        .and_then(Value::as_array_mut)
        .into_iter()
        .flatten()
    {
        for (field, previous) in previous.iter_mut().enumerate() {
            let absolute = change[field].as_i64().unwrap_or_default();
            change[field] = json!(absolute - *previous);
            *previous = absolute;
        }
    }
    recording
}

/// What the page's script needs, as `theme/js/live/types.d.ts` describes it.
fn data(cx: &Cx<'_>, design: &Entry, figure: &LiveFigure, words: &Words) -> Result<Value, String> {
    let system = system::Embedded::of(cx.simulator, design, figure)?;
    let mut positions = Vec::new();
    for (index, (position, said)) in figure.positions.iter().zip(&words.positions).enumerate() {
        let mut runs = Vec::new();
        for (side, (outcome, text)) in position.outcomes.iter().zip(&said.outcomes).enumerate() {
            let record = |until| {
                let recording = cx
                    .simulator
                    .recording(design, until, &figure.settings(position, side, ""))?;
                checks::recording(figure, &recording).map(|()| with_relative_changes(recording))
            };
            let recording = match &system {
                Some(system) => Some(system.recordings[index].clone()),
                None => figure.time.map(|time| record(time.until)).transpose()?,
            };
            runs.push(json!({ "outcome": text, "isGood": outcome.good, "recording": recording }));
        }
        positions.push(json!({
            "label": position.label,
            "caption": said.caption,
            "price": said.price,
            "isBaseline": position.baseline,
            "still": figure.still(position),
            "runs": runs,
        }));
    }
    let mut answers = Vec::new();
    for answer in &figure.answers {
        answers.push(json!({ "text": answer.text, "isCorrect": answer.correct, "shows": figure.shown_by(answer)? }));
    }
    Ok(json!({
        "drawing": figure.drawing.word(),
        "control": figure.control,
        "before": words.before,
        "time": figure.time,
        "system": system.map(|system| system.shared),
        "plot": figure.plot,
        "legend": figure.legend,
        "sides": figure.sides.iter().map(|side| &side.label).collect::<Vec<_>>(),
        "positions": positions,
        "opensOn": figure.opens_on(),
        "answers": answers,
    }))
}
