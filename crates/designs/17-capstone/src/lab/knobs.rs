//! The lab's knobs.

use crate::lab::migrate::WithFormerWords;
use crate::model::sizing::Fault;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob};

/// The fault that both proposals face.
pub const FAULT: ChoiceKnob<Fault> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Fault::Nothing, word: "none", label: "none" },
        ChoiceOption { value: Fault::Zone, word: "zone", label: "zone outage" },
        ChoiceOption { value: Fault::Region, word: "region", label: "region outage" },
        ChoiceOption { value: Fault::NetworkPartition, word: "partition", label: "network partition" },
        ChoiceOption { value: Fault::ColdCaches, word: "cold-caches", label: "cold caches" },
        ChoiceOption { value: Fault::Login, word: "login", label: "login outage" },
    ],
    default: Fault::Zone,
    help: "The fault that starts 60 s into the run. In B, a zone outage hits the first region. In A, a region outage \
           hits its only region. “Cold caches” restarts the caches in one region.",
    phrase: "the fault is: {}",
    special_phrases: &[
        (Fault::Nothing, "there is no fault"),
        (Fault::Zone, "a zone is down"),
        (Fault::Region, "a region is down"),
        (Fault::NetworkPartition, "a network partition separates the regions"),
        (Fault::ColdCaches, "one region's caches restart cold"),
        (Fault::Login, "the identity service is down"),
    ],
};

pub(crate) const FAULT_DURATION: NumberKnob = NumberKnob {
    name: "seconds",
    label: "Fault duration",
    unit: "s",
    range: 30.0..=400.0,
    step: 10.0,
    default: 300.0,
    help: "How long the fault lasts.",
    phrase: "the fault lasts {}",
    ..NumberKnob::SETTING
};

pub(crate) const LOAD: NumberKnob = NumberKnob {
    name: "load",
    label: "Load",
    unit: "%",
    range: 5.0..=150.0,
    step: 5.0,
    default: 100.0,
    help: "Scan and read rates, as a percentage of peak.",
    phrase: "the load is {} of peak",
    ..NumberKnob::SETTING
};

pub(crate) const PARTITIONS: NumberKnob = NumberKnob {
    name: "partitions",
    label: "Partitions",
    range: 20.0..=400.0,
    step: 1.0,
    default: 70.0,
    help: "How many partitions the store and the views have. Each partition needs three machines in A and four in B.",
    phrase: "there are {} partitions",
    ..NumberKnob::SETTING
};

pub(crate) const CACHE_REPLICAS: NumberKnob = NumberKnob {
    name: "cache_copies",
    label: "Cache replicas",
    range: 1.0..=2.0,
    step: 1.0,
    default: 1.0,
    help: "How many caches hold each entry. With 2, an entry is cached in two zones (A) or in both regions (B).",
    phrase: "each entry has {} cache replicas",
    special_phrases: &[(1.0, "each entry has one cache replica")],
    ..NumberKnob::SETTING
};

pub(crate) const FAILOVER_TIME: NumberKnob = NumberKnob {
    name: "switch",
    label: "Failover time",
    unit: "s",
    range: 5.0..=300.0,
    step: 5.0,
    default: 30.0,
    help: "Time from the start of a region outage until its readers and depots use the other region.",
    phrase: "failover takes {}",
    ..NumberKnob::SETTING
};

pub(crate) const POLL_INTERVAL: NumberKnob = NumberKnob {
    name: "poll",
    label: "Log poll interval",
    unit: "ms",
    range: 100.0..=10_000.0,
    step: 100.0,
    default: 1_000.0,
    help: "How often each of B's logs is read into the local view and shipped to the other region.",
    phrase: "the logs are polled every {}",
    ..NumberKnob::SETTING
};

pub(crate) const HIT_RATE: NumberKnob = NumberKnob {
    name: "hit_rate",
    label: "Warm cache hit rate",
    unit: "%",
    range: 50.0..=99.0,
    step: 1.0,
    default: 90.0,
    help: "The percentage of reads that the caches serve when they are warm.",
    phrase: "the warm hit rate is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const HOT_PARCELS: NumberKnob = NumberKnob {
    name: "hot",
    label: "Hot parcels",
    unit: "million",
    range: 1.0..=200.0,
    step: 1.0,
    default: 40.0,
    help: "How many parcels have an entry in the warm caches.",
    phrase: "there are {n} million hot parcels",
    special_phrases: &[(1.0, "there are one million hot parcels")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const READ_RATE: NumberKnob = NumberKnob {
    name: "reads",
    label: "Peak read rate",
    unit: "per s",
    range: 20_000.0..=1_000_000.0,
    step: 10_000.0,
    default: 300_000.0,
    help: "Reads per second at peak. The frontends, caches and traffic on the bill scale with this rate, but the \
           number of partitions does not.",
    phrase: "the peak load is {n} reads/s",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const OPERATION_TIME: NumberKnob = NumberKnob {
    name: "operation",
    label: "Mean operation time",
    unit: "ms",
    range: 1.0..=20.0,
    step: 1.0,
    default: 8.0,
    help: "How long a store or view operation takes on average. Each machine runs four concurrently.",
    phrase: "an operation takes {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const APPLY_RATE: NumberKnob = NumberKnob {
    name: "apply",
    label: "View apply rate",
    unit: "per s",
    range: 6_500.0..=30_000.0,
    step: 500.0,
    default: 8_000.0,
    help: "How many scans per second a region's view can apply, across all partitions.",
    phrase: "a view can apply {n} scans/s",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LOGIN_SHARE: NumberKnob = NumberKnob {
    name: "login",
    label: "Reads that need a login",
    unit: "%",
    range: 0.0..=100.0,
    step: 5.0,
    default: 20.0,
    help: "The percentage of reads that depend on the identity service.",
    phrase: "{} of reads need a login",
    special_phrases: &[(0.0, "no reads need a login")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REGION_DOWNTIME: NumberKnob = NumberKnob {
    name: "away",
    label: "Region downtime",
    unit: "h a year",
    range: 0.0..=50.0,
    step: 0.5,
    default: 4.0,
    words: &[(0.0, "never")],
    help: "How many hours per year a region is down. Used for the annual cost.",
    phrase: "a region is down for {}",
    special_phrases: &[(0.0, "regions never go down")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const DOWNTIME_COST: NumberKnob = NumberKnob {
    name: "hour",
    label: "Downtime cost per hour",
    unit: "$",
    range: 0.0..=500_000.0,
    step: 5_000.0,
    default: 100_000.0,
    help: "The cost of an hour in which no depot can scan. Used for the annual cost.",
    phrase: "an hour of downtime costs ${n}",
    special_phrases: &[(0.0, "downtime costs nothing")],
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &WithFormerWords(FAULT),
    &FAULT_DURATION,
    &LOAD,
    &PARTITIONS,
    &CACHE_REPLICAS,
    &FAILOVER_TIME,
    &POLL_INTERVAL,
    &HIT_RATE,
    &HOT_PARCELS,
    &READ_RATE,
    &OPERATION_TIME,
    &APPLY_RATE,
    &LOGIN_SHARE,
    &REGION_DOWNTIME,
    &DOWNTIME_COST,
]);
