//! The test that takes a policy through made-up outages, and the model's runs that justify it.

use designs::replicated_log::operate::repeated_long_outages;
use designs::replicated_log::system::schedules::FaultKind::{self, Crashes, LosesPower};
use designs::replicated_log::system::schedules::ScheduledFault;
use designs::replicated_log::system::{Fate, System, SystemRun};
use designs::replicated_log::{Answer, Elect, Election, Policy, Replica, Settings};
use sim::secs;

/// Waits only for the eligible replicas.
const ELIGIBLE: Settings = Settings { election: Election::Eligible, ..Settings::RECOMMENDED };

/// Waits for every replica if none is known to be complete, as the solution does, but for only this many calls.
struct Waits(u32);

impl Policy for Waits {
    fn accepts(&mut self, in_sync: u32) -> bool {
        in_sync >= 2
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        self.0 = self.0.saturating_sub(1);
        let complete = replicas.iter().find(|r| r.up && r.eligible && !r.lost_power);
        let is_ready = self.0 == 0 || replicas.iter().all(|r| r.up);
        let leader = complete.or(replicas.iter().max_by_key(|r| r.records).filter(|_| is_ready));
        leader.map_or(Elect::Nobody, |r| Elect::Broker(r.number))
    }
}

/// Never elects a leader.
struct Absent;

impl Policy for Absent {
    fn accepts(&mut self, in_sync: u32) -> bool {
        in_sync >= 2
    }

    fn elect(&mut self, _: &[Replica]) -> Elect {
        Elect::Nobody
    }
}

fn lost(policy: impl Policy + 'static, faults: &[(usize, FaultKind, u64, u64)]) -> f64 {
    let fault = |&(broker, kind, from, until)| ScheduledFault { broker, kind, from: secs(from), until: secs(until) };
    let system = System { faults: faults.iter().map(fault).collect(), ..System::default() };
    let run = SystemRun::new(&system, Some(Box::new(policy)), 1).finish();
    run.totals().per_run(Fate::Lost)
}

#[test]
fn only_a_policy_that_waits_for_every_replica_passes() {
    let report = repeated_long_outages(|| Box::new(Waits(u32::MAX)));
    assert!(report.passed, "{report}");
    let report = repeated_long_outages(|| Box::new(ELIGIBLE));
    assert!(
        !report.passed && report.observed.contains("was down had more"),
        "{report}"
    );
}

#[test]
fn each_kind_of_mistake_is_named_and_has_a_story() {
    let says = |answer: fn() -> Answer, expected, ending| {
        let report = repeated_long_outages(answer);
        assert!(!report.passed && report.observed.contains(expected), "{report}");
        let events = report.example.unwrap().events;
        assert!(events.last().unwrap().text.contains(ending), "{events:?}");
    };
    says(|| Box::new(ELIGIBLE), "was down had more", "will come back and discard");
    // Runs out of calls in the first outage that lasts a day.
    says(
        || Box::new(Waits(864_001)),
        "24\u{202f}h after the leader's failure was detected",
        "discard 500",
    );
    says(|| Box::new(Absent), "elected no leader", "still no leader");
    says(
        || Box::new(Settings { min_in_sync: 1, ..ELIGIBLE }),
        "only the leader",
        "is lost",
    );
    says(
        || Box::new(Settings { min_in_sync: 4, ..ELIGIBLE }),
        "rejected every write",
        "keep timing out",
    );
}

#[test]
fn an_ineligible_replica_can_have_the_most_acknowledged_records() {
    let faults = [(2, Crashes, 25, 70), (0, LosesPower, 39, 55), (1, LosesPower, 39, 55)];
    let avoidable = lost(ELIGIBLE, &faults) - lost(Waits(u32::MAX), &faults);
    assert!((400.0..600.0).contains(&avoidable), "{avoidable}");
}

/// The weakness that the debrief and the solution's comment describe.
#[test]
fn electing_the_longest_of_diverged_logs_discards_acknowledged_records() {
    let crashes = [(0, Crashes, 20, 57), (2, Crashes, 29, 57), (1, Crashes, 40, 70)];
    let faults = [&crashes[..], &[(0, LosesPower, 61, 70), (2, LosesPower, 61, 70)]].concat();
    let lost = lost(Waits(u32::MAX), &faults);
    // Only the last second of records was on no disk.
    assert!(lost > 1_400.0, "{lost}");
}
