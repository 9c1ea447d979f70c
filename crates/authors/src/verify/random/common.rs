//! What every design's verdicts say in the same words, held against their own values: no run is needed for it.

use super::numbers;
use crate::verify::Problem;
use judge::Verdict;
use judge::verdict::{Kind, Measured};

/// Names what is not so in a refusal for a limit. `reached` has what right answers reach, by test and objective.
pub(super) fn untrue(v: &Verdict, reached: Option<&toml::Value>) -> Vec<Problem> {
    if v.passed || v.measured.is_empty() {
        return Vec::new();
    }
    let misses = |m: &&Measured| {
        if m.at_most {
            m.value > m.limit
        } else {
            m.value < m.limit
        }
    };
    let missed: Vec<&Measured> = v.measured.iter().filter(misses).collect();
    let mut checks = vec![("no limit is missed".to_owned(), !missed.is_empty())];
    if v.observed.starts_with(|c: char| c.is_ascii_digit() || c == '$') {
        let told = numbers::find(&v.observed, "{}").expect("it begins with a number");
        // A time is measured in seconds, in milliseconds or in hours.
        let is_told = |m: &&Measured| {
            [1.0, 1e-3, 3_600.0]
                .iter()
                .any(|unit| (unit * m.value - told.value).abs() <= told.digit)
        };
        checks.push((
            "what is observed is no value that misses its limit".into(),
            missed.iter().any(is_told),
        ));
    }
    if v.replay.contains("cargo learn replay") {
        let own = v.replay.contains(&format!("--test {} ", v.test));
        checks.push(("the replay is another test's".into(), own));
    }
    if let (Kind::Trade, Some(reached)) = (v.kind, reached.and_then(|all| all.get(&v.test))) {
        checks.extend(v.measured.iter().filter(|m| !misses(m)).filter_map(|kept| {
            let best = reached.get(&kept.objective)?.as_float()?;
            let name = kept.objective.split_once('(')?.1.strip_suffix(')')?;
            let is_named = v.assumes.contains(name);
            let what = format!("{name} is {:.2}, and a right answer reaches {best}", kept.value);
            // One quantity can have two limits; then it is named as the one that is missed.
            let is_missed = missed.iter().any(|m| m.objective == kept.objective);
            Some((what, is_missed || is_named == is_better(kept, best)))
        }));
    }
    let told = format!("told {:?}, {:?}", v.observed, v.assumes);
    let wrong = checks.into_iter().filter(|(_, so)| !so);
    wrong.map(|(what, _)| format!("{what}; {told}")).collect()
}

/// Better by a tenth; of a share of successes what is missing counts.
fn is_better(m: &Measured, best: f64) -> bool {
    match (m.success_share, m.at_most) {
        (true, _) => 10.0 * (100.0 - m.value) < 9.0 * (100.0 - best),
        (false, true) => 10.0 * m.value < 9.0 * best,
        (false, false) => 10.0 * m.value > 11.0 * best,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use judge::verdict::Place;

    /// What is found in a refusal of 12 ms against a limit of 10, at a price that is kept.
    fn found(price: f64, change: impl Fn(&mut Verdict)) -> String {
        let measured = |objective: &str, value| Measured {
            objective: objective.into(),
            value,
            limit: 10.0,
            at_most: true,
            success_share: false,
        };
        let place = Place { step: "step3_choose".into(), test: "t".into() };
        let mut v = Verdict {
            observed: "12.0 ms p99 (limit 10 ms)".into(),
            assumes: "performance (p99) for cost (price)".into(),
            replay: "cargo learn replay 99/choose --test t --seed 1".into(),
            measured: vec![measured("performance (p99)", 12.0), measured("cost (price)", price)],
            ..Verdict::fail("99-x", &place, Kind::Trade)
        };
        change(&mut v);
        let reached: toml::Table = "[t]\n'cost (price)' = 8.0".parse().unwrap();
        untrue(&v, Some(&reached.into())).join("\n")
    }

    #[test]
    fn each_sentence_is_held_against_the_values() {
        assert_eq!(found(5.0, |_| ()), "");
        assert!(found(7.5, |_| ()).starts_with("price is 7.50, and a right answer reaches 8"));
        assert!(found(5.0, |v| v.assumes = "performance (p99) for next to nothing".into()).starts_with("price is 5"));
        assert!(found(5.0, |v| v.observed = "13.0 ms p99".into()).starts_with("what is observed"));
        assert_eq!(found(5.0, |v| v.observed = "12.0\u{202f}h of repair".into()), "");
        assert!(found(5.0, |v| v.measured[0].limit = 20.0).starts_with("no limit is missed"));
        assert!(found(5.0, |v| v.replay = v.replay.replace("test t", "test u")).starts_with("the replay"));
    }

    #[test]
    fn numbers_are_read_with_their_units() {
        let text = "$1,200 for 3 servers: p50 20\u{202f}ms, p99 1.5 s; 7.25 % failed after 2 h.";
        let value = |pattern| numbers::find(text, pattern).map(|n| n.value);
        let all = [
            "{} for",
            "{} servers",
            "p50 {}",
            "p99 {};",
            "{} failed",
            "after {}.",
            "p90 {}",
            "{} ms",
        ];
        let expected = [1_200.0, 3.0, 0.02, 1.5, 7.25, 7_200.0].map(Some);
        assert_eq!(all.map(value)[..], [&expected[..], &[None, None]].concat());
        assert_eq!(numbers::find(text, "{} failed").unwrap().digit, 0.01);
    }
}
