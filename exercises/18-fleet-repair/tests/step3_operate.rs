//! Step 3 · operate: the policy must fix real failures without losing data or causing an outage.

use designs::fleet_repair::{at_most, hours, minutes, operate};
use fleet_repair::step3_operate::answer;

/// Three to eight racks are unreachable for 150 minutes, with their disks intact. Replacements are
/// reachable. Every incident begins at minute 10, on top of everyday transient faults and hangs.
#[test]
fn keeps_data_through_a_partition() {
    operate::network_partition()
        .run(answer)
        .no_lost_shards()
        .assert_passes();
}

/// 120 nodes hang at once, and serve nothing until they are repaired. Recovery time lasts until
/// each of them has passed a check. Every run must recover before it ends, after 3 h.
#[test]
fn restores_hung_nodes() {
    operate::hung_nodes()
        .run(answer)
        .no_lost_shards()
        .recovery_time(at_most(minutes(60)))
        .assert_passes();
}

/// Two racks die, with their 20 disks. Every run must recover before it ends, after 3 h.
#[test]
fn restores_two_dead_racks() {
    operate::dead_racks()
        .run(answer)
        .no_lost_shards()
        .recovery_time(at_most(minutes(120)))
        .assert_passes();
}

/// A day with 12 hangs, four deaths and 200 transient faults, which last three minutes on average.
/// Repairs are reboots plus replacements. One node-hour of downtime is one node not serving for an
/// hour.
#[test]
fn handles_everyday_faults() {
    operate::steady_state()
        .run(answer)
        .no_lost_shards()
        .replacements(at_most(15.0))
        .repairs(at_most(120.0))
        .downtime(at_most(40.0))
        .assert_passes();
}

/// For 12 h, 20 nodes fail their checks although they are serving, and so do their replacements.
#[test]
fn tolerates_false_alarms() {
    operate::false_alarms()
        .run(answer)
        .no_lost_shards()
        .replacements(at_most(100.0))
        .repairs(at_most(500.0))
        .assert_passes();
}

/// For 3 h, 120 nodes fail their checks although they are serving, and no node, old or new, can
/// boot. A node is down while it isn't serving.
#[test]
fn survives_a_bad_update() {
    operate::bad_update()
        .run(answer)
        .no_lost_shards()
        .peak_down(at_most(50.0))
        .assert_passes();
}

/// Six racks die. In this made-up case, no data is at risk, and `other_replicas` is always 2. Every
/// run must recover before it ends, after 12 h.
#[test]
fn restores_six_dead_racks() {
    operate::many_dead_racks()
        .run(answer)
        .recovery_time(at_most(hours(9)))
        .assert_passes();
}

/// Series of up to 30 incidents, as little as 10 minutes apart. Up to 200 nodes hang, up to six
/// racks die, or a partition or a bad update lasts up to 26 h and then ends. No shard may be lost,
/// and no repair of a serving node may leave fewer than 150. Whatever came before, the nodes must
/// recover within 90 minutes of a hang, 3 h of the loss of racks, and 6 h of the end of any other
/// incident. Each node beyond 120 in a hang adds 45 s, and each beyond 20 otherwise adds 9 minutes.
/// Racks can also die during a false alarm.
#[test]
fn handles_longer_and_wider_faults() {
    operate::extreme_faults().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 18/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
