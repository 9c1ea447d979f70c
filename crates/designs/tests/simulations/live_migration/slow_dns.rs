//! A runbook that relies on fast DNS passes, but the scorecard shows what that costs.

use designs::live_migration::{Runbook, Step::Sleep, at_most, operate, secs};

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "the answer belongs to another crate")]
#[path = "../../../../../solutions/19-live-migration/styles/step3_operate/dns_before_the_pause.rs"]
mod dns_before_the_pause;

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "the answer belongs to another crate")]
#[path = "../../../../../solutions/19-live-migration/styles/step3_operate/proxy.rs"]
mod proxy;

/// The writes that fail with the task's DNS, and with slow DNS.
fn failed_writes(answer: fn() -> Runbook) -> (f64, f64) {
    let trial = operate::steady_state().run(answer).failed_writes(at_most(500));
    let report = trial.measure_slow_dns().report();
    (report.objectives[0].value, report.objectives[1].value)
}

#[test]
fn slow_dns_strands_every_server_until_its_connection_expires() {
    let (fast, slow) = failed_writes(dns_before_the_pause::answer);
    assert_eq!(fast, 20.0);
    // Those 20, and 1,000 writes/s from the block until 30 minutes after the disconnection, less 20 s of retries.
    assert_eq!(slow, 20.0 + 1_000.0 * (1.0 + 1_800.0 - 20.0));
}

#[test]
fn a_proxy_is_unaffected() {
    assert_eq!(failed_writes(proxy::answer), (20.0, 20.0));
}

/// The servers that reconnect during the wait reach the target while it is still blocked.
#[test]
fn waiting_out_slow_dns_before_the_pause_fails_writes_when_dns_is_fast() {
    let (fast, slow) = failed_writes(|| {
        let mut runbook = dns_before_the_pause::answer();
        runbook.cutover[2] = Sleep(secs(90));
        runbook
    });
    assert!(fast > 500.0 && slow < 500.0, "{fast} and {slow}");
}
