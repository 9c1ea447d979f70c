//! A verdict names the mistake that acted, and not another one with the same symptom.

use crate::reports::{assert_opens_with, assert_shows, failure, quoted_call};
use designs::fleet_repair::Action::{Reboot, Replace, Wait};
use designs::fleet_repair::{Action, Answer, Node, Policy, State, Time, at_most, minutes, operate};
use judge::Report;
use judge::example::Example;

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "a stored answer belongs to another crate")]
#[path = "../../../../../solutions/18-fleet-repair/misconceptions/step3_operate/waiting_proves_death.rs"]
mod waiting_proves_death;

const THRESHOLD: Option<&str> = Some("mass_failure_is_a_false_alarm");

/// The counts that a rule can use.
#[derive(Default)]
struct Seen {
    minute: u64,
    failing: usize,
    failing_in_rack: [usize; 20],
    unresolved: usize,
    replaced: usize,
    replacing: usize,
}

struct Controller(Seen, fn(&Seen, &Node) -> Action);

impl Policy for Controller {
    fn observe(&mut self, _: Time, fleet: &[Node]) {
        let failing = |nodes: &[Node]| nodes.iter().filter(|node| node.state == State::Failing).count();
        self.0.minute += 1;
        self.0.replacing = fleet.iter().filter(|node| node.state == State::Replacing).count();
        self.0.failing = failing(fleet);
        self.0.failing_in_rack = std::array::from_fn(|rack| failing(&fleet[10 * rack..][..10]));
        self.0.unresolved = fleet.iter().filter(|node| node.reboots > 0).count();
    }

    fn decide(&mut self, node: &Node) -> Action {
        let action = self.1(&self.0, node);
        self.0.unresolved += usize::from(action == Reboot && node.reboots == 0);
        self.0.replaced += usize::from(action == Replace);
        self.0.replacing += usize::from(action == Replace);
        action
    }
}

fn rule(decide: fn(&Seen, &Node) -> Action) -> Answer {
    Box::new(Controller(Seen::default(), decide))
}

/// Passes every test with a budget of 25.
fn escalate(seen: &Seen, node: &Node, budget: usize) -> Action {
    match (node.reboots, node.replacements) {
        _ if node.in_state < minutes(5) => Wait,
        (0, _) if seen.unresolved < budget => Reboot,
        (1, 0) if node.other_replicas > 0 => Replace,
        _ => Wait,
    }
}

fn replace(node: &Node) -> Action {
    unless(node.in_state < minutes(10) || node.other_replicas == 0, Replace)
}

fn unless(waits: bool, action: Action) -> Action {
    if waits { Wait } else { action }
}

fn recovery(scenario: operate::Scenario, limit: u64, answer: fn() -> Answer) -> (Report, Example) {
    failure(|| {
        scenario
            .run(answer)
            .recovery_time(at_most(minutes(limit)))
            .assert_passes()
    })
}

fn hang(answer: fn() -> Answer) -> (Report, Example) {
    recovery(operate::hung_nodes(), 60, answer)
}

fn dead(answer: fn() -> Answer) -> (Report, Example) {
    recovery(operate::dead_racks(), 120, answer)
}

fn bad_update(answer: fn() -> Answer) -> (Report, Example) {
    failure(|| {
        operate::bad_update()
            .run(answer)
            .no_lost_shards()
            .peak_down(at_most(50.0))
            .assert_passes()
    })
}

#[track_caller]
fn assert_blames(report: &Report, misconception: Option<&str>, text: &str) {
    assert_eq!(report.misconception.as_deref(), misconception, "{report}");
    assert!(report.instead.contains(text), "{report}");
}

#[test]
fn a_threshold_is_blamed_whatever_repair_it_stops() {
    for (report, example) in [
        hang(|| rule(|s, n| unless(s.failing > 40, replace(n)))),
        hang(|| rule(|s, n| unless(s.failing > 100 || n.other_replicas == 0, escalate(s, n, 25)))),
        dead(|| rule(|s, n| unless(s.failing > 10 || n.in_state < minutes(5), Reboot))),
        dead(|| rule(|s, n| unless(s.failing_in_rack[n.number / 10] > 5, escalate(s, n, 25)))),
    ] {
        assert_blames(&report, THRESHOLD, "because so many were failing");
        let call = &quoted_call(&example).text;
        assert!(!call.contains("everyday fault"), "{report}");
        assert!(
            call.contains("other_replicas: 2") || call.contains("even if `other_replicas` were 2"),
            "{report}"
        );
    }
}

#[test]
fn a_threshold_that_was_never_reached_is_not_blamed() {
    let (report, _) = hang(|| rule(|s, n| unless(s.failing > 150, replace(n))));
    assert_blames(&report, Some("replacement_is_the_repair"), "short of healthy replicas");
    let (report, _) = hang(|| rule(|s, n| unless(s.failing > 150 || n.other_replicas == 0, escalate(s, n, 25))));
    assert_blames(&report, Some("reboots_risk_data"), "120 nodes untouched");
    assert!(report.assumes.contains("in this model"), "{report}");
}

