//! Runs and measures a service's configuration in the choose step.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::format::{fraction, percentage};
use crate::lab::knobs::REPAIR;
use crate::model::rules;
use crate::model::system::{Paired, Settings, Setup, StoreFaultKind, StoreRun, zone};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::experiment::{Chosen, Experiment, ScenarioSpec, pool_runs};
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use figures::number;
use judge::replay::Lab;
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::{Latencies, Time, ms};

/// The service that a scenario tests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    /// The shopping baskets.
    Basket,
    /// The price list.
    Prices,
    /// The browsing history.
    History,
}

impl Service {
    /// The size of one replica of its data, in GB.
    pub(crate) fn gigabytes(self) -> f64 {
        match self {
            Service::Basket => 50.0,
            Service::Prices => 20.0,
            Service::History => 500.0,
        }
    }

    /// A configuration that meets all of the service's objectives. Trade-offs are judged relative to it.
    fn reference(self) -> Settings {
        match self {
            Service::Basket => Settings::of(3, 2, 1),
            Service::Prices => Settings::of(3, 1, 3),
            Service::History => Settings::of(2, 1, 1),
        }
    }
}

/// The state of the zones in a scenario.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Condition {
    /// There are no faults.
    SteadyState,
    /// One or more zones are down.
    ZoneOutage,
    /// A zone has recovered from an outage.
    Recovered,
}

/// One service under one condition.
#[derive(Clone, Debug)]
pub struct ServiceSystem {
    /// The service.
    pub service: Service,
    /// The state of the zones.
    pub condition: Condition,
    /// The store, with the configuration under test.
    pub setup: Setup,
    /// Whether all three services have the same configuration.
    pub reused: bool,
}

impl ServiceSystem {
    /// Whether exactly one zone is down.
    pub(crate) fn lacks_one_zone(&self) -> bool {
        let mut faults = self.setup.faults.iter();
        self.condition == Condition::ZoneOutage && faults.all(|fault| fault.kind == StoreFaultKind::ZonesDown(1))
    }

    /// The number of replicas that stay up throughout the run.
    fn replicas_up(&self) -> usize {
        let is_down = |replica| {
            let mut faults = self.setup.faults.iter();
            faults.any(|fault| matches!(fault.kind, StoreFaultKind::ZonesDown(zones) if zone(replica) < zones))
        };
        (0..self.setup.settings.copies)
            .filter(|replica| !is_down(*replica))
            .count()
    }
}

/// The measurements of one or more runs.
pub type Measured = Paired;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Measured>;

/// The configuration under test.
pub(crate) fn settings(e: &Evidence) -> Settings {
    e.scenario.system.setup.settings
}

/// Describes the writes and reads. Failed operations count towards neither latency nor staleness.
pub(crate) fn describe_operations(e: &Evidence) -> String {
    let describe = |what, times: &Latencies, success_rate: f64| {
        if success_rate > 0.0 {
            format!("the p99.9 {what} latency was {}", latency(times.quantile(0.999)))
        } else {
            format!("no {what} completed")
        }
    };
    let mut parts = [
        describe("write", &e.write_times, e.written()),
        describe("read", &e.read_times, e.read_success_rate()),
    ];
    if e.read > 0 {
        parts[1] += &format!(", and {} of reads were stale", fraction(e.stale()));
    }
    let [written, served] = [e.written(), e.read_success_rate()].map(fraction);
    format!(
        "{}; {written} of writes and {served} of reads succeeded",
        parts.join("; ")
    )
}

/// The total size of all replicas, in GB.
fn storage_gb(e: &Evidence) -> f64 {
    f64::from(settings(e).copies) * e.scenario.system.service.gigabytes()
}

/// Runs a setup with each of `runs` seeds and pools the results.
pub(crate) fn pooled(setup: &Setup, runs: u64) -> Paired {
    let run = |seed| StoreRun::new(setup, &rules::always_repair, seed).finish().paired();
    pool_runs(runs, run)
}

/// Formats a latency, with two decimal places below 10 ms and one otherwise.
pub(crate) fn latency(time: Time) -> String {
    format!("{:.*} ms", if time < ms(10) { 2 } else { 1 }, time.as_ms())
}

