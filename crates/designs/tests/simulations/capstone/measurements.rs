//! What a simulated partition measures.

use designs::capstone::internal::{MAX_FRESH_LAG, stranded};
use designs::capstone::sizing::World;
use designs::capstone::system::{HIT_LATENCY, Slice, Totals, is_stale, time_to_recover};
use sim::{ms, secs};

#[test]
fn the_overall_p99_is_the_p90_of_the_misses_at_a_90_percent_hit_rate() {
    let mut t = Totals { hits: 900.0, ..Totals::default() };
    for i in 1..=100 {
        t.misses.record(ms(10 + i));
    }
    assert!((t.read_latency(0.99).as_ms() - 100.0).abs() < 0.2);
    assert_eq!(t.read_latency(0.5), HIT_LATENCY);
    assert_eq!(t.hit_rate(), 0.9);
}

#[test]
fn recovery_ends_with_the_last_unhealthy_slice() {
    let stale = Slice { max_visibility_lag: secs(6), ..Slice::default() };
    let slices = [
        Slice::default(),
        stale,
        Slice::default(),
        stale,
        Slice { max_visibility_lag: MAX_FRESH_LAG, ..stale },
    ];
    assert_eq!(time_to_recover(&slices, 1.0, is_stale), 3.0);
    assert_eq!(time_to_recover(&slices, 9.0, is_stale), 0.0);
    assert_eq!(time_to_recover(&slices[..1], 0.0, is_stale), 0.0);
}

/// Little's law: the arrival rate times the mean wait until the log is shipped, which is half the poll interval.
#[test]
fn stranded_scans_match_littles_law() {
    let world = World::default();
    let expected = world.scans / 2.0 * world.poll_interval.as_secs() / 2.0;
    let measured = stranded();
    assert!(
        (measured / expected - 1.0).abs() < 0.03,
        "{measured} against {expected}"
    );
}
