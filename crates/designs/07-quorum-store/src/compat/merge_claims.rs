//! The operate step's three-part claim in releases up to 0.5: the bottleneck, the results and the crossover point.

use crate::knobs::KNOBS;
use crate::policy::Answer;
use crate::rules::{Merge, Rule};
use crate::system::{Baskets, Merged, Setup, Work, scaled};
use crate::trial::merging::{FAULT_DURATION, baskets, first_zone_down, first_zone_partitioned, pooled};
use design_kit::claim::{self, Bottleneck, Crossover, Expectation, Miss, Prediction, Preference, Width};
use design_kit::lab::KnobSet;
use judge::{Percent, pool};
use sim::Time;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// A possible bottleneck for the number of resurrected items.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergeLimit {
    /// How long the partition lasts.
    PartitionDuration,
    /// The time for a write to reach a replica.
    WriteDelay,
    /// The time for a reply to come back.
    ReplyDelay,
    /// How long a read waits before it continues with one reply.
    ReadTimeout,
}

impl Bottleneck<Setup> for MergeLimit {
    const ALL: &'static [Self] = &[
        Self::PartitionDuration,
        Self::WriteDelay,
        Self::ReplyDelay,
        Self::ReadTimeout,
    ];

    fn relax(self, setup: &Setup) -> Vec<Setup> {
        let mut setup = setup.clone();
        match self {
            Self::PartitionDuration => setup.troubles = vec![first_zone_partitioned(FAULT_DURATION * 9 / 10)],
            Self::WriteDelay => setup.delays.write = scaled(&setup.delays.write, 0.9),
            Self::ReplyDelay => setup.delays.reply = scaled(&setup.delays.reply, 0.9),
            Self::ReadTimeout => update_baskets(&mut setup, |b| b.patience = b.patience * 9 / 10),
        }
        vec![setup]
    }
}

/// A metric and your predicted interval. The high end may be at most twice the low end.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MergeExpect {
    /// The percentage of removed items that are resurrected in the partition scenario.
    ResurrectedInPartition(Percent, Percent),
    /// Repairs per 100 reads in the partition scenario.
    RepairsInPartition(Percent, Percent),
    /// Repairs per 100 reads in the zone outage scenario.
    RepairsInZoneOutage(Percent, Percent),
}

impl Prediction for MergeExpect {
    /// The exercise test that replays the scenario.
    type Scenario = &'static str;
    type Results = Merged;

    fn expectation(self) -> Expectation<&'static str, Merged> {
        match self {
            Self::ResurrectedInPartition(low, high) => Expectation {
                name: "resurrected items in the partition scenario",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: PARTITION_TEST,
                measure: |m| Percent::of(m.came_back()).0,
                ask: None,
            },
            Self::RepairsInPartition(low, high) => Expectation {
                name: "repairs in the partition scenario",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: PARTITION_TEST,
                measure: |m| Percent::of(m.repairs()).0,
                ask: None,
            },
            Self::RepairsInZoneOutage(low, high) => Expectation {
                name: "repairs in the zone outage scenario",
                interval: (low.0, high.0),
                max_width: Width::Factor,
                scenario: ZONE_OUTAGE_TEST,
                measure: |m| Percent::of(m.repairs()).0,
                ask: None,
            },
        }
    }
}

/// A quantity that could reverse your decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MergeQuantity {
    /// How many lost items one resurrected item counts as.
    ResurrectionWeight,
    /// The percentage of updates that remove an item, with lost and resurrected items weighted equally.
    RemovesPercent,
}

impl Crossover for MergeQuantity {
    type System = Setup;

    fn knobs() -> &'static KnobSet {
        &KNOBS
    }

    /// The lab does not simulate the basket workload.
    fn lab_settings(self) -> &'static str {
        ""
    }

    fn apply(self, mut setup: Setup, value: f64) -> Setup {
        match self {
            Self::ResurrectionWeight => {}
            Self::RemovesPercent => update_baskets(&mut setup, |b| b.removes = (value / 100.0).clamp(0.0, 1.0)),
        }
        setup
    }
}

