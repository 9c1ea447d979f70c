//! The lab, which runs two configurations on the same writes and reads.

pub(crate) mod comparison;
pub(crate) mod diagram;
pub mod experiments;
pub mod facts;
pub mod figure;
pub(crate) mod format;
pub(crate) mod knobs;
mod overview;
pub(crate) mod parameters;

use crate::model::rules::Rule;
use crate::model::system::{Baskets, Settings, Setup, StoreRun, Work};
use comparison::Pair;
use comparison::merging::BasketPair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use knobs::{KNOBS, Workload};
use overview::{ANSWERS, OVERVIEW};
use parameters::Parameters;
use sim::Time;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Read and write quorums",
    setup: "Each key is written once and then read once, unless clients update shared baskets. Every operation is \
            sent to all the replicas. A write succeeds after W acknowledgements, and a read after R replies. Two \
            configurations, A and B, handle the same writes and reads. Without shared baskets, every other \
            configuration with the same N is shown as a point on a chart.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::READ_DELAY.name, down: knobs::WRITE_QUORUM.name, result: "stale_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let first = Parameters::from_knobs(values);
    let settings = Settings {
        read: values.get(&knobs::OTHER_READ_QUORUM) as u32,
        write: values.get(&knobs::OTHER_WRITE_QUORUM) as u32,
        ..first.settings
    };
    let second = Parameters { settings, ..first };
    let sides = [("configuration A", first), ("configuration B", second)];
    match values.get(&knobs::WORKLOAD) {
        Workload::Pairs => Pair::new(sides.map(|(name, side)| (name, side.setup())), seed).into_lab_run(),
        Workload::Baskets => {
            BasketPair::new(sides.map(|(name, side)| (name, basket_run(&side, values, seed)))).into_lab_run()
        }
    }
}

/// Sets up one side's run of the basket workload. It has no faults, because the knobs time those around the pairs.
pub(crate) fn basket_run(side: &Parameters, values: &KnobValues, seed: u64) -> StoreRun {
    let setup = Setup { work: Work::Baskets(Baskets::default()), faults: Vec::new(), ..side.setup() };
    let rule = Rule { merge: values.get(&knobs::MERGE), repair_after: Time::ZERO };
    StoreRun::new(&setup, &|| Box::new(rule), seed)
}
