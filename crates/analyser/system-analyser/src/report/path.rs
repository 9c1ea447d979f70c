//! Reports on question 2: the path of a request on each route.

use super::Report;
use crate::description::{Call, Kind, Quorum, Step};
use crate::flow::Flow;
use crate::format::{about, counted, exact, exact_share, integer, list, rounded};
use crate::routes::RouteView;

/// A path with more callers than this is shown as a list.
const MAX_IN_PARAGRAPH: usize = 4;

impl Report<'_> {
    pub(super) fn paths(&self) -> Vec<String> {
        let flow = Flow::of(self.system);
        let each = flow.routes.iter().zip(&flow.route_visits);
        each.map(|(view, visits)| self.path(view, visits.iter().sum()))
            .collect()
    }

    fn path(&self, view: &RouteView<'_>, calls: f64) -> String {
        let entry = self.call(&self.system.calls[view.entry]);
        let mut all = vec![match view.route {
            Some(route) => format!(
                "Route {} ({} of requests): users call {entry}.",
                route.name,
                exact_share(rounded(route.share, 4))
            ),
            None => format!("Users call {entry}."),
        }];
        for (p, component) in self.system.components.iter().enumerate() {
            let steps: Vec<String> = view.steps(p).iter().map(|step| self.step(step)).collect();
            if steps.is_empty() {
                continue;
            }
            let (name, steps) = (&component.name, steps.join(", then "));
            all.push(match component.kind {
                Kind::Cache { hit_rate, .. } => {
                    format!(
                        "On a miss ({} of reads), {name} calls {steps}.",
                        exact_share(1.0 - hit_rate)
                    )
                }
                Kind::Queue(_) => format!("{name} delivers work to {steps} asynchronously."),
                Kind::Service | Kind::Store | Kind::ThirdParty => format!("{name} calls {steps}."),
            });
        }
        let (between, before_total) = if all.len() > MAX_IN_PARAGRAPH {
            ("\n· ", "\n")
        } else {
            (" ", " ")
        };
        format!(
            "{}{before_total}On average, each user request results in {}, not counting retries.",
            all.join(between),
            counted(&about(calls), "call")
        )
    }

    fn step(&self, step: &Step) -> String {
        let calls: Vec<String> = step.calls.iter().map(|c| self.call(&self.system.calls[*c])).collect();
        match (calls.len(), step.any) {
            (1, _) => calls.concat(),
            (_, true) => format!("{} in parallel (the first response wins)", list(&calls, "and")),
            (_, false) => format!("{} in parallel", list(&calls, "and")),
        }
    }

    fn call(&self, call: &Call) -> String {
        let to = &self.system.components[call.to];
        let (sent, needed) = call.width(to);
        let repeats = match call.parallelism {
            1.0 => format!("{} times in sequence", exact(call.count)),
            all if all >= call.count => format!("{} times in parallel", exact(call.count)),
            some => format!("{} times, {} at a time", exact(call.count), integer(some)),
        };
        let notes = [
            (call.share < 1.0).then(|| format!("for {} of requests", exact_share(call.share))),
            (call.count > 1.0).then_some(repeats),
            (sent > 1.0).then(|| format!("fan-out of {}", integer(sent))),
            (needed < sent).then(|| format!("waits for {}", integer(needed))),
            (call.quorum != Quorum::One).then(|| {
                format!(
                    "quorum of {} out of {}",
                    call.quorum.needed(to.replicas_per_shard),
                    to.replicas_per_shard
                )
            }),
            call.is_async.then(|| "without waiting".into()),
            (call.optional && !call.is_async).then(|| "optional".into()),
            call.pool.map(|pool| format!("pool of {}", integer(pool.size))),
            call.breaker.map(|_| "circuit breaker".into()),
        ];
        match notes.into_iter().flatten().collect::<Vec<_>>().join(", ") {
            notes if notes.is_empty() => to.name.clone(),
            notes => format!("{} ({notes})", to.name),
        }
    }
}
