//! The lab's knobs.

use crate::model::system::{Fault, Protocol};
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};

/// A protocol that the lab can compare, together with its worker's policy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Proposal {
    DualWrite,
    TwoPhaseCommit,
    Outbox,
    Saga,
    OutboxWithChecks,
}

impl Proposal {
    pub(crate) fn protocol(self) -> Protocol {
        match self {
            Proposal::DualWrite => Protocol::DualWrite,
            Proposal::TwoPhaseCommit => Protocol::TwoPhaseCommit,
            Proposal::Outbox | Proposal::OutboxWithChecks => Protocol::Outbox,
            Proposal::Saga => Protocol::Saga,
        }
    }
}

pub(crate) const PROTOCOL: ChoiceKnob<Proposal> = ChoiceKnob {
    name: "protocol",
    label: "Protocol",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Proposal::DualWrite, word: "dual-write", label: "dual write" },
        ChoiceOption { value: Proposal::TwoPhaseCommit, word: "2pc", label: "two-phase commit" },
        ChoiceOption { value: Proposal::Outbox, word: "outbox", label: "outbox" },
        ChoiceOption { value: Proposal::Saga, word: "saga", label: "saga" },
        ChoiceOption { value: Proposal::OutboxWithChecks, word: "checks", label: "outbox with checks" },
    ],
    default: Proposal::DualWrite,
    help: "The brief describes the first four. The last is an outbox whose worker passes the exercise.",
    phrase: "the first protocol is {}",
    special_phrases: &[],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<Proposal> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    default: Proposal::Outbox,
    help: "The second protocol, which serves the same shoppers.",
    phrase: "the second protocol is {}",
    ..PROTOCOL
};

pub(crate) const KEY_PER_BASKET: SwitchKnob = SwitchKnob {
    name: "basket_key",
    label: "One key per basket",
    kind: KnobKind::Setting,
    default: false,
    help: "With dual write or an outbox, a shopper who checks out again reuses the same order ID and idempotency key.",
    phrase_on: "each basket has one key",
    phrase_off: "each checkout has its own key",
};

pub(crate) const FAULT: ChoiceKnob<Fault> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    kind: KnobKind::Setting,
    options: &[
        ChoiceOption { value: Fault::None, word: "none", label: "none" },
        ChoiceOption { value: Fault::Brownout, word: "brownout", label: "brownout" },
        ChoiceOption { value: Fault::Outage, word: "outage", label: "outage" },
        ChoiceOption { value: Fault::LostMessages, word: "lost", label: "lost messages" },
        ChoiceOption { value: Fault::ReadOnly, word: "read-only", label: "read-only database" },
    ],
    default: Fault::Brownout,
    help: "The provider is slow in a brownout, and refuses connections in an outage. When messages are lost, every \
           call to it times out.",
    phrase: "the fault is a {}",
    special_phrases: &[
        (Fault::None, "there is no fault"),
        (Fault::Outage, "the provider is down"),
        (Fault::LostMessages, "messages are lost"),
    ],
};

pub(crate) const TIMEOUT: NumberKnob = NumberKnob {
    name: "timeout",
    label: "Timeout",
    unit: "s",
    range: 1.0..=80.0,
    step: 1.0,
    default: 10.0,
    help: "How long the shop waits for each call to the provider.",
    phrase: "the timeout is {}",
    ..NumberKnob::SETTING
};

pub(crate) const FAULT_DURATION: NumberKnob = NumberKnob {
    name: "lasts",
    label: "Fault duration",
    unit: "min",
    range: 1.0..=30.0,
    step: 1.0,
    default: 10.0,
    help: "The results cover the shoppers who first arrive in this period, even if there is no fault.",
    phrase: "the fault lasts {}",
    ..NumberKnob::SETTING
};

pub(crate) const SLOWDOWN: NumberKnob = NumberKnob {
    name: "slowdown",
    label: "Brownout slowdown",
    unit: "×",
    range: 1.0..=40.0,
    step: 1.0,
    default: 10.0,
    help: "A brownout multiplies the provider's latency by this factor.",
    phrase: "the provider's latency is {n}× normal",
    ..NumberKnob::SETTING
};

pub(crate) const LOST_RESPONSES: NumberKnob = NumberKnob {
    name: "responses",
    label: "Orders that lose responses",
    unit: "%",
    range: 0.0..=100.0,
    step: 5.0,
    default: 50.0,
    help: "These orders' requests arrive, but the responses are lost. The other orders lose their requests.",
    phrase: "{} of orders lose their responses",
    ..NumberKnob::SETTING
};

pub(crate) const WORKER_DOWNTIME: NumberKnob = NumberKnob {
    name: "worker_down",
    label: "Worker downtime",
    unit: "h",
    range: 0.0..=96.0,
    step: 0.25,
    default: 0.0,
    help: "How long the background worker is down. Checkouts continue without it.",
    phrase: "the worker is down for {}",
    ..NumberKnob::SETTING
};

