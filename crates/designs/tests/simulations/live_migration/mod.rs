//! Design 19: Moving a live database.

mod feedback;
mod model;
mod ordering;
mod steps;

use designs::live_migration::DESIGN;

/// If this changes, put the design back into the seed sweeps: see `nightly.yml` and `UNSEEDED_LAB`.
#[test]
fn the_seed_has_no_effect() {
    let facts = |seed| {
        let mut run = DESIGN
            .lab
            .start(&designs::lab::read_knobs(DESIGN.lab, []).unwrap(), seed);
        while run.advance(1 << 22) {}
        run.picture(320.0).facts
    };
    assert_eq!(facts(1), facts(2));
}
