//! Step 4 · attack: a customer size and a request rate that only one of two sites can handle.

use sharded_check_ins::step4_attack::answer;

#[test]
fn only_one_of_two_sites_meets_the_slo() {
    designs::sharded_check_ins::attack::run(answer).assert_passes();
}
