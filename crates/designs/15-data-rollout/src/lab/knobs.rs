//! The lab's knobs.

use design_kit::lab::{ChoiceKnob, ChoiceOption, KnobKind, KnobSet, NumberKnob};

/// The plans that the lab can compare.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BuiltInPlan {
    AllAtOnce,
    ShortCanary,
    Timed,
    ReadGated,
}

const PLANS: &[ChoiceOption<BuiltInPlan>] = &[
    ChoiceOption { value: BuiltInPlan::AllAtOnce, word: "all-at-once", label: "all at once" },
    ChoiceOption { value: BuiltInPlan::ShortCanary, word: "short-canary", label: "short canary" },
    ChoiceOption { value: BuiltInPlan::Timed, word: "by-the-clock", label: "timed stages" },
    ChoiceOption { value: BuiltInPlan::ReadGated, word: "by-reads", label: "read-gated stages" },
];

/// The faults that a change can have in the lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FaultType {
    None,
    Crash,
    Leak,
    Regional,
    Errors,
}

const FAULTS: &[ChoiceOption<FaultType>] = &[
    ChoiceOption { value: FaultType::None, word: "none", label: "none" },
    ChoiceOption { value: FaultType::Crash, word: "crash", label: "crash" },
    ChoiceOption { value: FaultType::Leak, word: "leak", label: "leak" },
    ChoiceOption { value: FaultType::Regional, word: "region", label: "regional fault" },
    ChoiceOption { value: FaultType::Errors, word: "errors", label: "request errors" },
];

pub(crate) const PLAN: ChoiceKnob<BuiltInPlan> = ChoiceKnob {
    name: "plan",
    label: "Plan",
    kind: KnobKind::Setting,
    options: PLANS,
    default: BuiltInPlan::ShortCanary,
    help: "“All at once” has no stages. “Short canary” runs the first stage for ten minutes, then updates every \
           machine. “Timed stages” runs each stage for the bake time. “Read-gated stages” also uses finer-grained \
           metrics and waits until the changed rows have been read. The three staged plans compare the updated \
           machines' error rate with the control group's, and activate the kill switch if many updated machines are \
           down.",
    phrase: "the plan is {}",
    special_phrases: &[],
};

pub(crate) const FAULT: ChoiceKnob<FaultType> = ChoiceKnob {
    name: "fault",
    label: "Fault",
    kind: KnobKind::Setting,
    options: FAULTS,
    default: FaultType::Leak,
    help: "What is wrong with the change. A crash puts machines into a crash loop. With a leak, the error rate ramps \
           up over half an hour. A regional fault makes 5% of requests fail in the smallest region. “Request errors” \
           makes a fixed share of requests fail.",
    phrase: "the fault is {}",
    special_phrases: &[
        (FaultType::None, "the change is good"),
        (FaultType::Crash, "the change crashes machines"),
        (FaultType::Leak, "the change causes a leak"),
        (FaultType::Regional, "the change causes errors in the smallest region"),
        (FaultType::Errors, "the change causes request errors"),
    ],
};

pub(crate) const COMPARED_WITH: ChoiceKnob<BuiltInPlan> = ChoiceKnob {
    name: "against",
    label: "Compared with",
    kind: KnobKind::Setting,
    options: PLANS,
    default: BuiltInPlan::Timed,
    help: "The plan to compare with. It rolls out the same change to the same fleet.",
    phrase: "it is compared with {}",
    special_phrases: &[],
};

pub(crate) const BAKE_TIME: NumberKnob = NumberKnob {
    name: "bake",
    label: "Bake time",
    unit: "h",
    range: 0.0..=24.0,
    step: 0.25,
    default: 4.0,
    help: "How long each stage lasts, with timed stages and read-gated stages.",
    phrase: "each stage lasts {}",
    special_phrases: &[(0.0, "there is no bake time")],
    ..NumberKnob::SETTING
};

pub(crate) const FIRST_STAGE: NumberKnob = NumberKnob {
    name: "first",
    label: "First stage",
    unit: "%",
    range: 0.1..=50.0,
    step: 0.1,
    default: 1.0,
    help: "Share of the fleet that gets the change first.",
    phrase: "the first stage is {} of the fleet",
    ..NumberKnob::SETTING
};

pub(crate) const SECOND_STAGE: NumberKnob = NumberKnob {
    name: "second",
    label: "Second stage",
    unit: "%",
    range: 0.1..=100.0,
    step: 0.1,
    default: 10.0,
    help: "Share of the fleet in the second stage. It is never smaller than the first.",
    phrase: "the second stage is {} of the fleet",
    ..NumberKnob::SETTING
};

