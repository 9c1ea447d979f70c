//! Step 4 · attack: the control plane must be unable to recover without a break-glass key.

use region_loss::step4_attack::answer;

#[test]
fn the_control_plane_cannot_recover() {
    designs::region_loss::attack::run(answer).assert_passes();
}
