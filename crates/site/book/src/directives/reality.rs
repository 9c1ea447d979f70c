//! Renders the reality checks that test a model: `{{reality R1}}`, `{{reality R1.mean Caption.}}` and
//! `{{reality R1 summary}}`.

use super::blocks::{NARROW, WIDE, as_table, drawing};
use super::guess::{Measured, Question};
use super::{Cx, Page, frame, outcomes};
use crate::content::reality::{Answer, Expected, FOLDER, Report};
use crate::support::html::escape;
use cli_support::suggest;
use cli_support::text::plural;
use design_schema::page::Figure;
use figures::{About, Intervals};

/// The report of a check.
fn report<'a>(cx: &Cx<'a>, check: &str) -> Result<&'a Report, String> {
    let all = &cx.catalogue.reality;
    all.iter().find(|r| r.check == check).ok_or_else(|| {
        let known = all.iter().map(|r| r.check.as_str());
        format!(
            "{FOLDER} has no report for “{check}”; {}",
            suggest::available(check, known)
        )
    })
}

fn answer<'a>(report: &'a Report, question: &str) -> Result<&'a Answer, String> {
    report.answers.iter().find(|a| a.question == question).ok_or_else(|| {
        let known = report.answers.iter().map(|a| a.question.as_str());
        format!(
            "{} has no question “{question}”; {}",
            report.check,
            suggest::available(question, known)
        )
    })
}

/// The named quantities, or all of them, for the reader to predict.
pub(super) fn questions(cx: &Cx<'_>, check: &str, names: &[&str]) -> Result<Vec<Question>, String> {
    let report = report(cx, check)?;
    let question = |a: &Answer| {
        // Rounded as in the table, so that a mark never contradicts the number that the reader sees.
        let value = format!("{:.*}", a.digits, a.machine).parse().unwrap_or(a.machine);
        Question {
            id: a.question.clone(),
            label: escape(&a.text),
            measured: Measured::Quantity { value, unit: a.unit.clone() },
        }
    };
    if names.is_empty() {
        return Ok(report.answers.iter().map(question).collect());
    }
    names.iter().map(|name| answer(report, name).map(question)).collect()
}

/// `{{reality R1}}`, the comparison as a table, or `{{reality R1.mean Caption.}}`, one number of it as a figure.
pub(super) fn reality(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    if let Some((check, "summary")) = args.split_once(' ') {
        return summary(report(cx, check)?);
    }
    if cx.site.pages[page.index()].guesses == 0 {
        return Err(
            "measurements must come after the reader’s own estimate; put {{guess …}} before this directive".into(),
        );
    }
    if let Some(report) = outcomes::report(cx, args) {
        return outcomes::measured(cx, page, report, args);
    }
    let (name, caption) = args.split_once(' ').unwrap_or((args, ""));
    match name.split_once('.') {
        Some((check, question)) => figure(cx, page, report(cx, check)?, question, caption),
        None => table(report(cx, name)?),
    }
}

/// Summarises the samples: all of them if there are few, otherwise three quantiles.
fn spread(a: &Answer, values: &[f64]) -> String {
    if values.len() <= 12 {
        let mut sorted = values.to_vec();
        sorted.sort_by(f64::total_cmp);
        let words: Vec<String> = sorted
            .iter()
            .map(|value| figures::number(*value, a.digits, ""))
            .collect();
        return format!("individual values: {}", words.join(", "));
    }
    let up_to = |share| a.amount(quantile(values, share));
    format!(
        "{} values: p10 {}, median {}, p90 {}",
        values.len(),
        up_to(0.1),
        up_to(0.5),
        up_to(0.9)
    )
}

/// The nearest-rank quantile.
fn quantile(values: &[f64], share: f64) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    let place = (share * sorted.len() as f64).ceil() as usize;
    sorted.get(place.max(1) - 1).copied().unwrap_or(f64::NAN)
}

/// Splits a model's name from its description.
fn named(model: &str) -> (&str, &str) {
    model.split_once(": ").unwrap_or((model, ""))
}

/// `19 December 2026`.
pub(super) fn date(check: &str, timestamp: &str) -> Result<String, String> {
    let day = timestamp.get(8..10).and_then(|day| day.parse::<u32>().ok());
    let month = timestamp.get(..7).and_then(frame::date);
    match (day, month) {
        (Some(day), Some(month)) => Ok(format!("{day} {month}")),
        _ => Err(format!("the report for {check} has an invalid date: “{timestamp}”")),
    }
}

/// A model's interval, marked with whether it contains the measurement.
fn prediction(a: &Answer, model: &Expected) -> String {
    let (mark, word) = if a.is_within(model) {
        ("✓", "matched")
    } else {
        ("✗", "missed")
    };
    let range = if model.low == model.high {
        a.amount(model.low)
    } else {
        format!(
            "{} to {}",
            figures::number(model.low, a.digits, ""),
            a.amount(model.high)
        )
    };
    format!(
        "<span role=\"img\" aria-label=\"{word}\">{mark}</span> {}",
        escape(&range)
    )
}

