//! Overload: retry amplification, retry budgets, throttling, backlogs and metastability.
//!
//! A *request* consists of a first *attempt* and any retries. These are fluid models of mean rates: they predict where
//! a system settles, not its fluctuations.

mod catch_up;
mod growth;

pub use catch_up::{CATCH_UP_RATE, catch_up_rate};
pub use growth::{RETRY_GROWTH, retry_growth};

use crate::{Model, count, exactly, out, real};

/// Attempts at the bottom layer for one persistently failing request, if each of `layers` makes `tries_each` attempts.
///
/// Source: Beyer et al. (eds), *Site Reliability Engineering*, 2016, chapter 22 (64 for three layers of four attempts).
pub fn amplification(layers: u32, tries_each: u32) -> f64 {
    libm::pow(f64::from(tries_each), f64::from(layers))
}

/// Mean attempts per request with up to `retries` retries, if attempts fail independently with probability `fails`.
///
/// Source: arithmetic, a geometric sum.
pub fn expected_attempts(fails: f64, retries: u32) -> f64 {
    let attempts = f64::from(retries) + 1.0;
    if fails >= 1.0 {
        return attempts;
    }
    // `log1p` and `expm1` preserve precision when almost every attempt fails.
    libm::expm1(attempts * libm::log1p(fails - 1.0)) / (fails - 1.0)
}

/// The fraction of requests whose attempts all fail, under the assumptions of [`expected_attempts`].
pub fn all_fail(fails: f64, retries: u32) -> f64 {
    libm::pow(fails, f64::from(retries) + 1.0)
}

/// Seconds to drain `backlog` calls at `capacity` per second, while `arrivals` requests per second each add `tries`
/// calls.
///
/// Source: arithmetic: backlog divided by spare capacity.
///
/// # Errors
/// If load is at or above capacity, so the backlog never drains.
pub fn drain_time(backlog: f64, capacity: f64, arrivals: f64, attempts: f64) -> Result<f64, String> {
    let comes = arrivals * attempts;
    if comes >= capacity {
        return Err(format!(
            "the load is {comes:.1} calls/s and capacity is {capacity:.1} calls/s, so the backlog never drains"
        ));
    }
    Ok(backlog / (capacity - comes))
}

/// The request rate below which a service with `capacity` attempts per second recovers, even if every request makes
/// `tries` attempts.
///
/// Source: Bronson et al., *Metastable Failures in Distributed Systems*, HotOS 2021, section 2.1 (150/s for 300/s and
/// one retry).
pub fn stable_load(capacity: f64, attempts: f64) -> f64 {
    capacity / attempts
}

/// The longest FIFO queue whose last call completes within `timeout` seconds, given `capacity` calls per second and
/// `service` seconds per call.
///
/// Source: arithmetic, by Little's law.
///
/// # Errors
/// If the service time is at least the timeout.
pub fn useful_queue(timeout: f64, capacity: f64, service: f64) -> Result<f64, String> {
    if service >= timeout {
        return Err(
            "the service time is at least as long as the timeout, so every call times out even without a queue".into(),
        );
    }
    // The epsilon absorbs floating-point error at exact integers.
    Ok(libm::floor(capacity * (timeout - service) + 1e-9))
}

/// The per-request outcome under a retry budget.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Budgeted {
    /// Mean number of attempts.
    pub attempts: f64,
    /// The success rate.
    pub succeed: f64,
}

/// Models up to `tries` attempts that each fail with probability `fails`, with retries limited to a fraction `budget`
/// of first attempts. A request that is denied a retry fails.
///
/// Source: Beyer et al. (eds), *Site Reliability Engineering*, 2016, chapter 21 (3 attempts: nearly 3 times the load;
/// with a budget of 10%, 1.1 times).
pub fn budgeted(fails: f64, attempts: u32, budget: f64) -> Budgeted {
    let wanted = expected_attempts(fails, attempts.saturating_sub(1));
    let made = wanted.min(1.0 + budget);
    // Every attempt is equally likely to succeed, and at most one per request does.
    Budgeted { attempts: made, succeed: made * (1.0 - fails) }
}

/// Calls per second under client-side throttling, by outcome.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Throttled {
    /// Calls that reach the service.
    pub sent: f64,
    /// Calls rejected by the service.
    pub refused: f64,
    /// Calls rejected by the client.
    pub held_back: f64,
}

