//! Checks that a recording shows the same run as the lab measures.

use crate::grids::{looks_at, recorded};
use design_kit::lab::SEED;
use design_kit::recording::Look;
use designs::front_door::internal::record;
use designs::front_door::lab::LAB;
use designs::front_door::rules::{FewestOpen, Ties};
use designs::front_door::system::{Fault, System, SystemRun};
use sim::secs;

#[test]
fn the_sampled_errors_agree_with_an_unrecorded_run() {
    let system = System { faults: vec![Fault::FAST], judged: (secs(5), secs(30)), ..System::default() };
    let run = SystemRun::new(&system, &mut || Box::new(FewestOpen::new(Ties::Random)), SEED).finish();
    let grid = recorded(&LAB, record, "", 30.0).unwrap();
    let (before, after) = grid.gauges[0].values.split_at(11);
    assert!(before.iter().all(|errors| *errors == 0));
    let drawn = f64::from(after.iter().sum::<u32>()) / after.len() as f64;
    assert!((drawn - 100.0 * run.totals().failed()).abs() < 2.0, "{drawn}");
}

#[test]
fn errors_are_drawn_as_load_only_if_the_policy_counts_them() {
    for (settings, load) in [("policy=fewest", Look::Absent), ("policy=aware", Look::Incomplete)] {
        let looks = looks_at(&recorded(&LAB, record, settings, 14.0).unwrap(), 28);
        assert_eq!([looks[0], looks[5]], [Look::Down, load], "{settings}");
    }
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for (settings, reason) in [
        ("run_lasts=10", "raise run_lasts"),
        ("balancers=2", "one load balancer"),
        ("renewed=100", "current counts"),
    ] {
        let error = recorded(&LAB, record, settings, 14.0).unwrap_err();
        assert!(error.contains(reason), "{settings}: {error}");
    }
}
