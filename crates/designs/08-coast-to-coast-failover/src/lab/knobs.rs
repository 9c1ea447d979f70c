//! The lab's knobs.

use crate::model::system::Way;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob};

/// The value of [`OTHER_DIRECTION_DELAY`] that keeps a partition one-way.
pub(crate) const STAYS_ONE_WAY: f64 = 31.0;
/// The value of [`OUTAGE_DURATION`] at which the databases never come back.
pub(crate) const PERMANENT_LOSS: f64 = 600.0;

pub(crate) const PROMOTION_TIMEOUT: NumberKnob = NumberKnob {
    name: "promote_after",
    label: "Promote the West after",
    unit: "s",
    range: 0.0..=180.0,
    step: 1.0,
    default: 10.0,
    words: &[(0.0, "never")],
    help: "The promotion timeout: how long the primary must be unresponsive.",
    phrase: "the West is promoted after {}",
    special_phrases: &[(0.0, "the West is never promoted")],
    ..NumberKnob::SETTING
};

pub(crate) const FREEZE_TIMEOUT: NumberKnob = NumberKnob {
    name: "freeze_after",
    label: "Freeze the East after",
    unit: "s",
    range: 0.0..=180.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "never")],
    help: "The freeze timeout: how long the East must be without a majority, by its own clock.",
    phrase: "the East freezes after {}",
    special_phrases: &[(0.0, "the East never freezes")],
    ..NumberKnob::SETTING
};

pub(crate) const MAX_LAG: NumberKnob = NumberKnob {
    name: "max_lag",
    label: "Maximum lag for promotion",
    unit: "s",
    range: 1.0..=60.0,
    step: 1.0,
    default: 5.0,
    help: "The replica is not promoted if its lag was higher than this when it last heard from the primary.",
    phrase: "a replica may be promoted with up to {} of lag",
    ..NumberKnob::SETTING
};

pub(crate) const PARTITION_DURATION: NumberKnob = NumberKnob {
    name: "cut",
    label: "East partitioned for",
    unit: "s",
    range: 0.0..=300.0,
    step: 1.0,
    default: 43.0,
    words: &[(0.0, "off")],
    help: "How long the East's data centre is cut off from the cloud and the West.",
    phrase: "the East is partitioned for {}",
    special_phrases: &[(0.0, "the East is not partitioned")],
    ..NumberKnob::SETTING
};

pub(crate) const DIRECTION: ChoiceKnob<Way> = ChoiceKnob {
    name: "way",
    label: "The partition drops",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Way::Both, word: "both", label: "all traffic" },
        ChoiceOption { value: Way::FromEast, word: "from-east", label: "traffic from the East" },
        ChoiceOption { value: Way::ToEast, word: "to-east", label: "traffic to the East" },
    ],
    default: Way::Both,
    help: "Traffic in both directions, only traffic from the East, or only traffic to the East.",
    phrase: "the partition drops traffic in both directions",
    special_phrases: &[
        (Way::FromEast, "the partition drops traffic from the East"),
        (Way::ToEast, "the partition drops traffic to the East"),
    ],
};

pub(crate) const OTHER_DIRECTION_DELAY: NumberKnob = NumberKnob {
    name: "other_later",
    label: "Other direction fails after",
    unit: "s",
    range: 0.0..=31.0,
    step: 1.0,
    default: STAYS_ONE_WAY,
    words: &[(STAYS_ONE_WAY, "not at all")],
    help: "Applies to a partition that starts in one direction. Both directions recover when the partition ends.",
    phrase: "the other direction fails {} later",
    special_phrases: &[
        (0.0, "the other direction fails at the same time"),
        (STAYS_ONE_WAY, "the other direction never fails"),
    ],
    ..NumberKnob::SETTING
};

pub(crate) const OUTAGE_DURATION: NumberKnob = NumberKnob {
    name: "away",
    label: "East's databases down for",
    unit: "s",
    range: 0.0..=600.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "off"), (PERMANENT_LOSS, "for good")],
    help: "The East's database and orchestrator stop, but its applications keep running. If they are down for good, \
           the run covers the next 200 s.",
    phrase: "the East's databases are down for {}",
    special_phrases: &[
        (0.0, "the East's databases stay up"),
        (PERMANENT_LOSS, "the East's databases are permanently lost"),
    ],
    ..NumberKnob::SETTING
};

