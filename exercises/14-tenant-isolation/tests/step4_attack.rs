//! Step 4 · attack: runs the same incident against three configurations.

use tenant_isolation::step4_attack::answer;

#[test]
fn the_layouts_respond_differently() {
    designs::tenant_isolation::attack::run(answer).assert_passes();
}
