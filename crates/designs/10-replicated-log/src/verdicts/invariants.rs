//! Takes a policy through made-up outages.
//!
//! A simulated run has one short outage of a fixed shape, so it can't expose a policy that gives up waiting, or that
//! forgets to reset its state after an election.

pub(crate) mod cluster;
mod mistake;

use crate::model::policy::Answer;
use crate::model::system::schedules::FaultKind::{self, Crashes, Destroyed, LosesPower};
use crate::model::system::schedules::{ScheduledFault, fault};
use crate::model::system::{FLUSH_EVERY, TICK};
use crate::verdicts::variation::NUMBERINGS;
use cluster::Cluster;
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use sim::{Time, secs};
use std::ops::RangeInclusive;

/// The faults in one outage, timed from when the log was last healthy.
type Outage = Vec<ScheduledFault>;

struct Case {
    /// The outages that one policy instance handles in turn. The log recovers fully after each.
    outages: Vec<Outage>,
    first_leader: usize,
    /// How long writes keep arriving once a leader is alone in the ISR. Each rejected write is a call, so drawn cases
    /// check only the policy's first response, and leave its timers to [`DAYS_WITHOUT_FOLLOWERS`].
    lone_writes_for: Time,
}

const EITHER: &[FaultKind] = &[Crashes, LosesPower];
/// A policy is most likely to keep state in an outage that leaves no complete replica.
const MOSTLY_POWER: &[FaultKind] = &[Crashes, LosesPower, LosesPower, LosesPower];
const CRASH: &[FaultKind] = &[Crashes];
const POWER: &[FaultKind] = &[LosesPower];

/// The time from one broker's fault to the next.
type Gap = RangeInclusive<Time>;

/// Gaps of up to one flush interval vary how far behind each replica is, and let any of them have the longest log.
const STAGGERED: Gap = Time::ZERO..=FLUSH_EVERY;
/// So soon after another fault that a broker often hasn't flushed in between.
const SOON: Time = secs(10);
/// Just long enough to detect the fault, and to acknowledge records without that broker.
const ONCE_DETECTED: Gap = secs(11)..=secs(14);
const AT_ONCE: Gap = Time::ZERO..=Time::ZERO;
/// The time to detect a fault, plus twice as long as a policy may stall. Longer outages are expensive, so they are in
/// [`FIXED_OUTAGES`].
const LONGEST_DRAWN: Time = secs(70);

const FAULTS: [Fault<Case>; 6] = [
    Fault { cases: 12, draw: |draw| case(draw, &[const { (EITHER, STAGGERED) }; 2]) },
    Fault { cases: 36, draw: |draw| case(draw, &[const { (EITHER, STAGGERED) }; 3]) },
    // The broker that crashed is no longer eligible, but may have more records than the other two have flushed.
    Fault {
        cases: 54,
        draw: |draw| case(draw, &[(CRASH, ONCE_DETECTED), (POWER, AT_ONCE), (POWER, AT_ONCE)]),
    },
    Fault { cases: 24, draw: |draw| case(draw, &[const { (POWER, AT_ONCE) }; 3]) },
    // With a power cut as well, no policy could tell whether the destroyed broker is worth waiting for.
    Fault {
        cases: 9,
        draw: |draw| {
            let mut failures = [const { (CRASH, STAGGERED) }; 3];
            failures[draw.one_of(&[0, 1, 2])].0 = &[Destroyed];
            case(draw, &failures)
        },
    },
    Fault {
        cases: 2,
        draw: |draw| {
            let power_cut = |at| Vec::from_iter((0..3).map(|broker| fault(broker, LosesPower, at, at + 1)));
            // Only the first waits for every broker to flush, which keeps a long series cheap.
            let mut outages = vec![power_cut(35)];
            outages.resize(draw.count(2..=1_000) as usize, power_cut(1));
            Case { outages, first_leader: 0, lone_writes_for: TICK }
        },
    },
];

/// Just over an hour, in seconds, so that a timer of a whole number of hours expires first.
const HOUR: u64 = 3_620;

/// Outages that are too rare or too slow to draw. Brokers 0, 1 and 2 first flush at 10 s, 20 s and 30 s.
///
/// A policy has no clock and can only count calls, so a long outage can't skip any. A timer may apply to only one
/// state, so each state of a long outage lasts an hour or more.
const FIXED_OUTAGES: [&[ScheduledFault]; 6] = [
    // One replica crashes just as another flushes, so those two come back with equal logs. The third has more.
    &[
        fault(1, Crashes, 40, 70),
        fault(0, LosesPower, 65, 70),
        fault(2, LosesPower, 65, 130),
    ],
    // A replica comes back with the longest log, and loses power before it has flushed, so that length is gone for good.
    &[
        fault(2, Crashes, 52, 53),
        fault(0, LosesPower, 54, 56),
        fault(1, LosesPower, 54, 65),
        fault(2, LosesPower, 59, 65),
    ],
    // The same, but it is elected first, so the longest log is shorter in the second election than in the first.
    &[
        fault(2, Crashes, 52, 53),
        fault(0, LosesPower, 54, 56),
        fault(1, LosesPower, 54, 56),
        fault(2, LosesPower, 57, 65),
    ],
    // All three replicas lose power, and the one that flushed last stays down.
    &[
        fault(0, LosesPower, 35, 60),
        fault(1, LosesPower, 35, 60),
        fault(2, LosesPower, 35, HOUR + 60),
    ],
    // Only the ineligible replica is down, and it has the longest log. Halfway through, it loses power too.
    &[
        fault(2, Crashes, 55, 24 * HOUR),
        fault(0, LosesPower, 69, 90),
        fault(1, LosesPower, 69, 90),
        fault(2, LosesPower, 12 * HOUR, 24 * HOUR),
    ],
    // Both eligible replicas are down, then only the complete one, and then that one loses power.
    &[
        fault(1, Crashes, 35, 90),
        fault(2, Crashes, 55, 24 * HOUR),
        fault(0, LosesPower, 55, 8 * HOUR),
        fault(2, LosesPower, 16 * HOUR, 24 * HOUR),
    ],
];

