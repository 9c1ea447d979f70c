//! R7: tests whether a description imported from traces at low load predicts a real stack under load and after a hang.

mod load;
mod model;
mod stack;

use super::servers::{HAPROXY, get};
use crate::check::{Check, Expectation, Metric, RUNS, Samples, Settings, expects, mean, quantile};
use crate::machine::Host;
use anyhow::Result;
use sim::Stream;
use stack::{GUNICORN, Stack};
use std::collections::BTreeMap;
use std::ops::Range;
use std::{fs, thread};
use system_analyser::run::Scale;

/// The mean over the trials of the samples named `key`.
macro_rules! metric {
    ($key:literal, $text:literal, $unit:literal) => {
        Metric {
            key: $key,
            text: $text,
            unit: $unit,
            digits: 0,
            judged: true,
            values: $key,
            of: |s| mean(&s[$key]),
        }
    };
}

pub(super) static CHECK: Check = Check {
    id: "R7",
    title: "A system imported from traces",
    question: "A shop is traced at low load and imported. Does the analyser predict its latency under load, and its recovery from a 10 s hang?",
    page: "reality/r7-imported-shop.md",
    needs: &[(&HAPROXY, "2.0"), (&GUNICORN, "23")],
    trial: "11 min of load with one hang, for each configuration",
    trials: (1, 1),
    seconds: |trials| 160.0 + 700.0 * f64::from(trials),
    metrics: &[
        metric!("light_p50", "p50 latency at 50% load", "ms"),
        metric!("light_p99", "p99 latency at 50% load", "ms"),
        metric!("heavy_p50", "p50 latency at 85% load", "ms"),
        metric!("heavy_p99", "p99 latency at 85% load", "ms"),
        metric!("heavy_before", "requests on time at 85% load", "%"),
        metric!("light_recovery", "recovery at 50% load, without retries", "s"),
        metric!("light_retries_recovery", "recovery at 50% load, with retries", "s"),
        metric!("heavy_recovery", "recovery at 85% load, without retries", "s"),
        metric!("heavy_retries_recovery", "recovery at 85% load, with retries", "s"),
        metric!(
            "more_workers_before",
            "requests on time before the hang, with retries and 32 web workers",
            "%"
        ),
        // A few simulated runs escape the retry storm, so the band cannot be missed.
        Metric {
            judged: false,
            ..metric!(
                "more_workers_after",
                "requests on time 5 min after the hang, with retries and 32 web workers",
                "%"
            )
        },
    ],
    assumes: &[
        "200 traces at low load give the service times at any load",
        "the machine is as busy during the measurement as it was during the tracing",
        "each replica serves requests in FIFO order, even after their callers have timed out",
        "no listen backlog overflows before the system has recovered",
        "HAProxy and the tracing add no latency",
    ],
    limitations: "The services sleep instead of computing, so there is little contention for CPU, which the analyser does not model. There is one route, and no database, cache or real network.",
    calibrate,
    expect,
    measure,
};

const WEB_REPLICAS: usize = 2;
const BACKEND_WORKERS: usize = 4;
const TIMEOUT_SECONDS: f64 = 4.0;
const SLO_SECONDS: f64 = 4.0;

/// The phases of a trial, in seconds. The steady state ends early enough for its requests to finish before the hang.
const STEADY: Range<usize> = 20..315;
const HANG: Range<usize> = 330..340;
const END: usize = 660;
const AFTERWARDS: Range<usize> = HANG.end + 300..END;
/// The system has recovered once every request is on time for this many seconds.
const HEALTHY_SECONDS: usize = 10;

/// The band is widened by this fraction, because the traces are only a sample and the proxy is not modelled.
const ALLOWANCE: f64 = 0.05;

struct Case {
    name: &'static str,
    /// Requests per second. `pricing` can serve 4.
    rate: f64,
    attempts: u32,
    /// Per replica.
    web_workers: usize,
}

const CASES: [Case; 5] = [
    Case { name: "light", rate: 2.0, attempts: 1, web_workers: 6 },
    Case { name: "heavy", rate: 3.4, attempts: 1, web_workers: 6 },
    Case { name: "light_retries", rate: 2.0, attempts: 3, web_workers: 6 },
    Case { name: "heavy_retries", rate: 3.4, attempts: 3, web_workers: 6 },
    Case { name: "more_workers", rate: 2.0, attempts: 3, web_workers: 16 },
];

/// One trial of one case, real or simulated.
struct Observation {
    /// Of the successful requests in steady state, in seconds.
    latencies: Vec<f64>,
    /// The requests that arrived in each second, and how many of them succeeded within the SLO.
    arrivals: Vec<f64>,
    on_time: Vec<f64>,
}

