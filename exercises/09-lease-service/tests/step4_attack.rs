//! Step 4 · attack: only one of two stores may accept the late write.

use lease_service::step4_attack::answer;

#[test]
fn corrupts_only_one_of_two_stores() {
    designs::lease_service::attack::run(answer).assert_passes();
}
