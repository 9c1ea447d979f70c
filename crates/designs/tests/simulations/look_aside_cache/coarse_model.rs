//! The coarse model that judges long faults must agree with the simulator on short ones.

use designs::look_aside_cache::internal::{FLOOD, MAX_FAILURE_RATE, failure_rate_in_outage, peak_after_cold_restart};
use designs::look_aside_cache::rules::{Coalescing, NoCoalescing};
use designs::look_aside_cache::system::{System, SystemRun};
use designs::look_aside_cache::{Observation, OnError, OnMiss, Policy};
use sim::{Time, ns, secs};

/// A second's random requests cover about 970 keys, with a standard deviation of about 30 in each model. This allows two
/// standard deviations of their difference.
const TOLERANCE: f64 = 0.1;

/// Checks that the models agree on the most queries in flight in the second after every node restarts cold, and returns
/// both peaks.
fn agreed_peaks(policy: impl Policy + Copy + 'static) -> [u32; 2] {
    let healthy = System::default();
    let coarse = peak_after_cold_restart(Box::new(policy));

    let system = System { cold_nodes: healthy.nodes, end: healthy.fault_start + secs(1), ..healthy };
    let run = SystemRun::new(&system, Box::new(policy), 1);
    let simulated = run.finish().totals().peak_in_flight as u32;

    assert!(
        (f64::from(coarse) / f64::from(simulated) - 1.0).abs() < TOLERANCE,
        "coarse {coarse}, simulated {simulated}"
    );
    [coarse, simulated]
}

#[test]
fn a_limit_on_queries_protects_the_database_in_both_models() {
    let peaks = agreed_peaks(Coalescing { max_in_flight: 50, ..Coalescing::LEASE });
    assert!(peaks.iter().all(|peak| *peak <= FLOOD), "{peaks:?}");
}

#[test]
fn coalescing_alone_floods_the_database_in_both_models() {
    let peaks = agreed_peaks(Coalescing::LEASE);
    assert!(peaks.iter().all(|peak| *peak > FLOOD), "{peaks:?}");
}

#[test]
fn duplicate_queries_add_to_the_flood_in_both_models() {
    let peaks = agreed_peaks(NoCoalescing { after: OnError::GiveUp });
    assert!(peaks.iter().all(|peak| *peak > 2 * FLOOD), "{peaks:?}");
}

/// Waits for any query that is younger than `window`, even one that has failed, and has at most 50 in flight.
#[derive(Clone, Copy)]
struct Waits {
    window: Time,
    after: OnError,
}

impl Policy for Waits {
    fn on_miss(&mut self, seen: &Observation) -> OnMiss {
        if seen.asked < self.window {
            OnMiss::Wait
        } else if seen.queries < 50 {
            OnMiss::Fetch
        } else {
            OnMiss::ServeStale
        }
    }

    fn on_error(&mut self, _: &Observation) -> OnError {
        self.after
    }
}

/// Checks that the models agree, to within three points, on the share of requests that fail in an outage in which every
/// entry is stale. Returns both shares. The coarse one is slightly low, as it omits those still waiting at the end.
fn agreed_failure_rates(policy: impl Policy + Copy + 'static, lasting: Time) -> [f64; 2] {
    let coarse = failure_rate_in_outage(Box::new(policy), lasting);

    // The outage outlasts the measured requests, so that the database's recovery serves none of them.
    let outage = lasting + secs(1);
    let system = System { ttl: ns(1), fault_start: Time::ZERO, outage, end: outage, ..System::default() };
    let run = SystemRun::new(&system, Box::new(policy), 1);
    let simulated = 1.0 - run.finish().totals().success_rate(Time::ZERO, lasting);

    assert!(
        (coarse - simulated).abs() < 0.03,
        "coarse {coarse}, simulated {simulated}"
    );
    [coarse, simulated]
}

#[test]
fn requests_that_wait_for_a_failed_query_time_out_in_both_models() {
    let rates = agreed_failure_rates(Coalescing::LEASE, secs(30));
    assert!(rates.iter().all(|rate| *rate > 0.99), "{rates:?}");
}

#[test]
fn requests_whose_queries_are_retried_time_out_in_both_models() {
    let rates = agreed_failure_rates(Waits { window: secs(1), after: OnError::Retry }, secs(15));
    assert!(rates.iter().all(|rate| *rate > MAX_FAILURE_RATE), "{rates:?}");
}

#[test]
fn the_next_query_serves_most_waiting_requests_only_if_it_comes_soon_in_both_models() {
    let rates = |window| agreed_failure_rates(Waits { window, after: OnError::ServeStale }, secs(10));
    let (soon, late) = (rates(secs(1)), rates(secs(2)));
    assert!(soon.iter().all(|rate| *rate <= MAX_FAILURE_RATE), "{soon:?}");
    assert!(late.iter().all(|rate| *rate > MAX_FAILURE_RATE), "{late:?}");
}
