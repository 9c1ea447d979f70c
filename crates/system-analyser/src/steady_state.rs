//! Measures SLOs, utilisation and latency at peak load, with sequential sampling when a result is close.

use crate::description::{Balance, Kind, Part, Slo, System};
use crate::estimate::{BATCHES, Estimate};
use crate::overload::{Overload, sheds_load};
use crate::propagation::impact;
use crate::run::{Count, Delay, HORIZON, Plan, Run, Scale};
use crate::{Effort, flow};
use std::ops::Range;

const MEASURED: Range<usize> = 10..50;
/// The number of user requests in a run of normal length, budget permitting.
const NORMAL_REQUESTS: f64 = 200_000.0;

/// Multiples of the normal run length, tried in turn while a result is close to its SLO.
const EXTENSIONS: [f64; 2] = [4.0, 16.0];

pub(crate) struct SteadyState {
    run: Run,
    /// The measured duration.
    seconds: f64,
    pub(crate) scale: Scale,
    /// The run's length as a multiple of the normal length.
    pub(crate) extension: f64,
    /// The fraction of user requests served on time.
    pub(crate) on_time: Estimate,
    /// The utilisation of each component.
    pub(crate) busy: Vec<f64>,
    pub(crate) overloads: Vec<Overload>,
}

impl SteadyState {
    /// Measures the steady state, running longer while any SLO result is close.
    pub(crate) fn of(system: &System, effort: Effort) -> SteadyState {
        let mut steady = SteadyState::quick(system, effort);
        let seconds = steady.seconds;
        for extension in EXTENSIONS {
            let is_close = steady
                .slos(system)
                .iter()
                .any(|(result, target)| result.is_none_or(|result| result.is_close_to(*target)));
            if !is_close || steady.is_aborted() || seconds * extension > HORIZON {
                break;
            }
            steady = SteadyState::measure(system, effort, extension);
        }
        steady
    }

    /// Measures one run of normal length, for searches that need hundreds of them.
    pub(crate) fn quick(system: &System, effort: Effort) -> SteadyState {
        SteadyState::measure(system, effort, 1.0)
    }

    fn measure(system: &System, effort: Effort, extension: f64) -> SteadyState {
        let slices = MEASURED.end as f64;
        let shortest = (system.promise.within / 2.0).max(flow::held(system, true)[0]);
        let scale = Scale::of(system, effort.steady, shortest * slices);
        let users_per_s = system.load.per_s / scale.by;
        let slice =
            extension * shortest.max((effort.steady / scale.calls_per_s).min(NORMAL_REQUESTS / users_per_s) / slices);
        let plan = Plan { system, scale: &scale, slice, measured: MEASURED, fault: None, seed: effort.seed };
        let run = plan.run(20.0 * shortest);
        let seconds = slice * MEASURED.len() as f64;
        let measured = |(p, part): (usize, &Part)| {
            run.sum(p, MEASURED, |sample| sample.held) * scale.by / seconds / (part.machines() * part.slots)
        };
        // Work that outlasts the run is undercounted, so the calculated utilisation is a floor.
        let busy = system
            .parts
            .iter()
            .enumerate()
            .map(measured)
            .zip(flow::busy(system, false));
        let busy = busy
            .map(|(measured, at_least)| measured.max(at_least).min(1.0))
            .collect();
        let on_time = on_time(&run.users[MEASURED]).at_most(f64::from(!run.is_aborted));
        let mut steady =
            SteadyState { run, seconds, scale, extension, on_time, busy, overloads: Overload::all(system) };
        steady.on_time = steady.in_the_long_run(system, on_time, system.promise, None);
        steady
    }

    /// Corrects the estimate for users, or for a queue's items, for backlogs that build up too slowly to show in a run.
    fn in_the_long_run(&self, system: &System, mut estimate: Estimate, promise: Slo, queue: Option<usize>) -> Estimate {
        let unaffected = |p: usize, loss: f64, hangs: bool| {
            let failures = impact(system, p, loss, hangs);
            1.0 - queue.map_or(failures.users, |queue| failures.downstream[queue])
        };
        for overload in &self.overloads {
            estimate = estimate.at_most(unaffected(overload.part, overload.loss(), !overload.is_shed));
        }
        // Batches are only independent if they are much longer than each queue's relaxation time. Where they are not,
        // widen the interval to cover the heavy-traffic (exponential) tail, with a safety factor of 2 on the wait.
        for (p, (part, held)) in system.parts.iter().zip(flow::held(system, true)).enumerate() {
            let is_pooled = part.balance == Balance::LeastConnections || system.is_consumer(p);
            let capacity = part.slots * if is_pooled { part.copies } else { 1.0 } / held;
            let gap = 1.0 - self.busy[p].sqrt();
            let relaxation = (capacity * gap * gap).recip();
            if 5.0 * relaxation > self.seconds / BATCHES as f64 && !sheds_load(system, p) {
                let late = self.busy[p] * libm::exp(-capacity * (1.0 - self.busy[p]) * promise.within / 2.0);
                estimate.low = estimate.low.min(unaffected(p, late, true));
            }
        }
        estimate
    }

