//! Step 4 · operate: checks the merge and repair policy in steady state and under faults.

use designs::quorum_store::{at_most, operate, percent};
use quorum_store::step4_operate::answer;

/// No fault, at about 48 updates/s, of which 25% remove an item. A repair is one version sent to
/// one replica, and repairs are given as a percentage of reads.
#[test]
fn avoids_needless_repairs_in_steady_state() {
    operate::steady_state()
        .run(answer)
        .items_lost(at_most(percent(0.01)))
        .items_resurrected(at_most(percent(0.4)))
        .repairs_per_read(at_most(percent(1)))
        .assert_passes();
}

/// One zone is partitioned for 15 s, and both sides keep taking updates. Traffic stops 10 s later.
/// A replica is out of date if it then differs from its basket's most complete one.
#[test]
fn keeps_items_through_a_partition() {
    operate::partition()
        .run(answer)
        .items_lost(at_most(percent(0.01)))
        .items_resurrected(at_most(percent(12)))
        .replicas_out_of_date(at_most(percent(4)))
        .assert_passes();
}

/// One zone's replicas are down for 15 s. Traffic stops 10 s later.
#[test]
fn repairs_replicas_after_a_zone_outage() {
    operate::zone_outage()
        .run(answer)
        .items_lost(at_most(percent(0.01)))
        .items_resurrected(at_most(percent(5)))
        .replicas_out_of_date(at_most(percent(2)))
        .assert_passes();
}

/// One coordinator's clock is 5 s behind the others.
#[test]
fn tolerates_clock_skew() {
    operate::clock_skew()
        .run(answer)
        .items_lost(at_most(percent(0.01)))
        .repairs_per_read(at_most(percent(1)))
        .assert_passes();
}

/// Made-up versions with up to 128 items, up to 100 days apart and in either order: no added item is
/// lost in 30,000 merges, no removal is undone without a conflict, and each of 30,000 old writes is
/// eventually repaired. Within a day of an outage, the policy stops repairing writes that are still
/// in flight.
#[test]
fn handles_versions_of_any_age_and_order() {
    operate::made_up_versions().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 07/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
