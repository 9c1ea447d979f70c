//! Sends requests to the real shop.

use super::stack::Stack;
use super::{END, HANG, Observation, SLO_SECONDS, STEADY};
use crate::machine::{Busy, Unfit};
use anyhow::Result;
use rustix::process::Signal;
use sim::{Stream, Time};
use std::thread::{self, ScopedJoinHandle};
use std::time::{Duration, Instant};

/// Fewer than any service has workers, so that no traced request queues.
const TRACED_CLIENTS: usize = 2;
/// A worker's first request is slow, and would become the draft's p99.
const WARM_UP_REQUESTS: usize = 24;
const TRACED_REQUESTS: usize = 200;
/// If the load generator falls this many seconds behind, the services are short of CPU too.
const MAX_LAG: f64 = 0.5;

/// Sends the requests whose traces are imported.
pub(super) fn trace(stack: &Stack) -> Result<()> {
    let client = || {
        (0..WARM_UP_REQUESTS / TRACED_CLIENTS).all(|_| stack.users.request_untraced())
            && (0..TRACED_REQUESTS / TRACED_CLIENTS).all(|_| stack.users.request())
    };
    let succeeded = thread::scope(|scope| [(); TRACED_CLIENTS].map(|()| scope.spawn(client)).map(join));
    if succeeded.contains(&false) {
        return Err(Unfit("a request failed while the shop was being traced at low load".into()).into());
    }
    // A span is written just after its response.
    thread::sleep(Duration::from_secs(1));
    Ok(())
}

/// Runs one trial. Arrivals are a Poisson process, and latency counts from when a request was due.
pub(super) fn observe(stack: &Stack, rate: f64, mut rng: Stream) -> Result<Observation> {
    let started = Instant::now();
    let sleep_until = |seconds: f64| {
        thread::sleep(Duration::from_secs_f64(seconds).saturating_sub(started.elapsed()));
        match started.elapsed().as_secs_f64() - seconds {
            lag if lag > MAX_LAG => Err(Busy(format!("the load generator fell {lag:.1} s behind"))),
            _ => Ok(()),
        }
    };
    let mut signals = [(HANG.start as f64, Signal::STOP), (HANG.end as f64, Signal::CONT)]
        .into_iter()
        .peekable();
    let next = |due: &f64| Some(due + rng.exponential(Time::from_ms_f64(1e3 / rate)).as_secs());
    let schedule = std::iter::successors(Some(0.0), next).take_while(|due| *due < END as f64);
    let (sender, outcomes) = std::sync::mpsc::channel();
    thread::scope(|scope| {
        for due in schedule {
            while let Some((time, signal)) = signals.next_if(|(time, _)| *time <= due) {
                sleep_until(time)?;
                stack.signal_pricing(signal)?;
            }
            sleep_until(due)?;
            let sender = &sender;
            scope.spawn(move || {
                let latency = stack.users.request().then(|| started.elapsed().as_secs_f64() - due);
                sender.send((due as usize, latency))
            });
        }
        anyhow::Ok(())
    })?;
    let mut observation = Observation { latencies: Vec::new(), arrivals: vec![0.0; END], on_time: vec![0.0; END] };
    for (second, latency) in outcomes.try_iter() {
        observation.arrivals[second] += 1.0;
        observation.on_time[second] += f64::from(latency.is_some_and(|latency| latency <= SLO_SECONDS));
        observation
            .latencies
            .extend(latency.filter(|_| STEADY.contains(&second)));
    }
    Ok(observation)
}

pub(super) fn join<T>(thread: ScopedJoinHandle<'_, T>) -> T {
    thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))
}
