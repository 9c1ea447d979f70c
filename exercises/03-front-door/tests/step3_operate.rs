//! Step 3 · operate: the weights must work in steady state and under twelve kinds of fault.

use designs::front_door::{at_least, at_most, ms, operate, percent};
use front_door::step3_operate::answer;

/// No fault, but 1% of requests fail wherever they are sent. In every test, the load is 60% of
/// capacity, and p99 latency covers only successful requests.
#[test]
fn does_no_harm_in_steady_state() {
    operate::steady_state() // the scenario: requests, servers and faults
        .run(answer) // your weights, updated once a second
        .error_rate(at_most(percent(1.5))) // an objective on one axis …
        .latency_p99(at_most(ms(600))) // … and one on another
        .assert_passes(); // fails with a verdict if an objective is missed
}

/// One server fails every request in 1 ms, for 55 s. Its health check stays green.
#[test]
fn starves_a_server_that_fails_fast() {
    operate::one_fails_fast()
        .run(answer)
        .error_rate(at_most(percent(1)))
        .latency_p99(at_most(ms(600)))
        .assert_passes();
}

/// One server hangs for 55 s. Its health check stays green.
#[test]
fn avoids_a_hung_server() {
    operate::one_hangs()
        .run(answer)
        .error_rate(at_most(percent(1)))
        .latency_p99(at_most(ms(600)))
        .assert_passes();
}

/// Eight servers take twice as long, with green checks. The first 10 s aren't measured.
#[test]
fn handles_eight_slow_servers() {
    operate::eight_are_slow()
        .run(answer)
        .error_rate(at_most(percent(3)))
        .assert_passes();
}

/// Ten servers fail every request in 1 ms, with red checks. The first 5 s aren't measured.
#[test]
fn keeps_serving_when_half_the_fleet_fails() {
    operate::half_of_them_fail()
        .run(answer)
        .success_rate(at_least(percent(39)))
        .latency_p99(at_most(ms(780)))
        .assert_passes();
}

/// Every server fails 30% of its requests, and all checks turn red.
#[test]
fn makes_a_shared_fault_no_worse() {
    operate::all_share_a_fault()
        .run(answer)
        .error_rate(at_most(percent(40)))
        .latency_p99(at_most(ms(700)))
        .assert_passes();
}

/// Nine servers fail for 7 s each, starting 4 s apart, with green checks. Measured for 40 s after
/// they recover. The least-used server's share covers the last 10 s; an equal share is 5%.
#[test]
fn takes_servers_back_after_their_restarts() {
    operate::rolling_restart()
        .run(answer)
        .error_rate(at_most(percent(2)))
        .latency_p99(at_most(ms(700)))
        .least_used_share(at_least(percent(2)))
        .assert_passes();
}

/// One server takes four times as long, for 55 s. Its health check stays green.
#[test]
fn relieves_a_very_slow_server() {
    operate::one_slows_down()
        .run(answer)
        .error_rate(at_most(percent(2)))
        .latency_p99(at_most(ms(700)))
        .assert_passes();
}

/// Three servers fail every request in 1 ms, for 55 s, with red checks.
#[test]
fn avoids_a_few_failing_servers() {
    operate::three_fail()
        .run(answer)
        .error_rate(at_most(percent(3)))
        .latency_p99(at_most(ms(700)))
        .assert_passes();
}

/// Nine servers fail every request in 1 ms, with red checks. The first 15 s aren't measured.
#[test]
fn ejects_no_more_than_the_fleet_can_spare() {
    operate::nine_fail()
        .run(answer)
        .success_rate(at_least(percent(45)))
        .latency_p99(at_most(ms(780)))
        .assert_passes();
}

/// Twelve servers fail every request, and one more every 3 s, up to 18. A request is rejected if
/// every weight is 0.
#[test]
fn keeps_serving_as_a_fault_spreads() {
    operate::fault_spreads()
        .run(answer)
        .rejection_rate(at_most(percent(1)))
        .success_rate(at_least(percent(15)))
        .assert_passes();
}

/// Made-up faults: up to three servers fail fast, hang or slow down, for up to 25 hours. Earlier
/// faults may have affected the same servers, others or all twenty, as little as two minutes
/// before. A server that fails every request may get 1.5% of them, over the last 2 to 10 minutes of
/// its fault. Within 90 minutes of recovering, each server must get 2% of a minute's requests. For
/// most of a long fault, healthy servers are weighed only every 21 s.
#[test]
fn handles_faults_that_last_a_day() {
    operate::day_long_faults().run(answer).assert_passes();
}

/// Made-up faults: every server fails the same share of its requests, from 5% to 90%, with green
/// checks. The success rate must be at least 80% of what equal weights achieve. The first 10 s
/// aren't measured.
#[test]
fn copes_with_any_shared_error_rate() {
    operate::shared_error_rates().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 03/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
