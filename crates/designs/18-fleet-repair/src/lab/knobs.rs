//! The lab's knobs.

use crate::model::system::Fault;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};

/// The controllers that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltIn {
    Proposal,
    Unguarded,
    Off,
    RebootFirst,
    Budgeted,
}

pub(crate) const POLICY: ChoiceKnob<BuiltIn> = ChoiceKnob {
    name: "policy",
    label: "Controller",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: BuiltIn::Proposal, word: "proposal", label: "the proposal" },
        ChoiceOption { value: BuiltIn::Unguarded, word: "unguarded", label: "no safeguard" },
        ChoiceOption { value: BuiltIn::Off, word: "off", label: "no repairs" },
        ChoiceOption { value: BuiltIn::RebootFirst, word: "reboot-first", label: "reboot first" },
        ChoiceOption { value: BuiltIn::Budgeted, word: "budget", label: "repair budget" },
    ],
    default: BuiltIn::Proposal,
    help: "“The proposal” replaces failing nodes, within the rate limit, the concurrency limit and the threshold. “No \
           safeguard” ignores all three. “Reboot first” applies them to reboots, and replaces only as a last resort. \
           “Repair budget” does the same with a budget in place of the three.",
    phrase: "the controller is {}",
    special_phrases: &[
        (BuiltIn::Unguarded, "the controller has no safeguard"),
        (BuiltIn::Off, "nothing is repaired"),
        (BuiltIn::RebootFirst, "the controller reboots first"),
        (BuiltIn::Budgeted, "the controller has a repair budget"),
    ],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltIn> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    default: BuiltIn::Unguarded,
    help: "The controller to compare with. It faces the same faults in the same fleet.",
    phrase: "it is compared with {}",
    special_phrases: &[
        (BuiltIn::RebootFirst, "it is compared with rebooting first"),
        (BuiltIn::Budgeted, "it is compared with a repair budget"),
    ],
    ..POLICY
};

pub(crate) const INCIDENT: ChoiceKnob<Option<Fault>> = ChoiceKnob {
    name: "fault",
    label: "Incident",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: None, word: "none", label: "none" },
        ChoiceOption { value: Some(Fault::Dead), word: "dead", label: "dead racks" },
        ChoiceOption { value: Some(Fault::FalseAlarm), word: "false-alarm", label: "false alarms" },
        ChoiceOption { value: Some(Fault::Hung), word: "hang", label: "hung nodes" },
        ChoiceOption { value: Some(Fault::BadUpdate), word: "bad-update", label: "bad update" },
        ChoiceOption { value: Some(Fault::Partitioned), word: "partition", label: "network partition" },
    ],
    default: Some(Fault::Hung),
    help: "What happens at minute 10. Dead racks lose their disks, but hung or partitioned nodes keep theirs. False \
           alarms leave nodes serving, and no repair clears them. A bad update also leaves nodes serving while they \
           fail their checks, but any node that boots afterwards hangs.",
    phrase: "the incident is {}",
    special_phrases: &[
        (None, "there are only everyday faults"),
        (Some(Fault::Dead), "racks die"),
        (Some(Fault::FalseAlarm), "the health check raises false alarms"),
        (Some(Fault::Hung), "many nodes hang"),
        (Some(Fault::BadUpdate), "a bad update raises alarms"),
        (Some(Fault::Partitioned), "racks are unreachable"),
    ],
};

pub(crate) const COUNTS_REPAIRING: SwitchKnob = SwitchKnob {
    name: "counts_repairing",
    label: "Threshold counts repairs",
    kind: KnobKind::Setting,
    default: false,
    help: "Whether nodes that are being repaired count towards the threshold, as well as failing nodes.",
    phrase_on: "the threshold counts nodes that are being repaired",
    phrase_off: "the threshold ignores nodes that are being repaired",
};

pub(crate) const GRACE: NumberKnob = NumberKnob {
    name: "grace",
    label: "Grace period",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 5.0,
    help: "How long a node must fail its check before it is repaired.",
    phrase: "the grace period is {}",
    special_phrases: &[(0.0, "there is no grace period")],
    ..NumberKnob::SETTING
};

pub(crate) const RATE_LIMIT: NumberKnob = NumberKnob {
    name: "rate",
    label: "Rate limit",
    unit: "per min",
    range: 0.0..=10.0,
    step: 0.1,
    default: 2.0,
    words: &[(0.0, "off")],
    help: "The most repairs that can start in a minute. At 0.2, one can start in every fifth minute.",
    phrase: "the rate limit is {n} a minute",
    special_phrases: &[(0.0, "there is no rate limit")],
    ..NumberKnob::SETTING
};

