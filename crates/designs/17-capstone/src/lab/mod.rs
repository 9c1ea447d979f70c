//! The lab, which runs both proposals with the same load and one fault.

pub(crate) mod comparison;
pub mod facts;
pub mod figure;
pub(crate) mod knobs;
mod migrate;
mod overview;

use crate::model::sizing::{Choice, Fault, Proposal, World};
use crate::model::system::{DURING, Scenario};
use comparison::{A, B, Pair};
use design_kit::Comparison;
use design_kit::comparison::ReportedPhase;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, LabSettings, MapAxes, NumberKnob};
use design_kit::replay::sentence;
use design_kit::units::Dollars;
use judge::percent;
use knobs::KNOBS;
use overview::{ANSWERS, OVERVIEW};
use sim::{Time, secs};

/// When the fault begins.
const FAULT_START: Time = secs(60);
/// When the run ends.
const END: Time = secs(600);

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "Two proposals, one fault",
    setup: "Proposal A runs in one region and proposal B in two. Both get the same load for ten minutes, and a fault \
            starts after 60 s. The lab simulates one partition of each proposal and scales the counts up to all \
            partitions. It does not average over different start times for the fault. The bill covers the whole \
            system.",
    knobs: &KNOBS,
    map: MapAxes { across: knobs::PARTITIONS.name, down: knobs::LOAD.name, result: "answered_a" },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let when = if values.get(&knobs::FAULT) == Fault::Nothing {
        "after the first 60 s"
    } else {
        "during the fault"
    };
    let caption = format!("Reads and scans that arrived {when}");
    let reported = ReportedPhase { phase: DURING, when: sentence(when), caption };
    let sides =
        [(A, Proposal::Zones), (B, Proposal::Regions)].map(|(names, proposal)| (names, scenario(values, proposal)));
    Pair::new(sides, reported, seed).into_lab_run()
}

/// The scenario that the knobs describe.
pub(crate) fn scenario(values: &KnobValues, proposal: Proposal) -> Scenario {
    let fault = values.get(&knobs::FAULT);
    let world = World {
        reads: values.get(&knobs::READ_RATE),
        hit_rate: percent(values.get(&knobs::HIT_RATE)),
        hot_parcels: values.get(&knobs::HOT_PARCELS) * 1e6,
        operation_time: Time::from_ms_f64(values.get(&knobs::OPERATION_TIME)),
        apply_rate: values.get(&knobs::APPLY_RATE),
        poll_interval: Time::from_ms_f64(values.get(&knobs::POLL_INTERVAL)),
        failover_time: Time::from_ms_f64(values.get(&knobs::FAILOVER_TIME) * 1e3),
        login_share: percent(values.get(&knobs::LOGIN_SHARE)),
        region_downtime_hours: values.get(&knobs::REGION_DOWNTIME),
        downtime_cost_per_hour: Dollars(values.get(&knobs::DOWNTIME_COST)),
        ..World::default()
    };
    let choice = Choice {
        proposal,
        partitions: values.get(&knobs::PARTITIONS) as u32,
        cache_copies: values.get(&knobs::CACHE_REPLICAS) as u32,
    };
    let until = FAULT_START + Time::from_ms_f64(values.get(&knobs::FAULT_DURATION) * 1e3);
    Scenario {
        world,
        choice,
        load: values.get(&knobs::LOAD) / 100.0,
        fault,
        from: FAULT_START,
        until,
        end: END,
    }
}

/// The lab settings for a fault, any `others`, and a choice.
pub(crate) fn settings_for(fault: Fault, others: &[(&NumberKnob, f64)], choice: &Choice) -> LabSettings {
    let mut settings = LabSettings::new(&KNOBS).choose(&knobs::FAULT, fault);
    for (knob, value) in others {
        settings = settings.set(knob, *value);
    }
    settings
        .set(&knobs::PARTITIONS, f64::from(choice.partitions))
        .set(&knobs::CACHE_REPLICAS, f64::from(choice.cache_copies))
}
