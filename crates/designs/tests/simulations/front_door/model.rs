//! Faults, measurements and latencies in the simulated system.

use designs::front_door::internal::{fault_affects, random_p99};
use designs::front_door::system::{Fault, Totals};
use sim::{ms, secs};

#[test]
fn a_fault_affects_only_its_servers_and_period() {
    let f = Fault { first: 3, servers: 2, from: secs(2), lasting: secs(3), ..Fault::FAST };
    assert!(fault_affects(&f, 3, secs(2)) && fault_affects(&f, 4, ms(4_999)));
    assert!(!fault_affects(&f, 2, secs(3)) && !fault_affects(&f, 5, secs(3)));
    assert!(!fault_affects(&f, 3, ms(1_999)) && !fault_affects(&f, 3, secs(5)));
}

#[test]
fn shares_add_up_over_runs() {
    let one = Totals { sent: vec![1, 3], answered: 3, errors: 1, requests: 4, ..Totals::default() };
    let mut sum = one.clone();
    sum.merge(&Totals { sent: vec![4], answered: 4, requests: 4, ..Totals::default() });
    assert_eq!((sum.share(0), sum.share(1), sum.share(9)), (0.625, 0.375, 0.0));
    assert_eq!((sum.error_rate(), sum.success_rate()), (0.125, 0.875));
}

/// The fraction of successful requests that take longer than `than` seconds, in an M/M/8 queue at 90% load with a 1
/// s timeout.
///
/// Source: Erlang C for the wait, and an exponential service after it (Harchol-Balter 2013, chapter 14).
fn slower_than(than: f64) -> f64 {
    let (workers, offered, work) = (8.0_f64, 7.2, 0.1);
    let waits = models::queueing::erlang_c(8, offered).unwrap();
    let spare = workers - 1.0 - offered;
    let round_trip = 0.001;
    let slower_than = |t: f64| {
        let t = (t - round_trip) / work;
        libm::exp(-t) * (1.0 + waits * (1.0 - libm::exp(-t * spare)) / spare)
    };
    (slower_than(than) - slower_than(1.0)) / (1.0 - slower_than(1.0))
}

#[test]
fn random_selection_matches_independent_queues() {
    let [all, ..] = random_p99();
    // A 5% error in the latency changes this fraction by about a third.
    let slower_than = slower_than(all.value / 1e3);
    assert!(
        (0.0075..0.0135).contains(&slower_than),
        "{} ms: {slower_than}",
        all.value
    );
}
