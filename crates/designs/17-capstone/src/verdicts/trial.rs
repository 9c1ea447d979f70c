//! Runs and measures a learner's choice, and defines the objectives that tests can set limits on.

use crate::FOLDER;
use crate::lab::comparison::{Pair, format_time};
use crate::lab::knobs::{FAULT_DURATION, LOAD};
use crate::lab::settings_for;
use crate::model::sizing::{Choice, Fault, Proposal, as_proposed};
use crate::model::system::{DURING, PartitionRun, Scenario, Slice, Totals};
use design_kit::comparison::{ReportedPhase, SideNames};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::{fraction, percentage};
use design_kit::replay::{Replay, sentence};
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::{Time, secs};

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Totals>;

/// The monthly bill, as a percentage of the bill for B as proposed.
fn relative_bill(e: &Evidence) -> Percent {
    let ([_, b], Scenario { world, choice, .. }) = (as_proposed(), &e.scenario.system);
    Percent::of(world.monthly_bill(choice).0 / world.monthly_bill(&b).0)
}

/// Whether the scenario has a fault.
pub(crate) fn has_fault(e: &Evidence) -> bool {
    e.scenario.system.fault != Fault::Nothing
}

/// The load as a fraction of the surviving machines' capacity during a fault, if the caches stay warm.
pub(crate) fn warm_load(e: &Evidence, fault: Fault) -> f64 {
    let Scenario { world, choice, .. } = &e.scenario.system;
    world.utilisation(&Choice { cache_copies: 2, ..*choice }, fault)
}

/// The peak-load scenario that tests a choice: 30 s without a fault, or two minutes with one.
pub fn test_scenario(choice: Choice, fault: Fault) -> Scenario {
    let seconds = if fault == Fault::Nothing { 30 } else { 120 };
    Scenario::new(choice, fault, seconds)
}

/// Runs a scenario and measures the period of its fault, even if that is [`Fault::Nothing`].
fn run_once(s: &Scenario, seed: u64) -> Totals {
    let run = PartitionRun::new(&simulated(s), seed).finish();
    Totals { seconds: run.slices().to_vec(), ..run.totals().swap_remove(DURING) }
}

/// Runs a scenario with each of `runs` seeds and pools the results.
pub fn pooled(s: &Scenario, runs: u64) -> Totals {
    pool_runs(runs, |seed| run_once(s, seed))
}

/// The fewest partitions to simulate. Fewer would be just as clearly overloaded, and slower to simulate.
const MIN_PARTITIONS: u32 = 16;

/// The scenario with its partition count clamped.
fn simulated(s: &Scenario) -> Scenario {
    let partitions = s.choice.partitions.clamp(MIN_PARTITIONS, 100_000);
    Scenario { choice: Choice { partitions, ..s.choice }, ..*s }
}

impl Experiment for Totals {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 2;
    const MAX_RUNS: u64 = 64;
    type System = Scenario;
    type Answer = Choice;
    type Trial = Trial;

    fn configure(s: Scenario, choice: &dyn Fn() -> Choice) -> Scenario {
        Scenario { choice: choice(), ..s }
    }

    fn run(s: &Scenario, _: &dyn Fn() -> Choice, seed: u64) -> Totals {
        run_once(s, seed)
    }

    /// Compares the choice with the other proposal, as proposed.
    fn replay(scenario: &ScenarioSpec<Scenario>, _: &dyn Fn() -> Choice, seed: u64) -> Replay {
        let description = scenario.description;
        let reported = ReportedPhase {
            phase: DURING,
            when: sentence(description),
            caption: format!("Reads and scans that arrived in the measurement period, {description}"),
        };
        let yours = simulated(&scenario.system);
        let [a, b] = as_proposed();
        let (legend, label, other) = match yours.choice.proposal {
            Proposal::Zones => ("B as proposed", "proposal B as proposed", b),
            Proposal::Regions => ("A as proposed", "proposal A as proposed", a),
        };
        let names = SideNames { key: "table", legend, label, subject: label };
        let sides = [(names, Scenario { choice: other, ..yours }), (YOURS, yours)];
        Pair::new(sides, reported, seed).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        lab(&e.scenario.system)
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let Choice { partitions, cache_copies, .. } = e.scenario.system.choice;
        (partitions == 0 || !(1..=2).contains(&cache_copies)).then(|| Unfit {
            observed: format!(
                "partitions: {partitions}, cache_copies: {cache_copies}, {}",
                e.scenario.description
            ),
            wanted: "you need at least one partition, and one or two cache replicas",
            ask: "how many partitions and cache replicas does the proposal itself use?",
        })
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        if unmet.axis != Axis::Cost && *unmet != VISIBILITY_LAG && warm_load(e, Fault::Nothing) > 1.0 {
            return "how many operations per second does peak load need in normal operation, and how many can your \
                    machines handle?";
        }
        unmet.ask
    }

