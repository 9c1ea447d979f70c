//! The lab, which compares two checkout protocols on the same shoppers.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;

use crate::model::policy::Answer;
use crate::model::rules::{AlwaysRetry, CheckFirst};
use crate::model::system::{Protocol, Setup, ShopRun};
use comparison::Pair;
use design_kit::Comparison;
use design_kit::comparison::Side;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes, NumberKnob};
use knobs::{KNOBS, Proposal};
use overview::{ANSWERS, OVERVIEW};
use sim::Time;

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Two checkout protocols",
    setup: "Two protocols serve the same shoppers through the same fault. The fault begins after one minute. The \
            results cover the shoppers who first arrive while it lasts, and follow them until their orders are \
            resolved. The shoppers' behaviour and the dollar amounts are assumptions, which you can change.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::TIMEOUT.name, down: knobs::RETRY_SHARE.name, result: "loss_chosen" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

/// The outbox protocol under the given lab settings, such as `fault=outage lasts=5`.
pub fn setup_with(settings: &str) -> Setup {
    setup(&KNOBS.parse(settings))
}

fn setup(values: &KnobValues) -> Setup {
    let share = |knob: &NumberKnob| values.get(knob) / 100.0;
    let time = |knob: &NumberKnob, unit_seconds: f64| Time::from_ms_f64(1e3 * unit_seconds * values.get(knob));
    Setup {
        protocol: Protocol::Outbox,
        key_per_basket: values.get(&knobs::KEY_PER_BASKET),
        timeout: time(&knobs::TIMEOUT, 1.0),
        fault: values.get(&knobs::FAULT),
        fault_duration: time(&knobs::FAULT_DURATION, 60.0),
        slowdown: values.get(&knobs::SLOWDOWN),
        lost_responses: share(&knobs::LOST_RESPONSES),
        worker_stops_after: time(&knobs::WORKER_STOPS_AFTER, 60.0),
        worker_downtime: time(&knobs::WORKER_DOWNTIME, 3_600.0),
        rate: values.get(&knobs::RATE),
        popular_share: share(&knobs::POPULAR_SHARE),
        retry_share: share(&knobs::RETRY_SHARE),
        retry_delay: time(&knobs::RETRY_DELAY, 1.0),
        reorder_share: share(&knobs::REORDER_SHARE),
        reorder_delay: time(&knobs::REORDER_DELAY, 1.0),
        latency: Time::from_ms_f64(values.get(&knobs::LATENCY)),
        retention: time(&knobs::RETENTION, 3_600.0),
        search_lag: time(&knobs::SEARCH_LAG, 60.0),
        refund_cost: values.get(&knobs::REFUND_COST),
        margin: values.get(&knobs::MARGIN),
        varies: false,
    }
}

/// Creates a run of one of the lab's proposals.
pub(crate) fn side(proposal: Proposal, setup: &Setup, seed: u64) -> Side<ShopRun> {
    let policy: Answer = match proposal {
        Proposal::OutboxWithChecks => Box::new(CheckFirst { retention: setup.retention }),
        _ => Box::new(AlwaysRetry),
    };
    let setup = Setup { protocol: proposal.protocol(), ..*setup };
    Side { name: knobs::PROTOCOL.option(proposal).label, run: ShopRun::new(&setup, policy, seed) }
}

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let setup = setup(values);
    Pair([knobs::PROTOCOL, knobs::COMPARED_WITH].map(|knob| side(values.get(&knob), &setup, seed))).into_lab_run()
}
