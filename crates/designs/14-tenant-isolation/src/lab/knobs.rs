//! The lab's knobs.

use crate::model::layout::Layout;
use crate::model::rules::{Admission, Rules};
use crate::model::system::Fault;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};

const LAYOUTS: &[ChoiceOption<Layout>] = &[
    ChoiceOption { value: Layout::Shared, word: "shared", label: "shared pool" },
    ChoiceOption { value: Layout::Fixed, word: "fixed", label: "fixed shards" },
    ChoiceOption { value: Layout::Shuffled, word: "shuffled", label: "shuffle shards" },
    ChoiceOption { value: Layout::Cells, word: "cells", label: "two cells" },
];

const FAULTS: &[ChoiceOption<Fault>] = &[
    ChoiceOption { value: Fault::None, word: "none", label: "none" },
    ChoiceOption { value: Fault::Poison, word: "poison", label: "poison requests" },
    ChoiceOption { value: Fault::Flood, word: "flood", label: "flood" },
    ChoiceOption { value: Fault::Hardware, word: "hardware", label: "hardware failure" },
];

const ADMISSIONS: &[ChoiceOption<Admission>] = &[
    ChoiceOption { value: Admission::All, word: "none", label: "none" },
    ChoiceOption { value: Admission::RateLimit, word: "rate", label: "tenant rate limit" },
    ChoiceOption { value: Admission::QueueLimit, word: "queue", label: "queue limit" },
    ChoiceOption { value: Admission::QueueAndTenantLimits, word: "both", label: "queue and tenant limits" },
];

pub(crate) const LAYOUT: ChoiceKnob<Layout> = ChoiceKnob {
    name: "layout",
    label: "Layout",
    help: "Which workers each tenant may use.",
    kind: KnobKind::Setting,
    options: LAYOUTS,
    default: Layout::Shuffled,
    phrase: "the layout is {}",
    special_phrases: &[],
};

pub(crate) const UTILISATION: NumberKnob = NumberKnob {
    name: "utilisation",
    label: "Utilisation",
    help: "The regular tenants' load, as a percentage of the capacity of all eight workers.",
    unit: "%",
    range: 10.0..=95.0,
    step: 1.0,
    default: 70.0,
    phrase: "utilisation is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const ADMISSION: ChoiceKnob<Admission> = ChoiceKnob {
    name: "admission",
    label: "Admission control",
    help: "Which limits the router enforces, in both layouts. It rejects a request that would exceed one.",
    kind: KnobKind::Setting,
    options: ADMISSIONS,
    default: Admission::All,
    phrase: "admission control is {}",
    special_phrases: &[],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<Layout> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    help: "A second layout, which receives the same requests.",
    kind: KnobKind::Setting,
    options: LAYOUTS,
    default: Layout::Fixed,
    phrase: "the comparison is with {}",
    special_phrases: &[],
};

pub(crate) const FAULT: ChoiceKnob<Fault> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    help: "A new tenant crashes or floods its workers, or random workers fail on their own.",
    kind: KnobKind::Assumption,
    options: FAULTS,
    default: Fault::Poison,
    phrase: "the fault is {}",
    special_phrases: &[],
};

pub(crate) const COUNT: NumberKnob = NumberKnob {
    name: "count",
    label: "Simultaneous faults",
    help: "The number of new tenants, whose shards don't overlap, or of hardware failures.",
    range: 1.0..=4.0,
    step: 1.0,
    default: 1.0,
    phrase: "the number of faults is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const FLOOD_RATE: NumberKnob = NumberKnob {
    name: "flood",
    label: "Flood rate",
    help: "The traffic from each flooding tenant.",
    unit: "requests/s",
    range: 20.0..=1000.0,
    step: 20.0,
    default: 400.0,
    phrase: "a flooding tenant sends {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RATE_LIMIT: NumberKnob = NumberKnob {
    name: "rate_limit",
    label: "Tenant rate limit",
    help: "Each tenant has a token bucket that refills at this rate and holds one second's worth.",
    unit: "requests/s",
    range: 5.0..=200.0,
    step: 5.0,
    default: Rules::BRIEF.rate_limit as f64,
    phrase: "the rate limit is {}",
    ..NumberKnob::SETTING
};

pub(crate) const QUEUE_LIMIT: NumberKnob = NumberKnob {
    name: "queue_limit",
    label: "Queue limit",
    help: "The most requests that may be in flight at one worker.",
    range: 5.0..=200.0,
    step: 5.0,
    default: Rules::BRIEF.queue_limit as f64,
    phrase: "the queue limit is {}",
    ..NumberKnob::SETTING
};

pub(crate) const TENANT_LIMIT: NumberKnob = NumberKnob {
    name: "tenant_limit",
    label: "Tenant limit",
    help: "The most requests that one tenant may have in flight at one worker.",
    range: 1.0..=50.0,
    step: 1.0,
    default: Rules::BRIEF.tenant_limit as f64,
    phrase: "the tenant limit is {}",
    ..NumberKnob::SETTING
};

pub(crate) const LEAST_LOADED: SwitchKnob = SwitchKnob {
    name: "least_loaded",
    label: "Prefer shorter queue",
    help: "If yes, the router compares two of the tenant's workers and picks the one with fewer requests in flight.",
    kind: KnobKind::Setting,
    default: false,
    phrase_on: "the router picks the shorter queue",
    phrase_off: "the router picks at random",
};

pub(crate) const REASSIGN: SwitchKnob = SwitchKnob {
    name: "reassign",
    label: "Reassign tenants",
    help: "If yes, a tenant whose workers are both down uses a healthy one anywhere in the fleet, even in another \
           cell.",
    kind: KnobKind::Setting,
    default: false,
    phrase_on: "tenants without a worker are reassigned",
    phrase_off: "tenants stay in their shards",
};

pub(crate) const DURATION: NumberKnob = NumberKnob {
    name: "duration",
    label: "Measured period",
    help: "How long the run continues after the fault begins.",
    unit: "s",
    range: 10.0..=120.0,
    step: 10.0,
    default: 60.0,
    phrase: "the measured period is {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &LAYOUT,
    &UTILISATION,
    &ADMISSION,
    &COMPARED_WITH,
    &FAULT,
    &COUNT,
    &FLOOD_RATE,
    &RATE_LIMIT,
    &QUEUE_LIMIT,
    &TENANT_LIMIT,
    &LEAST_LOADED,
    &REASSIGN,
    &DURATION,
]);
