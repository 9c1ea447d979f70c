//! Runs and measures a learner's choice, and defines the objectives that tests can set limits on.

mod feedback;

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{HIT_RATE, IMAGES, MACHINES_DOWN, PODS, REQUEST_RATE};
use crate::lab::settings_for;
use crate::model::sizing::{Choice, designs_in_brief};
use crate::model::system::{Pod, Totals, run_once, simulated};
use design_kit::comparison::{ReportedPhase, SideNames};
use design_kit::divergence::Series;
use design_kit::experiment::{Experiment, ScenarioSpec};
use design_kit::format::percentage;
use design_kit::replay::{Replay, sentence};
use design_kit::trial::{Metric, Objective};
use design_kit::units::Dollars;
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::trial::Unfit;
use judge::{Bound, Percent};
use sim::Time;

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Totals>;

/// The simulated pod, with the learner's choice.
pub(crate) fn pod(e: &Evidence) -> &Pod {
    &e.scenario.system
}

/// The pod's price, including its share of the software.
pub(crate) fn price(e: &Evidence) -> Dollars {
    pod(e).world.price(&pod(e).choice)
}

/// Whether any machine is down.
pub(crate) fn is_bad_hour(e: &Evidence) -> bool {
    pod(e).machines_down > 0
}

/// The p99 read latency, which is unbounded if more than 1% of reads fail.
fn reads_p99(e: &Evidence) -> Time {
    if e.readable() < 0.99 {
        NEVER
    } else {
        e.latencies.quantile(0.99)
    }
}

/// The latency of a read that never completes.
const NEVER: Time = Time::MAX;

impl Experiment for Totals {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 3;
    const MAX_RUNS: u64 = 96;
    type System = Pod;
    type Answer = Choice;
    type Trial = Trial;

    fn configure(pod: Pod, choice: &dyn Fn() -> Choice) -> Pod {
        let choice = choice();
        Pod { choice: Choice { copies: choice.copies.min(16), ..choice }, ..pod }
    }

    fn run(pod: &Pod, _: &dyn Fn() -> Choice, seed: u64) -> Totals {
        run_once(pod, seed)
    }

    /// Compares the choice with the brief's files design on the same number of machines, with as many of its replicas
    /// as fit.
    fn replay(scenario: &ScenarioSpec<Pod>, _: &dyn Fn() -> Choice, seed: u64) -> Replay {
        let reported = ReportedPhase {
            phase: scenario.system.phases.len() - 1,
            when: sentence(scenario.description),
            caption: format!(
                "Reads that arrived during the measured period, {}",
                scenario.description
            ),
        };
        let yours = simulated(&scenario.system);
        let mut baseline = Choice { machines: yours.choice.machines, ..designs_in_brief()[0] };
        while baseline.copies > 1 && yours.world.replica_share_stored(&baseline) < 1.0 {
            baseline.copies -= 1;
        }
        let sides = [(BASELINE, Pod { choice: baseline, ..yours.clone() }), (YOURS, yours)];
        Pair::new(sides, reported, seed).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        let Pod { world, choice, machines_down, .. } = pod(e);
        settings_for(choice)
            .set(&MACHINES_DOWN, f64::from(*machines_down))
            .set(&IMAGES, world.images / 1e6)
            .set(&REQUEST_RATE, world.requests)
            .set(&HIT_RATE, world.hit_rate.0)
            .set(&PODS, world.pods)
            .into_replay_lab(
                "The lab shows both layouts with your machines and memory, and drops the hit rate for 20 s.",
            )
    }

    fn summary(e: &Evidence) -> String {
        feedback::summary(e)
    }

    fn series(e: &Evidence) -> Vec<Series> {
        feedback::series(e)
    }