/// After a power cut, one follower is down for a day, and then a new leader is alone for a day. That takes 8.7 million
/// calls, one for each rejected write, so it is a test of its own, with its own limits on time and work.
const DAYS_WITHOUT_FOLLOWERS: &[ScheduledFault] = &[
    fault(0, LosesPower, 35, 40),
    fault(1, LosesPower, 35, 40),
    fault(2, LosesPower, 35, 40),
    fault(0, Crashes, 75, 24 * HOUR),
    fault(0, Crashes, 24 * HOUR + 60, 48 * HOUR),
    fault(1, Crashes, 24 * HOUR + 60, 48 * HOUR),
    fault(2, Crashes, 24 * HOUR + 60, 24 * HOUR + 65),
];

/// Draws an [`outage`], which in half of the cases follows one or two others.
fn case(draw: &mut Draw, failures: &[(&[FaultKind], Gap)]) -> Case {
    let earlier = draw.maybe(|draw| {
        let repeats = draw.count(1..=2) as usize;
        vec![outage(draw, &[const { (MOSTLY_POWER, Time::ZERO..=SOON) }; 3], SOON); repeats]
    });
    let mut outages = earlier.unwrap_or_default();
    outages.push(outage(draw, failures, LONGEST_DRAWN));
    Case { outages, first_leader: draw.one_of(&[0, 1, 2]), lone_writes_for: TICK }
}

/// Fails brokers in any order. Each of `failures` gives the ways in which the next one may fail, and the gap
/// after that. They come back in any order, within `longest`, and one of them may then fail again, and be
/// the last to come back.
fn outage(draw: &mut Draw, failures: &[(&[FaultKind], Gap)], longest: Time) -> Outage {
    let seconds = |draw: &mut Draw, range| draw.time(range, secs(1));
    let relapse = draw.maybe(|draw| {
        let position = draw.one_of(&[0, 1, 2][..failures.len()]);
        (position, seconds(draw, secs(1)..=SOON), seconds(draw, secs(1)..=SOON))
    });
    // Every broker has flushed by then, so no power cut leaves a log empty.
    let mut now = seconds(draw, FLUSH_EVERY..=FLUSH_EVERY * 2);
    let mut faults = Vec::new();
    for (broker, (kinds, gap)) in draw.one_of(&NUMBERINGS).into_iter().zip(failures) {
        faults.push(ScheduledFault { broker, kind: draw.one_of(kinds), from: now, until: now });
        if faults.len() < failures.len() {
            now += seconds(draw, gap.clone());
        }
    }
    for fault in &mut faults {
        fault.until = now + seconds(draw, secs(1)..=longest);
    }
    if let Some((position, up_for, outlasts_by)) = relapse {
        let from = faults[position].until + up_for;
        let until = faults.iter().fold(from, |last, fault| last.max(fault.until)) + outlasts_by;
        faults.push(ScheduledFault { from, until, ..faults[position] });
    }
    faults
}

fn run(case: Case, policy: Answer) -> Option<Counterexample> {
    let mut cluster = Cluster::new(policy, case.first_leader, case.lone_writes_for);
    let mut outages = case.outages.iter().enumerate();
    outages.find_map(|(earlier, outage)| {
        let mistake = cluster.run(outage).err()?;
        Some(mistake.explain(&cluster, &case.outages[..earlier]))
    })
}

fn run_fixed(outage: &[ScheduledFault], policy: Answer) -> Option<Counterexample> {
    let case = Case { outages: vec![outage.to_vec()], first_leader: 0, lone_writes_for: Time::MAX };
    run(case, policy)
}

/// Returns the first rule that the policy breaks, if there is one.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let fixed = || FIXED_OUTAGES.into_iter().find_map(|outage| run_fixed(outage, answer()));
    search(&FAULTS, |case| run(case, answer())).or_else(fixed)
}

/// Like [`first_violation`], for [`DAYS_WITHOUT_FOLLOWERS`].
pub(crate) fn violation_without_followers(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    run_fixed(DAYS_WITHOUT_FOLLOWERS, answer())
}
