//! The coarse model that judges long faults must agree with the simulator on short ones.

use designs::retry_storm::internal::{amplification_in_burst, is_overloaded_after_slowdown};
use designs::retry_storm::percent;
use designs::retry_storm::rules::RetryUpTo;
use designs::retry_storm::system::{Slowdown, System, SystemRun};
use sim::{Time, secs};

/// The fault is 20 s of 90% errors, the shortest burst that is judged. It starts once the policy's counters are full.
const ERROR_PERCENT: u64 = 90;
const FROM: Time = secs(10);
const LASTING: Time = secs(20);
const SEED: u64 = 1;

/// The most attempts per request that the invariants allow at 90% errors.
const LIMIT: f64 = 2.5;

/// The coarse model sees only 800 requests, whose mean number of attempts has a standard error of about 1%. This allows
/// three times that.
const TOLERANCE: f64 = 0.03;

/// Checks that the models agree on the attempts per request during the burst, and returns both values.
fn agreed_amplification(policy: RetryUpTo) -> [f64; 2] {
    let coarse = amplification_in_burst(Box::new(policy), ERROR_PERCENT, FROM, LASTING, SEED);

    let end = FROM + LASTING;
    let failing = ERROR_PERCENT as f64 / 100.0;
    let system = System { failing, error_burst: Some((FROM, end)), end, ..System::default() };
    let run = SystemRun::new(&system, &mut || Box::new(policy), SEED);
    let simulated = run.finish().totals().attempts_per_request(FROM, end);

    assert!(
        (coarse / simulated - 1.0).abs() < TOLERANCE,
        "coarse {coarse}, simulated {simulated}"
    );
    [coarse, simulated]
}

#[test]
fn a_retry_budget_limits_the_load_in_both_models() {
    let values = agreed_amplification(RetryUpTo { budget: percent(20), ..RetryUpTo::without_backoff(4) });
    assert!(values.iter().all(|value| *value <= LIMIT), "{values:?}");
}

#[test]
fn retries_without_a_budget_multiply_the_load_in_both_models() {
    let values = agreed_amplification(RetryUpTo::without_backoff(4));
    assert!(values.iter().all(|value| *value > LIMIT), "{values:?}");
}

/// On how many of five seeds the dependency is still overloaded 20 s after a slowdown, in the coarse model and in the
/// simulator.
fn collapses(policy: RetryUpTo, lost: u64, lasting: Time) -> [usize; 2] {
    const LATER: Time = secs(20);
    let end = FROM + lasting + LATER;
    let slowdown = Slowdown { from: FROM, lasting, speed: 1.0 - lost as f64 / 100.0 };
    let system = System { slowdown: Some(slowdown), end, ..System::default() };

    let coarse = |seed: &u64| is_overloaded_after_slowdown(Box::new(policy), lost, FROM, lasting, LATER, *seed);
    let simulated = |seed: &u64| {
        let run = SystemRun::new(&system, &mut || Box::new(policy), *seed);
        let last_second = run.finish().totals().span(end - secs(1), end);
        2 * last_second.goodput < last_second.completed
    };
    [(0..5).filter(coarse).count(), (0..5).filter(simulated).count()]
}

/// The queue alone stays shorter than the timeout, so the storm starts with attempts that are also slow to process.
#[test]
fn a_mild_slowdown_starts_a_retry_storm_in_both_models() {
    for (lost, lasting) in [(33, secs(6)), (40, secs(4))] {
        let counts = collapses(RetryUpTo::without_backoff(4), lost, lasting);
        assert!(
            counts.iter().all(|count| *count >= 4),
            "{lost}% for {lasting}: {counts:?}"
        );
    }
}

#[test]
fn a_retry_budget_survives_a_mild_slowdown_in_both_models() {
    let policy = RetryUpTo { budget: percent(20), ..RetryUpTo::without_backoff(4) };
    assert_eq!(collapses(policy, 40, secs(4)), [0, 0]);
}
