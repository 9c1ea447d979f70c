//! Tests the page API: form edits round-trip through the text, and results match the terminal's.

use proptest::prelude::*;
use serde_json::{Value, json};
use std::sync::LazyLock;
use system_analyser::read::vocabulary::CONNECTION_KEYS;
use system_analyser::{EXAMPLES, Effort, Page, Report, against, read};

const CHECKOUT: &str = EXAMPLES[0].1;

fn ask(page: &mut Page, request: Value) -> Value {
    serde_json::from_str(&page.handle(&request.to_string())).unwrap()
}

pub(super) fn look(text: &str, change: Value) -> Value {
    ask(
        &mut Page::default(),
        json!({"look": {"text": text, "change": change, "width": 360}}),
    )
}

pub(super) fn changed(text: &str, change: Value) -> String {
    let seen = look(text, change);
    seen["text"].as_str().unwrap_or_else(|| panic!("{seen}")).to_owned()
}

pub(super) fn set(text: &str, key: &str, to: &str) -> String {
    changed(
        text,
        json!({"set": {"path": key.split('.').collect::<Vec<_>>(), "to": to}}),
    )
}

fn list(value: &Value) -> &[Value] {
    value.as_array().unwrap()
}

fn field_value<'a>(group: &'a Value, key: &str) -> &'a str {
    let field = list(&group["fields"]).iter().find(|field| field["path"][0] == key);
    field.unwrap()["value"].as_str().unwrap()
}

/// Every form field, with its full path.
pub(super) fn fields(text: &str) -> Vec<(Vec<Value>, Value)> {
    let form = &look(text, Value::Null)["form"];
    let of = |group: &Value| -> Vec<_> {
        let one = |field: &Value| ([list(&group["path"]), list(&field["path"])].concat(), field.clone());
        list(&group["fields"]).iter().map(one).collect()
    };
    list(&form["groups"]).iter().flat_map(of).collect()
}

#[test]
#[ignore = "slow: fills in every example one field at a time"]
fn each_example_typed_into_an_empty_form_is_the_same_system() {
    for (name, text) in EXAMPLES {
        let mut typed = String::new();
        for (path, field) in fields(text).into_iter().filter(|(_, field)| field["value"] != "") {
            typed = changed(&typed, json!({"set": {"path": path, "to": field["value"]}}));
        }
        let [mut ours, mut theirs] = [&typed, text].map(|text| read(text).unwrap());
        ours.components
            .iter_mut()
            .chain(&mut theirs.components)
            .for_each(|component| component.line = 0);
        // Responses are edited as text.
        theirs.responses = Default::default();
        assert_eq!(ours, theirs, "{name}:\n{typed}");
    }
}

#[test]
fn every_key_has_a_field_and_every_choice_parses() {
    let text = format!("{CHECKOUT}[fault.f]\ncomponent = \"cart\"\nkind = \"slow\"\n");
    for (path, field) in fields(&text)
        .into_iter()
        .filter(|(path, _)| path.last().unwrap() != "kind")
    {
        // Some choices need another key, so only the value itself must be accepted.
        for choice in list(&field["choices"]) {
            let seen = look(&text, json!({"set": {"path": path, "to": choice}}));
            let error = seen["mistake"]["what"].as_str().unwrap_or_default();
            assert!(
                !error.contains("not valid") && !error.contains("must be"),
                "{path:?} {choice}: {error}"
            );
        }
    }
    // The parser lists a table's valid keys when an unknown key resembles none of them.
    for text in EXAMPLES.map(|(_, text)| format!("{text}\n[fault.f]\ncomponent = \"x\"\n")) {
        for group in &list(&look(&text, Value::Null)["form"]["groups"])[1..] {
            let path = Vec::from_iter(list(&group["path"]).iter().map(|name| name.as_str().unwrap()));
            let mut document: toml_edit::DocumentMut = text.parse().unwrap();
            let table = path.iter().fold(document.as_item_mut(), |table, name| &mut table[name]);
            table["zzzzzzzz"] = toml_edit::value(1);
            let mistake = read(&document.to_string()).unwrap_err();
            let (_, words) = mistake.what.split_once("; expected one of: ").unwrap();
            // A fault shows only the keys of its kind, a route's tables have their own groups, and its calls
            // share their connections.
            let is_shown = |word: &&str| match path[0] {
                "fault" => system_analyser::read::fault::keys_of(field_value(group, "kind")).contains(word),
                "route" => !["component", "call"].contains(word) && !CONNECTION_KEYS.contains(word),
                _ => true,
            };
            for word in words.split(", ").filter(is_shown) {
                assert!(
                    list(&group["fields"]).iter().any(|field| field["path"][0] == word),
                    "{word} of {path:?}"
                );
            }
        }
    }
}

