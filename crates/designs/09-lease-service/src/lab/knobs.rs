//! The lab's knobs.

use crate::model::policy::{Answer, Fence, Rule};
use crate::model::system::IncidentKind;
use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob, SwitchKnob};
use sim::Time;

/// The policies that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPolicy {
    Trust,
    Clock,
    Token,
    ClockAndToken,
    ClockAndTokenFirst,
}

impl BuiltInPolicy {
    /// Whether the holder checks its clock before each round.
    pub(crate) fn checks_clock(self) -> bool {
        match self {
            Self::Trust | Self::Token => false,
            Self::Clock | Self::ClockAndToken | Self::ClockAndTokenFirst => true,
        }
    }

    /// Creates the policy. `deadline` applies only if it checks its clock.
    pub(crate) fn build(self, deadline: Time) -> Answer {
        let fence = match self {
            Self::Trust | Self::Clock => Fence::None,
            Self::Token | Self::ClockAndToken => Fence::Writes,
            Self::ClockAndTokenFirst => Fence::ReadsAndWrites,
        };
        Rule::new(if self.checks_clock() { deadline } else { Time::MAX }, fence).boxed()
    }
}

const POLICIES: &[ChoiceOption<BuiltInPolicy>] = &[
    ChoiceOption { value: BuiltInPolicy::Trust, word: "trust", label: "trust" },
    ChoiceOption { value: BuiltInPolicy::Clock, word: "clock", label: "clock check" },
    ChoiceOption { value: BuiltInPolicy::Token, word: "number", label: "fencing token" },
    ChoiceOption { value: BuiltInPolicy::ClockAndToken, word: "both", label: "clock and token" },
    ChoiceOption {
        value: BuiltInPolicy::ClockAndTokenFirst,
        word: "number-first",
        label: "clock, token first",
    },
];

const FAULTS: &[ChoiceOption<IncidentKind>] = &[
    ChoiceOption { value: IncidentKind::Pause, word: "pause", label: "holder pauses" },
    ChoiceOption { value: IncidentKind::Delay, word: "held", label: "messages delayed" },
    ChoiceOption { value: IncidentKind::Partition, word: "cut", label: "holder partitioned" },
    ChoiceOption { value: IncidentKind::Crash, word: "crash", label: "holder crashes" },
    ChoiceOption { value: IncidentKind::Outage, word: "away", label: "lock service outage" },
];

/// The value of [`FAULT_START`] that selects a random time.
pub(crate) const RANDOM_START: f64 = 3.99;

pub(crate) const POLICY: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "rule",
    label: "Policy",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::Clock,
    help: "The holder either trusts its lease or checks its clock. The store either accepts every write or checks \
           fencing tokens. The essay explains “clock, token first”.",
    phrase: "the policy is {}",
    special_phrases: &[],
};

pub(crate) const FAULT_DURATION: NumberKnob = NumberKnob {
    name: "lasts",
    label: "Fault duration",
    unit: "s",
    range: 0.1..=240.0,
    step: 0.1,
    default: 10.0,
    help: "If durations vary, this is the median: half of the faults last longer.",
    phrase: "the fault lasts {}",
    log_scale: true,
    ..NumberKnob::SETTING
};

pub(crate) const LEASE_DURATION: NumberKnob = NumberKnob {
    name: "term",
    label: "Lease duration",
    unit: "s",
    range: 3.0..=150.0,
    step: 1.0,
    default: 15.0,
    help: "How long after the last renewal the lease expires and the other worker can acquire it.",
    phrase: "a lease lasts {}",
    log_scale: true,
    ..NumberKnob::SETTING
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPolicy> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: POLICIES,
    default: BuiltInPolicy::Token,
    help: "A second policy, run on the same incidents.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const FAULT: ChoiceKnob<IncidentKind> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    kind: KnobKind::Setting,
    options: FAULTS,
    default: IncidentKind::Pause,
    help: "A partitioned holder can't reach the lock service or the store, but its orders still reach the couriers.",
    phrase: "the fault type is {}",
    special_phrases: &[],
};

