//! How the operate step probes a policy and checks its invariants.

use designs::coast_to_coast_failover::internal::first_violation;
use designs::coast_to_coast_failover::policy::{Action, Observation, Policy, Site};
use designs::coast_to_coast_failover::probes::Probes;
use designs::coast_to_coast_failover::rules::{NeverPromote, Timed};
use sim::{Time, secs};

/// Forgets to check whether it has a majority.
struct Frozen;

impl Policy for Frozen {
    fn tick(&mut self, observation: &Observation) -> Action {
        if observation.majority_for.max(observation.primary_silent) >= secs(8) {
            Action::Freeze
        } else {
            Action::Wait
        }
    }
}

#[test]
fn probes_identify_a_policy() {
    let probes = |max_lag| {
        let rule = Timed { promote_after: secs(12), freeze_after: secs(8), max_lag };
        Probes::of(&|| Box::new(rule))
    };
    let (promotes_after, freezes_after) = (Some(secs(12)), Some(secs(8)));
    let timed = Probes { promotes_after, freezes_after, ever_promotes: true, max_lag: secs(5), ..Probes::default() };
    assert_eq!(probes(secs(5)), timed);
    let no_lag = probes(Time::ZERO);
    assert!(no_lag.refuses_any_lag && no_lag.ever_promotes && no_lag.promotes_after.is_none());
    let always = Probes::of(&|| Box::new(Frozen));
    assert!(always.freezes_when_healthy && always.freezes_remotely && !always.ever_promotes);
}

const HOUR: Time = secs(3_600);
const SAFE: Timed = Timed { promote_after: secs(12), freeze_after: secs(8), max_lag: secs(5) };

/// A safe policy, except that it takes one action under one condition.
#[derive(Clone, Copy)]
struct Except(fn(&Observation) -> bool, Action);

impl Policy for Except {
    fn tick(&mut self, seen: &Observation) -> Action {
        if self.0(seen) { self.1 } else { { SAFE }.tick(seen) }
    }
}

#[test]
fn safe_policies_break_no_rule() {
    assert!(first_violation(&|| Box::new(SAFE)).is_none());
    assert!(first_violation(&|| Box::new(NeverPromote)).is_none());
}

#[test]
fn a_violation_reports_when_it_starts() {
    let gives_up = Except(|s| s.primary_silent >= HOUR, Action::Promote(Site::West));
    let thaws = Except(|s| !s.with_majority && s.majority_for >= HOUR, Action::Wait);
    let returns = Except(
        |s| s.primary == Site::West && s.since_promotion >= HOUR,
        Action::Promote(Site::East),
    );
    for (policy, expected) in [
        (gives_up, "unresponsive for 3600 s"),
        (thaws, "still partitioned after 3600 s"),
        (returns, "3600 s after the failover"),
    ] {
        let observed = first_violation(&|| Box::new(policy)).unwrap().observed;
        assert!(observed.contains(expected), "{observed}");
    }
}
