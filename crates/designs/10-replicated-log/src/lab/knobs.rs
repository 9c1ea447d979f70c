//! The lab's knobs.

use crate::model::policy::{Acks, Election, Settings};
use crate::model::system::schedules::{self, Schedule};
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};

/// The acknowledgement policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AckPolicy {
    LeaderOnly,
    MinIsr1,
    MinIsr2,
    MinIsr3,
}

impl AckPolicy {
    pub(crate) fn closest_to(settings: Settings) -> AckPolicy {
        match (settings.acks, settings.min_in_sync) {
            (Acks::Leader, _) => Self::LeaderOnly,
            (Acks::All, ..=1) => Self::MinIsr1,
            (Acks::All, 2) => Self::MinIsr2,
            (Acks::All, 3..) => Self::MinIsr3,
        }
    }

    pub(crate) fn acks(self) -> Acks {
        if self == Self::LeaderOnly {
            Acks::Leader
        } else {
            Acks::All
        }
    }

    pub(crate) fn min_in_sync(self) -> u32 {
        match self {
            Self::LeaderOnly | Self::MinIsr1 => 1,
            Self::MinIsr2 => 2,
            Self::MinIsr3 => 3,
        }
    }
}

const POLICIES: &[ChoiceOption<AckPolicy>] = &[
    ChoiceOption { value: AckPolicy::LeaderOnly, word: "leader", label: "leader only" },
    ChoiceOption { value: AckPolicy::MinIsr1, word: "all-1", label: "min ISR 1" },
    ChoiceOption { value: AckPolicy::MinIsr2, word: "all-2", label: "min ISR 2" },
    ChoiceOption { value: AckPolicy::MinIsr3, word: "all-3", label: "min ISR 3" },
];

pub(crate) const POLICY: ChoiceKnob<AckPolicy> = ChoiceKnob {
    name: "rule",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: AckPolicy::MinIsr1,
    help: "Which replicas must have a record before it is acknowledged. “Leader only” is acks=1. The other policies \
           are acks=all: the leader waits for every in-sync replica (ISR), and rejects writes while the ISR is \
           smaller than the minimum.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const SCHEDULE: ChoiceKnob<Schedule> = ChoiceKnob {
    name: "schedule",
    label: "Fault schedule",
    kind: KnobKind::Setting,
    options: &schedules::OPTIONS,
    default: Schedule::LastBrokerDestroyed,
    help: "One of the twelve fault schedules in the dossier, or no faults.",
    phrase: "the fault schedule is {}",
    special_phrases: &[(Schedule::NoFaults, "there are no faults")],
};

pub(crate) const ELECTION: ChoiceKnob<Election> = ChoiceKnob {
    name: "election",
    label: "Leader election",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Election::InSync, word: "in-sync", label: "ISR only" },
        ChoiceOption { value: Election::Unclean, word: "anybody", label: "unclean" },
        ChoiceOption { value: Election::Eligible, word: "eligible", label: "eligible replicas" },
    ],
    default: Election::InSync,
    help: "Which replicas can become leader. Unclean election picks a running replica from outside the ISR if no ISR \
           member is up. The essay explains the third option.",
    phrase: "leader election is {}",
    special_phrases: &[
        (Election::InSync, "only ISR members can become leader"),
        (Election::Unclean, "unclean election is enabled"),
        (Election::Eligible, "eligible replicas can become leader"),
    ],
};

pub(crate) const FLUSH: SwitchKnob = SwitchKnob {
    name: "flush",
    label: "Flush before acknowledging",
    kind: KnobKind::Setting,
    default: false,
    help: "Whether brokers flush each record to disk before it is acknowledged. If not, each machine flushes every 30 \
           s.",
    phrase_on: "brokers flush every record",
    phrase_off: "brokers flush in the background",
};

pub(crate) const COMPARED_WITH: ChoiceKnob<AckPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: AckPolicy::MinIsr2,
    help: "A second policy, run under the same fault schedule.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const REPLICAS: NumberKnob = NumberKnob {
    name: "replicas",
    label: "Replicas",
    range: 1.0..=3.0,
    step: 1.0,
    default: 3.0,
    help: "How many brokers hold a replica of the log. Faults scheduled for the other brokers are ignored.",
    phrase: "there are {} replicas",
    special_phrases: &[(1.0, "there is one replica")],
    ..NumberKnob::SETTING
};

pub(crate) const IDEMPOTENT: SwitchKnob = SwitchKnob {
    name: "idempotent",
    label: "Idempotent producer",
    kind: KnobKind::Setting,
    default: true,
    help: "Whether the leader recognises retries from the same producer. This has no effect with “leader only”.",
    phrase_on: "the producer is idempotent",
    phrase_off: "the producer is not idempotent",
};

pub(crate) const DELIVERY_TIMEOUT: NumberKnob = NumberKnob {
    name: "patience",
    label: "Delivery timeout",
    unit: "s",
    range: 1.0..=120.0,
    step: 1.0,
    default: 15.0,
    help: "How long the producer keeps retrying a record. A record that times out may or may not be in the log.",
    phrase: "the delivery timeout is {}",
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CRASH_DETECTION: NumberKnob = NumberKnob {
    name: "notices",
    label: "Crash detection time",
    unit: "s",
    range: 1.0..=30.0,
    step: 1.0,
    default: 10.0,
    help: "How long a broker is down before it is removed from the ISR and another broker can become leader.",
    phrase: "a crash is detected after {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const MAX_REPLICA_LAG: NumberKnob = NumberKnob {
    name: "drops",
    label: "Maximum replica lag",
    unit: "s",
    range: 1.0..=60.0,
    step: 1.0,
    default: 30.0,
    help: "How long a hung follower stays in the ISR. Until it is removed, the leader waits for it.",
    phrase: "a hung follower leaves the ISR after {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REPLICATION_LATENCY: NumberKnob = NumberKnob {
    name: "copies",
    label: "Replication latency",
    unit: "ms",
    range: 1.0..=200.0,
    step: 1.0,
    default: 10.0,
    help: "The mean round trip between the leader and its followers.",
    phrase: "replication takes {}",
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WRITE_RATE: NumberKnob = NumberKnob {
    name: "rate",
    label: "Write rate",
    unit: "per s",
    range: 10.0..=1000.0,
    step: 10.0,
    default: 100.0,
    help: "How many records the producer writes per second, at random times, for 150 s.",
    phrase: "the producer writes {n} records/s",
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &SCHEDULE,
    &ELECTION,
    &FLUSH,
    &COMPARED_WITH,
    &REPLICAS,
    &IDEMPOTENT,
    &DELIVERY_TIMEOUT,
    &CRASH_DETECTION,
    &MAX_REPLICA_LAG,
    &REPLICATION_LATENCY,
    &WRITE_RATE,
]);
