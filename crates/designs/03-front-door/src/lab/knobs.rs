//! The lab's knobs.

use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob};

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    RoundRobin,
    Random,
    LeastConnections,
    LeastConnectionsInOrder,
    PowerOfChoices,
    ErrorCounting,
    CappedEjection,
    LoadShedding,
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::RoundRobin, word: "in-turn", label: "round robin" },
    ChoiceOption { value: BuiltInPolicy::Random, word: "random", label: "random" },
    ChoiceOption { value: BuiltInPolicy::LeastConnections, word: "fewest", label: "least connections" },
    ChoiceOption {
        value: BuiltInPolicy::LeastConnectionsInOrder,
        word: "fewest-first",
        label: "least connections, first wins ties",
    },
    ChoiceOption { value: BuiltInPolicy::PowerOfChoices, word: "two", label: "power of two (or more) choices" },
    ChoiceOption {
        value: BuiltInPolicy::ErrorCounting,
        word: "aware",
        label: "least connections with error counting",
    },
    ChoiceOption {
        value: BuiltInPolicy::CappedEjection,
        word: "bounded",
        label: "least connections with capped ejection",
    },
    ChoiceOption {
        value: BuiltInPolicy::LoadShedding,
        word: "shed",
        label: "error counting with load shedding",
    },
];

impl BuiltInPolicy {
    /// The name in figures and sentences, which is shorter than the knob's label.
    pub(crate) fn name(self, sample_size: f64) -> &'static str {
        match self {
            Self::RoundRobin => "round robin",
            Self::Random => "random",
            Self::LeastConnections => "least connections",
            Self::LeastConnectionsInOrder => "least connections, fixed order",
            Self::PowerOfChoices if sample_size == 2.0 => "power of two choices",
            Self::PowerOfChoices => "power of N choices",
            Self::ErrorCounting => "error counting",
            Self::CappedEjection => "capped ejection",
            Self::LoadShedding => "load shedding",
        }
    }

    /// Whether the policy uses in-flight counts.
    pub(crate) fn counts_connections(self) -> bool {
        !matches!(self, Self::RoundRobin | Self::Random)
    }
}

/// The faults that the lab can inject.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultType {
    None,
    FailsFast,
    Slow,
    Hangs,
}

const FAULTS: &[ChoiceOption<FaultType>] = &[
    ChoiceOption { value: FaultType::None, word: "none", label: "none" },
    ChoiceOption { value: FaultType::FailsFast, word: "fast", label: "fails fast" },
    ChoiceOption { value: FaultType::Slow, word: "slow", label: "slow" },
    ChoiceOption { value: FaultType::Hangs, word: "silent", label: "hangs" },
];

/// The value of [`FAULT_DURATION`] for a fault that never ends.
pub(crate) const NEVER: f64 = 120.0;

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "policy",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::LeastConnections,
    help: "How the load balancer picks a server. Least connections picks the server with the fewest requests in \
           flight, and breaks ties at random or, in one variant, by list order. Power of two choices compares only a \
           random sample. Error counting treats each error from the last 10 s as a request in flight. Capped ejection \
           ejects a limited number of failing servers, and gives the other failing servers an equal share of the \
           traffic. Load shedding counts errors, and rejects a request if its server is at the concurrency limit.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const LOAD: NumberKnob = NumberKnob {
    name: "load",
    label: "Load",
    unit: "%",
    range: 5.0..=100.0,
    step: 1.0,
    default: 60.0,
    help: "The request rate, as a percentage of the servers' total capacity.",
    phrase: "the load is {}",
    ..NumberKnob::SETTING
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::RoundRobin,
    help: "A second policy, run on the same requests.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const FAULT: ChoiceKnob<FaultType> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    kind: KnobKind::Setting,
    options: FAULTS,
    default: FaultType::FailsFast,
    help: "Starting 5 s into the run, a broken server fails requests quickly, responds slowly but correctly, or \
           hangs and never responds.",
    phrase: "the broken server is {}",
    special_phrases: &[
        (FaultType::None, "no server is broken"),
        (FaultType::FailsFast, "the broken server fails fast"),
        (FaultType::Slow, "the broken server is slow"),
        (FaultType::Hangs, "the broken server hangs"),
    ],
};

pub(crate) const COUNT_REFRESH_INTERVAL: NumberKnob = NumberKnob {
    name: "renewed",
    label: "Count refresh interval",
    unit: "ms",
    range: 0.0..=2000.0,
    step: 10.0,
    default: 0.0,
    words: &[(0.0, "at once")],
    help: "How often the policy's in-flight counts are refreshed. With “at once”, they are always current.",
    phrase: "counts are refreshed every {}",
    special_phrases: &[(0.0, "counts are always current")],
    ..NumberKnob::SETTING
};

pub(crate) const BROKEN_SERVERS: NumberKnob = NumberKnob {
    name: "broken",
    label: "Broken servers",
    range: 1.0..=20.0,
    step: 1.0,
    default: 1.0,
    help: "How many servers have the fault, starting from server 1.",
    phrase: "{} servers are broken",
    special_phrases: &[(1.0, "one server is broken")],
    ..NumberKnob::SETTING
};

pub(crate) const ERROR_LATENCY: NumberKnob = NumberKnob {
    name: "takes",
    label: "Error latency",
    unit: "ms",
    range: 1.0..=900.0,
    step: 1.0,
    default: 1.0,
    help: "Applies to “fails fast”. How long a broken server takes to return an error.",
    phrase: "an error takes {}",
    ..NumberKnob::SETTING
};

