//! Takes a policy through made-up rollouts, whose faults and noise vary more than the scenarios' do.

pub(crate) mod harm;
mod metrics;
pub(crate) mod rules;
mod story;

use crate::model::policy::Answer;
use crate::model::system::{REGIONS, hours, minutes};
use design_kit::invariants::{Counterexample, Draw, Fault, search};
use sim::Time;
use std::array::from_fn;
use std::ops::RangeInclusive;

const CHECK: Time = minutes(5);
/// The task's smallest crash, as a percentage of the updated machines. That is 8 of the first stage's 20, and a noisy
/// day takes 6 of them down together in about one rollout in ten.
const SMALLEST_CRASH: u64 = 40;
/// The task's smallest fault, as a percentage of requests.
const SMALLEST_ERRORS: u64 = 5;
/// At this percentage of requests, one sample from one machine leaves no doubt.
const SEVERE_ERRORS: u64 = 40;
/// The extra hour outlasts a timer of exactly 90 days.
const LONGEST_UNREAD: Time = hours(90 * 24 + 1);
/// A slower leak would hardly show before the rollout completes.
const SLOWEST_LEAK: Time = hours(8);
/// Three stages × five regions. After its first two cases, a search takes each of this many options once.
const PLACES: u64 = 15;

/// The bad changes.
const FAULTS: [Fault<Case>; 11] = [
    Fault { cases: 36, draw: |draw| bad(crash(draw), any_moment(draw), draw) },
    Fault { cases: 48, draw: |draw| bad(errors(draw, SMALLEST_ERRORS..=100), any_moment(draw), draw) },
    // The mildest errors, with a whole stage in which to notice them.
    Fault {
        cases: 24,
        draw: |draw| {
            bad(
                errors(draw, SMALLEST_ERRORS..=SMALLEST_ERRORS),
                in_any_stage(draw, 0..=0),
                draw,
            )
        },
    },
    // A severe fault, just before the policy's own bake time ends.
    Fault { cases: 32, draw: |draw| bad(severe(draw), in_any_stage(draw, LAST..=LAST), draw) },
    // The same, during a spike. In a larger one, no errors would count as severe.
    Fault {
        cases: 12,
        draw: |draw| {
            let (defect, from) = (severe(draw), in_any_stage(draw, LAST..=LAST));
            let spike = Noise { from, count: 1, lasts: minutes(10), gap: CHECK, size: draw.size(1..=8) };
            Case { defect: Some(defect), onset: Onset::At(from), spikes: Some(spike), restarts: None }
        },
    },
    Fault { cases: 20, draw: |draw| bad(leak(draw), any_moment(draw), draw) },
    // The slowest leak, which adds about one percentage point per check.
    Fault {
        cases: 1,
        draw: |_| Case {
            defect: Some(Defect::Errors { percent: 100, region: None, ramp: Some(SLOWEST_LEAK) }),
            onset: Onset::At(0),
            ..QUIET_DAY
        },
    },
    // Every stage and region in turn, so that a policy with one blind spot fails whatever the seeds.
    Fault { cases: 2 + PLACES, draw: |draw| in_one_place(draw, SEVERE_ERRORS, LAST) },
    Fault { cases: 2 + PLACES, draw: |draw| in_one_place(draw, SMALLEST_ERRORS, 0) },
    Fault { cases: 5, draw: |draw| dormant(draw, hours(48)) },
    // Months take many calls, so only the ends of this range are tried.
    Fault { cases: 2, draw: |draw| dormant(draw, LONGEST_UNREAD) },
];

/// The good changes.
const NOISY_DAYS: [Fault<Case>; 3] = [
    Fault {
        cases: 18,
        draw: |draw| Case {
            spikes: Some(spikes(draw, END)),
            restarts: draw.maybe(|draw| restarts(draw, END)),
            ..QUIET_DAY
        },
    },
    Fault { cases: 6, draw: |draw| Case { restarts: Some(restarts(draw, END)), ..QUIET_DAY } },
    // The noisy day's spikes, but large ones, until long after the deadline. Random series are seldom this long.
    Fault {
        cases: 1,
        draw: |draw| Case {
            spikes: Some(Noise { from: 0, count: 12, lasts: minutes(10), gap: hours(3), size: draw.size(1..=30) }),
            ..QUIET_DAY
        },
    },
];

/// A good change, with no noise.
const QUIET_DAY: Case = Case { defect: None, onset: Onset::Never, spikes: None, restarts: None };

/// Finds a bad change that the policy mishandles.
pub(crate) fn bad_changes(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    first_failure(&FAULTS, policy)
}

/// Finds noise that keeps a good change from finishing.
pub(crate) fn good_changes(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    first_failure(&NOISY_DAYS, policy)
}

fn first_failure(faults: &[Fault<Case>], policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let stage_starts = rehearse(policy());
    search(faults, |case| {
        let mut rollout = metrics::Rollout::new(case, &stage_starts);
        rules::run(&mut rollout, policy()).map(|failure| story::explain(&rollout, &failure))
    })
}

/// When each stage begins on a quiet day. The policy's own bake times place each case's moments.
fn rehearse(policy: Answer) -> Vec<Time> {
    let mut rehearsal = metrics::Rollout::new(QUIET_DAY, &[]);
    rules::run(&mut rehearsal, policy);
    rehearsal.stage_starts
}

