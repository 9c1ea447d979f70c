use super::Goal;
use crate::fixture;
use design_schema::page::{Form, Knob};
use serde_json::{Value, json};

const GOAL: &str = r#"
title = "cut the tail"
situation = "It is slow."
fixed = "fault=slow-leaf"
fixed-note = "The load."
chart = "times"
caption = "Latency."
hint = "Hedge."
explanation = "It worked."
tempting = ["hedge_after=5"]
winners = ["hedge_after=20", "hedge_after=20 cancel=yes"]
controls = [
  { knob = "hedge_after", stops = [5, 20, "off"], start = "off" },
  { knob = "cancel", start = "no" },
  { knob = "policy", start = "at-once" },
]
targets = [
  { id = "p90", fact = "p90_wait", label = "p90", below = 100, counts-when = ["extra < 50"] },
  { id = "extra", fact = "extra", label = "Load", at-most = 5, scenario = "storm=2.5", chart = "load" },
]
misses = [{ when = ["p90 missed", "hedge_after = off"], text = "Too slow." }, { text = "Not yet." }]
"#;

fn form() -> Form {
    let mut form = fixture::form();
    let choices = [
        ("cancel", ["no", "yes"]),
        ("policy", ["at-once", "never"]),
        ("fault", ["none", "slow-leaf"]),
    ];
    for (name, [first, second]) in choices {
        let words = vec![(0.0, first.into()), (1.0, second.into())];
        let knob = Knob { name: name.into(), max: 1.0, default: 0.0, words, ..form.knobs[0].clone() };
        form.knobs.push(knob);
    }
    form
}

fn data(text: &str) -> Result<Value, String> {
    let goal = Goal::parse(text)?.expect("the text is not empty");
    goal.page_data(&form(), &mut |text| Ok(text.into()))
}

#[test]
fn names_become_numbers_and_moves_set_every_control() {
    let data = data(GOAL).unwrap();
    assert_eq!(data["fixed"], json!({ "fault": 1.0 }));
    assert_eq!(
        data["winners"][0],
        json!({ "hedge_after": 20.0, "cancel": 0.0, "policy": 0.0 })
    );
    assert_eq!(data["controls"][0]["stops"][2], json!({ "value": 0.0, "name": "off" }));
    assert_eq!(data["controls"][2]["stops"][0]["name"], "at once");
    assert_eq!(
        data["misses"][0]["when"],
        json!([{ "name": "p90", "operator": "missed" }, { "name": "hedge_after", "operator": "=", "value": 0.0 }])
    );
    for (index, kind) in ["slider", "switch", "menu"].into_iter().enumerate() {
        assert_eq!(data["controls"][index]["kind"], kind);
    }
}

#[test]
fn a_target_with_its_own_chart_does_not_inherit_the_caption() {
    let targets = &data(GOAL).unwrap()["targets"];
    assert_eq!(targets[0]["caption"], "Latency.");
    assert_eq!(targets[1]["caption"], Value::Null);
}

#[test]
fn a_mistake_is_reported_with_its_place() {
    for (right, wrong, error) in [
        ("hint =", "hints =", "unknown field `hints`"),
        (r#", "hedge_after=20 cancel=yes""#, "", "`winners` needs at least 2"),
        ("cancel=yes", "cancel=no", "winners: two of them have the same"),
        ("hedge_after=5", "hedge_after=6", "hedge_after=6 is not a stop"),
        ("hedge_after=5", "storm=2", "storm is not a control"),
        ("fault=slow-leaf", "cancel=yes", "fixed: cancel is a control"),
        ("fault=slow-leaf", "falt=1", "no knob “falt”; available: fault"),
        ("slow-leaf", "slow", "“slow” is neither a number nor a name"),
        ("storm=2.5", "storm=2.2", "extra: scenario: storm cannot be 2.2"),
        ("[5, 20,", "[500, 20,", "hedge_after cannot be 500"),
        ("[5, 20,", "[5, 5, 20,", "the stop 5 is listed twice"),
        (r#"stops = [5, 20, "off"], "#, "", "a slider needs `stops`"),
        (r#"start = "off""#, "start = 7", "hedge_after=7 is not a stop"),
        (r#"start = "no""#, "start = 0, names = []", "one label for each"),
        (r#"id = "extra""#, r#"id = "cancel""#, "“cancel” is used twice"),
        ("below = 100", "below = 1, at-most = 1", "p90: write exactly one"),
        ("below = 100", "below = 1, divide-by = 0", "a positive one"),
        ("extra < 50", "extra met", "takes only comparisons"),
        ("extra < 50", "extra < 50%", "without its unit"),
        ("extra < 50", "extra<50", "with spaces"),
        ("p90 missed", "p99 missed", "misses: “p99 missed”: there is no"),
        ("p90 missed", "cancel missed", "write TARGET met"),
        ("misses = [", "misses = [{ text = '' }, ", "move it to the end"),
    ] {
        let found = data(&GOAL.replace(right, wrong)).unwrap_err();
        assert!(found.contains(error), "{wrong}: {found}");
    }
}
