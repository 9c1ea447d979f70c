//! Samples where the load balancer sends requests and what each server holds, for the essay's system figures.

use crate::lab;
use crate::lab::knobs::{self, BuiltInPolicy};
use crate::model::system::journal::Entry;
use crate::model::system::{Fault, LoadBalancers, Outcome, Server, System, SystemRun, ratio};
use design_kit::journal;
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::parts::slice_at;
use sim::{Time, ms, secs};

const STEP: Time = ms(500);
/// A rate covers this many steps, which make one second.
const STEPS_PER_RATE: usize = 2;
/// The policies have reacted to the fault after this long.
const TIME_TO_SETTLE: Time = secs(2);
/// Each policy that a layout can name, with its flag.
const POLICIES: [(BuiltInPolicy, &str); 5] = [
    (BuiltInPolicy::RoundRobin, "round_robin"),
    (BuiltInPolicy::LeastConnections, "least_connections"),
    (BuiltInPolicy::ErrorCounting, "error_counting"),
    (BuiltInPolicy::CappedEjection, "capped_ejection"),
    (BuiltInPolicy::LoadShedding, "load_shedding"),
];
/// There is a backlog once the longest wait is this share of the timeout.
const LONG_WAIT: f64 = 0.55;
/// A server is flooded once its wait is this multiple of the timeout.
const FLOODED: f64 = 1.5;
/// A server looks idle once its mean number in flight is below this share of the others'.
const IDLE: f64 = 0.7;
/// Timeouts are no longer the odd slow request once they are this share of all requests.
const MANY_TIMEOUTS: f64 = 0.01;

/// One server's requests at one moment.
struct Load {
    /// As the load balancer counts them.
    in_flight: u64,
    /// Requests that the server still holds, although they have timed out.
    abandoned: u64,
    /// Recent errors that the policy adds to the requests in flight.
    counted_errors: u64,
}

impl Load {
    fn of_each(run: &SystemRun, policy: BuiltInPolicy, now: Time) -> Vec<Load> {
        let load = |(index, server): (usize, &Server)| {
            let (in_flight, errors) = run.sim.only::<LoadBalancers>().in_flight_and_errors(index, now);
            let is_counted = matches!(policy, BuiltInPolicy::ErrorCounting | BuiltInPolicy::LoadShedding);
            Load {
                in_flight: in_flight.into(),
                abandoned: server.held.saturating_sub(in_flight.into()),
                counted_errors: if is_counted { errors.into() } else { 0 },
            }
        };
        run.sim.each::<Server>().enumerate().map(load).collect()
    }

    fn held(&self) -> u64 {
        self.in_flight + self.abandoned
    }
}

/// The requests of one step. The broken servers are those that the fault affects, even before it begins.
#[derive(Clone, Copy, Default)]
struct Traffic {
    to_broken: u64,
    to_healthy: u64,
    rejected: u64,
    /// Counted with their requests, which they follow at once, so that the two shares agree.
    errors: u64,
    broken_successes: u64,
    timeouts: u64,
    /// The total time that the requests spent in flight.
    time_on_broken: Time,
    time_on_healthy: Time,
}

sim::merge!(Traffic {
    to_broken,
    to_healthy,
    rejected,
    errors,
    broken_successes,
    timeouts,
    time_on_broken,
    time_on_healthy
});

impl Traffic {
    /// The total of up to `count` steps at the end.
    fn of_last(count: usize, steps: &[Traffic]) -> Traffic {
        let mut total = Traffic::default();
        steps.iter().rev().take(count).for_each(|step| total.merge(step));
        total
    }

    fn requests(&self) -> u64 {
        self.to_broken + self.to_healthy + self.rejected
    }
}

