//! Illustrates a failure with the story of a poison tenant, or with a chart and one request.

mod chart;
mod load;
mod moments;
pub(crate) mod story;
pub(crate) mod tally;

use crate::model::system::journal::{Entry, Routing};
use crate::model::system::{Fault, SLO_PERCENT, STARVED_PERCENT, System, TENANTS, TIMEOUT};
use crate::verdicts::incident::Incident;
use crate::verdicts::trial::{
    self, CRASHED_WORKERS, MISSING_SLO, NEW_TENANT_GOODPUT, NEW_TENANT_SUCCESS_RATE, P99_LATENCY, STARVED_TENANTS,
};
use design_kit::example::{Draft, FailedRun};
use design_kit::experiment::Experiment;
use design_kit::format::list;
use sim::Time;
use std::ops::Range;
use tally::{Arrival, Counts, Fate, Tally};

/// What the unmet objective says went wrong, with its limit.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Symptom {
    /// The regular tenants' success rate was below this percentage.
    Failures(f64),
    /// It was more than `points` below the achievable percentage.
    Shortfall {
        achievable: f64,
        points: f64,
    },
    /// The new tenants' success rate was below this percentage.
    NewFailures(f64),
    /// Some tenants' own success rates were.
    TenantFailures(u64),
    Latency(Time),
    /// A new tenant had fewer successes per second than this.
    Goodput(f64),
}

/// The run or soak-test incident that an example is about.
struct Run {
    system: System,
    symptom: Symptom,
    tally: Tally,
}

/// The request that a chart's moments follow.
struct Case<'a> {
    /// The tenants in the chart.
    subjects: &'a [usize],
    arrival: Arrival,
    fate: Fate,
    /// When it met that fate.
    ended: Time,
}

impl Case<'_> {
    /// The worker that it went to, or else the healthy ones in its shard.
    fn workers(&self) -> Vec<usize> {
        let Routing { shard, request, target, .. } = self.arrival.routing;
        let healthy = std::iter::zip(shard, [request.first, request.second]).filter(|(_, seen)| seen.up);
        target.map_or_else(|| healthy.map(|(worker, _)| worker).collect(), |worker| vec![worker])
    }
}

fn name_workers(workers: &[usize]) -> String {
    let mut workers = workers.to_vec();
    workers.sort_unstable();
    format!(
        "{} {}",
        if workers.len() == 1 { "worker" } else { "workers" },
        list(workers)
    )
}

pub(crate) fn of_scenario(failed: &FailedRun<'_, trial::Measured>) -> Option<Draft> {
    let symptom = match failed.unmet {
        unmet if *unmet == MISSING_SLO => Symptom::TenantFailures(SLO_PERCENT),
        unmet if *unmet == STARVED_TENANTS => Symptom::TenantFailures(STARVED_PERCENT),
        unmet if *unmet == P99_LATENCY => Symptom::Latency(Time::from_ms_f64(failed.limit)),
        unmet if *unmet == NEW_TENANT_GOODPUT => Symptom::Goodput(failed.limit),
        unmet if *unmet == NEW_TENANT_SUCCESS_RATE => Symptom::NewFailures(failed.limit),
        _ => Symptom::Failures(failed.limit),
    };
    draft(failed, failed.evidence.scenario.system, symptom, 0)
}

