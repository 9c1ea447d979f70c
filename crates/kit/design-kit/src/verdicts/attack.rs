//! Runs and judges an attack step, in which the learner writes the fault scenario.

use crate::lab::Fact;
use crate::replay::{self, Replay};
use judge::report::{ObjectiveResult, Observation, Report};
use judge::verdict::{Kind, TestId, Verdict};
use judge::{Bound, Percent, pool};
use std::fmt::Display;
use std::ops::RangeInclusive;
use std::panic::Location;

pub use judge::attack::Attempt;

/// The result of running an attack, and how to obtain and judge it.
pub trait AttackOutcome: Clone + Send + 'static {
    /// The design's folder: `09-lease-service`.
    const FOLDER: &'static str;
    /// The number of runs that [`AttackOutcome::run`] pools.
    const RUNS: u64;

    /// The learner's answer.
    type Attack: 'static;

    /// Checks that the attack is within the allowed ranges. See [`check_range`].
    ///
    /// # Errors
    /// Names the field that is out of range.
    fn validate(attack: &Self::Attack) -> Result<(), String>;

    /// Runs the attack against the design's candidates.
    fn run(attack: Self::Attack) -> Self;

    /// Decides whether the attack succeeded. Use [`explain`] if it did not.
    fn judge(&self, attempt: &Attempt<Self>) -> Verdict;

    /// The measurements that [`AttackOutcome::judge`] bases its decision on. Learners can read them in the
    /// verdict's JSON, so leave out anything that gives away the solution. Defaults to the conditions' values.
    fn observations(&self) -> Vec<Fact> {
        self.conditions()
            .iter()
            .map(|c| Fact::new(c.key, c.name, c.value, c.unit, c.decimals))
            .collect()
    }

    /// Everything that must hold for the attack to succeed. A failed attack lists these, to show how close it came, so
    /// at least one must be unmet whenever [`AttackOutcome::judge`] rejects it.
    fn conditions(&self) -> Vec<Condition>;

    /// The lab settings that come closest to this attack.
    fn lab_settings(&self) -> judge::replay::Lab;

    /// Builds the replay for one seed.
    fn replay(&self, seed: u64) -> Replay;

    /// Whether the attack missed by so much that other seeds could not change the verdict.
    fn is_clear_miss(&self) -> bool {
        false
    }
}

/// One condition for an attack to succeed.
pub struct Condition {
    /// A stable `snake_case` key.
    pub key: &'static str,
    /// What is measured: "success rate without a retry budget".
    pub name: &'static str,
    /// The measured value.
    pub value: f64,
    /// The range that the value must be in.
    pub required: Bound<f64>,
    /// The unit of both, such as `%` or `ms`; empty for a plain number.
    pub unit: &'static str,
    /// The number of decimal places to print. More are added if a value that misses would look equal to its limit.
    pub decimals: usize,
}

impl Condition {
    /// A condition on a number of things.
    pub fn count(key: &'static str, name: &'static str, count: usize, required: Bound<f64>) -> Condition {
        Condition { key, name, value: count as f64, required, unit: "", decimals: 0 }
    }

    fn result(&self) -> ObjectiveResult {
        let Condition { key, name, value, required, unit, decimals } = *self;
        let looks_equal =
            |places| figures::number(value, places, unit) == figures::number(required.limit(), places, unit);
        let decimals = if !required.holds(value) && looks_equal(decimals) {
            decimals + 2
        } else {
            decimals
        };
        let format = |v: f64| {
            if v.is_finite() {
                figures::number(v, decimals, unit)
            } else {
                "unbounded".into()
            }
        };
        ObjectiveResult::exact(key, name, value, required, unit, format)
    }
}

/// An attack that has been checked.
#[must_use = "call `assert_passes`, or the test checks nothing"]
pub struct AttackTrial {
    report: Report,
}

impl AttackTrial {
    /// Runs a learner's attack. Also records a run for `cargo learn replay`, if one was requested.
    ///
    /// A near miss that shows no misconception may be due to sampling noise, so it is retried once with other seeds.
    #[track_caller]
    pub fn run<O: AttackOutcome>(answer: fn() -> O::Attack) -> AttackTrial {
        let test = TestId::of(Location::caller());
        let attempt_with = |sample| {
            Attempt::by(O::FOLDER, O::RUNS, test.clone(), move || {
                let attack = answer();
                O::validate(&attack)?;
                Ok(pool::other(sample, || O::run(attack)))
            })
        };
        let attempt = attempt_with(0);
        let verdict = verdict_on(&attempt);
        let is_near_miss = !verdict.passed
            && verdict.misconception.is_none()
            && attempt.shown().is_ok_and(|outcome| !outcome.is_clear_miss());
        if is_near_miss {
            let retry = attempt_with(1);
            if verdict_on(&retry).passed {
                let mut trial = AttackTrial::of(&retry);
                trial.report.evidence.seeds = pool::other(1, || pool::seeds(O::RUNS).collect());
                return trial;
            }
        }
        AttackTrial::of(&attempt)
    }

