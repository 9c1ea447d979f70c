//! Step `calculate`: three formulas that lead from memory to cost, checked against worked examples.

use crate::FOLDER;
use crate::model::setup::{CONTEXT_READ, OUTPUT_TOKENS, REPLICA_PRICE, Setup, WEIGHTS_READ};
use design_kit::formula::{Case, Formula, Mistake, WithCases};
use figures::number;

/// The requests that fit in memory, from `(KV cache tokens, distinct prefixes, prefix tokens, private tokens)`.
pub type BatchSize = fn(u32, u32, u32, u32) -> u32;
/// The replica time that a request uses, from `(prefill seconds, output tokens, step seconds, batch size)`.
pub type ReplicaSeconds = fn(f64, f64, f64, f64) -> f64;
/// Dollars per million output tokens, from `(dollars per hour, replica seconds, output tokens, utilisation)`.
pub type CostPerMillion = fn(f64, f64, f64, f64) -> f64;

static PREFIX_PER_REQUEST: Mistake = Mistake {
    key: "prefix_per_request",
    assumes: "every request needs its own copy of the prefix",
    instead: "requests from the same tenant share one copy on a replica",
    ask: "how much more memory does a tenant's second request need?",
};

static PREFIXES_ARE_FREE: Mistake = Mistake {
    key: "prefixes_are_free",
    assumes: "a cached prefix takes no memory away from the batch",
    instead: "prefixes and running requests use the same KV cache",
    ask: "how much memory is left once the prefixes are stored?",
};

static LATENCY_IS_COST: Mistake = Mistake {
    key: "latency_is_cost",
    assumes: "a request has the replica to itself for as long as it runs",
    instead: "your formula charges the whole of every decode step to one request",
    ask: "how many requests get a token from one step?",
};

static PREFILL_IS_SHARED: Mistake = Mistake {
    key: "prefill_is_shared",
    assumes: "batching makes prefill cheaper too",
    instead: "your formula divides the prefill time by the batch size, but every request needs its own prefill",
    ask: "which part of the work serves the whole batch at once?",
};

static IDLE_IS_FREE: Mistake = Mistake {
    key: "idle_is_free",
    assumes: "you pay only for the capacity that you use",
    instead: "your result is the cost at full capacity, but a replica's hourly price doesn't fall with its traffic",
    ask: "if traffic halves, what happens to the bill and to the number of tokens?",
};

/// Checks `batch_size` against worked examples.
#[track_caller]
pub fn batch_size(f: BatchSize) -> Formula {
    let case = |cache: u32, prefixes: u32, prefix: u32, private: u32| {
        let [cache_text, prefix_text, private_text] = [cache, prefix, private].map(|n| number(n.into(), 0, ""));
        Case {
            description: format!(
                "a cache of {cache_text} tokens, {prefixes} × {prefix_text} for prefixes and {private_text} per request"
            ),
            actual: move || f(cache, prefixes, prefix, private).into(),
            expected: ((cache - prefixes * prefix) / private).into(),
            tolerance: 0.0,
            mistakes: vec![
                ((cache / (prefix + private)).into(), &PREFIX_PER_REQUEST),
                ((cache / private).into(), &PREFIXES_ARE_FREE),
            ],
        }
    };
    Formula::new(
        FOLDER,
        " requests",
        "what is stored once per tenant, and how many whole requests fit in the rest?",
    )
    .cases([
        case(100_000, 5, 4_000, 1_000),
        case(307_000, 19, 6_000, 2_200),
        case(50_000, 1, 500, 2_000),
    ])
    .conclude(move || {
        let [few, many] = [19, 37].map(|prefixes| f(307_000, prefixes, 6_000, 2_200));
        format!("One of the brief's replicas can run {few} requests from 19 tenants, or {many} from 37 tenants.")
    })
}

/// Checks `replica_seconds` against worked examples.
#[track_caller]
pub fn replica_seconds(f: ReplicaSeconds) -> Formula {
    let case = |prefill: f64, tokens: f64, step: f64, batch: f64| Case {
        description: format!("{prefill} s of prefill, {tokens} output tokens, {step} s per step, a batch of {batch}"),
        actual: move || f(prefill, tokens, step, batch),
        expected: prefill + tokens * step / batch,
        tolerance: 1e-6,
        mistakes: vec![
            (prefill + tokens * step, &LATENCY_IS_COST),
            ((prefill + tokens * step) / batch, &PREFILL_IS_SHARED),
        ],
    };
    Formula::new(
        FOLDER,
        " s",
        "which work is done for this request alone, and which does it share?",
    )
    .cases([
        case(0.5, 100.0, 0.02, 10.0),
        case(0.075, 900.0, 0.036, 80.0),
        case(2.0, 50.0, 0.01, 1.0),
    ])
    .conclude(move || {
        let [misses, hits] = [fleet_capacity(f, 7_200.0, 37.0), fleet_capacity(f, 1_200.0, 87.0)];
        format!(
            "The brief's fleet can serve {misses:.1} requests/s if every request misses (batches of 37), and \
                 {hits:.1} if every request hits (batches of 87)."
        )
    })
}

/// The requests/s that the brief's fleet can serve with full batches.
pub(crate) fn fleet_capacity(f: ReplicaSeconds, prefill_tokens: f64, batch: f64) -> f64 {
    /// A whole prompt and half of a response.
    const MEAN_CONTEXT: f64 = 7_700.0;
    let setup = Setup::default();
    let step = WEIGHTS_READ.as_secs() + batch * MEAN_CONTEXT * CONTEXT_READ.as_secs();
    setup.replicas as f64 / f(prefill_tokens / setup.prefill_rate, OUTPUT_TOKENS as f64, step, batch)
}

/// Checks `cost_per_million` against worked examples.
#[track_caller]
pub fn cost_per_million(f: CostPerMillion) -> Formula {
    let case = |price: f64, seconds: f64, tokens: f64, utilisation: f64| {
        let at_capacity = price / 3_600.0 * seconds / tokens * 1e6;
        Case {
            description: format!(
                "${price} per hour, {seconds} s and {tokens} output tokens per request, a utilisation of {utilisation}"
            ),
            actual: move || f(price, seconds, tokens, utilisation),
            expected: at_capacity / utilisation,
            tolerance: 1e-6,
            mistakes: vec![(at_capacity, &IDLE_IS_FREE)],
        }
    };
    Formula::new(
        FOLDER,
        " dollars",
        "how many output tokens does a replica produce in an hour?",
    )
    .cases([
        case(3.6, 1.0, 500.0, 0.5),
        case(4.0, 0.9, 800.0, 1.0),
        case(16.0, 0.2, 200.0, 0.8),
    ])
    .conclude(move || {
        let [full, spare] = [1.0, 0.625].map(|load| f(REPLICA_PRICE, 0.5, OUTPUT_TOKENS as f64, load));
        format!(
            "At 0.5 s per request, a million tokens cost ${full:.2}, or ${spare:.2} with three replicas in eight \
                 as headroom."
        )
    })
}
