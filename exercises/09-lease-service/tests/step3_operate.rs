//! Step 3 · operate: tests the policy for the holder and the store against each kind of fault.

use designs::lease_service::{at_most, ms, operate, percent, secs};
use lease_service::step3_operate::answer;

/// The holder pauses, for seconds or for minutes. Each repetition of a fault is an incident, and
/// downtime is the mean time per incident in which neither worker writes the list.
#[test]
fn survives_a_pause() {
    operate::the_holder_pauses() // the scenario, which you can also see in the lab
        .run(answer)
        .corrupted(at_most(percent(0.1))) // an objective on one axis
        .downtime(at_most(secs(22))) // a second objective, on another axis
        .assert_passes(); // prints a verdict if an objective is missed
}

/// The holder's messages are delayed by 16 s.
#[test]
fn survives_delayed_messages() {
    operate::delayed_messages()
        .run(answer)
        .corrupted(at_most(percent(0.1)))
        .downtime(at_most(secs(22)))
        .assert_passes();
}

/// The holder pauses, and its clock is a minute ahead.
#[test]
fn survives_a_clock_that_is_ahead() {
    operate::clock_skew()
        .run(answer)
        .corrupted(at_most(percent(0.1)))
        .downtime(at_most(secs(22)))
        .assert_passes();
}

/// The holder is partitioned from the lock service and the store for 20 s to five minutes, and its
/// clock runs 25% slow. It can still reach the couriers.
#[test]
fn stops_when_partitioned() {
    operate::holder_partitioned()
        .run(answer)
        .orders_without_the_lease(at_most(1.0))
        .downtime(at_most(secs(22)))
        .corrupted(at_most(percent(0.1)))
        .assert_passes();
}

/// The lock service has no leader for 6 s, so no renewal succeeds.
#[test]
fn works_through_an_election() {
    operate::an_election()
        .run(answer)
        .downtime(at_most(ms(800)))
        .corrupted(at_most(percent(0.1)))
        .assert_passes();
}

/// The lock service has no leader for 14 s.
#[test]
fn resumes_after_a_long_election() {
    operate::a_long_election()
        .run(answer)
        .downtime(at_most(secs(10)))
        .corrupted(at_most(percent(0.1)))
        .assert_passes();
}

/// The holder crashes.
#[test]
fn resumes_after_a_crash() {
    operate::holder_crashes()
        .run(answer)
        .downtime(at_most(secs(22)))
        .corrupted(at_most(percent(0.1)))
        .assert_passes();
}

/// The holder is healthy, but its clock drifts from a minute ahead to two minutes behind.
#[test]
fn works_with_a_wrong_clock() {
    operate::wrong_clock()
        .run(answer)
        .downtime(at_most(ms(800)))
        .corrupted(at_most(percent(0.1)))
        .assert_passes();
}

/// Made-up requests: a former holder's messages arrive up to 30 days late, after as many as 1,000
/// holders. The store must still accept each new holder, even if its clock is wrong by 10 minutes or
/// its predecessors never read the list.
#[test]
fn rejects_every_former_holder() {
    operate::made_up_handovers().run(answer).assert_passes();
}

/// Made-up rounds: the holder works for up to a day, is partitioned for up to a day, and may also
/// pause. It may send at most 10 orders without the lease. It must resume within 30 s of getting the
/// lease again, and skip at most 4 rounds in a 6 s election five minutes later.
#[test]
fn stops_and_resumes_in_long_partitions() {
    operate::made_up_partitions().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 09/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
