//! The operate step's verdicts, examples and replays say only what the runs show.

use crate::reports::{assert_opens_with, assert_shows, failure, quoted_call};
use design_kit::testing::{assert_recording_changes_nothing, assert_scenarios_replay};
use designs::fleet_repair::internal::Entry;
use designs::fleet_repair::lab::{LAB, policy_with};
use designs::fleet_repair::{Action, Answer, Node, Policy, Time, at_most, hours, minutes, operate};
use judge::example::Mark;

#[rustfmt::skip]
#[allow(unused, unreachable_pub, reason = "a starter is unfinished, and belongs to another crate")]
#[path = "../../../../../exercises/18-fleet-repair/.starter/src/step3_operate.rs"]
mod starter;

#[test]
fn the_starter_matches_the_labs_default_so_its_replays_show_one_side() {
    let scenarios = [
        operate::network_partition(),
        operate::dead_racks(),
        operate::hung_nodes(),
        operate::steady_state(),
        operate::false_alarms(),
        operate::bad_update(),
        operate::many_dead_racks(),
    ];
    for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &starter::answer) {
        assert_eq!(replay.only, Some(0), "{}", scenario.key);
    }
}

#[test]
fn a_lost_shards_story_has_three_disks_and_agrees_with_its_replay() {
    let trial = operate::network_partition().run(starter::answer).no_lost_shards();
    let (report, example) = failure(|| trial.assert_passes());
    let calls = Vec::from_iter(example.events.iter().filter(|event| event.mark == Mark::Decision));
    assert_eq!(calls.len(), 3, "{report}");
    assert!(
        calls
            .iter()
            .all(|call| call.text.contains("→ Replace\nits disk was intact")),
        "{report}"
    );
    let lost = example.basis.split(' ').nth(2).unwrap();
    let summary = trial.replay(example.seed).summary;
    assert!(summary.contains(&format!("lost {lost} shards")), "{summary}\n{report}");
}

#[test]
fn one_lost_shard_in_one_run_fails_and_dead_disks_are_not_called_intact() {
    let (report, example) = failure(|| {
        operate::dead_racks()
            .run(starter::answer)
            .no_lost_shards()
            .assert_passes()
    });
    let unmet = report.unmet().unwrap();
    assert_eq!(
        (unmet.value_text.as_str(), unmet.failing_seeds.len()),
        ("0.2 shards", 1)
    );
    assert_eq!(unmet.limit_text, "0 shards");
    let count = |text| example.events.iter().filter(|event| event.text.contains(text)).count();
    assert_eq!((count("dies, with its disk"), count("was intact")), (2, 1), "{report}");
}

#[test]
fn a_replacement_loop_is_told_through_one_node() {
    let trial = operate::false_alarms().run(starter::answer);
    let (report, example) = failure(|| trial.replacements(at_most(100.0)).assert_passes());
    assert_eq!(report.misconception.as_deref(), Some("next_replacement_will_work"));
    let total: u32 = example.title.split(' ').nth(3).unwrap().parse().unwrap();
    assert_shows(
        &example,
        &["Controller"],
        &format!("{} more replacements of this node", total - 3),
    );
    assert!(example.title.ends_with("for a false alarm"), "{report}");
    assert!(example.is_spoiler);
}

#[test]
fn no_node_is_said_to_die_during_false_alarms() {
    let trial = operate::false_alarms().run(|| Box::new(ReplacesOnce));
    let verdict = trial.replacements(at_most(100.0)).verdict();
    assert!(verdict.instead.ends_with("none had died"), "{verdict:?}");
}

/// Has no grace period.
struct ReplacesOnce;

impl Policy for ReplacesOnce {
    fn observe(&mut self, _: Time, _: &[Node]) {}

    fn decide(&mut self, node: &Node) -> Action {
        if node.replacements == 0 {
            Action::Replace
        } else {
            Action::Wait
        }
    }
}

