//! Records every queue and regular tenant, second by second, for the essay's grid figures.

use crate::lab;
use crate::layout::{Shard, WORKERS};
use crate::system::journal::{Entry, Routing};
use crate::system::{SERVICE_TIME, SystemRun, TENANTS, TIMEOUT};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::{Format, Gauge, Grid, Limit, Look, Recording, changes};
use sim::{Time, secs};
use std::collections::VecDeque;

const TENANT_ROWS: usize = 8;
const COLUMNS: usize = TENANTS / TENANT_ROWS;
const REQUESTS_PER_CELL: usize = 10;

/// Records the first `until` seconds of the lab's first layout. Each of the upper rows is a worker and its queue,
/// which is cut off at the edge. Below them, each tenant shows the eventual outcome of its latest request.
///
/// # Errors
/// Fails if the run ends before then.
pub fn record(values: &KnobValues, until: f64) -> Result<Recording, String> {
    let run = || SystemRun::new(&lab::system(values), lab::rules(values).build(), SEED).finish();
    let (_, history) = journal::fold(run, History::read);
    let Some(frames) = history
        .frames
        .get(..=until as usize)
        .filter(|_| until < history.end.as_secs())
    else {
        return Err(format!("the run ends before {until} s; raise duration"));
    };
    let mut tenants: Vec<usize> = (0..TENANTS).collect();
    tenants.sort_by_key(|tenant| history.shards[*tenant]);
    let look_of = |frame: &Frame, tenant: usize| frame.latest[tenant].map_or(Look::Healthy, |i| history.requests[i].1);
    let changes = changes(frames.iter().map(|frame| {
        let mut looks = Vec::new();
        for (column, tenants) in tenants.chunks(TENANT_ROWS).enumerate() {
            looks.extend(frame.in_flight.map(|in_flight| queue_cell(in_flight, column)));
            looks.extend(tenants.iter().map(|tenant| look_of(frame, *tenant)));
        }
        looks
    }));
    let failing = |frame| {
        (0..TENANTS)
            .filter(|tenant| look_of(frame, *tenant) != Look::Healthy)
            .count() as u32
    };
    Ok(Recording::Grid(Grid {
        columns: COLUMNS,
        rows: WORKERS + TENANT_ROWS,
        headings: vec![(0, "Workers and queues".into()), (WORKERS, "Tenants".into())],
        unit: "s",
        step: 1.0,
        changes,
        followed: Vec::new(),
        gauges: vec![Gauge {
            key: "failing",
            label: "Tenants failing",
            format: Format::OutOfTotal,
            total: TENANTS as u32,
            limit: Some(Limit::Allowed(0)),
            values: frames.iter().map(failing).collect(),
        }],
    }))
}

/// One cell of a worker's row. Requests look broken where the mean wait exceeds the timeout.
fn queue_cell(in_flight: Option<usize>, column: usize) -> Look {
    let Some(ahead) = column.checked_sub(1).map(|cells| cells * REQUESTS_PER_CELL) else {
        return in_flight.map_or(Look::Down, |_| Look::Flagged);
    };
    if in_flight.unwrap_or(0) <= ahead {
        Look::Absent
    } else if SERVICE_TIME * (ahead as u64) < TIMEOUT {
        Look::Busy
    } else {
        Look::Broken
    }
}

/// The service at a whole second.
struct Frame {
    /// `None` for a crashed worker.
    in_flight: [Option<usize>; WORKERS],
    latest: Vec<Option<usize>>,
}

/// A run, rebuilt from its journal. A request is identified by its index in `requests`.
#[derive(Default)]
struct History {
    end: Time,
    shards: Vec<Shard>,
    /// When each request arrived, and its outcome. A queued one counts as timed out until it gets a response.
    requests: Vec<(Time, Look)>,
    /// Each tenant's latest request.
    latest: Vec<Option<usize>>,
    queues: [VecDeque<usize>; WORKERS],
    crashed: [bool; WORKERS],
    frames: Vec<Frame>,
}

impl History {
    fn read(&mut self, now: Time, entry: &Entry) {
        while secs(self.frames.len() as u64) < now {
            let in_flight = std::array::from_fn(|worker| (!self.crashed[worker]).then_some(self.queues[worker].len()));
            self.frames.push(Frame { in_flight, latest: self.latest.clone() });
        }
        match *entry {
            Entry::Started(ref start) => {
                self.end = start.period.end;
                self.shards.clone_from(&start.shards);
                self.latest = vec![None; start.shards.len()];
            }
            Entry::Routed(Routing { tenant, request, target, .. }) => {
                let outcome = match target {
                    Some(worker) => {
                        self.queues[worker].push_back(self.requests.len());
                        Look::Broken
                    }
                    None if request.first.up || request.second.up => Look::Incomplete,
                    None => Look::Down,
                };
                self.latest[tenant] = Some(self.requests.len());
                self.requests.push((now, outcome));
            }
            Entry::Responded { worker } => {
                let oldest = self.queues[worker].pop_front();
                if let Some(request) = oldest.filter(|request| now - self.requests[*request].0 <= TIMEOUT) {
                    self.requests[request].1 = Look::Healthy;
                }
            }
            Entry::Crashed { worker } => {
                self.crashed[worker] = true;
                for request in self.queues[worker].drain(..) {
                    self.requests[request].1 = Look::Down;
                }
            }
            Entry::Aged { .. } => {}
        }
    }
}
