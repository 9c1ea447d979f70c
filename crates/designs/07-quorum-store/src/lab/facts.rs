//! The numbers that the design's pages quote by key.

use crate::DESIGN;
use crate::lab::LAB;
use crate::model::rules::{Merge, Rule};
use crate::model::system::{Delays, Merged, Setup, StoreRun};
use crate::model::tail;
use crate::model::workload::{FAULT_DURATION, baskets, first_zone_partitioned};
use design_kit::lab::{Fact, SEED, worksheet_answers};
use design_kit::merge_runs;
use sim::Time;

/// A number from the brief, as `design.toml` declares it.
pub(crate) fn given(key: &str) -> f64 {
    let manifest = DESIGN.manifest().expect("the manifest is read in a test");
    let found = manifest.given.iter().find(|g| g.key == key);
    found.unwrap_or_else(|| panic!("design.toml gives no {key}")).value
}

/// The monthly cost of storage and of traffic between zones, at the brief's prices.
pub(crate) fn bill() -> [Fact; 3] {
    // Each operation transfers a basket to or from every replica outside the coordinator's zone.
    let crossing = given("copies") - given("copies") / given("zones");
    let operations = given("writes") + given("reads");
    let megabytes_per_second = operations * crossing * given("basket_kb") / 1_000.0;
    let gigabytes_per_month = megabytes_per_second * given("month") * 3_600.0 / 1_000.0;
    let stored = given("copies") * given("basket_gb") * given("stored_price");
    let sent = gigabytes_per_month * given("sent_price");
    // A read could fetch the basket from its own zone, and only digests from the others.
    let digests = 100.0 * given("reads") / operations;
    [
        Fact::new("bill_stored", "Monthly storage cost", stored, "dollars", 0),
        Fact::new("bill_sent", "Monthly cost of traffic between zones", sent, "dollars", 0),
        Fact::new("bill_digests", "Maximum traffic saving from digests", digests, "%", 0),
    ]
}

/// Pools runs of the basket workload, because a single one has only a few hundred items.
fn run_baskets(setup: &Setup, merge: Merge, runs: u64) -> Merged {
    let rule = Rule { merge, repair_after: Time::ZERO };
    merge_runs((SEED..SEED + runs).map(|seed| StoreRun::new(setup, &|| Box::new(rule), seed).finish().merged()))
}

/// Runs the operate step's baskets (R = 2, W = 1) through a 15 s partition.
fn run_partition(merge: Merge) -> Merged {
    run_baskets(&baskets(vec![first_zone_partitioned(FAULT_DURATION)]), merge, 10)
}

/// Runs the same baskets with no fault, and with R and W both set to `quorum`.
pub(crate) fn run_healthy(quorum: u32, merge: Merge) -> Merged {
    let mut setup = baskets(Vec::new());
    setup.settings.read = quorum;
    setup.settings.write = quorum;
    // Races are rarer than conflicts across a partition, so they need a larger sample.
    run_baskets(&setup, merge, 40)
}

/// The acknowledged updates that each merge policy loses or undoes.
fn lost_updates() -> [Fact; 5] {
    let percent = |key, label, fraction: f64| Fact::new(key, label, 100.0 * fraction, "%", 2);
    let [majority, all] = [2, 3].map(|quorum| run_healthy(quorum, Merge::LastWriteWins).lost());
    let union = run_healthy(2, Merge::ByHistory);
    let partitioned = run_partition(Merge::ByHistory).lost();
    [
        percent("race_lost_22", "Items lost by last write wins, R = W = 2", majority),
        percent("race_lost_33", "Items lost by last write wins, R = W = 3", all),
        percent("union_lost_22", "Items lost by union, R = W = 2", union.lost()),
        percent(
            "union_back_22",
            "Removals undone by union, R = W = 2",
            union.resurrected(),
        ),
        percent("history_lost", "Items lost by union in a partition, W = 1", partitioned),
    ]
}

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let visible = tail::visible_after(&Delays::disk(), 3, 1, 0.999, SEED);
    let lost = 100.0 * run_partition(Merge::LastWriteWins).lost_during_fault();
    let mut out = worksheet_answers(&LAB);
    out.extend([
        Fact::new(
            "visible_11",
            "Time until 99.9% of reads see the write",
            visible,
            "ms",
            1,
        ),
        Fact::new("clock_lost", "Items added during the partition and lost", lost, "%", 1),
    ]);
    out
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let alone = tail::alone(&Delays::disk(), 0.999, SEED);
    let resurrected = 100.0 * run_partition(Merge::ByHistory).resurrected();
    let mut out = answers();
    out.extend(bill());
    out.extend(lost_updates());
    out.push(Fact::new(
        "alone_p999",
        "p99.9 write latency of a single replica",
        alone,
        "ms",
        1,
    ));
    out.push(Fact::new(
        "history_back",
        "Items resurrected when merging by ancestry",
        resurrected,
        "%",
        1,
    ));
    out
}
