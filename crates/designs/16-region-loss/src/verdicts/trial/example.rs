//! Illustrates a failure with a chart of the run, and the orders that shaped it.

pub(crate) mod moments;

use crate::model::system::journal::Decision;
use crate::model::system::{Minute, System, Totals};
use crate::verdicts::trial::{
    HEALTHY_REGION_DOWNTIME, HEALTHY_REGION_LATENCY, MINUTES_LOST, Measured, NEW_MACHINES, PEAK_MINUTES,
};
use design_kit::example::{Draft, FailedRun};
use figures::{About, TimeSeries, number};

/// What the unmet objective says went wrong.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Symptom {
    Downtime,
    Latency,
    MinutesLost,
    NotRestored,
    Cost,
}

/// A run that missed a limit.
pub(crate) struct Run<'a> {
    pub(crate) totals: &'a Totals,
    pub(crate) system: System,
    pub(crate) decisions: Vec<Decision>,
    pub(crate) symptom: Symptom,
    pub(crate) limit: f64,
}

pub(crate) fn of(failed: &FailedRun<'_, Measured>) -> Option<Draft> {
    let symptom = match failed.unmet {
        unmet if *unmet == HEALTHY_REGION_DOWNTIME => Symptom::Downtime,
        unmet if *unmet == HEALTHY_REGION_LATENCY => Symptom::Latency,
        unmet if *unmet == MINUTES_LOST => Symptom::MinutesLost,
        unmet if *unmet == NEW_MACHINES => Symptom::Cost,
        _ => Symptom::NotRestored,
    };
    let run = Run {
        totals: &failed.evidence.measured.totals,
        system: failed.evidence.scenario.system.for_seed(failed.seed),
        decisions: failed.fold(|all: &mut Vec<_>, _, decision: &Decision| all.push(*decision))?,
        symptom,
        limit: failed.limit,
    };
    run.draft()
}

impl Run<'_> {
    pub(crate) fn draft(&self) -> Option<Draft> {
        let title = match self.symptom {
            Symptom::Downtime => "The healthy regions went down too",
            Symptom::Latency => "The healthy regions became slow",
            Symptom::MinutesLost => "Users had no service for too long",
            Symptom::Cost => "The new machines cost too much",
            Symptom::NotRestored => "Too many users still had no service at the end",
        };
        let draft = Draft::chart(title, moments::of(self)?, |about| self.chart(about));
        // The worksheet asks how long an overload lasts, and how quickly and how many users are restored.
        Some(if matches!(self.symptom, Symptom::Latency | Symptom::Cost) {
            draft
        } else {
            draft.spoiler()
        })
    }

    fn minutes(&self) -> &[Minute] {
        &self.totals.minutes
    }

    /// The first minute and the mean latency of the window that the latency objective judges.
    fn slowest_window(&self) -> (usize, f64) {
        let windows = self.minutes().windows(PEAK_MINUTES);
        let means = windows.map(|window| self.totals.mean(window, |minute| minute.local_latency));
        means.enumerate().max_by(|a, b| a.1.total_cmp(&b.1)).unwrap_or_default()
    }

    /// The minute in which the service-minutes lost pass the limit.
    fn minute_over_limit(&self) -> Option<usize> {
        let mut lost = 0.0;
        self.minutes().iter().position(|minute| {
            lost += minute.lost;
            lost > self.limit
        })
    }

    /// The first and last minutes with downtime in the healthy regions.
    fn downtime(&self) -> Option<(usize, usize)> {
        let is_down = |minute: &Minute| minute.healthy_region_unserved > 0.0;
        self.minutes()
            .iter()
            .position(is_down)
            .zip(self.minutes().iter().rposition(is_down))
    }

    fn chart(&self, about: About) -> TimeSeries {
        let points = |value: fn(&Minute) -> f64| {
            Vec::from_iter(
                self.minutes()
                    .iter()
                    .enumerate()
                    .map(|(index, minute)| (index as f64 + 0.5, value(minute))),
            )
        };
        let utilisation = points(|minute| 100.0 * minute.utilisation);
        let chart = match self.symptom {
            Symptom::Downtime => TimeSeries::new(about, "survivors' utilisation", "%")
                .line("", utilisation)
                .limit("capacity", 100.0),
            Symptom::Latency => {
                let (from, _) = self.slowest_window();
                TimeSeries::new(about, "latency in the healthy regions", "ms")
                    .line("", points(|minute| minute.local_latency))
                    .limit("limit on the mean", self.limit)
                    .shade(
                        from as f64,
                        (from + PEAK_MINUTES) as f64,
                        format!("slowest {PEAK_MINUTES} minutes"),
                    )
            }
            Symptom::Cost => TimeSeries::new(about, "new machines and utilisation", "%")
                .line("machines paid for", points(|minute| 100.0 * minute.paid_machines))
                .line("utilisation", utilisation)
                .limit("limit on the average", self.limit),
            Symptom::MinutesLost | Symptom::NotRestored => {
                let chart = TimeSeries::new(about, "lost region's users served, and utilisation", "%")
                    .line("users served", points(|minute| 100.0 * minute.restored))
                    .line("utilisation", utilisation);
                match self
                    .minute_over_limit()
                    .filter(|_| self.symptom == Symptom::MinutesLost)
                {
                    Some(minute) => chart.deadline(
                        minute as f64 + 0.5,
                        format!("limit: {} lost", number(self.limit, 0, "service-minutes")),
                    ),
                    None if self.symptom == Symptom::NotRestored => chart.limit("required at the end", self.limit),
                    None => chart,
                }
            }
        };
        let chart = chart.minutes("time since the loss (min)");
        match self.downtime() {
            Some((first, last)) => chart.shade(first as f64, last as f64 + 1.0, "healthy regions down"),
            None => chart,
        }
    }
}
