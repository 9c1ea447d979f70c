//! A manifest is read, or refused in words, whatever stands in it: authors write it by hand.
//!
//! The same cases come each time; `ROUNDS=1000` tries a thousand times as many.

use design_schema::belief::Head;
use design_schema::manifest::{Manifest, StepKind};
use proptest::prelude::*;
use std::path::Path;
use std::sync::LazyLock;
use test_support::cases;

/// The manifests that there are, by name, so that a seed means the same case on each machine.
static GOOD: LazyLock<Vec<String>> = LazyLock::new(|| {
    let designs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../designs/src");
    let mut files: Vec<_> = std::fs::read_dir(designs)
        .unwrap()
        .map(|f| f.unwrap().path().join("design.toml"))
        .filter(|f| f.exists())
        .collect();
    files.sort();
    files.iter().map(|f| std::fs::read_to_string(f).unwrap()).collect()
});

/// What manifests are made of, and what stands there by mistake; a bar parts them.
const PIECES: &str = concat!(
    "number|slug|steps|questions|mechanisms|right|serves|hints|minutes|day-step|day|kind|value|",
    "\"operate\"|\"attack\"|\"predict\"|\"basic\"|true|false| = |[|]|[[|]]|[[steps]]\n|[[questions]]\n|",
    "[]|{|}|{}|,|\"|\"\"|\"\"\"|'|\\|#|\n| |0|1|-1|4|4294967295|4294967296|9223372036854775807|1e999|nan|",
    "inf|0x0|1979-05-27|é|\u{feff}",
);

fn piece() -> impl Strategy<Value = String> {
    let known = prop::sample::select(PIECES.split('|').collect::<Vec<_>>());
    prop_oneof![8 => known.prop_map(String::from), 1 => "\\PC{0,4}"]
}

fn text(pieces: usize) -> impl Strategy<Value = String> {
    prop::collection::vec(piece(), 0..pieces).prop_map(|all| all.concat())
}

/// Reads a manifest and asks it for all that is computed from it.
fn read(text: &str) -> Option<Manifest> {
    match Manifest::parse(text) {
        Ok(manifest) => {
            assert!(manifest.folder().contains(&manifest.slug));
            assert!(manifest.step_name(manifest.day_step).is_some());
            assert!(manifest.steps.iter().all(|s| manifest.step_name(s.kind).is_some()));
            let each: u64 = manifest.day.iter().map(|b| u64::from(b.minutes)).sum();
            assert_eq!(u64::from(manifest.day_minutes()), each);
            Some(manifest)
        }
        Err(why) => {
            assert!(
                why.starts_with("design.toml") && why.len() > "design.toml: ".len(),
                "{why}"
            );
            None
        }
    }
}

/// One change of a manifest, as it happens to somebody who edits it.
#[derive(Clone, Debug)]
enum Change {
    /// So many characters are replaced.
    Typed(usize, String),
    /// A line is gone.
    Gone,
    /// A line stands there twice.
    Twice,
    /// What follows the `=` of a line is another value.
    Value(String),
    /// The last number of a line is another one.
    Number(&'static str),
}

fn change() -> impl Strategy<Value = Change> {
    prop_oneof![
        (0..20_usize, text(3)).prop_map(|(gone, new)| Change::Typed(gone, new)),
        Just(Change::Gone),
        Just(Change::Twice),
        text(3).prop_map(Change::Value),
        prop::sample::select(vec!["0", "-1", "99", "4294967295", "9223372036854775807", "1e999"])
            .prop_map(Change::Number),
    ]
}

fn changed(good: &str, at: prop::sample::Index, change: &Change) -> String {
    if let Change::Typed(gone, new) = change {
        let mut text: Vec<char> = good.chars().collect();
        let at = at.index(text.len());
        let end = text.len().min(at + gone);
        text.splice(at..end, new.chars());
        return text.into_iter().collect();
    }
    let mut lines: Vec<String> = good.lines().map(String::from).collect();
    let at = at.index(lines.len());
    match change {
        Change::Gone => _ = lines.remove(at),
        Change::Twice => lines.insert(at, lines[at].clone()),
        Change::Value(new) => {
            if let Some((key, _)) = lines[at].split_once('=') {
                lines[at] = format!("{key}= {new}");
            }
        }
        Change::Number(new) => {
            let digit = |c: char| c.is_ascii_digit();
            if let Some(end) = lines[at].rfind(digit) {
                let from = lines[at][..=end].trim_end_matches(digit).len();
                lines[at].replace_range(from..=end, new);
            }
        }
        Change::Typed(..) => unreachable!("done above"),
    }
    lines.join("\n")
}

proptest! {
    #![proptest_config(cases(120))]

    #[test]
    fn one_change_of_a_good_manifest_is_read_or_refused(
        which in any::<prop::sample::Index>(),
        at in any::<prop::sample::Index>(),
        change in change(),
    ) {
        read(&changed(&GOOD[which.index(GOOD.len())], at, &change));
    }
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn any_text_is_refused_in_words(text in text(12)) {
        prop_assert!(read(&text).is_none(), "too little for a manifest");
    }

    /// The head of a wrong answer is a comment: nothing in it is an error.
    #[test]
    fn any_head_of_a_wrong_answer_is_read(
        lines in prop::collection::vec(prop_oneof![
            Just("//! Believes:".to_owned()), Just("//! Must hear: `why?`".to_owned()), Just("//!".to_owned()),
            "//! ?\\PC{0,12}", "\\PC{0,12}",
        ], 0..8),
    ) {
        let source = lines.join("\n");
        let head = Head::of(&source);
        let said = head.believes.len() + head.seen_in.len() + head.rejected_by.len() + head.must_hear.len();
        prop_assert!(said <= source.len());
    }
}

#[test]
fn every_good_manifest_comes_back_as_it_was_written() {
    assert!(!GOOD.is_empty());
    for good in GOOD.iter() {
        let manifest = read(good).expect("it is read");
        let written = toml::to_string(&manifest).unwrap();
        let again = read(&written).expect("it is read again");
        assert_eq!(toml::to_string(&again).unwrap(), written);
        assert_eq!(
            again.step_name(StepKind::Predict),
            manifest.step_name(StepKind::Predict)
        );
    }
}
