//! Checks that a recording shows the same run as the lab measures.

use design_kit::lab::{KnobValues, Lab, SEED, read_knobs};
use design_kit::recording::{Grid, Look, Recording};
use designs::front_door::internal::record;
use designs::front_door::lab::LAB;
use designs::front_door::rules::{FewestOpen, Ties};
use designs::front_door::system::{Fault, System, SystemRun};
use sim::secs;

fn recorded(settings: &str, until: f64) -> Result<Grid, String> {
    let pairs = settings
        .split_whitespace()
        .filter_map(|setting| setting.split_once('='));
    let values = KnobValues::snapped(LAB.knobs(), &read_knobs(&LAB, pairs)?);
    match record(&values, until)? {
        Recording::Grid(grid) => Ok(grid),
        other => panic!("expected a grid, not {other:?}"),
    }
}

fn looks_at(grid: &Grid, last: usize) -> Vec<Look> {
    let mut looks = vec![Look::Healthy; grid.columns * grid.rows];
    for &(_, cell, look) in grid.changes.iter().filter(|(frame, ..)| *frame <= last) {
        looks[cell] = look;
    }
    looks
}

#[test]
fn the_sampled_errors_agree_with_an_unrecorded_run() {
    let system = System { faults: vec![Fault::FAST], judged: (secs(5), secs(30)), ..System::default() };
    let run = SystemRun::new(&system, &mut || Box::new(FewestOpen::new(Ties::Random)), SEED).finish();
    let grid = recorded("", 30.0).unwrap();
    let (before, after) = grid.gauges[0].values.split_at(11);
    assert!(before.iter().all(|errors| *errors == 0));
    let drawn = f64::from(after.iter().sum::<u32>()) / after.len() as f64;
    assert!((drawn - 100.0 * run.totals().failed()).abs() < 2.0, "{drawn}");
}

#[test]
fn errors_are_drawn_as_load_only_if_the_policy_counts_them() {
    for (settings, load) in [("policy=fewest", Look::Absent), ("policy=aware", Look::Incomplete)] {
        let looks = looks_at(&recorded(settings, 14.0).unwrap(), 28);
        assert_eq!([looks[0], looks[5]], [Look::Down, load], "{settings}");
    }
}

#[test]
fn settings_that_the_grid_would_misrepresent_are_refused() {
    for settings in ["run_lasts=10", "balancers=2", "renewed=100"] {
        assert!(recorded(settings, 14.0).is_err(), "{settings}");
    }
}
