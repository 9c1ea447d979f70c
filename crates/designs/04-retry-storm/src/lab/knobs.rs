//! The lab's knobs.

use crate::model::policy::Answer;
use crate::model::rules::{Breaker, BudgetAndBreaker, NeverRetry, Opens, RetryUpTo};
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, KnobValues, NumberKnob, SwitchKnob};
use judge::percent;
use sim::Time;

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    NoRetries,
    Immediate,
    Backoff,
    Budget,
    CountBreaker,
    RateBreaker,
    BudgetAndBreaker,
}

impl BuiltInPolicy {
    /// Creates the policy, configured by the knobs that apply to it.
    pub(crate) fn build(self, values: &KnobValues) -> Answer {
        let max_attempts = values.get(&MAX_ATTEMPTS) as u32;
        let immediate = RetryUpTo::without_backoff(max_attempts);
        let budget = RetryUpTo { budget: percent(values.get(&RETRY_BUDGET)), ..immediate };
        let rate_breaker = Breaker { max_attempts, opens: Opens::AtShare(percent(values.get(&BREAKER_RATE))) };
        match self {
            Self::NoRetries => Box::new(NeverRetry),
            Self::Immediate => Box::new(immediate),
            Self::Backoff => {
                let limits = if values.get(&BUDGETED_BACKOFF) {
                    budget
                } else {
                    immediate
                };
                Box::new(RetryUpTo { initial_backoff: Time::from_ms_f64(values.get(&INITIAL_BACKOFF)), ..limits })
            }
            Self::Budget => Box::new(budget),
            Self::CountBreaker => {
                Box::new(Breaker { max_attempts, opens: Opens::AtFailures(values.get(&BREAKER_COUNT) as u32) })
            }
            Self::RateBreaker => Box::new(rate_breaker),
            Self::BudgetAndBreaker => Box::new(BudgetAndBreaker { budget, breaker: rate_breaker }),
        }
    }
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::NoRetries, word: "never", label: "no retries" },
    ChoiceOption { value: BuiltInPolicy::Immediate, word: "at-once", label: "immediate retries" },
    ChoiceOption { value: BuiltInPolicy::Backoff, word: "pauses", label: "backoff with jitter" },
    ChoiceOption { value: BuiltInPolicy::Budget, word: "limit", label: "retry budget" },
    ChoiceOption { value: BuiltInPolicy::CountBreaker, word: "breaker-count", label: "count-based breaker" },
    ChoiceOption { value: BuiltInPolicy::RateBreaker, word: "breaker-share", label: "rate-based breaker" },
    ChoiceOption {
        value: BuiltInPolicy::BudgetAndBreaker,
        word: "budget-breaker",
        label: "budget and breaker",
    },
];

/// The value of [`QUEUE_SIZE`] that selects an unbounded queue.
pub(crate) const UNBOUNDED_QUEUE: f64 = 100_000.0;

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "policy",
    label: "Retry policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::Immediate,
    help: "What a process does when an attempt fails. It can give up, retry immediately, retry with exponential \
           backoff and jitter, or retry immediately within a budget. The two circuit breakers also retry immediately, \
           but open at a given failure count or failure rate. “Budget and breaker” adds the rate-based breaker to the \
           retry budget.",
    phrase: "there are no retries",
    special_phrases: &[
        (BuiltInPolicy::Immediate, "processes retry immediately"),
        (BuiltInPolicy::Backoff, "processes retry with backoff and jitter"),
        (BuiltInPolicy::Budget, "processes have a retry budget"),
        (BuiltInPolicy::CountBreaker, "processes have a count-based breaker"),
        (BuiltInPolicy::RateBreaker, "processes have a rate-based breaker"),
        (
            BuiltInPolicy::BudgetAndBreaker,
            "processes have a retry budget and a breaker",
        ),
    ],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::NoRetries,
    help: "A second policy, run on the same requests.",
    phrase: "the other policy never retries",
    special_phrases: &[
        (BuiltInPolicy::Immediate, "the other policy retries immediately"),
        (
            BuiltInPolicy::Backoff,
            "the other policy retries with backoff and jitter",
        ),
        (BuiltInPolicy::Budget, "the other policy has a retry budget"),
        (
            BuiltInPolicy::CountBreaker,
            "the other policy has a count-based breaker",
        ),
        (BuiltInPolicy::RateBreaker, "the other policy has a rate-based breaker"),
        (
            BuiltInPolicy::BudgetAndBreaker,
            "the other policy has a retry budget and a breaker",
        ),
    ],
};

