//! Renders `{{matrix}}`, which shows instructors the objectives and misconceptions that each step covers.

use super::{Cx, Page};
use crate::content::catalogue::Entry;
use crate::support::html::escape;
use design_schema::manifest::{Step, StepKind};

/// Every design, under a heading of its own.
pub(super) fn matrix(cx: &Cx<'_>, page: &mut Page) -> Result<String, String> {
    let mut out = String::new();
    for design in &cx.catalogue.designs {
        out.push_str(&of_design(cx, page, design)?);
    }
    Ok(out)
}

fn of_design(cx: &Cx<'_>, page: &mut Page, design: &Entry) -> Result<String, String> {
    let m = &design.manifest;
    let number = design.number();
    let name = format!("{number} {}", escape(&m.title));
    let title = match cx.site.page(&format!("designs/{}/exercise.md", m.folder())) {
        Some(target) => format!("<a href=\"{}\">{name}</a>", page.href(target)),
        None => name,
    };
    let mut objectives = String::new();
    for objective in &m.objectives {
        objectives.push_str(&format!("<li>{}</li>", page.text(cx, objective, false)?));
    }
    let places = 1..=m.objectives.len();
    let heads: String = places
        .clone()
        .map(|n| format!("<th scope=\"col\"><span class=\"sr\">objective </span>{n}</th>"))
        .collect();
    let mut rows = String::new();
    for (i, step) in m.steps.iter().enumerate() {
        let marks: String = places
            .clone()
            .map(|n| match step.serves.contains(&n) {
                true => "<td class=\"served\">●<span class=\"sr\"> yes</span></td>",
                false => "<td class=\"served\"><span class=\"sr\">no</span></td>",
            })
            .collect();
        rows.push_str(&format!(
            "<tr><th scope=\"row\">{} · {}</th>{marks}<td>{}</td></tr>",
            i + 1,
            step.kind.word(),
            misconceptions(cx, page, design, step)?
        ));
    }
    Ok(format!(
        "<h2 id=\"of-{number}\">{title}</h2><ol>{objectives}</ol>\
         <div class=\"table-wrapper\"><table class=\"matrix\"><caption>Design {number}: the objectives each step covers and the misconceptions it catches</caption>\
         <thead><tr><th scope=\"col\">Step</th>{heads}<th scope=\"col\">Misconceptions caught, with the question the learner is asked</th></tr></thead>\
         <tbody>{rows}</tbody></table></div>"
    ))
}

/// Lists the misconceptions that a step catches. For a worksheet, these are the incorrect mechanisms it offers.
fn misconceptions(cx: &Cx<'_>, page: &mut Page, design: &Entry, step: &Step) -> Result<String, String> {
    let mut items = String::new();
    if step.kind == StepKind::Predict {
        let offered = design.manifest.questions.iter().flat_map(|q| &q.mechanisms);
        for mechanism in offered.filter(|m| !m.right) {
            items.push_str(&format!("<li>{}</li>", page.text(cx, &mechanism.text, false)?));
        }
    }
    for (_, head) in design.misconceptions.iter().filter(|(kind, _)| *kind == step.kind) {
        items.push_str(&format!("<li>{}", with_code(&head.believes)));
        if !head.must_hear.is_empty() {
            items.push_str(&format!(" <i>{}</i>", with_code(&head.must_hear)));
        }
        items.push_str("</li>");
    }
    Ok(format!("<ul>{items}</ul>"))
}

/// Escapes a verdict's text. It isn't Markdown, but it does put code between backticks.
fn with_code(text: &str) -> String {
    let parts = text.split('`').map(escape).enumerate();
    parts
        .map(|(i, part)| match i % 2 {
            0 => part,
            _ => format!("<code>{part}</code>"),
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::super::tests::{book_of, catalogue};
    use design_schema::manifest::StepKind;
    use design_schema::misconception::Header;

    #[test]
    fn a_step_shows_its_objectives_and_misconceptions() {
        let mut catalogue = catalogue();
        let head = Header {
            believes: "a second request is free.".into(),
            must_hear: "who pays if `n < 2`?".into(),
            ..Header::default()
        };
        catalogue.designs[0].misconceptions = vec![(StepKind::Operate, head)];
        let out = book_of(&catalogue, &[("instructor/matrix-key.md", "# M\n\n{{matrix}}\n")]).unwrap();
        let row = |step: &str| {
            let from = out
                .find(&format!("<th scope=\"row\">{step}</th>"))
                .unwrap_or_else(|| panic!("{step} in {out}"));
            out[from..].split("</tr>").next().unwrap().to_owned()
        };
        let (predict, operate, attack) = (row("1 · predict"), row("2 · operate"), row("3 · attack"));
        assert_eq!(
            [&predict, &operate, &attack].map(|row| row.matches('●').count()),
            [1, 2, 1]
        );
        assert!(
            operate.contains("<li>a second request is free. <i>who pays if <code>n &lt; 2</code>?</i></li>"),
            "{operate}"
        );
        assert!(
            predict.contains("<li>"),
            "the wrong mechanisms of the worksheet: {predict}"
        );
        assert!(!attack.contains("<li>"), "{attack}");
        let errors = book_of(&catalogue, &[("a.md", "# A\n\n{{matrix 02}}\n")]).unwrap_err();
        assert!(errors.contains("it covers every design"), "{errors}");
    }
}
