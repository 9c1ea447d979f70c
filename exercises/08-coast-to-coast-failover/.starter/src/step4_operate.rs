//! Step 4 · operate: write the failover policy.
//!
//! # Your task
//!
//! Three orchestrators each run their own instance of your policy: one in the East's data centre
//! (with the primary), one in the cloud and one in the West. Each calls `tick` once a second.
//! Return one of:
//!
//! - `Action::Wait`: do nothing. This lifts any freeze that this orchestrator ordered.
//! - `Action::Freeze`: tell the primary to stop accepting writes. If the message arrives, the
//!   freeze lasts until this orchestrator returns another action.
//! - `Action::Promote(Site::West)`: request votes. With a majority, the West becomes the primary.
//!   Without one, nothing happens.
//! - `Action::Promote(Site::East)`: the same for the East. It continues from its own write history,
//!   so any writes that only the West has are stranded.
//!
//! # What your policy can see
//!
//! - `seen.here`: where this orchestrator runs (`Site::East`, `Site::Cloud` or `Site::West`).
//! - `seen.primary`: the site that it believes is the primary.
//! - `seen.with_majority`: whether it is in contact with at least one other orchestrator.
//! - `seen.majority_for`: with a majority, how long it has had one. Without a majority, the time
//!   since it last heard from another orchestrator. When the fault starts, it has had a majority
//!   for months.
//! - `seen.primary_silent`: the time since the primary last responded to its probe.
//! - `seen.stream_silent`: the time since the replica last received data from the primary.
//! - `seen.replica_behind`: the replication lag when the replica last heard from the primary.
//! - `seen.writes_behind`: the same lag, as a number of writes.
//! - `seen.since_promotion`: the time since the last promotion, or `Time::MAX` if there was none.
//! - `seen.now`: the current time on this orchestrator's clock.
//!
//! Durations are `Time` values, which you can compare: `seen.since_promotion < secs(3)`.
//!
//! # Scenarios to pass
//!
//! Stay within these limits:
//!
//! 1. The East is partitioned for 5 s:
//!    - 500 ms page latency and 1.6 s of write downtime
//! 2. The East is partitioned for 43 s:
//!    - 8,000 stranded writes, 40 s of write downtime and 36 h of repair
//! 3. The East is partitioned for 90 s:
//!    - 1 s with both coasts accepting writes, 90 s of write downtime and 100 h of repair
//! 4. The East's databases are permanently lost:
//!    - 65 s of write downtime and 6 h of repair
//! 5. The East is partitioned for 90 s while the replica lags by 40 s:
//!    - 8,000 stranded writes, 110 s of write downtime and 36 h of repair
//! 6. The link flaps, with five partitions of 3 to 25 s:
//!    - 1.5 promotions per run and 100 s of write downtime
//!
//! Every number above is an upper limit on the mean over several runs. The exception is the time
//! with both coasts accepting writes, where the worst run counts.
//!
//! - Write downtime weights each second by the share of writes that fail.
//! - Stranded writes were acknowledged, but are missing from the surviving history.
//! - Page latency is the mean across all users in the last 10 s of a run.
//!
//! When your policy passes all six, fill in `claim` below.

use designs::coast_to_coast_failover::{
    Action, Answer, Claim, Expect, Limit, Observation, Policy, Quantity, Site, secs,
};

/// Your policy's state, kept between calls. You can add fields, but most policies need none.
#[derive(Default)]
pub struct Failover {}

impl Policy for Failover {
    fn tick(&mut self, seen: &Observation) -> Action {
        todo!("step 4: handle both sides of a partition")
    }
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. See "Verdicts and claims" in "How to use this workbook".
///
/// `binding` names the bottleneck. Which of these, if improved by 10%, would most reduce
/// the *repair time* after the East's databases are permanently lost?
///
/// - `Limit::PromoteTimeout`: your promotion timeout.
/// - `Limit::FreezeTimeout`: your freeze timeout.
/// - `Limit::ReplicationLag`: the replication lag.
/// - `Limit::NetworkDelay`: the network latency between the coasts.
/// - `Limit::RestoreSpeed`: the speed at which a backup is restored.
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval. `high` may be at
/// most twice `low`.
///
/// - `Expect::DowntimeInPartition`: write downtime in a 43 s partition, in `secs(…)`.
/// - `Expect::StrandedInPartition`: stranded writes in a 43 s partition, as a whole number.
/// - `Expect::DowntimeAfterLoss`: write downtime when the East's databases are permanently lost, in
///   `secs(…)`.
/// - `Expect::RepairAfterLoss`: repair time after that loss, in hours (an `f64`).
///
/// `reverses_when` gives the crossover point: a quantity, and the value (an `f64`) at which your
/// answer starts or stops beating the alternative described below. The checker compares the two at
/// 0.8× and 1.25× your value, and the winner must be different at those two points.
///
/// - `Quantity::PartitionLength`: how long the East is partitioned, in seconds.
/// - `Quantity::OutageLength`: how long the East's databases are down, in seconds, before they come
///   back with all their data.
/// - `Quantity::EastShare`: the percentage of writes that come from the East, in a 90 s partition.
///
/// The alternative is to wait for an operator, who does nothing during the run. The lower damage
/// score wins: each failed write counts 1, and each stranded write counts 5. In a tie, waiting
/// wins.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// Claim {
///     binding: Limit::NetworkDelay,
///     expects: [Expect::StrandedInPartition(50, 90), Expect::RepairAfterLoss(1.0, 2.0)],
///     reverses_when: (Quantity::EastShare, 95.0),
/// }
/// ```
pub fn claim() -> Claim {
    todo!("step 4: the claim for your policy")
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Failover::default())
}