pub(crate) const MAX_ATTEMPTS: NumberKnob = NumberKnob {
    name: "tries",
    label: "Maximum attempts per request",
    range: 1.0..=10.0,
    step: 1.0,
    default: 4.0,
    help: "Includes the first attempt. Applies to every policy except “no retries”.",
    phrase: "each request gets up to {} attempts",
    special_phrases: &[(1.0, "each request gets one attempt")],
    ..NumberKnob::SETTING
};

pub(crate) const RETRY_BUDGET: NumberKnob = NumberKnob {
    name: "budget",
    label: "Retry budget",
    unit: "%",
    range: 1.0..=100.0,
    step: 1.0,
    default: 10.0,
    words: &[(100.0, "no limit")],
    help: "Applies to “retry budget” and “budget and breaker”, and to backoff if you give it a budget. In any 10 s, a \
           process may retry this percentage of its first attempts, rounded up, plus one.",
    phrase: "the retry budget is {}",
    special_phrases: &[(100.0, "the retry budget is unlimited")],
    ..NumberKnob::SETTING
};

pub(crate) const REQUEST_RATE: NumberKnob = NumberKnob {
    name: "requests_per_second",
    label: "Request rate",
    unit: "per s",
    range: 2.0..=800.0,
    step: 2.0,
    default: 400.0,
    help: "Total requests per second, across all processes.",
    phrase: "the load is {n} requests/s",
    ..NumberKnob::SETTING
};

pub(crate) const FAULT_DURATION: NumberKnob = NumberKnob {
    name: "stall_lasts",
    label: "Fault duration",
    unit: "s",
    range: 0.0..=40.0,
    step: 0.1,
    default: 10.0,
    words: &[(0.0, "none")],
    help: "How long the dependency's capacity is reduced, starting 10 s into the run.",
    phrase: "the fault lasts {}",
    special_phrases: &[(0.0, "there is no stall or slowdown")],
    ..NumberKnob::SETTING
};

pub(crate) const CAPACITY_LEFT: NumberKnob = NumberKnob {
    name: "capacity_left",
    label: "Capacity during the fault",
    unit: "%",
    range: 0.0..=100.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "a stall")],
    help: "The dependency's speed during the fault, as a percentage of its normal speed.",
    phrase: "capacity drops to {} during the fault",
    special_phrases: &[(0.0, "the fault is a stall"), (100.0, "capacity does not drop")],
    ..NumberKnob::SETTING
};

pub(crate) const TIMEOUT: NumberKnob = NumberKnob {
    name: "time_out",
    label: "Timeout per attempt",
    unit: "ms",
    range: 100.0..=120000.0,
    step: 100.0,
    default: 1000.0,
    help: "How long a process waits for each attempt.",
    phrase: "the timeout is {}",
    ..NumberKnob::SETTING
};

pub(crate) const QUEUE_SIZE: NumberKnob = NumberKnob {
    name: "queue",
    label: "Queue size",
    unit: "tries",
    range: 0.0..=100000.0,
    step: 1.0,
    default: UNBOUNDED_QUEUE,
    words: &[(UNBOUNDED_QUEUE, "no bound")],
    help: "How many attempts can wait at the dependency. Further attempts are rejected immediately. With 50 workers, \
           500 attempts are 1 s of work.",
    phrase: "the queue holds {n} attempts",
    special_phrases: &[
        (0.0, "there is no queue"),
        (1.0, "the queue holds one attempt"),
        (UNBOUNDED_QUEUE, "the queue is unbounded"),
    ],
    ..NumberKnob::SETTING
};

