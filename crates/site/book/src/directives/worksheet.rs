//! Renders a worksheet as a plain form that can be read and printed, with the data that its scripts need.

use super::widgets::{name_with_unit, unit};
use super::{Cx, Page, own_verdict, results};
use crate::content::catalogue::Entry;
use crate::content::pictures::ARCHITECTURE;
use crate::content::predictions::FILE;
use crate::support::html::{escape, json_script};
use design_schema::manifest::{Axis, Question, ever};
use std::collections::BTreeMap;

/// How wide an interval may be, for a page that has questions on both scales.
const WIDTH_RULES: &str = "The high value can be at most 10 times the low value, or at most 5 if the low value is 0. \
    Percentages of a total can be at most 40 points apart.";

/// The free-text fields of a worksheet's verdict: the key in `worksheet.toml` and the prompt.
pub(super) const VERDICT: [(&str, &str); 5] = [
    (
        "decision",
        "Your decision: what would you build, and how confident are you (in %)?",
    ),
    (
        "reverses_when",
        "What would change your mind? Name a quantity and a value.",
    ),
    ("strongest", "Main strength (name the axis and give a number)"),
    ("weakest", "Main weakness (name the axis and give a number)"),
    (
        "swap",
        "Component swap: if you replace one component, which system guarantee changes?",
    ),
];

/// `{{definitions 02}}`.
pub(super) fn definitions(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let design = cx.catalogue.design(args)?;
    let items = list_items(cx, page, &design.predictions.definitions(&design.manifest))?;
    Ok(format!("<ul class=\"worksheet-definitions\">{items}</ul>"))
}

fn list_items(cx: &Cx<'_>, page: &mut Page, texts: &[&String]) -> Result<String, String> {
    texts
        .iter()
        .map(|text| Ok(format!("<li>{}</li>", page.text(cx, text, false)?)))
        .collect()
}

/// `{{worksheet 02}}`.
pub(super) fn worksheet(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let design = cx.catalogue.design(args)?;
    let m = &design.manifest;
    let mut axes = String::new();
    for axis in [Axis::Cost, Axis::Performance, Axis::Failure] {
        let mut questions = String::new();
        for (q, number) in m.questions.iter().zip(1..).filter(|(q, _)| q.axis == axis) {
            questions.push_str(&question(cx, page, design, q, number)?);
        }
        if !questions.is_empty() {
            let key = serde_json::to_value(axis).map_err(|e| e.to_string())?;
            axes.push_str(&format!(
                "<fieldset class=\"axis\" data-axis=\"{}\"><legend>{}</legend>{questions}</fieldset>",
                key.as_str().unwrap_or(""),
                axis.words()
            ));
        }
    }
    let verdict = verdict(cx, page, &design.predictions.verdict)?;
    let data = data(cx, page, design)?;
    let results = results::data(cx, page, design)? + &own_verdict::model_data(cx, page, design)?;
    Ok(format!(
        "<div class=\"worksheet-frame\"><design-worksheet name=\"{args}\" id=\"worksheet-{args}\">\
         <p class=\"worksheet-title\"><b>{args} {title}</b> <span>Worksheet. Give 90% intervals. The high end can be \
         at most 10 times the low end (from 0, at most 5), or 40 points above it for a proportion. Answers in ink are final.</span></p>\
         <p class=\"worksheet-note\">Answer each question with an interval that you are 90% sure contains the true value. Keep it narrow enough to be useful. \
         {WIDTH_RULES} Fill in the worksheet here, on paper, or in \
         <code>exercises/{folder}/worksheet.toml</code>.</p>\
         <form class=\"worksheet\" data-design=\"{folder}\" data-schema=\"1\" autocomplete=\"off\">{axes}\
         <fieldset class=\"verdict\"><legend>Would you approve this design, and what would change your mind?</legend>{verdict}</fieldset>\
         <script type=\"application/json\" class=\"worksheet-data\">{}</script></form></design-worksheet>{results}</div>",
        json_script(&data),
        title = escape(&m.title),
        folder = escape(&m.folder()),
    ))
}

/// The verdict's fields, with any prompts that the design has of its own.
fn verdict(cx: &Cx<'_>, page: &mut Page, prompts: &BTreeMap<String, String>) -> Result<String, String> {
    let keys = VERDICT.map(|(key, _)| key);
    if let Some(key) = prompts.keys().find(|key| !keys.contains(&key.as_str())) {
        return Err(format!(
            "{FILE}: the verdict has no field “{key}”; available: {}",
            keys.join(", ")
        ));
    }
    let mut fields = String::new();
    for (key, general) in VERDICT {
        fields += &format!(
            "<label><span>{}</span> <textarea name=\"verdict.{key}\" rows=\"2\"></textarea>{}</label>",
            page.text(cx, prompts.get(key).map_or(general, String::as_str), false)?,
            lines(5)
        );
    }
    Ok(fields)
}

