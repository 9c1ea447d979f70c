//! Step 4 · operate: the policy must do the right thing on both sides of a partition.

use coast_to_coast_failover::step4_operate::answer;
use designs::coast_to_coast_failover::{at_most, hours, ms, operate, secs};

/// The East is partitioned for 5 s. Write downtime weights each second by the share of writes that
/// fail. Page latency is the mean over the last 10 s of a run.
#[test]
fn rides_out_a_short_partition() {
    operate::short_partition() // the scenario: workload, network, clocks and faults
        .run(answer) // a new instance of your policy for each orchestrator in each run
        .page_latency(at_most(ms(500))) // an objective on one axis …
        .write_downtime(at_most(ms(1_600))) // … and always at least one more
        .assert_passes(); // prints a verdict if an objective is missed
}

/// The East is partitioned for 43 s. A stranded write was acknowledged, but is missing from the
/// surviving history. Repair means rebuilding a replica and reconciling the stranded writes.
#[test]
fn limits_stranded_writes() {
    operate::partition()
        .run(answer)
        .stranded(at_most(8_000))
        .write_downtime(at_most(secs(40)))
        .repair(at_most(hours(36)))
        .assert_passes();
}

/// The East is partitioned for 90 s. For writes on both coasts, the worst run counts.
#[test]
fn keeps_one_writer_in_a_long_partition() {
    operate::long_partition()
        .run(answer)
        .both_coasts(at_most(secs(1)))
        .write_downtime(at_most(secs(90)))
        .repair(at_most(hours(100)))
        .assert_passes();
}

/// The East's databases are permanently lost.
#[test]
fn recovers_from_a_database_loss() {
    operate::databases_lost()
        .run(answer)
        .write_downtime(at_most(secs(65)))
        .repair(at_most(hours(6)))
        .assert_passes();
}

/// The East is partitioned for 90 s while the replica lags by just over 40 s.
#[test]
fn refuses_a_stale_replica() {
    operate::stale_replica()
        .run(answer)
        .stranded(at_most(8_000))
        .write_downtime(at_most(secs(110)))
        .repair(at_most(hours(36)))
        .promotions(at_most(0.5))
        .page_latency(at_most(ms(500)))
        .assert_passes();
}

/// Five partitions of 3 to 25 s, with 10 to 30 s between them.
#[test]
fn stays_stable_on_a_flapping_link() {
    operate::flapping()
        .run(answer)
        .promotions(at_most(1.5))
        .write_downtime(at_most(secs(100)))
        .both_coasts(at_most(secs(1)))
        .assert_passes();
}

/// Three 5 s partitions, 20 to 60 s apart.
#[test]
fn rides_out_repeated_short_partitions() {
    operate::repeated_short_partitions()
        .run(answer)
        .page_latency(at_most(ms(500)))
        .write_downtime(at_most(secs(5)))
        .assert_passes();
}

/// A 90 s partition that drops traffic in only one direction.
#[test]
fn keeps_one_writer_in_a_one_way_partition() {
    operate::one_way_partition()
        .run(answer)
        .both_coasts(at_most(secs(1)))
        .write_downtime(at_most(secs(100)))
        .page_latency(at_most(ms(1_500)))
        .assert_passes();
}

/// The East is partitioned for 120 to 180 s, and its clock runs 1% slow. The run continues for
/// another 150 s.
#[test]
fn fails_over_once_in_a_very_long_partition() {
    operate::very_long_partition()
        .run(answer)
        .both_coasts(at_most(secs(1)))
        .promotions(at_most(1.5))
        .write_downtime(at_most(secs(180)))
        .repair(at_most(hours(100)))
        .assert_passes();
}

/// Made-up faults that last from a second to a day, and may follow others within seconds: the East
/// or the West goes down or is partitioned, or replication slows or stops. A replica's real lag
/// counts, whatever it last reported. Writes must resume within 5 min of a fault's end, even if a
/// partition ends while replication is still stopped, and within a minute if only the West or
/// replication failed. Staying down for the whole of a one-way partition passes with a warning.
#[test]
fn stays_safe_in_a_day_long_outage() {
    operate::made_up_outages().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 08/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