    /// The overloaded component, if any, whose backlog makes users' latency grow without limit.
    pub(crate) fn unbounded_latency(&self, system: &System) -> Option<usize> {
        let unbounded = self.overloads.iter().filter(|overload| !overload.is_shed);
        unbounded
            .map(|overload| overload.part)
            .find(|p| impact(system, *p, 1.0, true).users > 0.01)
    }

    /// The fraction of user requests that do not fail, however late they are.
    pub(crate) fn success_rate(&self) -> Estimate {
        let slices = self.run.users[MEASURED]
            .iter()
            .map(|count| (count.total - count.failed, count.total));
        Estimate::of(&slices.collect::<Vec<_>>())
    }

    /// A confidence interval for a latency percentile, by Woodruff's method: the interval for the fraction of requests
    /// below the percentile, mapped back through the latency distribution.
    pub(crate) fn percentile_interval(&self, share: f64) -> Option<(f64, f64)> {
        let latency = self.percentile(share)? as f32;
        let mut slices = [(0.0, 0.0); MEASURED.end];
        for one in &self.run.served {
            let (below, all) = &mut slices[one.slice as usize];
            *below += f64::from(one.seconds <= latency);
            *all += 1.0;
        }
        let below = Estimate::of(&slices[MEASURED]);
        self.percentile(below.low.min(share))
            .zip(self.percentile(below.high.max(share)))
    }

    pub(crate) fn is_aborted(&self) -> bool {
        self.run.is_aborted
    }

    pub(crate) fn users(&self) -> Count {
        Count::sum(&self.run.users)
    }

    /// A latency percentile of the successful requests.
    pub(crate) fn percentile(&self, share: f64) -> Option<f64> {
        self.run.percentile(share, MEASURED)
    }

    /// The on-time rate of a queue's items. `None` if `p` is not a queue, or the run is too short to tell.
    pub(crate) fn of_queue(&self, system: &System, p: usize) -> Option<Estimate> {
        let Kind::Queue(promise) = system.parts[p].kind else {
            return None;
        };
        let items: Vec<Count> = self.run.metrics[MEASURED].iter().map(|slice| slice[p].items).collect();
        let [came, done] = [
            self.run.sum(p, MEASURED, |sample| sample.requests),
            Count::sum(&items).total,
        ];
        let on_time = self.in_the_long_run(system, on_time(&items), promise, Some(p));
        (on_time.share < promise.share || done > 0.98 * came).then_some(on_time)
    }

    /// The result and target of every latency SLO.
    fn slos(&self, system: &System) -> Vec<(Option<Estimate>, f64)> {
        let queues = system.parts.iter().enumerate().filter_map(|(p, part)| match part.kind {
            Kind::Queue(promise) => Some((self.of_queue(system, p), promise.share)),
            _ => None,
        });
        queues.chain([(Some(self.on_time), system.promise.share)]).collect()
    }

    /// Whether the user and queue SLOs are all met. `None` if none is clearly missed and at least one is undecided.
    pub(crate) fn meets_slos(&self, system: &System) -> Option<bool> {
        let all: Vec<_> = self
            .slos(system)
            .into_iter()
            .map(|(result, target)| result?.reaches(target))
            .collect();
        if all.contains(&Some(false)) {
            Some(false)
        } else {
            all.iter().all(Option::is_some).then_some(true)
        }
    }

    /// The most common largest delay among requests beyond a percentile, and the fraction of them that it applies to.
    pub(crate) fn slowest(&self, beyond: f64) -> Option<(Delay, f64)> {
        let from = self.percentile(beyond)? as f32;
        let mut counts = vec![0.0; 2 * self.busy.len()];
        for Delay { part, is_queueing, .. } in self
            .run
            .served
            .iter()
            .filter(|one| one.seconds >= from)
            .map(|one| one.delay)
        {
            counts[2 * usize::from(part) + usize::from(is_queueing)] += 1.0;
        }
        let most = flow::argmax(&counts);
        let delay = Delay { part: (most / 2) as u16, is_queueing: most % 2 == 1, seconds: from };
        Some((delay, counts[most] / counts.iter().sum::<f64>()))
    }

    /// The mean number of busy workers in each component.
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

fn on_time(slices: &[Count]) -> Estimate {
    Estimate::of(
        &slices
            .iter()
            .map(|count| (count.in_time, count.total))
            .collect::<Vec<_>>(),
    )
}
