//! The coarse model that judges long faults must agree with the simulator on a short one.

use designs::look_aside_cache::internal::{FLOOD, peak_after_cold_restart};
use designs::look_aside_cache::rules::Coalescing;
use designs::look_aside_cache::system::{System, SystemRun};
use sim::secs;

/// The coarse model misses on exactly 1,000 different keys in a second. The simulator's random requests cover about
/// 970, with a standard deviation of about 30, so this allows for that difference and two standard deviations.
const TOLERANCE: f64 = 0.1;

/// Checks that the models agree on the most queries in flight in the second after every node restarts cold, and returns
/// both peaks.
fn agreed_peaks(policy: Coalescing) -> [u32; 2] {
    let healthy = System::default();
    let coarse = peak_after_cold_restart(Box::new(policy), healthy.fault_start);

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
