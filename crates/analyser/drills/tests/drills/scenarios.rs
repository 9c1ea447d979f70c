//! Compares panels and objectives with what can be calculated for small systems.

use drills::{Dashboard, Model, SEED, Spec, Trial};

const WEB: &str = "slo = '99% within 1 s'\nload.rate = '100/s'\n[component.web]\nreplicas = 2\nlatency = '10 ms'\n";

/// The dashboard without a repair, and the trials without and with `change`.
fn run(system: &str, seconds: u32, scenario: &str, change: &str) -> (Dashboard, [Trial; 2]) {
    let text = format!(
        "title = ''\nteaser = ''\nkind = 'incident'\nminutes = 15\nafter = 1\ndesigns = []\nhints = []\nrival = {{}}
        show = ['retries', 'service-time', 'cost']
        run.seconds = {seconds}
        budget = {{ monthly = 1000, days = 1 }}
        diagnosis = {{ cause = 'web/slow', evidence = ['web/rate'], why = '' }}
        change.a = {{ label = '', drawback = '', days = 1, set = {{ {change} }} }}
        repair = [{{ changes = ['a'], passes = true }}]
        [[scenario]]\nname = 'test'\n{scenario}"
    );
    let spec = Spec::parse("", &text).unwrap();
    let model = Model::new("00", system, &spec).unwrap();
    let trials = [vec![], vec!["a".into()]].map(|changes| model.trial(&model.picks(&changes).unwrap(), SEED).unwrap());
    (model.dashboard(&[], SEED).unwrap(), trials)
}

#[track_caller]
fn assert_near(dashboard: &Dashboard, id: &str, expected: f64) {
    let mean = dashboard.panel(id).unwrap().lines[0].mean(10..40).unwrap();
    assert!((mean / expected - 1.0).abs() < 0.08, "{id} is {mean}, not {expected}");
}

#[track_caller]
fn assert_repaired([without, with]: &[Trial; 2]) {
    assert!(
        !without.passed() && with.passed(),
        "{}\n{}",
        without.summary(),
        with.summary()
    );
}

#[test]
fn component_series_match_their_expected_values() {
    let system = format!(
        "{WEB}calls = ['cache']
        [component.cache]\nkind = 'cache'\nbackend = 'db'\nhit_rate = '60%'
        [component.db]\nreplicas = 1\nlatency = '100 ms'
        [call.cache.db]\ntimeout = '100 ms'\nattempts = 2"
    );
    let (dashboard, _) = run(&system, 300, "", "");
    // An exponential service time exceeds its mean with probability 1/e.
    let late = 1.0 / std::f64::consts::E;
    assert_near(&dashboard, "cache/hit-rate", 60.0);
    assert_near(&dashboard, "db/rate", 40.0 * (1.0 + late));
    assert_near(&dashboard, "db/errors", 100.0 * late);
    assert_near(&dashboard, "db/retries", 100.0 * late / (1.0 + late));
    assert_near(&dashboard, "db/latency", 100.0 * (1.0 - late));
    assert_near(&dashboard, "db/service-time", 100.0);
    assert_near(&dashboard, "db/busy", 100.0 * 4.0 * (1.0 + late) / 32.0);
}

#[test]
fn calls_that_a_pool_rejects_count_as_errors_but_have_no_latency() {
    let system = format!(
        "{WEB}calls = ['db']\n[component.db]\nreplicas = 1\nlatency = '20 ms'\n[call.web.db]\npool = 1\npool_timeout = '0 s'"
    );
    let (dashboard, _) = run(&system, 90, "", "");
    assert_near(&dashboard, "db/errors", 50.0);
    assert_near(&dashboard, "db/latency", 20.0);
}

#[test]
fn a_repair_can_remove_a_deployed_rate_limit() {
    let (dashboard, trials) = run(
        WEB,
        90,
        "deploy.component.web.rate_limit = '3/s'",
        "component.web.rate_limit = '(remove)'",
    );
    assert_eq!(dashboard.panel("web/errors").unwrap().summary, "0% → 97%");
    assert_repaired(&trials);
}

#[test]
fn a_small_route_cannot_hide_behind_a_large_one() {
    let system =
        format!("{WEB}[route.read]\nshare = '99.5%'\n[route.pay]\nshare = '0.5%'\ncomponent.web.error_rate = '50%'");
    assert_repaired(&run(&system, 90, "", "route.pay.component.web.error_rate = '0%'").1);
}

#[test]
fn a_repair_can_replace_a_component_that_is_priced_per_request() {
    let system = format!(
        "{WEB}calls = ['api']\n[component.api]\nkind = 'third party'\nlatency = '5 ms'\nprice = '$25 per million requests'"
    );
    let change = "component = { api = '(remove)', web.calls = ['own'], own = { replicas = 1, latency = '5 ms' } }";
    let (dashboard, trials) = run(&system, 30, "", change);
    assert_near(&dashboard, "api/cost", 50.0 * 730.0 * 3_600.0 * 25e-6);
    assert_repaired(&trials);
}

#[test]
fn a_queue_must_catch_up_within_the_grace_period() {
    let system = format!(
        "{}calls = ['jobs']
        [component.jobs]\nkind = 'queue'\nconsumer = 'worker'\nslo = '99% within 5 min'
        [component.worker]\nreplicas = 1\nconcurrency = 10\nlatency = '9 s'",
        WEB.replace("100/s", "1/s")
    );
    let more_workers = "component.worker.replicas = 2";
    let outage = "fault = { component = 'worker', kind = 'frozen', duration = '2 h' }\ngrace = 18000";
    assert_repaired(&run(&system, 27_000, outage, more_workers).1);

    // With this many workers, every item is delivered and then hangs, so no backlog shows.
    let (_, trials) = run(
        &system,
        900,
        "fault = { component = 'worker', kind = 'frozen' }",
        "component.worker.replicas = 200",
    );
    assert!(!trials.iter().any(Trial::passed));
}
