//! The model agrees with the brief and with the calculate step's formula.

use designs::llm_serving::DESIGN;
use designs::llm_serving::calculate::ReplicaSeconds;
use designs::llm_serving::internal::{calculated_capacity, setup_from_knobs, simulated_capacity};
use designs::llm_serving::lab::LAB;
use designs::llm_serving::rules::{ALLOWED_IMBALANCE, Routing};
use designs::llm_serving::setup::{self, Setup};

#[test]
fn the_defaults_match_the_brief() {
    let fleet = Setup::default();
    assert_eq!(setup_from_knobs(&LAB.knobs.defaults()), fleet);
    for given in DESIGN.manifest().unwrap().given {
        let simulated = match given.key.as_str() {
            "replicas" => fleet.replicas as f64,
            "price" => setup::REPLICA_PRICE,
            "kv_cache" => fleet.kv_tokens as f64,
            "prefill" => fleet.prefill_rate,
            "weights" => setup::WEIGHTS_READ.as_ms(),
            "context" => setup::CONTEXT_READ.as_ns() as f64,
            "rate" => fleet.rate,
            "tenants" => fleet.tenants as f64,
            "prefix" => fleet.prefix_tokens as f64,
            "question" => setup::QUESTION_TOKENS as f64,
            "output" => setup::OUTPUT_TOKENS as f64,
            "imbalance" => ALLOWED_IMBALANCE.into(),
            "ttft" => setup::TTFT_LIMIT.as_secs(),
            "slo" => 100.0 * setup::SLO,
            "cold_start" => fleet.cold_start.as_secs(),
            key => panic!("{key} is not simulated"),
        };
        assert_eq!(given.value, simulated, "{}", given.key);
    }
}

#[test]
fn the_formula_predicts_the_simulated_capacity() {
    let formula: ReplicaSeconds = |prefill, tokens, step, batch| prefill + tokens * step / batch;
    for (routing, prefill, batch) in [
        (Routing::LEAST_CONNECTIONS, 5_700.0, 40.0),
        (Routing::CACHE_AWARE, 1_200.0, 87.0),
    ] {
        let ratio = simulated_capacity(routing) / calculated_capacity(formula, prefill, batch);
        assert!((0.85..1.05).contains(&ratio), "{routing:?}: {ratio}");
    }
}
