//! Step 3 · operate: the runbook must move every write, in either direction, with little disruption.

use designs::live_migration::{at_most, minutes, operate, ordering, secs};
use live_migration::step3_operate::answer;

/// 60 servers send 1,000 writes/s, with no fault. A write is missing if it was acknowledged, but
/// wasn't on the target when that took writes. It fails if its client gets an error. The pause is
/// the time for which writes are rejected. Having both databases costs $20/h.
/// One measure has no limit: the writes that would fail if a DNS change took another 60 s to
/// publish, and servers cached addresses for 30 s. A proxy would still switch immediately.
#[test]
fn migrates_in_steady_state() {
    operate::steady_state()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .cost(at_most(1_400))
        .measure_slow_dns()
        .assert_passes();
}

/// The servers send 1,200 writes/s. As always, replication can apply 1,500 writes/s.
#[test]
fn migrates_under_heavy_traffic() {
    operate::heavy_traffic()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .cost(at_most(2_000))
        .assert_passes();
}

/// A job writes to the old database's address once a second, and ignores DNS and any proxy. If it
/// is rejected, it keeps its work, so those writes don't count as failed.
#[test]
fn handles_a_forgotten_worker() {
    operate::forgotten_worker()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .cost(at_most(1_400))
        .assert_passes();
}

/// Just as writes are about to move, a transaction with 100 writes begins on the source.
/// It stays open for 120 s.
#[test]
fn handles_a_long_transaction() {
    operate::long_transaction()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .cost(at_most(1_400))
        .assert_passes();
}

/// Just as writes are about to move, replication stops for 120 s.
#[test]
fn handles_a_replication_stall() {
    operate::replication_stall()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .cost(at_most(1_400))
        .assert_passes();
}

/// Replication stops for only 12 s, so a wait may end shortly before it would have timed out.
#[test]
fn handles_a_brief_stall() {
    operate::brief_stall()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .cost(at_most(1_400))
        .assert_passes();
}

/// A rollback is ordered 24 h after the cutover. It lasts until its steps have ended and every
/// server is writing to the old database. Totals include the cutover.
#[test]
fn rolls_back_after_a_day() {
    operate::rollback()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .rollback_time(at_most(minutes(15)))
        .assert_passes();
}

/// Replication stops for 120 s during the cutover, and again during a rollback 24 h later.
#[test]
fn rolls_back_through_a_stall() {
    operate::rollback_with_stall()
        .run(answer)
        .completes_cutover()
        .no_missing_writes()
        .failed_writes(at_most(500))
        .total_pause(at_most(secs(75)))
        .rollback_time(at_most(minutes(15)))
        .assert_passes();
}

/// Tries every possible ordering of your steps, their timeouts and the writes to one row, through
/// the cutover and a rollback. A transaction or replication can take any length of time, and a job
/// that ignores DNS can always reach the old database. An ordering is unsafe if a write is missing.
#[test]
fn no_ordering_loses_a_write() {
    ordering::check(answer).assert_passes();
}

/// Repeats the cutover and a rollback with stalls and long transactions that end at each second up
/// to your timeout. Then they last 120 s, and the servers' connections expire at different moments.
/// At most 500 writes may fail in any of these runs.
#[test]
fn handles_unlucky_timing() {
    operate::unlucky_timings().run(answer).assert_passes();
}

/// Checkout: it shows a maintenance page from the first block or DNS change until every server has
/// moved, even between pauses.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_checkout() {
    operate::long_transaction()
        .run(answer)
        .switch_time(at_most(secs(5)))
        .without_tolerance()
        .assert_passes();
}

/// Billing: someone has to reconcile each failed write by hand.
#[test]
#[ignore = "optional, and conflicts with the other customer; run both with `-- --ignored customer_`"]
fn customer_billing() {
    operate::long_transaction()
        .run(answer)
        .failed_writes(at_most(0))
        .without_tolerance()
        .assert_passes();
}

#[test]
#[ignore = "`cargo learn claim 19/operate` runs this after you commit a prediction"]
fn measures_the_claim() {
    operate::claim(answer).record();
}
