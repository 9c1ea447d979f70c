//! Tests editing routes and overload controls in the form.

use super::page::{changed, look, set};
use serde_json::{Value, json};
use system_analyser::read;

const SHOP: &str = r#"slo = "99% within 1 s"
[load]
rate = "10/s"
[component.web]
replicas = 1
latency = "1 ms"
calls = ["db"]
[component.db]
replicas = 1
latency = "1 ms"
[component.ads]
replicas = 1
latency = "1 ms"
[call.web.db]
circuit_breaker = true # why
[route.read]
share = "50%"
[route.home]
share = "50%"
entry = "web"
[route.home.component.web]
calls = ["ads"]
[route.home.call.web.ads]
count = 2
[fault.launch]
kind = "spike"
factor = 2
route = "home"
"#;

#[test]
fn a_circuit_breaker_gains_and_loses_settings_and_stays_on() {
    let tuned = set(SHOP, "call.web.db.circuit_breaker.open_for", "9 s");
    assert_eq!(tuned, SHOP.replace("= true", "= { open_for = \"9 s\" }"));
    assert_eq!(set(&tuned, "call.web.db.circuit_breaker", "true"), tuned);
    assert_eq!(set(&tuned, "call.web.db.circuit_breaker.open_for", ""), SHOP);
}

#[test]
fn routes_and_faults_follow_a_renamed_component_or_route() {
    for (table, old) in [("component", "web"), ("component", "ads"), ("route", "home")] {
        let renamed = changed(SHOP, json!({"rename": {"path": [table, old], "to": "new"}}));
        assert_eq!(renamed, SHOP.replace(old, "new"));
    }
}

#[test]
fn a_route_whose_only_callee_is_removed_makes_no_calls() {
    let without = changed(SHOP, json!({"remove": {"path": ["component", "ads"]}}));
    assert_eq!(read(&without).unwrap().routes[1].handlers[0].steps, []);
    assert_eq!(set(&without, "route.home.component.web.calls", "none"), without);
}

#[test]
fn a_route_offers_the_overrides_that_its_requests_reach() {
    let form = look(SHOP, Value::Null)["form"].take();
    let mut groups = form["groups"].as_array().unwrap().iter();
    let home = groups.find(|group| group["path"] == json!(["route", "home"])).unwrap();
    let additions = home["additions"].as_array().unwrap();
    let titles: Vec<&Value> = additions.iter().map(|addition| &addition[0]).collect();
    assert_eq!(titles, ["calls from users to web", "component ads"]);
    for addition in additions {
        let added = look(SHOP, json!({"add": {"path": addition[1]}}));
        assert!(added["mistake"].is_null() && added["text"] != SHOP, "{added}");
    }
}
