//! A coarse model of the fleet: what a policy sees in a made-up rollout.
//!
//! The scenarios allow chance to stop a few good changes, but here one wrong decision fails the test, so nothing is
//! left to chance. It differs from the [simulator](crate::model::system) in these ways:
//!
//! - Error rates are exact, reads accrue evenly, and machines take turns to restart.
//! - Crashed machines never recover, so there is no store and there are no manual repairs.
//!
//! [`rules`](super::rules) judges the policy's own decisions, so it ends with the last call, and no on-call engineer
//! steps in. [`harm`](super::harm) follows errors to their end. The `coarse_model` test compares both with the simulator.

use super::{CHECK, Case, Defect, LAST, Moment, Noise, Onset, QUIET_DAY};
use crate::model::policy::Observation;
use crate::model::system::{REGIONS, System, hours, minutes};
use crate::verdicts::probes::with_errors;
use judge::{Percent, percent};
use sim::Time;
use std::array::from_fn;

/// How many machines have the change in each stage, and after the last.
pub(super) const UPDATED: [u32; 4] = [20, 200, 1_000, FLEET_SIZE];
pub(super) const FLEET_SIZE: u32 = 2_000;
pub(super) const USUAL_ERRORS: Percent = Percent(0.5);
/// How long an unrelated restart takes.
pub(super) const RESTART: Time = minutes(10);
/// How long a machine has the rows before a leak can fail its requests.
const LEAK_DELAY: Time = hours(3);

/// A case in progress.
pub(super) struct Rollout {
    pub(super) defect: Option<Defect>,
    /// Only checks after this time can see the defect.
    pub(super) onset: Time,
    pub(super) is_dormant: bool,
    pub(super) spikes: Option<Episodes>,
    pub(super) restarts: Option<Episodes>,
    /// When each stage so far began, and then when the rollout completed.
    pub(super) stage_starts: Vec<Time>,
    reads: f64,
}

/// Noise, and the time at which it begins.
#[derive(Clone, Copy)]
pub(super) struct Episodes {
    pub(super) start: Time,
    pub(super) noise: Noise,
}

/// One check's metrics, and what the change has to do with them.
pub(super) struct Check {
    pub(super) seen: Observation,
    /// How many machines the change has crashed.
    pub(super) crashed: u32,
    /// The fraction of the fleet's requests that have failed because of the change since the previous check.
    pub(super) failing: f64,
    /// Whether a spike or unrelated restarts are in progress.
    pub(super) is_noisy: bool,
}

impl Episodes {
    fn end(self) -> Time {
        let Noise { count, lasts, gap, .. } = self.noise;
        self.start + (lasts + gap) * count - gap
    }

    /// The time from the first check that saw the noise until `now`, if an episode is in progress.
    fn elapsed(self, now: Time) -> Option<u64> {
        let (elapsed, Noise { lasts, gap, .. }) = ((now - self.start - CHECK).as_ns(), self.noise);
        (self.start < now && now <= self.end() && elapsed % (lasts + gap).as_ns() < lasts.as_ns()).then_some(elapsed)
    }
}

impl Defect {
    /// Whether it crashes a machine. Every run of 20 machines fares alike.
    fn crashes(self, machine: usize) -> bool {
        match self {
            Defect::Crash(percent) => (machine as u64 % 20) * 5 < percent,
            Defect::RegionsCrash(regions) => regions.contains(&System::region(machine)),
            Defect::Errors { .. } => false,
        }
    }
}

/// The time of a moment, given when the stages began in the rehearsal. A stage that never ended there has no length.
fn time_of(moment: Moment, rehearsal: &[Time]) -> Time {
    let start_of = |stage: u64| rehearsal[(stage as usize).min(rehearsal.len() - 1)];
    let (start, end) = (start_of(moment / 100), start_of(moment / 100 + 1));
    let later_checks = (end - start - CHECK).as_ns() / CHECK.as_ns();
    start + CHECK * (later_checks * (moment % 100) / LAST)
}

impl Rollout {
    pub(super) fn new(case: Case, rehearsal: &[Time]) -> Rollout {
        let episodes = |noise: Noise| Episodes { start: time_of(noise.from, rehearsal), noise };
        let onset = match case.onset {
            Onset::At(moment) => time_of(moment, rehearsal),
            Onset::FirstRead(at) => at,
            Onset::Never => Time::MAX,
        };
        let is_leak = matches!(case.defect, Some(Defect::Errors { ramp: Some(_), .. }));
        Rollout {
            defect: case.defect,
            onset: if is_leak { onset.max(LEAK_DELAY) } else { onset },
            is_dormant: matches!(case.onset, Onset::FirstRead(_)),
            spikes: case.spikes.map(episodes),
            restarts: case.restarts.map(episodes),
            stage_starts: vec![Time::ZERO],
            reads: 0.0,
        }
    }

