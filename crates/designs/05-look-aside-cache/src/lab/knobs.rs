//! The lab's knobs.

use crate::model::policy::{Answer, OnError};
use crate::model::rules::{Coalescing, NoCoalescing};
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, KnobValues, NumberKnob, SwitchKnob};

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    NoCoalescing,
    Coalescing,
    CoalescingWithLimit,
    DeleteOnError,
}

impl BuiltInPolicy {
    /// Creates the policy, configured by the knobs that apply to it.
    pub(crate) fn build(self, values: &KnobValues) -> Answer {
        match self {
            Self::NoCoalescing => Box::new(NoCoalescing { after: OnError::GiveUp }),
            Self::Coalescing => Box::new(Coalescing::LEASE),
            Self::CoalescingWithLimit => {
                Box::new(Coalescing { max_in_flight: values.get(&QUERY_LIMIT) as u32, ..Coalescing::LEASE })
            }
            Self::DeleteOnError => Box::new(NoCoalescing { after: OnError::Delete }),
        }
    }
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::NoCoalescing, word: "each", label: "no coalescing" },
    ChoiceOption { value: BuiltInPolicy::Coalescing, word: "one", label: "coalescing only" },
    ChoiceOption { value: BuiltInPolicy::CoalescingWithLimit, word: "limit", label: "coalescing with a limit" },
    ChoiceOption {
        value: BuiltInPolicy::DeleteOnError,
        word: "delete",
        label: "no coalescing, delete on error",
    },
];

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "rule",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::Coalescing,
    help: "What a web server does on a miss. With no coalescing, it always queries the database. With coalescing, if a \
           query for the same key was sent in the last 10 s, it waits for that result. With a limit, it also rejects a \
           request that would put too many queries in flight across all keys. “Delete on error” removes the entry when \
           a query fails or times out.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const COLD_NODES: NumberKnob = NumberKnob {
    name: "emptied",
    label: "Cold nodes",
    range: 0.0..=20.0,
    step: 1.0,
    default: 4.0,
    help: "How many cache nodes restart with no entries, 10 s into the run.",
    phrase: "{} nodes restart cold",
    special_phrases: &[(0.0, "no node restarts"), (1.0, "one node restarts cold")],
    ..NumberKnob::SETTING
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::CoalescingWithLimit,
    help: "A second policy, run on the same requests.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const QUERY_LIMIT: NumberKnob = NumberKnob {
    name: "most",
    label: "Limit on queries in flight",
    range: 1.0..=500.0,
    step: 1.0,
    default: 50.0,
    help: "Applies to “coalescing with a limit”. A request whose query would exceed the limit fails immediately.",
    phrase: "at most {} queries are in flight",
    special_phrases: &[(1.0, "at most one query is in flight")],
    ..NumberKnob::SETTING
};

pub(crate) const TTL: NumberKnob = NumberKnob {
    name: "lifetime",
    label: "TTL",
    unit: "s",
    range: 60.0..=3600.0,
    step: 30.0,
    default: 600.0,
    help: "Time to live: how long a cache entry stays fresh before it has to be fetched again.",
    phrase: "the TTL is {}",
    ..NumberKnob::SETTING
};

pub(crate) const DATABASE_CONCURRENCY: NumberKnob = NumberKnob {
    name: "slots",
    label: "Database concurrency",
    range: 1.0..=200.0,
    step: 1.0,
    default: 10.0,
    help: "How many queries the database runs at the same time. Each takes 100 ms on average.",
    phrase: "the database runs {} queries concurrently",
    special_phrases: &[(1.0, "the database runs one query at a time")],
    ..NumberKnob::SETTING
};

pub(crate) const HOT_KEY_UPDATES: NumberKnob = NumberKnob {
    name: "changes",
    label: "Hot key updates",
    unit: "per s",
    range: 0.0..=10.0,
    step: 0.5,
    default: 0.0,
    words: &[(0.0, "never")],
    help: "How often each of the ten hottest keys is updated, starting 10 s into the run.",
    phrase: "the hot keys change {n} times a second",
    special_phrases: &[(0.0, "the hot keys never change")],
    ..NumberKnob::SETTING
};

pub(crate) const OUTAGE_DURATION: NumberKnob = NumberKnob {
    name: "away",
    label: "Database outage lasts",
    unit: "s",
    range: 0.0..=60.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "not at all")],
    help: "How long the database returns only errors, starting 10 s into the run.",
    phrase: "the database is down for {}",
    special_phrases: &[(0.0, "the database stays up")],
    ..NumberKnob::SETTING
};

pub(crate) const CACHE_LATE_RESULTS: SwitchKnob = SwitchKnob {
    name: "late",
    label: "Cache late results",
    kind: KnobKind::Assumption,
    default: false,
    help: "Whether a result that arrives after the timeout is still written to the cache.",
    phrase_on: "late results are cached",
    phrase_off: "late results are discarded",
};

pub(crate) const TIMEOUT: NumberKnob = NumberKnob {
    name: "patience",
    label: "Timeout",
    unit: "ms",
    range: 100.0..=10000.0,
    step: 100.0,
    default: 1000.0,
    help: "How long users and web servers wait for the database.",
    phrase: "the timeout is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REQUEST_RATE: NumberKnob = NumberKnob {
    name: "rate",
    label: "Request rate",
    unit: "per s",
    range: 100.0..=5000.0,
    step: 100.0,
    default: 2000.0,
    help: "How many requests users send per second.",
    phrase: "the load is {n} requests/s",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const KEYS: NumberKnob = NumberKnob {
    name: "values",
    label: "Keys",
    range: 1000.0..=50000.0,
    step: 1000.0,
    default: 20000.0,
    help: "The number of distinct keys. The second most popular key gets half the traffic of the first, the third gets \
           a third, and so on.",
    phrase: "there are {} keys",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CACHE_NODES: NumberKnob = NumberKnob {
    name: "nodes",
    label: "Cache nodes",
    range: 2.0..=100.0,
    step: 1.0,
    default: 20.0,
    help: "The keys are divided evenly among the nodes.",
    phrase: "the cache has {} nodes",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RUN_LENGTH: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run length",
    unit: "s",
    range: 20.0..=300.0,
    step: 10.0,
    default: 100.0,
    help: "How much time is simulated.",
    phrase: "the run lasts {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &COLD_NODES,
    &COMPARED_WITH,
    &QUERY_LIMIT,
    &TTL,
    &DATABASE_CONCURRENCY,
    &HOT_KEY_UPDATES,
    &OUTAGE_DURATION,
    &CACHE_LATE_RESULTS,
    &TIMEOUT,
    &REQUEST_RATE,
    &KEYS,
    &CACHE_NODES,
    &RUN_LENGTH,
]);