pub(crate) const FLAPS: NumberKnob = NumberKnob {
    name: "flaps",
    label: "Link flaps",
    unit: "times",
    range: 0.0..=8.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "off")],
    help: "Replaces the single partition with this many partitions of 3 to 25 s, at random times.",
    phrase: "the link fails {}",
    special_phrases: &[(0.0, "the link does not flap"), (1.0, "the link fails once")],
    ..NumberKnob::SETTING
};

pub(crate) const CRASH_DURATION: NumberKnob = NumberKnob {
    name: "crash",
    label: "East's primary crashes for",
    unit: "s",
    range: 0.0..=60.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "off")],
    help: "The East's database restarts and loses any writes that were not yet on disk.",
    phrase: "the East's primary is down for {}",
    special_phrases: &[(0.0, "the East's primary does not crash")],
    ..NumberKnob::SETTING
};

pub(crate) const WRITE_RATE: NumberKnob = NumberKnob {
    name: "writes",
    label: "Write rate",
    unit: "per s",
    range: 50.0..=1400.0,
    step: 50.0,
    default: 500.0,
    help: "The number of writes that the applications send per second.",
    phrase: "applications send {n} writes/s",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const EAST_SHARE: NumberKnob = NumberKnob {
    name: "east_share",
    label: "Writes from the East",
    unit: "%",
    range: 0.0..=100.0,
    step: 1.0,
    default: 80.0,
    help: "The percentage of writes, and of users, in the East.",
    phrase: "{} of the writes are from the East",
    special_phrases: &[
        (0.0, "no write is from the East"),
        (100.0, "every write is from the East"),
    ],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REPLICATION_LAG: NumberKnob = NumberKnob {
    name: "lag",
    label: "Replication lag",
    unit: "ms",
    range: 0.0..=60000.0,
    step: 100.0,
    default: 300.0,
    help: "The time a write takes to get from the primary to the replica.",
    phrase: "replication lags by {}",
    special_phrases: &[(0.0, "replication does not lag")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const COAST_LATENCY: NumberKnob = NumberKnob {
    name: "across",
    label: "Latency between the coasts",
    unit: "ms",
    range: 1.0..=150.0,
    step: 1.0,
    default: 30.0,
    help: "One-way latency. It varies by up to 10% per message.",
    phrase: "a message takes {} from coast to coast",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CLOCK_DRIFT: NumberKnob = NumberKnob {
    name: "drift",
    label: "East's clock drift",
    unit: "%",
    range: -10.0..=10.0,
    step: 0.1,
    default: 0.0,
    help: "A positive value means that the clock of the East's orchestrator runs fast.",
    phrase: "the East's clock drifts by {}",
    special_phrases: &[(0.0, "the East's clock is accurate")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const TICK_INTERVAL: NumberKnob = NumberKnob {
    name: "tick",
    label: "Orchestrators decide every",
    unit: "s",
    range: 0.1..=5.0,
    step: 0.1,
    default: 1.0,
    help: "How often each orchestrator calls its policy.",
    phrase: "orchestrators decide every {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const GROUP_COMMIT: NumberKnob = NumberKnob {
    name: "group_commit",
    label: "Log flushed to disk every",
    unit: "ms",
    range: 1.0..=2000.0,
    step: 1.0,
    default: 50.0,
    help: "The primary acknowledges a write before flushing it.",
    phrase: "the log is flushed to disk every {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const DATABASE_SIZE: NumberKnob = NumberKnob {
    name: "database",
    label: "Database size",
    unit: "GB",
    range: 100.0..=10000.0,
    step: 100.0,
    default: 1800.0,
    help: "A backup is restored at 200 MB/s. The new replica then replays 1,500 writes/s.",
    phrase: "the database holds {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RECONCILIATION_RATE: NumberKnob = NumberKnob {
    name: "by_hand",
    label: "Manual reconciliation rate",
    unit: "per h",
    range: 50.0..=5000.0,
    step: 50.0,
    default: 250.0,
    help: "The number of stranded writes that engineers can reconcile per hour.",
    phrase: "engineers reconcile {n} writes per hour",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &PROMOTION_TIMEOUT,
    &FREEZE_TIMEOUT,
    &MAX_LAG,
    &PARTITION_DURATION,
    &DIRECTION,
    &OTHER_DIRECTION_DELAY,
    &OUTAGE_DURATION,
    &FLAPS,
    &CRASH_DURATION,
    &WRITE_RATE,
    &EAST_SHARE,
    &REPLICATION_LAG,
    &COAST_LATENCY,
    &CLOCK_DRIFT,
    &TICK_INTERVAL,
    &GROUP_COMMIT,
    &DATABASE_SIZE,
    &RECONCILIATION_RATE,
]);
