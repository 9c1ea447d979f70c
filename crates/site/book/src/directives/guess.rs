//! Renders `{{guess R1}}`: a reality check's questions as blanks, which `theme/js/reality/` turns into a form.

use super::{Cx, Page, outcomes, reality};
use crate::support::html::{escape, json_script};
use serde::Serialize;

/// Something for the reader to predict.
#[derive(Serialize)]
pub(super) struct Question {
    /// The key of the reader's stored answer.
    pub id: String,
    /// What is asked, as HTML.
    #[serde(skip)]
    pub label: String,
    /// What the answer is marked against.
    #[serde(flatten)]
    pub measured: Measured,
}

/// A question's result.
#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum Measured {
    /// The reader gives an interval.
    Quantity { value: f64, unit: String },
    /// The reader picks one of the choices.
    Outcome { outcome: String, choices: Vec<String> },
}

/// Renders the questions, and opens the gate that hides the rest of the page. The page's frame closes it.
pub(super) fn guess(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let mut words = args.split_whitespace();
    let check = words.next().unwrap_or_default();
    let names: Vec<&str> = words.collect();
    let questions = match outcomes::report(cx, check) {
        Some(report) => outcomes::questions(cx, page, report, &names)?,
        None => reality::questions(cx, check, &names)?,
    };
    for (index, Question { id, .. }) in questions.iter().enumerate() {
        if questions[..index].iter().any(|earlier| earlier.id == *id) {
            return Err(format!("“{id}” is asked twice; remove one"));
        }
    }
    let caption = match &questions.first().ok_or("the report has nothing to predict")?.measured {
        Measured::Quantity { .. } => {
            "For each quantity, give an interval that you are 90% sure contains the result".into()
        }
        Measured::Outcome { choices, .. } => format!("Predict each outcome: {}", escape(&choices.join(" / "))),
    };
    Ok(format!(
        "<div class=\"reality-predictions\" id=\"predictions-{id}\" data-check=\"{id}\">\
         <div class=\"table-wrapper\"><table class=\"guess\"><caption>{caption}</caption>\
         <thead><tr><th scope=\"col\">Question</th><th scope=\"col\">Your prediction</th></tr></thead>\
         <tbody>{rows}</tbody></table></div></div>\n\n\
         <details class=\"gate\">\n<summary>I have written down my predictions. Show the measurements</summary>\
         <script type=\"application/json\">{results}</script>",
        id = escape(&check.to_lowercase()),
        rows = questions.iter().map(row).collect::<String>(),
        results = json_script(&serde_json::json!(questions)),
    ))
}

fn row(question: &Question) -> String {
    const BLANK: &str = "<span class=\"blank\"></span>";
    let blanks = match &question.measured {
        Measured::Quantity { unit, .. } => format!("{BLANK} to {BLANK} {}", escape(unit)),
        Measured::Outcome { .. } => BLANK.into(),
    };
    format!("<tr><th scope=\"row\">{}</th><td>{blanks}</td></tr>", question.label)
}
