//! Screening of parameters before the sensitivity analysis.

use std::sync::atomic::{AtomicUsize, Ordering};
use system_analyser::System;
use system_analyser::executor::Executor;
use system_analyser::parameters::Tunable;
use system_analyser::screening::screen;

#[test]
fn screening_keeps_the_parameters_that_matter_and_needs_few_trials() {
    let system = system_analyser::read(include_str!("../twenty.toml")).unwrap();
    let (all, trials) = (system.parameters(), AtomicUsize::new(0));
    let holds = |varied: &System| {
        trials.fetch_add(1, Ordering::Relaxed);
        let d3 = varied
            .components
            .iter()
            .find(|component| component.name == "d3")
            .unwrap();
        let call = varied
            .calls
            .iter()
            .find(|call| varied.key_of(call) == "call.edge.s1")
            .unwrap();
        d3.concurrency > 8.0 && call.timeout < 1.0
    };
    let kept = Executor::run_locally(async |executor| screen(executor, &system, all.clone(), true, holds).await);
    let keys: Vec<&str> = kept.iter().map(|parameter| parameter.key.as_str()).collect();
    assert!(keys.contains(&"component.d3.concurrency") && keys.contains(&"call.edge.s1.timeout"));
    assert!(kept.len() + trials.into_inner() < all.len() / 3, "{keys:?}");
}