/// Steady-state adaptive throttling. The client rejects calls with probability (requests − `k` × accepts) / requests,
/// so it sends `k` times what the service accepts.
///
/// Source: Beyer et al. (eds), *Site Reliability Engineering*, 2016, chapter 21.
pub fn throttled(offered: f64, capacity: f64, k: f64) -> Throttled {
    let accepted = offered.min(capacity);
    let sent = offered.min(k * accepted);
    Throttled { sent, refused: sent - accepted, held_back: offered - sent }
}

/// Mean workers needed when a fraction `hangs` of calls takes `deadline` seconds and the rest take `service` seconds.
///
/// Source: Little's law; Beyer et al. (eds), *Site Reliability Engineering*, 2016, chapter 22 (5,095 for 1,000
/// threads).
pub fn slots_held(per_second: f64, service: f64, hangs: f64, deadline: f64) -> f64 {
    per_second * (hangs * deadline + (1.0 - hangs) * service)
}

/// Capped exponential backoff in seconds before retry number `retry`, counting from 1.
pub fn max_backoff(base: f64, cap: f64, retry: u32) -> f64 {
    cap.min(base * libm::exp2(f64::from(retry.saturating_sub(1))))
}

/// `overload.amplification`
pub static AMPLIFICATION: Model = Model {
    id: "overload.amplification",
    title: "How many attempts reach the bottom layer?",
    tex: r"A = t^{\,n}",
    source: "beyer2016 ch. 22",
    inputs: &[
        count("layers", "n", "Layers that retry", (1.0, 2.0, 10.0)),
        count(
            "tries",
            "t",
            "Attempts per layer, including the first",
            (1.0, 3.0, 20.0),
        ),
    ],
    outputs: &[
        out(
            "bottom",
            "Attempts at the bottom layer for one request that keeps failing",
            "",
            0,
        ),
        out("one_layer", "Attempts if only one layer retries", "", 0),
    ],
    run: |values| {
        let [layers, attempts] = exactly(values)?;
        Ok(vec![amplification(layers as u32, attempts as u32), attempts])
    },
};

/// `overload.tries`
pub static ATTEMPTS: Model = Model {
    id: "overload.tries",
    title: "How many attempts does a request make?",
    tex: r"E = \frac{1-p^{\,r+1}}{1-p}, \qquad P(\text{all fail}) = p^{\,r+1}",
    source: "arithmetic",
    inputs: &[
        real("fails", "p", "Failure rate per attempt", "%", (0.0, 3.0, 100.0)),
        count(
            "retries",
            "r",
            "Maximum retries after the first attempt",
            (0.0, 2.0, 100.0),
        ),
    ],
    outputs: &[
        out("tries", "Mean attempts per request", "", 4),
        out("extra", "Extra load", "%", 2),
        out("fail", "Requests that fail on every attempt", "%", 4),
    ],
    run: |values| {
        let [percent, retries] = exactly(values)?;
        let (fails, retries) = (percent / 100.0, retries as u32);
        let attempts = expected_attempts(fails, retries);
        Ok(vec![
            attempts,
            (attempts - 1.0) * 100.0,
            all_fail(fails, retries) * 100.0,
        ])
    },
};

/// `overload.drain`
pub static DRAIN: Model = Model {
    id: "overload.drain",
    title: "How long does a backlog take to drain?",
    tex: r"T = \frac{B}{\mu - t\,\lambda} \quad \text{if } t\,\lambda \lt \mu, \text{ otherwise never}",
    source: "arithmetic",
    inputs: &[
        real("backlog", "B", "Calls in the backlog", "", (0.0, 60_000.0, 1e12)),
        real("capacity", r"\mu", "Capacity", "per second", (0.001, 2000.0, 1e9)),
        real("arrivals", r"\lambda", "Arrival rate", "per second", (0.0, 600.0, 1e9)),
        real(
            "tries",
            "t",
            "Attempts per request while the backlog lasts",
            "",
            (1.0, 2.0, 1e6),
        ),
    ],
    outputs: &[
        out("seconds", "Time to drain", "s", 1),
        out("done", "Calls processed in that time", "", 0),
        out("nothing_arrives", "Time to drain with no new arrivals", "s", 1),
    ],
    run: |values| {
        let [backlog, capacity, arrivals, attempts] = exactly(values)?;
        let seconds = drain_time(backlog, capacity, arrivals, attempts)?;
        Ok(vec![seconds, seconds * capacity, backlog / capacity])
    },
};