pub(crate) const FAULT_ERROR_RATE: NumberKnob = NumberKnob {
    name: "fails",
    label: "Error rate of a broken server",
    unit: "%",
    range: 0.0..=100.0,
    step: 1.0,
    default: 100.0,
    help: "Applies to “fails fast” and “hangs”. The percentage of its requests that a broken server fails. The rest \
           take the usual time.",
    phrase: "a broken server fails {} of its requests",
    special_phrases: &[(0.0, "a broken server fails no requests")],
    ..NumberKnob::SETTING
};

pub(crate) const SLOWDOWN: NumberKnob = NumberKnob {
    name: "times_slower",
    label: "Slowdown",
    unit: "×",
    range: 1.0..=10.0,
    step: 0.5,
    default: 4.0,
    help: "Applies to “slow”. The factor by which a broken server's service time increases.",
    phrase: "the broken server takes {n}× as long",
    special_phrases: &[(1.0, "the broken server runs at normal speed")],
    ..NumberKnob::SETTING
};

pub(crate) const SAMPLE_SIZE: NumberKnob = NumberKnob {
    name: "drawn",
    label: "Servers sampled",
    range: 1.0..=10.0,
    step: 1.0,
    default: 2.0,
    help: "Applies to “power of two (or more) choices”. How many servers are sampled at random and compared.",
    phrase: "{} servers are sampled",
    special_phrases: &[(1.0, "one server is sampled")],
    ..NumberKnob::SETTING
};

pub(crate) const SERVERS: NumberKnob = NumberKnob {
    name: "servers",
    label: "Servers",
    range: 20.0..=40.0,
    step: 1.0,
    default: 20.0,
    help: "The request rate scales with the number of servers, so utilisation stays the same.",
    phrase: "there are {} servers",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WORKERS: NumberKnob = NumberKnob {
    name: "slots",
    label: "Workers per server",
    range: 1.0..=32.0,
    step: 1.0,
    default: 8.0,
    help: "How many requests a server handles concurrently. Further requests wait in its queue.",
    phrase: "each server has {} workers",
    special_phrases: &[(1.0, "each server has one worker")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LOAD_BALANCERS: NumberKnob = NumberKnob {
    name: "balancers",
    label: "Load balancers",
    range: 1.0..=20.0,
    step: 1.0,
    default: 1.0,
    help: "The same requests are spread over this many load balancers. Each counts only the requests that it sent.",
    phrase: "there are {} load balancers",
    special_phrases: &[(1.0, "there is one load balancer")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const MEAN_SERVICE_TIME: NumberKnob = NumberKnob {
    name: "work",
    label: "Mean service time",
    unit: "ms",
    range: 10.0..=300.0,
    step: 10.0,
    default: 100.0,
    help: "How long a worker spends on a request, on average. Service times are exponentially distributed.",
    phrase: "the mean service time is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const TIMEOUT: NumberKnob = NumberKnob {
    name: "time_out",
    label: "Timeout",
    unit: "ms",
    range: 200.0..=5000.0,
    step: 100.0,
    default: 1000.0,
    help: "How long a load balancer waits for a server before returning an error.",
    phrase: "the timeout is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const FAULT_DURATION: NumberKnob = NumberKnob {
    name: "fault_lasts",
    label: "The fault ends after",
    unit: "s",
    range: 1.0..=120.0,
    step: 1.0,
    default: NEVER,
    words: &[(NEVER, "never")],
    help: "The duration of the fault, which begins 5 s into the run.",
    phrase: "the fault ends after {}",
    special_phrases: &[(NEVER, "the fault never ends")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const BACKGROUND_ERROR_RATE: NumberKnob = NumberKnob {
    name: "errors",
    label: "Background error rate",
    unit: "%",
    range: 0.0..=10.0,
    step: 0.5,
    default: 0.0,
    help: "The percentage of requests that fail in 1 ms on any server, healthy or not.",
    phrase: "the background error rate is {}",
    special_phrases: &[(0.0, "there are no background errors")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RUN_LENGTH: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run length",
    unit: "s",
    range: 10.0..=120.0,
    step: 5.0,
    default: 30.0,
    help: "The first 5 s are not measured. At high load, the p99 latency of a short run depends on the seed.",
    phrase: "the run lasts {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const EJECTION_CAP: NumberKnob = NumberKnob {
    name: "left_out",
    label: "Ejection cap",
    range: 0.0..=20.0,
    step: 1.0,
    default: 1.0,
    help: "Applies to “capped ejection”. The maximum number of servers ejected at a time. A server can be ejected if \
           it fails at least half of its requests.",
    phrase: "at most {} servers are ejected",
    special_phrases: &[(0.0, "no server is ejected"), (1.0, "at most one server is ejected")],
    ..NumberKnob::SETTING
};

pub(crate) const CONCURRENCY_LIMIT: NumberKnob = NumberKnob {
    name: "max_in_flight",
    label: "Concurrency limit",
    range: 1.0..=100.0,
    step: 1.0,
    default: 16.0,
    help: "Applies to “load shedding”. The maximum number of requests that a load balancer has in flight to one server.",
    phrase: "the concurrency limit is {}",
    ..NumberKnob::SETTING
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &LOAD,
    &COMPARED_WITH,
    &FAULT,
    &COUNT_REFRESH_INTERVAL,
    &BROKEN_SERVERS,
    &ERROR_LATENCY,
    &FAULT_ERROR_RATE,
    &SLOWDOWN,
    &SAMPLE_SIZE,
    &SERVERS,
    &WORKERS,
    &LOAD_BALANCERS,
    &MEAN_SERVICE_TIME,
    &TIMEOUT,
    &FAULT_DURATION,
    &BACKGROUND_ERROR_RATE,
    &RUN_LENGTH,
    &EJECTION_CAP,
    &CONCURRENCY_LIMIT,
]);
