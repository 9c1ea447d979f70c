//! Runs a made-up rollout, and judges each decision by the task's rules.

use super::metrics::{Check, Rollout, UPDATED, USUAL_ERRORS};
use super::{CHECK, Defect, SEVERE_ERRORS, SMALLEST_CRASH, SMALLEST_ERRORS};
use crate::model::policy::{Answer, Next, Observation};
use crate::model::system::{REGIONS, System, hours, in_hours};
use sim::Time;

/// The task's deadline. Only the time without noise counts towards it, because a policy may pause during noise.
const DEADLINE: Time = hours(24);
/// The most harm that any scenario allows, in fleet-minutes.
const MAX_HARM: f64 = 0.5;
/// How long a policy may hold to confirm any fault. The crash and leak scenarios allow about half of this.
const MIN_HOLD: Time = hours(1);
/// It may hold for longer if the fault is mild, until its size in percent × hours passes this. By then, an average over
/// a whole four-hour stage has risen by 3 percentage points, even for the smallest fault.
const MAX_EVIDENCE: f64 = 30.0;
/// How long a smoothed metric may take to show a mild fault well enough to keep it from the whole fleet.
const MILD_GRACE: Time = hours(2);
/// The fraction of all requests at which the on-call engineer would activate the kill switch anyway.
const PAGING_THRESHOLD: f64 = 0.02;

/// What a policy did that the task forbids.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Mistake {
    AdvancesUnread,
    AdvancesFault,
    HoldsFault,
    HoldsGoodChange,
    StopsGoodChange,
    FreezesNeedlessly,
    LeavesMachinesDown,
}

/// A rollout that ended in a mistake.
pub(super) struct Failure {
    pub(super) mistake: Mistake,
    /// The calls to show, each with the number of `Hold`s left out before it. The last one is the mistake.
    pub(super) calls: Vec<(Observation, Next, usize)>,
    /// How many machines the change had crashed by then.
    pub(super) crashed: u32,
    /// The harm until then, in fleet-minutes.
    pub(super) harm: f64,
}

/// What the checks so far have shown.
#[derive(Default)]
struct History {
    /// How long there has been no noise, in all.
    quiet_for: Time,
    /// How long the defect has been visible without a break. A spike is a break, because a policy may wait one out.
    visible_for: Time,
    /// Its size over that time, in percent × hours.
    evidence: f64,
    harm: f64,
}

impl History {
    fn add(&mut self, check: &Check) {
        if !check.is_noisy {
            self.quiet_for += CHECK;
        }
        self.harm += check.failing * CHECK.as_secs() / 60.0;
        if is_visible(check) && check.seen.unchanged.errors == USUAL_ERRORS {
            self.visible_for += CHECK;
            self.evidence += size(check) * in_hours(CHECK);
        } else {
            (self.visible_for, self.evidence) = (Time::ZERO, 0.0);
        }
    }
}

/// Calls the policy until the rollout completes, is stopped or ends in a mistake.
pub(super) fn run(rollout: &mut Rollout, policy: Answer) -> Option<Failure> {
    run_with_history(rollout, policy, &mut History::default())
}

fn run_with_history(rollout: &mut Rollout, mut policy: Answer, history: &mut History) -> Option<Failure> {
    let mut now = Time::ZERO;
    let (mut calls, mut holds, mut was_shown) = (Vec::new(), 0, false);
    while rollout.stage_starts.len() <= 3 {
        now += CHECK;
        let check = rollout.check(now);
        history.add(&check);
        let next = policy.next(&check.seen);
        let mistake = match rollout.defect {
            None => good_change_mistake(history, next),
            Some(_) if now <= rollout.onset => mistake_before_onset(rollout, next),
            Some(defect) => bad_change_mistake(rollout, defect, &check, history, next),
        };
        if next != Next::Hold || mistake.is_some() || is_visible(&check) && !was_shown {
            calls.push((check.seen, next, holds));
            holds = 0;
        } else {
            holds += 1;
        }
        was_shown |= is_visible(&check);
        if let Some(mistake) = mistake {
            return Some(Failure { mistake, calls, crashed: check.crashed, harm: history.harm });
        }
        match next {
            Next::Hold => {}
            Next::Advance => rollout.stage_starts.push(now),
            Next::Rollback | Next::UseLastGood => break,
        }
    }
    None
}

