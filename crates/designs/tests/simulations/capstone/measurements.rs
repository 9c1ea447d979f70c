//! What a simulated partition measures.

use designs::capstone::internal::{CURRENT, stranded};
use designs::capstone::sizing::World;
use designs::capstone::system::{HIT, Slice, Totals, not_current, until_well};
use sim::{ms, secs};

#[test]
fn the_overall_p99_is_the_p90_of_the_misses_at_a_90_percent_hit_rate() {
    let mut t = Totals { hits: 900.0, ..Totals::default() };
    for i in 1..=100 {
        t.misses.record(ms(10 + i));
    }
    assert!((t.reads_within(0.99).as_ms() - 100.0).abs() < 0.2);
    assert_eq!(t.reads_within(0.5), HIT);
    assert_eq!(t.hit_share(), 0.9);
}

#[test]
fn recovery_ends_with_the_last_unhealthy_slice() {
    let stale = Slice { age: secs(6), ..Slice::default() };
    let slices = [
        Slice::default(),
        stale,
        Slice::default(),
        stale,
        Slice { age: CURRENT, ..stale },
    ];
    assert_eq!(until_well(&slices, 1.0, not_current), 3.0);
    assert_eq!(until_well(&slices, 9.0, not_current), 0.0);
    assert_eq!(until_well(&slices[..1], 0.0, not_current), 0.0);
}

/// Little's law: the arrival rate times the mean wait until the log is shipped, which is half the poll interval.
#[test]
fn stranded_scans_match_littles_law() {
    let world = World::default();
    let expected = world.scans / 2.0 * world.poll.as_secs() / 2.0;
    let measured = stranded();
    assert!(
        (measured / expected - 1.0).abs() < 0.03,
        "{measured} against {expected}"
    );
}