pub(crate) const LOST_ATTEMPTS: NumberKnob = NumberKnob {
    name: "lost",
    label: "Lost attempts",
    unit: "%",
    range: 0.0..=50.0,
    step: 1.0,
    default: 0.0,
    help: "The percentage of attempts that never get a response.",
    phrase: "{} of attempts are lost",
    special_phrases: &[(0.0, "no attempts are lost")],
    ..NumberKnob::SETTING
};

pub(crate) const ERROR_RATE: NumberKnob = NumberKnob {
    name: "failing",
    label: "Error rate",
    unit: "%",
    range: 0.0..=90.0,
    step: 1.0,
    default: 0.0,
    help: "The percentage of attempts that return an error immediately, without occupying a worker.",
    phrase: "{} of attempts fail immediately",
    special_phrases: &[(0.0, "no attempts fail immediately")],
    ..NumberKnob::SETTING
};

pub(crate) const ONE_SHARD_DOWN: SwitchKnob = SwitchKnob {
    name: "dead_shard",
    label: "One shard down",
    kind: KnobKind::Setting,
    default: false,
    help: "Every attempt that needs one particular shard, out of ten, fails immediately.",
    phrase_on: "one shard is down",
    phrase_off: "all shards are up",
};

pub(crate) const BREAKER_COUNT: NumberKnob = NumberKnob {
    name: "failures",
    label: "Breaker threshold (failure count)",
    range: 1.0..=500.0,
    step: 1.0,
    default: 20.0,
    help: "Applies to “count-based breaker”. It opens when a process has had this many failures in the last 10 s.",
    phrase: "the breaker opens at {} failures",
    special_phrases: &[(1.0, "the breaker opens at one failure")],
    ..NumberKnob::SETTING
};

pub(crate) const BREAKER_RATE: NumberKnob = NumberKnob {
    name: "share",
    label: "Breaker threshold (failure rate)",
    unit: "%",
    range: 1.0..=100.0,
    step: 1.0,
    default: 50.0,
    help: "Applies to “rate-based breaker” and “budget and breaker”. The breaker opens when this percentage of a \
           process's attempts in the last 10 s have failed, provided that there were at least 20 attempts.",
    phrase: "the breaker opens when {} of attempts fail",
    ..NumberKnob::SETTING
};

pub(crate) const INITIAL_BACKOFF: NumberKnob = NumberKnob {
    name: "pause",
    label: "Initial backoff",
    unit: "ms",
    range: 10.0..=10000.0,
    step: 10.0,
    default: 200.0,
    help: "Applies to “backoff with jitter”. The first delay is random, between zero and this value. The maximum \
           doubles with each attempt, up to 20 s.",
    phrase: "the initial backoff is up to {}",
    ..NumberKnob::SETTING
};

pub(crate) const BUDGETED_BACKOFF: SwitchKnob = SwitchKnob {
    name: "budgeted_backoff",
    label: "Backoff has a budget",
    kind: KnobKind::Setting,
    default: false,
    help: "Whether the retry budget also applies to “backoff with jitter”.",
    phrase_on: "backoff has a retry budget",
    phrase_off: "backoff has no retry budget",
};

