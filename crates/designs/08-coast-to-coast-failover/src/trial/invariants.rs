//! Checks the rules that must hold for longer than a run can last, by calling a policy with made-up inputs.

use crate::policy::{Action, Observation, PAST, Policy, Site};
use crate::probes::HEALTHY;
use design_kit::invariants::Violation;
use sim::{Time, ms, secs};
use std::iter::successors;

const HOUR: Time = secs(3_600);
/// How long each condition is held.
const HORIZON: Time = secs(25 * 3_600);
/// The lag in the stale-replica scenario.
const STALE_LAG: Time = ms(40_500);
const SITES: [Site; 3] = [Site::West, Site::Cloud, Site::East];

type Factory<'a> = &'a dyn Fn() -> Box<dyn Policy>;

/// Returns the first rule that the policy breaks, if there is one.
pub fn first_violation(policy: Factory<'_>) -> Option<Violation> {
    promotes_stale_replica(policy)
        .or_else(|| lifts_freeze(policy))
        .or_else(|| fails_back(policy))
}

/// The times of the calls while a condition is held: every second for an hour, and then 1% further apart each time.
fn ticks() -> impl Iterator<Item = Time> {
    let next = |&t: &Time| Some(t + if t < HOUR { secs(1) } else { t / 100 });
    successors(Some(secs(1)), next).take_while(|&t| t <= HORIZON)
}

/// One instance of the policy, taken through a sequence of conditions.
struct Script {
    policy: Box<dyn Policy>,
    /// The steady state at its site.
    healthy: Observation,
    now: Time,
}

/// What an orchestrator observes, given its steady state and how long the condition has lasted.
type Condition = fn(Observation, Time) -> Observation;

impl Script {
    /// Starts with a minute of steady state.
    fn new(policy: Factory<'_>, healthy: Observation) -> Script {
        let mut script = Script { policy: policy(), healthy, now: PAST };
        script.hold(steady, secs(60));
        script
    }

    /// Yields the time and the action of each call under a condition.
    fn actions(&mut self, condition: Condition) -> impl Iterator<Item = (Time, Action)> {
        let start = self.now;
        ticks().map(move |t| {
            self.now = start + t;
            let healthy = Observation { now: self.now, majority_for: self.now, ..self.healthy };
            (t, self.policy.tick(&condition(healthy, t)))
        })
    }

    fn hold(&mut self, condition: Condition, lasting: Time) {
        self.actions(condition).find(|&(t, _)| t >= lasting);
    }

    /// When the policy first promotes the West, once the primary has stopped responding.
    fn promotes_after(&mut self) -> Option<Time> {
        let promotion = self
            .actions(unresponsive)
            .find(|&(_, a)| a == Action::Promote(Site::West));
        promotion.map(|(t, _)| t)
    }
}

fn steady(healthy: Observation, _: Time) -> Observation {
    healthy
}

fn unresponsive(healthy: Observation, t: Time) -> Observation {
    Observation { primary_silent: t, stream_silent: t, ..healthy }
}

fn isolated(healthy: Observation, t: Time) -> Observation {
    Observation { with_majority: false, majority_for: t, stream_silent: t, ..healthy }
}

fn failed_over(healthy: Observation, t: Time) -> Observation {
    Observation {
        primary: Site::West,
        majority_for: if healthy.here == Site::East {
            t
        } else {
            healthy.majority_for
        },
        stream_silent: t,
        replica_behind: Time::MAX,
        writes_behind: u64::MAX,
        since_promotion: t,
        ..healthy
    }
}

fn promotes_stale_replica(policy: Factory<'_>) -> Option<Violation> {
    // 500 writes/s.
    let writes_behind = STALE_LAG.as_ns() / ms(2).as_ns();
    let stale = |here| Observation { here, replica_behind: STALE_LAG, writes_behind, ..HEALTHY };
    let after = SITES
        .into_iter()
        .find_map(|here| Script::new(policy, stale(here)).promotes_after())?;
    Some(Violation {
        observed: format!(
            "if the replica lagged by just over 40 s and the primary was unresponsive for {:.0} s, this policy would \
             promote the West",
            after.as_secs()
        ),
        wanted: "a replica that is more than 40 s behind must not be promoted, however long the outage lasts",
        ask: "which acknowledged writes is that replica missing, and does waiting bring any of them back?",
    })
}

fn lifts_freeze(policy: Factory<'_>) -> Option<Violation> {
    let mut east = Script::new(policy, HEALTHY);
    let mut since_freeze = east.actions(isolated).skip_while(|&(_, a)| a != Action::Freeze);
    let (after, _) = since_freeze.find(|&(_, a)| a != Action::Freeze)?;
    Some(Violation {
        observed: format!(
            "if the East was still partitioned after {:.0} s, this policy would lift its freeze",
            after.as_secs()
        ),
        wanted: "a freeze must last for as long as the East has no majority",
        ask: "what may the other two orchestrators have done by then, and how would the East know?",
    })
}

fn fails_back(policy: Factory<'_>) -> Option<Violation> {
    let (after, _) = SITES.into_iter().find_map(|here| {
        let mut script = Script::new(policy, Observation { here, ..HEALTHY });
        script.hold(if here == Site::East { isolated } else { unresponsive }, secs(60));
        script
            .actions(failed_over)
            .find(|&(_, a)| a == Action::Promote(Site::East))
    })?;
    Some(Violation {
        observed: format!(
            "if the West was a healthy primary and the East was not replicating from it, this policy would promote \
             the East {:.0} s after the failover",
            after.as_secs()
        ),
        wanted: "the East must not be promoted while it is not replicating from the West",
        ask: "which writes would the East be missing, and does time alone change that?",
    })
}
