//! The parts of a debrief that make it an essay: its heading, its open gate and `{{copy}}`.

use super::{Cx, Page};
use crate::content::catalogue::Entry;
use crate::support::html::escape;
use crate::support::markdown;

/// Ends a copy of any questions, so that it isn't taken for a complete checklist.
pub(super) const CAUTION: &str = "These questions find common faults, and good answers don't prove a design safe.";

/// How the markup of `{{copy}}` starts.
pub(super) const COPY_START: &str = "<div class=\"copy-section needs-script\"";

/// What stands in for the claim while the gate is shut.
fn neutral_heading(design: &Entry) -> String {
    format!("Essay: {}", design.manifest.title)
}

/// Gives the claim an anchor made from the design's title, so that rewording it breaks no link. An explicit `{#id}` is kept.
pub(super) fn heading(source: &str, design: &Entry) -> String {
    if source.contains("{#") {
        return source.to_owned();
    }
    let (first_line, underline) = source.split_at(source.find('\n').unwrap_or(source.len()));
    let anchor = markdown::anchor(&format!("debrief {}", design.manifest.title));
    format!("{first_line} {{#{anchor}}}{underline}")
}

/// The warning, and the start of the gate. It is served open, and `essay/gate.js` shuts it for those who need it.
pub(super) fn open_gate(design: &Entry) -> String {
    let number = design.number();
    format!(
        "<p class=\"gate-note\" data-design=\"{number}\">This essay gives away the exercise. \
         <a href=\"evaluate.html#worksheet-{number}\">Make your predictions first</a>.</p>\n\n\
         <details class=\"gate\" data-design=\"{number}\" data-essay data-neutral-heading=\"{}\" open>\n\
         <summary>Show anyway</summary>\n\n",
        escape(&neutral_heading(design))
    )
}

/// `{{copy}}`: a button that copies the section above it, followed by the [`CAUTION`].
pub(super) fn copy_button(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    if !args.is_empty() {
        return Err("{{copy}} takes no arguments; it copies the section that it ends".into());
    }
    if !cx.site.pages[page.index()].is_debrief() {
        return Err("{{copy}} copies an essay's questions, so use it only in debrief.md".into());
    }
    Ok(format!(
        "{COPY_START} data-caution=\"{CAUTION}\">\
         <button type=\"button\" class=\"btn quiet\">Copy these questions</button><p role=\"status\"></p></div>"
    ))
}

#[cfg(test)]
mod tests {
    use super::super::tests::{book, book_of, catalogue};

    const DEBRIEF: &str = "designs/02-fixture-search/debrief.md";

    #[test]
    fn an_essay_is_open_and_its_anchor_does_not_depend_on_its_claim() {
        let anchor = crate::support::markdown::anchor(&catalogue().designs[0].manifest.title);
        let out = book(&[(DEBRIEF, "# Hedges need a budget\n\nText.\n")]).unwrap();
        assert!(
            out.contains(&format!("# Hedges need a budget {{#debrief-{anchor}}}\n")),
            "{out}"
        );
        assert!(out.contains(" open>") && out.contains("gives away"), "{out}");
        assert!(out.contains(">Essay</a>") && !out.contains("Debrief"), "{out}");
        assert!(out.contains("1 min read") && !out.contains("self-study"), "{out}");
        let out = book(&[(DEBRIEF, "# Claim {#chosen}\n")]).unwrap();
        assert!(out.contains("# Claim {#chosen}\n"), "{out}");
    }

    #[test]
    fn an_assessed_debrief_keeps_its_gate_and_heading() {
        let mut catalogue = catalogue();
        catalogue.designs[0].predictions.assessed = true;
        let out = book_of(&catalogue, &[(DEBRIEF, "# Debrief\n\nText.\n")]).unwrap();
        assert!(out.contains("# Debrief\n") && out.contains("data-assessed>"), "{out}");
        assert!(out.contains(">Debrief</a>") && !out.contains("Essay"), "{out}");
        assert!(!out.contains("data-essay") && out.contains("self-study"), "{out}");
    }

    #[test]
    fn the_copy_button_is_allowed_only_in_a_debrief() {
        let page = |path, directive| book(&[(path, &format!("# T\n\n## Checks\n\n{directive}\n"))]);
        let out = page(DEBRIEF, "{{copy}}").unwrap();
        assert!(out.contains("Copy these questions"), "{out}");
        assert!(out.contains("data-caution=\"These questions"), "{out}");
        assert_eq!(out.matches(super::CAUTION).count(), 1, "{out}");
        assert!(page(DEBRIEF, "{{copy 02}}").unwrap_err().contains("no arguments"));
        assert!(page("a.md", "{{copy}}").unwrap_err().contains("only in debrief.md"));
    }
}
