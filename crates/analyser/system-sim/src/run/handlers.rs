//! What each component does for a request of each route, prepared for the simulation.

use super::Plan;
use crate::description::{Step, time};
use crate::routes::RouteView;
use sim::{Quantiles, Time};
use std::rc::Rc;

pub(super) struct Handler<'a> {
    pub service_time: Rc<Quantiles>,
    pub error_rate: f64,
    pub steps: &'a [Step],
    /// The mean time for which a worker waits for downstream calls, which filler jobs do not make.
    pub(super) downstream: Time,
}

/// By route, then component. A system without routes has one.
pub(super) struct Handlers<'a>(Vec<Vec<Handler<'a>>>);

impl<'a> Handlers<'a> {
    pub(super) fn new(plan: &Plan<'a>) -> Handlers<'a> {
        let components = &plan.system.components;
        // Tabulating a distribution is slow, and most routes use the component's own.
        let defaults: Vec<_> = components
            .iter()
            .map(|component| Rc::new(component.service_time.quantiles()))
            .collect();
        let handler = |view: &RouteView<'a>, p: usize| {
            let service_time = match view.service_time(p) {
                service_time if *service_time == components[p].service_time => defaults[p].clone(),
                service_time => Rc::new(service_time.quantiles()),
            };
            let downstream = time((plan.scale.sizes[p].hold_time - service_time.mean().as_secs()).max(0.0));
            Handler { service_time, error_rate: view.error_rate(p), steps: view.steps(p), downstream }
        };
        let of_route = |view| (0..components.len()).map(|p| handler(&view, p)).collect();
        Handlers(RouteView::all(plan.system).into_iter().map(of_route).collect())
    }

    pub(super) fn of(&self, route: u8, component: usize) -> &Handler<'a> {
        &self.0[usize::from(route)][component]
    }
}