    fn invalid_output(e: &Evidence) -> Option<Unfit> {
        let Choice { machines, copies, memory, .. } = pod(e).choice;
        let (observed, wanted, ask) = if machines == 0 || copies == 0 {
            (
                format!("machines: {machines} and copies: {copies}"),
                "a store needs at least one machine and at least one replica of each photo",
                "how many machines should store each photo?",
            )
        } else if copies > machines {
            (
                format!("more replicas than machines (machines: {machines})"),
                "each replica of a photo must be on a different machine",
                "what would a second replica on the same machine protect against?",
            )
        } else if !(memory.0.is_finite() && memory.0 >= 0.0) {
            (
                format!("memory: {} GB", memory.as_gb()),
                "memory must be a finite size of at least 0 GB",
                "how much metadata does each machine have to hold?",
            )
        } else {
            return None;
        };
        Some(Unfit { observed: format!("{observed} {}", e.scenario.description), wanted, ask })
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        feedback::question(e, unmet)
    }
}

const BASELINE: SideNames = SideNames {
    key: "table",
    legend: "files, 48 GB",
    label: "files with 48 GB",
    subject: "a pod of the same size with files and 48 GB per machine",
};
const YOURS: SideNames = SideNames { key: "yours", legend: "yours", label: "your choice", subject: "your choice" };

/// Formats a latency in milliseconds, for a verdict.
pub fn time(t: Time) -> String {
    if t == NEVER {
        return "unbounded".into();
    }
    let digits = usize::from(t < sim::ms(10));
    format!("{:.digits$} ms", t.as_ms())
}

pub(crate) static PRICE: Metric<Totals, Dollars> = Metric {
    objective: Objective {
        key: "price",
        axis: Axis::Cost,
        name: "price",
        success_share: false,
        ask: "how many disks do space, reads and memory each require, and where have you bought more than you need?",
    },
    measure: price,
    to_number: |value| value.0,
    unit: "$",
    format: |value, _| value.to_string(),
    phrase: "total price",
};

pub(crate) static READABLE: Metric<Totals, Percent> = Metric {
    objective: Objective {
        key: "readable",
        axis: Axis::Failure,
        name: "readable photos",
        success_share: true,
        ask: "is there space for every photo, and which machine serves a photo when one that stores it is down?",
    },
    measure: |e| Percent::of(e.readable()),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of reads succeeded",
};

pub(crate) static PHOTOS_LEFT: Metric<Totals, Percent> = Metric {
    objective: Objective {
        key: "photos_left",
        axis: Axis::Failure,
        name: "surviving photos",
        success_share: true,
        ask: "how many machines store each photo, and is there enough space for all the replicas?",
    },
    measure: |e| Percent::of(pod(e).world.surviving_share(&pod(e).choice, pod(e).machines_down)),
    to_number: |value| value.0,
    unit: "%",
    format: |value, _| percentage(value),
    phrase: "of photos survived",
};

pub(crate) static READS_P99: Metric<Totals, Time> = Metric {
    objective: Objective {
        key: "reads_p99",
        axis: Axis::Performance,
        name: "p99 read latency",
        success_share: false,
        ask: "how many disk operations does each read wait for, and what is the disk utilisation?",
    },
    measure: reads_p99,
    to_number: Time::as_ms,
    unit: "ms",
    format: |value, _| time(value),
    phrase: "p99 read latency",
};

/// [`READS_P99`] during a fault, when it counts as behaviour under failure. The two share a key.
static BAD_HOUR_READS_P99: Metric<Totals, Time> = Metric {
    objective: Objective {
        axis: Axis::Failure,
        name: "p99 read latency in the bad hour",
        ask: "in the bad hour, how many reads per second reach the store, and how many disks are left to serve them?",
        ..READS_P99.objective
    },
    ..READS_P99
};

design_kit::define_trial! {
    /// A choice that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Totals);

    /// The price of the pod, including its share of the software.
    fn price(Bound<Dollars>) = PRICE;

    /// The percentage of reads that find a replica on a machine that is up.
    fn readable(Bound<Percent>) = READABLE;

    /// The percentage of photos that still have a replica after machines are lost permanently.
    fn photos_left(Bound<Percent>) = PHOTOS_LEFT;
}

impl Trial {
    /// p99 read latency, measured at the store.
    pub fn reads_p99(self, bound: Bound<Time>) -> Self {
        let metric = if self.satisfies(is_bad_hour) {
            &BAD_HOUR_READS_P99
        } else {
            &READS_P99
        };
        Self(self.0.require(metric, bound))
    }
}
