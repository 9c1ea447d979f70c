//! The coarse model that judges long faults must agree with the simulator on a short one.

use designs::front_door::Weights;
use designs::front_door::internal::{MAX_FAILING_SHARE, share_while_failing};
use designs::front_door::rules::{EjectFailing, EqualWeights, WeightedRandom};
use designs::front_door::system::{Fault, System, SystemRun};
use sim::secs;

/// One server fails fast for two minutes, the shortest fault whose traffic is judged. It starts once the 10 s of
/// statistics are full.
const FAULT: Fault = Fault { from: secs(10), lasting: secs(120), ..Fault::FAST };

/// The simulator picks servers at random. An ejected server gets about 700 requests, with a standard deviation of 4%,
/// so this allows three standard deviations.
const TOLERANCE: f64 = 0.12;

/// Checks that the models agree on the failing server's share of the requests, and returns both shares.
fn agreed_shares(weights: impl Weights + Copy + 'static) -> [f64; 2] {
    let coarse = share_while_failing(Box::new(weights), FAULT.from, FAULT.lasting);

    let end = FAULT.from + FAULT.lasting;
    let system = System { faults: vec![FAULT], measured_period: (FAULT.from, end), end, ..System::default() };
    let run = SystemRun::new(&system, &mut || Box::new(WeightedRandom::new(weights)), 1);
    let simulated = run.finish().totals().share(0);

    assert!(
        (coarse / simulated - 1.0).abs() < TOLERANCE,
        "coarse {coarse}, simulated {simulated}"
    );
    [coarse, simulated]
}

#[test]
fn ejection_avoids_a_failing_server_in_both_models() {
    let shares = agreed_shares(EjectFailing);
    assert!(shares.iter().all(|share| *share <= MAX_FAILING_SHARE), "{shares:?}");
}

#[test]
fn equal_weights_keep_using_a_failing_server_in_both_models() {
    let shares = agreed_shares(EqualWeights);
    assert!(shares.iter().all(|share| *share > MAX_FAILING_SHARE), "{shares:?}");
}
