//! The lab, which runs two configurations on the same writes and reads.

use crate::comparison::Pair;
use crate::knobs::{self, KNOBS};
use crate::overview::{ANSWERS, OVERVIEW};
use crate::parameters::Parameters;
use crate::system::Settings;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Read and write quorums",
    setup: "Each key is written once and then read once. Every operation is sent to all the replicas. A write \
            succeeds after W acknowledgements, and a read after R replies. Two configurations, A and B, handle the \
            same writes and reads. Every other configuration with the same N is shown as a point on a chart.",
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
    Pair::new(
        [("configuration A", first.setup()), ("configuration B", second.setup())],
        seed,
    )
    .into_lab_run()
}
