//! A stand-in for the built book, with four designs' real questions. The browser tests use the real slides.

use judge::worksheet::ever;
use serde_json::{Value, json};
use std::path::Path;
use std::sync::LazyLock;
use workbook::steps::{Catalogue, Entry};

static CATALOGUE: LazyLock<Catalogue> =
    LazyLock::new(|| Catalogue::chosen(&workbook::workspace::source_root(), "08,09,10,13").unwrap());

pub(crate) fn entry(folder: &str) -> &'static Entry {
    CATALOGUE.entries.iter().find(|entry| entry.folder == folder).unwrap()
}

/// Fills every part of a slide that only the projector or the instructor may show.
pub(crate) const NOT_FOR_PHONES: &str = "zygomorphic";

/// Slides have IDs such as `10/predict-both`. Every result is 18.64, printed as 18.6.
pub(crate) fn write(folder: &Path) {
    let mut manifest = json!({ "schema": 1, "shows": [] });
    for entry in &CATALOGUE.entries {
        let (number, items) = (entry.number(), &entry.manifest.questions);
        let predictions = items
            .iter()
            .flat_map(|q| ["predict", "intervals", "result"].map(|kind| (kind, "question", q.id.as_str())));
        let debate = ["vote", "minority", "revote", "result"].map(|phase| ("debate", "phase", phase));
        let mut ids = Vec::new();
        for (kind, field, value) in predictions.chain(debate) {
            let id = format!("{number}/{kind}-{value}");
            manifest["slides"][&id] =
                json!({ "kind": kind, "title": "", "minutes": 2, "design": entry.folder, field: value });
            for part in ["kicker", "heading", "body", "bar", "note", "background"] {
                manifest["slides"][&id][part] = NOT_FOR_PHONES.into();
            }
            manifest["slides"][&id]["phone"] = json!({ "html": "<p>For phones</p>", "link": null });
            ids.push(id);
        }
        let questions: Value = ever(items)
            .map(|q| {
                json!({
                    "id": q.id, "text": q.text, "unit": q.unit, "scale": q.scale,
                    "notes": [], "value": 18.64, "digits": 1, "printed": "18.6",
                })
            })
            .collect();
        manifest["designs"][&entry.folder] =
            json!({ "number": number, "title": "", "class": [], "questions": questions });
        manifest["shows"]
            .as_array_mut()
            .unwrap()
            .push(json!({ "name": number, "slides": ids }));
    }
    add_agenda(&mut manifest);
    add_verdicts(&mut manifest);
    write_manifest(folder, &manifest);
}

/// The agenda `day` has a slide on either side of design 10, and one after that design's optional prediction.
fn add_agenda(manifest: &mut Value) {
    let optional = ["10/predict-anybody", "10/intervals-anybody", "10/result-anybody"];
    for id in optional {
        manifest["slides"][id]["optional"] = true.into();
    }
    manifest["slides"]["welcome"] = json!({ "kind": "join" });
    manifest["slides"]["10/ending"] = json!({ "design": super::DESIGN });
    manifest["slides"]["closing"] = json!({ "kind": "score" });
    let before = ["welcome", "10/predict-both", "10/intervals-both", "10/result-both"];
    let ids = [&before[..], &optional, &["10/ending", "closing"]].concat();
    let shows = manifest["shows"].as_array_mut().unwrap();
    shows.push(json!({ "name": "day", "slides": ids }));
}

/// The agendas `review` and `week` have design 10's verdicts and its debate. Only `week` has homework.
fn add_verdicts(manifest: &mut Value) {
    for verdict in ["first", "closing", "ours"] {
        let slide = |html| json!({ "design": super::DESIGN, "verdict": verdict, "phone": { "html": html } });
        manifest["slides"][format!("10/{verdict}")] = slide("The answer");
        manifest["slides"][format!("10/{verdict}")]["with_homework"] = slide("A hint");
    }
    let ids = [
        "10/first",
        "10/closing",
        "10/debate-vote",
        "10/debate-result",
        "10/ours",
    ];
    let shows = manifest["shows"].as_array_mut().unwrap();
    shows.push(json!({ "name": "review", "slides": ids }));
    shows.push(json!({ "name": "week", "slides": ids, "homework": true }));
}

fn write_manifest(folder: &Path, manifest: &Value) {
    std::fs::create_dir_all(folder.join("instructor")).unwrap();
    let page = format!("<head></head><script id=\"deck-manifest\">{manifest}</script>");
    std::fs::write(folder.join("instructor/slides.html"), page).unwrap();
}