/// Samples the first `until` seconds of the lab's first policy. A rate is for the second before its frame.
///
/// # Errors
/// Fails if the run ends before then, or if it has a policy, fault or load balancer that the samples don't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let (system, policy) = (lab::system(values), values.get(&knobs::POLICY));
    let fault = check(&system, policy, until)?;
    let broken = fault.servers as usize;
    let mut run = SystemRun::new(&system, &mut || lab::policy(policy, values), SEED);
    let observe = || {
        let loads_at = |step| {
            run.sim.run_until(STEP * step);
            Load::of_each(&run, policy, STEP * step)
        };
        let frames: Vec<_> = (0..=(until / STEP.as_secs()) as u64).map(loads_at).collect();
        // The journal has a request only once it has ended.
        run.run_to_end();
        frames
    };
    let (frames, steps) = journal::fold(observe, move |steps, at, entry| note(steps, at, entry, broken));

    let mut samples = Samples::new("s");
    for (step, loads) in frames.iter().enumerate().skip(STEPS_PER_RATE) {
        let now = STEP * step as u64;
        let traffic = Traffic::of_last(STEPS_PER_RATE, &steps[..step]);
        let (on_broken, on_healthy) = loads.split_at(broken);
        let wait = longest_wait(&system, on_healthy);
        samples.frame(now.as_secs());
        add_settings(&mut samples, &system, &fault, policy, now);
        add_loads(&mut samples, on_broken, on_healthy, now >= fault.from);
        add_traffic(&mut samples, &traffic, broken, on_healthy.len());
        let down = if now >= fault.from { fault.servers } else { 0 };
        add_demand(&mut samples, &traffic, &system, system.servers - down);
        samples.tenths("wait", wait);
        samples.flag("wait_too_long", wait > system.timeout.as_secs());
        samples.event("start", true);
        samples.event("fault", now >= fault.from);
        let is_settled = now >= fault.from + TIME_TO_SETTLE;
        samples.flag("settled", is_settled);
        samples.event("settled", is_settled);
        samples.event("backlog", wait > LONG_WAIT * system.timeout.as_secs());
        let is_timing_out = ratio(traffic.timeouts, traffic.requests()) > MANY_TIMEOUTS;
        samples.flag("timing_out", is_timing_out);
        samples.event("timeouts", is_timing_out);
        let has_idle_workers = on_healthy.iter().any(|load| load.held() < system.workers as u64);
        samples.event("uneven", has_idle_workers && wait > FLOODED * system.timeout.as_secs());
    }
    Ok(samples)
}

/// Returns the run's fault, if the samples can describe the run.
fn check(system: &System, policy: BuiltInPolicy, until: f64) -> Result<Fault, String> {
    if until > system.end.as_secs() {
        return Err(format!("the run ends before {until} s; raise run_lasts"));
    }
    if system.balancers > 1 || system.count_refresh > Time::ZERO {
        return Err("the samples describe one load balancer with current counts; set balancers=1 renewed=0".into());
    }
    if POLICIES.iter().all(|(named, _)| *named != policy) {
        return Err("the samples can’t name this policy; use in-turn, fewest, aware, bounded or shed".into());
    }
    let fails_fast = |fault: &&Fault| fault.fails == 1.0 && !fault.hangs && fault.lasting == Time::MAX;
    let fault = system.faults.first().filter(fails_fast);
    let fault = fault.filter(|fault| fault.servers < system.servers && system.errors == 0.0);
    fault.copied().ok_or_else(|| {
        "the samples need some servers that fail every request from 5 s on, and others that fail none".into()
    })
}

fn note(steps: &mut Vec<Traffic>, at: Time, entry: &Entry, broken: usize) {
    let (began, server, outcome) = match *entry {
        Entry::Completed { began, server, outcome } => (began, server, outcome),
        Entry::Rejected => {
            slice_at(steps, STEP, at).rejected += 1;
            return;
        }
        Entry::Weighed(_) => return,
    };
    let is_broken = server < broken;
    let sent = slice_at(steps, STEP, began);
    let (count, time) = if is_broken {
        (&mut sent.to_broken, &mut sent.time_on_broken)
    } else {
        (&mut sent.to_healthy, &mut sent.time_on_healthy)
    };
    *count += 1;
    *time += at - began;
    sent.errors += u64::from(outcome == Outcome::Failed);
    let ended = slice_at(steps, STEP, at);
    match outcome {
        Outcome::Succeeded if is_broken => ended.broken_successes += 1,
        Outcome::TimedOut => ended.timeouts += 1,
        Outcome::Succeeded | Outcome::Failed => {}
    }
}

