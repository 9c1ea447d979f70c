//! Tests cancellation, ejection and refused connections against a real nginx's measurements, and without a proxy.

use super::advice::{advised, edited, headline, without_advice};
use super::responses::{mean, results};
use super::verdicts::{downtime, fixture_text, inject};
use super::{near, small_effort, steady, system};
use system_analyser::faults::FaultImpact;
use system_analyser::read;
use system_analyser::recovery::Recovery;

const STALL: &str = "component = 'db'\nkind = 'frozen'\nduration = '15 s'";
const CANCELS: &str = ", cancel_on_disconnect = true";

fn nginx(edits: &[(&str, &str)], fault: &str) -> FaultImpact {
    let text = (edits.iter()).fold(fixture_text("nginx"), |text, (old, new)| text.replace(old, new));
    inject(&read(&format!("{text}[fault.f]\n{fault}")).unwrap(), 1)
}

fn failed(impact: &FaultImpact) -> f64 {
    impact.during.failed / impact.during.total
}

/// Counts from the start of the 15 s stall, as the measurements do.
#[track_caller]
fn recovers_at(impact: &FaultImpact) -> f64 {
    let Recovery::After(seconds) = impact.recovery else {
        panic!("{:?}", impact.recovery)
    };
    15.0 + seconds
}

#[test]
fn a_killed_server_fails_no_request_and_only_a_hung_one_is_the_worst_fault() {
    assert_eq!(
        failed(&nginx(
            &[],
            "component = 'app'\nreplicas = 1\nkind = 'down'\nduration = '3 min'"
        )),
        0.0
    );
    let worst = |edits| {
        let system = edited("nginx", edits);
        headline(&advised(&system, small_effort(&system), 0), "Worst fault")
    };
    assert!(!worst(&[]).contains("replicas of app"));
    let said = worst(&[(CANCELS, ""), (", eject_after = 1, when_down = \"refuses\"", "")]);
    assert!(
        said.contains("that is down hangs.") && said.contains("component.app.when_down (hangs)"),
        "{said}"
    );
}

#[test]
fn a_frozen_server_causes_a_collapse_only_if_nginx_ignores_disconnects() {
    let fault = "component = 'app'\nreplicas = 1\nkind = 'frozen'\nduration = '150 s'";
    let by_default = nginx(&[], fault);
    near(by_default.during.share(), 0.5, 0.1);
    near(failed(&by_default), 0.12, 0.25);
    near(
        failed(&nginx(&[(CANCELS, ""), ("eject_after = 1", "eject_after = 0")], fault)),
        0.64,
        0.25,
    );
}

#[test]
fn max_conns_protects_less_when_nginx_frees_abandoned_connections() {
    let pool = ("\"0 ms\"", "\"0 ms\", pool = 20, pool_timeout = '0 s'");
    near(recovers_at(&nginx(&[pool], STALL)), 46.0, 0.33);
    near(recovers_at(&nginx(&[pool, (CANCELS, "")], STALL)), 16.0, 0.33);
}

#[test]
fn ejection_ends_a_stall_only_if_nginx_times_out_first() {
    let timeouts = [("\"2 s\"", "'5 s'"), ("\"60 s\"", "'2 s'")];
    // The measured 141 to 148 failures imply 15 to 17 s. The model is over a third later than that: its first trial
    // narrowly times out, which costs one `eject_for`.
    assert!(recovers_at(&nginx(&timeouts, STALL)) <= 17.0 + 10.0);
    assert_eq!(nginx(&[], STALL).recovery, Recovery::Never);
}

#[test]
fn cancellation_spreads_only_through_components_that_cancel() {
    let recovers = |web: bool, db: bool| {
        let components = format!(
            "[component]\nweb = {{ replicas = 2, concurrency = 5000, latency = '1 ms', calls = 'db', cancel_on_disconnect = {web} }}\n\
             db = {{ kind = 'store', replicas = 1, concurrency = 4, latency = '60 ms', cancel_on_disconnect = {db} }}\n\
             [call.users.web]\ntimeout = '1 s'\nattempts = 2\n[fault.f]\n{STALL}"
        );
        inject(&system("99% within 1 s", 40.0, &components), 1)
            .recovery
            .recovers()
    };
    assert_eq!(
        [recovers(true, true), recovers(true, false), recovers(false, true)],
        [true, false, false]
    );
}