pub(crate) const THIRD_STAGE: NumberKnob = NumberKnob {
    name: "third",
    label: "Third stage",
    unit: "%",
    range: 1.0..=100.0,
    step: 1.0,
    default: 50.0,
    help: "Share of the fleet in the third stage. After it, the change goes to every machine.",
    phrase: "the third stage is {} of the fleet",
    ..NumberKnob::SETTING
};

pub(crate) const FAULT_DELAY: NumberKnob = NumberKnob {
    name: "shows_after",
    label: "Fault appears after",
    unit: "h",
    range: 0.0..=48.0,
    step: 0.5,
    default: 3.0,
    help: "How long a machine runs with the rows before it starts to fail. Crashes and regional faults appear as \
           soon as the rows are read.",
    phrase: "the fault appears after {}",
    special_phrases: &[(0.0, "the fault appears immediately")],
    ..NumberKnob::SETTING
};

pub(crate) const FIRST_READ: NumberKnob = NumberKnob {
    name: "read_from",
    label: "Rows are first read after",
    unit: "h",
    range: 0.0..=96.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "at once")],
    help: "Measured from the start of the first stage, for both good and bad rows. Rows have no effect until they \
           are read.",
    phrase: "the rows are first read after {}",
    special_phrases: &[(0.0, "the rows are read immediately")],
    ..NumberKnob::SETTING
};

pub(crate) const FAULT_ERROR_RATE: NumberKnob = NumberKnob {
    name: "fails",
    label: "Error rate from the fault",
    unit: "%",
    range: 0.0..=100.0,
    step: 0.1,
    default: 100.0,
    help: "For request errors and leaks: the share of a machine's requests that eventually fail.",
    phrase: "{} of requests eventually fail",
    special_phrases: &[(0.0, "the fault causes no errors")],
    ..NumberKnob::SETTING
};

pub(crate) const AFFECTED_REGION: NumberKnob = NumberKnob {
    name: "region",
    label: "Affected region",
    range: 0.0..=5.0,
    step: 1.0,
    default: 0.0,
    words: &[(0.0, "all")],
    help: "For request errors. Region 1 is the largest, with 40% of the fleet, and region 5 is the smallest, with 5%.",
    phrase: "only region {n} is affected",
    special_phrases: &[(0.0, "all regions are affected")],
    ..NumberKnob::SETTING
};

pub(crate) const SPIKE_INTERVAL: NumberKnob = NumberKnob {
    name: "spikes",
    label: "Time between error spikes",
    unit: "h",
    range: 0.0..=24.0,
    step: 0.5,
    default: 0.0,
    words: &[(0.0, "never")],
    help: "The mean time between spikes. Each adds 2 percentage points to the error rate of every machine, updated \
           or not, for ten minutes.",
    phrase: "errors spike on all machines every {}",
    special_phrases: &[(0.0, "errors never spike")],
    ..NumberKnob::SETTING
};

pub(crate) const ROLLBACK_MARGIN: NumberKnob = NumberKnob {
    name: "margin",
    label: "Rollback margin",
    unit: "%",
    range: 0.5..=20.0,
    step: 0.5,
    default: 3.0,
    help: "A plan rolls back if, in one check, the updated machines' error rate exceeds the control group's by more \
           than this many percentage points.",
    phrase: "the rollback margin is {}",
    ..NumberKnob::SETTING
};

pub(crate) const RESTART_JITTER: NumberKnob = NumberKnob {
    name: "jitter",
    label: "Restart jitter",
    unit: "%",
    range: 0.0..=100.0,
    step: 5.0,
    default: 0.0,
    words: &[(0.0, "none")],
    help: "How much the restart interval varies at random. At 100%, it can be anything from zero to twice its usual \
           length.",
    phrase: "restart jitter is {}",
    special_phrases: &[(0.0, "restarts have no jitter")],
    ..NumberKnob::SETTING
};