/// `overload.stable_load`
pub static STABLE_LOAD: Model = Model {
    id: "overload.stable_load",
    title: "Below what load does the system recover by itself?",
    tex: r"\lambda_{\text{stable}} = \frac{\mu}{t}, \qquad \lambda_{\text{tries}} = t\,\lambda, \qquad \text{retries} \lt \mu - \lambda",
    source: "bronson2021 section 2.1",
    inputs: &[
        real(
            "capacity",
            r"\mu",
            "Capacity in attempts",
            "per second",
            (0.001, 2000.0, 1e9),
        ),
        real(
            "tries",
            "t",
            "Attempts per request when every attempt times out",
            "",
            (1.0, 3.0, 1e6),
        ),
        real("load", r"\lambda", "Arrival rate", "per second", (0.0, 1200.0, 1e9)),
    ],
    outputs: &[
        out("stable", "Load below which a backlog always drains", "per second", 1),
        out("busy", "That load as a share of capacity", "%", 1),
        out("worst", "Attempt rate while every attempt times out", "per second", 1),
        out("spare", "Retry rate that spare capacity can absorb", "per second", 1),
    ],
    run: |values| {
        let [capacity, attempts, load] = exactly(values)?;
        Ok(vec![
            stable_load(capacity, attempts),
            100.0 / attempts,
            load * attempts,
            (capacity - load).max(0.0),
        ])
    },
};

/// `overload.useful_queue`
pub static USEFUL_QUEUE: Model = Model {
    id: "overload.useful_queue",
    title: "How long can a queue be before requests time out?",
    tex: r"q = \left\lfloor \mu\,(D - S) \right\rfloor",
    source: "arithmetic",
    inputs: &[
        real("timeout", "D", "Caller’s timeout", "ms", (0.001, 800.0, 1e8)),
        real("capacity", r"\mu", "Capacity", "per second", (0.001, 250.0, 1e8)),
        real("service", "S", "Service time per call", "ms", (0.0, 60.0, 1e8)),
    ],
    outputs: &[
        out("calls", "Maximum useful queue length", "", 0),
        out("wait", "Queueing delay of the last call", "ms", 1),
    ],
    run: |values| {
        let [timeout, capacity, service] = exactly(values)?;
        let calls = useful_queue(timeout / 1e3, capacity, service / 1e3)?;
        Ok(vec![calls, calls / capacity * 1e3])
    },
};

/// `overload.budget_growth`
pub static BUDGET_GROWTH: Model = Model {
    id: "overload.budget_growth",
    title: "How much does a retry budget limit load, and what does it cost?",
    tex: r"G = \min\!\left(\frac{1-p^{\,t}}{1-p},\; 1+b\right), \qquad P(\text{success}) = G\,(1-p)",
    source: "beyer2016 ch. 21",
    inputs: &[
        real("fails", "p", "Failure rate per attempt", "%", (0.0, 30.0, 100.0)),
        count("tries", "t", "Maximum attempts per request", (1.0, 4.0, 100.0)),
        real(
            "budget",
            "b",
            "Retry budget per 100 first attempts",
            "",
            (0.0, 15.0, 10_000.0),
        ),
    ],
    outputs: &[
        out("free", "Load multiplier without a budget", "×", 3),
        out("growth", "Load multiplier with the budget", "×", 3),
        out(
            "growth_of_all",
            "Load multiplier if the budget is a share of all attempts",
            "×",
            3,
        ),
        out("success_free", "Success rate without a budget", "%", 2),
        out("success", "Success rate with the budget", "%", 2),
    ],
    run: |values| {
        let [percent, attempts, budget] = exactly(values)?;
        let (fails, attempts, budget) = (percent / 100.0, attempts as u32, budget / 100.0);
        let free = budgeted(fails, attempts, f64::INFINITY);
        let with = budgeted(fails, attempts, budget);
        // A fraction b of all attempts is b / (1 − b) of first attempts.
        let of_first = if budget < 1.0 {
            budget / (1.0 - budget)
        } else {
            f64::INFINITY
        };
        Ok(vec![
            free.attempts,
            with.attempts,
            budgeted(fails, attempts, of_first).attempts,
            free.succeed * 100.0,
            with.succeed * 100.0,
        ])
    },
};

