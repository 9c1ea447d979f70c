//! `{{curve utilisation}}`.

use super::{about, both_widths, panel, readout};
use crate::content::interactive::curve::{Curve, Sampled};
use crate::content::interactive::phrase;
use crate::directives::{Cx, Page, blocks, widgets};
use crate::support::html::escape;
use design_schema::page::Figure;
use std::collections::BTreeMap;

/// The approximate length of the table, which skips samples.
const TABLE_ROWS: usize = 10;

pub(in crate::directives) fn render(cx: &Cx<'_>, page: &mut Page, name: &str) -> Result<String, String> {
    cx.catalogue.interactive.curves.with(name, |curve| {
        let model = cx.catalogue.model(&curve.model)?;
        let sampled = curve.sample(model)?;
        let mut body = figure(name, curve, &sampled)? + &table(&sampled)?;
        if !curve.hide_calculator {
            let calculator = widgets::calculator_with(cx, page, model, &sampled.starting_inputs())?;
            body += &format!("<details><summary>Calculator, formula and source</summary>{calculator}</details>");
        }
        Ok(panel("curve", name, &curve.title, &curve.task, &body))
    })
}

fn figure(name: &str, curve: &Curve, sampled: &Sampled<'_>) -> Result<String, String> {
    let (plot, about) = (sampled.plot()?, about(name, &curve.title, &curve.alt_text)?);
    let pictures = both_widths(|screen| plot.draw(&about, screen))?;
    let start = plot.start;
    let mut columns = BTreeMap::from([("y".to_string(), plot.badges)]);
    let mut value = |key: &str| -> Result<String, String> {
        let column = sampled.column(key)?;
        let html = format!("<span data-value=\"{key}\">{}</span>", escape(&column[start]));
        columns.insert(key.into(), column);
        Ok(html)
    };
    let firsts = curve
        .sentences
        .iter()
        .map(|sentence| sentence.from.map_or(Ok(0), |x| sampled.index_of(x)));
    let firsts: Vec<usize> = firsts.collect::<Result<_, _>>()?;
    let current = firsts.iter().rfind(|&&first| first <= start);
    let (mut sentences, mut readouts) = (String::new(), String::new());
    for (sentence, first) in curve.sentences.iter().zip(&firsts) {
        let hidden = if Some(first) == current { "" } else { " hidden" };
        let text = phrase::html_with(&sentence.text, &mut value)?;
        sentences += &format!("<span data-first=\"{first}\"{hidden}>{text}</span> ");
    }
    for entry in &curve.readouts {
        readouts += &readout(&entry.label, &phrase::html_with(&entry.value, &mut value)?);
    }
    let position = value("x")?;
    let columns = serde_json::to_string(&columns).map_err(|e| e.to_string())?;
    Ok(format!(
        "<figure>{pictures}<div class=\"figure-slider needs-script\" style=\"--from: {:.4}; --to: {:.4}\">\
         <input type=\"range\" min=\"0\" max=\"{}\" value=\"{start}\" autocomplete=\"off\" aria-label=\"{}\" data-columns=\"{}\">{position}</div></figure> \
         <p class=\"figure-sentence\" aria-live=\"polite\" aria-atomic=\"true\">{sentences}</p><dl class=\"figure-readouts\">{readouts}</dl>",
        curve.x.share(curve.slider.from),
        curve.x.share(curve.slider.to),
        sampled.samples.len() - 1,
        escape(&curve.x.label),
        escape(&columns),
    ))
}

fn table(sampled: &Sampled<'_>) -> Result<String, String> {
    let (head, names): (Vec<String>, Vec<String>) = sampled.headings().into_iter().unzip();
    let columns: Vec<Vec<String>> = names
        .iter()
        .map(|name| sampled.column(name))
        .collect::<Result<_, _>>()?;
    let last = sampled.samples.len() - 1;
    let shown = (0..last).step_by(last.div_ceil(TABLE_ROWS)).chain([last]);
    let rows = shown
        .map(|index| columns.iter().map(|column| column[index].clone()).collect())
        .collect();
    Ok(blocks::as_table(&Figure { svg: String::new(), head, rows }))
}
