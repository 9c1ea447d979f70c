//! Chooses the call to quote: one in which the policy had a choice that mattered.

use super::requests::{Request, Test};
use super::{Run, Symptom};
use crate::model::policy::{Action, Policy, Replica};
use crate::model::rules::Routing;
use crate::verdicts::trial::cause::Cause;

/// A typical decision of the kind that caused the failure.
pub(super) fn of(run: &Run) -> Option<&Request> {
    let mut candidates = Candidates(run.measured().iter().collect());
    if let Symptom::Starved(tenant) = run.symptom {
        candidates.require(&|request| request.tenant == tenant);
    }
    match run.cause {
        Cause::UnusedReplica => {
            let unused = run.unused_replicas();
            candidates.require(&|_| !unused.is_empty());
            candidates.prefer(&|request| unused.iter().any(|id| passing_action(request) == Action::Send(*id)));
            candidates.prefer(&|request| request.is_rejected() || request.is_late());
        }
        Cause::Spills => {
            candidates.require(&|request| request.is_spilled() && request.is_miss);
            candidates.prefer(&|request| !passing_policy_spills(request));
            candidates.prefer(&|request| passed_over(request, |warm, chosen| warm.queued <= chosen.queued));
            candidates.prefer(&|request| passed_over(request, |warm, _| warm.queued == 0));
            candidates
                .prefer_if_common(&|request| passed_over(request, |warm, chosen| warm.in_flight <= chosen.in_flight));
        }
        Cause::Queueing => {
            candidates.require(&Request::is_late);
            candidates.prefer(&Request::is_behind_a_queue);
            candidates.prefer_if_common(&|request| request.action != passing_action(request));
            candidates.prefer_if_common(&|request| !request.is_spilled());
            // The middle candidate then has the median queue.
            candidates
                .0
                .sort_by_key(|request| request.chosen().map(|chosen| chosen.queued));
        }
        Cause::Rejections => {
            candidates.require(&Request::is_rejected);
            if run.symptom == Symptom::EarlyRejections {
                candidates.require(&Request::is_rejected_early);
            }
            candidates.prefer(&Request::is_rejected_avoidably);
            candidates.prefer_if_common(&Request::is_rejected_early);
        }
    }
    let hot_tenant = run.hot_tenant();
    candidates.prefer_if_common(&|request| Some(request.tenant) == hot_tenant);
    candidates.0.get(candidates.0.len() / 2).copied()
}

fn passing_action(request: &Request) -> Action {
    let mut policy = Routing::WITH_QUEUE_LIMIT;
    policy.route(request.tenant, &request.replicas)
}

fn passing_policy_spills(request: &Request) -> bool {
    let action = passing_action(request);
    request
        .replicas
        .iter()
        .any(|replica| action == Action::Send(replica.id) && !replica.has_prefix)
}

/// Compares the best replica that had the prefix with the chosen one.
fn passed_over(request: &Request, test: fn(&Replica, &Replica) -> bool) -> bool {
    request
        .best_with_prefix()
        .zip(request.chosen())
        .is_some_and(|(warm, chosen)| test(warm, chosen))
}

struct Candidates<'a>(Vec<&'a Request>);

impl Candidates<'_> {
    fn require(&mut self, test: Test<'_>) {
        self.0.retain(|request| test(request));
    }

    fn prefer(&mut self, test: Test<'_>) {
        if self.0.iter().any(|request| test(request)) {
            self.require(test);
        }
    }

    /// Keeps only the requests that pass the test, unless they are too rare to be typical.
    fn prefer_if_common(&mut self, test: Test<'_>) {
        if 4 * self.0.iter().filter(|request| test(request)).count() >= self.0.len() {
            self.require(test);
        }
    }
}
