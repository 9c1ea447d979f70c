//! Finds the rate limits that peak load exceeds. Their token buckets end up empty, so runs start that way.

use crate::description::{Call, System};
use crate::run::{Count, Plan, Quota};
use crate::steady_state::sample_size;
use crate::{Effort, flow};

/// The pilot run's length, as a fraction of a steady-state sample's.
const PILOT_SHARE: f64 = 0.2;
const PILOT_SLICES: usize = 5;

/// Lists every rate limit. Retries, hedged requests and redeliveries are counted in a pilot run.
pub(crate) fn all(system: &System, effort: Effort) -> Vec<Quota> {
    let ratio = |p: usize, visits: f64| Some(system.load.per_s * visits / system.components[p].rate_limit?.per_s);
    let calculated = |(component, visits)| Some(Quota { component, ratio: ratio(component, visits)?, margin: 0.0 });
    let mut all: Vec<Quota> = flow::visits(system)
        .into_iter()
        .enumerate()
        .filter_map(calculated)
        .collect();
    let repeats = system.calls.iter().any(Call::repeats) || system.queues().next().is_some();
    if !repeats || all.iter().all(|quota| quota.ratio >= 1.0) {
        return all;
    }
    let mut unlimited = system.clone();
    for quota in all.iter().filter(|quota| quota.ratio < 1.0) {
        unlimited.components[quota.component].rate_limit = None;
    }
    let (scale, seconds) = sample_size(system, effort);
    let (slice, measured) = (PILOT_SHARE * seconds / PILOT_SLICES as f64, 1..PILOT_SLICES);
    let plan = Plan { system: &unlimited, scale: &scale, slice, measured, fault: None, seed: effort.seed };
    let run = plan.run_settled(&all, slice);
    for quota in all.iter_mut().filter(|quota| quota.ratio < 1.0) {
        let requests = run.sum(quota.component, plan.measured.clone(), |slice| slice.requests);
        let measured = ratio(quota.component, requests / Count::sum(&run.users).total.max(1.0));
        quota.ratio = measured.unwrap_or(quota.ratio);
        quota.margin = 3.0 * quota.ratio / requests.max(1.0).sqrt();
    }
    all
}