    /// The counterpart of a simulated system whose change causes errors: a leak, or sudden ones from the first read.
    pub(super) fn like(system: &System) -> Rollout {
        let defect = system.fault.map(|fault| Defect::Errors {
            percent: (100.0 * fault.fails).round() as u64,
            region: fault.region,
            ramp: (fault.ramp > Time::ZERO).then_some(fault.ramp),
        });
        Rollout::new(Case { defect, onset: Onset::At(0), ..QUIET_DAY }, &[system.read_from])
    }

    /// The fraction of the fleet's requests that the defect's errors fail, if this many updated machines are down in
    /// each region.
    pub(super) fn failing(&self, down: [u32; 5], now: Time) -> f64 {
        let updated = UPDATED[self.stage_starts.len() - 1];
        let running = |region: usize| updated / 20 * REGIONS[region] as u32 - down[region];
        let failing = (0..REGIONS.len()).map(|region| f64::from(running(region)) * self.added_errors(region, now));
        failing.sum::<f64>() / 100.0 / f64::from(FLEET_SIZE)
    }

    /// The percentage of the updated machines' requests in a region that the defect fails.
    fn added_errors(&self, region: usize, now: Time) -> f64 {
        let Some(Defect::Errors { percent, region: only, ramp }) = self.defect else {
            return 0.0;
        };
        if now <= self.onset || only.is_some_and(|only| only != region) {
            return 0.0;
        }
        let Some(ramp) = ramp else { return percent as f64 };
        let (mut updated, mut leaking) = (0, 0.0);
        for (&start, machines) in self.stage_starts.iter().zip(UPDATED) {
            let progress = (now - self.onset.max(start + LEAK_DELAY)).as_secs() / ramp.as_secs();
            leaking += f64::from(machines - updated) * progress.min(1.0);
            updated = machines;
        }
        percent as f64 * leaking / f64::from(updated)
    }

    /// Makes the check at `now`, which is five minutes after the previous one.
    pub(super) fn check(&mut self, now: Time) -> Check {
        let stage = self.stage_starts.len();
        let spike = self.spikes.filter(|spikes| spikes.elapsed(now).is_some());
        let control = USUAL_ERRORS + percent(spike.map_or(0.0, |spike| spike.noise.size as f64));
        let errors = from_fn(|region| Percent((control.0 + self.added_errors(region, now)).min(100.0)));
        let mut seen = with_errors(stage as u32, now - self.stage_starts[stage - 1], errors, 0);
        (seen.since_start, seen.unchanged.errors, seen.unchanged.down) = (now, control, 0);

        let defect = self.defect.filter(|_| now > self.onset);
        let has_crashed = |machine| defect.is_some_and(|defect| defect.crashes(machine));
        let (updated, mut crashed) = (seen.changed.machines, 0);
        for machine in (0..20).filter(|&machine| has_crashed(machine)) {
            seen.regions[System::region(machine)].down += updated / 20;
            crashed += updated / 20;
        }
        for machine in self.restarting(now) {
            if machine >= updated as usize {
                seen.unchanged.down += 1;
            } else if !has_crashed(machine) {
                seen.regions[System::region(machine)].down += 1;
            }
        }

        let (mut running, mut reported) = (0, 0.0);
        for region in &mut seen.regions {
            let up = region.machines - region.down;
            if up == 0 {
                region.errors = percent(0);
            }
            running += up;
            reported += f64::from(up) * region.errors.0;
        }
        (seen.changed.down, seen.changed.errors) = (updated - running, Percent(reported / f64::from(running.max(1))));
        if !self.is_dormant || now > self.onset {
            // Each running machine reads the rows once in 24 checks.
            self.reads += f64::from(running) / 24.0;
        }
        seen.reads = self.reads.ceil() as u32;
        let is_noisy = spike.is_some() || self.restarting(now).next().is_some();
        // A leak grows linearly between checks, so its rate at the midpoint is its mean.
        let erring = self.failing(seen.regions.map(|region| region.down), now - CHECK / 2);
        Check { seen, crashed, failing: erring + f64::from(crashed) / f64::from(FLEET_SIZE), is_noisy }
    }

    /// The machines that are down for unrelated reasons.
    fn restarting(&self, now: Time) -> impl Iterator<Item = usize> {
        let turn = self.restarts.and_then(|restarts| {
            let (turn, one_in) = (restarts.elapsed(now)? / RESTART.as_ns(), restarts.noise.size);
            Some(((turn % one_in) as usize..FLEET_SIZE as usize).step_by(one_in as usize))
        });
        turn.into_iter().flatten()
    }
}