/// In requests per second.
fn server_capacity(system: &System) -> f64 {
    system.capacity() / f64::from(system.servers)
}

/// The time that the busiest server needs for the requests that it holds, in seconds, rounded as readers will see it.
fn longest_wait(system: &System, loads: &[Load]) -> f64 {
    let most = loads.iter().map(Load::held).max().unwrap_or_default();
    (10.0 * most as f64 / server_capacity(system)).round() / 10.0
}

fn add_settings(samples: &mut Samples, system: &System, fault: &Fault, policy: BuiltInPolicy, now: Time) {
    for (named, flag) in POLICIES {
        samples.flag(flag, named == policy);
    }
    samples.flag("faulty", now >= fault.from);
    samples.whole("broken", fault.servers.into());
    samples.whole("healthy", (system.servers - fault.servers).into());
    samples.whole("error_ms", 1e3 * (fault.takes + system.network * 2).as_secs());
    samples.whole("success_ms", 1e3 * system.service_time.as_secs());
    samples.tenths("timeout", system.timeout.as_secs());
    samples.whole("held_at_timeout", server_capacity(system) * system.timeout.as_secs());
}

fn add_loads(samples: &mut Samples, on_broken: &[Load], on_healthy: &[Load], is_faulty: bool) {
    samples.counts("broken_down", on_broken.iter().map(|_| is_faulty.into()));
    samples.counts("broken_in_flight", on_broken.iter().map(|load| load.in_flight));
    samples.counts("broken_errors", on_broken.iter().map(|load| load.counted_errors));
    samples.counts("in_flight", on_healthy.iter().map(|load| load.in_flight));
    samples.counts("abandoned", on_healthy.iter().map(|load| load.abandoned));
    let counted_errors: u64 = on_broken.iter().map(|load| load.counted_errors).sum();
    samples.whole("counted_errors", counted_errors as f64);
}

fn add_traffic(samples: &mut Samples, traffic: &Traffic, broken: usize, healthy: usize) {
    let requests = traffic.requests();
    for (name, count) in [
        ("requests", requests),
        ("to_broken", traffic.to_broken),
        ("to_healthy", traffic.to_healthy),
        ("errors", traffic.errors),
        ("broken_successes", traffic.broken_successes),
        ("timeouts", traffic.timeouts),
    ] {
        samples.whole(name, count as f64);
    }
    let broken_share = ratio(traffic.to_broken, requests);
    samples.percent("broken_share", broken_share);
    // Taken from the rounded share, so that the two add up to 100.
    let shown = samples.series["broken_share"].last().copied().unwrap_or_default();
    samples.tenths("healthy_share", 100.0 - shown);
    let failed = traffic.errors + traffic.timeouts + traffic.rejected;
    samples.percent("failing", ratio(failed, requests));
    // By Little's law, the time in flight that each second adds is the mean number in flight.
    let broken_mean = traffic.time_on_broken.as_secs() / broken as f64;
    let healthy_mean = traffic.time_on_healthy.as_secs() / healthy as f64;
    samples.tenths("broken_mean", broken_mean);
    samples.tenths("healthy_mean", healthy_mean);
    samples.flag("looks_idle", traffic.errors > 0 && broken_mean < IDLE * healthy_mean);
}

/// Divides the long-run demand by what happened in the last second. That second's own total would mislead, because its
/// noise is about as large as the gap between the demand and the capacity.
fn add_demand(samples: &mut Samples, traffic: &Traffic, system: &System, working: u32) {
    let demand = system.rate();
    samples.whole("demand", demand);
    samples.whole("servers_needed", demand / server_capacity(system));
    samples.whole("working", working.into());
    samples.whole("capacity", f64::from(working) * server_capacity(system));
    let mut rest = demand.round();
    for (name, count) in [
        ("timeout", traffic.timeouts),
        ("error", traffic.errors),
        ("rejected", traffic.rejected),
    ] {
        let share = ratio(count, traffic.requests());
        samples.percent(&format!("{name}_share"), share);
        samples.whole(&format!("{name}_demand"), share * demand);
        rest -= (share * demand).round();
    }
    samples.whole("accepted_demand", rest.max(0.0));
}
