//! Samples three tenants, the workers' queues and the load that fails over, for the essay's system figures.

use crate::lab;
use crate::model::layout::{Layout, Shard, WORKERS};
use crate::model::system::journal::{Entry, Routing};
use crate::model::system::{Fault, SERVICE_TIME, SystemRun, TENANTS, TIMEOUT};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::parts::ratio;
use sim::{Time, secs};
use std::collections::VecDeque;

/// The names of the regular tenants that the figures draw.
const FOLLOWED: [&str; 3] = ["a", "b", "c"];
/// The requests that a worker completes within the timeout, on average.
const WITHIN_TIMEOUT: u64 = TIMEOUT.as_ns() / SERVICE_TIME.as_ns();
/// The effect of the crashes on the queues is plain this long after them.
const TIME_TO_SETTLE: Time = secs(6);

/// Samples the first `until` seconds of the lab's first layout, once a second. Loads are means since the latest crash,
/// and the outcomes of requests are their eventual ones.
///
/// # Errors
/// Fails if the run ends before then, or if it has a layout, a fault or a router that the samples don't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let (system, rules) = (lab::system(values), lab::rules(values));
    if !matches!(system.layout, Layout::Fixed | Layout::Shuffled) || system.fault != Fault::Poison || system.count > 1 {
        return Err("the samples describe one poison tenant, with fixed or shuffle shards".into());
    }
    if rules.least_loaded || rules.reassign {
        return Err("the samples assume a random choice within the shard; remove least_loaded and reassign".into());
    }
    let (_, mut history) = journal::fold(|| SystemRun::new(&system, rules.build(), SEED).finish(), History::read);
    if until >= history.end.as_secs() {
        return Err(format!("the run ends before {until} s; raise duration"));
    }
    history.rotate();
    let followed = history.followed();
    let mut samples = Samples::new("s");
    for (second, frame) in history.frames.iter().enumerate().take(until as usize + 1).skip(1) {
        let now = secs(second as u64);
        samples.frame(now.as_secs());
        samples.flag("shuffled", system.layout == Layout::Shuffled);
        add_workers(&mut samples, frame);
        add_routes(&mut samples, "poison", history.shards[TENANTS]);
        for (name, tenant) in FOLLOWED.into_iter().zip(followed) {
            add_tenant(&mut samples, name, &history, frame, tenant);
        }
        add_load(&mut samples, &history, frame, now);
        add_events(&mut samples, frame, now);
    }
    Ok(samples)
}

fn add_workers(samples: &mut Samples, frame: &Frame) {
    samples.counts("down", frame.crashed.map(u64::from));
    samples.counts("up", frame.crashed.map(|is_down| u64::from(!is_down)));
    samples.counts("in_time", frame.in_flight.map(|count| count.min(WITHIN_TIMEOUT)));
    samples.counts(
        "too_late",
        frame.in_flight.map(|count| count.saturating_sub(WITHIN_TIMEOUT)),
    );
    samples.whole("within_timeout", WITHIN_TIMEOUT as f64);
    samples.whole("crashed", (WORKERS as u64 - frame.live()) as f64);
}

fn add_routes(samples: &mut Samples, name: &str, shard: Shard) {
    let workers = (0..WORKERS).map(|worker| u64::from(shard.contains(&worker)));
    samples.counts(&format!("{name}_workers"), workers);
}

/// A tenant's workers, and what happens to its latest request.
fn add_tenant(samples: &mut Samples, name: &str, history: &History, frame: &Frame, tenant: usize) {
    add_routes(samples, name, history.shards[tenant]);
    let mut earlier = history.requests[..frame.requests].iter();
    let latest = earlier.rfind(|request| request.tenant == tenant);
    for (state, outcome) in [
        ("timing_out", Outcome::TimedOut),
        ("rejected", Outcome::Rejected),
        ("lost", Outcome::Lost),
    ] {
        let applies = latest.is_some_and(|request| request.outcome == outcome);
        samples.flag(&format!("{name}_{state}"), applies);
    }
}

/// The load that is offered to each live worker, and the outcomes of the last second's requests.
fn add_load(samples: &mut Samples, history: &History, frame: &Frame, now: Time) {
    let since = |start: Time| {
        let requests = history.requests[..frame.requests].iter();
        requests.filter(move |request| request.tenant < TENANTS && request.arrived >= start)
    };
    let per_worker = |path: Path| {
        let count = since(frame.latest_crash).filter(|request| request.path == path).count();
        (ratio(count as u64, frame.live()) / (now - frame.latest_crash).as_secs()).round()
    };
    let (own, failover) = (per_worker(Path::Own), per_worker(Path::Failover));
    let capacity = (1.0 / SERVICE_TIME.as_secs()).round();
    samples.whole("own", own);
    samples.whole("failover", failover);
    samples.whole("load", own + failover);
    samples.whole("capacity", capacity);
    samples.flag("overloaded", own + failover > capacity);
    for (name, outcome) in [("success", Outcome::Succeeded), ("rejected", Outcome::Rejected)] {
        let recent = since(now - secs(1));
        let count = recent.clone().filter(|request| request.outcome == outcome).count();
        samples.percent(name, ratio(count as u64, recent.count() as u64));
    }
}

