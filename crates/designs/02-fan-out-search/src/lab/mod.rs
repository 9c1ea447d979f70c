//! The lab: no hedging compared with hedging, on the same arrivals.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod recording;
pub(crate) mod sampling;

use crate::model::policy::Policy;
use crate::model::rules::{HedgeAfter, NeverHedge};
use crate::model::system::{Cell, LEAF_QUANTILES, Storm};
use comparison::{MAX_EXTRA_PERCENT, NO_HEDGING, Names, Pair, Reported};
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use design_kit::replay::sentence;
use judge::percent;
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use sim::{Time, ms};

/// The end of each phase of a run with a storm, in ms. The storm is the third phase.
pub(crate) const STORM_PHASES: [u64; 4] = [500, 5_500, 10_500, 15_500];
/// The end of each phase of a run without a storm, in ms. The first is the warm-up.
pub(crate) const STEADY_PHASES: [u64; 2] = [500, 15_500];

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Wait or hedge",
    setup: "A search cell either waits for all of its leaves, or sends a hedged request to the other replica when a \
            leaf is slow. When a query reaches its deadline, the root returns whatever results it has. Queries arrive \
            for 15.5 s. Both policies handle the same queries, with the same processing time for each leaf request.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::HEDGE_DELAY.name, down: knobs::LEAVES.name, result: "p99_hedge" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    // Report on the storm if there is one, and otherwise on everything after the 500 ms warm-up.
    let stormy = values.get(&knobs::STORM_FACTOR) > 1.0;
    let (phases, reported) = if stormy {
        let when = "while every leaf was slow";
        let caption = format!("Queries that arrived {when}");
        (&STORM_PHASES[..], Reported { phase: 2, when: sentence(when), caption })
    } else {
        let caption = "Queries that arrived after the first half-second".into();
        (
            &STEADY_PHASES[..],
            Reported { phase: 1, when: "Over the whole run".into(), caption },
        )
    };
    let sides: [(Names, Box<dyn Policy>); 2] = [(NO_HEDGING, Box::new(NeverHedge)), (HEDGING, hedging(values))];
    let mut pair = Pair::new(sides, cell(values, phases), reported, seed);
    pair.over_time = stormy || values.get(&knobs::QUERY_RATE) > 400.0;
    pair.allowed = Some(MAX_EXTRA_PERCENT);
    pair.into_lab_run()
}

/// The lab's second policy.
pub(crate) fn hedging(values: &KnobValues) -> Box<dyn Policy> {
    Box::new(HedgeAfter {
        after: Time::from_ms_f64(values.get(&knobs::HEDGE_DELAY)),
        budget: percent(values.get(&knobs::HEDGE_BUDGET)),
    })
}

/// The names of the lab's second policy.
const HEDGING: Names = Names {
    key: "hedge",
    legend: "hedging",
    column: "hedging",
    label: "with hedging",
    subject: "Hedging",
};

/// The cell for lab settings such as `leaves=20`. `phases` are end times in ms.
pub(crate) fn cell_with(knobs: &str, phases: &[u64]) -> Cell {
    cell(&KNOBS.parse(knobs), phases)
}

/// The cell for a set of knob values. A storm, if there is one, covers the third phase.
pub(crate) fn cell(values: &KnobValues, phases: &[u64]) -> Cell {
    let (p98, tail, factor) = (
        25.0,
        values.get(&knobs::LEAF_TAIL_LATENCY),
        values.get(&knobs::STORM_FACTOR),
    );
    let phases: Vec<Time> = phases.iter().copied().map(ms).collect();
    let storm = || Storm { factor, share: 1.0, from: phases[1], lasting: phases[2] - phases[1] };
    Cell {
        leaves: values.get(&knobs::LEAVES) as u32,
        workers: values.get(&knobs::WORKERS) as usize,
        queue: values.get(&knobs::QUEUE_LIMIT) as usize,
        rate: values.get(&knobs::QUERY_RATE),
        processing_time: LEAF_QUANTILES
            .iter()
            .map(|&(p, t)| (p, if t > p98 { p98 + (t - p98) * tail } else { t }))
            .collect(),
        network: Time::from_ms_f64(values.get(&knobs::NETWORK_LATENCY)),
        deadline: Time::from_ms_f64(values.get(&knobs::DEADLINE)),
        correlated_share: values.get(&knobs::CORRELATED_LATENCY) / 100.0,
        cancels_queued: values.get(&knobs::CANCEL_QUEUED_REQUESTS),
        storm: (factor > 1.0).then(storm),
        slow_machine: (values.get(&knobs::SLOW_MACHINE_FACTOR) > 1.0)
            .then_some(values.get(&knobs::SLOW_MACHINE_FACTOR)),
        machine_down: values.get(&knobs::MACHINE_DOWN),
        phases,
        ..Cell::default()
    }
}
