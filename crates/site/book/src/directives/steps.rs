//! Renders an exercise's steps: `{{step 02.operate}}` for one, and `{{steps 02}}` for a list of them all.
//! `{{task 02.operate}}` shows the task from its starter file, and `{{setup 02}}` explains how to work on them.

use super::{Cx, Page, inline, site};
use crate::simulation::exercises::checks;
use design_schema::manifest::StepKind;

/// The facts that open a step's section: its time, its file and its commands.
pub(super) fn step(cx: &Cx<'_>, args: &str) -> Result<String, String> {
    let (design, word) = inline::dotted(cx.catalogue, args)?;
    let (manifest, number) = (&design.manifest, design.number());
    let Some(index) = manifest.steps.iter().position(|step| step.kind.word() == word) else {
        let words: Vec<&str> = manifest.steps.iter().map(|step| step.kind.word()).collect();
        return Err(format!(
            "design {number} has no step “{word}”; available: {}",
            words.join(", ")
        ));
    };
    let (step, position) = (&manifest.steps[index], index + 1);
    let file = match step.kind {
        StepKind::Predict => "worksheet.toml".to_owned(),
        _ => format!("src/step{position}_{word}.rs"),
    };
    let mut commands = format!("<code>cargo learn check {number}/{word}</code>");
    if step.claim.is_some() {
        commands += &format!(", then <code>cargo learn claim {number}/{word}</code>");
    }
    Ok(format!(
        "<dl class=\"step-facts\" data-design=\"{number}\" data-step=\"{word}\" id=\"step-{position}-{word}\">\
         <dt>Time</dt><dd>{} min</dd><dt>File</dt><dd><code>{file}</code></dd>\
         <dt>In a terminal</dt><dd>{commands}</dd></dl>",
        step.minutes
    ))
}

/// A coding step's task, followed by its scenarios and limits if it has a scorecard.
pub(super) fn task(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let (design, word) = inline::dotted(cx.catalogue, args)?;
    let manifest = &design.manifest;
    let mut kinds = manifest.steps.iter().map(|step| step.kind);
    let kind = kinds
        .find(|kind| kind.word() == word && *kind != StepKind::Predict)
        .ok_or_else(|| format!("design {} has no coding step “{word}”", design.number()))?;
    let name = manifest.step_name(kind).unwrap_or_default();
    let file = cx
        .root
        .join(format!("exercises/{}/.starter/src/{name}.rs", manifest.folder()));
    let starter = workbook::read_text(&file).map_err(|error| format!("{error:#}"))?;
    // In a Rust comment, a dollar sign is money and not the start of a formula.
    let mut render = |text: &str, block| page.text(cx, &text.replace('$', "\\$"), block);
    let mut html = format!(
        "<div class=\"step-task\">{}</div>",
        render(&workbook::task::text(&starter), true)?
    );
    if kind.has_scorecard() {
        let checks = checks::of_step(cx.root, design, kind).map_err(|error| format!("{error:#}"))?;
        let table = render(&checks::table(&checks), true)?;
        html += &format!("<details class=\"step-limits\"><summary>Scenarios and limits</summary>{table}</details>");
    }
    Ok(html)
}

/// How to work on an exercise, in the page or with the toolchain.
pub(super) fn setup(cx: &Cx<'_>, page: &Page, number: &str) -> Result<String, String> {
    let manifest = &cx.catalogue.design(number)?.manifest;
    let link = |target: &str| site::href(&page.html, target);
    let html = format!(
        include_str!("setup.html"),
        number = number,
        folder = manifest.folder(),
        slug = manifest.slug,
        evaluate = link(&format!("designs/{}/evaluate.html", manifest.folder())),
        primer = link("rust-you-need.html"),
        how_to_use = link("how-to-use.html"),
        setup = link("setup.html"),
    );
    // A directive must expand to one line, so that later errors keep their line numbers.
    Ok(html.lines().map(str::trim).collect::<Vec<_>>().join(" "))
}

/// Every step with its task from the manifest, for a page that has no section per step.
pub(super) fn list(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let manifest = &cx.catalogue.design(args)?.manifest;
    let mut items = String::new();
    for (n, step) in (1..).zip(&manifest.steps) {
        let word = step.kind.word();
        items.push_str(&format!(
            "<li class=\"step\" data-step=\"{word}\" id=\"step-{n}-{word}\"><p class=\"step-head\"><b>Step {n} · {word}</b> · {} min</p>\
             {}<p class=\"step-run\"><code>cargo learn check {args}/{word}</code></p></li>",
            step.minutes,
            page.text(cx, &step.task, true)?,
        ));
    }
    Ok(format!("<ol class=\"steps\">{items}</ol>"))
}

#[cfg(test)]
mod tests {
    use super::super::tests::book;

    #[test]
    fn the_setup_offers_the_page_and_the_toolchain() {
        let out = book(&[("a.md", "# A\n\n{{setup 02}}\n")]).unwrap();
        for part in [
            "workspace-transfer",
            "href=\"designs/02-",
            "cargo learn check 02/predict",
        ] {
            assert!(out.contains(part), "{part}: {out}");
        }
    }

    #[test]
    fn a_step_shows_its_time_file_and_command() {
        let page = |text| book(&[("a.md", text)]);
        let out = page("# A\n\n{{step 02.operate}}\n").unwrap();
        for part in [
            "id=\"step-2-operate\"",
            "15 min</dd>",
            "src/step2_operate.rs",
            "cargo learn check 02/operate",
        ] {
            assert!(out.contains(part), "{part}: {out}");
        }
        assert!(page("# A\n\n{{step 02.predict}}\n").unwrap().contains("worksheet.toml"));
        let error = page("# A\n\n{{step 02.fly}}\n").unwrap_err();
        assert!(
            error.contains("has no step “fly”; available: predict, operate"),
            "{error}"
        );
    }
}