/// The lab settings for a configuration.
pub(crate) fn lab_arguments(s: &Settings) -> String {
    let Settings { copies, read, write, repair } = s.possible();
    let [copies, read, write] = [copies, read, write].map(|n| n.min(5));
    let repair = REPAIR.option(repair).word;
    format!("copies={copies} read={read} write={write} repair={repair}")
}

impl Experiment for Measured {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../../reached.toml");
    const INITIAL_RUNS: u64 = 4;
    const MAX_RUNS: u64 = 64;
    type System = ServiceSystem;
    type Answer = Chosen<Settings>;
    type Trial = Trial;

    fn configure(system: ServiceSystem, answer: &dyn Fn() -> Chosen<Settings>) -> ServiceSystem {
        let Chosen { settings, reused } = answer();
        let setup = Setup { settings, ..system.setup };
        ServiceSystem { setup, reused, ..system }
    }

    fn run(system: &ServiceSystem, _: &dyn Fn() -> Chosen<Settings>, seed: u64) -> Measured {
        StoreRun::new(&system.setup, &rules::always_repair, seed)
            .finish()
            .paired()
    }

    /// Compares the configuration with overlapping quorums on three replicas.
    fn replay(scenario: &ScenarioSpec<ServiceSystem>, _: &dyn Fn() -> Chosen<Settings>, seed: u64) -> Replay {
        let setup = &scenario.system.setup;
        let yours = Setup { settings: setup.settings.possible(), ..setup.clone() };
        let quorums = Setup { settings: Settings::of(3, 2, 2), ..yours.clone() };
        Pair::new([("your configuration", yours), ("N = 3, R = 2, W = 2", quorums)], seed).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let text = format!("{} {}", lab_arguments(&settings(e)), e.scenario.knobs);
        Lab { knobs: Some(text.trim_end().to_owned()), otherwise: String::new() }
    }

    fn beats_correct_answer(e: &Evidence, met: &Objective) -> bool {
        let (actual, reference) = (settings(e), e.scenario.system.service.reference());
        if *met == WRITE_LATENCY || *met == WRITE_SUCCESS {
            actual.write < reference.write
        } else if *met == READ_LATENCY || *met == READ_SUCCESS {
            actual.read < reference.read
        } else if *met == STORAGE {
            actual.copies < reference.copies
        } else {
            // Fresher than the service requires.
            actual.overlap() && !reference.overlap()
        }
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let chosen @ Settings { copies, read, write, .. } = settings(e);
        (chosen != chosen.possible()).then(|| Unfit {
            observed: format!(
                "you chose N = {copies}, R = {read} and W = {write} {}",
                e.scenario.description
            ),
            wanted: "N must be from 1 to 16, and R and W must each be from 1 to N",
            ask: "how many replicas are there for an operation to wait for?",
        })
    }

    fn summary(e: &Evidence) -> String {
        let (system, Settings { copies, read, write, .. }) = (&e.scenario.system, settings(e));
        let mut quorums = format!("N = {copies}, R = {read} and W = {write}");
        if system.condition == Condition::ZoneOutage {
            quorums += &format!(", and the outage left {} of the replicas up", system.replicas_up());
        }
        format!(
            "this design has {quorums}; {}; the replicas used {} of storage",
            describe_operations(e),
            format_gigabytes(storage_gb(e))
        )
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        let Settings { read, write, .. } = settings(e);
        if (*unmet == READ_LATENCY && read == 1) || (*unmet == WRITE_LATENCY && write == 1) {
            "you already wait for only the fastest replica, so what else determines how slow the fastest one can be?"
        } else {
            unmet.ask
        }
    }

    /// Storage is left out because it reveals N. Latencies are compared at p99, which is far less noisy than p99.9.
    fn series(e: &Evidence) -> Vec<Series> {
        let stale = STALENESS.overall(100.0 * e.stale()).explaining(&["stale_reads"]);
        match e.scenario.system.condition {
            Condition::SteadyState => vec![
                WRITE_P99
                    .overall(e.write_times.quantile(0.99).as_ms())
                    .explaining(&["writes_p999"]),
                READ_P99
                    .overall(e.read_times.quantile(0.99).as_ms())
                    .explaining(&["reads_p999"]),
                stale,
            ],
            Condition::ZoneOutage => vec![
                WRITES.overall(100.0 * e.written()).explaining(&["write_success_rate"]),
                READS
                    .overall(100.0 * e.read_success_rate())
                    .explaining(&["read_success_rate"]),
            ],
            Condition::Recovered => vec![stale],
        }
    }
}