#[test]
fn error_responses_eject_a_replica_only_on_request_and_never_the_only_one() {
    let impact = |keys: &str| {
        let components = format!(
            "[component.web]\nlatency = '5 ms'\neject_after = 1\n{keys}\n\
             [fault.f]\ncomponent = 'web'\nreplicas = 1\nkind = 'failing'\nduration = '25 s'"
        );
        inject(&system("99% within 1 s", 100.0, &components), 1)
    };
    near(failed(&impact("replicas = 4")), 0.25, 0.1);
    // One request ejects it, and one trial fails every 10 s.
    near(
        failed(&impact("replicas = 4\neject_on_errors = true")),
        3.0 / 2_500.0,
        0.35,
    );
    assert_eq!(
        impact("replicas = 1\neject_on_errors = true").recovery,
        Recovery::After(0.0)
    );
}

#[test]
fn a_refused_call_is_retried_without_a_timeout_but_a_lost_zone_still_hangs() {
    let with = |rest: &str| {
        let components = format!(
            "[component]\nweb = {{ replicas = 1, latency = '1 ms', calls = 'api', availability = '100%' }}\n\
             api = {{ replicas = 4, latency = '5 ms', when_down = 'refuses' }}\n\
             [call.web.api]\nattempts = 2\n[fault.f]\nkind = 'down'\n{rest}"
        );
        system("99% within 1 s", 100.0, &components)
    };
    let crash = with("component = 'api'\nreplicas = 1");
    assert!(failed(&inject(&crash, 1)) < 0.001 && downtime(&crash) < 1e-9);
    let zone = with("shared = 'zone'\n[shared.zone]\ncount = 4\ncomponents = 'api'");
    assert!(inject(&zone, 1).during.share() < 0.2 && downtime(&zone) > 1e-6);
}

#[test]
fn a_hedged_timeout_ejects_the_replica_that_hung() {
    for (replicas, hedge) in [(3, "'499 ms'"), (2, "'50 ms', retry_budget = '10%'")] {
        let components = format!(
            "[component.api]\nreplicas = {replicas}\nlatency = '10 ms'\neject_after = 1\n\
             [call.users]\napi = {{ timeout = '500 ms', hedge_after = {hedge} }}\n\
             [fault.f]\ncomponent = 'api'\nreplicas = 1\nkind = 'frozen'\nduration = '60 s'"
        );
        let on_time = inject(&system("99% within 1 s", 100.0, &components), 1).during.share();
        assert!(on_time > 0.99, "{hedge}: {on_time}");
    }
}

/// A proxy that cancels when its users leave, after 500 ms. `api` and `call` are further keys.
fn behind_proxy(per_s: u32, api: &str, call: &str, fault: &str) -> String {
    format!(
        "slo = '99% within 1 s'\nload.rate = '{per_s}/s'\n[component]\n\
         web = {{ replicas = 1, concurrency = 50000, latency = '1 ms', availability = '100%', calls = 'api'{CANCELS} }}\n\
         api = {{ concurrency = 100, latency = '100 ms', {api} }}\n\
         [call]\nusers.web.timeout = '500 ms'\nweb.api = {{ {call} }}\n[fault.f]\ncomponent = 'api'\n{fault}"
    )
}

#[test]
fn availability_counts_trial_requests_and_no_ejection_of_cancelled_calls() {
    let down = |eject_after: u32, timeout: &str| {
        let api = format!("replicas = 3, eject_after = {eject_after}, detection_time = '1 day'");
        downtime(
            &read(&behind_proxy(
                20,
                &api,
                &format!("timeout = '{timeout}'"),
                "kind = 'down'",
            ))
            .unwrap(),
        )
    };
    // A replica is down 0.1% of the time, and one of the 69 requests that it is due in 10.4 s is a trial.
    near(down(1, "400 ms"), 0.001 / 69.0, 0.05);
    // Its first 600 requests take 90 s of the hour.
    near(down(600, "400 ms"), 0.001 * (1.0 / 69.0 + 90.0 / 3_600.0), 0.05);
    near(down(1, "60 s"), 0.001, 0.01);
}

