//! Estimates how often a retry fails again.
//!
//! A retry has the same cache misses and makes the same calls, so a request that met an error is more likely than
//! average to meet another. The estimate is exact for one source of errors behind one retried call.

use crate::description::{Call, Kind, Step};
use crate::flow::{fixed_point, forwarded_share};
use crate::propagation::{call_failure, either};
use crate::routes::RouteView;

/// The probabilities that one attempt fails, and that two attempts of the same request both do.
#[derive(Clone, Copy, Default)]
struct Failure {
    once: f64,
    twice: f64,
}

impl Failure {
    fn independent(once: f64) -> Failure {
        Failure { once, twice: once * once }
    }

    /// The probability that an attempt fails, given that the previous one did.
    fn again(self) -> f64 {
        if self.once > 0.0 {
            (self.twice / self.once).min(1.0)
        } else {
            0.0
        }
    }

    /// Limits the failure to a fraction of the requests.
    fn for_share(self, share: f64) -> Failure {
        Failure { once: share * self.once, twice: share * self.twice }
    }

    fn or(self, other: Failure) -> Failure {
        let one_each = 2.0 * (self.once - self.twice) * (other.once - other.twice);
        Failure { once: either(self.once, other.once), twice: either(self.twice, other.twice) + one_each }
    }

    fn and(self, other: Failure) -> Failure {
        Failure { once: self.once * other.once, twice: self.twice * other.twice }
    }
}

/// By component: the probability that a request which got an error from it gets another when retried.
pub(super) fn error_rates(view: &RouteView<'_>) -> Vec<f64> {
    let count = view.system.components.len();
    // The solver takes a flat list, so each component has two adjacent values.
    let at = |values: &[f64], p: usize| Failure { once: values[2 * p], twice: values[2 * p + 1] };
    let values = fixed_point(2 * count, |i, values| {
        let Failure { once, twice } = of_component(view, i / 2, &|callee| at(values, callee));
        [once, twice][i % 2]
    });
    (0..count).map(|p| at(&values, p).again()).collect()
}

fn of_component(view: &RouteView<'_>, p: usize, of_callee: &dyn Fn(usize) -> Failure) -> Failure {
    let (component, own) = (&view.system.components[p], Failure::independent(view.error_rate(p)));
    if matches!(component.kind, Kind::Queue(_)) {
        return own;
    }
    let of_step = |step: &Step| {
        let calls = step.calls.iter().map(|c| &view.system.calls[*c]);
        let awaited = calls.filter(|call| !call.is_async);
        let each = awaited.map(|call| of_call(view, call, of_callee(call.to)));
        each.reduce(if step.any { Failure::and } else { Failure::or })
    };
    let downstream = view
        .steps(p)
        .iter()
        .filter_map(of_step)
        .fold(Failure::default(), Failure::or);
    own.or(downstream.for_share(forwarded_share(component)))
}

fn of_call(view: &RouteView<'_>, call: &Call, callee: Failure) -> Failure {
    if call.optional || callee.once == 0.0 {
        return Failure::default();
    }
    let request = callee.once * libm::pow(callee.again(), call.attempts - 1.0);
    let once = call_failure(call, &view.system.components[call.to], request);
    // The call succeeds next time if the request that failed does, and so do its other requests.
    let others_succeed = (1.0 - once) / (1.0 - request).max(1e-12);
    let again = 1.0 - (1.0 - libm::pow(callee.again(), call.attempts)) * others_succeed;
    Failure { once, twice: once * again.max(once) }.for_share(call.share)
}
