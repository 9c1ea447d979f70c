//! `{{reveals operate drill-05}}`: names the steps and drills that a Discuss page gives away.

use super::{Cx, Page, Tab};
use crate::content::catalogue::Entry;
use crate::content::predictions::ASSESSED;
use cli_support::suggest;

/// The position of a design's step, from 1.
pub(in crate::directives) fn step_number(design: &Entry, name: &str) -> Result<usize, String> {
    let steps = || design.manifest.steps.iter().map(|step| step.kind.word());
    let number = steps().position(|word| word == name).map(|index| index + 1);
    number.ok_or_else(|| {
        format!(
            "this design has no step “{name}”; {}",
            suggest::available(name, steps())
        )
    })
}

pub(in crate::directives) fn notice(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let design = match &cx.site.pages[page.index()].design {
        Some((folder, Tab::Discuss)) => cx.catalogue.by_folder(folder),
        _ => None,
    };
    let design = design.ok_or("{{reveals}} belongs on a design’s Discuss page")?;
    let mut items = String::new();
    for name in args.split_whitespace() {
        let step = format!("{}/{name}", design.number());
        let (id, href, label) = if let Some(number) = name.strip_prefix("drill-") {
            cx.catalogue.drill(number)?;
            (
                format!("drills/{number}"),
                format!("../../drills/{number}.html"),
                format!("Drill {number}"),
            )
        } else if name == "predict" {
            (step, "evaluate.html".into(), "The worksheet".into())
        } else {
            let n = step_number(design, name)?;
            (
                step,
                format!("exercise.html#step-{n}-{name}"),
                format!("Exercise step {n} ({name})"),
            )
        };
        items.push_str(&format!(
            "<li data-reveals=\"{id}\"><a href=\"{href}\">{label}</a></li>"
        ));
    }
    let assessed = if design.predictions.assessed { ASSESSED } else { "" };
    Ok(format!(
        "<div class=\"reveals\"{assessed}><p>This page gives away answers to:</p><ul>{items}</ul></div>"
    ))
}
