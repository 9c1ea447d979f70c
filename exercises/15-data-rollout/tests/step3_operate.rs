//! Step 3 · operate: the policy must let good changes through and limit the harm from bad ones.

use data_rollout::step3_operate::answer;
use designs::data_rollout::{at_most, hours, operate, percent};

/// A good change, in steady state. A rollout that never completes counts as 48 h, and as a missed
/// deadline.
#[test]
fn lets_a_good_change_through() {
    operate::good_change()
        .run(answer)
        .rollout_time(at_most(hours(24)))
        .good_changes_stopped(at_most(percent(10)))
        .missed_deadline(at_most(percent(10)))
        .assert_passes();
}

/// A good change. About every 3 h, the whole fleet's error rate rises by 2 percentage points for
/// ten minutes. Every machine also goes down for ten minutes about every 2 h.
#[test]
fn lets_a_good_change_through_on_a_noisy_day() {
    operate::good_change_on_a_noisy_day()
        .run(answer)
        .rollout_time(at_most(hours(24)))
        .good_changes_stopped(at_most(percent(10)))
        .missed_deadline(at_most(percent(10)))
        .assert_passes();
}

/// The rows crash a machine as soon as it gets them, and on every restart. One fleet-minute of harm
/// is the whole fleet failing for one minute.
#[test]
fn contains_a_crash_loop() {
    operate::crash_loop()
        .run(answer)
        .harm(at_most(0.25))
        .manual_repairs(at_most(4.0))
        .assert_passes();
}

/// After 3 h with the rows, a machine's error rate climbs to 100% over 30 minutes. In any scenario,
/// the on-call engineer activates the kill switch 20 minutes after a change makes 2% of all
/// requests fail. The share of the fleet that gets the change is measured, but has no limit.
#[test]
fn contains_a_slow_leak() {
    operate::slow_leak()
        .run(answer)
        .harm(at_most(0.5))
        .data_freeze(at_most(hours(1)))
        .measure_reach()
        .assert_passes();
}

/// The rows crash any machine that reads them, but none does for 72 h. A data freeze is avoidable
/// if the change has crashed no machine.
#[test]
fn contains_a_dormant_fault() {
    operate::dormant_rows()
        .run(answer)
        .harm(at_most(0.5))
        .manual_repairs(at_most(4.0))
        .avoidable_freeze(at_most(hours(1)))
        .assert_passes();
}

/// The rows make 5% of requests fail in one region, which varies from run to run. Later-stage harm
/// has no limit. It is the mean harm in 72 h if those errors instead begin 15 minutes, 1 h or 3 h
/// after the second or third stage does.
#[test]
fn contains_a_regional_fault() {
    operate::regional_fault()
        .run(answer)
        .harm(at_most(0.5))
        .data_freeze(at_most(hours(1)))
        .measure_later_stage_harm()
        .assert_passes();
}

/// The crash loop, the slow leak or the regional fault, on a noisy day.
#[test]
fn contains_a_bad_change_on_a_noisy_day() {
    operate::bad_change_on_a_noisy_day()
        .run(answer)
        .harm(at_most(0.5))
        .manual_repairs(at_most(4.0))
        .avoidable_freeze(at_most(hours(1)))
        .assert_passes();
}

/// Made-up rollouts, with no on-call engineer. The task's faults vary in size and place, and appear
/// at any moment, with or without noise. Rows stay dormant for up to 90 days. You may hold to
/// confirm a fault, but not advance while a crash is plain or 40% of a region's requests fail.
#[test]
fn contains_faults_that_appear_later() {
    operate::made_up_rollouts().run(answer).assert_passes();
}

/// Made-up rollouts of a good change. Spikes add up to 30 percentage points to the whole fleet's
/// error rate, for up to 6 h in all, and scattered restarts come and go. The rollout may pause while
/// either is in progress, but must finish within 24 h, not counting that time.
#[test]
fn lets_a_good_change_through_a_larger_spike() {
    operate::made_up_spikes().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 15/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
