//! Finds components whose offered load exceeds their capacity, by Little's law.
//!
//! An overloaded queue has no steady state, so what a simulation measures there depends on how long it runs.

use crate::description::{Kind, System};
use crate::{check, flow};

/// A component that receives more work than it can do.
pub(crate) struct Overload {
    pub(crate) part: usize,
    /// Offered load divided by capacity: 1 or more.
    pub(crate) ratio: f64,
    /// Whether the excess is rejected instead of queueing without limit.
    pub(crate) is_shed: bool,
}

impl Overload {
    /// Lists the overloaded components, worst first.
    pub(crate) fn all(system: &System) -> Vec<Overload> {
        let overloaded = flow::busy(system, false)
            .into_iter()
            .enumerate()
            .filter(|(_, ratio)| *ratio >= 1.0);
        let mut all: Vec<_> = overloaded
            .map(|(part, ratio)| Overload { part, ratio, is_shed: sheds_load(system, part) })
            .collect();
        all.sort_by(|a, b| b.ratio.total_cmp(&a.ratio));
        all
    }

    /// The fraction of the component's requests that exceeds its capacity.
    pub(crate) fn excess(&self) -> f64 {
        1.0 - self.ratio.recip()
    }

    /// The fraction of the component's requests that are late or fail in the long run.
    pub(crate) fn loss(&self) -> f64 {
        if self.is_shed { self.excess() } else { 1.0 }
    }
}

/// Whether some backlog grows without limit, even without a fault.
pub(crate) fn is_unstable(system: &System) -> bool {
    Overload::all(system).iter().any(|overload| !overload.is_shed)
}

/// Whether component `p`, or a component upstream of it, rejects or drops excess requests.
pub(crate) fn sheds_load(system: &System, p: usize) -> bool {
    system.parts.iter().enumerate().any(|(other, part)| {
        let limits_misses = other != p && matches!(part.kind, Kind::Cache { fetches, .. } if fetches.is_finite());
        (part.waiting.is_finite() || part.skips_late || limits_misses)
            && (other == p || check::path(system, other, p).is_some())
    })
}