    /// Judges an attempt without retrying it, and records a replay if one was requested.
    pub fn of<O: AttackOutcome>(attempt: &Attempt<O>) -> AttackTrial {
        attempt.replay(O::lab_settings, |outcome, seed| {
            replay::with_animation(|| outcome.replay(seed))
        });
        let observe = |outcome: &O| outcome.observations().iter().map(observation).collect();
        let mut report = attempt.report(|outcome| outcome.judge(attempt), O::lab_settings, observe);
        if let Ok(outcome) = attempt.shown() {
            report.objectives = outcome.conditions().iter().map(Condition::result).collect();
        }
        AttackTrial { report }
    }

    /// Asserts that the attack has the effect that the step asks for.
    ///
    /// # Panics
    /// Fails the test with a verdict if it does not.
    #[track_caller]
    pub fn assert_passes(&self) {
        self.report().assert_passes();
    }

    /// Returns the verdict without failing the test.
    pub fn verdict(&self) -> Verdict {
        self.report.verdict.clone()
    }

    /// Returns the verdict and the data behind it, without failing the test.
    pub fn report(&self) -> Report {
        self.report.clone()
    }
}

fn observation(fact: &Fact) -> Observation {
    Observation::new(&fact.key, &fact.label, fact.value, fact.unit)
}

fn verdict_on<O: AttackOutcome>(attempt: &Attempt<O>) -> Verdict {
    match attempt.shown() {
        Ok(outcome) => outcome.judge(attempt),
        Err(verdict) => *verdict,
    }
}

/// Checks one field of an attack. `allowed` describes the range: "it must be at most 12 s".
///
/// # Errors
/// Gives the field, its value and `allowed`.
pub fn check_range<T>(field: &str, value: T, range: RangeInclusive<T>, allowed: &str) -> Result<(), String>
where
    T: PartialOrd + Display,
{
    if range.contains(&value) {
        Ok(())
    } else {
        Err(format!("`{field}` is {value}; {allowed}"))
    }
}

/// Checks that a percentage is in range.
///
/// # Errors
/// Names the field, its unrounded value and the range.
///
/// ```
/// let error = design_kit::attack::check_percentage("load", judge::Percent(75.4), 10.0..=75.0).unwrap_err();
/// assert_eq!(error, "`load` is 75.4%; it must be between 10% and 75%");
/// ```
pub fn check_percentage(field: &str, Percent(value): Percent, range: RangeInclusive<f64>) -> Result<(), String> {
    if range.contains(&value) {
        return Ok(());
    }
    let (min, max) = range.into_inner();
    Err(format!("`{field}` is {value}%; it must be between {min}% and {max}%"))
}

/// One possible reason why an attack failed.
pub struct Diagnosis<O: 'static> {
    /// The key of the misconception that it shows, if any. This is also the file name of the stored wrong answer.
    pub misconception: Option<&'static str>,
    /// Whether this reason applies to an outcome.
    pub applies: fn(&O) -> bool,
    /// Completes "your attack acts as if …". Empty if there is no misconception.
    pub assumes: &'static str,
    /// Completes "what happened instead …".
    pub instead: fn(&O) -> String,
    /// The guiding question.
    pub ask: fn(&O) -> &'static str,
}

/// Completes a failing verdict with the first diagnosis that applies.
pub fn explain<O>(mut verdict: Verdict, outcome: &O, diagnoses: &[Diagnosis<O>]) -> Verdict {
    if let Some(diagnosis) = diagnoses.iter().find(|diagnosis| (diagnosis.applies)(outcome)) {
        if let Some(key) = diagnosis.misconception {
            verdict.kind = Kind::Misconception;
            verdict.misconception = Some(key.into());
        }
        verdict.assumes = diagnosis.assumes.into();
        verdict.instead = (diagnosis.instead)(outcome);
        verdict.ask = (diagnosis.ask)(outcome).into();
    }
    verdict
}
