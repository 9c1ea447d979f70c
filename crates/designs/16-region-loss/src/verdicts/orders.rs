//! Records a policy's orders in one run, so that a verdict can point to the ones that stand out.

use crate::model::policy::{Answer, Observation, Order, Policy};
use design_kit::format::percentage;
use judge::{Percent, percent};
use std::cell::RefCell;
use std::rc::Rc;

/// Changes of up to this many percentage points are routine adjustments.
const ROUTINE: f64 = 5.0;

/// Every observation of a run, with the order that followed it.
pub(crate) type Log = Rc<RefCell<Vec<(Observation, Order)>>>;

/// Wraps a policy to log its orders, clamped as the system clamps them.
pub(crate) struct Recorder(pub(crate) Answer, pub(crate) Log);

impl Policy for Recorder {
    fn evacuate(&mut self, observation: &Observation) -> Order {
        let order = self.0.evacuate(observation);
        let clamp = |share: Percent| Percent(if share.0 > 0.0 { share.0.min(100.0) } else { 0.0 });
        let clamped = Order { moved: clamp(order.moved), machines: clamp(order.machines) };
        self.1.borrow_mut().push((*observation, clamped));
        order
    }
}

/// Describes the first order of each unusual kind. With `show_start`, it also describes how the run began.
pub fn describe(log: &[(Observation, Order)], show_start: bool) -> Vec<String> {
    let Some((start, first)) = log.first() else {
        return Vec::new();
    };
    let mut parts = Vec::new();
    if show_start {
        let most = log.iter().map(|(_, order)| order.machines.0).fold(0.0, f64::max);
        parts.push(format!(
            "utilisation was {} before the loss, the first step moved {} of the users, and the largest request for \
             machines was {}",
            percentage(start.usual),
            percentage(first.moved),
            percentage(Percent(most))
        ));
    }
    let minute = |seen: &Observation| seen.since.as_secs() / 60.0;
    let mut pairs = log.iter().zip(&log[1..]);
    if let Some(((_, before), (seen, after))) = pairs.find(|(a, b)| a.1.machines.0 - b.1.machines.0 > ROUTINE) {
        parts.push(format!(
            "at minute {:.0} your policy lowered `machines`, which is a total, from {} to {}, and so gave up the rest",
            minute(seen),
            percentage(before.machines),
            percentage(after.machines)
        ));
    }
    let step = |(seen, order): &(Observation, Order)| order.moved.0 - seen.moved.0;
    let eviction = log
        .iter()
        .find(|entry| step(entry) < -ROUTINE && entry.0.busy < percent(95));
    let large_step = log.iter().find(|entry| step(entry) > first.moved.0 + 4.0 * ROUTINE);
    for (seen, order) in eviction.into_iter().chain(large_step) {
        parts.push(format!(
            "at minute {:.0}, with utilisation at {}, your policy changed the total `moved` from {} to {}",
            minute(seen),
            percentage(seen.busy),
            percentage(seen.moved),
            percentage(order.moved)
        ));
    }
    parts
}
