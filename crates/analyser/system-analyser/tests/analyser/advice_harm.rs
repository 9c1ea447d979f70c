//! Tests that the advice does no harm to a healthy system, and agrees with the rest of the summary.

use super::advice::{
    applied, assert_advises, best_settings, changes, headline, review, verdicts, with_alternatives, without_advice,
};
use super::verdicts::fixture_text;
use serde_json::Value;
use system_analyser::{Outcome, Review, read};

/// The ticket shop at a third of its load, with some of its text replaced and more added.
fn shop(edits: &[(&str, &str)], more: &str) -> String {
    let text = fixture_text("ticket-shop").replace("300 per second", "100 per second");
    edits.iter().fold(text, |text, (old, new)| text.replace(old, new)) + more
}

/// Reviews a healthy system, and checks that no change that is offered makes its requests fail or be late.
fn harmless_review(text: &str) -> Review {
    let review = with_alternatives(&read(text).unwrap());
    let before = super::steady(&read(text).unwrap());
    for change in changes(&review) {
        let after = super::steady(&read(&applied(text, &change)).unwrap());
        assert!(
            after.success_rate().share > before.success_rate().low - 1e-4,
            "{change}"
        );
        assert!(after.on_time.high > before.on_time.share, "{change}");
    }
    review
}

fn seconds(setting: &Value) -> f64 {
    quantity::seconds(setting["value"].as_str().unwrap()).unwrap()
}

#[test]
fn a_timeout_outlasts_a_rare_slow_call_behind_it() {
    let rare = shop(&[("= 10000", "= 64"), ("share = \"10%\"", "share = \"1%\"")], "");
    let zones = "[shared.zone]\ncount = 3\navailability = '99.95%'\n[call.users.lb]\ntimeout = '3 s'\nattempts = 3";
    for text in [rare, shop(&[("= 10000", "= 64")], zones)] {
        let best = &changes(&harmless_review(&text))[0];
        let mut settings = best["settings"].as_array().unwrap().iter();
        let timeout = settings.find(|one| one["path"] == serde_json::json!(["call", "lb", "api", "timeout"]));
        // The p99.9 of a payment is 1.4 s.
        assert!(seconds(timeout.expect("lb's calls hang")) > 1.4, "{best}");
    }
}

#[test]
fn a_rare_slow_route_gets_its_own_timeout() {
    for timeout in ["", "timeout = '250 ms'"] {
        let text = format!(
            "slo = '99% within 300 ms'\nload.rate = '50/s'\nroute.browse.share = '98%'\n\
             route.export = {{ share = '2%', slo = '90% within 30 s', component.db.latency = '2 s' }}\n\
             component.api = {{ replicas = 3, latency = '10 ms', calls = 'db' }}\n\
             component.db = {{ kind = 'store', replicas = 3, latency = '5 ms' }}\n[call.api.db]\n{timeout}"
        );
        let after = read(&applied(&text, &changes(&review(&read(&text).unwrap()))[0])).unwrap();
        let of = |route| {
            (after.calls.iter())
                .find(|call| call.from.is_some() && call.route == route)
                .unwrap()
                .timeout
        };
        assert!(of(None) < 0.3 && of(Some(1)) > 10.0, "{:?}", after.calls);
    }
}

#[test]
fn a_timeout_that_misses_the_availability_target_is_named_and_raised() {
    let text = shop(&[], "timeout = '600 ms'\n[call.api.cache]\ntimeout = '270 ms'");
    let before = review(&read(&text).unwrap());
    assert_advises(
        &before,
        "the `timeout` of call.api.payment (600 ms) cuts off",
        "Set `timeout = \"2.3 s\"` on call.api.payment",
    );
    let after = verdicts(&read(&applied(&text, &changes(&before)[0])).unwrap());
    assert!(after.iter().all(|one| one.outcome == Outcome::Met), "{after:?}");
}

#[test]
fn retries_that_a_healthy_system_needs_are_left_alone() {
    let review = harmless_review(&fixture_text("retries-hide-errors"));
    assert!(best_settings(&review).contains("call.driver.redis.timeout"));
    assert!(
        changes(&review)
            .iter()
            .all(|one| !one["text"].to_string().contains("retry_budget"))
    );
}

#[test]
fn missing_timeouts_come_first_without_an_availability_target() {
    let review = harmless_review(&shop(&[("availability = \"99.9%\"", "")], ""));
    assert_advises(&review, "Hung calls to", "Set `timeout");
    assert!(best_settings(&review).contains("call.api.cache.timeout"));
    let best = &changes(&review)[0];
    assert!(best["bad_minutes_saved"].as_f64() > Some(120.0) && best["added_monthly_cost"] == 0.0);
    let table = "| Change | Cost | Performance | Under failure |\n|---|---|---|---|\n| Set `timeout";
    assert!(review.markdown().contains(table));
}

#[test]
fn an_slo_that_errors_miss_says_so() {
    let text = "slo = '99% within 1 s'\nload.rate = '20/s'\n\
        route.browse = { share = '80%', component.web.calls = [] }\nroute.buy.share = '20%'\n\
        component.web = { replicas = 2, latency = '5 ms', calls = 'cart' }\n\
        component.cart = { replicas = 2, latency = '5 ms', error_rate = '100%' }";
    let said = headline(&without_advice(&read(text).unwrap()), "Worst risk");
    let cause = "100% of requests on route buy fail, mainly because of errors: cart has an `error_rate` of 100%.";
    assert!(said.contains(cause), "{said}");
}

#[test]
fn a_queue_limit_that_is_too_tight_is_raised() {
    let api =
        "[component.api]\nreplicas = 2\nconcurrency = 4\nlatency = '30 ms'\nqueue_limit = 0\nprice = '$90 a month'";
    let review = review(&super::system("99% within 1 s", 100.0, api));
    assert_advises(
        &review,
        "calls to api are rejected",
        "Set `queue_limit = 4` on component.api.",
    );
}

#[test]
fn shedding_an_overload_says_what_it_rejects() {
    let api = "[component.api]\nreplicas = 1\nconcurrency = 10\nlatency = '125 ms'";
    let review = with_alternatives(&super::system("99% within 1 s", 100.0, api));
    assert_eq!(best_settings(&review), "component.api.replicas = 2");
    let shedding = review
        .change_table()
        .into_iter()
        .find(|row| row[0].contains("queue_limit"));
    assert!(shedding.unwrap()[2].contains("At peak load, it rejects 2"));
}

#[test]
fn capacity_comes_with_the_limit_that_the_bottleneck_was_hiding() {
    let components = "[component]\napi = { replicas = 1, concurrency = 2, latency = '50 ms', calls = 'db' }\n\
        db = { kind = 'store', replicas = 1, concurrency = 2, latency = '8 ms', queue_limit = 0 }";
    let review = review(&super::system("99% within 1 s", 50.0, components));
    let best = &changes(&review)[0];
    assert_eq!(best["slos"][0]["outcome"], "met", "{best}");
    assert!(best_settings(&review).contains("component.db.queue_limit"), "{best}");
}
