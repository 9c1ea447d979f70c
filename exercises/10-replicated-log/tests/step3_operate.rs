//! Step 3 · operate: the policy must not lose an acknowledged record that some broker still has.

use designs::replicated_log::{at_most, operate};
use replicated_log::step3_operate::answer;

/// The leader is down for a minute. Counts are means per run, and only an acknowledged record
/// counts as lost.
#[test]
fn survives_a_leader_crash() {
    operate::the_leader_crashes() // the scenario, which you can also run in the lab
        .run(answer)
        .lost(at_most(0.1)) // an objective on one axis
        .timed_out(at_most(100.0))
        .duplicated(at_most(10.0)) // an objective on another axis
        .assert_passes(); // prints a verdict if an objective is missed
}

/// The followers are down from 20 s to 70 s, and the leader is destroyed at 60 s.
#[test]
fn survives_a_fire() {
    operate::the_last_broker_is_destroyed()
        .run(answer)
        .lost(at_most(0.1))
        .timed_out(at_most(6_000.0))
        .duplicated(at_most(10.0))
        .assert_passes();
}

/// The followers crash at 20 s and 45 s, and the leader at 60 s. They come back in that order, at
/// 70 s, 80 s and 130 s.
#[test]
fn survives_staggered_crashes() {
    operate::staggered_crashes()
        .run(answer)
        .lost(at_most(0.1))
        .timed_out(at_most(3_500.0))
        .duplicated(at_most(10.0))
        .assert_passes();
}

/// The followers are down from 20 s to 60 s, and the leader has no power from 35 s to 40 s.
#[test]
fn survives_a_leader_without_power() {
    operate::the_last_broker_loses_power()
        .run(answer)
        .lost(at_most(0.1))
        .timed_out(at_most(4_000.0))
        .duplicated(at_most(10.0))
        .assert_passes();
}

/// All brokers lose power at once, for 15 to 19 s. They come back in varying order, and some loss
/// is unavoidable.
#[test]
fn limits_data_loss_after_a_power_cut() {
    operate::all_lose_power()
        .run(answer)
        .lost(at_most(700.0))
        .timed_out(at_most(1_500.0))
        .duplicated(at_most(10.0))
        .assert_passes();
}

/// One follower is down from 20 s to 70 s, and the other from 45 s to 130 s. The leader has no
/// power from 60 s to 65 s.
#[test]
fn survives_staggered_crashes_and_a_power_cut() {
    operate::staggered_crashes_and_a_power_cut()
        .run(answer)
        .lost(at_most(0.1))
        .timed_out(at_most(9_500.0))
        .duplicated(at_most(10.0))
        .assert_passes();
}

/// Made-up outages, one after another: brokers fail and come back in any order, up to a day later.
/// The policy must stay safe throughout, and may delay a safe election or safe writes by at most
/// 30 s.
#[test]
fn stays_safe_through_repeated_long_outages() {
    operate::repeated_long_outages(answer).assert_passes();
}

/// A made-up outage, with the same rules: after a power cut, one follower is down for a day, and
/// then the leader is alone in the ISR for a day.
#[test]
fn stays_safe_through_days_without_followers() {
    operate::days_without_followers(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 10/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
