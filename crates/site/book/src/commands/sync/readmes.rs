//! Generates the end of each exercise's README, which is its brief, and the list of designs in `exercises/README.md`.

use super::{Plan, read_text};
use crate::content::catalogue::{Catalogue, Entry};
use crate::content::predictions;
use crate::directives::plain;
use crate::simulation::simulator::Simulator;
use crate::support::finding::{Finding, Findings};
use crate::support::markdown;
use crate::support::time::duration;
use anyhow::Result;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Separates what the author wrote from what is generated.
const MARKER: &str = "<!-- `cargo book sync` generates the rest of this file from the book's sources. -->";
const WIDTH: usize = 100;

pub(super) fn plan(
    root: &Path,
    catalogue: &Catalogue,
    simulator: &Simulator,
    plan: &mut Plan,
    errors: &mut Findings,
) -> Result<()> {
    for design in &catalogue.designs {
        let folder = design.manifest.folder();
        let file = PathBuf::from(format!("src/designs/{folder}/README.md"));
        let Some(page) = read_text(root, &file)? else {
            continue;
        };
        match brief(catalogue, simulator, design, &file, &page) {
            Ok(text) => update(root, &format!("exercises/{folder}/README.md"), &text, plan)?,
            Err(error) => errors.push(error),
        }
    }
    update(root, "exercises/README.md", &index(catalogue), plan)
}

fn update(root: &Path, file: &str, generated: &str, plan: &mut Plan) -> Result<()> {
    if let Some(old) = read_text(root, Path::new(file))? {
        let opening = old.split_once(MARKER).map_or(&*old, |(opening, _)| opening);
        let new = format!("{}\n\n{MARKER}\n\n{generated}", opening.trim_end());
        if new != old {
            plan.updates.push((file.into(), new));
        }
    }
    Ok(())
}

fn index(catalogue: &Catalogue) -> String {
    let mut text = String::from("| Design | Package | Steps | Time |\n|---|---|---|--:|\n");
    for Entry { manifest, .. } in &catalogue.designs {
        let steps: Vec<_> = manifest.steps.iter().map(|step| step.kind.word()).collect();
        text += &format!(
            "| [{:02} {}]({}/README.md) | `{}` | {} | {} |\n",
            manifest.number,
            manifest.title,
            manifest.folder(),
            manifest.slug,
            steps.join(", "),
            duration(manifest.self_study_minutes)
        );
    }
    let steps: usize = catalogue.designs.iter().map(|design| design.manifest.steps.len()).sum();
    text + &format!("\nThere are {steps} steps in all. The times include reading the design's pages in the book.\n")
}

/// The page's brief, followed by the notes that the Evaluate page shows with the worksheet's questions.
fn brief(
    catalogue: &Catalogue,
    simulator: &Simulator,
    design: &Entry,
    file: &Path,
    page: &str,
) -> Result<String, Finding> {
    let Entry { manifest, predictions, .. } = design;
    let mut text = String::from("## Brief\n\n");
    if let Some(body) = markdown::section_body(page, "the-brief") {
        let brief = plain::expand(catalogue, simulator, &page[body.clone()])
            .map_err(|(at, error)| Finding::at(file, markdown::line_of(page, body.start + at), error))?;
        text += &format!("{}\n\n", brief.trim());
    }
    text += &format!(
        "The book has the diagram and the rest of the design: run `cargo book` and open *Designs → {}*.\n",
        manifest.title
    );
    // As on the page, a note waits for its question, because it may contain a step of an earlier answer.
    text += "\n## Notes for the worksheet\n\nEach note is under the first question that needs it, so read them as you go.\n";
    let mut shown = BTreeSet::new();
    for (number, question) in (1..).zip(&manifest.questions) {
        let mut notes = predictions.notes(&question.id);
        notes.retain(|note| shown.insert(*note));
        if !notes.is_empty() {
            text += &format!("\nQuestion {number}, `{}`:\n\n", question.id);
        }
        for note in notes {
            let note = plain::expand(catalogue, simulator, note).map_err(|(_, error)| {
                let manifest_file = design.file.clone().unwrap_or_default();
                Finding::of(manifest_file.with_file_name(predictions::FILE), error)
            })?;
            text += &format!("- {}\n", note.trim());
        }
    }
    if let Some(step) = manifest.steps.iter().find(|step| step.claim.is_some()) {
        text += &format!(
            "\n## Claims\n\nOnce a choose or operate step passes, you can make a *claim*: a prediction of how your \
             own answer does in one more scenario. For example, `cargo learn claim {:02}/{}` shows that step's question. \
             It runs the ignored test `measures_the_claim` after you commit an interval, so don't run that test \
             yourself.\n",
            manifest.number,
            step.kind.word()
        );
    }
    // No-break spaces have done their job once the lines are wrapped, and editors flag them.
    Ok(text
        .lines()
        .map(wrap)
        .collect::<String>()
        .replace(['\u{202f}', '\u{a0}'], " "))
}

/// Wraps a paragraph or a list item, unless a break would change its meaning.
fn wrap(line: &str) -> String {
    let indent = list_marker(line).map_or(0, |marker| marker.len() + 1);
    let lines = cli_support::term::wrap(line, WIDTH - indent);
    let starts_block = |line: &String| list_marker(line).is_some() || line.starts_with(['#', '>', '|']);
    if line.starts_with(['|', '#', ' ']) || lines.iter().skip(1).any(starts_block) {
        return format!("{line}\n");
    }
    lines.join(&format!("\n{:indent$}", "")) + "\n"
}

fn list_marker(line: &str) -> Option<&str> {
    let word = line.split(' ').next()?;
    let is_number = word
        .strip_suffix(['.', ')'])
        .is_some_and(|digits| digits.parse::<u32>().is_ok());
    (is_number || ["-", "+", "*"].contains(&word)).then_some(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrapping_indents_a_list_item_and_never_starts_a_new_one() {
        let long = "x".repeat(94);
        assert_eq!(wrap(&format!("1. {long} ends")), format!("1. {long}\n   ends\n"));
        for line in [format!("{long} is at 30. Next"), format!("| {long} | a table row |")] {
            assert_eq!(wrap(&line), format!("{line}\n"));
        }
    }
}