    fn summary(e: &Evidence) -> String {
        let Scenario { world, choice, .. } = &e.scenario.system;
        let as_simulated = match choice.partitions {
            ..MIN_PARTITIONS => format!(" (simulated with {MIN_PARTITIONS})"),
            _ => String::new(),
        };
        let replicas = if choice.cache_copies == 1 {
            "one cache replica"
        } else {
            "two cache replicas"
        };
        let reads = if e.none_answered() {
            "no reads succeeded".into()
        } else {
            let (rate, p99) = (fraction(e.read_success_rate()), format_time(e.read_latency(0.99)));
            format!("{rate} of reads succeeded, with a p99 latency of {p99}")
        };
        format!(
            "proposal {} with {} partitions{as_simulated} and {replicas} cost {} per month; {reads}; {} of scans were \
             acknowledged; {}{}",
            choice.proposal.letter(),
            choice.partitions,
            world.monthly_bill(choice),
            fraction(e.acknowledged()),
            describe_load(e),
            election_note(e),
        )
    }

    fn series(e: &Evidence) -> Vec<Series> {
        let Scenario { from, until, .. } = e.scenario.system;
        let over_time = |signal: Signal, share: fn(&Slice) -> Option<f64>| {
            signal.over_time((from, until), secs(10), |start, end| {
                let window = Slice::of(&e.seconds[start.as_secs() as usize..end.as_secs() as usize]);
                100.0 * share(&window).unwrap_or(1.0)
            })
        };
        vec![
            over_time(READ_SIGNAL, Slice::read_success_rate).explaining(&["read_success_rate"]),
            over_time(SCAN_SIGNAL, Slice::acknowledged).explaining(&["acknowledged"]),
            LATENCY_SIGNAL
                .overall(e.read_latency(0.99).as_ms())
                .explaining(&["reads_p99"]),
        ]
    }
}

const READ_SIGNAL: Signal =
    Signal { name: "the read success rate", unit: "%", decimals: 1, worse: Worse::LowerBy(3.0) };
const SCAN_SIGNAL: Signal = Signal {
    name: "the share of scans acknowledged",
    unit: "%",
    decimals: 0,
    worse: Worse::LowerBy(25.0),
};
const LATENCY_SIGNAL: Signal =
    Signal { name: "the p99 read latency", unit: "ms", decimals: 0, worse: Worse::HigherBy(50.0) };

/// A sentence on the reads that A loses in a zone outage however many partitions it has. Empty in other cases.
pub(crate) fn election_note(e: &Evidence) -> String {
    let Scenario { world, choice, fault, .. } = &e.scenario.system;
    if (choice.proposal, *fault) != (Proposal::Zones, Fault::Zone) {
        return String::new();
    }
    format!(
        ". During the {:.0} s leader election, a third of the cache misses had no leader and failed",
        world.election_time.as_secs()
    )
}

/// Describes the calculated load in the busiest region, and how much of it is due to lost cache entries.
fn describe_load(e: &Evidence) -> String {
    let Scenario { world, choice, fault, .. } = &e.scenario.system;
    let (load, warm) = (world.utilisation(choice, *fault), warm_load(e, *fault));
    let machines = match choice.proposal {
        Proposal::Zones => "the store",
        Proposal::Regions => "the busiest view",
    };
    if load.is_infinite() {
        "no machines were left".into()
    } else if load > warm {
        let [load, warm] = [load, warm].map(fraction);
        format!("the load on {machines} was up to {load} of capacity, and would have been {warm} with warm caches")
    } else {
        format!("the load on {machines} was {} of capacity", fraction(load))
    }
}

const YOURS: SideNames = SideNames { key: "yours", legend: "yours", label: "your choice", subject: "your choice" };

