//! Step 2 · choose: each log must handle the faults that its owner is most worried about.

use designs::replicated_log::{at_most, choose, ms};
use replicated_log::step2_choose::answer;

/// The followers are down from 20 s to 70 s, and the leader is destroyed at 60 s. Counts are means
/// per run, and only an acknowledged record counts as lost.
#[test]
fn the_audit_log_survives_a_fire() {
    choose::audit_last_broker_destroyed() // the scenario, which you can also run in the lab
        .run(answer)
        .lost(at_most(0.1)) // an objective on one axis
        .median(at_most(ms(50))) // an objective on another axis
        .assert_passes(); // prints a verdict if an objective is missed
}

/// The followers crash at 20 s and 45 s, and the leader at 60 s. They come back in that order, at
/// 70 s, 80 s and 130 s.
#[test]
fn the_audit_log_survives_staggered_crashes() {
    choose::audit_staggered_crashes()
        .run(answer)
        .lost(at_most(0.1))
        .median(at_most(ms(50)))
        .assert_passes();
}

/// All brokers lose power at once, for 15 to 19 s.
#[test]
fn the_audit_log_survives_a_power_cut() {
    choose::audit_power_cut()
        .run(answer)
        .lost(at_most(0.1))
        .median(at_most(ms(50)))
        .assert_passes();
}

/// A follower is down for a minute.
#[test]
fn the_audit_log_survives_a_follower_crash() {
    choose::audit_follower_crash()
        .run(answer)
        .timed_out(at_most(100.0))
        .median(at_most(ms(50)))
        .assert_passes();
}

/// A follower is down for a minute.
#[test]
fn the_clicks_survive_a_follower_crash() {
    choose::clicks_follower_crash()
        .run(answer)
        .timed_out(at_most(100.0))
        .lost(at_most(0.1))
        .replicas(at_most(2.5))
        .assert_passes();
}

/// The leader is down for a minute.
#[test]
fn the_clicks_survive_a_leader_crash() {
    choose::clicks_leader_crash()
        .run(answer)
        .timed_out(at_most(100.0))
        .lost(at_most(0.1))
        .replicas(at_most(2.5))
        .assert_passes();
}

/// Every follower is down from 20 s to 70 s, and the leader from 60 s to 110 s.
#[test]
fn the_clicks_survive_when_the_last_broker_crashes() {
    choose::clicks_last_broker_crash()
        .run(answer)
        .lost(at_most(0.1))
        .timed_out(at_most(5_000.0))
        .replicas(at_most(2.5))
        .assert_passes();
}

/// No acknowledgement reaches the producer for 5 s.
#[test]
fn the_clicks_are_counted_once() {
    choose::clicks_lost_acks()
        .run(answer)
        .duplicated(at_most(10.0))
        .timed_out(at_most(100.0))
        .assert_passes();
}

/// No fault.
#[test]
fn the_ticker_has_low_latency() {
    choose::ticker_steady_state()
        .run(answer)
        .median(at_most(ms(4)))
        .timed_out(at_most(100.0))
        .assert_passes();
}

/// Every follower is down from 20 s to 70 s, and the leader from 60 s to 110 s. Lost records are
/// counted, but have no limit.
#[test]
fn the_ticker_stays_available() {
    choose::ticker_last_broker_crash()
        .run(answer)
        .timed_out(at_most(1_000.0))
        .duplicated(at_most(100.0))
        .measure_losses()
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 10/choose` runs this after you commit a prediction"]
fn measures_the_claim() {
    choose::claim(answer).record();
}
