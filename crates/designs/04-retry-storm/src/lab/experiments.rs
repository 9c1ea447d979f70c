//! Reproduces published results in simulation. The ledger calls these in the same way as closed-form models.

use crate::lab::contention::CONTENTION;
use crate::model::rules::RetryUpTo;
use crate::model::system::{Slowdown, System, SystemRun};
use design_kit::lab::SEED;
use judge::percent;
use models::{Input, Model, exactly, input, output};
use sim::{Time, secs};

/// The experiments of this design.
pub static ALL: &[Model] = &[BRONSON, BRONSON_THRESHOLD, CONTENTION];

/// When the outage in the published example starts.
const OUTAGE_FROM: Time = secs(20);
/// How long a run continues after the outage. This is enough to drain any backlog that can drain.
const AFTER: Time = secs(1_200);
/// The length of the measurement period at the end of a run.
const MEASURED: Time = secs(120);

/// Simulates an outage, and returns the attempt rate and the goodput at the end of the run.
fn outage(load: f64, capacity: f64, tries: u32, outage_s: f64, retries_per_s: f64) -> [f64; 2] {
    let lasting = Time::from_ms_f64(outage_s * 1_000.0);
    let end = OUTAGE_FROM + lasting + AFTER;
    let workers = 30;
    let system = System {
        // With one process, its retry budget applies to the whole system.
        processes: 1,
        rate: load,
        workers,
        service_time: Time::from_ms_f64(1_000.0 * workers as f64 / capacity),
        slowdown: (outage_s > 0.0).then_some(Slowdown { from: OUTAGE_FROM, lasting, speed: 0.0 }),
        end,
        ..System::default()
    };
    let budget = percent(100.0 * retries_per_s / load);
    let policy = RetryUpTo { budget, ..RetryUpTo::without_backoff(tries) };
    let run = SystemRun::new(&system, &mut || Box::new(policy), SEED).finish();
    let last = run.totals().span(end - MEASURED, end);
    [last.attempts(), last.goodput].map(|count| count as f64 / MEASURED.as_secs())
}

const CAPACITY: Input = input("capacity", "Capacity", "per s", (50.0, 300.0, 600.0), false);
const ATTEMPTS: Input = input(
    "tries",
    "Attempts per request, including the first",
    "",
    (1.0, 2.0, 6.0),
    true,
);

/// Bronson et al., *Metastable Failures in Distributed Systems*, HotOS 2021, section 2.1: load and goodput long after
/// an outage.
pub const BRONSON: Model = Model {
    id: "retry_storm.bronson",
    title: "Load and goodput, 20 minutes after an outage",
    tex: "",
    source: "bronson2021",
    inputs: &[
        input("load", "Request rate", "per s", (20.0, 280.0, 600.0), false),
        CAPACITY,
        ATTEMPTS,
        input("outage", "Outage duration", "s", (0.0, 10.0, 60.0), false),
        input(
            "retry_limit",
            "Retry budget (unlimited if at least the request rate)",
            "per s",
            (0.0, 600.0, 600.0),
            false,
        ),
    ],
    outputs: &[
        output("tries", "Attempt rate", "per s", 0),
        output("useful", "Goodput", "per s", 0),
    ],
    run: |values| {
        let [load, capacity, tries, outage_s, limit] = exactly(values)?;
        Ok(outage(load, capacity, tries as u32, outage_s, limit).into())
    },
};

/// For the same example, the highest load at which the system recovers by itself, found by bisection.
pub const BRONSON_THRESHOLD: Model = Model {
    id: "retry_storm.bronson_threshold",
    title: "The highest load at which a system recovers from an outage",
    tex: "",
    source: "bronson2021",
    inputs: &[
        CAPACITY,
        ATTEMPTS,
        input("outage", "Outage duration", "s", (1.0, 10.0, 60.0), false),
    ],
    outputs: &[output("load", "Highest load that recovers", "per s", 0)],
    run: |values| {
        let [capacity, tries, outage_s] = exactly(values)?;
        let (mut recovers, mut stays_down) = (0.2 * capacity / tries, capacity);
        while stays_down - recovers > 0.005 * capacity {
            let load = 0.5 * (recovers + stays_down);
            let [_, useful] = outage(load, capacity, tries as u32, outage_s, load);
            if useful > 0.5 * load {
                recovers = load
            } else {
                stays_down = load
            }
        }
        Ok(vec![recovers])
    },
};