/// Illustrates the simulation with this index, among those that make up the failed run.
pub(crate) fn draft<M: Experiment>(
    failed: &FailedRun<'_, M>,
    system: System,
    symptom: Symptom,
    index: usize,
) -> Option<Draft> {
    let slow = if let Symptom::Latency(limit) = symptom {
        limit
    } else {
        TIMEOUT
    };
    let tally = failed.fold(move |tally: &mut Tally, at, entry: &Entry| tally.read(at, entry, index, slow))?;
    let run = Run { system, symptom, tally: tally.finish() };

    let victims = run.victims();
    let counts = run.counts(&victims);
    let has_spread = system.fault == Fault::Poison && run.tally.crashes.len() > 2 * system.count;
    let counts_crashes = *failed.unmet == CRASHED_WORKERS;
    if counts_crashes || has_spread && 2 * counts.of(Fate::Stranded) > counts.failed() {
        let story = story::of_poison(&run, (!counts_crashes).then_some(&victims))?;
        return has_spread.then(|| Draft::story("Poison crashed workers outside its shard", story));
    }

    let fate = match failed.misconception {
        _ if matches!(symptom, Symptom::Latency(_)) => Fate::Slow,
        Some("no_failover") => Fate::Misrouted,
        Some("isolation_is_free" | "any_limit_will_do") => Fate::TimedOut,
        Some("shedding_is_fair" | "fixed_quota") => Fate::Rejected,
        _ => [Fate::Rejected, Fate::Misrouted, Fate::TimedOut]
            .into_iter()
            .max_by_key(|fate| counts.of(*fate))?,
    };
    let tenant = *victims
        .iter()
        .max_by_key(|tenant| run.tally.tenants[**tenant].measured.of(fate))?;
    let id = run.tally.start.ids[tenant];
    let (title, subjects) = match symptom {
        Symptom::TenantFailures(percent) => (
            format!("Tenant {id}'s success rate was below {percent}%"),
            &[tenant][..],
        ),
        Symptom::Goodput(_) => (format!("New tenant {id} got too little service"), &victims[..]),
        Symptom::NewFailures(_) => ("Too few of the new tenant's requests succeeded".into(), &victims[..]),
        Symptom::Latency(_) => ("The regular tenants' p99 latency was too high".into(), &victims[..]),
        Symptom::Failures(_) | Symptom::Shortfall { .. } => ("Too few regular requests succeeded".into(), &victims[..]),
    };
    let earlier = Vec::from_iter(Incident::series(failed.seed).take(index));
    let (arrival, ended) = run.tally.tenants[tenant].samples[fate as usize]?;
    let case = Case { subjects, arrival, fate, ended };
    let moments = moments::of(&run, &case, &earlier);
    let mut draft = Draft::chart(title, moments, |about| chart::effect(&run, subjects, about))
        .cause(|about| chart::cause(&run, &case, about));
    if let Symptom::TenantFailures(_) = symptom {
        draft = draft.among(victims.len(), "tenants");
    }
    // The worksheet asks what crashes do to the surviving workers and their tenants.
    Some(if run.tally.crashes.is_empty() {
        draft
    } else {
        draft.spoiler()
    })
}

impl Run {
    /// The whole seconds of the measured period.
    fn seconds(&self) -> Range<usize> {
        let period = &self.tally.start.period;
        period.start.as_secs() as usize..period.end.as_secs() as usize
    }

    /// The indices of the tenants whose requests count against the unmet objective.
    fn victims(&self) -> Vec<usize> {
        let counts = |tenant: &usize| self.tally.tenants[*tenant].measured;
        let new = TENANTS..TENANTS + self.system.count;
        match self.symptom {
            Symptom::NewFailures(_) => new.collect(),
            Symptom::Goodput(_) => Vec::from_iter(new.min_by_key(|tenant| counts(tenant).succeeded())),
            Symptom::TenantFailures(percent) => {
                let is_up = |worker: &usize| !self.tally.has_crashed(*worker);
                let regular = (0..TENANTS).filter(|tenant| self.tally.start.shards[*tenant].iter().any(is_up));
                regular
                    .filter(|tenant| 100 * counts(tenant).succeeded() < percent * counts(tenant).arrived())
                    .collect()
            }
            _ => (0..TENANTS).collect(),
        }
    }

    /// The fates of these tenants' requests in the measured period.
    fn counts(&self, tenants: &[usize]) -> Counts {
        Counts::sum(tenants.iter().map(|tenant| self.tally.tenants[*tenant].measured))
    }
}