/// `overload.client_throttle`
pub static CLIENT_THROTTLE: Model = Model {
    id: "overload.client_throttle",
    title: "How much load reaches the service with client-side throttling?",
    tex: r"P(\text{throttled}) = \max\!\left(0,\; \frac{\lambda - K a}{\lambda}\right), \qquad a = \min(\lambda, \mu)",
    source: "beyer2016 ch. 21",
    inputs: &[
        real("offered", r"\lambda", "Offered load", "per second", (0.0, 5000.0, 1e9)),
        real(
            "capacity",
            r"\mu",
            "Service capacity",
            "per second",
            (0.001, 1000.0, 1e9),
        ),
        real(
            "multiple",
            "K",
            "Maximum calls sent per accepted call",
            "",
            (1.0, 1.5, 100.0),
        ),
    ],
    outputs: &[
        out("sent", "Calls that reach the service", "per second", 1),
        out("refused", "Calls rejected by the service", "per second", 1),
        out("held_back", "Calls throttled by the client", "per second", 1),
        out("per_accepted", "Service rejections per accepted call", "", 2),
    ],
    run: |values| {
        let [offered, capacity, k] = exactly(values)?;
        let now = throttled(offered, capacity, k);
        let accepted = now.sent - now.refused;
        let each = if accepted > 0.0 { now.refused / accepted } else { 0.0 };
        Ok(vec![now.sent, now.refused, now.held_back, each])
    },
};

/// `overload.held_slots`
pub static HELD_SLOTS: Model = Model {
    id: "overload.held_slots",
    title: "How much capacity do hung calls take from other requests?",
    tex: r"L = \lambda\,\bigl(h D + (1-h)\, S\bigr), \qquad P(\text{served}) = \min(1,\; c / L)",
    source: "beyer2016 ch. 22",
    inputs: &[
        count("slots", "c", "Workers or threads", (1.0, 200.0, 1_000_000.0)),
        real("rate", r"\lambda", "Arrival rate", "per second", (0.0, 350.0, 1e8)),
        real("service", "S", "Service time of a normal call", "ms", (0.0, 50.0, 1e8)),
        real("hangs", "h", "Calls that hang", "%", (0.0, 2.0, 100.0)),
        real(
            "timeout",
            "D",
            "Timeout (how long a hung call holds a worker)",
            "s",
            (0.0, 30.0, 1e6),
        ),
    ],
    outputs: &[
        out("wanted", "Mean workers needed", "", 1),
        out("healthy", "Workers needed if no calls hang", "", 1),
        out("served", "Maximum share of calls that get a worker", "%", 1),
        out("longest", "Longest timeout with enough workers on average", "s", 2),
    ],
    run: |values| {
        let [slots, rate, ms, percent, timeout] = exactly(values)?;
        let (service, hangs) = (ms / 1e3, percent / 100.0);
        let healthy = rate * service;
        if healthy > slots {
            return Err(format!(
                "the load needs {healthy:.1} workers even if no call hangs, but the pool has only {slots}"
            ));
        }
        let wanted = slots_held(rate, service, hangs, timeout);
        let served = if wanted > slots { slots / wanted } else { 1.0 };
        let hanging = rate * hangs;
        if hanging <= 0.0 {
            return Err(format!(
                "no call hangs, so the load needs {healthy:.1} workers regardless of the timeout"
            ));
        }
        let longest = (slots - (1.0 - hangs) * healthy) / hanging;
        Ok(vec![wanted, healthy, served * 100.0, longest])
    },
};

/// `overload.backoff`
pub static BACKOFF: Model = Model {
    id: "overload.backoff",
    title: "How long does a request keep retrying?",
    tex: r"w_k = \min(c,\; b\,2^{k-1}), \qquad W = (r+1)\,D + \sum_{k=1}^{r} w_k",
    source: "brooker2015",
    inputs: &[
        real(
            "base",
            "b",
            "Base backoff (maximum before the first retry)",
            "ms",
            (0.0, 80.0, 1e7),
        ),
        real("cap", "c", "Backoff cap", "ms", (0.0, 5000.0, 1e8)),
        count("retries", "r", "Retries", (0.0, 4.0, 100.0)),
        real("timeout", "D", "Timeout per attempt", "ms", (0.0, 300.0, 1e8)),
    ],
    outputs: &[
        out("longest", "Maximum time until the last attempt times out", "s", 2),
        out(
            "mean",
            "Mean time with full jitter (each backoff random between 0 and its maximum)",
            "s",
            2,
        ),
        out("last", "Maximum backoff before the last attempt", "s", 2),
    ],
    run: |values| {
        let [base, cap, retries, timeout] = exactly(values)?;
        let pauses: f64 = (1..=retries as u32).map(|k| max_backoff(base, cap, k)).sum();
        let trying = (retries + 1.0) * timeout;
        let last = if retries > 0.0 {
            max_backoff(base, cap, retries as u32)
        } else {
            0.0
        };
        Ok(vec![(trying + pauses) / 1e3, (trying + pauses / 2.0) / 1e3, last / 1e3])
    },
};

#[cfg(test)]
mod tests;
