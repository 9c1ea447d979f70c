use super::*;
use serde_json::{Value, json};

/// An excerpt of the manifest in release 0.12.0's book, with its long texts shortened.
const RELEASED: &str = include_str!("released-0.12.0.json");

#[test]
fn a_released_manifest_is_written_back_unchanged() {
    let manifest: Manifest = serde_json::from_str(RELEASED).unwrap();
    let released: Value = serde_json::from_str(RELEASED).unwrap();
    assert_eq!(manifest.schema, SCHEMA);
    assert_eq!(serde_json::to_value(&manifest).unwrap(), released);
}

#[test]
fn a_slide_from_a_later_release_is_a_talk() {
    let slide: Slide = serde_json::from_value(json!({ "kind": "poll", "choices": 3, "minutes": 2 })).unwrap();
    assert_eq!(slide.kind, Kind::Talk);
    assert_eq!(slide.minutes, 2);
}
