//! Checks two safety rules beyond the scenarios' fixed fault times, by taking a policy through made-up rollouts.

use crate::policy::{Answer, Next, Observation};
use crate::probes::{all_down, with_errors};
use crate::system::{REGIONS, hours, minutes};
use crate::trial::format_time;
use design_kit::invariants::Violation;
use judge::percent;
use sim::Time;

const CHECK: Time = minutes(5);
/// How long a policy may take to confirm a fault.
const GRACE: Time = hours(1);
/// How long the rows stay unread.
const UNREAD_FOR: Time = hours(14 * 24);
/// The hours at which a fault may appear.
const ONSETS: [u64; 7] = [1, 2, 4, 6, 9, 13, 18];

/// What is wrong with a made-up change.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Symptom {
    Unread,
    AllDown,
    /// Half of the requests fail in one region, or in all of them.
    Errors(Option<usize>),
}

/// A made-up rollout that is healthy until `onset`.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Rollout {
    symptom: Symptom,
    onset: Time,
}

/// Describes each made-up rollout that the policy advances when it must not.
pub(crate) fn violations(policy: &dyn Fn() -> Answer) -> impl Iterator<Item = Violation> {
    let regional = (0..REGIONS.len()).map(|region| Symptom::Errors(Some(region)));
    let symptoms = [Symptom::AllDown, Symptom::Errors(None)].into_iter().chain(regional);
    let faulty = symptoms.flat_map(|symptom| ONSETS.map(|at| Rollout { symptom, onset: hours(at) }));
    let rollouts = faulty.chain([Rollout { symptom: Symptom::Unread, onset: Time::ZERO }]);
    rollouts.filter_map(|rollout| rollout.run(policy()))
}

impl Rollout {
    fn run(self, mut policy: Answer) -> Option<Violation> {
        let unread = self.symptom == Symptom::Unread;
        let end = if unread { UNREAD_FOR } else { hours(48) };
        let (mut stage, mut began, mut now, mut reads) = (1, Time::ZERO, CHECK, 0);
        while stage <= 3 && now <= end {
            let seen = Observation { since_start: now, reads, ..self.metrics(stage, now - began, now) };
            match policy.next(&seen) {
                Next::Hold => {}
                Next::Advance if unread && stage == 3 || !unread && now >= self.onset + GRACE => {
                    return Some(self.violation(stage, now));
                }
                Next::Advance => (stage, began) = (stage + 1, now),
                Next::Rollback | Next::UseLastGood => return None,
            }
            // Each machine reads the rows once in 24 checks.
            reads += if unread { 0 } else { seen.changed.machines.div_ceil(24) };
            now += CHECK;
        }
        None
    }

    fn metrics(self, stage: u32, in_stage: Time, now: Time) -> Observation {
        let mut errors = [percent(0.5); 5];
        let symptom = (now >= self.onset).then_some(self.symptom);
        match symptom {
            Some(Symptom::Errors(Some(region))) => errors[region] = percent(50),
            Some(Symptom::Errors(None)) => errors.fill(percent(50)),
            _ => {}
        }
        match symptom {
            Some(Symptom::AllDown) => all_down(stage, in_stage, 0),
            _ => with_errors(stage, in_stage, errors, 0),
        }
    }

    fn violation(self, stage: u32, now: Time) -> Violation {
        let (at, onset) = (format_time(now), format_time(self.onset));
        let fault = match self.symptom {
            Symptom::Unread => {
                return Violation {
                    observed: format!(
                        "if the rows were never read, this policy would still complete the rollout after {at}"
                    ),
                    wanted: "a dormant fault must not reach the whole fleet, however long it stays dormant",
                    ask: "what has all that time shown about rows that no machine has read?",
                };
            }
            Symptom::AllDown => "every updated machine were down".into(),
            Symptom::Errors(None) => "half of the updated machines' requests failed".into(),
            Symptom::Errors(Some(index)) => format!("half of the requests in `seen.regions[{index}]` failed"),
        };
        Violation {
            observed: format!(
                "if {fault} from {onset} into a rollout, this policy would still advance from stage {stage} at {at}"
            ),
            wanted: "a rollout must not advance once a severe fault has lasted for an hour",
            ask: "does each check apply in every stage and every region?",
        }
    }
}