#[test]
fn a_change_in_the_form_leaves_the_rest_of_the_text_as_it_is() {
    assert_eq!(
        set(CHECKOUT, "component.web.concurrency", " 24 "),
        CHECKOUT.replace("concurrency = 16", "concurrency = 24")
    );
    assert_eq!(
        set(CHECKOUT, "component.web.latency.p99", "90 ms"),
        CHECKOUT.replace("60 ms", "90 ms")
    );
    let with = set(CHECKOUT, "call.web.stock.timeout", "1 s");
    assert!(with.contains("[call.web.stock]\ntimeout = \"1 s\"\n"), "{with}");
    assert_eq!(set(&with, "call.web.stock.timeout", ""), CHECKOUT);
}

#[test]
fn a_part_is_renamed_and_removed_wherever_it_is_named() {
    let rename = |text: &str, old, new| changed(text, json!({"rename": {"path": ["component", old], "to": new}}));
    for (old, new) in [("web", "front"), ("payment", "bank"), ("stock", "depot")] {
        let named = |text: &str| {
            text.lines()
                .map(|line| line.split('#').next().unwrap().replace(old, new))
                .collect::<Vec<_>>()
        };
        let renamed = rename(CHECKOUT, old, new);
        assert_eq!(named(&renamed), named(CHECKOUT));
        assert_eq!(
            read(&renamed).map(|system| system.components.iter().any(|component| component.name == new)),
            Ok(true)
        );
        assert_eq!(rename(&renamed, new, old), CHECKOUT);
    }
    let taken = look(
        CHECKOUT,
        json!({"rename": {"path": ["component", "web"], "to": "cart"}}),
    );
    assert_eq!(taken["error"], "“cart” already exists; choose another name");
    for component in ["payment", "stock"] {
        let without = read(&changed(
            CHECKOUT,
            json!({"remove": {"path": ["component", component]}}),
        ))
        .unwrap();
        assert_eq!((without.components.len(), without.calls.len()), (4, 4));
    }
}

#[test]
fn editing_preserves_alternative_list_syntax() {
    let rename = json!({"rename": {"path": ["component", "east"], "to": "e1"}});
    for calls in [
        "calls = { any = [\"east\", \"west\"] }",
        "calls.any = [\"east\", \"west\"]",
        "calls = [{ any = [\n\"east\", # near\n\"west\"] }]",
    ] {
        let text = format!("[component.web]\n{calls}\n[component.east]\n[component.west]\n");
        let shown = |text: &str| {
            fields(text)
                .into_iter()
                .find(|(path, _)| *path == ["component", "web", "calls"])
                .unwrap()
                .1["value"]
                .take()
        };
        let renamed = changed(&text, rename.clone());
        assert_eq!(
            (shown(&renamed), renamed.contains("# near")),
            (json!("e1 or west"), calls.contains('#'))
        );
        assert_eq!(
            shown(&changed(&text, json!({"remove": {"path": ["component", "east"]}}))),
            "west"
        );
    }
    assert!(look("[component.east]\n[call.web.e1]\nattempts = 2", rename)["error"].is_string());
}

#[test]
fn comments_above_a_removed_key_are_preserved() {
    assert_eq!(set(CHECKOUT, "name", ""), CHECKOUT.replace("name = \"Checkout\"\n", ""));
    let text = "[component.a]\nreplicas = 2\n# concurrency = 8\n[component.b]\n";
    assert_eq!(
        changed(text, json!({"remove": {"path": ["component", "b"]}})),
        text.replace("[component.b]\n", "")
    );
}

#[test]
fn an_invalid_description_still_has_a_diagram_and_names_the_field() {
    let seen = look(&set(CHECKOUT, "component.stock.calls", "ledger"), Value::Null);
    assert_eq!(
        (&seen["mistake"]["key"], &seen["form"]["missing"]),
        (&json!("component.stock.calls"), &json!(["ledger"]))
    );
    assert!(seen["picture"]["svg"].as_str().unwrap().contains(">not described yet<"));
    let added = look(
        seen["text"].as_str().unwrap(),
        json!({"add": {"path": ["component", "ledger"]}}),
    );
    assert_eq!(added["mistake"]["key"], "component.ledger.replicas");
    assert_eq!(look("name = ", Value::Null)["form"], Value::Null);
}

#[test]
fn a_name_is_text_in_the_picture() {
    let seen = look(
        CHECKOUT,
        json!({"rename": {"path": ["component", "stock"], "to": "<b>\"倉\" & 'x'"}}),
    );
    let picture = seen["picture"]["svg"].as_str().unwrap();
    assert!(
        seen["mistake"].is_null() && picture.contains("&lt;b&gt;") && !picture.contains("<b>"),
        "{seen}"
    );
}