/// When the only response recovers, counted from the start of the fault.
fn response_recovers_at(text: &str) -> f64 {
    let (all, findings) = results(text);
    assert_eq!(all[1]["outcome"], "recovers", "{findings}");
    mean(&all[1], "recovery_time")
}

#[test]
fn an_ejected_replica_returns_once_it_is_the_only_one() {
    let api = "replicas = 2, eject_after = 1, eject_on_errors = true";
    let fault = "kind = 'failing'\n[[fault.f.response.r]]\nat = '5 s'\nend_fault = true\ncomponent.api.replicas = 1";
    assert!(response_recovers_at(&behind_proxy(20, api, "", fault)) < 8.0);
}

#[test]
fn a_cancelled_trial_returns_a_replica_to_rotation() {
    // The restart ejects both replicas, whose trials are cancelled at 15.5 s. The next ones would be at 25 s.
    let fault = "kind = 'frozen'\nduration = '17 s'\n[[fault.f.response.r]]\nat = '5 s'\nrestart = 'api'";
    let at = response_recovers_at(&behind_proxy(20, "replicas = 2, eject_after = 1", "", fault));
    assert!(at < 21.0, "{at}");
}

#[test]
fn a_cancelled_call_neither_opens_a_breaker_nor_keeps_it_half_open() {
    let recovery =
        |call: &str, fault: &str| inject(&read(&behind_proxy(100, "replicas = 2", call, fault)).unwrap(), 1).recovery;
    let breaker = "timeout = '60 s', circuit_breaker = { open_for = '60 s' }";
    let after = recovery(breaker, "kind = 'frozen'\nduration = '10 s'");
    assert!(matches!(after, Recovery::After(..5.0)), "{after:?}");
    // The bulkhead's rejections open this one, and then its trials are cancelled.
    let bulkhead = "pool = 25, pool_timeout = '0 s', circuit_breaker.error_rate = '20%'";
    assert!(recovery(bulkhead, "kind = 'frozen'\nduration = '30 s'").recovers());
}

#[test]
fn a_slow_replica_that_cancels_keeps_no_backlog_in_a_scaled_down_run() {
    let api = format!("replicas = 20, load_balancing = 'random'{CANCELS}");
    for call in ["timeout = '500 ms'", ""] {
        let text = behind_proxy(10_000, &api, call, "replicas = 1\nkind = 'slow'\nduration = '60 s'");
        let after = inject(&read(&text).unwrap(), 1).recovery;
        assert!(matches!(after, Recovery::After(..5.0)), "{call}: {after:?}");
    }
}

fn queue(keys: &str, worker: &str) -> system_analyser::System {
    let components = format!(
        "[component.jobs]\nkind = 'queue'\nconsumer = 'worker'\n{keys}\n\
         [component.worker]\nreplicas = 2\nlatency = '120 ms'\n{worker}"
    );
    system("99% within 500 ms", 20.0, &components)
}

#[test]
fn a_redelivery_delay_spares_the_consumer_but_makes_items_late() {
    let outage = "[fault.f]\ncomponent = 'worker'\nkind = 'failing'\nduration = '100 s'";
    let impact = inject(&queue("redelivery_delay = '30 s'", outage), 1);
    let peak = |of: fn(&system_analyser::timeline::State) -> f32| {
        let moments = impact.timeline.0.iter();
        f64::from(
            moments
                .flat_map(|moment| &moment.components)
                .map(of)
                .fold(0.0, f32::max),
        )
    };
    // The first items are delivered at 0, 30, 60, 90 and 120 s.
    near(peak(|state| state.oldest.unwrap_or(0.0)), 120.0, 0.1);
    let slow = queue("redelivery_delay = '1 day'", "error_rate = '1.5%'");
    near(1.0 - steady(&slow).of_queue(&slow, 0).unwrap().share, 0.015, 0.15);
}

#[test]
fn a_queue_can_be_priced_per_request() {
    let cost = headline(
        &without_advice(&queue("price = '$0.40 per million requests'", "")),
        "Cost",
    );
    assert!(
        cost.starts_with("$10.51 a month.") && cost.contains("peak_to_mean") && !cost.contains("replica"),
        "{cost}"
    );
}
