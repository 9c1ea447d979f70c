//! Renders `{{own 02.strongest}}`: a place in the debrief for one free-text field of the reader's worksheet.

use super::{Cx, Page, inline};
use crate::content::catalogue::Entry;
use crate::support::html::json_script;

/// Each field's key in `worksheet.toml`, and its label.
const FIELDS: [(&str, &str); 5] = [
    ("strongest", "Main strength"),
    ("weakest", "Main weakness"),
    ("swap", "Component swap"),
    ("decision", "What to build"),
    ("reverses_when", "What would reverse that"),
];

pub(super) fn label(key: &str) -> Result<&'static str, String> {
    let Some((_, label)) = FIELDS.iter().find(|(known, _)| *known == key) else {
        let keys = FIELDS.map(|(known, _)| known).join(", ");
        return Err(format!("a worksheet's verdict has no field “{key}”; available: {keys}"));
    };
    Ok(label)
}

/// The field's label, and an element that `own-verdict.js` fills with the reader's text.
pub(super) fn field(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (design, key) = inline::dotted(cx.catalogue, args)?;
    if !cx.site.pages[page.index()].is_debrief() {
        return Err("{{own}} goes beside a model answer, so use it only in debrief.md".into());
    }
    let label = label(key)?;
    Ok(format!(
        "<b>{label}</b> <span class=\"own-verdict\" data-worksheet=\"{}\" data-field=\"{key}\"></span>",
        design.number()
    ))
}

/// The debrief's decision and what would reverse it, as spoiler data for the Predict page.
pub(super) fn model_data(cx: &Cx<'_>, page: &mut Page, design: &Entry) -> Result<String, String> {
    let mut answers = serde_json::Map::new();
    let debrief = format!("designs/{}/debrief.md", design.manifest.folder());
    let text = cx.site.find(debrief.as_ref()).map_or("", |index| &cx.texts[index]);
    for key in ["decision", "reverses_when"] {
        let first_cell = format!("| {{{{own {}.{key}}}}} |", design.number());
        let Some(answer) = text.lines().find_map(|line| line.strip_prefix(&first_cell)) else {
            continue;
        };
        page.open_spoilers += 1;
        let html = page.text(cx, answer.trim_end().trim_end_matches('|'), false);
        page.open_spoilers -= 1;
        answers.insert(
            key.into(),
            html.map_err(|e| format!("{debrief}, model answer “{key}”: {e}"))?
                .into(),
        );
    }
    Ok(format!(
        "<script type=\"application/json\" class=\"model-verdict spoiler\">{}</script>",
        json_script(&answers.into())
    ))
}

#[cfg(test)]
mod tests {
    use super::super::tests::book;

    #[test]
    fn only_known_fields_in_a_debrief_are_accepted() {
        let debrief = |text| book(&[("designs/02-fixture-search/debrief.md", text)]);
        let out = debrief("# D\n\n{{own 02.swap}}\n").unwrap();
        assert!(
            out.contains(
                "<b>Component swap</b> <span class=\"own-verdict\" data-worksheet=\"02\" data-field=\"swap\">"
            )
        );
        assert!(
            debrief("# D\n\n{{own 02.best}}\n")
                .unwrap_err()
                .contains("no field “best”; available: strongest")
        );
        assert!(
            book(&[("a.md", "# A\n\n{{own 02.swap}}\n")])
                .unwrap_err()
                .contains("only in debrief.md")
        );
    }
}
