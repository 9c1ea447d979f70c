//! Step 4 · attack: a worker that always retries must charge at least 100 orders twice, and a
//! worker that passes step 3 must charge none twice.

use payments::step4_attack::answer;

#[test]
fn only_one_worker_charges_orders_twice() {
    designs::payments::attack::run(answer).assert_passes();
}
