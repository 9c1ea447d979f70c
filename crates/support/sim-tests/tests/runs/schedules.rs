//! Tests that generated schedules vary by seed and cover their severity ranges in round numbers.

use sim::fault::{FaultKind, FaultTemplate, Generator, Schedule};
use sim::{Dist, Time, ms, secs, us};

fn drawn(seed: u64, kind: FaultTemplate) -> Vec<FaultKind> {
    let generator = Generator {
        nodes: vec![0, 1, 2],
        kinds: vec![kind],
        incidents: 400,
        from: secs(0),
        until: secs(100),
        lasting: Dist::Constant(secs(1)),
    };
    let faults = Schedule::generate(seed, &generator).0;
    faults.into_iter().map(|fault| fault.what).collect()
}

/// Checks that the values are integers and come close to both ends of their range.
fn fill(numbers: impl Iterator<Item = f64>, from: f64, to: f64) {
    let mut numbers: Vec<f64> = numbers.collect();
    numbers.sort_by(f64::total_cmp);
    let (least, most) = (numbers[0], numbers[numbers.len() - 1]);
    let near = 0.03 * (to - from);
    assert!(numbers.iter().all(|n| (n - n.round()).abs() < 1e-9), "{numbers:?}");
    assert!(from <= least && least < from + near, "the least is {least}");
    assert!(to - near < most && most <= to, "the most is {most}");
}

#[test]
fn schedules_differ_by_seed() {
    let schedules: Vec<_> = (0..64)
        .map(|seed| drawn(seed, FaultTemplate::Slow { most: 4.0 }))
        .collect();
    for (i, one) in schedules.iter().enumerate() {
        assert!(
            !schedules[i + 1..].contains(one),
            "another seed has the schedule of {i}"
        );
    }
}

#[test]
fn strengths_fill_their_ranges_in_round_numbers() {
    let factors = drawn(1, FaultTemplate::Slow { most: 4.0 })
        .into_iter()
        .map(|what| match what {
            FaultKind::Slow { factor } => factor * 100.0,
            other => panic!("{other:?}"),
        });
    fill(factors, 100.0, 400.0);
    let shares = drawn(2, FaultTemplate::Loss { most: 0.2 })
        .into_iter()
        .map(|what| match what {
            FaultKind::Loss { share, .. } => share * 1_000.0,
            other => panic!("{other:?}"),
        });
    fill(shares, 0.0, 200.0);
    let steps = drawn(3, FaultTemplate::ClockStep { most: secs(2) })
        .into_iter()
        .map(|what| match what {
            FaultKind::ClockAhead { by } | FaultKind::ClockBehind { by } => in_ns(by) / 1e6,
            other => panic!("{other:?}"),
        });
    fill(steps, 1.0, 2_000.0);
    // Below 1 ms, the resolution is 1 ns.
    let jitters = |most| {
        drawn(4, FaultTemplate::Reorder { most })
            .into_iter()
            .map(|what| match what {
                FaultKind::Delay { jitter, .. } => in_ns(jitter),
                other => panic!("{other:?}"),
            })
    };
    fill(jitters(us(500)), 1.0, 500_000.0);
    assert!(jitters(ms(1)).all(|ns| ns == 1e6));
}

fn in_ns(span: Time) -> f64 {
    span.as_ns() as f64
}