/// The final result from two workers that alternate runs.
fn judged(request: &Value) -> Value {
    let mut executor = [Page::default(), Page::default()];
    let mut responses = executor.each_mut().map(|page| ask(page, request.clone()));
    while let Some(due @ 1..) = responses[0]["due"].as_u64() {
        let run = |case: u64| ask(&mut executor[case as usize % 2], json!({"run": {"case": case}}))["result"].take();
        let results: Vec<Value> = (0..due).map(run).collect();
        responses = executor
            .each_mut()
            .map(|page| ask(page, json!({"take": {"results": results}})));
    }
    assert_eq!(responses[0], responses[1]);
    responses[0]["answer"].take()
}

#[test]
fn a_quick_evaluation_has_no_advice_unless_alternatives_are_requested() {
    let text = super::text(
        "99% within 1 s",
        100.0,
        "[component.api]\nreplicas = 1\nconcurrency = 10\nlatency = '125 ms'",
    );
    let rows = |quick: bool, alternatives: bool| {
        let case = json!({"text": text, "seed": 1, "width": 480, "effort": 0.02, "quick": quick, "alternatives": alternatives});
        list(&judged(&json!({ "judge": case }))["changes"]).len()
    };
    // The table has a header.
    assert_eq!([rows(true, false), rows(false, false)], [0, 2]);
    assert!(rows(true, true) > 2);
}

#[test]
#[ignore = "slow: repeats long simulations"]
fn page_workers_match_the_terminal() {
    let system = read(CHECKOUT).unwrap();
    let effort = Effort::of(&system, 3).times(0.02);
    let mut request = json!({"judge": {"text": CHECKOUT, "seed": 3, "width": 480, "effort": 0.02}});
    let answer = Report::of(&system, effort);
    let response = judged(&request);
    assert_eq!(
        response["sections"],
        json!([&answer.sections()[..], &[answer.crossovers()]].concat())
    );
    assert_eq!(list(&response["faults"]).len(), 3);
    let review = system_analyser::Review::of(&system, effort, system_analyser::Depth::Full, |_| {}, |_| {});
    assert_eq!(response["markdown"], review.markdown());

    let other = set(CHECKOUT, "component.web.replicas", "9");
    let (rows, ahead) = against(&system, &read(&other).unwrap(), effort).unwrap();
    request["judge"]["against"] = other.into();
    let response = judged(&request);
    assert_eq!(
        (&response["rows"], &response["sections"]),
        (&json!(rows), &json!([ahead]))
    );
}

#[test]
fn the_timeline_shows_a_frozen_components_backlog() {
    let components = "[component.web]\nreplicas = 2\nlatency = { mean = \"10 ms\" }\n[fault.f]\ncomponent = \"web\"\nkind = \"frozen\"\nduration = \"5 s\"";
    let system = super::system("99 % within 1 s", 1_000.0, components);
    // Simulated at one-tenth scale.
    let timeline =
        system_analyser::faults::FaultImpact::of(&system, &system.faults[0], Effort::of(&system, 1).times(0.012))
            .timeline;
    let at = |seconds: f64| timeline.0.iter().find(|moment| moment.seconds == seconds).unwrap();
    super::near(at(5.0).components[0].waiting.into(), 5_000.0, 0.15);
    assert_eq!([at(-1.0).on_time, at(2.0).on_time], [Some(1.0), Some(0.0)]);
    // The backlog is long gone in the last 10 s.
    let calm = timeline.0.iter().rev().take(10);
    let utilisation: f32 = calm.map(|moment| moment.components[0].utilisation / 10.0).sum();
    super::near(utilisation.into(), 10.0 / 64.0, 0.35);
}

#[test]
fn out_of_order_instructions_are_rejected() {
    let mut page = Page::default();
    assert_eq!(
        ask(&mut page, json!({"run": {"case": 0}}))["error"],
        "no evaluation is in progress"
    );
    ask(
        &mut page,
        json!({"judge": {"text": CHECKOUT, "seed": 1, "width": 480, "effort": 0.001}}),
    );
    assert!(ask(&mut page, json!({"run": {"case": 999}}))["error"].is_string());
    assert!(ask(&mut page, json!({"take": {"results": []}}))["error"].is_string());
}

proptest! {
    #![proptest_config(test_support::cases(64))]

    #[test]
    fn whatever_is_typed_into_a_field_the_text_stays_toml(field: prop::sample::Index, words in "(web|cart| and | or |,|\"|\\\\|\\PC){0,6}") {
        static ALL: LazyLock<Vec<(Vec<Value>, Value)>> = LazyLock::new(|| fields(CHECKOUT));
        let seen = look(CHECKOUT, json!({"set": {"path": field.get(&ALL).0, "to": words}}));
        prop_assert!(seen["form"].is_object() && seen["picture"]["svg"].is_string(), "{seen}");
    }
}
