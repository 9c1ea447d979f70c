//! Benchmarks the calculators, which run on every slider movement and many times in the ledger.
//!
//! `cargo bench -p models` calls each model with its defaults and with each input at its limits, where sums and
//! searches are slowest. It prints the slowest calls in microseconds and relative to Little's law, the cheapest model.

use models::{MODELS, Model, find};
use std::hint::black_box;
use std::time::{Duration, Instant};

/// How many of the slowest are printed.
const SHOWN: usize = 8;

/// The defaults, each input at its minimum and maximum in turn, and all inputs at each limit.
fn settings(model: &Model) -> Vec<Vec<f64>> {
    let defaults: Vec<f64> = model.inputs.iter().map(|i| i.default).collect();
    let mut all = vec![defaults.clone()];
    for (i, input) in model.inputs.iter().enumerate() {
        for end in [input.min, input.max] {
            let mut values = defaults.clone();
            values[i] = end;
            all.push(values);
        }
    }
    all.push(model.inputs.iter().map(|i| i.min).collect());
    all.push(model.inputs.iter().map(|i| i.max).collect());
    all
}

/// Nanoseconds per call. Takes the best of several rounds, because interference only adds time.
fn cost(model: &Model, values: &[f64], round: Duration) -> f64 {
    let mut calls = 1_u32;
    let mut best = f64::MAX;
    let mut rounds = 0;
    while rounds < 5 {
        let begun = Instant::now();
        (0..calls).for_each(|_| _ = black_box(model.call(black_box(values))));
        let took = begun.elapsed();
        if took < round && calls < u32::MAX / 2 {
            calls *= 2;
            continue;
        }
        best = best.min(took.as_secs_f64() * 1e9 / f64::from(calls));
        rounds += 1;
    }
    best
}

fn main() {
    // Cargo passes `--bench` only under `cargo bench`; `cargo test --benches` gets a smoke test.
    let measuring = std::env::args().any(|flag| flag == "--bench");
    let round = if measuring {
        Duration::from_micros(500)
    } else {
        Duration::ZERO
    };
    let plainest = find("queueing.littles_law").expect("Little's law");
    let mut slowest: Vec<(f64, &Model, Vec<f64>)> = Vec::new();
    let mut all = 0.0;
    for model in MODELS {
        let costs = settings(model)
            .into_iter()
            .map(|values| (cost(model, &values, round), values));
        let (most, values) = costs.max_by(|a, b| a.0.total_cmp(&b.0)).expect("the defaults at least");
        all += cost(model, &settings(model)[0], round);
        slowest.push((most, model, values));
    }
    slowest.sort_by(|a, b| b.0.total_cmp(&a.0));
    let unit = cost(plainest, &settings(plainest)[0], round);
    println!(
        "{} models once each, as they open: {:.1} µs, {:.0} × Little's law",
        MODELS.len(),
        all / 1e3,
        all / unit
    );
    println!("the slowest calls at any end of their inputs:");
    for (most, model, values) in slowest.iter().take(SHOWN) {
        println!(
            "{:<32} {:>9.1} µs {:>8.0} ×   {values:?}",
            model.id,
            most / 1e3,
            most / unit
        );
    }
}
