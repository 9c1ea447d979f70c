//! Property tests: no request may panic, because a panic aborts the WebAssembly instance.
//!
//! The cases are seeded. `ROUNDS=1000` runs a thousand times as many.

use proptest::prelude::*;
use serde_json::{Value, json};
use std::sync::LazyLock;
use test_support::cases;

/// The available labs.
static LABS: LazyLock<Vec<Value>> = LazyLock::new(|| asked(&json!({"op": "labs"}))["labs"].as_array().unwrap().clone());

/// Sends a request and checks that the response is JSON, with a message if it is an error.
fn answered(request: &str) -> Value {
    let answer: Value = serde_json::from_str(&labs::handle(request)).unwrap();
    if let Some(error) = answer.get("error") {
        assert!(error.as_str().is_some_and(|e| !e.is_empty()), "{request}: {answer}");
    }
    answer
}

fn asked(request: &Value) -> Value {
    answered(&request.to_string())
}

fn value() -> impl Strategy<Value = Value> {
    let known = prop::sample::select(vec![
        json!(0),
        json!(1),
        json!(-1),
        json!(0.5),
        json!(100),
        json!(1e308),
        json!(-1e308),
        json!(5e-324),
        json!(u64::MAX),
        json!(i64::MIN),
        json!(null),
        json!(true),
        json!([]),
        json!([1, 2]),
        json!({}),
        json!({"value": 1}),
        json!(""),
        json!("off"),
        json!("1e999"),
        json!("NaN"),
        json!("inf"),
        json!("\u{0}"),
        json!("<script>"),
    ]);
    prop_oneof![4 => known, 1 => any::<f64>().prop_map(|n| json!(n)), 1 => any::<String>().prop_map(|s| json!(s))]
}

/// Generates a lab and the names of two of its knobs.
fn lab() -> impl Strategy<Value = (Value, [Value; 2])> {
    any::<[prop::sample::Index; 3]>().prop_map(|[lab, a, b]| {
        let lab = &LABS[lab.index(LABS.len())];
        let knobs = lab["knobs"].as_array().unwrap();
        (
            lab["name"].clone(),
            [a, b].map(|knob| knobs[knob.index(knobs.len())].clone()),
        )
    })
}

proptest! {
    #![proptest_config(cases(250))]

    #[test]
    fn a_lab_starts_with_valid_settings_or_returns_an_error(
        (lab, knobs) in lab(),
        at in prop::array::uniform2(prop_oneof![value(), Just(json!("min")), Just(json!("max"))]),
        other in prop::option::weighted(0.1, (any::<String>(), value())),
        seed in any::<u64>(),
    ) {
        let mut settings = serde_json::Map::new();
        for (knob, at) in knobs.iter().zip(at) {
            let end = at.as_str().and_then(|end| knob.get(end)).cloned();
            settings.insert(knob["name"].as_str().unwrap().into(), end.unwrap_or(at));
        }
        settings.extend(other);
        let answer = asked(&json!({"op": "start", "lab": lab, "knobs": settings, "seed": seed}));
        match answer.get("run") {
            Some(run) => {
                let further = asked(&json!({"op": "advance", "run": run, "events": 100}));
                prop_assert!(further.get("more").is_some(), "{further}");
                prop_assert_eq!(asked(&json!({"op": "drop", "run": run})), json!({}));
            }
            None => prop_assert!(answer.get("error").is_some(), "{answer}"),
        }
    }

    #[test]
    fn a_map_is_drawn_for_any_cell_values(
        (lab, [across, down]) in lab(),
        cells in prop::collection::vec(prop::option::of(prop_oneof![any::<f64>(), -10.0..10.0, Just(0.0)]), 42),
        here in prop::option::of(any::<(f64, f64)>()),
        words in any::<[String; 2]>(),
        digits in any::<usize>(),
        width in any::<f64>(),
    ) {
        let (across, down) = (&across["name"], &down["name"]);
        let grid = asked(&json!({"op": "grid", "lab": lab, "across": across, "down": down}));
        let count = |side: &str| grid[side]["values"].as_array().unwrap().len();
        let cells = &cells[..count("across") * count("down")];
        asked(&json!({
            "op": "map", "lab": lab, "across": across, "down": down, "quantity": words[0], "unit": words[1],
            "digits": digits, "values": cells, "here": here, "width": width,
        }));
    }
}

proptest! {
    #![proptest_config(cases(1_000))]

    #[test]
    fn every_request_gets_a_response(
        op in prop::sample::select(vec!["start", "advance", "picture", "glance", "facts", "grid", "map", "drop", "calculate", "fly"]),
        fields in prop::collection::btree_map(
            prop::sample::select(vec!["lab", "knobs", "seed", "run", "events", "width", "across", "down", "model", "inputs", "values", "x"]),
            value(),
            0..5,
        ),
        at in any::<prop::sample::Index>(),
        typed in prop::option::of(any::<char>()),
    ) {
        let mut request = json!(fields);
        request["op"] = json!(op);
        let mut text: Vec<char> = request.to_string().chars().collect();
        if let Some(typed) = typed {
            let at = at.index(text.len());
            text[at] = typed;
        }
        answered(&text.into_iter().collect::<String>());
    }
}

#[test]
fn calibration_scores_predictions_and_claims_and_names_invalid_intervals() {
    let report = |intervals| asked(&json!({"op": "calibration", "width": 720, "intervals": intervals}));
    let scored = report(json!([
        {"name": "hit", "interval": [1, 10], "scale": "ratio", "value": 5},
        {"name": "claim", "interval": [1, 10], "scale": "ratio", "value": null, "text": "never"},
        {"name": "reversed", "interval": [10, 1], "scale": "ratio", "value": 5},
    ]));
    assert_eq!([&scored["inside"], &scored["count"]], [1, 2]);
    assert_eq!(scored["score"], "11.00");
    assert!(
        scored["chart"]
            .to_string()
            .contains("Result above the interval: claim.")
    );
    assert!(scored["notes"][0].to_string().contains("reversed is not counted"));
    assert_eq!(report(json!([]))["count"], 0);
}
