//! The coarse model that judges long faults must agree with the simulator on a short one.

use designs::front_door::internal::{MAX_FAILING_SHARE, share_while_failing};
use designs::front_door::rules::{EjectFailing, EqualWeights, WeightedRandom};
use designs::front_door::system::{Fault, System, SystemRun, ratio};
use designs::front_door::{Fleet, Server, Weights};
use sim::secs;

/// Servers fail fast for two minutes, the shortest fault whose traffic is judged. It starts once the 10 s of statistics
/// are full.
const FAULT: Fault = Fault { from: secs(10), lasting: secs(120), ..Fault::FAST };

/// Both models are random. An ejected server gets about 700 requests in each, so their ratio has a standard deviation
/// of 5%. This allows three standard deviations.
const TOLERANCE: f64 = 0.15;

/// Checks that the models agree on a failing server's share of all requests, including any that are rejected. Returns
/// both shares.
fn agreed_shares(weights: impl Weights + Copy + 'static, servers: u32) -> [f64; 2] {
    let coarse = share_while_failing(Box::new(weights), servers as usize, FAULT.from, FAULT.lasting, 1);

    let (faults, end) = (vec![Fault { servers, ..FAULT }], FAULT.from + FAULT.lasting);
    let system = System { faults, measured_period: (FAULT.from, end), end, ..System::default() };
    let run = SystemRun::new(&system, &mut || Box::new(WeightedRandom::new(weights)), 1);
    let totals = run.finish().totals();
    let simulated = ratio(totals.sent[..servers as usize].iter().sum(), totals.requests) / f64::from(servers);

    assert!(
        (coarse / simulated - 1.0).abs() < TOLERANCE,
        "coarse {coarse}, simulated {simulated}"
    );
    [coarse, simulated]
}

#[test]
fn ejection_avoids_a_failing_server_in_both_models() {
    let shares = agreed_shares(EjectFailing, 1);
    assert!(shares.iter().all(|share| *share <= MAX_FAILING_SHARE), "{shares:?}");
}

#[test]
fn equal_weights_keep_using_a_failing_server_in_both_models() {
    let shares = agreed_shares(EqualWeights, 1);
    assert!(shares.iter().all(|share| *share > MAX_FAILING_SHARE), "{shares:?}");
}

#[derive(Clone, Copy)]
struct FewestInFlight;

impl Weights for FewestInFlight {
    fn weight(&mut self, server: &Server, _: &Fleet) -> f64 {
        1.0 / (1.0 + server.open)
    }
}

#[test]
fn weights_that_follow_requests_in_flight_favour_a_failing_server_equally_in_both_models() {
    agreed_shares(FewestInFlight, 1);
}

/// Ejection overloads the other eight, which are then ejected too. A server that returns on its own gets every request.
#[test]
fn ejecting_twelve_servers_sends_them_the_same_traffic_in_both_models() {
    agreed_shares(EjectFailing, 12);
}
