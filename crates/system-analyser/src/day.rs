//! An ordinary day at its peak: is the promise kept, how busy is each part, and who makes the slowest answers?

use crate::description::{Kind, Part, System};
use crate::run::{Count, Plan, Run, Scale, Stop};
use crate::{Effort, check, flow};
use std::ops::Range;

const MEASURED: Range<usize> = 10..50;
/// Users after whom a run has told what it can.
const ENOUGH: f64 = 200_000.0;

/// What became of a promise.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Kept {
    pub(crate) share: f64,
    promised: f64,
    /// How far other luck could move the share: two standard errors.
    doubt: f64,
}

impl Kept {
    /// From the counts of slices that follow each other. Bad times come in spells, so the error is that of ten batches.
    fn of(slices: &[Count], promised: f64) -> Kept {
        let all = Count::sum(slices);
        let off = |batch: &[Count]| {
            let batch = Count::sum(batch);
            (batch.in_time - batch.asked * all.share()) / all.asked.max(1.0)
        };
        let of_batches = slices
            .chunks(slices.len() / 10)
            .map(|batch| off(batch) * off(batch))
            .sum::<f64>()
            * 10.0
            / 9.0;
        let of_chance = promised * (1.0 - promised) / all.asked.max(1.0);
        Kept { share: all.share(), promised, doubt: 2.0 * of_batches.max(of_chance).sqrt() }
    }

    /// None where it is too close to tell.
    pub(crate) fn verdict(self) -> Option<bool> {
        ((self.share - self.promised).abs() > self.doubt).then_some(self.seems_kept())
    }

    fn seems_kept(self) -> bool {
        self.share >= self.promised
    }
}

pub(crate) struct Day {
    run: Run,
    pub(crate) scale: Scale,
    pub(crate) kept: Kept,
    /// The share of each part's slots that are in use.
    pub(crate) busy: Vec<f64>,
}

impl Day {
    pub(crate) fn of(system: &System, effort: Effort) -> Day {
        let slices = MEASURED.end as f64;
        let shortest = (system.promise.within / 2.0).max(flow::held(system, true)[0]);
        let scale = Scale::of(system, effort.day, shortest * slices);
        let users_per_s = system.load.per_s / scale.by;
        let slice = shortest.max((effort.day / scale.calls_per_s).min(ENOUGH / users_per_s) / slices);
        let plan = Plan { system, scale: &scale, slice, measured: MEASURED, fault: None, seed: effort.seed };
        let run = plan.run(20.0 * shortest);
        let seconds = slice * MEASURED.len() as f64;
        let measured = |(p, part): (usize, &Part)| {
            run.sum(p, MEASURED, |level| level.held) * scale.by / seconds / (part.machines() * part.slots)
        };
        // Work that takes longer than the run is not measured whole.
        let busy = system
            .parts
            .iter()
            .enumerate()
            .map(measured)
            .zip(flow::busy(system, false));
        let busy = busy
            .map(|(measured, at_least)| measured.max(at_least).min(1.0))
            .collect();
        let mut kept = Kept::of(&run.users[MEASURED], system.promise.share);
        if run.is_flooded {
            kept = Kept { share: 0.0, doubt: 0.0, ..kept };
        }
        Day { run, scale, kept, busy }
    }

    pub(crate) fn is_flooded(&self) -> bool {
        self.run.is_flooded
    }

    pub(crate) fn users(&self) -> Count {
        Count::sum(&self.run.users)
    }

    /// Of the requests that were answered.
    pub(crate) fn percentile(&self, share: f64) -> Option<f64> {
        self.run.percentile(share, MEASURED)
    }

    /// What became of a queue's promise. None if it is no queue, or if the run is too short to show a wait that long.
    pub(crate) fn of_queue(&self, system: &System, p: usize) -> Option<Kept> {
        let Kind::Queue(promise) = system.parts[p].kind else {
            return None;
        };
        let items: Vec<Count> = self.run.levels[MEASURED].iter().map(|slice| slice[p].items).collect();
        let [came, done] = [
            self.run.sum(p, MEASURED, |level| level.requests),
            Count::sum(&items).asked,
        ];
        let kept = Kept::of(&items, promise.share);
        (!kept.seems_kept() || done > 0.98 * came).then_some(kept)
    }

    /// Are the users' promise and those of all queues kept? None where none is broken for certain, and one cannot be told.
    pub(crate) fn keeps_all(&self, system: &System) -> Option<bool> {
        let is_queue = |p: &usize| matches!(system.parts[*p].kind, Kind::Queue(_));
        // What falls behind for good breaks any promise, also after the run has ended.
        let falls_behind = || check::load(system).is_err().then_some(false);
        let of_queue = |p| self.of_queue(system, p).map_or_else(falls_behind, Kept::verdict);
        let all: Vec<_> = (0..system.parts.len())
            .filter(is_queue)
            .map(of_queue)
            .chain([self.kept.verdict()])
            .collect();
        if all.contains(&Some(false)) {
            Some(false)
        } else {
            all.iter().all(Option::is_some).then_some(true)
        }
    }

    /// Where the slowest answers, those beyond a percentile, spent most time; and the share of them for which that is so.
    pub(crate) fn slowest(&self, beyond: f64) -> Option<(Stop, f64)> {
        let from = self.percentile(beyond)? as f32;
        let mut counts = vec![0.0; 2 * self.busy.len()];
        for Stop { part, is_a_wait, .. } in self
            .run
            .served
            .iter()
            .filter(|one| one.seconds >= from)
            .map(|one| one.stop)
        {
            counts[2 * usize::from(part) + usize::from(is_a_wait)] += 1.0;
        }
        let most = flow::greatest(&counts);
        let stop = Stop { part: (most / 2) as u16, is_a_wait: most % 2 == 1, seconds: from };
        Some((stop, counts[most] / counts.iter().sum::<f64>()))
    }

    /// The slots of each part that are in use.
    pub(crate) fn in_use(&self, system: &System) -> Vec<f64> {
        let each = system.parts.iter().zip(&self.busy);
        each.map(|(part, busy)| {
            if part.slots.is_finite() {
                busy * part.machines() * part.slots
            } else {
                0.0
            }
        })
        .collect()
    }
}
