//! Reads every request's routing and outcome from the journal.

use crate::model::policy::{Action, Replica};
use crate::model::rules::headroom;
use crate::model::setup::TTFT_LIMIT;
use crate::model::system::journal::Entry;
use design_kit::example::FailedRun;
use design_kit::experiment::Experiment;
use sim::Time;
use sim::parts::place;

pub(super) struct Request {
    pub(super) arrived: Time,
    pub(super) tenant: usize,
    pub(super) replicas: Vec<Replica>,
    pub(super) action: Action,
    /// The time to first token, if the request completed.
    pub(super) ttft: Option<Time>,
    pub(super) is_miss: bool,
}

pub(super) type Test<'a> = &'a dyn Fn(&Request) -> bool;

impl Request {
    pub(super) fn is_completed(&self) -> bool {
        self.ttft.is_some()
    }

    pub(super) fn is_on_time(&self) -> bool {
        self.ttft.is_some_and(|ttft| ttft <= TTFT_LIMIT)
    }

    pub(super) fn is_late(&self) -> bool {
        self.is_completed() && !self.is_on_time()
    }

    pub(super) fn is_rejected(&self) -> bool {
        self.action == Action::Reject
    }

    pub(super) fn is_rejected_early(&self) -> bool {
        self.is_rejected() && self.replicas.iter().all(|replica| replica.queued == 0)
    }

    pub(super) fn is_rejected_avoidably(&self) -> bool {
        self.is_rejected() && headroom(&self.replicas).is_some()
    }

    pub(super) fn replica(&self, id: usize) -> Option<&Replica> {
        self.replicas.iter().find(|replica| replica.id == id)
    }

    pub(super) fn chosen(&self) -> Option<&Replica> {
        self.replicas
            .iter()
            .find(|replica| self.action == Action::Send(replica.id))
    }

    pub(super) fn best_with_prefix(&self) -> Option<&Replica> {
        let with_prefix = self.replicas.iter().filter(|replica| replica.has_prefix);
        with_prefix.min_by_key(|replica| (replica.queued, replica.in_flight))
    }

    pub(super) fn is_behind_a_queue(&self) -> bool {
        self.chosen().is_some_and(|chosen| chosen.queued > 0)
    }

    /// The length of each live replica's queue when it arrived.
    pub(super) fn queues(&self) -> impl Iterator<Item = u32> {
        self.replicas.iter().map(|replica| replica.queued)
    }

    pub(super) fn longest_queue(&self) -> f64 {
        self.queues().max().unwrap_or(0).into()
    }

    pub(super) fn shortest_queue(&self) -> f64 {
        self.queues().min().unwrap_or(0).into()
    }

    /// Whether it went to a replica without its prefix, although another had it.
    pub(super) fn is_spilled(&self) -> bool {
        self.chosen().is_some_and(|chosen| !chosen.has_prefix) && self.replicas.iter().any(|replica| replica.has_prefix)
    }
}

/// The fraction of the requests that pass `among` which also pass `counted`, or NaN if there are none.
pub(super) fn share(requests: &[Request], counted: Test<'_>, among: Test<'_>) -> f64 {
    let all = || requests.iter().filter(|request| among(request));
    all().filter(|request| counted(request)).count() as f64 / all().count() as f64
}

pub(super) fn hit_rate(requests: &[Request]) -> f64 {
    share(requests, &|request| !request.is_miss, &Request::is_completed)
}

/// The mean of a value over some requests, or NaN if there are none.
pub(super) fn mean<'a>(requests: impl IntoIterator<Item = &'a Request>, value: impl Fn(&Request) -> f64) -> f64 {
    let values = Vec::from_iter(requests.into_iter().map(value));
    values.iter().sum::<f64>() / values.len() as f64
}

/// The requests of a run, or of one `incident` of a soak test.
pub(super) fn read<M: Experiment>(failed: &FailedRun<'_, M>, incident: Option<usize>) -> Option<Vec<Request>> {
    let mut current = None;
    failed.fold(move |requests: &mut Vec<Request>, at, entry: &Entry| match *entry {
        Entry::Incident(index) => current = index,
        _ if current != incident => {}
        Entry::Routed { tenant, ref replicas, action } => {
            requests.push(Request {
                arrived: at,
                tenant,
                replicas: replicas.clone(),
                action,
                ttft: None,
                is_miss: false,
            });
        }
        Entry::Completed { arrived, ttft, is_hit } => {
            if let Ok(index) = requests.binary_search_by_key(&arrived, |request| request.arrived) {
                requests[index].ttft = Some(ttft);
                requests[index].is_miss = !is_hit;
            }
        }
        Entry::Started { .. } => {}
    })
}

/// The tenant that sent the most requests, among those whose share on time is `eligible`.
pub(super) fn busiest_tenant(requests: &[Request], eligible: fn(f64) -> bool) -> Option<usize> {
    let mut tenants: Vec<(u32, u32)> = Vec::new();
    for request in requests {
        let (sent, on_time) = place(&mut tenants, request.tenant);
        *sent += 1;
        *on_time += u32::from(request.is_on_time());
    }
    let is_eligible = |&(sent, on_time): &(u32, u32)| sent > 0 && eligible(f64::from(on_time) / f64::from(sent));
    (0..tenants.len())
        .filter(|&tenant| is_eligible(&tenants[tenant]))
        .max_by_key(|&tenant| tenants[tenant].0)
}