/// The lab settings that come closest to a scenario. They apply its partitions and cache replicas to both proposals.
pub fn lab(s: &Scenario) -> Lab {
    let seconds = (&FAULT_DURATION, (s.until - s.from).as_secs());
    let partitions = s.choice.partitions.clamp(20, 400);
    let clamped = Choice { partitions, cache_copies: s.choice.cache_copies.clamp(1, 2), ..s.choice };
    settings_for(s.fault, &[seconds, (&LOAD, s.load * 100.0)], &clamped)
        .into_replay_lab("The lab runs both proposals with your partition and cache replica counts.")
}

/// The latency when nothing succeeded, so that a total outage doesn't look fast.
const NEVER: Time = Time::MAX;

fn format_or_unbounded(time: Time) -> String {
    if time == NEVER {
        "unbounded".into()
    } else {
        format_time(time)
    }
}

pub(crate) static BILL: Metric<Totals, Percent> = Metric {
    objective: Objective {
        key: "bill_relative_to_b",
        axis: Axis::Cost,
        name: "monthly bill relative to B's",
        success_share: false,
        ask: "which of the items you control costs the most, and what determines its size?",
    },
    measure: relative_bill,
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of proposal B's original bill was needed",
};

pub(crate) static VISIBILITY_LAG: Metric<Totals, Time> = Metric {
    objective: Objective {
        key: "visibility_lag",
        axis: Axis::Performance,
        name: "p99 visibility lag",
        success_share: false,
        ask: "which steps does a scan go through between the depot's ack and a reader's screen?",
    },
    measure: |e| {
        if e.accepted == 0 || e.visibility_lags.is_empty() {
            NEVER
        } else {
            e.visibility_lags.quantile(0.99)
        }
    },
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format_or_unbounded(value),
    phrase: "p99 visibility lag",
};

pub(crate) static READ_SUCCESS_RATE: Metric<Totals, Percent> = Metric {
    objective: Objective {
        key: "read_success_rate",
        axis: Axis::Failure,
        name: "read success rate",
        success_share: true,
        ask: "which machines take over the failed machines' reads, how soon, and what is in their caches?",
    },
    measure: |e| Percent::of(e.read_success_rate()),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of reads succeeded",
};

pub(crate) static ACKNOWLEDGED: Metric<Totals, Percent> = Metric {
    objective: Objective {
        key: "acknowledged",
        axis: Axis::Failure,
        name: "scans acknowledged",
        success_share: true,
        ask: "where do a depot's scans go during the outage, and can those machines accept them?",
    },
    measure: |e| Percent::of(e.acknowledged()),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of scans were acknowledged",
};

pub(crate) static READS_P99: Metric<Totals, Time> = Metric {
    objective: Objective {
        key: "reads_p99",
        axis: Axis::Performance,
        name: "p99 read latency",
        success_share: false,
        ask: "which reads are the slowest 1%, and what are they waiting for?",
    },
    measure: |e| if e.none_answered() { NEVER } else { e.read_latency(0.99) },
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| format_or_unbounded(value),
    phrase: "p99 read latency",
};

/// [`READS_P99`] during a fault, when it counts as behaviour under failure. The two share a key.
static OUTAGE_READS_P99: Metric<Totals, Time> = Metric {
    objective: Objective {
        axis: Axis::Failure,
        name: "p99 read latency during the outage",
        ask: "which machines survive, and what is their utilisation from reads and scans together?",
        ..READS_P99.objective
    },
    ..READS_P99
};

design_kit::define_trial! {
    /// A choice that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Totals);

    /// The monthly bill, as a percentage of the bill for B as proposed. A limit in dollars would give away a worksheet
    /// answer.
    fn bill_relative_to_b(Bound<Percent>) = BILL;

    /// p99 visibility lag: the time from a scan's acknowledgement until readers can see it.
    fn visibility_lag(Bound<Time>) = VISIBILITY_LAG;

    /// The percentage of reads that succeed.
    fn read_success_rate(Bound<Percent>) = READ_SUCCESS_RATE;

    /// The percentage of scans that are acknowledged.
    fn acknowledged(Bound<Percent>) = ACKNOWLEDGED;
}

impl Trial {
    /// p99 latency of the reads that succeed.
    pub fn reads_p99(self, bound: Bound<Time>) -> Self {
        let metric = if self.satisfies(has_fault) {
            &OUTAGE_READS_P99
        } else {
            &READS_P99
        };
        Self(self.0.require(metric, bound))
    }
}
