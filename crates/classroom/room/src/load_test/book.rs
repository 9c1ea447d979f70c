//! Writes a minimal book for the trial, which saves building the real one.

use crate::deck::PAGE;
use anyhow::{Context, Result};
use slide_manifest::{Design, Kind, Manifest, Question, SCHEMA, Show, Slide};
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
    let questions = asked().map(|q| Question {
        id: q.id.clone(),
        text: q.text.clone(),
        unit: q.unit.clone(),
        scale: q.scale,
        printed: "0".into(),
        ..Question::default()
    });
    let design = Design {
        number: Some(entry.number()),
        title: "Trial".into(),
        questions: questions.collect(),
        ..Design::default()
    };
    let slides = [("predict", Kind::Predict), ("intervals", Kind::Intervals)].map(|(id, kind)| Slide {
        id: id.into(),
        kind,
        title: id.into(),
        minutes: 2,
        design: Some(entry.folder.clone()),
        question: Some(ids[0].clone()),
        ..Slide::default()
    });
    let mut show = Show { name: "trial".into(), ..Show::default() };
    show.add("Trial".into(), 4, &slides);
    let manifest = serde_json::to_string(&Manifest {
        schema: SCHEMA,
        shows: vec![show],
        slides: slides.map(|slide| (slide.id.clone(), slide)).into(),
        designs: [(entry.folder.clone(), design)].into(),
    })?;
    let page = folder.join(PAGE);
    std::fs::create_dir_all(page.parent().unwrap_or(folder))?;
    std::fs::write(page, format!("<script id=\"deck-manifest\">{manifest}</script>"))?;
    Ok(ids)
}
