//! Running one fault on its own.

use super::advice::without_advice;
use super::{system, tiny_effort};
use serde_json::Value;
use system_analyser::{FaultReview, NamedFault, System};

fn shop() -> System {
    let components = r#"
        [component.web]
        replicas = 2
        latency = { mean = "5 ms" }
        calls = ["db"]
        [component.db]
        replicas = 2
        latency = { mean = "5 ms" }
        [fault.errors]
        component = "db"
        kind = "failing"
        duration = "5 s"
        slo = true
        [fault.hang]
        component = "web"
        kind = "frozen"
        duration = "10 s"
        slo = true
    "#;
    system("99% within 1 s", 50.0, components)
}

fn alone(system: &System, name: &str) -> Value {
    let fault = NamedFault::find(system, name).unwrap();
    serde_json::from_str(&FaultReview::of(system, &fault, tiny_effort(system), |_| {}).json()).unwrap()
}

#[test]
fn a_fault_has_the_same_results_alone_as_in_the_full_report() {
    let system = shop();
    let full = without_advice(&system);
    let full: Value = serde_json::from_str(&full.json()).unwrap();
    for name in ["errors", "db:frozen"] {
        let alone = alone(&system, name);
        for key in ["faults", "findings", "slos"] {
            for item in alone[key].as_array().unwrap() {
                assert!(full[key].as_array().unwrap().contains(item), "{name}: {item}");
            }
        }
        assert_eq!(alone["faults"].as_array().unwrap().len(), 1);
    }
}

#[test]
fn nothing_is_claimed_about_what_was_not_run() {
    let results = alone(&shop(), "errors");
    let [slo] = &results["slos"].as_array().unwrap()[..] else {
        panic!("{results}")
    };
    assert_eq!([&slo["name"], &slo["outcome"]], ["errors", "missed"]);
    for key in ["summary", "availability", "components"] {
        assert!(results.get(key).is_none(), "{key}");
    }
}

#[test]
fn an_automatic_fault_that_repeats_a_custom_one_gives_its_results() {
    assert_eq!(alone(&shop(), "web:frozen")["faults"][0]["name"], "hang");
}

#[test]
fn an_unknown_name_lists_the_valid_ones() {
    assert_eq!(
        NamedFault::find(&shop(), "db").err().unwrap(),
        "there is no fault named “db”; choose one of: errors, hang, web:slow, web:all-slow, web:frozen, db:slow, \
         db:all-slow, db:frozen"
    );
}
