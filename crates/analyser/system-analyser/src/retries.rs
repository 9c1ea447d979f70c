//! Tests whether retries cause a failure, by running the system without them.

use crate::description::{Call, Kind, System};
use crate::flow;
use crate::run::Run;
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A set of retries, hedged requests or redeliveries.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) enum Retries {
    /// Those between the two ends of this call, on every route.
    Of(usize),
    All,
    /// A queue's redeliveries, alone or together with all retries.
    Redeliveries {
        queue: usize,
        with_retries: bool,
    },
}

impl Retries {
    /// The retries to the component whose traffic is furthest above normal in `slices`. `None` if nothing is retried.
    pub(crate) fn suspect(system: &System, run: &Run, slices: Range<usize>) -> Option<Retries> {
        let visits = flow::visits(system);
        let traffic =
            |call: &Call| run.sum(call.to, slices.clone(), |slice| slice.requests) / visits[call.to].max(1e-9);
        let retried = system.calls.iter().enumerate().filter(|(_, call)| call.repeats());
        let (c, _) = retried.max_by(|a, b| traffic(a.1).total_cmp(&traffic(b.1)))?;
        Some(Retries::Of(c))
    }

    /// These retries if the system is healthy without them, or else all retries if it is healthy without any.
    pub(crate) fn confirm(self, system: &System, is_healthy: impl Fn(&System) -> bool) -> Option<Retries> {
        let [without_these, without_any] = [self, Retries::All].map(|retries| retries.removed_from(system));
        if is_healthy(&without_these) {
            return Some(self);
        }
        (without_any != without_these && is_healthy(&without_any)).then_some(Retries::All)
    }

    /// The redeliveries of `queue`, if it is one and the system is healthy without them.
    pub(crate) fn confirm_redeliveries(
        system: &System,
        queue: usize,
        is_healthy: impl Fn(&System) -> bool,
    ) -> Option<Retries> {
        if !matches!(system.components[queue].kind, Kind::Queue(_)) {
            return None;
        }
        let has_retries = system.calls.iter().any(Call::repeats);
        std::iter::once(false)
            .chain(has_retries.then_some(true))
            .map(|with_retries| Retries::Redeliveries { queue, with_retries })
            .find(|suspect| is_healthy(&suspect.removed_from(system)))
    }

    fn includes(self, system: &System, call: &Call) -> bool {
        match self {
            Retries::Of(c) => (call.from, call.to) == (system.calls[c].from, system.calls[c].to),
            Retries::All => true,
            Retries::Redeliveries { with_retries, .. } => with_retries,
        }
    }

    pub(crate) fn removed_from(self, system: &System) -> System {
        let mut changed = system.clone();
        for call in changed.calls.iter_mut().filter(|call| self.includes(system, call)) {
            (call.attempts, call.hedge_after) = (1.0, f64::INFINITY);
        }
        if let Retries::Redeliveries { queue, .. } = self {
            // A queue that ignores its consumer's failures delivers each item once.
            let deliveries = changed.calls.iter_mut().filter(|call| call.from == Some(queue));
            deliveries.for_each(|call| call.optional = true);
        }
        changed
    }

    /// "retries from web to db".
    pub(crate) fn describe(self, system: &System) -> String {
        let calls = || system.calls.iter().filter(|call| self.includes(system, call));
        let noun = match (
            calls().any(|call| call.attempts > 1.0),
            calls().any(|call| call.hedge_after.is_finite()),
        ) {
            (true, true) => "retries and hedged requests",
            (false, true) => "hedged requests",
            (_, false) => "retries",
        };
        let c = match self {
            Retries::Of(c) => c,
            Retries::All => return noun.into(),
            Retries::Redeliveries { queue, with_retries } => {
                let others = if with_retries {
                    format!(", together with {noun}")
                } else {
                    String::new()
                };
                return format!("redeliveries from {}{others}", system.components[queue].name);
            }
        };
        let Call { from, to, .. } = system.calls[c];
        let from = from.map_or("users", |from| &system.components[from].name);
        format!("{noun} from {from} to {}", system.components[to].name)
    }
}