pub(crate) const RESTART_INTERVAL: NumberKnob = NumberKnob {
    name: "period",
    label: "Restart interval",
    unit: "s",
    range: 30.0..=1800.0,
    step: 30.0,
    default: 240.0,
    help: "The time from one start to the next, for a machine that crashes or times out while loading its data.",
    phrase: "the restart interval is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const LOAD_TIMEOUT: NumberKnob = NumberKnob {
    name: "patience",
    label: "Load timeout",
    unit: "s",
    range: 5.0..=120.0,
    step: 5.0,
    default: 20.0,
    help: "How long a starting machine waits for its data before it gives up until its next restart. The store still \
           processes the load.",
    phrase: "the load timeout is {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const STORE_CONCURRENCY: NumberKnob = NumberKnob {
    name: "store",
    label: "Store concurrency",
    range: 1.0..=200.0,
    step: 1.0,
    default: 40.0,
    help: "How many loads the store processes concurrently. Each takes 4 s on average.",
    phrase: "the store processes {} loads concurrently",
    special_phrases: &[(1.0, "the store processes one load at a time")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const ROLLBACK_TIME: NumberKnob = NumberKnob {
    name: "rollback",
    label: "Rollback time",
    unit: "min",
    range: 1.0..=240.0,
    step: 1.0,
    default: 30.0,
    help: "The time from the decision to roll back until every running machine has the old rows.",
    phrase: "a rollback takes {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const ON_CALL_RESPONSE_TIME: NumberKnob = NumberKnob {
    name: "person",
    label: "On-call response time",
    unit: "min",
    range: 1.0..=240.0,
    step: 1.0,
    default: 20.0,
    help: "How long the engineer takes to activate the kill switch after being paged. The engineer does nothing if \
           the change is already gone from every machine.",
    phrase: "the on-call engineer takes {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const PAGING_THRESHOLD: NumberKnob = NumberKnob {
    name: "notices",
    label: "Paging threshold",
    unit: "%",
    range: 0.1..=50.0,
    step: 0.1,
    default: 2.0,
    help: "The on-call engineer is paged when this share of all requests fail because of the change.",
    phrase: "the on-call engineer is paged at {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const KILL_SWITCH_COVERAGE: NumberKnob = NumberKnob {
    name: "switch_works",
    label: "Kill switch coverage",
    unit: "%",
    range: 0.0..=100.0,
    step: 1.0,
    default: 100.0,
    help: "The share of machines on which the kill switch works. The rest need manual repair.",
    phrase: "the kill switch works on {} of the machines",
    special_phrases: &[(0.0, "the kill switch works on no machine")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const REPAIR_RATE: NumberKnob = NumberKnob {
    name: "hands",
    label: "Manual repairs per hour",
    range: 1.0..=1000.0,
    step: 1.0,
    default: 12.0,
    help: "How many machines engineers can repair by hand in an hour.",
    phrase: "engineers repair {n} machines an hour",
    special_phrases: &[(1.0, "engineers repair one machine an hour")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const READS_PER_MACHINE: NumberKnob = NumberKnob {
    name: "reads",
    label: "Reads per machine",
    unit: "per h",
    range: 0.0..=50.0,
    step: 0.01,
    default: 0.5,
    help: "How often a machine reads one of the changed rows, once they are in use.",
    phrase: "a machine reads the rows {n} times an hour",
    special_phrases: &[(0.0, "no machine reads the rows")],
    ..NumberKnob::ASSUMPTION
};

pub(crate) const UNRELATED_RESTART_INTERVAL: NumberKnob = NumberKnob {
    name: "breaks",
    label: "Time between unrelated restarts",
    unit: "h",
    range: 1.0..=720.0,
    step: 1.0,
    default: 720.0,
    help: "The mean time until a machine, updated or not, goes down for an unrelated reason. It recovers after ten \
           minutes.",
    phrase: "each machine has an unrelated restart every {}",
    ..NumberKnob::ASSUMPTION
};

pub(crate) const RUN_LENGTH: NumberKnob = NumberKnob {
    name: "run_lasts",
    label: "Run length",
    unit: "h",
    range: 6.0..=120.0,
    step: 6.0,
    default: 48.0,
    help: "Simulated time.",
    phrase: "the run lasts {}",
    ..NumberKnob::ASSUMPTION
};

/// All knobs, in display order.
pub(crate) static KNOBS: KnobSet = KnobSet::new(&[
    &PLAN,
    &FAULT,
    &COMPARED_WITH,
    &BAKE_TIME,
    &FIRST_STAGE,
    &SECOND_STAGE,
    &THIRD_STAGE,
    &FAULT_DELAY,
    &FIRST_READ,
    &FAULT_ERROR_RATE,
    &AFFECTED_REGION,
    &SPIKE_INTERVAL,
    &ROLLBACK_MARGIN,
    &RESTART_JITTER,
    &RESTART_INTERVAL,
    &LOAD_TIMEOUT,
    &STORE_CONCURRENCY,
    &ROLLBACK_TIME,
    &ON_CALL_RESPONSE_TIME,
    &PAGING_THRESHOLD,
    &KILL_SWITCH_COVERAGE,
    &REPAIR_RATE,
    &READS_PER_MACHINE,
    &UNRELATED_RESTART_INTERVAL,
    &RUN_LENGTH,
]);
