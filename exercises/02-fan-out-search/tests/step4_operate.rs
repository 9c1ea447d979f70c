//! Step 4 · operate: the policy must help when one leaf is slow, and do no harm when all are.

use designs::fan_out_search::{at_least, at_most, ms, operate, percent};
use fan_out_search::step4_operate::answer;

/// No fault, at the peak load of 200 queries/s. Extra requests are hedged requests, as a percentage
/// of original requests.
#[test]
fn cuts_tail_latency_in_steady_state() {
    operate::steady_state() // the scenario: load, leaves and faults
        .run(answer) // a new instance of your policy for every run
        .extra_requests(at_most(percent(8))) // an objective on one axis …
        .p99_latency(at_most(ms(90))) // … and one on another
        .assert_passes(); // prints the verdict if an objective is missed
}

/// One leaf machine is 10× slower, at peak load.
#[test]
fn works_around_one_slow_machine() {
    operate::one_machine_slow()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .p99_latency(at_most(ms(130)))
        .assert_passes();
}

/// A storm at peak load: 3 s in which every leaf is 5× slower. A response is complete if every
/// shard's results arrive within 1 s.
#[test]
fn keeps_extra_work_within_the_limit_in_a_storm() {
    operate::every_leaf_slow()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .complete_responses(at_least(percent(55)))
        .assert_passes();
}

/// The same storm, measured for 3 s from 1.5 s after it ends.
#[test]
fn is_back_to_normal_after_the_storm() {
    operate::after_the_storm()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .p99_latency(at_most(ms(90)))
        .assert_passes();
}

/// Every leaf is 1.5× slower for 3 s, at half the peak load.
#[test]
fn keeps_the_limit_when_every_leaf_is_a_little_slower() {
    operate::every_leaf_a_little_slower()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .complete_responses(at_least(percent(75)))
        .assert_passes();
}

/// One leaf machine never responds, at half the peak load.
#[test]
fn works_around_one_machine_down() {
    operate::one_machine_down()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .complete_responses(at_least(percent(98)))
        .assert_passes();
}

/// Every leaf slows down in 2 s steps, from 1.15× to 3×, at peak load. The worst step counts.
#[test]
fn keeps_the_limit_as_a_slowdown_worsens() {
    operate::worsening_slowdown()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .assert_passes();
}

/// Every leaf is 5× slower for 20 s, at a tenth of the peak load.
#[test]
fn keeps_the_limit_at_low_load() {
    operate::storm_at_low_load()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .assert_passes();
}

/// A minute of steady state at a tenth of the peak load, and then a 5 s storm. Only the storm is
/// measured.
#[test]
fn keeps_the_limit_after_a_quiet_minute() {
    operate::storm_after_a_quiet_minute()
        .run(answer)
        .extra_requests(at_most(percent(8)))
        .assert_passes();
}

/// Seven storms in a minute, at peak load. Each makes every leaf 3.5× to 5× slower for 5 s.
/// This is a single run, so its limits allow for noise. Each storm may have 10% extra requests, and
/// from 5 s after the last, 10% of queries may take over 90 ms.
#[test]
fn is_back_to_normal_after_many_storms() {
    operate::repeated_storms().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 02/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
