//! Property tests: any knob settings are either accepted or rejected with a descriptive error.
//!
//! Cases are seeded. Set `ROUNDS=1000` to run 1,000 times as many.

use super::*;
use crate::sweep::Sweep;
use proptest::prelude::*;
use std::sync::LazyLock;
use test_support::cases;

/// The number of each design, by index.
static NUMBERS: LazyLock<Vec<String>> = LazyLock::new(|| {
    let manifests = designs::DESIGNS.iter().map(|design| design.manifest().unwrap());
    manifests.map(|manifest| manifest.number.to_string()).collect()
});

/// A value, or something that looks like one.
fn value() -> impl Strategy<Value = String> {
    let known = prop::sample::select(vec![
        "0", "1", "5", "20", "100", "-1", "0.1", "1e9", "1e308", "-1e308", "1e999", "inf", "-inf", "NaN", "", " ",
        "off", "no limit", ",", "..", "=", "5 ms", "1,5",
    ]);
    prop_oneof![4 => known.prop_map(String::from), 1 => any::<f64>().prop_map(|n| n.to_string()), 1 => "\\PC{0,4}"]
}

/// A design index and settings for its lab, most of which name a real knob.
fn typed() -> impl Strategy<Value = (usize, Vec<String>)> {
    let values = prop_oneof![
        3 => value(),
        1 => (value(), value()).prop_map(|(a, b)| format!("{a}..{b}")),
        1 => prop::collection::vec(value(), 0..4).prop_map(|all| all.join(",")),
    ];
    let setting = (0..12_u8, any::<prop::sample::Index>(), values);
    (any::<prop::sample::Index>(), prop::collection::vec(setting, 0..4)).prop_map(|(which, settings)| {
        let place = which.index(designs::DESIGNS.len());
        let knobs = designs::DESIGNS[place].lab.knobs();
        let word = |(kind, knob, value): (u8, prop::sample::Index, String)| match kind {
            0 => value,
            1 => format!("{value}={value}"),
            _ => format!("{}={value}", knobs[knob.index(knobs.len())].name),
        };
        (place, settings.into_iter().map(word).collect())
    })
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn settings_parse_or_give_an_error((place, words) in typed()) {
        let design = designs::DESIGNS[place];
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        match read(design.lab, &words) {
            Ok(values) => {
                for (knob, value) in design.lab.knobs().iter().zip(values) {
                    prop_assert!((knob.min..=knob.max).contains(&value), "{words:?}: {} = {value}", knob.name);
                }
                lab(design.lab, &words).overrides.expect("they were read");
            }
            Err(why) => prop_assert!(!why.is_empty()),
        }
    }

    #[test]
    #[ignore = "slow: tries many random inputs"]
    fn sweep_arguments_parse_or_give_an_error(
        (place, words) in typed(),
        seeds in prop::sample::select(vec!["1", "3", "0", "-1", "18446744073709551615", "x"]),
        shard in prop::option::of(value()),
    ) {
        let mut all = vec![NUMBERS[place].as_str(), seeds];
        all.extend(words.iter().map(String::as_str));
        if let Some(shard) = &shard {
            all.extend(["--shard", shard.as_str()]);
        }
        if let Err(why) = Sweep::read(&all) {
            prop_assert!(!why.is_empty());
        }
    }
}
