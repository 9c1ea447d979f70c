//! The lab's knobs.

use crate::model::policy::Answer;
use crate::model::rules::InOrder;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, KnobValues, NumberKnob, SwitchKnob};
use sim::secs;

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    Fifo,
    Lifo,
    FifoDiscardExpired,
    LifoDiscardExpired,
}

impl BuiltInPolicy {
    /// Creates the policy, configured by the knobs that apply to it.
    pub(crate) fn build(self, values: &KnobValues) -> Answer {
        let margin = self.discards_expired().then(|| secs(values.get(&SAFETY_MARGIN) as u64));
        Box::new(InOrder { is_lifo: matches!(self, Self::Lifo | Self::LifoDiscardExpired), safety_margin: margin })
    }

    /// Whether a worker discards an expired message instead of sending it.
    pub(crate) fn discards_expired(self) -> bool {
        matches!(self, Self::FifoDiscardExpired | Self::LifoDiscardExpired)
    }
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::Fifo, word: "oldest", label: "FIFO" },
    ChoiceOption { value: BuiltInPolicy::Lifo, word: "newest", label: "LIFO" },
    ChoiceOption {
        value: BuiltInPolicy::FifoDiscardExpired,
        word: "oldest-useful",
        label: "FIFO, discard expired",
    },
    ChoiceOption {
        value: BuiltInPolicy::LifoDiscardExpired,
        word: "newest-useful",
        label: "LIFO, discard expired",
    },
];

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "rule",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::Fifo,
    help: "Which message a free worker takes: the oldest (FIFO) or the newest (LIFO). With “discard expired”, the \
           worker discards an expired message instead of sending it.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const OUTAGE_DURATION: NumberKnob = NumberKnob {
    name: "outage",
    label: "Outage lasts",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 30.0,
    words: &[(0.0, "not at all")],
    help: "How long all the workers are down, starting at minute 10. Messages keep arriving.",
    phrase: "the workers are down for {}",
    special_phrases: &[(0.0, "there is no outage")],
    ..NumberKnob::SETTING
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::Lifo,
    help: "A second policy, run on the same messages.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const NOTIFICATION_TTL: NumberKnob = NumberKnob {
    name: "useful",
    label: "Notification TTL",
    unit: "min",
    range: 1.0..=120.0,
    step: 1.0,
    default: 10.0,
    help: "Time to live: how long a notification stays useful. After that, the customer has checked for themselves or \
           no longer cares. An invoice expires after a day.",
    phrase: "the notification TTL is {}",
    ..NumberKnob::SETTING
};

pub(crate) const SAFETY_MARGIN: NumberKnob = NumberKnob {
    name: "spare",
    label: "Safety margin",
    unit: "s",
    range: 0.0..=60.0,
    step: 1.0,
    default: 5.0,
    help: "Applies to “discard expired”. A message is also discarded if it will expire within this time.",
    phrase: "the safety margin is {}",
    special_phrases: &[(0.0, "there is no safety margin")],
    ..NumberKnob::SETTING
};

pub(crate) const TRAFFIC_SPIKE: NumberKnob = NumberKnob {
    name: "rush",
    label: "Traffic for one hour",
    unit: "×",
    range: 1.0..=3.0,
    step: 0.1,
    default: 1.0,
    words: &[(1.0, "as usual")],
    help: "A traffic spike: multiplies the arrival rate for one hour, starting at minute 10.",
    phrase: "traffic rises to {n}× for an hour",
    special_phrases: &[(1.0, "there is no traffic spike")],
    ..NumberKnob::SETTING
};

pub(crate) const BURST: NumberKnob = NumberKnob {
    name: "crowd",
    label: "Burst of notifications",
    range: 0.0..=30000.0,
    step: 100.0,
    default: 0.0,
    words: &[(0.0, "none")],
    help: "How many extra notifications are enqueued all at once, at minute 10.",
    phrase: "{} notifications arrive in one burst",
    special_phrases: &[(0.0, "there is no burst")],
    ..NumberKnob::SETTING
};

pub(crate) const CUSTOMERS_RETRY: SwitchKnob = SwitchKnob {
    name: "again",
    label: "Customers retry",
    kind: KnobKind::Setting,
    default: false,
    help: "Whether a customer asks again for a notification that did not arrive on time. Each retry enqueues a \
           duplicate, and the original stays in the queue.",
    phrase_on: "customers retry when a notification is late",
    phrase_off: "customers do not retry",
};

pub(crate) const ARRIVAL_RATE: NumberKnob = NumberKnob {
    name: "rate",
    label: "Arrival rate",
    unit: "per s",
    range: 0.0..=20.0,
    step: 0.1,
    default: 5.0,
    words: &[(0.0, "none")],
    help: "How many messages the shops enqueue per second.",
    phrase: "the arrival rate is {n} messages/s",
    special_phrases: &[
        (0.0, "there is no regular traffic"),
        (1.0, "the arrival rate is 1 message/s"),
    ],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const INVOICES: NumberKnob = NumberKnob {
    name: "invoices",
    label: "Invoices",
    unit: "%",
    range: 0.0..=100.0,
    step: 5.0,
    default: 20.0,
    help: "The percentage of messages that are invoices. The others are notifications.",
    phrase: "{} of messages are invoices",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WORKERS: NumberKnob = NumberKnob {
    name: "workers",
    label: "Workers",
    range: 1.0..=30.0,
    step: 1.0,
    default: 6.0,
    help: "Each worker sends one message at a time.",
    phrase: "there are {} workers",
    special_phrases: &[(1.0, "there is one worker")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PROCESSING_TIME: NumberKnob = NumberKnob {
    name: "work",
    label: "Processing time",
    unit: "ms",
    range: 100.0..=5000.0,
    step: 50.0,
    default: 1000.0,
    help: "The mean time to send one message. Individual messages take between 0.5× and 1.5× as long.",
    phrase: "sending a message takes {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RUN_LENGTH: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run length",
    unit: "min",
    range: 20.0..=480.0,
    step: 10.0,
    default: 220.0,
    help: "How much time is simulated. The on-time percentages cover messages enqueued between minute 10 and two hours \
           before the end. In a short run, they cover the first third of the time after minute 10.",
    phrase: "the run lasts {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &OUTAGE_DURATION,
    &COMPARED_WITH,
    &NOTIFICATION_TTL,
    &SAFETY_MARGIN,
    &TRAFFIC_SPIKE,
    &BURST,
    &CUSTOMERS_RETRY,
    &ARRIVAL_RATE,
    &INVOICES,
    &WORKERS,
    &PROCESSING_TIME,
    &RUN_LENGTH,
]);
