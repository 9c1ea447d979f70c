//! Renders exercise steps as printable pages for classes without laptops.

use crate::catalogue::Catalogue;
use crate::exercises::checks;
use crate::html::escape;
use crate::markdown;
use anyhow::{Context, Result};
use std::fs;
use std::path::Path;

/// The output folder, relative to the built book.
pub(super) const STEPS: &str = "steps";

/// Writes a page for each design's in-class step, with its task, starter code, limits and lines to write on.
pub(super) fn write(root: &Path, book: &Path, catalogue: &Catalogue) -> Result<()> {
    let folder = book.join(STEPS);
    fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    // Reuse the book's style sheets, whose names contain content hashes.
    let index = fs::read_to_string(book.join("index.html")).unwrap_or_default();
    let styles: String = index
        .lines()
        .filter(|line| line.starts_with("<link rel=\"stylesheet\""))
        .map(|line| line.replace("href=\"", "href=\"../"))
        .collect();
    for design in &catalogue.designs {
        let m = &design.manifest;
        let Some(step) = m.step_name(m.day_step) else { continue };
        let file = root
            .join("exercises")
            .join(m.folder())
            .join(".starter/src")
            .join(format!("{step}.rs"));
        let Ok(source) = fs::read_to_string(file) else { continue };
        let limits = match m.day_step.has_scorecard() {
            true => checks::table(&checks::of_step(root, design, m.day_step)?),
            false => String::new(),
        };
        let sheet = step_sheet(&format!("{:02} {}", m.number, m.title), &source, &limits, &styles);
        fs::write(folder.join(format!("{:02}.html", m.number)), sheet)?;
    }
    Ok(())
}

/// Renders one step.
fn step_sheet(design: &str, source: &str, limits: &str, styles: &str) -> String {
    let (comment, code) = workbook::task::split(source);
    let (title, text) = comment.split_once('\n').unwrap_or((&comment, ""));
    let code: Vec<&str> = code.filter(|line| !line.is_empty()).collect();
    let [text, limits] = [text, limits].map(|prose| prose.replace('$', "\\$"));
    let text = format!("{text}\n\n```\n{}\n```\n\n{limits}", code.join("\n"));
    let ask = |what: &str, lines: usize| format!("<p><b>{what}</b></p>{}", "<p class=\"to-write\"></p>".repeat(lines));
    format!(
        "<!DOCTYPE html>\n<html lang=\"en\"><head><meta charset=\"utf-8\"><title>{design}: in-class step</title>\n{styles}</head>\n\
         <body><main class=\"step-on-paper\"><p class=\"kicker\"><b>{design}</b> · on paper, in pairs, 15 min</p><h1>{}</h1>\n{}\n\
         <section>{}{}{}</section></main></body></html>\n",
        escape(title),
        markdown::to_html(&text, true, |tex, _| Ok(tex.into())).unwrap_or_default(),
        ask(
            "Our answer, in words or formulas (give every limit as a number with a unit)",
            6
        ),
        ask("Where it will fail first, or what the bottleneck is", 2),
        ask("What would change our minds", 2),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_printed_step_includes_its_task_code_and_limits() {
        let source = "//! Step 4 · operate: a rule.\n//!\n//! | you return | then |\n//! |---|---|\n//! | `Wait` | nothing |\n\nuse a;\n";
        let sheet = step_sheet("02 Search", source, "At most 5 ms.", "");
        assert!(sheet.contains("<h1>Step 4 · operate: a rule.</h1>"), "{sheet}");
        assert!(
            sheet.contains("<td><code>Wait</code></td>")
                && sheet.contains("use a")
                && sheet.contains("At most 5")
                && !sheet.contains("//!"),
            "{sheet}"
        );
    }
}
