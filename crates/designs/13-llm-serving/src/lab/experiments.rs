//! Recomputes published results for the ledger.

use crate::lab::facts::{RUNS, capacity_of};
use crate::model::policy::{Action, Policy, Replica};
use crate::model::rules::Routing;
use crate::model::setup::{Calibration, Setup};
use crate::model::system::{FleetRun, Totals, simulate};
use design_kit::lab::SEED;
use models::{Input, Model, exactly, input, output};
use sim::{Time, secs};

/// The experiments of this design.
pub(crate) static ALL: &[Model] = &[KV_CAPACITY, BENCHMARK_STAGE, FITTED_STAGE, FITTED_CAPACITY];

const KV_CAPACITY: Model = Model {
    id: "llm_serving.kv_capacity",
    title: "Tokens that fit in a replica's KV cache",
    tex: "",
    source: "kwon2023",
    inputs: &[
        input(
            "memory",
            "GPU memory that the engine may use",
            "GB",
            (1.0, 144.0, 1e4),
            false,
        ),
        input("weights", "Size of the weights", "GB", (0.0, 65.6, 1e4), false),
        input("layers", "Layers", "", (1.0, 64.0, 1e3), true),
        input(
            "width",
            "Numbers in one layer's key for one token",
            "",
            (1.0, 1_024.0, 1e5),
            true,
        ),
    ],
    outputs: &[output("tokens", "Tokens", "", 0)],
    run: |values| {
        let [memory, weights, layers, width] = exactly(values)?;
        // Each layer stores a key and a value, at two bytes per number.
        Ok(vec![1e9 * (memory - weights).max(0.0) / (4.0 * layers * width)])
    },
};

const RATE: Input = input("rate", "Request rate", "per s", (1.0, 20.0, 60.0), false);
const DURATION: Input = input("duration", "Length of the stage", "s", (10.0, 38.0, 120.0), false);
// These two ranges keep the fleet's capacity within the range that `capacity_of` searches.
const STEP: Input = input("step", "Fixed time per step (fitted)", "ms", (9.8, 20.0, 25.0), false);
const PREFILL: Input = input("prefill", "Prefill rate (fitted)", "per s", (9e3, 11e3, 16e3), false);

/// One burst of traffic. Before it, light traffic warms the caches and leaves no backlog.
fn stage(rate: f64, seconds: f64) -> Setup {
    let window = Time::from_ms_f64(1e3 * seconds);
    Setup { rate, window, warm_up: secs(900), warm_up_rate: Some(1.0), ..Setup::default() }
}

/// The policies that are closest to the benchmark's load-based and precise schedulers.
const COMPARED: [Routing; 2] = [Routing::LEAST_CONNECTIONS, Routing::CACHE_AWARE];

fn stage_results(run: impl Fn(Routing) -> Totals) -> Vec<f64> {
    let [least, cache] = COMPARED.map(run);
    vec![
        least.p90_ttft(),
        cache.p90_ttft(),
        least.token_time_ms(),
        cache.token_time_ms(),
    ]
}

const BENCHMARK_STAGE: Model = Model {
    id: "llm_serving.benchmark_stage",
    title: "One stage of llm-d's routing benchmark, with the brief's speeds",
    tex: "",
    source: "llmd2025report",
    inputs: &[RATE, DURATION],
    outputs: &[
        output("least_p90", "p90 time to first token, load-based routing", "s", 1),
        output("cache_p90", "p90 time to first token, cache-aware routing", "s", 2),
        output("least_token", "Time per output token, load-based routing", "ms", 1),
        output("cache_token", "Time per output token, cache-aware routing", "ms", 1),
    ],
    run: |values| {
        let [rate, duration] = exactly(values)?;
        Ok(stage_results(|routing| simulate(&stage(rate, duration), routing, SEED)))
    },
};

/// A router behind a gateway that limits the requests in flight in the whole fleet.
struct Gateway {
    routing: Routing,
    limit: u32,
}

impl Policy for Gateway {
    fn route(&mut self, tenant: usize, replicas: &[Replica]) -> Action {
        if replicas.iter().map(|replica| replica.in_flight).sum::<u32>() < self.limit {
            self.routing.route(tenant, replicas)
        } else {
            Action::Reject
        }
    }
}

const FITTED_STAGE: Model = Model {
    id: "llm_serving.fitted_stage",
    title: "One stage of llm-d's routing benchmark, with fitted speeds and responses of equal length",
    inputs: &[
        RATE,
        DURATION,
        STEP,
        PREFILL,
        input(
            "limit",
            "Limit on requests in flight (inferred)",
            "",
            (100.0, 1_024.0, 1e4),
            true,
        ),
    ],
    run: |values| {
        let [rate, duration, step, prefill_rate, limit] = exactly(values)?;
        let setup = Setup { prefill_rate, ..stage(rate, duration) };
        let calibration = Calibration { min_step: Time::from_ms_f64(step), output_spread: 0 };
        Ok(stage_results(|routing| {
            let mut totals = Totals::default();
            for seed in SEED..SEED + RUNS {
                let gateway = Box::new(Gateway { routing, limit: limit as u32 });
                totals.merge(&FleetRun::calibrated(&setup, calibration, gateway, seed).finish());
            }
            totals
        }))
    },
    ..BENCHMARK_STAGE
};

const FITTED_CAPACITY: Model = Model {
    id: "llm_serving.fitted_capacity",
    title: "Capacity for the brief's workload, with fitted speeds",
    tex: "",
    source: "llmd2025report",
    inputs: &[STEP, PREFILL],
    outputs: &[
        output("least", "Requests within the SLO, least connections", "per s", 1),
        output("cache", "Requests within the SLO, cache-aware routing", "per s", 1),
    ],
    run: |values| {
        let [step, prefill_rate] = exactly(values)?;
        let fleet = Setup { prefill_rate, ..Setup::default() };
        let calibration = Calibration { min_step: Time::from_ms_f64(step), ..Calibration::BRIEF };
        Ok(COMPARED
            .map(|routing| capacity_of(&fleet, calibration, routing))
            .to_vec())
    },
};
