//! Step 4 · operate: write the policy for merging versions and repairing replicas.
//!
//! Customers and bots update 60 baskets through three coordinators, with N = 3, R = 2 and W = 1. An
//! update reads the basket, merges the versions it receives, adds or removes one item, and writes
//! the result. The read continues with one reply if a second hasn't arrived within 50 ms.
//!
//! A visitor who updates a basket does so four times, each time 40 ms after the previous response.
//! There are about 48 updates/s, spread evenly over the coordinators and the baskets, and 25% of
//! them remove an item.
//!
//! # Your task
//!
//! `merge` is called when two versions of a basket differ, even if one descends from the other. The
//! versions can be passed in either order, and your policy must keep the same items either way.
//! Return one of:
//!
//! - `Keep::First`: keep the first version's items.
//! - `Keep::Second`: keep the second version's items.
//! - `Keep::Both`: keep the items of both versions.
//!
//! `repair` is called when all the replicas have replied to a read and they differ. Return `true`
//! to send them whatever they are missing. This read repair is the only kind of repair.
//!
//! # What your policy can see
//!
//! - `first.has_seen(second)`: whether `first` descends from `second`, directly or indirectly.
//! - `first.clock`: the version's timestamp, a `Time` taken from its writer's clock.
//! - `first.items()`: the number of items in the version.
//! - `seen.lacking`: the number of replicas that are missing something.
//! - `seen.copies`: the total number of replicas.
//! - `seen.age`: the age of the newest version, as a `Time` such as `ms(30)`. It is this
//!   coordinator's clock minus the version's timestamp, or 0 if the timestamp is in the future.
//!
//! # Scenarios to pass
//!
//! Each run has 30 s of traffic, followed by 10 s with no reads or writes.
//!
//! 1. Steady state:
//!    - at most 2% of added items are lost
//!    - at most 0.4% of removed items are resurrected
//!    - there is at most 1 repair per 100 reads
//! 2. The first zone is partitioned from the others from 5 s to 20 s, and both sides keep working:
//!    - at most 2% of added items are lost
//!    - at most 4% of replicas are out of date
//! 3. One zone's replicas are down from 5 s to 20 s, and its coordinator keeps running:
//!    - at most 2% of added items are lost
//!    - at most 5% of removed items are resurrected
//!    - at most 2% of replicas are out of date
//! 4. The first coordinator's clock is 5 s behind the others for the whole run:
//!    - at most 2% of added items are lost
//!    - there is at most 1 repair per 100 reads
//!
//! # How the results are measured
//!
//! At the end of the run, the first coordinator uses your policy to merge the three replicas of
//! each basket. Only successful updates count.
//!
//! - An added item is *lost* if it is missing at the end. Items that someone removed don't count.
//! - A removed item is *resurrected* if it is present at the end.
//! - A replica of a basket is *out of date* if it differs from the most complete replica of that
//!   basket. There are 180 replicas in total.
//! - A *repair* is one version sent to one replica, so a read can cause two. Repairs are given as a
//!   percentage of all reads: 3 repairs per 100 reads is 3%.
//!
//! When your policy passes all four scenarios, fill in `claim` below.

use designs::quorum_store::{
    Answer, Keep, MergeClaim, MergeExpect, MergeLimit, MergeQuantity, Observation, Policy, Version, ms, percent, secs,
};

/// Your policy's state, kept between calls. You can add fields, but many policies need none.
#[derive(Default)]
pub struct Rule {}

impl Policy for Rule {
    /// Chooses which items to keep. Whatever you choose, the result descends from both versions.
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        todo!("step 4: merge two versions")
    }

    /// Returns whether to repair these replicas now.
    fn repair(&mut self, seen: &Observation) -> bool {
        todo!("step 4: decide whether to repair")
    }
}

/// Creates a new instance of your policy for the checker. You don't need to change this.
pub fn answer() -> Answer {
    Box::new(Rule::default())
}

/// Your claim: the reasoning behind your policy, in three parts that the checker tests by
/// simulation. It has its own test, so write the policy first. Everything except
/// `RepairsInZoneOutage` refers to the partition scenario.
///
/// `binding` names the bottleneck. Which of these, if cut by 10%, would most reduce the percentage
/// of removed items that are resurrected?
///
/// - `MergeLimit::PartitionDuration`: how long the partition lasts (15 s).
/// - `MergeLimit::WriteDelay`: the time for a write to reach a replica.
/// - `MergeLimit::ReplyDelay`: the time for a reply to come back.
/// - `MergeLimit::ReadTimeout`: how long a read waits before it continues with one reply (50 ms).
///
/// `expects` predicts two different metrics, each as a `(low, high)` interval in `percent(…)`.
/// `high` may be at most twice `low`. `cargo learn replay 07/operate --test …` shows these metrics
/// for one run.
///
/// - `MergeExpect::ResurrectedInPartition`: the percentage of removed items that are resurrected.
/// - `MergeExpect::RepairsInPartition`: repairs per 100 reads.
/// - `MergeExpect::RepairsInZoneOutage`: repairs per 100 reads in the zone outage scenario.
///
/// `reverses_when` gives the crossover point: a quantity, and the value (an `f64`) at which your
/// policy starts or stops beating the alternative described below. The checker compares the two at
/// 0.8× and 1.25× your value, and the winner must be different at those two points.
///
/// - `MergeQuantity::ResurrectionWeight`: how many lost items one resurrected item counts as.
/// - `MergeQuantity::RemovesPercent`: the percentage of updates that remove an item, with lost and
///   resurrected items weighted equally.
///
/// The alternative is last write wins, with every difference repaired. Your policy wins if it ends
/// with fewer wrong items, counting both lost and resurrected ones.
///
/// This example shows the syntax only. Its values are deliberately wrong:
///
/// ```text
/// MergeClaim {
///     binding: MergeLimit::ReadTimeout,
///     expects: [
///         MergeExpect::RepairsInPartition(percent(20), percent(40)),
///         MergeExpect::RepairsInZoneOutage(percent(20), percent(40)),
///     ],
///     reverses_when: (MergeQuantity::ResurrectionWeight, 400.0),
/// }
/// ```
pub fn claim() -> MergeClaim {
    todo!("step 4: the claim for your policy")
}
