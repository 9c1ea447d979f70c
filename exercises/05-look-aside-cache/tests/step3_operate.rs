//! Step 3 · operate: the policy must keep serving requests and let the cache refill by itself.

use designs::look_aside_cache::{at_least, at_most, operate, percent, secs};
use look_aside_cache::step3_operate::answer;

/// No fault, at 2,000 requests/s. "Stale responses" counts only those more than 10 s stale.
#[test]
fn serves_steady_state_traffic() {
    operate::steady_state()
        .run(answer)
        .success_rate(at_least(percent(99.5)))
        .stale_responses(at_most(percent(1)))
        .assert_passes();
}

/// Each of the ten hottest keys changes about twice a second. A query is a duplicate if another for
/// the same key is in flight. Queries are counted per 100 requests.
#[test]
fn handles_changing_hot_keys() {
    operate::hot_keys_change()
        .run(answer)
        .success_rate(at_least(percent(99)))
        .stale_responses(at_most(percent(2)))
        .queries(at_most(3.5))
        .duplicate_queries(at_most(percent(5)))
        .assert_passes();
}

/// Four of the twenty nodes restart cold. Recovery time runs until the success rate stays at 99% in
/// every 5 s window.
#[test]
fn refills_cold_nodes() {
    operate::four_cold_nodes()
        .run(answer)
        .recovery_time(at_most(secs(20)))
        .queries(at_most(6.0))
        .stale_responses(at_most(percent(2)))
        .assert_passes();
}

/// All twenty nodes restart cold. The next 50 s are measured. A request that doesn't succeed is
/// either rejected immediately or fails after waiting. Both are reported, with no limit.
#[test]
fn refills_a_completely_cold_cache() {
    operate::all_nodes_cold()
        .run(answer)
        .success_rate(at_least(percent(65)))
        .queries(at_most(7.0))
        .measure_failed_requests()
        .assert_passes();
}

/// The database returns errors for 20 s of the 50 s measured. "After the outage" starts 10 s after
/// it recovers.
#[test]
fn survives_a_database_outage() {
    operate::database_outage()
        .run(answer)
        .success_rate(at_least(percent(99.5)))
        .queries(at_most(6.0))
        .stale_after_outage(at_most(percent(2)))
        .assert_passes();
}

/// All twenty nodes restart cold, and the database returns errors for the first of the 20 seconds
/// measured.
#[test]
fn recovers_when_faults_coincide() {
    operate::combined_faults()
        .run(answer)
        .queries(at_most(25.0))
        .success_after_outage(at_least(percent(50)))
        .success_rate(at_least(percent(50)))
        .assert_passes();
}

/// Made-up series of cold restarts and database outages, one of which lasts a day. Most requests
/// for stale entries succeed throughout an outage, and at least 75% at full traffic once every
/// entry is stale. Within 5 minutes of each incident, its keys are refreshed, and full traffic then
/// doesn't flood the database.
#[test]
fn survives_a_day_long_outage() {
    operate::day_long_outage().run(answer).assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 05/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