/// What the scripts show with each question. It has no answers, so the spoiler checks apply to it.
fn data(cx: &Cx<'_>, page: &mut Page, design: &Entry) -> Result<serde_json::Value, String> {
    let Entry { manifest, predictions, pictures, .. } = design;
    let (mut questions, mut diagrams) = (Vec::new(), BTreeMap::new());
    for (now, number) in manifest.questions.iter().zip(1..) {
        let chosen = predictions
            .questions
            .get(&now.id)
            .and_then(|screen| screen.diagram.as_deref());
        let diagram = chosen.unwrap_or(ARCHITECTURE);
        if !diagrams.contains_key(diagram) {
            let svg = pictures.narrow_diagram(diagram)?;
            if svg.is_none() && chosen.is_some() {
                return Err(format!("{FILE} names the diagram “{diagram}”; add it to pictures.toml"));
            }
            diagrams.insert(diagram, svg);
        }
        for q in ever(std::slice::from_ref(now)) {
            let mechanisms: Vec<_> = q
                .mechanisms
                .iter()
                .map(|x| serde_json::json!({"key": x.key, "text": x.text}))
                .collect();
            let notes = predictions
                .notes(&q.id)
                .into_iter()
                .map(|note| page.text(cx, note, false));
            let mut question_data = serde_json::json!({
                "id": q.id, "axis": q.axis, "text": q.text, "unit": q.unit, "scale": q.scale, "fact": q.fact,
                "mechanisms": mechanisms, "notes": notes.collect::<Result<Vec<_>, _>>()?, "diagram": diagram,
            });
            // Older worksheets keep their original questions, embedded as data so that search and print skip them.
            if q.id != now.id {
                question_data["became"] = now.id.clone().into();
                question_data["html"] = question(cx, page, design, q, number)?.into();
            }
            questions.push(question_data);
        }
    }
    Ok(serde_json::json!({
        "design": manifest.folder(), "schema": 1, "assessed": predictions.assessed,
        "questions": questions, "diagrams": diagrams,
    }))
}

/// One question of a worksheet, with its notes and empty fields.
fn question(cx: &Cx<'_>, page: &mut Page, design: &Entry, q: &Question, number: usize) -> Result<String, String> {
    let notes = list_items(cx, page, &design.predictions.notes(&q.id))?;
    let design = design.number();
    let scale = serde_json::to_value(q.scale).map_err(|e| e.to_string())?;
    Ok(format!(
        "<fieldset class=\"question\" data-question=\"{id}\" data-unit=\"{}\" data-scale=\"{}\" data-fact=\"{design}.{}\">\
         <legend><span class=\"in-whole\">{number}. </span>{}</legend><ul class=\"question-notes\">{notes}</ul><p class=\"interval\">{}</p>\
         <label class=\"reason\">Reason (optional) <textarea name=\"answers.{id}.reason\" rows=\"2\"></textarea>{lines}</label></fieldset>",
        escape(&q.unit),
        scale.as_str().unwrap_or("ratio"),
        escape(&q.fact),
        page.text(cx, &q.text, false)?,
        interval(&q.id, &q.unit),
        id = escape(&q.id),
        lines = lines(4),
    ))
}

/// Ruled lines for empty fields in print. They are borders, because browsers do not print backgrounds.
fn lines(n: usize) -> String {
    format!(
        "<span class=\"lines\" aria-hidden=\"true\">{}</span>",
        "<i></i>".repeat(n)
    )
}

/// Renders an interval's two fields. The unit follows them, unless it is a prefix as in "1 in 20 to 40".
fn interval(id: &str, of: &str) -> String {
    let field = |word: &str, end: &str| {
        let (id, name) = (escape(id), name_with_unit(word, of));
        format!("<label>{word} <input name=\"answers.{id}.{end}\" type=\"text\" inputmode=\"decimal\"{name}></label>")
    };
    let together = |what: String| format!("<span class=\"end\">{what}</span>");
    let (low, high, unit) = (field("from", "low"), field("to", "high"), unit(of));
    if of.split(' ').next_back() == Some("in") {
        format!("{} {high}", together(format!("{} {low}", unit.trim())))
    } else {
        format!("{low} {}", together(high + &unit))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_unit_is_placed_in_reading_order() {
        let last = interval("busy", "%");
        assert!(last.contains("</label> <span class=\"end\"><label>to "), "{last}");
        assert!(
            last.ends_with("</label> <span class=\"unit\">%</span></span>"),
            "{last}"
        );
        let first = interval("busy", "1 in");
        assert!(
            first.starts_with("<span class=\"end\"><span class=\"unit\">1 in</span> <label>from "),
            "{first}"
        );
        assert!(
            first.contains("</label></span> <label>to ") && first.ends_with("</label>"),
            "{first}"
        );
        assert!(interval("busy", "").ends_with("</label></span>"));
    }
}