/// A compact table with a column for each model, to cite a check as evidence on another page.
fn summary(report: &Report) -> Result<String, String> {
    let models = |a: &Answer| a.models.iter().map(|model| model.model.clone()).collect::<Vec<_>>();
    let columns = report.answers.first().map(models).unwrap_or_default();
    if report.answers.iter().any(|a| models(a) != columns) {
        return Err(format!(
            "{} has no summary, because its quantities have different models; link to its page instead",
            report.check
        ));
    }
    let load = report.samples.get("load_average").map_or_else(String::new, |values| {
        format!(" at a load average of {:.1}", quantile(values, 0.5))
    });
    let heading = |model: &String| {
        let (name, says) = named(model);
        format!(
            "<th scope=\"col\">Predicted ({}) <span class=\"ready\">{}</span></th>",
            escape(name),
            escape(says)
        )
    };
    let row = |a: &Answer| {
        let cells: String = a
            .models
            .iter()
            .map(|model| format!("<td>{}</td>", prediction(a, model)))
            .collect();
        format!(
            "<tr><th scope=\"row\">{}</th><td>{}</td>{cells}</tr>",
            escape(&a.text),
            escape(&a.amount(a.machine))
        )
    };
    Ok(format!(
        "<div class=\"table-wrapper\"><table class=\"reality\"><caption>{}, run on {}, with {}{load}</caption>\
         <thead><tr><th scope=\"col\">Quantity</th><th scope=\"col\">Measured</th>{}</tr></thead><tbody>{}</tbody></table></div>",
        escape(&report.check),
        date(&report.check, &report.date)?,
        plural(report.machine.cores as usize, "core"),
        columns.iter().map(heading).collect::<String>(),
        report.answers.iter().map(row).collect::<String>()
    ))
}

fn table(report: &Report) -> Result<String, String> {
    let row = |a: &Answer| {
        let models: String = a
            .models
            .iter()
            .map(|model| {
                let (name, says) = named(&model.model);
                format!(
                    "<li>{} <span class=\"ready\"><b>{}</b>: {}</span></li>",
                    prediction(a, model),
                    escape(name),
                    escape(says)
                )
            })
            .collect();
        let values = report.samples.get(&a.values).filter(|v| v.len() > 1);
        let values = values.map_or_else(String::new, |values| {
            format!(" <span class=\"ready\">{}</span>", escape(&spread(a, values)))
        });
        let explored = if a.judged {
            ""
        } else {
            " <span class=\"ready\">exploratory: does not affect whether the check passes</span>"
        };
        format!(
            "<tr><th scope=\"row\">{}{explored}</th><td><ul>{models}</ul></td><td>{}{values}</td></tr>",
            escape(&a.text),
            escape(&a.amount(a.machine))
        )
    };
    let rows: String = report.answers.iter().map(row).collect();
    let with: String = report
        .versions
        .iter()
        .map(|(name, version)| format!("{name} {version}, "))
        .collect();
    let trials = report.setting.get("trials").copied().unwrap_or(1.0);
    let trials = plural(trials as usize, "trial");
    let assumes: String = report
        .assumes
        .iter()
        .map(|a| format!("<li>{}</li>", escape(a)))
        .collect();
    Ok(format!(
        "<div class=\"table-wrapper\"><table class=\"reality\"><caption>{}, run on {}: {trials} ({}); {}{}, {}</caption>\
         <thead><tr><th scope=\"col\">Quantity</th><th scope=\"col\">Model predictions</th><th scope=\"col\">Measured</th></tr></thead>\
         <tbody>{rows}</tbody></table></div>\
         <p>Each measurement is checked against the first model in its row. If your machine disagrees with that model, either one of these assumptions is false on your machine or the list is incomplete:</p><ul>{assumes}</ul>\
         <p><b>Limits of this experiment.</b> {}</p>",
        escape(&report.check),
        date(&report.check, &report.date)?,
        escape(&report.trial),
        escape(&with),
        plural(report.machine.cores as usize, "core"),
        escape(&report.machine.system),
        escape(&report.silent)
    ))
}

fn figure(cx: &Cx<'_>, page: &mut Page, report: &Report, question: &str, caption: &str) -> Result<String, String> {
    let answer = answer(report, question)?;
    let name = format!("{}-{question}", report.check).to_lowercase().replace('_', "-");
    let held: Vec<String> = answer
        .models
        .iter()
        .map(|model| {
            let word = if answer.is_within(model) { "inside" } else { "outside" };
            format!("{word} the interval predicted by “{}”", named(&model.model).0)
        })
        .collect();
    let says = format!(
        "The measured value is {}, which is {}.",
        answer.amount(answer.machine),
        held.join(" and ")
    );
    let about = || About::new(&name, &answer.text, &says);
    let mut figure = Intervals::new(about(), &answer.unit);
    if answer.unit == "%" {
        figure = figure.linear();
    }
    for model in &answer.models {
        figure = figure.row(named(&model.model).0, model.low, model.high);
    }
    if figure.len() < answer.models.len() || answer.models.iter().any(|model| model.low <= 0.0) {
        return Err(format!(
            "{name}: an interval that includes zero cannot be drawn; use the table instead"
        ));
    }
    let figure = figure.truth("measured", answer.machine);
    let caption = page.text(cx, caption, false)?;
    let rendered = Figure {
        svg: figure.draw(WIDE).0,
        head: ["model", "from", "to", "measured value is"].map(String::from).to_vec(),
        rows: figure.rows().into_iter().map(Vec::from).collect(),
    };
    Ok(drawing(
        &name,
        &rendered.svg,
        &figure.draw(NARROW).0,
        &caption,
        &as_table(&rendered),
    ))
}
