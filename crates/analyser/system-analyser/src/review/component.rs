//! The table of components.

use super::{Review, Sampled};
use crate::format::{failure_rate, given, money, rate, rounded};
use serde::{Deserialize, Serialize};

/// How to read [`Review::component_table`].
pub const COMPONENTS_NOTE: &str = "Load and utilisation are at the peak, and load excludes retries. The last two \
    columns show what users see while the whole component is frozen, and while it returns only errors; a longer \
    outage can be worse. Ranges are approximate 99% confidence intervals.";

pub(crate) struct ComponentSummary {
    pub(crate) name: String,
    /// Requests per second at peak load, excluding retries.
    pub(crate) per_s: f64,
    /// `None` without a concurrency limit.
    pub(crate) utilisation: Option<Sampled>,
    pub(crate) monthly_cost: Option<f64>,
    /// Both are `None` if no representative fault could be injected.
    pub(crate) hang: Option<Outage>,
    pub(crate) failure: Option<Outage>,
}

/// What users see during a fault.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(crate) struct Outage {
    /// The fractions of requests that are served on time, and that fail or time out.
    pub(crate) on_time: Sampled,
    pub(crate) failed: f64,
    /// A queue whose items are no longer processed on time.
    pub(crate) queue: Option<usize>,
}

impl Review {
    /// A header, then a row for each component.
    pub fn component_table(&self) -> Vec<[String; 6]> {
        let lasting = self
            .outage_duration
            .map(|seconds| format!(" for {}", given(seconds)))
            .unwrap_or_default();
        let header = [
            "Component",
            "Load",
            "Utilisation",
            "Monthly cost",
            &format!("If it hangs{lasting}"),
            &format!("If it fails{lasting}"),
        ];
        let row = |component: &ComponentSummary| {
            let cost = component.monthly_cost.map(|cost| money(cost, &self.system.currency));
            [
                component.name.clone(),
                rate(rounded(component.per_s, 3)),
                component.utilisation.map_or("no limit".into(), Sampled::percentage),
                cost.unwrap_or("no price".into()),
                self.describe_outage(component.hang),
                self.describe_outage(component.failure),
            ]
        };
        let rows = self.components.iter().map(row);
        [header.map(String::from)].into_iter().chain(rows).collect()
    }

    fn describe_outage(&self, outage: Option<Outage>) -> String {
        let Some(Outage { on_time, failed, queue }) = outage else {
            return "not measured".into();
        };
        let mut text = match failed {
            1.0 => "all requests fail".into(),
            0.01.. => format!("{} on time, {} fail", on_time.percentage(), failure_rate(failed)),
            _ => format!("{} on time", on_time.percentage()),
        };
        if let Some(queue) = queue {
            text += &format!("; the {} queue stalls", self.system.components[queue].name);
        }
        text
    }
}
