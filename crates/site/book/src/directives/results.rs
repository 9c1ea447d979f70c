//! Renders the results of a worksheet's questions, which the Predict page reveals one at a time.

use super::{Cx, Page, blocks, inline};
use crate::content::catalogue::Entry;
use crate::content::pictures::{self, Lab};
use crate::content::predictions::{Chart, FILE};
use crate::support::html::json_script;
use cli_support::suggest;
use design_schema::manifest::{Question, ever};
use serde_json::{Map, Value, json};

/// A chart's widths beside a question and on a phone.
pub(super) const WIDTHS: [f64; 2] = [440.0, 310.0];

/// The results as a spoiler section of data, by question id. Readers without JavaScript find them in the debrief.
pub(super) fn data(cx: &Cx<'_>, page: &mut Page, design: &Entry) -> Result<String, String> {
    let mut results = Map::new();
    for question in ever(&design.manifest.questions) {
        let id = &question.id;
        page.open_spoilers += 1;
        let result = result(cx, page, design, question);
        page.open_spoilers -= 1;
        results.insert(id.clone(), result.map_err(|e| format!("{FILE}, question {id}: {e}"))?);
    }
    Ok(format!(
        "<script type=\"application/json\" class=\"worksheet-results spoiler\">{}</script>",
        json_script(&Value::Object(results))
    ))
}

/// `{{explanation 04.stall_tries}}`: the explanation that the Predict page gives for a result.
pub(super) fn explanation(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let (design, id) = inline::dotted(cx.catalogue, args)?;
    if !page.allows_spoilers(cx) {
        return Err(format!(
            "the explanation of {args} would give the answer away here; move it to the essay"
        ));
    }
    page.text(cx, explanation_source(design, id)?, false)
}

pub(super) fn explanation_source<'a>(design: &'a Entry, id: &str) -> Result<&'a str, String> {
    let questions = &design.predictions.questions;
    let screen = questions.get(id).ok_or_else(|| {
        let available = suggest::available(id, questions.keys().map(String::as_str));
        format!("{FILE} has no question “{id}”; {available}")
    })?;
    Ok(&screen.explanation)
}

fn result(cx: &Cx<'_>, page: &mut Page, design: &Entry, question: &Question) -> Result<Value, String> {
    let fact = crate::simulation::facts::find(cx.simulator, design, &question.fact)?;
    let right = question.mechanisms.iter().find(|mechanism| mechanism.right);
    let right = right.ok_or("design.toml marks none of its mechanisms as right")?;
    let screen = design.predictions.questions.get(&question.id);
    let chart = screen.and_then(|screen| screen.chart.as_ref());
    let run = chart.and_then(|chart| chart.run.as_deref()).or(fact.run.as_deref());
    let label = "Open this run in the lab";
    Ok(json!({
        "value": fact.value,
        "digits": fact.digits,
        "right": right.key,
        "rebuttals": design.manifest.why_wrong.get(&question.id),
        "waitsFor": screen.map_or(&[][..], |screen| &screen.waits_for),
        "explanation": page.text(cx, screen.map_or(&right.text, |screen| &screen.explanation), true)?,
        "chart": chart.map(|chart| draw(cx, design, &question.id, chart, run)).transpose()?,
        "link": run.map(|run| inline::link_to_run(cx, page, &design.number(), run, label, label.into())),
    }))
}

fn draw(cx: &Cx<'_>, design: &Entry, id: &str, chart: &Chart, run: Option<&str>) -> Result<String, String> {
    let run = run.ok_or("its answer does not come from a lab run, so its chart needs `run`")?;
    let figures = (cx.simulator, design).figure(&chart.figure, WIDTHS, &format!("{run}{}", chart.crop_options()))?;
    // The lab's own description covers the hidden series too.
    let name = format!("result-{id}");
    let about = (name.as_str(), "The simulated run", Some(chart.caption.as_str()));
    let [wide, narrow] = [0, 1].map(|i| pictures::named(&figures[i].svg, about, WIDTHS[i]));
    let caption = crate::support::html::escape(&chart.caption);
    Ok(blocks::drawing(
        &name,
        &wide,
        &narrow,
        &caption,
        &blocks::as_table(&figures[0]),
    ))
}

#[cfg(test)]
mod tests {
    use crate::directives::tests::{book_of, catalogue};

    const DEBRIEF: &str = "designs/02-fixture-search/debrief.md";

    fn expand(path: &str, id: &str) -> Result<String, String> {
        let mut catalogue = catalogue();
        let screen = toml::from_str("needs = []\nexplanation = 'By *Little*.'").unwrap();
        catalogue.designs[0].predictions.questions.insert("busy".into(), screen);
        book_of(
            &catalogue,
            &[(path, &format!("# A\n\nWhy? {{{{explanation 02.{id}}}}}\n"))],
        )
    }

    #[test]
    fn a_debrief_shows_the_explanation_of_a_result() {
        let page = expand(DEBRIEF, "busy").unwrap();
        assert!(page.contains("By <em>Little</em>."), "{page}");
        let error = expand(DEBRIEF, "idle").unwrap_err();
        assert!(error.contains("has no question “idle”"), "{error}");
    }

    #[test]
    fn an_explanation_is_refused_where_it_would_be_a_spoiler() {
        let error = expand("a.md", "busy").unwrap_err();
        assert!(error.contains("would give the answer away"), "{error}");
    }
}