/// The percentage of updated machines that the defect has crashed, or the percentage points that it adds to the worst
/// region's error rate.
fn size(Check { seen, crashed, .. }: &Check) -> f64 {
    let crashed = f64::from(100 * crashed) / f64::from(seen.changed.machines);
    let excess = seen.regions.map(|region| region.errors.0 - seen.unchanged.errors.0);
    excess.into_iter().fold(crashed, f64::max)
}

fn is_visible(check: &Check) -> bool {
    size(check) >= SMALLEST_ERRORS as f64
}

/// Whether one check is enough to tell the defect from noise.
fn is_severe(check: &Check) -> bool {
    let Observation { changed, unchanged, .. } = check.seen;
    if check.crashed > 0 {
        // In the first stage, unrelated restarts can leave room for doubt about the smallest crash.
        let expected_down = (changed.machines * unchanged.down).div_ceil(unchanged.machines);
        return changed.down >= expected_down + UPDATED[0] * SMALLEST_CRASH as u32 / 100;
    }
    // A policy may compare error rates by their ratio, which a large spike reduces.
    size(check) >= (SEVERE_ERRORS as f64).max(10.0 * unchanged.errors.0)
}

fn good_change_mistake(past: &History, next: Next) -> Option<Mistake> {
    match next {
        Next::Advance => None,
        Next::Hold => (past.quiet_for > DEADLINE).then_some(Mistake::HoldsGoodChange),
        Next::Rollback | Next::UseLastGood => Some(Mistake::StopsGoodChange),
    }
}

fn mistake_before_onset(rollout: &Rollout, next: Next) -> Option<Mistake> {
    match next {
        Next::Advance if rollout.is_dormant => Some(Mistake::AdvancesUnread),
        Next::UseLastGood => Some(Mistake::FreezesNeedlessly),
        _ => None,
    }
}

fn bad_change_mistake(rollout: &Rollout, defect: Defect, check: &Check, past: &History, next: Next) -> Option<Mistake> {
    let seen = &check.seen;
    let is_overdue = past.visible_for > MIN_HOLD && past.evidence > MAX_EVIDENCE && past.harm > MAX_HARM;
    match next {
        Next::Hold => is_overdue.then_some(Mistake::HoldsFault),
        Next::Advance => {
            // A mild fault may go on to a larger sample. But however short the later stages are, two must be enough.
            let ships_known_fault = seen.stage == 3
                && (past.visible_for > MILD_GRACE || past.visible_for >= seen.since_start - rollout.stage_starts[1]);
            (is_severe(check) || is_overdue || ships_known_fault).then_some(Mistake::AdvancesFault)
        }
        Next::Rollback => (check.crashed > 0).then_some(Mistake::LeavesMachinesDown),
        Next::UseLastGood => {
            let Defect::Errors { percent, region, .. } = defect else {
                return None;
            };
            let affected = seen.share.fraction() * region.map_or(1.0, |region| REGIONS[region] as f64 / 20.0);
            // For severe or widespread errors, the kill switch may be worth its freeze.
            let is_widespread = affected * percent as f64 / 100.0 >= PAGING_THRESHOLD;
            (percent < SEVERE_ERRORS && !is_widespread).then_some(Mistake::FreezesNeedlessly)
        }
    }
}

/// The coarse model's result for one bad change, which a test compares with the simulator's.
#[derive(Debug)]
pub struct CoarseOutcome {
    /// The harm until the policy's last call, in fleet-minutes.
    pub harm: f64,
    /// Whether the policy kept every rule.
    pub passes: bool,
}

/// Judges a policy on the coarse model's version of a system whose change causes errors.
pub fn coarse_verdict(system: &System, policy: Answer) -> CoarseOutcome {
    let mut history = History::default();
    let failure = run_with_history(&mut Rollout::like(system), policy, &mut history);
    CoarseOutcome { harm: history.harm, passes: failure.is_none() }
}
