//! The lab, which runs both layouts on the same machines and reads while the edge hit rate drops for a while.

pub(crate) mod comparison;
pub mod facts;
pub mod figure;
pub(crate) mod knobs;
mod overview;
pub(crate) mod sampling;
mod search;

use crate::model::sizing::{Choice, Layout, World};
use crate::model::system::{Phase, Pod, Totals};
use comparison::Pair;
use design_kit::comparison::{ReportedPhase, SideNames};
use design_kit::lab::{Column, Fact, KnobValues, LabDefinition, LabRun, LabSettings, MapAxes, View};
use design_kit::playback::Playable;
use design_kit::replay::sentence;
use design_kit::units::{Bytes, Dollars, gb, kb};
use design_kit::{Axis, Comparison};
use judge::percent;
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use sim::{Time, secs};

/// When the hit rate drops.
const DROP_START: Time = secs(10);
/// When the hit rate recovers.
const DROP_END: Time = secs(30);
/// The index of the phase between the warm-up and the drop.
const BEFORE_DROP: usize = 1;
/// The index of the phase with the lower hit rate.
const DROP: usize = 2;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "One pod, two layouts",
    setup: "A pod of storage machines serves reads for 60 s, once with its images stored as files and once with them \
            packed into large volumes as “needles”. From 10 s to 30 s, the hit rate of the edge cache in front of the \
            pod can drop. Both layouts get the same number of machines, the same memory and the same reads.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::MACHINES.name, down: knobs::MEMORY.name, result: "p99_files" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let has_drop = values.get(&knobs::HIT_RATE_DROP) > 0.0;
    let when = if has_drop {
        "while the hit rate was low"
    } else {
        "between 10 s and 30 s"
    };
    let reported = ReportedPhase { phase: DROP, when: sentence(when), caption: format!("Reads that arrived {when}") };
    let sides =
        [(FILES, Layout::Files), (NEEDLES, Layout::Needles)].map(|(names, layout)| (names, pod(values, layout)));
    let mut pair = Pair::new(sides, reported, seed);
    pair.shaded = has_drop.then_some("lower hit rate");
    LabPair(pair).into_lab_run()
}

const FILES: SideNames = SideNames { key: "files", legend: "files", label: "files", subject: "the files layout" };
const NEEDLES: SideNames =
    SideNames { key: "needles", legend: "needles", label: "needles", subject: "the needles layout" };

/// The pod that the knobs describe.
pub(crate) fn pod(values: &KnobValues, layout: Layout) -> Pod {
    let mean = values.get(&knobs::OPERATION_TIME);
    let world = World {
        images: values.get(&knobs::IMAGES) * 1e6,
        image: kb(values.get(&knobs::IMAGE_SIZE)),
        requests: values.get(&knobs::REQUEST_RATE),
        hit_rate: percent(values.get(&knobs::HIT_RATE)),
        hit_rate_drop: percent(values.get(&knobs::HIT_RATE_DROP)),
        pods: values.get(&knobs::PODS),
        memory_price: Dollars(values.get(&knobs::MEMORY_PRICE)),
        space: Bytes(values.get(&knobs::SPACE) * 1e12),
        operation_time: (Time::from_ms_f64(mean * 0.3), Time::from_ms_f64(mean * 1.7)),
        skew: values.get(&knobs::READ_SKEW),
        file_lookups: values.get(&knobs::FILE_LOOKUPS) as u32,
    };
    let choice = Choice {
        layout,
        machines: values.get(&knobs::MACHINES) as u32,
        copies: values.get(&knobs::REPLICAS) as u32,
        memory: gb(values.get(&knobs::MEMORY)),
    };
    let phase = |until, hit_rate| Phase { until, hit_rate };
    Pod {
        choice,
        machines_down: values.get(&knobs::MACHINES_DOWN) as u32,
        phases: vec![
            phase(secs(1), world.hit_rate),
            phase(DROP_START, world.hit_rate),
            phase(DROP_END, world.bad_hour_hit_rate()),
            phase(secs(60), world.hit_rate),
        ],
        world,
    }
}

/// The lab settings for a choice's machines, replicas and memory.
pub(crate) fn settings_for(choice: &Choice) -> LabSettings {
    LabSettings::new(&KNOBS)
        .set(&knobs::MACHINES, f64::from(choice.machines))
        .set(&knobs::REPLICAS, f64::from(choice.copies))
        .set(&knobs::MEMORY, choice.memory.as_gb())
}

/// A [`Pair`] that also reports on the periods before and after the drop.
struct LabPair(Pair);

impl Comparison for LabPair {
    fn runs(&mut self) -> [&mut dyn Playable; 2] {
        self.0.runs()
    }

    fn names(&self) -> [&'static str; 2] {
        self.0.names()
    }

    fn progress(&self) -> f64 {
        self.0.progress()
    }

    fn view(&self) -> View {
        view(&self.0)
    }

    fn replay_layout(&self) -> design_kit::replay::Layout {
        self.0.replay_layout()
    }
}

/// Adds facts about the periods before and after the drop to a pair's view.
fn view(pair: &Pair) -> View {
    let mut view = pair.view();
    let before = pair.totals(BEFORE_DROP);
    let recovery = pair.recovery_time(DROP);
    for (i, SideNames { key, label, .. }) in [FILES, NEEDLES].into_iter().enumerate() {
        let column = Column { index: i, key, name: label };
        view.facts.extend([
            column.fact(
                Axis::Performance,
                Fact::new(
                    "p99_before",
                    "p99 read latency before the drop",
                    before[i].latencies.quantile(0.99).as_ms(),
                    "ms",
                    0,
                ),
            ),
            column.fact(
                Axis::Cost,
                Fact::new(
                    "busy_before",
                    "Disk utilisation before the drop",
                    before[i].utilisation() * 100.0,
                    "%",
                    0,
                ),
            ),
            column
                .fact(
                    Axis::Failure,
                    Fact::new(
                        "slow_after",
                        "Time for median latency to return to 100 ms or less after the drop ends",
                        recovery[i],
                        "s",
                        1,
                    ),
                )
                .short("Recovery time"),
        ]);
    }
    let rate = |t: &Totals, seconds: f64| t.reads as f64 / seconds;
    let growth = rate(&pair.totals(DROP)[0], (DROP_END - DROP_START).as_secs()) / rate(&before[0], 9.0).max(1e-9);
    let label = "Factor by which the store's read rate grows during the drop";
    let fact = Fact::new("growth", label, growth, "", 2);
    view.facts
        .push(fact.in_table(Axis::Failure, label, 0).short("Growth in read rate"));
    view
}
