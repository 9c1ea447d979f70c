//! Ending an outage and preventing the next are judged separately, here in a small retry storm.

use drills::{Drill, Files, Model, SEED, Stage, Verdict};

/// `db` serves 100 requests/s. It gets 40 from `read`, and 20 from a new feature in `web`.
const SYSTEM: &str = "
slo = '99% within 1 s'
[component.web]
replicas = 1
concurrency = 5000
latency = '1 ms'
calls = ['db']
[component.db]
replicas = 1
concurrency = 2
queue_limit = 500
latency = { p50 = '20 ms', p99 = '30 ms' }
[route.read]
rate = '40/s'
call.web.db = { timeout = '1 s', attempts = 5, backoff = '1 ms' }
[route.feature]
rate = '20/s'
call.web.db = { timeout = '1 s', optional = true }
";

/// A burst on the feature fills the queue. Then `read` makes 5 × 40 attempts a second, which keeps it full.
const DRILL: &str = "
title = ''
teaser = ''
kind = 'incident'
minutes = 15
after = 1
designs = []
hints = []
rival = {}
act_at = 45
budget = { monthly = 1000, days = 1 }
diagnosis = { cause = 'db/retries', evidence = ['db/rate'], why = '' }
repair = [{ changes = ['drop'], passes = true }]
[[scenario]]
name = 'the incident'
fault = { kind = 'spike', route = 'feature', factor = 10, duration = '15 s' }
on_time = { feature = 0 }
[change]
roll-back = { label = '', drawback = '', days = 0, temporary = true, set.route.feature.call.web.db.share = '0%' }
drop = { label = '', drawback = '', days = 1, set.route.feature.call.web.db.share = '0%' }
throttle = { label = '', drawback = '', days = 0, temporary = true, set.component.db.rate_limit = '80/s' }
queue = { label = '', drawback = '', days = 1, set.component.db.queue_limit = 30, set.component.db.concurrency = 6 }
restart = { label = '', drawback = '', days = 0, temporary = true, restart = 'db' }
wait = { label = '', drawback = '', days = 0, temporary = true }
rewire = { label = '', drawback = '', days = 1, set.component.spare = { replicas = 1, latency = '1 ms' }, set.route.feature = { component.web.calls = ['db', 'spare'], call.web.db.share = '0%' } }
";

fn files(edits: &[(&str, &str)]) -> Files {
    let edit = |text: String, (old, new): &(&str, &str)| {
        assert!(text.contains(old), "{old}");
        text.replace(old, new)
    };
    let drill = edits.iter().fold(DRILL.into(), edit);
    Files { number: "00".into(), system: SYSTEM.into(), drill, results: String::new() }
}

fn storm(edits: &[(&str, &str)]) -> Drill {
    let files = files(edits);
    let spec = files.spec().unwrap();
    let results = Model::new("00", SYSTEM, &spec).unwrap().record().unwrap();
    Drill { number: files.number, system: files.system, spec, results }
}

/// Checks the stage, and how the answers to the two questions begin.
#[track_caller]
fn expect(drill: &Drill, changes: &[&str], stage: Stage, [ends, prevents]: [&str; 2]) -> Verdict {
    let verdict = drills::judge(drill, &crate::answer(drill, changes)).unwrap();
    let text = Verdict { menu: None, ..verdict.clone() }
        .text()
        .replace('\u{202f}', " ");
    assert!(
        verdict.stage == stage
            && text.contains(&format!("Does it end this outage? {ends}"))
            && text.contains(&format!("Would it prevent the next one? {prevents}")),
        "{text}"
    );
    verdict
}

#[test]
fn a_rollback_does_not_end_a_retry_storm_but_a_throttle_does() {
    let drill = storm(&[]);
    expect(&drill, &["roll-back"], Stage::Repair, ["No. You act at 45 s", "No"]);
    expect(&drill, &["throttle"], Stage::Mitigated, ["Yes", "No"]);
    let verdict = expect(&drill, &["drop"], Stage::Solved, ["No", "Yes"]);
    assert!(verdict.headline.contains("doesn't end this one"));
    expect(&drill, &["queue"], Stage::Solved, ["Yes", "Yes"]);
    expect(
        &drill,
        &["queue", "drop"],
        Stage::Repair,
        ["Yes", "Yes, but it is over budget"],
    );
}

#[test]
fn a_repair_that_keeps_requests_on_time_prevents_the_outage_even_if_it_misses_another_limit() {
    let drill = storm(&[("on_time =", "at_most = { 'db/busy' = 1 }\non_time =")]);
    let verdict = expect(
        &drill,
        &["queue"],
        Stage::Mitigated,
        ["Yes", "Yes, but the system then misses"],
    );
    assert!(
        verdict.headline.ends_with("but misses 1 of 4 objectives."),
        "{}",
        verdict.headline
    );
}

