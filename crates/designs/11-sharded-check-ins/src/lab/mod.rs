//! The lab, which runs two sharding and alerting policies with the same growth and the same requests.

pub(crate) mod comparison;
pub mod facts;
pub(crate) mod knobs;
mod overview;
pub(crate) mod sampling;

use crate::model::growth::{Choice, Service};
use crate::model::system::Site;
use comparison::Pair;
use design_kit::Comparison;
use design_kit::lab::{KnobValues, LabDefinition, LabRun, MapAxes};
use judge::Percent;
use knobs::{BuiltInPolicy, KNOBS, NEVER};
use overview::{ANSWERS, OVERVIEW};

/// This design's lab.
pub static LAB: LabDefinition = LabDefinition {
    title: "When to add a shard",
    setup: "Two shards store a growing number of records. When an alert fires, a third shard is added and a third of \
            the records are migrated to it. Both policies handle the same growth and the same requests.",
    knobs: &KNOBS,
    map: MapAxes {
        across: knobs::LARGEST_CUSTOMER.name,
        down: knobs::ALERT_THRESHOLD.name,
        result: "answered_chosen",
    },
    overview: &OVERVIEW,
    answers: &ANSWERS,
    start,
};

fn start(values: &KnobValues, seed: u64) -> Box<dyn LabRun> {
    let sides = [knobs::POLICY, knobs::COMPARED_WITH].map(|knob| {
        let policy = values.get(&knob);
        (knob.option(policy).label, site(policy, values))
    });
    Pair::new(sides, seed).into_lab_run()
}

/// The site for a set of knob values, with one policy.
pub(crate) fn site(BuiltInPolicy { key, watch }: BuiltInPolicy, values: &KnobValues) -> Site {
    let threshold = values.get(&knobs::ALERT_THRESHOLD);
    let at = Percent(if threshold == NEVER { f64::INFINITY } else { threshold });
    Site { service: service(values), choice: Choice { key, watch, at } }
}

fn service(values: &KnobValues) -> Service {
    Service {
        requests: values.get(&knobs::REQUEST_RATE),
        first_half: Percent(values.get(&knobs::FIRST_HALF)),
        largest_customer: Percent(values.get(&knobs::LARGEST_CUSTOMER)),
        range_queries: values.get(&knobs::RANGE_QUERIES),
        days: values.get(&knobs::RUN_LENGTH),
        memory: values.get(&knobs::MEMORY),
        pages_per_request: values.get(&knobs::PAGES_PER_REQUEST),
        records_per_page: values.get(&knobs::RECORDS_PER_PAGE),
        disk_iops: values.get(&knobs::DISK_READS),
        migration_disk_share: Percent(values.get(&knobs::MIGRATION_DISK_TIME)),
        moved: Percent(values.get(&knobs::RECORDS_MIGRATED)),
    }
}

/// The service for lab settings such as `first_half=50`. Scenarios use it so that the lab can reproduce them.
pub(crate) fn service_with(settings: &str) -> Service {
    service(&KNOBS.parse(settings))
}
