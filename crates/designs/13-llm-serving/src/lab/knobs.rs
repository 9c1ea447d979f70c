//! The lab's knobs.

use crate::model::rules::{self, Placement, Routing};
use crate::model::setup::Setup;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, KnobValues, NumberKnob};
use sim::secs;

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    LeastConnections,
    TenantHash,
    CacheAware,
    WithQueueLimit,
}

impl BuiltInPolicy {
    /// Creates the policy, configured by the knobs that apply to it.
    pub(crate) fn build(self, values: &KnobValues) -> Routing {
        let placement = Placement::CacheAware(values.get(&IMBALANCE) as u32);
        match self {
            Self::LeastConnections => Routing::LEAST_CONNECTIONS,
            Self::TenantHash => Routing::TENANT_HASH,
            Self::CacheAware => Routing { placement, queue_limit: None },
            Self::WithQueueLimit => Routing { placement, queue_limit: Some(values.get(&QUEUE_LIMIT) as u32) },
        }
    }
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::LeastConnections, word: "least", label: "least connections" },
    ChoiceOption { value: BuiltInPolicy::TenantHash, word: "hash", label: "tenant hashing" },
    ChoiceOption { value: BuiltInPolicy::CacheAware, word: "cache", label: "cache-aware" },
    ChoiceOption { value: BuiltInPolicy::WithQueueLimit, word: "limit", label: "cache-aware with a limit" },
];

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "policy",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::LeastConnections,
    help: "How the router picks a replica. The first three policies are the brief's, and admit every request. The \
           fourth rejects a request if the chosen replica's queue has reached a limit.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    default: BuiltInPolicy::CacheAware,
    help: "A second policy, which handles the same requests on a fleet of its own.",
    phrase: "the second policy is {}",
    ..POLICY
};

pub(crate) const REQUEST_RATE: NumberKnob = NumberKnob {
    name: "rate",
    label: "Request rate",
    unit: "per s",
    range: 1.0..=40.0,
    step: 1.0,
    default: 8.0,
    help: "How many requests arrive per second, from all tenants together.",
    phrase: "the load is {n} requests/s",
    special_phrases: &[(1.0, "the load is 1 request/s")],
    ..NumberKnob::SETTING
};

pub(crate) const HOT_SHARE: NumberKnob = NumberKnob {
    name: "hot",
    label: "Hot tenant's share",
    unit: "%",
    range: 0.0..=90.0,
    step: 5.0,
    default: 0.0,
    help: "The share of requests that one tenant takes over after the warm-up. The total rate stays the same.",
    phrase: "one tenant sends {} of requests",
    special_phrases: &[(0.0, "all tenants are equally busy")],
    ..NumberKnob::SETTING
};

pub(crate) const CRASHED: NumberKnob = NumberKnob {
    name: "crashed",
    label: "Crashed replicas",
    range: 0.0..=5.0,
    step: 1.0,
    default: 0.0,
    help: "How many replicas crash after the warm-up. They return with empty caches after a cold start.",
    phrase: "{} replicas crash",
    special_phrases: &[(0.0, "no replica crashes"), (1.0, "one replica crashes")],
    ..NumberKnob::SETTING
};

pub(crate) const IMBALANCE: NumberKnob = NumberKnob {
    name: "imbalance",
    label: "Allowed imbalance",
    range: 0.0..=200.0,
    step: 1.0,
    default: rules::ALLOWED_IMBALANCE as f64,
    help: "A cache-aware policy uses a replica with the prefix unless it has more than this many requests in flight \
           above the least loaded replica.",
    phrase: "the allowed imbalance is {}",
    ..NumberKnob::SETTING
};

pub(crate) const QUEUE_LIMIT: NumberKnob = NumberKnob {
    name: "queue_limit",
    label: "Queue limit",
    range: 1.0..=40.0,
    step: 1.0,
    default: rules::QUEUE_LIMIT as f64,
    help: "The fourth policy rejects a request if the chosen replica already has this many queued.",
    phrase: "the queue limit is {}",
    ..NumberKnob::SETTING
};

pub(crate) const REPLICAS: NumberKnob = NumberKnob {
    name: "replicas",
    label: "Replicas",
    range: 6.0..=24.0,
    step: 1.0,
    default: 8.0,
    help: "The size of the fleet. Each replica costs $4 per hour.",
    phrase: "there are {} replicas",
    ..NumberKnob::SETTING
};

pub(crate) const TENANTS: NumberKnob = NumberKnob {
    name: "tenants",
    label: "Tenants",
    range: 10.0..=2_000.0,
    step: 10.0,
    default: 150.0,
    help: "How many tenants there are, each with its own prefix.",
    phrase: "there are {} tenants",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PREFIX: NumberKnob = NumberKnob {
    name: "prefix",
    label: "Prefix length",
    unit: "tokens",
    range: 250.0..=12_000.0,
    step: 250.0,
    default: 6_000.0,
    help: "The part of a prompt that all of a tenant's requests share.",
    phrase: "a prefix has {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const KV_CACHE: NumberKnob = NumberKnob {
    name: "kv_cache",
    label: "KV cache size",
    unit: "tokens",
    range: 100_000.0..=1_000_000.0,
    step: 1_000.0,
    default: 307_000.0,
    help: "How many tokens each replica can keep in GPU memory.",
    phrase: "a KV cache holds {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PREFILL_RATE: NumberKnob = NumberKnob {
    name: "prefill",
    label: "Prefill rate",
    unit: "per s",
    range: 4_000.0..=64_000.0,
    step: 1_000.0,
    default: 16_000.0,
    help: "How many prompt tokens a replica can process per second.",
    phrase: "prefill runs at {n} tokens/s",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const COLD_START: NumberKnob = NumberKnob {
    name: "cold_start",
    label: "Cold start",
    unit: "s",
    range: 20.0..=600.0,
    step: 20.0,
    default: 300.0,
    help: "How long a crashed replica takes to return.",
    phrase: "a cold start takes {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &COMPARED_WITH,
    &REQUEST_RATE,
    &HOT_SHARE,
    &CRASHED,
    &IMBALANCE,
    &QUEUE_LIMIT,
    &REPLICAS,
    &TENANTS,
    &PREFIX,
    &KV_CACHE,
    &PREFILL_RATE,
    &COLD_START,
]);

/// The fleet that the knobs describe.
pub fn setup(values: &KnobValues) -> Setup {
    Setup {
        replicas: values.get(&REPLICAS) as usize,
        kv_tokens: values.get(&KV_CACHE) as u64,
        prefill_rate: values.get(&PREFILL_RATE),
        rate: values.get(&REQUEST_RATE),
        tenants: values.get(&TENANTS) as usize,
        prefix_tokens: values.get(&PREFIX) as u64,
        hot_share: values.get(&HOT_SHARE) / 100.0,
        crashed: values.get(&CRASHED) as usize,
        cold_start: secs(values.get(&COLD_START) as u64),
        ..Setup::default()
    }
}
