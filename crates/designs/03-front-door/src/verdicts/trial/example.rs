//! Illustrates a failure with a chart of the run, and one update of the weights.

mod cause;
pub(crate) mod moments;
pub(crate) mod seconds;

use crate::model::system::{System, ratio};
use crate::verdicts::trial::{ERROR_RATE, LATENCY_P99, LEAST_USED_SHARE, Measured, REJECTION_RATE};
use crate::verdicts::variation::Variation;
use design_kit::example::{Draft, FailedRun, duration};
use figures::{About, TimeSeries};
use seconds::{Counts, Second};
use sim::{Time, secs};

/// What the unmet objective says went wrong.
#[derive(Clone, Copy, PartialEq)]
enum Symptom {
    Errors,
    FewSuccesses,
    Rejections,
    Latency,
    /// This server got too little traffic.
    Unused(usize),
}

/// A failed run, with the times and server numbers that the policy saw.
struct Run {
    system: System,
    symptom: Symptom,
    limit: f64,
    /// Every second in which requests arrive.
    seconds: Vec<Second>,
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let system = Variation::of(&failed.evidence.scenario.system, failed.seed).system;
    let mut seconds = seconds::read(failed)?;
    seconds.truncate(system.end.as_secs() as usize);
    let (symptom, title) = match failed.unmet {
        unmet if *unmet == ERROR_RATE => (Symptom::Errors, "Too many requests failed"),
        unmet if *unmet == REJECTION_RATE => (Symptom::Rejections, "Requests were sent to no server"),
        unmet if *unmet == LATENCY_P99 => (Symptom::Latency, "Too many requests were slow"),
        unmet if *unmet == LEAST_USED_SHARE => {
            let servers = seconds.last()?.weights.iter().map(|weighed| weighed.server);
            let least_used = servers.min_by_key(|server| server.answers as u64)?;
            (
                Symptom::Unused(least_used.number),
                "A healthy server got too little traffic",
            )
        }
        _ => (Symptom::FewSuccesses, "Too few requests succeeded"),
    };
    let run = Run { system, symptom, limit: failed.limit, seconds };
    let (moments, cause) = moments::of(&run)?;
    Some(Draft::chart(title, moments, |about| run.chart(about)).cause(|about| cause.chart(&run, about)))
}

impl Run {
    fn is_faulty(&self, server: usize, second: usize) -> bool {
        self.system.is_faulty(server as u32, secs(second as u64))
    }

    fn health(&self, server: usize, second: usize) -> &'static str {
        if self.is_faulty(server, second) {
            "faulty"
        } else {
            "healthy"
        }
    }

    /// The requests per second that a server can handle, or `None` while a fault makes it fail them.
    fn capacity(&self, server: usize, second: usize) -> Option<f64> {
        let healthy = self.system.capacity() / f64::from(self.system.servers);
        let fault = self.system.faults.iter().find(|fault| fault.first as usize == server);
        match fault.filter(|_| self.is_faulty(server, second)) {
            Some(fault) => (fault.fails == 0.0).then_some(healthy / fault.slowdown),
            None => Some(healthy),
        }
    }

    /// Places each second's value in the middle of that second.
    fn points(&self, value: &dyn Fn(&Second) -> f64) -> Vec<(f64, f64)> {
        let point = |(index, second)| (index as f64 + 0.5, value(second));
        self.seconds.iter().enumerate().map(point).collect()
    }

    fn latency_limit(&self) -> String {
        duration(Time::from_ms_f64(self.limit))
    }

    /// The start of the first fault and the end of the last, within the run.
    fn fault_period(&self) -> Option<(Time, Time)> {
        let faults = || self.system.faults.iter();
        let end = faults().map(|fault| fault.from + fault.lasting).max()?;
        Some((faults().map(|fault| fault.from).min()?, end.min(self.system.end)))
    }

    fn chart(&self, about: About) -> TimeSeries {
        let percent = |quantity: &str, share: &dyn Fn(&Second, Counts) -> f64| {
            TimeSeries::new(about, quantity, "%").line("", self.points(&|second| 100.0 * share(second, second.total())))
        };
        let chart = match self.symptom {
            Symptom::Errors => percent("error rate", &|_, all| {
                ratio(all.requests() - all.successes, all.requests())
            }),
            Symptom::FewSuccesses => percent("success rate", &|_, all| ratio(all.successes, all.requests())),
            Symptom::Rejections => percent("rejection rate", &|_, all| ratio(all.rejections, all.requests())),
            Symptom::Latency => percent(&format!("successes slower than {}", self.latency_limit()), &|_, all| {
                ratio(all.slow, all.successes)
            }),
            Symptom::Unused(server) => percent(
                &format!("server {server}'s share of the successes"),
                &move |second, all| ratio(second.of(server).successes, all.successes),
            ),
        };
        let chart = match self.symptom {
            Symptom::Latency => chart.limit("limit for p99", 1.0),
            _ => chart.limit("limit", self.limit),
        };
        let Some((from, to)) = self.fault_period() else {
            return chart;
        };
        let name = match self.system.faults.len() {
            _ if to < self.system.end => "rolling restart".into(),
            1 => format!("fault on server {}", self.system.faults[0].first),
            count if self.system.faults.iter().all(|fault| fault.from == from) => format!("fault on {count} servers"),
            _ => "spreading fault".into(),
        };
        let chart = chart.shade(from.as_secs(), to.as_secs(), name);
        if self.system.measured_period.0 > from {
            chart.mark(self.system.measured_period.0.as_secs(), "measured from here")
        } else {
            chart
        }
    }
}
