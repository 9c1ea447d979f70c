//! A verdict together with the data behind it: the scenario, each objective's result and the evidence.
//!
//! Tests write a [`Report`] as JSON, and tools render it. Its JSON extends that of [`Verdict`], so each type can read
//! what the other wrote. JSON has no non-finite numbers, so the added fields write them as the strings `"Infinity"`,
//! `"-Infinity"` and `"NaN"`.

mod after_pass;
mod compact;
mod ending;
pub(crate) mod float;
mod footer;
mod repeats;
mod step;
mod text;
mod timeout;

#[cfg(test)]
mod tests;

pub use ending::debrief_name;

use crate::example::Example;
use crate::guard::Fault;
use crate::objective::Bound;
use crate::replay::Lab;
use crate::verdict::{self, AnswerName, TestId, Verdict};
use crate::worksheet::Axis;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::io::Write;
use std::ops::Deref;
use std::path::Path;

/// A [`Verdict`] and the data behind it. It dereferences to the verdict.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Report {
    /// The outcome and its explanation.
    #[serde(flatten)]
    pub verdict: Verdict,
    /// The scenario in which the answer ran, if there was one.
    #[serde(default)]
    pub scenario: Option<Scenario>,
    /// Every objective, in the order in which the test checks them.
    #[serde(default)]
    pub objectives: Vec<ObjectiveResult>,
    /// The number of pooled runs, or 0 if the verdict is not based on simulation.
    #[serde(default)]
    pub runs: u64,
    /// What the runs showed.
    #[serde(default)]
    pub evidence: Findings,
    /// The first case that a formula got wrong.
    #[serde(default)]
    pub failed_part: Option<String>,
    /// The message with which the learner's code panicked.
    #[serde(default)]
    pub panic_message: Option<String>,
    /// Whether the search for the cause of this failure was skipped. See [`SKIP_DIAGNOSIS`].
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub diagnosis_pending: bool,
    /// One real case of the failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub example: Option<Example>,
    /// Whether the failure may have an example that was not [requested](crate::example::is_requested).
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub example_pending: bool,
    /// The value that a claim predicts. Only a claim's own test reports it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub measurement: Option<Measurement>,
    /// Weaknesses of an answer that passes.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<String>,
    /// Whether the answer that failed is the untouched starter, which is not the learner's own work.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_starter: bool,
    /// What to call the answer, if not what its kind of step usually asks for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub answer_name: Option<AnswerName>,
}

/// Set this environment variable to get pass or fail without the extra runs that confirm a failure's cause.
pub const SKIP_DIAGNOSIS: &str = "DSR_SKIP_DIAGNOSIS";
/// Set this environment variable to fill in [`Findings::series`].
pub const RECORD_SERIES: &str = "DSR_RECORD_SERIES";

/// A measured value that has no limit.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Measurement {
    /// What was measured, such as `recovery time`.
    pub name: String,
    /// The measured value.
    #[serde(with = "float")]
    pub value: f64,
    /// Its unit, such as `%` or `ms`; empty for a plain number.
    pub unit: String,
    /// The value as it is printed, possibly in another unit.
    pub text: String,
    /// The sampling noise in the value.
    pub uncertainty: Option<Uncertainty>,
}

impl From<ObjectiveResult> for Measurement {
    fn from(result: ObjectiveResult) -> Measurement {
        let ObjectiveResult { name, value, unit, value_text, uncertainty, .. } = result;
        Measurement { name, value, unit: unit.unwrap_or_default(), text: value_text, uncertainty }
    }
}

/// The conditions under which an answer ran.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Scenario {
    /// The design's key for it, such as `stall`.
    pub key: Option<String>,
    /// A phrase that can follow a measurement, such as "in steady state".
    pub description: Option<String>,
    /// Replaces the description after "fails", if that would blame the wrong cause: "even without a fault".
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub headline: Option<String>,
    /// The lab settings that reproduce it.
    pub lab: Lab,
}

/// Which side of its limit a value must be on. Both include the limit itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Direction {
    /// The limit is an upper bound.
    AtMost,
    /// The limit is a lower bound.
    AtLeast,
}