const WRITE_P99: Signal =
    Signal { name: "the p99 write latency", unit: "ms", decimals: 1, worse: Worse::HigherBy(4.0) };
const READ_P99: Signal = Signal { name: "the p99 read latency", unit: "ms", decimals: 2, worse: Worse::HigherBy(0.2) };
const STALENESS: Signal =
    Signal { name: "the share of stale reads", unit: "%", decimals: 1, worse: Worse::HigherBy(0.4) };
const WRITES: Signal = Signal { name: "the write success rate", unit: "%", decimals: 0, worse: Worse::LowerBy(1.0) };
const READS: Signal = Signal { name: "the read success rate", unit: "%", decimals: 0, worse: Worse::LowerBy(1.0) };

fn format_gigabytes(gigabytes: f64) -> String {
    number(gigabytes, 0, "GB")
}

pub(crate) static WRITE_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "writes_p999",
        axis: Axis::Performance,
        name: "p99.9 write latency",
        success_share: false,
        ask: "which acknowledgement completes a write, and how slow is it in the worst 0.1% of cases?",
    },
    measure: |e| e.write_times.quantile(0.999),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| latency(value),
    phrase: "p99.9 write latency",
};

pub(crate) static READ_LATENCY: Metric<Measured, Time> = Metric {
    objective: Objective {
        key: "reads_p999",
        axis: Axis::Performance,
        name: "p99.9 read latency",
        success_share: false,
        ask: "which reply completes a read, and how slow is it in the worst 0.1% of cases?",
    },
    measure: |e| e.read_times.quantile(0.999),
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| latency(value),
    phrase: "p99.9 read latency",
};

pub(crate) static STALE_READS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "stale_reads",
        axis: Axis::Performance,
        name: "stale reads",
        success_share: false,
        ask: "can a read get all of its replies from replicas that the write has not reached yet?",
    },
    measure: |e| Percent::of(e.stale()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of reads were stale",
};

pub(crate) static WRITE_SUCCESS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "write_success_rate",
        axis: Axis::Failure,
        name: "write success rate",
        success_share: true,
        ask: "how many replicas are still up, and how many acknowledgements does a write wait for?",
    },
    measure: |e| Percent::of(e.written()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of writes succeeded",
};

pub(crate) static READ_SUCCESS: Metric<Measured, Percent> = Metric {
    objective: Objective {
        key: "read_success_rate",
        axis: Axis::Failure,
        name: "read success rate",
        success_share: true,
        ask: "how many replicas are still up, and how many replies does a read wait for?",
    },
    measure: |e| Percent::of(e.read_success_rate()),
    to_number: |p| p.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of reads succeeded",
};

pub(crate) static STORAGE: Metric<Measured, f64> = Metric {
    objective: Objective {
        key: "stored_gb",
        axis: Axis::Cost,
        name: "storage",
        success_share: false,
        ask: "which of this service's requirements does each additional replica help you meet?",
    },
    measure: storage_gb,
    to_number: |gb| gb,
    unit: "GB",
    format: |value, _| format_gigabytes(value),
    phrase: "stored",
};

design_kit::define_trial! {
    /// An answer that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Measured);

    /// The p99.9 write latency.
    fn writes_p999(Bound<Time>) = WRITE_LATENCY;

    /// The p99.9 read latency.
    fn reads_p999(Bound<Time>) = READ_LATENCY;

    /// The percentage of reads that miss the preceding successful write.
    fn stale_reads(Bound<Percent>) = STALE_READS;

    /// The percentage of writes that succeed before the timeout.
    fn write_success_rate(Bound<Percent>) = WRITE_SUCCESS;

    /// The percentage of reads that succeed.
    fn read_success_rate(Bound<Percent>) = READ_SUCCESS;

    /// The total storage across all replicas, in GB.
    fn stored_gb(Bound<f64>) = STORAGE;
}