pub(crate) const DEADLINE: NumberKnob = NumberKnob {
    name: "gives_up",
    label: "Self-fencing deadline",
    unit: "s",
    range: 1.0..=150.0,
    step: 1.0,
    default: 10.0,
    help: "A holder that checks its clock skips its rounds after this long without a successful renewal.",
    phrase: "the holder self-fences after {}",
    log_scale: true,
    ..NumberKnob::SETTING
};

pub(crate) const DURATIONS_VARY: SwitchKnob = SwitchKnob {
    name: "tail",
    label: "Fault durations vary",
    kind: KnobKind::Assumption,
    default: true,
    help: "If yes, half of the faults last longer than the set duration, a quarter last more than twice as long, and \
           so on, up to five minutes. If no, they all last the same time.",
    phrase_on: "fault durations vary",
    phrase_off: "all faults last the same time",
};

pub(crate) const PREPARATION_TIME: NumberKnob = NumberKnob {
    name: "prepares",
    label: "Preparation time",
    unit: "s",
    range: 0.1..=30.0,
    step: 0.1,
    default: 2.0,
    help: "Mean time from a new holder's read to its first round.",
    phrase: "a new holder prepares for {}",
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CHECK_TO_WRITE: NumberKnob = NumberKnob {
    name: "between",
    label: "Time from check to write",
    unit: "ms",
    range: 5.0..=450.0,
    step: 5.0,
    default: 100.0,
    help: "Time between the holder's decision to run a round and its write. A round begins every 500 ms.",
    phrase: "the write is sent {} after the check",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CLOCK_DRIFT: NumberKnob = NumberKnob {
    name: "slow",
    label: "Clock drift",
    unit: "%",
    range: 0.0..=60.0,
    step: 1.0,
    default: 0.0,
    help: "How slow the holder's clock runs. At 25%, it advances 3 s for every 4 s of real time.",
    phrase: "the holder's clock runs {} slow",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CLOCK_SKEW: NumberKnob = NumberKnob {
    name: "ahead",
    label: "Clock skew",
    unit: "s",
    range: 0.0..=3600.0,
    step: 10.0,
    default: 0.0,
    help: "How far the holder's clock is ahead of the other clocks.",
    phrase: "the holder's clock is {} ahead",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const CLOCK_STOPS: SwitchKnob = SwitchKnob {
    name: "clock_stops",
    label: "Clock stops during a pause",
    kind: KnobKind::Assumption,
    default: false,
    help: "This can happen when a whole virtual machine is suspended.",
    phrase_on: "the clock stops during a pause",
    phrase_off: "the clock keeps running during a pause",
};

pub(crate) const MESSAGE_DELAY: NumberKnob = NumberKnob {
    name: "delay",
    label: "Message delay after a pause",
    unit: "s",
    range: 0.0..=30.0,
    step: 0.1,
    default: 0.0,
    help: "With a value of 4 s, for example, every message that the holder sends in the first 4 s after it resumes is \
           delayed by 4 s.",
    phrase: "messages are delayed by {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const FAULT_START: NumberKnob = NumberKnob {
    name: "strikes",
    label: "Fault start time",
    unit: "s",
    range: 3.99..=6.0,
    step: 0.01,
    default: RANDOM_START,
    words: &[(RANDOM_START, "random")],
    help: "If you set a time, the workers call the lock service at 0 s, 2 s, 4 s and so on, and the preparation time \
           no longer varies.",
    phrase: "the fault begins at {}",
    special_phrases: &[(RANDOM_START, "the fault begins at a random time")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const INCIDENTS: NumberKnob = NumberKnob {
    name: "incidents",
    label: "Incidents",
    range: 1.0..=4000.0,
    step: 1.0,
    default: 1000.0,
    help: "How many incidents to simulate. Each starts from scratch, with the first worker holding the lease.",
    phrase: "{} incidents are simulated",
    special_phrases: &[(1.0, "one incident is simulated")],
    log_scale: true,
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &POLICY,
    &FAULT_DURATION,
    &LEASE_DURATION,
    &COMPARED_WITH,
    &FAULT,
    &DEADLINE,
    &DURATIONS_VARY,
    &PREPARATION_TIME,
    &CHECK_TO_WRITE,
    &CLOCK_DRIFT,
    &CLOCK_SKEW,
    &CLOCK_STOPS,
    &MESSAGE_DELAY,
    &FAULT_START,
    &INCIDENTS,
]);
