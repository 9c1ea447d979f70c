//! How the example for a failure is recorded and chosen.

use design_kit::testing::assert_recording_changes_nothing;
use designs::fan_out_search::internal::{Entry, Response, slow_query};
use designs::fan_out_search::operate;
use designs::fan_out_search::rules::HedgeAfter;
use designs::fan_out_search::trial::Candidate;
use judge::percent;
use sim::{Time, ms};

#[test]
fn recording_changes_no_measurement() {
    let answer = || -> Candidate { (Box::new(HedgeAfter { after: ms(18), budget: percent(6) }), None) };
    assert_recording_changes_nothing::<Entry, _, _>(operate::every_leaf_a_little_slower(), &answer);
}

#[test]
fn a_query_that_no_policy_could_speed_up_is_not_shown() {
    let responses = [(80, 15), (300, 290), (200, 15), (900, 15)].map(|(latency, least_work)| Response {
        began: Time::ZERO,
        latency: ms(latency),
        is_complete: true,
        hedges: 0,
        least_work: ms(least_work),
    });
    let shown = slow_query(responses.into_iter(), ms(90), ms(300));
    assert_eq!(shown.map(|response| response.latency), Some(ms(200)));
}
