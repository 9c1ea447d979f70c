//! Illustrates a failure with a chart of the run, and the routing of one request.

mod chart;
mod choice;
mod moments;
mod requests;

use crate::model::policy::Action;
use crate::model::setup::Setup;
use crate::verdicts::incident::INCIDENTS;
use crate::verdicts::trial::cause::Cause;
use crate::verdicts::trial::signatures::cause_of;
use crate::verdicts::trial::{EARLY_REJECTIONS, LATE, MISS_RATE, Measured, STARVED_TENANTS, behaviour, varied};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::Experiment;
use design_kit::format::fraction;
use requests::{Request, Test, share};
use sim::Time;

/// A tenant is starved if it has less than this percentage of its requests on time.
const STARVED_BELOW: f64 = 10.0;

/// What the unmet objective says went wrong.
#[derive(Clone, Copy, PartialEq)]
enum Symptom {
    NotOnTime,
    Late,
    Misses,
    EarlyRejections,
    /// This tenant was starved.
    Starved(usize),
}

impl Symptom {
    fn limit_name(self) -> &'static str {
        match self {
            Symptom::NotOnTime | Symptom::Starved(_) => "minimum",
            Symptom::Late | Symptom::Misses | Symptom::EarlyRejections => "limit",
        }
    }
}

struct Run {
    setup: Setup,
    symptom: Symptom,
    cause: Cause,
    /// The limit on the charted percentage.
    limit: f64,
    /// In order of arrival.
    requests: Vec<Request>,
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let setup = varied(failed.evidence.scenario.system, failed.seed);
    let requests = requests::read(failed, None)?;
    let cause = cause_of(failed.pooled, failed.unmet);
    // Otherwise, the quoted decision would be one that the reference makes as often.
    if *failed.unmet != STARVED_TENANTS && !behaviour(failed.pooled).is_to_blame(cause) {
        return None;
    }
    let mut run = Run { setup, symptom: Symptom::NotOnTime, cause, limit: failed.limit, requests };
    let title;
    (run.symptom, title) = match failed.unmet {
        unmet if *unmet == LATE => (Symptom::Late, "Too many requests were late"),
        unmet if *unmet == MISS_RATE => (Symptom::Misses, "Too many requests missed the cache"),
        unmet if *unmet == EARLY_REJECTIONS => (
            Symptom::EarlyRejections,
            "Requests were rejected while no replica had a queue",
        ),
        unmet if *unmet == STARVED_TENANTS => {
            run.limit = STARVED_BELOW;
            let tenant = requests::busiest_tenant(run.measured(), |on_time| 100.0 * on_time < STARVED_BELOW)?;
            let late = share(run.measured(), &Request::is_late, &|request| request.tenant == tenant);
            if cause != Cause::UnusedReplica {
                run.cause = if late > 0.5 { Cause::Queueing } else { Cause::Rejections };
            }
            (Symptom::Starved(tenant), "A tenant was starved")
        }
        _ => (Symptom::NotOnTime, "Too few requests were on time"),
    };
    run.draft(title)
}

/// Shows one incident of the soak test, in which at least `limit` percent of the requests had to be on time.
pub(crate) fn of_incident<M: Experiment>(
    failed: &FailedRun<'_, M>,
    index: usize,
    limit: f64,
    cause: Cause,
) -> Option<Draft> {
    let incident = INCIDENTS[index].0;
    let requests = requests::read(failed, Some(index))?;
    let run = Run { setup: incident.setup(), symptom: Symptom::NotOnTime, cause, limit, requests };
    run.draft(&format!("Too few requests were on time {}", incident.describe()))
}

impl Run {
    fn draft(&self, title: &str) -> Option<Draft> {
        let moments = moments::of(self, choice::of(self)?);
        let draft =
            Draft::chart(title, moments, |about| chart::effect(self, about)).cause(|about| chart::cause(self, about));
        // The worksheet asks about a healthy fleet's hit rate, and about late requests with a hot tenant.
        let is_spoiler = self.cause == Cause::Spills || self.symptom == Symptom::NotOnTime;
        Some(if is_spoiler { draft.spoiler() } else { draft })
    }

    /// The requests that arrived in a period.
    fn between(&self, from: Time, to: Time) -> &[Request] {
        let index = |at| self.requests.partition_point(|request| request.arrived < at);
        &self.requests[index(from)..index(to)]
    }

    fn measured_from(&self) -> Time {
        self.setup.warm_up + self.setup.measure_after
    }

    fn measured_until(&self) -> Time {
        self.measured_from() + self.setup.window
    }

    fn measured(&self) -> &[Request] {
        self.between(self.measured_from(), self.measured_until())
    }

    /// The share of the measured requests that pass a test, as a percentage.
    fn of_all(&self, counted: Test<'_>) -> String {
        fraction(share(self.measured(), counted, &|_| true))
    }

    /// The replicas that were up throughout the measured period, but got none of its requests.
    fn unused_replicas(&self) -> Vec<usize> {
        let is_unused = |id: &usize| {
            let passes_over = |request: &Request| request.replica(*id).is_some() && request.action != Action::Send(*id);
            self.measured().iter().all(passes_over)
        };
        (0..self.setup.replicas).filter(is_unused).collect()
    }

    fn hot_tenant(&self) -> Option<usize> {
        requests::busiest_tenant(self.measured(), |_| true).filter(|_| self.setup.hot_share > 0.0)
    }
}
