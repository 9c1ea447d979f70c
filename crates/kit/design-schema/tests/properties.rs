//! Property tests: any manifest text either parses or gives a descriptive error.
//!
//! Cases are seeded. Set `ROUNDS=1000` to run 1,000 times as many.

use design_schema::manifest::{Manifest, StepKind};
use design_schema::misconception::Header;
use proptest::prelude::*;
use std::path::Path;
use std::sync::LazyLock;
use test_support::cases;

/// The real manifests, sorted by path so that a seed gives the same case on every machine.
static GOOD: LazyLock<Vec<String>> = LazyLock::new(|| {
    let designs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../designs");
    let mut files: Vec<_> = std::fs::read_dir(designs)
        .unwrap()
        .map(|f| f.unwrap().path().join("design.toml"))
        .filter(|f| f.exists())
        .collect();
    files.sort();
    files.iter().map(|f| std::fs::read_to_string(f).unwrap()).collect()
});

/// Valid and invalid manifest fragments, separated by `|`.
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

/// Parses a manifest and exercises its derived values.
fn read(text: &str) -> Option<Manifest> {
    match Manifest::parse(text) {
        Ok(manifest) => {
            assert!(manifest.folder().contains(&manifest.slug));
            assert!(manifest.step_name(manifest.day_step).is_some());
            assert!(manifest.steps.iter().all(|s| manifest.step_name(s.kind).is_some()));
            let each: u64 = manifest.schedule.iter().map(|b| u64::from(b.minutes)).sum();
            assert_eq!(u64::from(manifest.schedule_minutes()), each);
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

/// A plausible editing mistake.
#[derive(Clone, Debug)]
enum Change {
    /// This many characters are replaced.
    Typed(usize, String),
    /// A line is deleted.
    Gone,
    /// A line is duplicated.
    Twice,
    /// A line's value is replaced.
    Value(String),
    /// A line's last number is replaced.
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
    fn edited_manifest_parses_or_gives_an_error(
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
    fn random_text_gives_a_descriptive_error(text in text(12)) {
        prop_assert!(read(&text).is_none(), "too little for a manifest");
    }

    /// The header is a comment, so parsing never fails.
    #[test]
    fn any_misconception_header_parses(
        lines in prop::collection::vec(prop_oneof![
            Just("//! Believes:".to_owned()), Just("//! Must hear: `why?`".to_owned()), Just("//!".to_owned()),
            "//! ?\\PC{0,12}", "\\PC{0,12}",
        ], 0..8),
    ) {
        let source = lines.join("\n");
        let head = Header::of(&source);
        let said = head.believes.len() + head.seen_in.len() + head.rejected_by.len() + head.must_hear.len();
        prop_assert!(said <= source.len());
    }
}

#[test]
fn manifests_round_trip() {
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