/// One objective, measured on the pooled runs.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ObjectiveResult {
    /// The objective's key, such as `latency_p99`.
    pub key: String,
    /// Its display name, such as `p99 latency`.
    pub name: String,
    /// The axis that it belongs to.
    pub axis: Axis,
    /// The measured value.
    #[serde(with = "float")]
    pub value: f64,
    /// The limit.
    #[serde(with = "float")]
    pub limit: f64,
    /// Which side of the limit the value must be on.
    pub direction: Direction,
    /// The unit of the value, limit and uncertainty: empty for a plain number, or `None` if it was not stated.
    pub unit: Option<String>,
    /// The value as the verdict prints it, possibly in another unit: `1.25 s` for 1,250 ms.
    pub value_text: String,
    /// The limit as the verdict prints it.
    pub limit_text: String,
    /// The sampling noise in the value. It is unknown with fewer than two runs, or if a measurement is not finite.
    pub uncertainty: Option<Uncertainty>,
    /// Whether the value is on the right side of the limit, or within [`Uncertainty::tolerance`] of it.
    pub met: bool,
    /// Whether other seeds would give the same outcome. A trial stops adding runs once its verdict is settled, so the
    /// objectives after the first unmet one may be inconclusive.
    pub conclusive: bool,
    /// The seeds of the runs that miss the limit on their own.
    pub failing_seeds: Vec<u64>,
    /// How many runs ended before the event that this objective times, if any did: `3 of 6 runs never recovered`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub unfinished: Option<String>,
}

/// The key of an objective made by [`ObjectiveResult::rule`].
const RULE_KEY: &str = "violations";

impl ObjectiveResult {
    /// A scorecard row for a check that stops at its first violation. `name` is a plural, such as `invalid outputs`.
    pub fn rule(name: &str, is_broken: bool) -> Self {
        let format = |count: f64| if count > 0.0 { "1 or more" } else { "0" }.to_owned();
        Self::exact(RULE_KEY, name, is_broken.into(), Bound::AtMost(0.0), "", format)
    }

    /// Whether this is a [rule](ObjectiveResult::rule), which has no measurement to compare or replay.
    pub fn is_rule(&self) -> bool {
        self.key == RULE_KEY
    }

    /// An objective that is checked as measured, with no allowance for sampling noise.
    pub fn exact(
        key: &str,
        name: &str,
        value: f64,
        bound: Bound<f64>,
        unit: &str,
        format: impl Fn(f64) -> String,
    ) -> Self {
        ObjectiveResult {
            key: key.into(),
            name: name.into(),
            axis: Axis::Failure,
            value,
            limit: bound.limit(),
            direction: match bound {
                Bound::AtMost(_) => Direction::AtMost,
                Bound::AtLeast(_) => Direction::AtLeast,
            },
            unit: Some(unit.into()),
            value_text: format(value),
            limit_text: format(bound.limit()),
            uncertainty: None,
            met: bound.holds(value),
            conclusive: true,
            failing_seeds: Vec::new(),
            unfinished: None,
        }
    }
}

/// The sampling noise in a pooled value, in the value's unit. [`stats`](crate::stats) has the definitions.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Uncertainty {
    /// The jackknife standard error.
    pub standard_error: f64,
    /// The smallest significant distance from the limit. A trial adds runs while the value is closer than this.
    pub margin_of_error: f64,
    /// How far the value may miss its limit and still pass.
    pub tolerance: f64,
}

/// The evidence for a verdict.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Findings {
    /// The seeds of the pooled runs.
    pub seeds: Vec<u64>,
    /// The seeds of the runs that miss the limit of the first unmet objective on their own.
    pub failing_seeds: Vec<u64>,
    /// Other measurements of the learner's answer.
    pub observations: Vec<Observation>,
    /// The settings that would each meet the first unmet objective if they alone were changed. It is filled in only if
    /// no misconception was confirmed.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub settings: Vec<String>,
    /// The measurements that a failing run is compared on, by name. See [`RECORD_SERIES`].
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub series: BTreeMap<String, Vec<f64>>,
}

/// A named measurement that has no limit. Learners can read it, so it must not give away a solution.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Observation {
    /// A stable `snake_case` key.
    pub key: String,
    /// What was measured.
    pub name: String,
    /// The measured value.
    #[serde(with = "float")]
    pub value: f64,
    /// Its unit, such as `%` or `ms`; empty for a plain number.
    pub unit: String,
}

impl Observation {
    /// Creates an observation.
    pub fn new(key: &str, name: &str, value: f64, unit: &str) -> Observation {
        Observation { key: key.into(), name: name.into(), value, unit: unit.into() }
    }
}

