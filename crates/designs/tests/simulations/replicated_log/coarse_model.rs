//! The coarse model that judges made-up outages agrees with the simulator.

use designs::replicated_log::internal::coarse_outage;
use designs::replicated_log::system::schedules::FaultKind::{self, Crashes, LosesPower};
use designs::replicated_log::system::schedules::ScheduledFault;
use designs::replicated_log::system::{Fate, System, SystemRun};
use designs::replicated_log::{Election, Settings};
use sim::secs;

/// The lab's staggered crashes. Broker 1 comes back first, and lacks 25 s of acknowledged records.
const CRASHES: [ScheduledFault; 3] = [
    fault(1, Crashes, 20, 70),
    fault(2, Crashes, 45, 80),
    fault(0, Crashes, 60, 130),
];

const fn fault(broker: usize, kind: FaultKind, from: u64, until: u64) -> ScheduledFault {
    ScheduledFault { broker, kind, from: secs(from), until: secs(until) }
}

/// Both models must elect their last leader at the same time, and discard this many records. The simulator also counts
/// the `erased` ones, which no broker has after the faults, and which the coarse model doesn't blame on the policy.
fn assert_models_agree(faults: &[ScheduledFault], election: Election, discarded: u64, erased: u64) {
    let settings = Settings { election, ..Settings::RECOMMENDED };
    let coarse = coarse_outage(faults, Box::new(settings));
    let system = System { settings, faults: faults.into(), ..System::default() };
    let run = SystemRun::new(&system, None, 1).finish();
    let lost = run.totals().per_run(Fate::Lost);

    assert_eq!((coarse.passes, coarse.discarded), (discarded == 0, discarded));
    assert_eq!(run.leaders().last().map(|&(at, _)| at), Some(coarse.decided_at));
    // Only the simulator's arrivals are Poisson, so allow four standard deviations.
    let expected = (discarded + erased) as f64;
    assert!(
        (lost - expected).abs() <= 4.0 * expected.sqrt(),
        "{lost} lost, but {coarse:?}"
    );
}

#[test]
fn waiting_for_an_eligible_replica_takes_as_long_and_loses_nothing() {
    assert_models_agree(&CRASHES, Election::Eligible, 0, 0);
}

#[test]
fn an_unclean_election_loses_as_many_records() {
    assert_models_agree(&CRASHES, Election::Unclean, 2_500, 0);
}

#[test]
fn a_crashed_replica_stays_eligible_until_its_crash_is_detected() {
    let power_cut_at = |at| {
        [
            fault(2, Crashes, 55, 120),
            fault(0, LosesPower, at, 90),
            fault(1, LosesPower, at, 90),
        ]
    };
    assert_models_agree(&power_cut_at(59), Election::Eligible, 0, 0);
    assert_models_agree(&power_cut_at(69), Election::Eligible, 500, 1_400);
}

#[test]
fn the_leader_stays_in_the_isr_after_a_total_power_cut() {
    let power_cut = [0, 1, 2].map(|broker| fault(broker, LosesPower, 35, 50 + 2 * broker as u64));
    assert_models_agree(&power_cut, Election::InSync, 2_000, 500);
}

#[test]
fn a_restart_reveals_a_crash_before_it_is_detected() {
    assert_models_agree(&[fault(0, Crashes, 20, 23)], Election::InSync, 0, 0);
}

#[test]
fn electing_a_replica_that_lacks_only_unacknowledged_records_loses_nothing() {
    let crashes = [
        fault(1, Crashes, 20, 40),
        fault(0, Crashes, 25, 60),
        fault(2, Crashes, 25, 60),
    ];
    assert_models_agree(&crashes, Election::Eligible, 0, 0);
}

/// Broker 2 has failed too by the time that broker 1 leaves the ISR, but has 6 s of the records that were waiting.
#[test]
fn records_are_acknowledged_once_the_only_replica_that_lacks_them_leaves_the_isr() {
    let crashes = [
        fault(1, Crashes, 39, 72),
        fault(2, Crashes, 45, 74),
        fault(0, Crashes, 57, 79),
    ];
    assert_models_agree(&crashes, Election::Eligible, 0, 0);
    assert_models_agree(&crashes, Election::Unclean, 600, 0);
}
