//! Step 4 · attack: the import must make the rollback slow, unless it is throttled.

use designs::live_migration::attack;
use live_migration::step4_attack::answer;

#[test]
fn only_the_unthrottled_import_breaks_the_promise() {
    attack::run(answer).assert_passes();
}