impl Observation {
    fn percent_on_time(&self, seconds: Range<usize>) -> f64 {
        100.0 * self.on_time[seconds.clone()].iter().sum::<f64>() / self.arrivals[seconds].iter().sum::<f64>()
    }

    /// The seconds from the end of the hang until the system is healthy, or else until the end of the trial.
    fn recovery(&self) -> usize {
        let is_healthy = |start: &usize| self.percent_on_time(*start..start + HEALTHY_SECONDS) == 100.0;
        (HANG.end..=END - HEALTHY_SECONDS).find(is_healthy).unwrap_or(END) - HANG.end
    }

    fn add_to(&self, samples: &mut Samples, case: &Case) {
        let results = [
            ("p50", 1e3 * quantile(&self.latencies, 0.5)),
            ("p99", 1e3 * quantile(&self.latencies, 0.99)),
            ("before", self.percent_on_time(STEADY)),
            ("after", self.percent_on_time(AFTERWARDS)),
            ("recovery", self.recovery() as f64),
        ];
        for (name, value) in results {
            samples
                .entry(format!("{}_{name}", case.name))
                .or_default()
                .push((value * 10.0).round() / 10.0);
        }
    }
}

fn calibrate(host: &Host, _: &BTreeMap<String, String>, settings: &mut Settings) -> Result<()> {
    let traces = host.path("traces.jsonl");
    load::trace(&Stack::start(host, &CASES[0], Some(&traces))?)?;
    model::import(&fs::read(traces)?, settings)
}

fn expect(settings: &Settings) -> Vec<Expectation> {
    let models = CASES.each_ref().map(|case| {
        let system = model::describe(case, settings);
        (case, Scale::of(&system, f64::INFINITY, END as f64), system)
    });
    let seeds: Vec<u64> = (1..=RUNS).collect();
    let runs = sim::sweep(&seeds, |seed| {
        let mut samples = Samples::new();
        for trial in 0..get(settings, "trials") as u64 {
            for (case, scale, system) in &models {
                model::simulate(system, scale, 1_000 * seed + trial).add_to(&mut samples, case);
            }
        }
        samples
    });
    let predictions = |metric: &Metric| {
        let values: Vec<f64> = runs.iter().map(metric.of).collect();
        let at = |rank| quantile(&values, rank);
        let limit = if metric.unit == "%" { 100.0 } else { f64::INFINITY };
        let band = (at(0.0) * (1.0 - ALLOWANCE), limit.min(at(1.0) * (1.0 + ALLOWANCE)));
        [
            expects(metric.key, "band: every simulated run, ±5%", band),
            expects(
                metric.key,
                "likely: the middle 80% of simulated runs",
                (at(0.1), at(0.9)),
            ),
        ]
    };
    CHECK.metrics.iter().flat_map(predictions).collect()
}

/// Runs the cases at the same time, each on its own servers.
fn measure(host: &Host, settings: &Settings) -> Result<Samples> {
    let mut samples = Samples::new();
    for trial in 0..get(settings, "trials") as u64 {
        let seed = get(settings, "seed") as u64 + trial;
        let stacks: Vec<Stack> = CASES
            .iter()
            .map(|case| Stack::start(host, case, None))
            .collect::<Result<_>>()?;
        let observe = |index: usize| load::observe(&stacks[index], CASES[index].rate, Stream::new(seed, index as u64));
        let observations: [_; CASES.len()] =
            thread::scope(|scope| std::array::from_fn(|index| scope.spawn(move || observe(index))).map(load::join));
        for (case, observation) in CASES.iter().zip(observations) {
            observation?.add_to(&mut samples, case);
        }
        if let Some(load) = load_average() {
            samples.entry("load_average".into()).or_default().push(load);
        }
    }
    Ok(samples)
}

/// How busy the machine was in the last five minutes, on Linux.
fn load_average() -> Option<f64> {
    fs::read_to_string("/proc/loadavg")
        .ok()?
        .split(' ')
        .nth(1)?
        .parse()
        .ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_brief_lull_is_not_a_recovery() {
        let mut observation = Observation { latencies: Vec::new(), arrivals: vec![8.0; END], on_time: vec![7.0; END] };
        observation.on_time[HANG.end + 5..HANG.end + 7].fill(8.0);
        assert_eq!(observation.recovery(), END - HANG.end);
        observation.on_time[HANG.end + 20..].fill(8.0);
        assert_eq!(observation.recovery(), 20);
    }
}