pub(crate) const WORKER_STOPS_AFTER: NumberKnob = NumberKnob {
    name: "stops_after",
    label: "Worker stops after",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 0.0,
    help: "The time from the start of the fault until the worker stops.",
    phrase: "the worker stops {} after the fault begins",
    ..NumberKnob::SETTING
};

pub(crate) const RETRY_SHARE: NumberKnob = NumberKnob {
    name: "retry",
    label: "Shoppers who retry after an error",
    unit: "%",
    range: 0.0..=90.0,
    step: 5.0,
    default: 70.0,
    help: "The probability that a shopper checks out again after each error.",
    phrase: "{} of shoppers retry after an error",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RETRY_DELAY: NumberKnob = NumberKnob {
    name: "retry_delay",
    label: "Mean time until a shopper retries",
    unit: "s",
    range: 5.0..=1800.0,
    step: 5.0,
    default: 30.0,
    help: "The delay is random, with an exponential distribution.",
    phrase: "shoppers retry after {} on average",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REORDER_SHARE: NumberKnob = NumberKnob {
    name: "reorder",
    label: "Shoppers who reorder while pending",
    unit: "%",
    range: 0.0..=100.0,
    step: 1.0,
    default: 10.0,
    help: "These shoppers order once more, unless their order is confirmed first.",
    phrase: "{} of shoppers are prepared to reorder",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REORDER_DELAY: NumberKnob = NumberKnob {
    name: "reorder_delay",
    label: "Mean time until a shopper reorders",
    unit: "s",
    range: 10.0..=1800.0,
    step: 10.0,
    default: 120.0,
    help: "The delay is random, with an exponential distribution.",
    phrase: "shoppers reorder after {} on average",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REFUND_COST: NumberKnob = NumberKnob {
    name: "refund_cost",
    label: "Cost of a wrong charge",
    unit: "$",
    range: 1.0..=500.0,
    step: 1.0,
    default: 12.0,
    help: "Fees and support for each charge that has to be refunded.",
    phrase: "a wrong charge costs ${n}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const MARGIN: NumberKnob = NumberKnob {
    name: "margin",
    label: "Cost of a lost sale",
    unit: "$",
    range: 1.0..=100.0,
    step: 1.0,
    default: 10.0,
    help: "The profit that you lose when a shopper ends up with no order.",
    phrase: "a lost sale costs ${n}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RATE: NumberKnob = NumberKnob {
    name: "rate",
    label: "Shoppers",
    unit: "per s",
    range: 1.0..=20.0,
    step: 1.0,
    default: 10.0,
    help: "How many new shoppers check out per second.",
    phrase: "shoppers arrive at {n} per second",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const POPULAR_SHARE: NumberKnob = NumberKnob {
    name: "popular",
    label: "Demand for the popular item",
    unit: "%",
    range: 0.0..=100.0,
    step: 5.0,
    default: 10.0,
    help: "These shoppers all need the same stock row. No other row is contended.",
    phrase: "{} of shoppers want the popular item",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LATENCY: NumberKnob = NumberKnob {
    name: "latency",
    label: "Median provider latency",
    unit: "ms",
    range: 10.0..=2000.0,
    step: 10.0,
    default: 400.0,
    help: "Latency is log-normal, with a p99 of about five times the median.",
    phrase: "the provider's median latency is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RETENTION: NumberKnob = NumberKnob {
    name: "retention",
    label: "Key retention",
    unit: "h",
    range: 1.0..=168.0,
    step: 1.0,
    default: 24.0,
    help: "How long the provider keeps an idempotency key after it first receives it.",
    phrase: "keys are kept for {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const SEARCH_LAG: NumberKnob = NumberKnob {
    name: "search_lag",
    label: "Search lag",
    unit: "min",
    range: 0.0..=60.0,
    step: 1.0,
    default: 1.0,
    help: "How long a charge takes to appear in the provider's search results.",
    phrase: "search results are {} behind",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &PROTOCOL,
    &COMPARED_WITH,
    &KEY_PER_BASKET,
    &FAULT,
    &TIMEOUT,
    &FAULT_DURATION,
    &SLOWDOWN,
    &LOST_RESPONSES,
    &WORKER_DOWNTIME,
    &WORKER_STOPS_AFTER,
    &RETRY_SHARE,
    &RETRY_DELAY,
    &REORDER_SHARE,
    &REORDER_DELAY,
    &REFUND_COST,
    &MARGIN,
    &RATE,
    &POPULAR_SHARE,
    &LATENCY,
    &RETENTION,
    &SEARCH_LAG,
]);
