//! The names and claims from earlier releases still work.

use designs::fan_out_search::internal::{claim_storm, replay_test};
use designs::fan_out_search::system::Cell;

#[test]
fn every_replay_test_exists_in_the_exercise() {
    let source = include_str!("../../../../../exercises/02-fan-out-search/tests/step4_operate.rs");
    for cell in [Cell::default(), claim_storm()] {
        let name = replay_test(&cell);
        assert!(source.contains(&format!("fn {name}(")), "{name}");
    }
}
