//! Illustrates a failure with a chart of the run, and the attempts of one request.

mod cause;
mod chart;
pub(crate) mod moments;
mod requests;

use crate::model::system::{SLICE, Slice, System, WINDOW, ratio};
use crate::verdicts::trial::{
    HEALTHY_REQUESTS_REJECTED, LATENCY_P99, Measured, PEAK_AMPLIFICATION, RECOVERY_TIME, REJECTED_AFTER_WARM_UP,
    RETRY_RATE, WARM_UP, WORST_WINDOW,
};
use crate::verdicts::variation::Variation;
use cause::Cause;
use design_kit::example::{Draft, FailedRun};
use design_kit::timeline::windows;
use sim::Time;

/// What the unmet objective says went wrong.
#[derive(Clone, Copy, PartialEq)]
enum Symptom {
    NoRecovery,
    Amplification,
    Retries,
    Failures,
    Rejections,
    /// Requests took longer than this.
    Latency(Time),
}

/// A failed run on its own timeline, which is the one that the policy sees in `now`.
struct Run<'a> {
    failed: &'a FailedRun<'a, Measured>,
    system: System,
    /// How much later than in the scenario everything happens. The run's counters have had this taken off.
    delay: Time,
    symptom: Symptom,
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let scenario = &failed.evidence.scenario.system.system;
    let system = Variation::of(scenario, failed.seed).system;
    let symptom = match failed.unmet {
        unmet if *unmet == RECOVERY_TIME => Symptom::NoRecovery,
        unmet if *unmet == PEAK_AMPLIFICATION => Symptom::Amplification,
        unmet if *unmet == RETRY_RATE => Symptom::Retries,
        unmet if *unmet == HEALTHY_REQUESTS_REJECTED || *unmet == REJECTED_AFTER_WARM_UP => Symptom::Rejections,
        unmet if *unmet == LATENCY_P99 => Symptom::Latency(Time::from_ms_f64(failed.limit)),
        _ => Symptom::Failures,
    };
    let run = Run { failed, delay: system.measured_period.0 - scenario.measured_period.0, system, symptom };

    let requests = requests::follow(&run)?;
    let victim = requests.victim.as_ref()?;
    let cause = Cause::of(&run, victim);
    let moments = moments::of(&run, &requests, victim, cause);
    let draft = Draft::chart(run.title(), moments, |about| chart::draw(&run, &requests, about))
        .cause(|about| cause.chart(&run, &requests, about));
    // The worksheet asks about every fault except lost attempts and the error burst.
    let System { slowdown, dead_shard, failing, error_burst, .. } = run.system;
    let is_in_worksheet = slowdown.is_some() || dead_shard || (failing > 0.0 && error_burst.is_none());
    Some(if is_in_worksheet { draft.spoiler() } else { draft })
}

impl Run<'_> {
    fn title(&self) -> &'static str {
        match self.symptom {
            Symptom::NoRecovery => "Requests kept failing after the fault had ended",
            Symptom::Amplification => "Retries multiplied the load",
            Symptom::Retries => "Too many attempts were retries",
            Symptom::Failures => "Too many requests failed",
            Symptom::Rejections => "Requests for healthy shards were never sent",
            Symptom::Latency(_) => "Too many requests were slow",
        }
    }

    /// The counters for a period.
    fn counts(&self, (from, to): (Time, Time)) -> Slice {
        self.failed.evidence.totals.span(from - self.delay, to - self.delay)
    }

    /// How long the dependency needs, at full speed, for this many queued attempts.
    fn work(&self, queued: usize) -> Time {
        Time::from_ms_f64(1e3 * queued as f64 / self.system.capacity())
    }

    fn is_backlogged(&self, queued: usize) -> bool {
        self.work(queued) >= self.system.timeout / 2
    }

    /// When the system must have recovered.
    fn deadline(&self) -> Time {
        self.system.fault_end().unwrap_or(self.system.measured_period.0) + Time::from_ms_f64(1e3 * self.failed.limit)
    }

    /// The period whose requests count against the unmet objective.
    fn period(&self) -> (Time, Time) {
        let (from, to) = self.system.measured_period;
        let worst_window = |badness: fn(Slice) -> f64| {
            let all = windows(from, to, SLICE * WINDOW as u64, SLICE);
            let worst = all.max_by(|a, b| badness(self.counts(*a)).total_cmp(&badness(self.counts(*b))));
            worst.unwrap_or((from, to))
        };
        match self.symptom {
            Symptom::NoRecovery => (self.deadline(), to),
            Symptom::Amplification => worst_window(|counts| ratio(counts.attempts(), counts.requests)),
            _ if *self.failed.unmet == WORST_WINDOW => {
                worst_window(|counts| ratio(counts.requests - counts.succeeded, counts.requests))
            }
            _ if *self.failed.unmet == REJECTED_AFTER_WARM_UP => (from + WARM_UP, to),
            _ => (from, to),
        }
    }

    /// The name, start and end of a fault that doesn't last for the whole run.
    fn fault(&self) -> Option<(&'static str, Time, Time)> {
        let slowdown = self.system.slowdown.map(|slowdown| {
            let name = if slowdown.speed == 0.0 { "stall" } else { "slowdown" };
            (name, slowdown.from, slowdown.end())
        });
        slowdown.or(self.system.error_burst.map(|(from, to)| ("error burst", from, to)))
    }
}
