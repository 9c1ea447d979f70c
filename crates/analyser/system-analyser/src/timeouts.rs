//! Chooses a timeout for calls that can hang.

use crate::description::{Call, System};
use crate::flow;
use crate::format::rounded;

/// A third of the tightest latency target, unless that would cut off a healthy callee's responses.
pub(crate) fn timeout_for(system: &System, calls: &[&Call]) -> f64 {
    let targets = system.routes.iter().map(|route| route.slo.within);
    let target = targets.fold(system.slo.within, f64::min);
    let slowest = calls.iter().map(|call| flow::slow_response(system, call.to));
    rounded(slowest.fold(target / 3.0, f64::max), 2)
}
