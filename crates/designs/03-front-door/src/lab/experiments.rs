//! Simulations of published results, which the ledger recomputes.

use crate::model::rules::PowerOfChoices;
use crate::model::system::{System, SystemRun};
use design_kit::lab::SEED;
use models::{Model, exactly, input, output};
use sim::{Stream, Time, ms, secs};

/// The experiments of this design.
pub static ALL: &[Model] = &[CHOICES, SUBSETS, HASHED];

/// Mean latency, in mean service times, when each request joins the shortest of `choices` randomly sampled queues.
fn mean_time(servers: u32, load: f64, choices: u32) -> f64 {
    let measured_period = (secs(200), secs(600));
    let system = System {
        servers,
        workers: 1,
        service_time: ms(100),
        load,
        network: Time::ZERO,
        timeout: secs(10_000),
        refresh: secs(1_000),
        measured_period,
        end: measured_period.1,
        ..System::default()
    };
    let run = SystemRun::new(&system, &mut || Box::new(PowerOfChoices { choices }), SEED);
    run.finish().totals().latencies.mean().as_ms() / 100.0
}

/// Mitzenmacher, 2001: the mean time with one choice and with several, simulated.
pub const CHOICES: Model = Model {
    id: "front_door.choices",
    title: "Simulated mean latency with one random choice and with several",
    tex: "",
    source: "mitzenmacher2001",
    inputs: &[
        input(
            "servers",
            "Number of single-server queues",
            "",
            (2.0, 100.0, 500.0),
            true,
        ),
        input("load", "Utilisation", "%", (5.0, 90.0, 98.0), false),
        input("choices", "Queues sampled per request", "", (1.0, 2.0, 10.0), true),
    ],
    outputs: &[
        output(
            "one",
            "Mean latency with one choice, relative to the service time",
            "×",
            2,
        ),
        output(
            "several",
            "Mean latency with several choices, relative to the service time",
            "×",
            2,
        ),
    ],
    run: |values| {
        let [servers, load, choices] = exactly(values)?;
        let time = |d: u32| mean_time(servers as u32, load / 100.0, d);
        Ok(vec![time(1), time(choices as u32)])
    },
};

/// The fewest and the most connections to any backend, relative to the mean and averaged over runs, when each client
/// connects to a random `share` of the backends.
fn random_subsets(clients: u32, backends: u32, share: f64, runs: u64) -> [f64; 2] {
    let drawn = (f64::from(backends) * share).round() as usize;
    let mean = f64::from(clients) * drawn as f64 / f64::from(backends);
    let mut sums = [0.0; 2];
    for run in 0..runs {
        let mut random = Stream::new(SEED, run);
        let mut connections = vec![0_u32; backends as usize];
        let mut order: Vec<usize> = (0..backends as usize).collect();
        for _ in 0..clients {
            // A partial Fisher–Yates shuffle.
            for i in 0..drawn {
                let j = random.below(i as u64, order.len() as u64) as usize;
                order.swap(i, j);
                connections[order[i]] += 1;
            }
        }
        let least = connections.iter().min().copied().unwrap_or(0);
        let most = connections.iter().max().copied().unwrap_or(0);
        sums[0] += f64::from(least) / mean;
        sums[1] += f64::from(most) / mean;
    }
    sums.map(|s| s / runs.max(1) as f64)
}

/// *Site Reliability Engineering*, chapter 20: connections of the least and the most loaded backend with random
/// subsets.
pub const SUBSETS: Model = Model {
    id: "front_door.subsets",
    title: "Connections per backend when each client picks a random subset",
    tex: "",
    source: "forerocuervo2016",
    inputs: &[
        input("clients", "Clients", "", (1.0, 300.0, 2_000.0), true),
        input("backends", "Backends", "", (1.0, 300.0, 2_000.0), true),
        input(
            "subset",
            "Subset size, as a percentage of all backends",
            "%",
            (1.0, 30.0, 100.0),
            false,
        ),
        input("runs", "Runs to average over", "", (1.0, 50.0, 500.0), true),
    ],
    outputs: &[
        output("least", "Least loaded backend, as a percentage of the mean", "%", 0),
        output("most", "Most loaded backend, as a percentage of the mean", "%", 0),
    ],
    run: |values| {
        let [clients, backends, subset, runs] = exactly(values)?;
        let ends = random_subsets(clients as u32, backends as u32, subset / 100.0, runs as u64);
        Ok(ends.map(|share| 100.0 * share).into())
    },
};

/// How far the largest backend's share exceeds the mean, averaged over runs, when each table entry goes to a random
/// backend, as with rendezvous hashing.
fn hashed_table(backends: u32, entries: u32, runs: u64) -> f64 {
    let mut sum = 0.0;
    for run in 0..runs {
        let mut random = Stream::new(SEED, run);
        let mut share = vec![0_u32; backends as usize];
        for _ in 0..entries {
            share[random.below(0, backends.into()) as usize] += 1;
        }
        let most = share.iter().max().copied().unwrap_or(0);
        sum += f64::from(most) * f64::from(backends) / f64::from(entries) - 1.0;
    }
    sum / runs.max(1) as f64
}

/// *Maglev*, section 5.3: the busiest backend's excess over the mean when table entries are hashed independently.
pub const HASHED: Model = Model {
    id: "front_door.hashed_table",
    title: "Headroom needed by the busiest backend when table entries are hashed independently",
    tex: "",
    source: "eisenbud2016",
    inputs: &[
        input("backends", "Backends", "", (2.0, 1_000.0, 10_000.0), true),
        input(
            "entries",
            "Lookup table entries",
            "",
            (2.0, 65_537.0, 1_000_000.0),
            true,
        ),
        input("runs", "Runs to average over", "", (1.0, 20.0, 100.0), true),
    ],
    outputs: &[output("over", "Busiest backend's excess over the mean", "%", 1)],
    run: |values| {
        let [backends, entries, runs] = exactly(values)?;
        Ok(vec![100.0 * hashed_table(backends as u32, entries as u32, runs as u64)])
    },
};
