//! The worksheet's answers, and the published results that the ledger recomputes.

use crate::lab::LAB;
use design_kit::lab::{Fact, worksheet_answers};
use models::{Model, exactly, input, output};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    worksheet_answers(&LAB)
}

/// Little's law, solved for throughput. A row lock is the case with a concurrency of 1.
pub const THROUGHPUT: Model = Model {
    id: "payments.throughput",
    title: "Throughput at a fixed concurrency",
    tex: "",
    source: "dewater2022",
    inputs: &[
        input("concurrency", "Requests in progress", "", (1.0, 50.0, 1e6), true),
        input("duration", "Mean time per request", "ms", (0.1, 100.0, 1e5), false),
    ],
    outputs: &[output("throughput", "Throughput", "per second", 1)],
    run: |values| {
        let [concurrency, duration] = exactly(values)?;
        Ok(vec![concurrency * 1e3 / duration])
    },
};

/// The write capacity that DynamoDB needs to prepare and then commit items of up to 1 KB.
pub const TRANSACTION_WRITES: Model = Model {
    id: "payments.transaction_writes",
    title: "Writes needed for two-phase commit",
    tex: "",
    source: "dynamodbtransactions",
    inputs: &[
        input("rate", "Transactions", "per second", (0.1, 1.0, 1e6), false),
        input("items", "Items per transaction", "", (1.0, 3.0, 100.0), true),
    ],
    outputs: &[output("writes", "Writes", "per second", 0)],
    run: |values| {
        let [rate, items] = exactly(values)?;
        Ok(vec![2.0 * rate * items])
    },
};
