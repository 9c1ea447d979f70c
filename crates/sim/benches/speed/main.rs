//! Benchmarks the engine against a bare event loop over a binary heap.
//!
//! `cargo bench -p sim` interleaves the implementations over several rounds and prints the median ratio to the bare
//! loop, because ratios of adjacent runs are more stable than timings on a busy machine. The bare loop is a naive
//! baseline, not an upper bound.
//!
//! | scenario | what | one event is |
//! |---|---|---|
//! | ring | 64 nodes pass on 64 tokens, each hop 1 to 2,000 µs | a message received |
//! | queue | M/M/8 queue at 90% load, service 10 ms on average | an arrival or a completion |
//! | gossip | 1,000 nodes ping a peer every 200 ms; 1 ms latency, 1% loss, 100 ms timeout | a message or a timer |
//!
//! `cargo bench -p sim -- pending` varies the number of pending events in the ring. `cargo bench -p sim -- many`
//! reports time and memory for a minute of gossip between 10,000 nodes. `cargo bench -p sim -- ring sim 1000000` runs
//! one scenario on one implementation (`bare`, `sim`, `traced`) at one size (hops, customers or simulated seconds). For
//! instructions per event, which is independent of machine load, run it under callgrind at two sizes and divide the
//! differences:
//!
//! ```text
//! cargo bench -p sim --no-run                # prints the path of the executable, here $speed
//! valgrind --tool=callgrind --callgrind-out-file=/dev/null $speed ring sim 100000
//! valgrind --tool=callgrind --callgrind-out-file=/dev/null $speed ring sim 300000
//! ```

mod bare;
mod ours;

use std::time::Instant;

/// The result of one run.
struct Done {
    /// Model events, excluding internal steps, so the count is comparable between implementations.
    events: u64,
    /// A value that is known from theory.
    check: Check,
}

/// A measured value and its theoretical expectation.
struct Check {
    what: &'static str,
    got: f64,
    want: f64,
    /// Standard error of `got` at this size of run.
    error: f64,
}

impl Check {
    fn good(&self) -> bool {
        (self.got - self.want).abs() < 4.0 * self.error
    }
}

const SCENARIOS: [(&str, u64); 3] = [("ring", 1_500_000), ("queue", 700_000), ("gossip", 60)];
const ENGINES: [&str; 3] = ["bare", "sim", "traced"];

fn run(scenario: &str, engine: &str, size: u64) -> Done {
    match (scenario, engine) {
        ("ring", _) => ring(engine, size, 64),
        ("queue", "bare") => bare::queue(size),
        ("queue", _) => ours::queue(size, engine == "traced"),
        ("gossip", "bare") => bare::gossip(size),
        ("gossip", _) => ours::gossip(size, 1_000, engine == "traced"),
        _ => panic!("no scenario {scenario}; there are ring, queue, gossip"),
    }
}

fn ring(engine: &str, hops: u64, tokens: u64) -> Done {
    match engine {
        "bare" => bare::ring(hops, tokens),
        _ => ours::ring(hops, tokens, engine == "traced"),
    }
}

/// Measures the cost per event as the number of pending events grows.
fn pending() {
    println!("| pending events | bare loop, ns an event | engine, ns an event | speed, × bare |\n|---|---|---|---|");
    for tokens in [128, 1_024, 10_240, 102_400] {
        let hops = 2_000_000 + 20 * tokens;
        let cost = |engine| {
            let begun = Instant::now();
            let done = ring(engine, hops, tokens);
            begun.elapsed().as_secs_f64() * 1e9 / done.events as f64
        };
        let (bare, ours): (Vec<f64>, Vec<f64>) = (0..9).map(|_| (cost("bare"), cost("sim"))).unzip();
        let ratio = median(bare.iter().zip(&ours).map(|(bare, ours)| bare / ours).collect());
        println!("| {tokens} | {:.0} | {:.0} | {ratio:.2} |", median(bare), median(ours));
    }
}

/// Simulates 10,000 gossiping nodes for one minute.
fn many() {
    let begun = Instant::now();
    let done = ours::gossip(60, 10_000, false);
    let took = begun.elapsed().as_secs_f64();
    assert!(
        done.check.good(),
        "the self-check failed: {} {}",
        done.check.what,
        done.check.got
    );
    println!(
        "10,000 nodes, 60 simulated seconds: {} events in {took:.1} s",
        done.events
    );
    // Peak resident memory, on Linux only.
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    println!("largest memory: {}", peak.map_or("not known on this system", str::trim));
}

fn median(mut all: Vec<f64>) -> f64 {
    all.sort_by(f64::total_cmp);
    all[all.len() / 2]
}

fn compare(scenario: &str, size: u64, rounds: usize) {
    let mut speeds = vec![Vec::new(); ENGINES.len()];
    let mut checks = Vec::new();
    for round in 0..rounds {
        for (engine, speeds) in ENGINES.iter().zip(&mut speeds) {
            let begun = Instant::now();
            let done = run(scenario, engine, size);
            speeds.push(done.events as f64 / begun.elapsed().as_secs_f64());
            if round == 0 {
                checks.push(done.check);
            }
        }
    }
    for ((engine, speeds), check) in ENGINES.iter().zip(&speeds_of(&speeds)).zip(&checks) {
        let (speed, ratio) = speeds;
        let verdict = if check.good() { "ok" } else { "WRONG" };
        println!(
            "{scenario:<7} {engine:<7} {:>6.1} M events/s   ratio to bare {ratio:.2}   {}: {:.3}, theory {:.3} ± {:.3} {verdict}",
            speed / 1e6,
            check.what,
            check.got,
            check.want,
            check.error,
        );
    }
    assert!(
        checks.iter().all(Check::good),
        "a self-check failed: the speeds above mean nothing"
    );
}

/// Returns each implementation's median speed and its median per-round ratio to the bare loop.
fn speeds_of(speeds: &[Vec<f64>]) -> Vec<(f64, f64)> {
    let ratios = |of: &[f64]| of.iter().zip(&speeds[0]).map(|(ours, bare)| ours / bare).collect();
    speeds
        .iter()
        .map(|of| (median(of.clone()), median(ratios(of))))
        .collect()
}

fn main() {
    // Cargo passes `--bench` only under `cargo bench`; `cargo test --benches` gets a smoke test.
    let (flags, words): (Vec<String>, Vec<String>) = std::env::args().skip(1).partition(|word| word.starts_with("--"));
    let measuring = flags.iter().any(|flag| flag == "--bench");
    match words.as_slice() {
        [scenario, engine, size] => {
            assert!(
                ENGINES.contains(&engine.as_str()),
                "no engine {engine}; there are bare, sim, traced"
            );
            let size = size.parse().expect("a whole number as the size");
            let done = run(scenario, engine, size);
            println!(
                "{scenario} {engine} {size}: {} events, {} {:.3}",
                done.events, done.check.what, done.check.got
            );
        }
        [what] if what == "pending" => pending(),
        [what] if what == "many" => many(),
        [] => {
            for (scenario, size) in SCENARIOS {
                let (size, rounds) = if measuring { (size, 15) } else { (size / 20, 1) };
                compare(scenario, size, rounds);
            }
        }
        _ => panic!("give nothing, or one of: pending; many; scenario engine size"),
    }
}
