//! Generates the short version that opens each exercise's README, the brief that ends it, and the list of designs in `exercises/README.md`.

use super::{Plan, read_text};
use crate::content::catalogue::{Catalogue, Entry};
use crate::content::predictions;
use crate::content::short_version::ShortVersion;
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
/// Ends the generated short version.
const ROUTE_MARKER: &str = "<!-- `cargo book sync` generates the text above from the book's sources. -->";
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
        let parts = short_version(catalogue, simulator, design)
            .and_then(|route| Ok((route, brief(catalogue, simulator, design, &file, &page)?)));
        match parts {
            Ok((route, end)) => update(root, &format!("exercises/{folder}/README.md"), &route, &end, plan)?,
            Err(error) => errors.push(error),
        }
    }
    update(root, "exercises/README.md", "", &index(catalogue), plan)
}

/// Puts `route`, unless it is empty, below the file's title, and `generated` after the author's text.
fn update(root: &Path, file: &str, route: &str, generated: &str, plan: &mut Plan) -> Result<()> {
    if let Some(old) = read_text(root, Path::new(file))? {
        let opening = old.split_once(MARKER).map_or(&*old, |(opening, _)| opening);
        let (title, rest) = opening.split_once('\n').unwrap_or((opening, ""));
        let own = rest.split_once(ROUTE_MARKER).map_or(rest, |(_, own)| own).trim();
        let parts = [title.trim_end(), route, own, MARKER, generated];
        let new = parts
            .into_iter()
            .filter(|part| !part.is_empty())
            .collect::<Vec<_>>()
            .join("\n\n");
        if new != old {
            plan.updates.push((file.into(), new));
        }
    }
    Ok(())
}

/// The short version for someone in a terminal, followed by a heading for the author's text.
fn short_version(catalogue: &Catalogue, simulator: &Simulator, design: &Entry) -> Result<String, Finding> {
    let Some(short) = ShortVersion::of(design) else {
        return Ok(String::new());
    };
    let (manifest, number) = (&design.manifest, design.number());
    let question = plain::expand(catalogue, simulator, &short.question.text)
        .map_err(|(_, error)| Finding::of(design.file.clone().unwrap_or_default(), error))?;
    let mut notes = String::new();
    for note in design.predictions.notes(&short.question.id) {
        notes += &format!("   - {}\n", expand_note(catalogue, simulator, design, note)?);
    }
    let step = manifest.step_name(short.step.kind).unwrap_or_default();
    Ok(wrap_all(&format!(
        "## The short version\n\n\
         This takes about {time}, and gives away the worksheet's other predictions. If a course grades those, take [the whole design](#the-whole-design).\n\n\
         1. Read the [brief](#brief).\n\
         2. Write down a range that you are 90% sure of. {question}\n{notes}\
         3. Run this to see the system fail. Then edit `src/{step}.rs`, which starts with your task, until it passes and \
         shows what your answer costs.\n\n\
         \x20  ```console\n   cargo test -p {slug} --test {step}\n   ```\n\n\
         4. Take a side in the debate, with `cargo learn discuss {number} --short`.\n\
         5. Read the essay, with `cargo learn debrief {number} --short`. To check your range, add `--answers`.\n\n\
         ## The whole design\n\n",
        time = duration(short.minutes()),
        slug = manifest.slug,
    )) + ROUTE_MARKER)
}

fn expand_note(catalogue: &Catalogue, simulator: &Simulator, design: &Entry, note: &str) -> Result<String, Finding> {
    let text = plain::expand(catalogue, simulator, note).map_err(|(_, error)| {
        let manifest_file = design.file.clone().unwrap_or_default();
        Finding::of(manifest_file.with_file_name(predictions::FILE), error)
    })?;
    Ok(text.trim().to_owned())
}

fn index(catalogue: &Catalogue) -> String {
    let mut text = String::from("| Design | Package | Steps | Short version | Whole design |\n|---|---|---|--:|--:|\n");
    for design in &catalogue.designs {
        let manifest = &design.manifest;
        let steps: Vec<_> = manifest.steps.iter().map(|step| step.kind.word()).collect();
        text += &format!(
            "| [{:02} {}]({}/README.md) | `{}` | {} | {} | {} |\n",
            manifest.number,
            manifest.title,
            manifest.folder(),
            manifest.slug,
            steps.join(", "),
            ShortVersion::of(design).map_or_else(|| "–".into(), |short| duration(short.minutes())),
            duration(manifest.self_study_minutes)
        );
    }
    let steps: usize = catalogue.designs.iter().map(|design| design.manifest.steps.len()).sum();
    text + &format!("\nThere are {steps} steps in all. The times include reading the design's pages in the book.\n")
}

/// The page's brief, followed by the notes that the Predict page shows with the worksheet's questions.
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
            text += &format!("- {}\n", expand_note(catalogue, simulator, design, note)?);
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
    Ok(wrap_all(&text))
}

fn wrap_all(text: &str) -> String {
    // No-break spaces have done their job once the lines are wrapped, and editors flag them.
    let wrapped: String = text.lines().map(wrap).collect();
    wrapped.replace(['\u{202f}', '\u{a0}'], " ")
}

/// Wraps a paragraph or a list item, unless a break would change its meaning.
fn wrap(line: &str) -> String {
    let text = line.trim_start();
    let margin = line.len() - text.len();
    let marker = list_marker(text);
    let indent = margin + marker.map_or(0, |marker| marker.len() + 1);
    let lines = cli_support::term::wrap(text, WIDTH - indent);
    let starts_block = |line: &String| list_marker(line).is_some() || line.starts_with(['#', '>', '|']);
    if line.starts_with(['|', '#']) || (margin > 0 && marker.is_none()) || lines.iter().skip(1).any(starts_block) {
        return format!("{line}\n");
    }
    format!("{:margin$}{}\n", "", lines.join(&format!("\n{:indent$}", "")))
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