fn add_events(samples: &mut Samples, frame: &Frame, now: Time) {
    let has_crashed = frame.crashed.contains(&true);
    samples.event("start", true);
    samples.event("crashed", has_crashed);
    samples.event("settled", has_crashed && now >= frame.latest_crash + TIME_TO_SETTLE);
    samples.event(
        "timing_out",
        frame.in_flight.iter().sum::<u64>() > WITHIN_TIMEOUT * frame.live(),
    );
}

/// Which worker a request is meant for, whether or not it is admitted.
#[derive(Clone, Copy, PartialEq)]
enum Path {
    Own,
    Failover,
    NoWorker,
}

#[derive(Clone, Copy, PartialEq)]
enum Outcome {
    Succeeded,
    TimedOut,
    Rejected,
    /// Its worker crashed, or it had none.
    Lost,
}

struct Request {
    tenant: usize,
    arrived: Time,
    path: Path,
    /// A queued request counts as timed out until it gets a response.
    outcome: Outcome,
}

/// The service at a whole second.
struct Frame {
    in_flight: [u64; WORKERS],
    crashed: [bool; WORKERS],
    latest_crash: Time,
    /// How many requests have arrived.
    requests: usize,
}

impl Frame {
    fn live(&self) -> u64 {
        self.crashed.iter().filter(|is_down| !**is_down).count() as u64
    }
}

/// A run, rebuilt from its journal. A request is identified by its index in `requests`.
#[derive(Default)]
struct History {
    end: Time,
    shards: Vec<Shard>,
    requests: Vec<Request>,
    queues: [VecDeque<usize>; WORKERS],
    crashed: [bool; WORKERS],
    latest_crash: Time,
    frames: Vec<Frame>,
}

impl History {
    fn read(&mut self, now: Time, entry: &Entry) {
        while secs(self.frames.len() as u64) < now {
            self.frames.push(Frame {
                in_flight: self.queues.each_ref().map(|queue| queue.len() as u64),
                crashed: self.crashed,
                latest_crash: self.latest_crash,
                requests: self.requests.len(),
            });
        }
        match *entry {
            Entry::Started(ref start) => {
                self.end = start.period.end;
                self.shards.clone_from(&start.shards);
            }
            Entry::Routed(Routing { tenant, request, target, .. }) => {
                let path = match (request.first.up, request.second.up) {
                    (true, _) => Path::Own,
                    (false, true) => Path::Failover,
                    (false, false) => Path::NoWorker,
                };
                let outcome = match target {
                    Some(worker) => {
                        self.queues[worker].push_back(self.requests.len());
                        Outcome::TimedOut
                    }
                    None if path == Path::NoWorker => Outcome::Lost,
                    None => Outcome::Rejected,
                };
                self.requests.push(Request { tenant, arrived: now, path, outcome });
            }
            Entry::Responded { worker } => {
                let oldest = self.queues[worker].pop_front();
                if let Some(request) = oldest.filter(|request| now - self.requests[*request].arrived <= TIMEOUT) {
                    self.requests[request].outcome = Outcome::Succeeded;
                }
            }
            Entry::Crashed { worker } => {
                self.crashed[worker] = true;
                self.latest_crash = now;
                for request in self.queues[worker].drain(..) {
                    self.requests[request].outcome = Outcome::Lost;
                }
            }
            Entry::Aged { .. } => {}
        }
    }

    /// Renumbers the workers so that the poison tenant's pair comes first, under its name in the picture.
    fn rotate(&mut self) {
        let first = self.shards[TENANTS][0];
        for worker in self.shards.as_flattened_mut() {
            *worker = (*worker + WORKERS - first) % WORKERS;
        }
        for frame in &mut self.frames {
            frame.in_flight.rotate_left(first);
            frame.crashed.rotate_left(first);
        }
    }

    /// The tenants to draw. B and C share no worker with the poison tenant. With shuffle shards, A shares one with it
    /// and one with B. With fixed shards, it shares both.
    fn followed(&self) -> [usize; 3] {
        let tenant_of = |pair: Shard| {
            let mut regular = self.shards[..TENANTS].iter();
            regular.position(|shard| pair.iter().all(|worker| shard.contains(worker)))
        };
        let a = tenant_of([1, 4]).or_else(|| tenant_of([0, 1]));
        [a, tenant_of([4, 5]), tenant_of([6, 7])].map(|tenant| tenant.expect("the fixed pairs exist in every layout"))
    }
}
