//! Writes a minimal book for the trial, which saves building the real one.

use crate::deck::PAGE;
use anyhow::{Context, Result};
use serde_json::{Value, json};
use std::path::Path;
use workbook::steps::Catalogue;
use workbook::workspace::Workspace;

/// As many as a class answers for each design.
const QUESTION_COUNT: usize = 3;

/// Writes a `predict` and an `intervals` slide for the first design's first question, and returns the IDs to answer.
pub(super) fn write(folder: &Path) -> Result<Vec<String>> {
    let catalogue = Catalogue::load(&Workspace::find()?.root)?;
    let entry = catalogue.entries.first().context("the workbook contains no designs")?;
    let asked = || entry.manifest.questions.iter().take(QUESTION_COUNT);
    let ids: Vec<String> = asked().map(|q| q.id.clone()).collect();
    // The trial reveals no results.
    let questions: Value = asked()
        .map(|q| json!({ "id": q.id, "text": q.text, "unit": q.unit, "scale": q.scale, "notes": [], "printed": "0" }))
        .collect();
    let slide = |kind| json!({ "kind": kind, "title": kind, "minutes": 2, "design": entry.folder, "question": ids[0] });
    let manifest = json!({
        "schema": 1,
        "shows": [{ "name": "trial", "slides": ["predict", "intervals"] }],
        "slides": { "predict": slide("predict"), "intervals": slide("intervals") },
        "designs": { &entry.folder: { "number": entry.number(), "title": "Trial", "questions": questions } },
    });
    let page = folder.join(PAGE);
    std::fs::create_dir_all(page.parent().unwrap_or(folder))?;
    std::fs::write(page, format!("<script id=\"deck-manifest\">{manifest}</script>"))?;
    Ok(ids)
}
