//! Checks the predictions in the repository's own `live.toml` files.

use crate::content::live::{FILE, LiveFigure};
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

/// The parser doesn't require `holds`, so that older files keep working.
#[test]
fn every_correct_answer_is_checked_against_its_run() {
    let designs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../designs");
    let files = fs::read_dir(designs)
        .unwrap()
        .map(|entry| entry.unwrap().path().join(FILE));
    let (mut checked, mut unchecked) = (0, Vec::new());
    for file in files.filter(|file| file.is_file()) {
        let figures: BTreeMap<String, LiveFigure> = toml::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
        for (name, figure) in figures {
            match figure.answers.iter().find(|answer| answer.correct) {
                Some(answer) if answer.holds.is_empty() => unchecked.push(format!("{}: {name}", file.display())),
                Some(_) => checked += 1,
                None => {}
            }
        }
    }
    assert!(
        unchecked.is_empty(),
        "give the correct answer a `holds` that rules out the other answers: {unchecked:#?}"
    );
    assert_ne!(checked, 0);
}
