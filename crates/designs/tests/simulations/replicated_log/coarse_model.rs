//! The coarse model that judges made-up outages agrees with the simulator.

use designs::replicated_log::internal::coarse_outage;
use designs::replicated_log::system::schedules::{FaultKind, ScheduledFault};
use designs::replicated_log::system::{Fate, System, SystemRun};
use designs::replicated_log::{Election, Settings};
use sim::secs;

/// The lab's staggered crashes. Broker 1 comes back first, and lacks 25 s of acknowledged records.
///
/// Each crash is detected before the next. The models can disagree on faults that are closer together, because only
/// the simulator takes 10 s to detect one.
const CRASHES: [ScheduledFault; 3] = [crash(1, 20, 70), crash(2, 45, 80), crash(0, 60, 130)];

const fn crash(broker: usize, from: u64, until: u64) -> ScheduledFault {
    ScheduledFault { broker, kind: FaultKind::Crashes, from: secs(from), until: secs(until) }
}

fn assert_models_agree(election: Election, passes: bool) {
    let settings = Settings { election, ..Settings::RECOMMENDED };
    let coarse = coarse_outage(&CRASHES, Box::new(settings));
    let system = System { settings, faults: CRASHES.into(), ..System::default() };
    let run = SystemRun::new(&system, None, 1).finish();
    let lost = run.totals().per_run(Fate::Lost);

    assert_eq!(
        (coarse.passes, lost == 0.0),
        (passes, passes),
        "{lost} lost, {coarse:?}"
    );
    assert_eq!(run.leaders().last().map(|&(at, _)| at), Some(coarse.decided_at));
    // Only the simulator's arrivals are Poisson, so allow four standard deviations.
    let expected = coarse.discarded as f64;
    assert!(
        (lost - expected).abs() <= 4.0 * expected.sqrt(),
        "{lost} lost, but {coarse:?}"
    );
}

#[test]
fn waiting_for_an_eligible_replica_takes_as_long_and_loses_nothing() {
    assert_models_agree(Election::Eligible, true);
}

#[test]
fn an_unclean_election_loses_as_many_records() {
    assert_models_agree(Election::Unclean, false);
}
