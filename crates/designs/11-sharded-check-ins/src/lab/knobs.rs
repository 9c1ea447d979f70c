//! The lab's knobs.

use crate::model::growth::{Key, Watch};
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};

/// A sharding scheme and an alert metric that the lab can compare. The alert's threshold is a separate knob.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct BuiltInPolicy {
    pub(crate) key: Key,
    pub(crate) watch: Watch,
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption {
        value: BuiltInPolicy { key: Key::Range, watch: Watch::Mean },
        word: "ranges-mean",
        label: "range, alert on mean",
    },
    ChoiceOption {
        value: BuiltInPolicy { key: Key::Range, watch: Watch::Fullest },
        word: "ranges-fullest",
        label: "range, alert on fullest",
    },
    ChoiceOption {
        value: BuiltInPolicy { key: Key::Hash, watch: Watch::Mean },
        word: "hash-mean",
        label: "hash, alert on mean",
    },
    ChoiceOption {
        value: BuiltInPolicy { key: Key::Hash, watch: Watch::Fullest },
        word: "hash-fullest",
        label: "hash, alert on fullest",
    },
];

/// The value of [`ALERT_THRESHOLD`] that turns the alert off.
pub(crate) const NEVER: f64 = 121.0;

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "rule",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy { key: Key::Range, watch: Watch::Mean },
    help: "The sharding scheme (by ID range or by a hash of the ID), and the metric that the alert watches (the mean \
           memory usage of the shards, or that of the fullest shard).",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const ALERT_THRESHOLD: NumberKnob = NumberKnob {
    name: "at",
    label: "Alert threshold",
    unit: "%",
    range: 50.0..=121.0,
    step: 1.0,
    default: 90.0,
    words: &[(NEVER, "never")],
    help: "The memory usage at which the alert fires. A third shard is then added immediately.",
    phrase: "the alert fires at {}",
    special_phrases: &[(NEVER, "the alert never fires")],
    ..NumberKnob::SETTING
};

pub(crate) const LARGEST_CUSTOMER: NumberKnob = NumberKnob {
    name: "largest",
    label: "Largest customer",
    unit: "%",
    range: 0.0..=80.0,
    step: 1.0,
    default: 0.0,
    help: "The share of all requests that are for a single ID. One ID can't be split across shards.",
    phrase: "one customer accounts for {} of requests",
    special_phrases: &[(0.0, "there is no large customer")],
    ..NumberKnob::SETTING
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy { key: Key::Range, watch: Watch::Fullest },
    help: "A second policy, run on the same requests.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const FIRST_HALF: NumberKnob = NumberKnob {
    name: "first_half",
    label: "First half of the IDs",
    unit: "%",
    range: 50.0..=95.0,
    step: 1.0,
    default: 67.0,
    help: "The share of requests that come from the first half of the IDs, not counting the largest customer. With \
           range sharding, they all go to the first shard.",
    phrase: "the first half of the IDs accounts for {} of requests",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REQUEST_RATE: NumberKnob = NumberKnob {
    name: "requests",
    label: "Request rate",
    unit: "per s",
    range: 10.0..=1000.0,
    step: 10.0,
    default: 100.0,
    help: "The rate at the daily peak. The higher it is, the faster the shards grow.",
    phrase: "the load is {n} requests/s",
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

pub(crate) const MIGRATION_DISK_TIME: NumberKnob = NumberKnob {
    name: "pace",
    label: "Disk time for migration",
    unit: "%",
    range: 10.0..=90.0,
    step: 5.0,
    default: 50.0,
    help: "The share of the old shards' disk time that the migration uses.",
    phrase: "the migration uses {} of the disk time",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RECORDS_MIGRATED: NumberKnob = NumberKnob {
    name: "moved",
    label: "Records migrated",
    unit: "%",
    range: 1.0..=60.0,
    step: 1.0,
    default: 33.0,
    help: "The share of its records that each old shard migrates to the new shard.",
    phrase: "{} of the records are migrated",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RECORDS_PER_PAGE: NumberKnob = NumberKnob {
    name: "per_page",
    label: "Records per page",
    range: 1.0..=20.0,
    step: 1.0,
    default: 13.0,
    help: "The records on a page belong to different IDs. A page is freed only when all of them have been migrated.",
    phrase: "a page holds {} records",
    special_phrases: &[(1.0, "each record has its own page")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PAGES_PER_REQUEST: NumberKnob = NumberKnob {
    name: "pages",
    label: "Pages per request",
    range: 1.0..=200.0,
    step: 1.0,
    default: 65.0,
    help: "How many pages each request reads.",
    phrase: "a request reads {} pages",
    special_phrases: &[(1.0, "a request reads one page")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const DISK_READS: NumberKnob = NumberKnob {
    name: "disk",
    label: "Disk reads",
    unit: "per s",
    range: 50.0..=10000.0,
    step: 50.0,
    default: 100.0,
    help: "The read capacity of each shard's disk (IOPS).",
    phrase: "a disk handles {n} reads/s",
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

pub(crate) const MEMORY: NumberKnob = NumberKnob {
    name: "memory",
    label: "Memory per shard",
    unit: "GB",
    range: 40.0..=200.0,
    step: 1.0,
    default: 66.0,
    help: "Data that fits in memory needs no disk reads.",
    phrase: "a shard has {} of memory",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RANGE_QUERIES: SwitchKnob = SwitchKnob {
    name: "neighbours",
    label: "Range queries",
    kind: KnobKind::Assumption,
    default: false,
    help: "Whether each request reads the records of adjacent IDs instead of a single ID.",
    phrase_on: "a request reads adjacent IDs",
    phrase_off: "a request reads one ID",
};

pub(crate) const RUN_LENGTH: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run length in days",
    range: 10.0..=160.0,
    step: 1.0,
    default: 80.0,
    help: "How many days the run covers. Four seconds of peak traffic are simulated for each day.",
    phrase: "the run lasts {} days",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &ALERT_THRESHOLD,
    &LARGEST_CUSTOMER,
    &COMPARED_WITH,
    &FIRST_HALF,
    &REQUEST_RATE,
    &MIGRATION_DISK_TIME,
    &RECORDS_MIGRATED,
    &RECORDS_PER_PAGE,
    &PAGES_PER_REQUEST,
    &DISK_READS,
    &MEMORY,
    &RANGE_QUERIES,
    &RUN_LENGTH,
]);