#[test]
fn the_claim_is_three_rounds_of_the_budget_as_its_explanation_says() {
    let assert_near = |answer: fn() -> Answer, expected: f64| {
        let measured = operate::claim(answer).report().measurement.unwrap().value;
        assert!((measured - expected).abs() < 2.0, "{measured}, not {expected}");
    };
    assert_near(|| policy_with("policy=budget budget=25"), 75.0);
    assert_near(|| policy_with("policy=budget budget=15"), 45.0);
}

#[test]
fn a_total_that_exceeds_the_burst_beside_it_is_explained() {
    let trial = operate::bad_update().run(|| policy_with("policy=budget budget=50"));
    let (report, example) = failure(|| trial.peak_down(at_most(50.0)).assert_passes());
    let call = &quoted_call(&example).text;
    assert!(
        call.contains("49 serving nodes taken down (including 1 before"),
        "{report}"
    );
}

#[test]
fn lost_capacity_is_charted_with_the_repairs_that_followed_a_failure() {
    let trial = operate::bad_update().run(|| policy_with("policy=reboot-first rate=4"));
    let (_, example) = failure(|| trial.peak_down(at_most(50.0)).assert_passes());
    assert_shows(
        &example,
        &["serving", "passing", "started", "failed"],
        "of them since that failure",
    );
}

#[test]
fn a_slow_recovery_is_told_apart_from_none() {
    let hang = |answer| {
        failure(|| {
            operate::hung_nodes()
                .run(answer)
                .recovery_time(at_most(minutes(60)))
                .assert_passes()
        })
    };
    let (report, example) = hang((|| policy_with("policy=budget budget=5")) as fn() -> Answer);
    assert_opens_with(&report, "restored the nodes too slowly");
    assert_shows(&example, &["waiting"], "the last node is back after");
    let (report, example) = hang(|| policy_with("policy=reboot-first stop_above=40"));
    assert!(!report.observed.contains("restored"), "{report}");
    assert_shows(&example, &["waiting"], "the run ends with");
    let call = &quoted_call(&example).text;
    assert!(call.contains("nodes are failing"), "{report}");
}

#[test]
fn a_grace_period_that_is_paid_twice_is_reported_twice() {
    let trial = operate::dead_racks().run(|| policy_with("policy=budget grace=30"));
    let verdict = trial.recovery_time(at_most(minutes(60))).verdict();
    assert_eq!(verdict.instead.matches("at least 30 min").count(), 2, "{verdict:?}");
}

/// Applies its budget to replacements too.
struct Deadlocks<const BUDGET: usize> {
    unresolved: usize,
}

impl<const BUDGET: usize> Policy for Deadlocks<BUDGET> {
    fn observe(&mut self, _: Time, fleet: &[Node]) {
        self.unresolved = fleet.iter().filter(|node| node.reboots > 0).count();
    }

    fn decide(&mut self, node: &Node) -> Action {
        if node.in_state < minutes(5) || self.unresolved >= BUDGET {
            Action::Wait
        } else if node.reboots > 0 {
            Action::Replace
        } else {
            self.unresolved += 1;
            Action::Reboot
        }
    }
}

#[test]
fn many_dead_racks_reject_a_deadlock_at_any_safe_budget_but_not_a_slow_policy() {
    let trial = |answer: fn() -> Answer| operate::many_dead_racks().run(answer).recovery_time(at_most(hours(9)));
    for stuck in [
        trial(|| Box::new(Deadlocks::<10> { unresolved: 0 })),
        trial(|| Box::new(Deadlocks::<50> { unresolved: 0 })),
    ] {
        let (report, example) = failure(|| stuck.assert_passes());
        assert_eq!(report.misconception.as_deref(), Some("stuck_repairs_will_clear"));
        assert!(quoted_call(&example).text.contains("reboots: 1"), "{report}");
    }
    trial(|| policy_with("policy=budget budget=7")).assert_passes();
}

#[test]
fn recording_changes_nothing() {
    assert_recording_changes_nothing::<Entry, _, _>(operate::hung_nodes(), &|| policy_with(""));
}