#[test]
fn the_outage_is_unchanged_until_the_action_which_both_dashboards_mark() {
    let drill = storm(&[]);
    let verdict = expect(&drill, &["restart"], Stage::Mitigated, ["Yes", "No"]);
    let (observed, replay) = (&drill.results.dashboard, &verdict.replays[0].dashboard);
    let acts = replay.axis.point(45.0);
    let [yours, original] = [0, 1].map(|line| &replay.panel("db/rate").unwrap().lines[line]);
    assert_eq!(
        yours.values[..acts],
        observed.panel("db/rate").unwrap().lines[0].values[..acts]
    );
    let [yours, original] = [yours, original].map(|line| line.mean(acts + 30..acts + 60).unwrap());
    assert!(
        (55.0..65.0).contains(&yours) && original > 200.0,
        "{yours} and {original}"
    );
    // The axes run from −27 s to 90 s and to 225 s.
    assert!(observed.html().contains("class=\"panel-action\" x1=\"61.5%\""));
    assert!(replay.html().contains("class=\"panel-action\" x1=\"28.6%\""));
    assert!(observed.text().contains("▼ You will act at 45") && replay.text().contains("▼ You act at 45"));
}

#[test]
fn a_structural_change_can_pass_but_is_never_said_to_end_an_outage() {
    let drill = storm(&[]);
    let verdict = expect(&drill, &["rewire"], Stage::Solved, ["Not tested", "Yes"]);
    assert_eq!(verdict.headline, "Solved: your repair prevents the next outage.");
    expect(
        &drill,
        &["rewire", "roll-back"],
        Stage::Solved,
        ["Not with the changes", "Yes"],
    );
    expect(&drill, &["rewire", "restart"], Stage::Solved, ["Yes", "Yes"]);
}

#[test]
fn a_drill_without_act_at_acts_two_thirds_of_the_way_through() {
    let drill = storm(&[("act_at = 45", "")]);
    expect(&drill, &["queue"], Stage::Solved, ["Yes", "Yes"]);
    expect(&drill, &["roll-back"], Stage::Repair, ["No. You act at 60 s", "No"]);
    expect(&drill, &["throttle"], Stage::Mitigated, ["Yes. You act at 60 s", "No"]);
}

#[test]
fn a_repair_gets_no_credit_for_an_outage_that_ends_by_itself() {
    let no_retries = ("on_time =", "set.route.read.call.web.db.attempts = 1\non_time =");
    let drill = storm(&[no_retries]);
    expect(&drill, &["throttle"], Stage::Repair, ["No. It is already over", "No"]);
    let checks = Model::new("00", SYSTEM, &drill.spec).unwrap().verify(SEED).unwrap();
    assert!(
        checks
            .iter()
            .any(|check| !check.holds && check.text.contains("`act_at`"))
    );

    let drill = storm(&[no_retries, ("act_at = 45", "act_at = 6")]);
    expect(&drill, &["roll-back"], Stage::Mitigated, ["Yes", "No"]);
    expect(
        &drill,
        &["wait"],
        Stage::Repair,
        ["No. You act at 6 s, but service recovers no sooner", "No"],
    );
    expect(
        &drill,
        &["wait", "rewire"],
        Stage::Solved,
        ["Not with the changes", "Yes"],
    );
}

#[test]
fn a_deployment_keeps_the_queues() {
    let overloaded = "set.component.db = { concurrency = 1, queue_limit = 5000 }\nset.route.read.call.web.db.attempts = 1\n\
        deploy.component.web.latency = '2 ms'\n#";
    let drill = storm(&[("fault =", overloaded), ("hints", "show = ['queued']\nhints")]);
    let queued = &drill.results.dashboard.panel("db/queued").unwrap().lines[0];
    let [before, after] = [9..10, 10..11].map(|point| queued.mean(point).unwrap());
    assert!(250.0 < before && before < after, "{before} and {after}");
}

#[test]
fn a_bad_time_or_restart_is_refused() {
    for (edit, expected) in [
        (("act_at = 45", "act_at = 91"), "at most `run.seconds`"),
        (("act_at = 45", "act_at = nan"), "above 0"),
        (("temporary = true, restart", "restart"), "needs `temporary = true`"),
        (("restart = 'db'", "restart = 'dbb'"), "no component “dbb”"),
    ] {
        let checks = files(&[edit])
            .spec()
            .and_then(|spec| Model::new("00", SYSTEM, &spec)?.verify(SEED));
        let error = checks.unwrap_err().to_string();
        assert!(error.contains("drill.toml") && error.contains(expected), "{error}");
    }
}
