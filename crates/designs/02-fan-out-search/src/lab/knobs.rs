//! The lab's knobs.

use design_kit::lab::{KnobKind, KnobSet, NumberKnob, SwitchKnob};

pub(crate) const LEAVES: NumberKnob = NumberKnob {
    name: "leaves",
    label: "Leaves",
    range: 1.0..=200.0,
    step: 1.0,
    default: 100.0,
    help: "How many leaves each query calls: one per shard. Each shard has two replicas.",
    phrase: "each query calls {} leaves",
    special_phrases: &[(1.0, "each query calls one leaf")],
    log_scale: true,
    ..NumberKnob::SETTING
};

pub(crate) const HEDGE_DELAY: NumberKnob = NumberKnob {
    name: "hedge_after",
    label: "Hedge delay",
    unit: "ms",
    range: 0.0..=1000.0,
    step: 1.0,
    default: 18.0,
    help: "How long the root waits for a leaf before it sends a hedged request to the other replica.",
    phrase: "the hedge delay is {}",
    special_phrases: &[(0.0, "requests are hedged immediately")],
    ..NumberKnob::SETTING
};

pub(crate) const HEDGE_BUDGET: NumberKnob = NumberKnob {
    name: "hedge_budget",
    label: "Hedge budget",
    unit: "%",
    range: 0.0..=100.0,
    step: 1.0,
    default: 100.0,
    words: &[(100.0, "no limit")],
    help: "The maximum number of hedged requests in any one second, as a percentage of original requests. 100% means \
           no limit.",
    phrase: "the hedge budget is {}",
    special_phrases: &[(0.0, "no hedging is allowed"), (100.0, "hedging is unlimited")],
    ..NumberKnob::SETTING
};

pub(crate) const DEADLINE: NumberKnob = NumberKnob {
    name: "deadline",
    label: "Deadline",
    unit: "ms",
    range: 20.0..=4000.0,
    step: 10.0,
    default: 1000.0,
    help: "How long the root waits before it returns a partial response.",
    phrase: "the deadline is {}",
    ..NumberKnob::SETTING
};

pub(crate) const QUERY_RATE: NumberKnob = NumberKnob {
    name: "queries_per_second",
    label: "Query rate",
    unit: "per s",
    range: 20.0..=1000.0,
    step: 10.0,
    default: 200.0,
    help: "How many queries the cell receives per second.",
    phrase: "the load is {n} queries/s",
    ..NumberKnob::SETTING
};

pub(crate) const STORM_FACTOR: NumberKnob = NumberKnob {
    name: "storm_factor",
    label: "Every leaf slower by",
    unit: "×",
    range: 1.0..=10.0,
    step: 0.5,
    default: 1.0,
    words: &[(1.0, "off")],
    help: "A storm: every leaf runs this many times slower from 5.5 s to 10.5 s into the run. This is our own model, \
           as we know of no published measurements.",
    phrase: "every leaf is {n} times slower for 5 s",
    special_phrases: &[(1.0, "there is no storm")],
    ..NumberKnob::SETTING
};

pub(crate) const SLOW_MACHINE_FACTOR: NumberKnob = NumberKnob {
    name: "slow_machine",
    label: "One machine slower by",
    unit: "×",
    range: 1.0..=20.0,
    step: 1.0,
    default: 1.0,
    words: &[(1.0, "off")],
    help: "One leaf machine runs this many times slower for the whole run.",
    phrase: "one machine is {n} times slower",
    special_phrases: &[(1.0, "no machine is slow")],
    ..NumberKnob::SETTING
};

pub(crate) const MACHINE_DOWN: SwitchKnob = SwitchKnob {
    name: "machine_off",
    label: "One machine down",
    kind: KnobKind::Setting,
    default: false,
    help: "One leaf machine silently drops every request.",
    phrase_on: "one machine is down",
    phrase_off: "every machine is up",
};

pub(crate) const CORRELATED_LATENCY: NumberKnob = NumberKnob {
    name: "shared_cause",
    label: "Correlated latency",
    unit: "%",
    range: 0.0..=100.0,
    step: 0.1,
    default: 0.0,
    help: "The percentage of requests that take the same time on either replica, because both replicas depend on the \
           same resource.",
    phrase: "{} of requests take the same time on either replica",
    special_phrases: &[(0.0, "the replicas are slow independently")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LEAF_TAIL_LATENCY: NumberKnob = NumberKnob {
    name: "tail",
    label: "Leaf tail latency",
    unit: "×",
    range: 0.1..=3.0,
    step: 0.1,
    default: 1.0,
    help: "Scales the slowest 2% of leaf requests: the time by which each one exceeds the leaf’s p98 is multiplied \
           by this factor.",
    phrase: "leaf latency above p98 is scaled by a factor of {n}",
    special_phrases: &[(1.0, "leaf tail latency is as in the brief")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WORKERS: NumberKnob = NumberKnob {
    name: "slots",
    label: "Workers per machine",
    range: 1.0..=32.0,
    step: 1.0,
    default: 8.0,
    help: "How many requests a leaf machine processes concurrently.",
    phrase: "each machine has {} workers",
    special_phrases: &[(1.0, "each machine has one worker")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const QUEUE_LIMIT: NumberKnob = NumberKnob {
    name: "queue",
    label: "Queue limit per machine",
    range: 0.0..=1000.0,
    step: 1.0,
    default: 64.0,
    help: "How many requests can queue at a machine. Further requests are rejected.",
    phrase: "each machine queues up to {} requests",
    special_phrases: &[
        (0.0, "machines have no queue"),
        (1.0, "each machine queues at most one request"),
    ],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CANCEL_QUEUED_REQUESTS: SwitchKnob = SwitchKnob {
    name: "withdraw",
    label: "Cancel queued requests",
    kind: KnobKind::Assumption,
    default: true,
    help: "Whether a request that is no longer needed is removed from its queue.",
    phrase_on: "unneeded requests are cancelled while queued",
    phrase_off: "unneeded requests stay in the queue",
};

pub(crate) const NETWORK_LATENCY: NumberKnob = NumberKnob {
    name: "network",
    label: "Network latency",
    unit: "ms",
    range: 0.0..=10.0,
    step: 0.05,
    default: 0.25,
    help: "The one-way latency between root and leaf.",
    phrase: "the one-way network latency is {}",
    special_phrases: &[(0.0, "there is no network latency")],
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &LEAVES,
    &HEDGE_DELAY,
    &HEDGE_BUDGET,
    &DEADLINE,
    &QUERY_RATE,
    &STORM_FACTOR,
    &SLOW_MACHINE_FACTOR,
    &MACHINE_DOWN,
    &CORRELATED_LATENCY,
    &LEAF_TAIL_LATENCY,
    &WORKERS,
    &QUEUE_LIMIT,
    &CANCEL_QUEUED_REQUESTS,
    &NETWORK_LATENCY,
]);