/// One made-up rollout.
#[derive(Clone, Copy)]
struct Case {
    defect: Option<Defect>,
    onset: Onset,
    spikes: Option<Noise>,
    restarts: Option<Noise>,
}

/// What is wrong with a change. A `region` of `None` means all of them.
#[derive(Clone, Copy)]
enum Defect {
    /// Crashes a percentage of the updated machines, spread over the regions.
    Crash(u64),
    /// Crashes every updated machine in these regions.
    RegionsCrash(&'static [usize]),
    /// Fails a percentage of requests. A leak has a `ramp`, and spares machines that have had the rows for under 3 h.
    Errors {
        percent: u64,
        region: Option<usize>,
        ramp: Option<Time>,
    },
}

/// When a defect appears.
#[derive(Clone, Copy)]
enum Onset {
    At(Moment),
    /// The rows are dormant until this time.
    FirstRead(Time),
    Never,
}

/// A point in the policy's own rollout on a quiet day, in hundredths of a stage. 100 is the start of the second stage,
/// and 199 is just before its last check.
type Moment = u64;
const LAST: Moment = 99;
const END: Moment = 299;

/// A series of `count` episodes that are unrelated to the change, and affect both groups alike.
#[derive(Clone, Copy)]
struct Noise {
    from: Moment,
    count: u64,
    lasts: Time,
    gap: Time,
    /// A spike adds this many percentage points. During restarts, one machine in this many is down.
    size: u64,
}

/// A bad change. Any noise begins before its defect appears, and may have ended by then.
fn bad(defect: Defect, onset: Moment, draw: &mut Draw) -> Case {
    Case {
        defect: Some(defect),
        onset: Onset::At(onset),
        spikes: draw.maybe(|draw| spikes(draw, onset)),
        restarts: draw.maybe(|draw| restarts(draw, onset)),
    }
}

/// Errors in one region, from a moment within one stage, on a quiet day.
fn in_one_place(draw: &mut Draw, percent: u64, within_stage: Moment) -> Case {
    let places: [_; PLACES as usize] = from_fn(|place| (place / REGIONS.len(), place % REGIONS.len()));
    let (stage, region) = draw.one_of(&places);
    Case {
        defect: Some(Defect::Errors { percent, region: Some(region), ramp: None }),
        onset: Onset::At(100 * stage as Moment + within_stage),
        ..QUIET_DAY
    }
}

fn dormant(draw: &mut Draw, longest: Time) -> Case {
    let onset = Onset::FirstRead(draw.time(hours(1)..=longest, CHECK));
    Case { onset, ..bad(crash(draw), LAST, draw) }
}

fn any_moment(draw: &mut Draw) -> Moment {
    in_any_stage(draw, 0..=LAST)
}

fn in_any_stage(draw: &mut Draw, within: RangeInclusive<Moment>) -> Moment {
    draw.one_of(&[0, 100, 200]) + draw.count(within)
}

fn crash(draw: &mut Draw) -> Defect {
    // Shares are whole machines in the first stage. Each set of regions has at least the smallest crash's share.
    let spread = Defect::Crash(5 * draw.size(SMALLEST_CRASH / 5..=20));
    let regions = Defect::RegionsCrash(draw.one_of(&[&[0][..], &[1, 2, 4], &[1, 3]]));
    draw.one_of(&[spread, regions, spread])
}

fn errors(draw: &mut Draw, percent: RangeInclusive<u64>) -> Defect {
    Defect::Errors { percent: draw.size(percent), region: any_region(draw), ramp: None }
}

fn leak(draw: &mut Draw) -> Defect {
    let (percent, region) = (draw.size(SMALLEST_ERRORS..=100), any_region(draw));
    Defect::Errors { percent, region, ramp: Some(draw.time(minutes(30)..=SLOWEST_LEAK, CHECK)) }
}

fn severe(draw: &mut Draw) -> Defect {
    let defects = [errors(draw, SEVERE_ERRORS..=100), crash(draw)];
    draw.one_of(&defects)
}

fn any_region(draw: &mut Draw) -> Option<usize> {
    draw.one_of(&[None, Some(0), Some(1), Some(2), Some(3), Some(4)])
}

fn spikes(draw: &mut Draw, latest: Moment) -> Noise {
    let (from, count) = (draw.count(0..=latest), draw.count(1..=12));
    // They last up to 6 h in all, so that a policy can wait them out and still meet the deadline.
    let lasts = draw.time(CHECK..=CHECK * (72 / count), CHECK);
    // A much larger spike is an outage, in which withdrawing any recent change is reasonable.
    Noise { from, count, lasts, gap: draw.time(CHECK..=hours(3), CHECK), size: draw.size(1..=30) }
}

fn restarts(draw: &mut Draw, latest: Moment) -> Noise {
    let (from, count) = (draw.count(0..=latest), draw.count(1..=6));
    let mut time_up_to = |longest| draw.time(metrics::RESTART..=longest, metrics::RESTART);
    let (lasts, gap) = (time_up_to(hours(24)), time_up_to(hours(3)));
    // One machine in 13 is the noisy day's share, and more would hide the smallest crash in the first stage. These are
    // primes, so that the machines that restart together are scattered over the regions.
    Noise { from, count, lasts, gap, size: draw.one_of(&[13, 23, 47, 199]) }
}