impl Report {
    /// The report for an answer that is unimplemented, panicked or timed out.
    pub fn of_fault(design: &str, place: &TestId, fault: &Fault) -> Report {
        let panic_message = match fault {
            Fault::Panic(message) | Fault::Todo(message) => Some(message.clone()),
            Fault::Timeout(_) => None,
        };
        Report { panic_message, ..verdict::fault(design, place, fault).into() }
    }

    /// The first unmet objective, which is the one that the verdict explains.
    pub fn unmet(&self) -> Option<&ObjectiveResult> {
        self.objectives.iter().find(|objective| !objective.met)
    }

    /// The scenario's description, such as "in steady state".
    pub fn description(&self) -> Option<&str> {
        self.scenario.as_ref()?.description.as_deref()
    }

    /// A heading for its results: the scenario's description, or else the test's name in words.
    pub fn situation(&self) -> String {
        let fallback = || self.test.replace('_', " ");
        self.description().map_or_else(fallback, str::to_owned)
    }

    /// One of its objectives with the scenario: "p99 latency in steady state".
    pub fn measure(&self, result: &ObjectiveResult) -> String {
        match self.description() {
            Some(description) => format!("{} {description}", result.name),
            None => format!("{} in {}", result.name, self.situation()),
        }
    }

    /// Asserts that the answer passed. If `DSR_VERDICTS` names a directory, the report is also written there as JSON.
    ///
    /// # Panics
    /// Fails the test if the answer did not pass, with the report as the panic message.
    #[track_caller]
    pub fn assert_passes(mut self) {
        if crate::capture::record(&self, self.passed) {
            return;
        }
        // Tests run in their exercise's folder.
        if self.unmet().is_some() && crate::starter::is_untouched(Path::new("."), &self.step) {
            crate::starter::mark(&mut self);
        }
        if let Some(folder) = std::env::var_os("DSR_VERDICTS") {
            let file = Path::new(&folder).join(format!("{}.{}.json", self.step, self.test));
            let text = serde_json::to_string(&self).expect("a report can be serialised");
            if let Err(e) = std::fs::write(&file, text) {
                eprintln!("cannot write {}: {e}", file.display());
            }
        } else {
            for warning in &self.warnings {
                // `cargo test` would hide `eprintln!` in a test that passes.
                let _ = writeln!(std::io::stderr(), "warning: {warning}");
            }
            if self.passed && self.objectives.iter().any(|result| result.unfinished.is_some()) {
                let _ = writeln!(std::io::stderr(), "note: {}", self.observed);
            }
            if let Some(package) = self.running_exercise() {
                return self.assert_passes_in_exercise(package);
            }
        }
        assert!(self.passed, "{self}{}", footer::once(&self, None));
    }

    #[track_caller]
    fn assert_passes_in_exercise(&self, package: &str) {
        let is_ours = is_in_this_workbook(self);
        if !self.passed {
            timeout::exit_at_first(self, package);
        }
        if is_ours {
            step::record(self, package);
        }
        if self.passed {
            return;
        }
        if let Some(pointer) = repeats::shortened(self, package) {
            panic!("{pointer}");
        }
        let text = if is_ours {
            format!("\n{}", compact::text(self))
        } else {
            self.to_string()
        };
        panic!("{text}{}", footer::once(self, Some(package)));
    }

    /// The package of this design's exercise, if cargo is testing it. Other packages test many answers in one process.
    fn running_exercise(&self) -> Option<&str> {
        let (_, package) = self.design.split_once('-')?;
        std::env::var("CARGO_PKG_NAME")
            .is_ok_and(|name| name == package)
            .then_some(package)
    }
}

/// Whether the test is running in `exercises/NN-slug`. Someone's own workbook has other files and commands.
fn is_in_this_workbook(verdict: &Verdict) -> bool {
    std::env::current_dir().is_ok_and(|folder| folder.ends_with(Path::new("exercises").join(&verdict.design)))
}

impl From<Verdict> for Report {
    fn from(verdict: Verdict) -> Report {
        Report {
            verdict,
            scenario: None,
            objectives: Vec::new(),
            runs: 0,
            evidence: Findings::default(),
            failed_part: None,
            panic_message: None,
            diagnosis_pending: false,
            example: None,
            example_pending: false,
            measurement: None,
            warnings: Vec::new(),
            is_starter: false,
            answer_name: None,
        }
    }
}

impl Deref for Report {
    type Target = Verdict;

    fn deref(&self) -> &Verdict {
        &self.verdict
    }
}
