//! Tests of `drills` and `drill-kit`.

mod answers;
mod catalogue;
mod command;
mod idle;
mod numbers;
mod released;
mod repairs;
mod responses;
mod scenarios;

use drills::{Drill, Files};
use std::path::{Path, PathBuf};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn files(number: &str) -> Files {
    Files::read(&root(), number).unwrap()
}

/// The solution's diagnosis, with these changes.
fn answer(drill: &Drill, changes: &[&str]) -> String {
    let drills::Diagnosis { cause, evidence, .. } = &drill.spec.diagnosis;
    format!(
        "cause = {cause:?}\nevidence = {:?}\nchanges = {}",
        evidence[0],
        serde_json::json!(changes)
    )
}

fn drill(number: &str) -> Drill {
    Drill::parse(&files(number)).unwrap()
}

/// A drill that simulates a smaller system, for tests that don't depend on its exact measurements.
fn scaled_down(number: &str) -> Drill {
    let mut drill = drill(number);
    drill.spec.run.calls /= 10.0;
    drill
}