pub(crate) const PROCESSES: NumberKnob = NumberKnob {
    name: "processes",
    label: "Processes",
    range: 1.0..=400.0,
    step: 1.0,
    default: 10.0,
    help: "How many processes share the load. Each sees only its own requests.",
    phrase: "the requests come from {} processes",
    special_phrases: &[(1.0, "the requests come from one process")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const UPSTREAM_CALLS: NumberKnob = NumberKnob {
    name: "calls",
    label: "Calls from the layer above",
    range: 1.0..=5.0,
    step: 1.0,
    default: 1.0,
    words: &[(1.0, "one")],
    help: "How many times the layer above calls a process for the same request before giving up. That layer has no \
           retry budget.",
    phrase: "the layer above calls up to {} times",
    special_phrases: &[(1.0, "the layer above calls once")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const USER_DEADLINE: NumberKnob = NumberKnob {
    name: "patience",
    label: "User deadline",
    unit: "s",
    range: 0.1..=400.0,
    step: 0.1,
    default: 10.0,
    help: "How long a user waits. A later response counts as a failure.",
    phrase: "users wait up to {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const SERVICE_TIME: NumberKnob = NumberKnob {
    name: "work",
    label: "Mean service time",
    unit: "ms",
    range: 10.0..=500.0,
    step: 10.0,
    default: 100.0,
    help: "How long a worker spends on an attempt, exponentially distributed.",
    phrase: "the mean service time is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const WORKERS: NumberKnob = NumberKnob {
    name: "workers",
    label: "Workers",
    range: 1.0..=50.0,
    step: 1.0,
    default: 50.0,
    help: "How many attempts the dependency can work on at once. With one queue per shard, this is rounded up to a \
           multiple of ten.",
    phrase: "the number of workers is set to {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LIFO_QUEUE: SwitchKnob = SwitchKnob {
    name: "newest_first",
    label: "LIFO queue",
    kind: KnobKind::Assumption,
    default: false,
    help: "Whether the dependency processes the newest queued attempt first (last in, first out).",
    phrase_on: "the queue is LIFO",
    phrase_off: "the queue is FIFO",
};

pub(crate) const CANCEL_ON_TIMEOUT: SwitchKnob = SwitchKnob {
    name: "withdraw",
    label: "Cancel on timeout",
    kind: KnobKind::Assumption,
    default: false,
    help: "Whether an attempt is removed from the queue when it times out.",
    phrase_on: "timed-out attempts are cancelled",
    phrase_off: "timed-out attempts stay in the queue",
};

pub(crate) const ONE_QUEUE_PER_SHARD: SwitchKnob = SwitchKnob {
    name: "own_queues",
    label: "One queue per shard",
    kind: KnobKind::Assumption,
    default: false,
    help: "Whether each of the ten shards has its own 10% of the workers and of the queue.",
    phrase_on: "each shard has its own queue",
    phrase_off: "all shards share one queue",
};

pub(crate) const NETWORK_LATENCY: NumberKnob = NumberKnob {
    name: "network",
    label: "Network latency (one way)",
    unit: "ms",
    range: 0.0..=50.0,
    step: 0.5,
    default: 0.5,
    help: "How long a message takes to travel between a process and the dependency.",
    phrase: "the one-way network latency is {}",
    special_phrases: &[(0.0, "there is no network latency")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RUN_DURATION: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run duration",
    unit: "s",
    range: 30.0..=300.0,
    step: 10.0,
    default: 120.0,
    help: "How long requests keep arriving.",
    phrase: "the run lasts {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &COMPARED_WITH,
    &MAX_ATTEMPTS,
    &RETRY_BUDGET,
    &REQUEST_RATE,
    &FAULT_DURATION,
    &CAPACITY_LEFT,
    &TIMEOUT,
    &QUEUE_SIZE,
    &LOST_ATTEMPTS,
    &ERROR_RATE,
    &ONE_SHARD_DOWN,
    &BREAKER_COUNT,
    &BREAKER_RATE,
    &INITIAL_BACKOFF,
    &BUDGETED_BACKOFF,
    &PROCESSES,
    &UPSTREAM_CALLS,
    &USER_DEADLINE,
    &SERVICE_TIME,
    &LIFO_QUEUE,
    &CANCEL_ON_TIMEOUT,
    &ONE_QUEUE_PER_SHARD,
    &NETWORK_LATENCY,
    &RUN_DURATION,
    &WORKERS,
]);