#[test]
fn a_wait_that_outlasts_the_run_is_reported_as_a_wait() {
    let (report, _) = hang(|| rule(|s, n| unless(n.in_state < minutes(200), escalate(s, n, 25))));
    assert_blames(&report, None, "first repair would start after 200 min");
    let (report, _) = dead(|| rule(|s, n| unless(n.reboots > 0 && n.in_state < minutes(240), escalate(s, n, 25))));
    assert_blames(&report, None, "its replacement would start after 2");
}

#[test]
fn nodes_that_a_rule_skips_are_not_blamed_on_a_budget() {
    let (report, _) = hang(|| rule(|s, n| unless(s.failing_in_rack[n.number / 10] > 5, escalate(s, n, 15))));
    assert_blames(&report, None, "waiting for a first repair");
    let (report, _) = dead(|| rule(|s, n| unless(s.replaced >= 10, escalate(s, n, 25))));
    assert_blames(&report, None, "10 nodes waiting after a failed repair");
}

#[test]
fn nodes_stranded_in_only_some_runs_are_not_called_slow() {
    let answer = || rule(|s, n| unless(n.reboots > 0 && n.number < 20, escalate(s, n, 25)));
    let (report, example) = recovery(operate::many_dead_racks(), 180, answer);
    assert_opens_with(&report, "sometimes left nodes down");
    assert_blames(&report, None, "waiting after a failed repair");
    assert!(report.ask.contains("never came back"), "{report}");
    assert!(quoted_call(&example).text.contains("reboots: 1"), "{report}");
}

#[test]
fn a_queue_that_is_on_time_is_not_blamed_for_one_node_in_a_reboot_loop() {
    let trial = operate::many_dead_racks().run(|| rule(|s, n| escalate(s, n, 15)));
    trial.recovery_time(at_most(minutes(540))).assert_passes();
    let (report, _) = recovery(operate::many_dead_racks(), 540, || {
        rule(|s, n| {
            if n.number == 0 && n.reboots > 0 {
                Reboot
            } else {
                escalate(s, n, 15)
            }
        })
    });
    assert_opens_with(&report, "sometimes left nodes down");
    assert_blames(&report, None, "the worst run ended with 1 node");
}

#[test]
fn a_queue_that_outlasts_the_run_is_called_slow() {
    let (report, _) = dead(|| rule(|s, n| unless(n.reboots > 0 && s.replacing >= 2, escalate(s, n, 25))));
    assert_opens_with(&report, "restored the nodes too slowly");
    assert_blames(&report, None, "(but only 2 replacements) in progress");
    assert!(!report.ask.contains("never came back"), "{report}");
    let (report, _) = hang(|| rule(|s, n| escalate(s, n, 2)));
    assert_opens_with(&report, "restored the nodes too slowly");
    assert_blames(&report, Some("caution_is_free"), "at most 2 repairs in progress");
}

#[test]
fn a_threshold_for_each_rack_is_told_apart_from_one_for_the_fleet() {
    let (report, _) = dead(|| rule(|s, n| unless(s.failing_in_rack[n.number / 10] == 10, escalate(s, n, 25))));
    assert_blames(&report, THRESHOLD, "so many were failing in the same rack, and");
    let (report, _) = dead(|| rule(|s, n| unless(s.failing > 10, escalate(s, n, 25))));
    assert_blames(&report, THRESHOLD, "so many were failing, and");
}

#[test]
fn a_large_budget_or_a_timer_is_not_called_a_stale_count() {
    let (report, example) = bad_update(|| rule(|s, n| escalate(s, n, 112)));
    assert_blames(&report, None, "reboots");
    assert_shows(
        &example,
        &[],
        "of which 112 haven't come back from the policy's repairs",
    );
    let (report, _) = bad_update(|| rule(|s, n| unless(s.minute % 10 != 0, escalate(s, n, 200))));
    assert_blames(&report, Some("failing_means_down"), "in a single minute");
}

#[test]
fn the_policys_own_reboot_is_not_shown_as_an_outside_fault() {
    let (report, example) = bad_update(waiting_proves_death::answer);
    let count = |text| example.events.iter().filter(|event| event.text.contains(text)).count();
    let lines = ["false alarm from the update", "doesn't boot after your reboot", "hangs"];
    assert_eq!(lines.map(count), [3, 3, 0], "{report}");
}

#[test]
fn a_pause_for_mass_failures_is_told_apart_from_the_grace_period() {
    let (report, _) = hang(|| rule(|s, n| unless(s.failing > 40 && n.in_state < minutes(60), escalate(s, n, 15))));
    assert_blames(&report, None, "failed together waited at least 60 min");
}
