//! The coarse model that judges made-up outages agrees with the simulator.

use designs::coast_to_coast_failover::internal::coarse_partition;
use designs::coast_to_coast_failover::rules::Timed;
use designs::coast_to_coast_failover::system::{FAULT_START, FailoverRun, Setup, SiteFault, SiteFaultKind};
use designs::coast_to_coast_failover::trial::TOLERATED_OVERLAP;
use designs::coast_to_coast_failover::{Action, Answer, Observation, Policy, Site, Way};
use sim::{Time, secs};
use std::cell::Cell;
use std::rc::Rc;

const PARTITION: Time = secs(43);
/// The simulator's orchestrators are called up to 1 s apart. The 200 ms between heartbeats, and the time that a vote
/// and its announcement take, add up to 0.5 s more.
const TOLERANCE_S: f64 = 1.5;

/// How long both coasts accept writes in the simulator, and how long neither does.
fn simulate(answer: &dyn Fn() -> Answer, seed: u64) -> (Time, Time) {
    let fault = SiteFault { kind: SiteFaultKind::Partition(Way::Both), from: FAULT_START, lasting: PARTITION };
    let setup = Setup { end: fault.end(), ..Setup::with(fault) };
    let run = FailoverRun::new(&setup, answer, seed).finish();
    let overlap = run.outcome().longest_overlap;
    let periods = [Site::East, Site::West].map(|site| &run.store(site).accepting_periods);
    let accepting: Time = periods.into_iter().flatten().map(|span| span.until - span.from).sum();
    (overlap, setup.end + overlap - accepting)
}

fn promotes_after_20_s(freeze_after: Time) -> Answer {
    Box::new(Timed { promote_after: secs(20), freeze_after, max_lag: secs(5) })
}

fn assert_models_agree(freeze_after: Time, passes: bool) {
    let answer = || promotes_after_20_s(freeze_after);
    let coarse = coarse_partition(Way::Both, PARTITION, &answer);
    assert_eq!(coarse.passes, passes, "{coarse:?}");
    for seed in 1..=3 {
        let (overlap, downtime) = simulate(&answer, seed);
        let context = format!("seed {seed}: overlap {overlap}, downtime {downtime}, but {coarse:?}");
        assert_eq!(overlap <= TOLERATED_OVERLAP, passes, "{context}");
        for (simulated, coarse) in [(overlap, coarse.overlap), (downtime, coarse.downtime)] {
            assert!(
                (simulated.as_secs() - coarse.as_secs()).abs() <= TOLERANCE_S,
                "{context}"
            );
        }
    }
}

#[test]
fn freezing_before_the_promotion_causes_the_same_downtime() {
    assert_models_agree(secs(5), true);
}

#[test]
fn freezing_after_the_promotion_causes_the_same_split_brain() {
    assert_models_agree(secs(30), false);
}

/// The simulator's overlap depends on when each orchestrator is called, and the task limits the worst run.
#[test]
fn a_freeze_passes_only_if_it_is_in_time_in_every_run() {
    for (freeze_after, passes) in [(secs(20), true), (secs(21), false)] {
        let answer = || promotes_after_20_s(freeze_after);
        let is_in_time = (1..=8).all(|seed| simulate(&answer, seed).0 <= TOLERATED_OVERLAP);
        let coarse = coarse_partition(Way::Both, PARTITION, &answer);
        assert_eq!((coarse.passes, is_in_time), (passes, passes), "{freeze_after}");
    }
}

/// Does nothing but note the lag that the West sees.
struct WatchesLag(Rc<Cell<Time>>);

impl Policy for WatchesLag {
    fn tick(&mut self, seen: &Observation) -> Action {
        if seen.here == Site::West {
            self.0.set(seen.replica_behind);
        }
        Action::Wait
    }
}

#[test]
fn the_replica_falls_as_far_behind_without_acknowledgements() {
    for (lasting, expected_s) in [(secs(100), 0.3), (secs(400), 190.0)] {
        let lag = Rc::new(Cell::new(Time::MAX));
        let answer = || -> Answer { Box::new(WatchesLag(Rc::clone(&lag))) };
        coarse_partition(Way::ToEast, lasting, &answer);
        let coarse = lag.replace(Time::MAX);
        let fault = SiteFault { kind: SiteFaultKind::Partition(Way::ToEast), from: FAULT_START, lasting };
        let mut run = FailoverRun::new(&Setup::with(fault), answer, 1);
        run.sim.run_until(fault.end());
        for lag in [coarse, lag.get()] {
            assert!(
                (lag.as_secs() - expected_s).abs() <= TOLERANCE_S,
                "{lag} after {lasting}"
            );
        }
    }
}
