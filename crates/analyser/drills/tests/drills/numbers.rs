//! Reads the numbers in a repair as people type them.

use crate::{answer, drill, root};
use drills::{Answer, Error};

fn read(number: &str, changes: &[&str]) -> Result<String, Error> {
    let drill = drill(number);
    Answer::parse(&answer(&drill, changes), &drill).map(|answer| drills::label(&answer.changes))
}

#[test]
fn a_number_can_be_written_in_any_usual_way() {
    for (number, typed, expected) in [
        ("01", "timeout = 100", "timeout = 100 ms"),
        ("01", " Timeout=0.1s ", "timeout = 100 ms"),
        ("01", "timeout: 0,1\u{a0}s", "timeout = 100 ms"),
        ("01", "timeout 62.5 ms", "timeout = 62.5 ms"),
        ("01", "timeout = 3,000 ms", "timeout = 3000 ms"),
        ("01", "timeout = 1,500", "timeout = 1500 ms"),
        ("01", "bulkhead = 1 call", "bulkhead = 1"),
        ("01", "timeout = １００", "timeout = 100 ms"),
        ("01", "timeout = 100.", "timeout = 100 ms"),
        ("01", "C", "timeout = 700 ms"),
        ("05", "queue = 2,048 requests", "queue = 2048"),
        ("07", "reuse = 7", "reuse = 7%"),
        ("09", "rate-limit = 24k rpm", "rate-limit = 400 requests/s"),
        ("09", "rate-limit = 420 req/s", "rate-limit = 420 requests/s"),
    ] {
        assert_eq!(read(number, &[typed]).as_deref(), Ok(expected));
    }
}

#[test]
fn a_bad_number_gets_its_line_and_what_is_allowed() {
    for (changes, expected) in [
        (&["timeout"][..], "needs a number from 5 to 3,000 ms"),
        (&["timeout = 4 s"], "takes 5 to 3,000 ms, but “4 s” is out of range"),
        (&["timeout = -100"], "takes 5 to 3,000 ms"),
        (&["timeout = NaN"], "takes 5 to 3,000 ms"),
        (&["timeout = 1e999"], "takes 5 to 3,000 ms"),
        (&["timeout = 100 kB"], "unrecognised unit"),
        (&["timeout = 1,250 s"], "could mean"),
        (&["app = 7.5"], "not a whole number"),
        (&["app = 10 ms"], "takes 7 to 30 replicas"),
        (&["background = 2"], "takes no number"),
        (&["timeout = 100", "timeout = 200"], "keep one"),
        (&["pool = 4", "bulkhead = 4"], "keep one"),
    ] {
        let error = read("01", changes).unwrap_err();
        assert!(error.line == Some(3) && error.message.contains(expected), "{error}");
    }
}

#[test]
fn every_change_reads_back_as_written_across_its_range() {
    for spec in drills::numbers(&root())
        .unwrap()
        .iter()
        .map(|number| drill(number).spec)
    {
        for id in spec.changes.keys() {
            for step in 0..=37 {
                let pick = spec.pick(id, |number| number.nearest(number.max * f64::from(step) / 37.0));
                assert_eq!(spec.parse_repair(&[pick.to_string()]).unwrap()[0].value, pick.value);
            }
        }
    }
}

#[test]
fn the_menu_prices_each_unit() {
    for (number, id, expected) in [
        ("01", "app", "0.5 engineer-days, adds $280 a month per extra replica"),
        ("01", "timeout", "1 engineer-day"),
        (
            "04",
            "scale-up",
            "A few minutes' work, adds $1.18 for the day per extra replica",
        ),
        (
            "04",
            "large",
            "3 engineer-days, saves $2,160 a month at 10 replicas; each extra replica costs $144",
        ),
        ("08", "cores", "1 engineer-day, adds $16 a month per extra core"),
    ] {
        let offers = drill(number).menu().changes;
        assert_eq!(offers.iter().find(|offer| offer.id == id).unwrap().cost, expected);
    }
}

#[test]
fn a_drill_reads_the_table_of_cases_that_every_field_shares() {
    let table = std::fs::read_to_string(root().join("crates/support/quantity/tests/cases.json")).unwrap();
    let mut drill = drill("01");
    for case in serde_json::from_str::<Vec<serde_json::Value>>(&table).unwrap() {
        // No drill takes odds, and drills keep three decimals.
        let Some(expected) = case["value"]
            .as_f64()
            .or(case["converted"].as_f64())
            .filter(|_| case["unit"] != "1 in")
        else {
            continue;
        };
        let number = drill.spec.changes.get_mut("timeout").unwrap().number.as_mut().unwrap();
        number.unit = case["unit"].as_str().unwrap_or("ms").into();
        (number.min, number.max) = (-1e9, case["max"].as_f64().unwrap_or(1e9).max(expected));
        let change = format!("timeout = {}", case["text"].as_str().unwrap());
        let picks = drill
            .spec
            .parse_repair(&[change])
            .unwrap_or_else(|why| panic!("{case}: {why}"));
        assert!(
            (picks[0].value.unwrap() - expected).abs() < 0.0006,
            "{case}: {}",
            picks[0]
        );
    }
}

#[test]
fn invisible_characters_are_ignored() {
    let text = "cause = \"events/slow\u{200b}\"\nevidence = \"\u{feff}\"\nchanges = [\"timeout\u{200b} = 100\"]";
    let answer = Answer::parse(text, &drill("01")).unwrap();
    assert_eq!(
        [answer.cause, answer.evidence, drills::label(&answer.changes)],
        ["events/slow", "", "timeout = 100 ms"]
    );
}
