//! Calls a policy with made-up inputs, so that feedback can tell similar failures apart.

use crate::model::policy::{Answer, Group, Next, Observation};
use crate::model::system::{REGIONS, hours, in_hours, minutes};
use judge::{Percent, percent};
use sim::Time;
use std::array::from_fn;

/// How a policy responds to made-up inputs. Unless stated otherwise, each probe covers one hour of the first stage.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Whether it advances from every stage both when the updated machines fail every request and when they are all
    /// down.
    pub always_advances: bool,
    /// Whether it advances from every stage when all updated machines are down, after a long bake and many reads.
    pub advances_when_all_down: bool,
    /// Whether it stops when half of the requests to updated machines fail.
    pub stops_at_errors: bool,
    /// Whether it stops when every updated machine is down, so that none reports errors.
    pub stops_at_all_down: bool,
    /// Whether it stops when the smallest region's error rate rises by 5 percentage points.
    pub stops_at_one_region: bool,
    /// Whether it stops when every region's error rate rises by that much.
    pub stops_at_all_regions: bool,
    /// Whether it stops when the overall error rate rises by that much because of the smallest region.
    pub stops_at_the_average: bool,
    /// Whether it stops when 1 of 20 updated machines is down.
    pub stops_at_one_down: bool,
    /// Whether it stops when the same share of the updated machines and the control group is down.
    pub stops_at_as_many_down: bool,
    /// Whether it holds for nine days of normal error rates and regular reads.
    pub holds_forever: bool,
}

/// Counts a policy's stops by cause. The cause is found by calling the policy again with parts of its input normalised.
#[derive(Clone, Copy, Debug, Default)]
pub struct Stops {
    /// It would have stopped even if the updated machines had matched the control group's error rate, with none down.
    pub no_difference: u32,
    /// It would have stopped with matching error rates, but only because machines were down.
    pub down: u32,
    /// It would not have stopped in either case, or it stops even when everything is healthy.
    pub other: u32,
}

sim::merge!(Stops { no_difference, down, other });

impl Stops {
    /// Whether `count` is more than half of all stops.
    pub(crate) fn is_majority(self, count: u32) -> bool {
        2 * count > self.no_difference + self.down + self.other
    }
}

/// An observation of a stage, with the given error rate on the updated machines in each region.
pub(crate) fn with_errors(stage: u32, in_stage: Time, errors: [Percent; 5], reads: u32) -> Observation {
    // The later stages have 10 and 50 times as many machines as the first.
    let scale = [1, 10, 50][stage as usize - 1];
    let region = |i| Group { machines: scale * REGIONS[i] as u32, down: 0, errors: errors[i] };
    let sum: f64 = (0..5).map(|i| errors[i].0 * REGIONS[i] as f64).sum();
    Observation {
        stage,
        share: percent(scale),
        in_stage,
        since_start: in_stage,
        changed: Group { machines: 20 * scale, down: 0, errors: Percent(sum / 20.0) },
        unchanged: Group { machines: 2_000 - 20 * scale, down: 2, errors: percent(0.5) },
        regions: from_fn(region),
        reads,
    }
}

/// An observation in which every updated machine is down.
pub(crate) fn all_down(stage: u32, in_stage: Time, reads: u32) -> Observation {
    let mut s = with_errors(stage, in_stage, [percent(0); 5], reads);
    s.changed.down = s.changed.machines;
    s.regions.iter_mut().for_each(|r| r.down = r.machines);
    s
}

pub(crate) fn stops(next: Next) -> bool {
    matches!(next, Next::Rollback | Next::UseLastGood)
}

/// Calls a new policy every five minutes, up to `checks` times, and returns its first decision other than `Hold`.
fn first_decision(policy: &dyn Fn() -> Answer, checks: u64, observe: impl Fn(Time) -> Observation) -> Next {
    let mut policy = policy();
    (0..checks)
        .map(|i| policy.next(&observe(minutes(5 * i))))
        .find(|next| *next != Next::Hold)
        .unwrap_or(Next::Hold)
}

/// Probes cases that the runs may never reach.
pub(crate) fn probe_policy(policy: &dyn Fn() -> Answer) -> Probes {
    let healthy = [percent(0.5); 5];
    let in_every_stage = |observe: fn(u32, Time) -> Observation| {
        let advances = |stage| first_decision(policy, 12, |t| observe(stage, minutes(5) + t)) == Next::Advance;
        (1..=3).all(advances)
    };
    let stops_when = |errors, adjust: fn(&mut Observation)| {
        stops(first_decision(policy, 12, |t| {
            let mut s = with_errors(1, minutes(5) + t, errors, 5);
            adjust(&mut s);
            s
        }))
    };
    let [a, b, c, d, _] = healthy;
    Probes {
        always_advances: in_every_stage(|stage, t| with_errors(stage, t, [percent(100); 5], 5))
            && in_every_stage(|stage, t| all_down(stage, t, 0)),
        advances_when_all_down: in_every_stage(|stage, t| all_down(stage, hours(200) + t, 10_000)),
        stops_at_errors: stops_when([percent(50); 5], |_| ()),
        stops_at_all_down: stops_when(healthy, |s| *s = all_down(1, s.in_stage, 0)),
        stops_at_one_region: stops_when([a, b, c, d, percent(5.5)], |_| ()),
        stops_at_all_regions: stops_when([percent(5.5); 5], |_| ()),
        // Failing every request on a twentieth of the machines adds about 5 points overall.
        stops_at_the_average: stops_when([a, b, c, d, percent(100)], |_| ()),
        stops_at_one_down: stops_when(healthy, |s| (s.changed.down, s.regions[0].down) = (1, 1)),
        stops_at_as_many_down: stops_when(healthy, |s| {
            // 15% of each group.
            (s.changed.down, s.unchanged.down) = (3, s.unchanged.machines * 3 / 20);
            s.regions[..3].iter_mut().for_each(|r| r.down = 1);
        }),
        // The first stage makes ten reads an hour.
        holds_forever: first_decision(policy, 9 * 24 * 12, |t| {
            with_errors(1, t, healthy, (10.0 * in_hours(t)) as u32)
        }) == Next::Hold,
    }
}

/// Finds the cause of one stop, given the observation that triggered it.
pub(crate) fn cause_of_stop(policy: &dyn Fn() -> Answer, trigger: &Observation) -> Stops {
    let stops_with = |errors: Percent, down: bool| {
        let mut s = *trigger;
        s.unchanged.errors = errors;
        for group in s.regions.iter_mut().chain([&mut s.changed]) {
            group.errors = errors;
            group.down = if down { group.down } else { 0 };
        }
        let later = |t| Observation { in_stage: s.in_stage + t, since_start: s.since_start + t, ..s };
        stops(first_decision(policy, 12, later))
    };
    let (usual, control) = (percent(0.5), trigger.unchanged.errors);
    let none = Stops::default();
    if stops_with(usual, false) {
        Stops { other: 1, ..none }
    } else if stops_with(control, false) {
        Stops { no_difference: 1, ..none }
    } else if stops_with(control, true) {
        Stops { down: 1, ..none }
    } else {
        Stops { other: 1, ..none }
    }
}