/// The reasoning behind a merge policy.
///
/// `binding`: the duration that, if cut by 10%, most reduces resurrected items in the partition scenario.
///
/// `reverses_when`: a quantity, and the value at which the better choice switches between your policy and last write
/// wins, in the partition scenario.
pub type MergeClaim = judge::claim::Claim<MergeLimit, MergeExpect, MergeQuantity>;

/// Runs pooled for each part of a claim. With half as many, the crossover weight is 25% off in one sample in 25. With
/// this many, it was between 6.9 and 9.8 in all of 50 samples.
pub(crate) const CLAIM_RUNS: u64 = 20;

fn update_baskets(setup: &mut Setup, change: impl FnOnce(&mut Baskets)) {
    if let Work::Baskets(baskets) = &mut setup.work {
        change(baskets);
    }
}

/// The exercise tests whose replays show a claim's scenarios. The lab does not simulate these baskets.
pub(crate) const PARTITION_TEST: &str = "keeps_items_through_a_partition";
pub(crate) const ZONE_OUTAGE_TEST: &str = "repairs_replicas_after_a_zone_outage";

/// Checks each part of a claim in turn.
pub(crate) fn check(claim: &MergeClaim, answer: fn() -> Answer) -> Result<(), Miss> {
    let run = |setup: &Setup| pooled(setup, CLAIM_RUNS, &answer);
    // Every part needs the partition scenario, so cache its results for each set of seeds.
    let partitioned = baskets(vec![first_zone_partitioned(FAULT_DURATION)]);
    let (answer_cache, lww_cache) = (RefCell::default(), RefCell::default());
    let run_partitioned = || cached(&answer_cache, || run(&partitioned));
    let run_scenario = |test: &&str| match *test {
        PARTITION_TEST => run_partitioned(),
        _ => run(&baskets(vec![first_zone_down()])),
    };
    let ask = "which other metric can you predict?";
    let resurrected = |setup: &Setup| run(setup).came_back();
    let last_write_wins = Rule { merge: Merge::ByClock, repair_after: Time::ZERO };
    let run_lww = |setup: &Setup| pooled(setup, CLAIM_RUNS, &|| Box::new(last_write_wins));
    let prefer = |quantity: MergeQuantity, value| match quantity {
        // The weight does not affect the runs.
        MergeQuantity::ResurrectionWeight => {
            better(&run_partitioned(), &cached(&lww_cache, || run_lww(&partitioned)), value)
        }
        MergeQuantity::RemovesPercent => {
            let setup = quantity.apply(partitioned.clone(), value);
            better(&run(&setup), &run_lww(&setup), 1.0)
        }
    };
    claim::check_predictions(&claim.expects, ask, run_scenario, |test, miss| miss.replayed_by(test))
        .and_then(|()| claim::check_bottleneck(claim.binding, run_partitioned().came_back(), &partitioned, resurrected))
        .and_then(|()| claim::check_crossover(claim.reverses_when, prefer))
        .map_err(|miss| Miss { test: miss.test.or(Some(PARTITION_TEST)), ..miss })
}

/// Returns the cached results for the current set of seeds, running them on first use.
fn cached(cache: &RefCell<BTreeMap<Option<u64>, Merged>>, run: impl FnOnce() -> Merged) -> Merged {
    *cache.borrow_mut().entry(pool::seeds(1).next()).or_insert_with(run)
}

/// Prefers the policy with fewer wrong items at the end, counting each resurrected item `weight` times.
fn better(yours: &Merged, lww: &Merged, weight: f64) -> Preference {
    let wrong = |m: &Merged| m.lost as f64 + weight * m.came_back as f64;
    if wrong(yours) < wrong(lww) {
        Preference::new("your policy", "it ends with a lower weighted count of wrong items")
    } else {
        Preference::new(
            "last write wins",
            "its weighted count of wrong items is no higher than yours",
        )
    }
}