pub(crate) const CONCURRENCY_LIMIT: NumberKnob = NumberKnob {
    name: "at_once",
    label: "Concurrency limit",
    range: 0.0..=100.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "off")],
    help: "The most repairs that can be in progress at once.",
    phrase: "the concurrency limit is {}",
    special_phrases: &[(0.0, "there is no concurrency limit")],
    ..NumberKnob::SETTING
};

pub(crate) const THRESHOLD: NumberKnob = NumberKnob {
    name: "stop_above",
    label: "Threshold",
    unit: "nodes",
    range: 0.0..=150.0,
    step: 5.0,
    default: 0.0,
    words: &[(0.0, "off")],
    help: "No repair starts while more than this many nodes are failing.",
    phrase: "repairs stop while more than {} are failing",
    special_phrases: &[(0.0, "there is no threshold")],
    ..NumberKnob::SETTING
};

pub(crate) const BUDGET: NumberKnob = NumberKnob {
    name: "budget",
    label: "Repair budget",
    range: 1.0..=100.0,
    step: 1.0,
    default: 25.0,
    help: "The most unresolved repairs that “repair budget” allows.",
    phrase: "the repair budget is {}",
    ..NumberKnob::SETTING
};

pub(crate) const PROBATION: NumberKnob = NumberKnob {
    name: "probation",
    label: "Probation",
    unit: "min",
    range: 0.0..=120.0,
    step: 5.0,
    default: 0.0,
    words: &[(0.0, "off")],
    help: "The least time for which a repair counts against the budget, from its start.",
    phrase: "probation lasts {}",
    special_phrases: &[(0.0, "there is no probation")],
    ..NumberKnob::SETTING
};

pub(crate) const AFFECTED_NODES: NumberKnob = NumberKnob {
    name: "nodes",
    label: "Nodes affected",
    range: 0.0..=200.0,
    step: 1.0,
    default: 120.0,
    help: "How many random nodes hang or raise an alarm.",
    phrase: "the incident affects {} nodes",
    special_phrases: &[(1.0, "the incident affects one node")],
    ..NumberKnob::SETTING
};

pub(crate) const AFFECTED_RACKS: NumberKnob = NumberKnob {
    name: "racks",
    label: "Racks affected",
    range: 1.0..=12.0,
    step: 1.0,
    default: 2.0,
    help: "How many racks of ten nodes die or are unreachable.",
    phrase: "the incident affects {} racks",
    special_phrases: &[(1.0, "the incident affects one rack")],
    ..NumberKnob::SETTING
};

pub(crate) const SPREAD: NumberKnob = NumberKnob {
    name: "over",
    label: "Incident spreads over",
    unit: "min",
    range: 0.0..=120.0,
    step: 5.0,
    default: 0.0,
    help: "Each affected node starts to fail at a random time in this period.",
    phrase: "the incident spreads over {}",
    special_phrases: &[(0.0, "the affected nodes all start to fail at once")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WORKS_FOR: NumberKnob = NumberKnob {
    name: "works_for",
    label: "Uptime after a boot",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 0.0,
    help: "After a bad update, how long a node works each time that it boots.",
    phrase: "a node works for {} after each boot",
    special_phrases: &[(0.0, "no node can boot")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PARTITION_DURATION: NumberKnob = NumberKnob {
    name: "partition_lasts",
    label: "Partition duration",
    unit: "min",
    range: 10.0..=300.0,
    step: 10.0,
    default: 150.0,
    help: "How long the racks are unreachable.",
    phrase: "the partition lasts {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const SHARDS: NumberKnob = NumberKnob {
    name: "shards",
    label: "Shards",
    range: 0.0..=4000.0,
    step: 100.0,
    default: 2000.0,
    help: "The number of shards. Each has three replicas on local disks, in three random racks.",
    phrase: "there are {} shards",
    special_phrases: &[(0.0, "the nodes hold no data")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const TRANSIENTS: NumberKnob = NumberKnob {
    name: "transients",
    label: "Transient faults",
    unit: "per day",
    range: 0.0..=600.0,
    step: 10.0,
    default: 200.0,
    help: "Faults that clear by themselves, after three minutes on average.",
    phrase: "there are {n} transient faults a day",
    special_phrases: &[(0.0, "there are no transient faults")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RUN_LENGTH: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run length",
    unit: "h",
    range: 1.0..=24.0,
    step: 1.0,
    default: 3.0,
    help: "How long the run lasts, from the start of any incident.",
    phrase: "the run lasts {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &COMPARED_WITH,
    &INCIDENT,
    &GRACE,
    &RATE_LIMIT,
    &CONCURRENCY_LIMIT,
    &THRESHOLD,
    &COUNTS_REPAIRING,
    &BUDGET,
    &PROBATION,
    &AFFECTED_NODES,
    &AFFECTED_RACKS,
    &SPREAD,
    &WORKS_FOR,
    &PARTITION_DURATION,
    &SHARDS,
    &TRANSIENTS,
    &RUN_LENGTH,
]);
