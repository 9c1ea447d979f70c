//! The operate step's scenarios, made-up rollouts and examples.

use design_kit::testing::{assert_recording_changes_nothing, assert_scenarios_replay};
use designs::data_rollout::internal::{Entry, MAX_HARM, MIN_HARM, harm_as_an_attack, shown_checks};
use designs::data_rollout::operate::{
    Scenario, bad_change_on_a_noisy_day, crash_loop, dormant_rows, good_change, good_change_on_a_noisy_day,
    made_up_rollouts, made_up_spikes, regional_fault, slow_leak,
};
use designs::data_rollout::rules::Staged;
use designs::data_rollout::system::{Outcome, System, SystemRun};
use designs::data_rollout::{Answer, DESIGN, Next, Observation, Policy, hours, minutes};
use judge::Percent;

const SAFE: Staged = Staged { bake: hours(4), margin: Percent(3.0), by_region: true, reads: 20 };

fn all_scenarios() -> Vec<Scenario> {
    vec![
        good_change(),
        good_change_on_a_noisy_day(),
        crash_loop(),
        slow_leak(),
        dormant_rows(),
        regional_fault(),
        bad_change_on_a_noisy_day(),
    ]
}

#[test]
fn recording_changes_no_measurement() {
    for scenario in [good_change(), bad_change_on_a_noisy_day()] {
        assert_recording_changes_nothing::<Entry, _, _>(scenario, &|| Box::new(SAFE));
    }
}

#[test]
fn skipping_the_end_of_a_settled_run_changes_no_measurement() {
    let hasty = Staged { bake: minutes(10), reads: 0, ..SAFE };
    for scenario in all_scenarios() {
        let system = System { end: hours(14), ..scenario.spec.system };
        for plan in [SAFE, hasty] {
            let start = || SystemRun::new(&system, Box::new(plan), 1);
            let (skipped, whole) = (start().into_outcome(), start().finish().outcome().clone());
            // The exposure is added up in fewer steps, which changes its rounding.
            assert!((skipped.exposure - whole.exposure).abs() < 1e-9);
            assert_eq!(Outcome { exposure: whole.exposure, ..skipped }, whole);
        }
    }
}

#[test]
fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
    assert_scenarios_replay(all_scenarios(), DESIGN.lab, &|| Box::new(SAFE));
}

/// Step 3 must not give away step 4, so none of its faults may be a successful attack.
#[test]
#[ignore = "slow: repeats long simulations"]
fn no_operate_scenario_is_a_successful_attack() {
    for scenario in all_scenarios() {
        let [equal, long] = harm_as_an_attack(scenario.spec.system);
        assert!(
            equal < 0.8 * MIN_HARM || long > 1.25 * MAX_HARM,
            "{}: {equal} and {long}",
            scenario.spec.key
        );
    }
}

fn first_observed(plan: Staged) -> Option<String> {
    (made_up_rollouts().first_violation)(&|| Box::new(plan)).map(|found| found.violation.observed)
}

#[test]
fn each_missing_check_is_reported() {
    assert_eq!(first_observed(SAFE), None);
    let unread = first_observed(Staged { reads: 0, ..SAFE }).unwrap();
    assert!(unread.contains("no machine has read"), "{unread}");
    let regional = first_observed(Staged { by_region: false, ..SAFE }).unwrap();
    assert!(regional.contains("requests in `seen.regions["), "{regional}");
}

/// Follows [`SAFE`], unless its function overrides the decision.
struct Except(fn(&Observation) -> Option<Next>);

impl Policy for Except {
    fn next(&mut self, seen: &Observation) -> Next {
        let mut plan = SAFE;
        (self.0)(seen).unwrap_or_else(|| plan.next(seen))
    }
}

#[test]
fn a_ninety_day_timer_is_caught_and_its_story_ends_with_the_harm() {
    fn answer() -> Answer {
        Box::new(Except(|seen| {
            (seen.in_stage > hours(90 * 24) && seen.changed.down == 0).then_some(Next::Advance)
        }))
    }
    let events = made_up_rollouts().run(answer).example.unwrap().events;
    assert!(events.last().unwrap().text.contains("200 have them"), "{events:?}");
}

#[test]
fn unread_rows_may_be_rolled_back_but_not_frozen() {
    let passes = |rule| (made_up_rollouts().first_violation)(&|| Box::new(Except(rule))).is_none();
    assert!(passes(|seen| (seen.in_stage > hours(100)).then_some(Next::Rollback)));
    assert!(!passes(|seen| (seen.in_stage > hours(100)).then_some(Next::UseLastGood)));
}

#[test]
fn a_severe_fault_may_be_confirmed_but_only_while_holding() {
    /// Follows [`SAFE`], but returns `meanwhile` instead of stopping, for the first hour.
    struct Confirms {
        checks: u32,
        meanwhile: fn(&Observation) -> Next,
    }
    impl Policy for Confirms {
        fn next(&mut self, seen: &Observation) -> Next {
            let next = { SAFE }.next(seen);
            let stops = matches!(next, Next::Rollback | Next::UseLastGood);
            self.checks += u32::from(stops);
            if stops && self.checks <= 12 {
                (self.meanwhile)(seen)
            } else {
                next
            }
        }
    }
    let found = |meanwhile| (made_up_rollouts().first_violation)(&|| Box::new(Confirms { checks: 0, meanwhile }));
    assert!(found(|_| Next::Hold).is_none());
    let timer = found(|seen| {
        if seen.in_stage >= SAFE.bake {
            Next::Advance
        } else {
            Next::Hold
        }
    })
    .unwrap();
    assert!(timer.violation.observed.contains("advances from"));
}

#[test]
fn a_spike_may_pause_a_rollout_but_not_for_ever() {
    let found = |rule| (made_up_spikes().first_violation)(&|| Box::new(Except(rule)));
    assert!(found(|seen| (seen.unchanged.errors > Percent(1.0)).then_some(Next::Hold)).is_none());
    let stuck = found(|seen| (seen.stage == 2).then_some(Next::Hold)).unwrap();
    assert!(stuck.violation.observed.contains("still holding in stage 2"));
}

#[test]
fn a_hold_is_shown_only_if_it_is_the_first_to_see_the_fault_or_the_last() {
    use Next::{Advance, Hold};
    let at = |check: u64| Observation { since_start: minutes(5 * check), ..Observation::default() };
    let checks = Vec::from_iter((1..).map(at).zip([Hold, Advance, Hold, Hold, Hold, Hold]));
    assert_eq!(shown_checks(&checks, None), [1, 5]);
    assert_eq!(shown_checks(&checks, Some(minutes(15))), [1, 3, 5]);
    assert_eq!(shown_checks(&checks[2..], None), [0, 3]);
}
