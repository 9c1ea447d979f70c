//! Judges one answer in one scenario: checks objectives on pooled runs and explains the first one that is not met.
//!
//! One seed can be lucky, so each objective is measured once on the merged runs of several seeds. Measuring it again
//! with each run left out (a jackknife) gives its standard error, even for a percentile. A result is *conclusive* if
//! it is further from its limit than the [margin of error](crate::stats::margin_of_error), which is Student's t at
//! p = 0.001 times that error. While [`Trial::is_open`], the caller (`design-kit`) doubles the runs, up to a design's
//! cap. Each design also supplies the evidence, the objectives and the misconceptions that it can diagnose.
//!
//! Invariants:
//!
//! - The [seeds](crate::pool::seeds) are fixed, and a larger pool extends a smaller one. The cap counts runs, not
//!   seconds, so a faster machine pools the same ones.
//! - Objectives count in order. Those after the first conclusive miss never ask for more runs.
//! - From 2 to 11 identical runs are inconclusive, because they may all have missed a rare event.
//! - An objective is met if it misses by at most 1.5 standard errors, and by no more than the limit itself (for a
//!   success rate, the failure rate allowed). That is inside the margin of error, so it only decides at the cap.
//! - A misconception is named only if its signature matches the evidence and the first unmet objective.
//!
//! For example, a mean must be at most 2.5, and the trial starts with three runs:
//!
//! ```text
//! runs                       mean   standard error   t       margin   distance from the limit
//! 2.1 2.2 2.3                2.2    0.0577           22.33   1.29     0.3: inconclusive, so double the runs
//! 2.1 2.2 2.3 2.1 2.2 2.3    2.2    0.0365           5.90    0.22     0.3: conclusive, and the answer passes
//! ```
//!
//! If six runs were the cap, limits of 2.15 and 2.1 would both stay inconclusive. The tolerance is 1.5 × 0.0365 =
//! 0.055, so the answer would pass the first, which it misses by 0.05, and fail the second.

mod explain;
#[cfg(test)]
mod tests;
mod unfinished;

use crate::guard::{self, Fault};
use crate::objective::Bound;
use crate::pool;
use crate::replay::{Lab, ReplayRequest};
use crate::report::{Direction, Findings, ObjectiveResult, Observation, Report, Scenario, Uncertainty};
use crate::stats;
use crate::verdict::{self, AnswerName, Measured, TestId};
use crate::worksheet::Axis;
use serde::Serialize;
use unfinished::Unfinished;

/// A quantity that an answer is judged on. Two objectives are the same when their keys are.
#[derive(Debug)]
pub struct Objective {
    /// A `snake_case` key, used in [`Misconception::signature`].
    pub key: &'static str,
    /// The axis that it belongs to.
    pub axis: Axis,
    /// The display name, without the axis: `extra requests`.
    pub name: &'static str,
    /// Whether this is a success rate in percent, whose margin is measured on the shortfall from 100%.
    pub success_share: bool,
    /// The guiding question when it is not met and no misconception is diagnosed.
    pub ask: &'static str,
}

impl Objective {
    /// The display name with its axis: `cost (extra requests)`.
    pub fn words(&self) -> String {
        format!("{} ({})", self.axis.in_a_sentence(), self.name)
    }
}

impl PartialEq for Objective {
    fn eq(&self, other: &Objective) -> bool {
        self.key == other.key
    }
}

/// The pooled measurements from one scenario.
pub trait Evidence: Send + 'static {
    /// Folder of the design: `02-fan-out-search`.
    const FOLDER: &'static str;
    /// The number of pooled runs.
    const POOL: u64;
    /// Whether every seed gives the same run.
    const IS_DETERMINISTIC: bool = false;
    /// What to call the answer, if not what its kind of step usually asks for.
    const ANSWER_NAME: Option<AnswerName> = None;
    /// A phrase for the scenario that can follow a number: "in steady state".
    fn words(&self) -> &str;
    /// The scenario's key in a [`Report`].
    fn scenario_key(&self) -> Option<&str> {
        None
    }
    /// Measurements to include in a [`Report`], in addition to the objectives.
    fn observations(&self) -> Vec<Observation> {
        Vec::new()
    }
    /// The lab settings for this scenario.
    fn lab(&self) -> Lab;
    /// An optional note to print after the replay command.
    fn remark(&self) -> Option<String> {
        None
    }
    /// A numerical summary of the answer's behaviour, used when no misconception is diagnosed.
    fn did(&self) -> String;
    /// The guiding question when no misconception is diagnosed. Defaults to the objective's.
    fn ask(&self, unmet: &Objective) -> &'static str {
        unmet.ask
    }
    /// For an objective that times an event: says that it never happened, in words that can follow "3 of 6 runs", such
    /// as "ended without recovery". The judge asks each run, and reports the count. If the pooled runs say so too, the
    /// verdict quotes no time. This affects only the wording: the measured value decides the outcome.
    fn never_happened(&self, _objective: &Objective) -> Option<&'static str> {
        None
    }
    /// Whether a failure could have gained anything in return. If not, the verdict describes no trade-off.
    fn may_be_a_trade_off(&self) -> bool {
        true
    }
    /// Whether the answer beats a correct one on this objective. If not, the verdict does not present it as a
    /// trade-off.
    fn bought(&self, _kept: &Objective) -> bool {
        true
    }
    /// The best known result of a correct answer in a test, for an objective's [display name](Objective::words). If
    /// there is one, a trade-off must beat it by 10%, and [`Evidence::bought`] is not called.
    fn reached(&self, _test: &str, _objective: &str) -> Option<f64> {
        None
    }
    /// Reports invalid output from the answer, such as NaN. This takes precedence over all objectives.
    fn unfit(&self) -> Option<Unfit> {
        None
    }
}

/// Invalid output that prevents an answer from being judged.
#[derive(Debug)]
pub struct Unfit {
    /// What the answer returned, and where and when.
    pub observed: String,
    /// What it should return.
    pub wanted: &'static str,
    /// The question that leads to the mistake.
    pub ask: &'static str,
}

/// A misconception that can be diagnosed from a run.
pub struct Misconception<E: 'static> {
    /// Key; also the file name of the wrong answer that shows it.
    pub key: &'static str,
    /// Whether the evidence shows this misconception. The second argument is the first unmet objective.
    pub signature: fn(&E, &Objective) -> bool,
    /// Completes "your policy acts as if …". It must hold for any code that behaves this way, including code that
    /// has the right check on the wrong input.
    pub assumes: &'static str,
    /// "what happened instead …".
    pub instead: fn(&E) -> String,
    /// "ask yourself …".
    pub ask: &'static str,
}

/// Pooled and per-run measurements.
#[derive(Debug)]
pub struct Pooled<E> {
    /// All runs.
    pub together: E,
    /// One entry per run. If this is empty, sampling noise cannot be estimated.
    pub runs: Vec<One<E>>,
}

/// One run of several.
#[derive(Debug)]
pub struct One<E> {
    /// Its seed.
    pub seed: u64,
    /// This run's measurements.
    pub alone: E,
    /// The pooled measurements without this run, for the jackknife.
    pub others: E,
}

/// The result of checking one objective.
#[derive(Clone, Debug)]
struct CheckedObjective {
    objective: &'static Objective,
    result: ObjectiveResult,
    /// The verdict's first line, if this is the first unmet objective.
    observed: String,
    /// The seed of the run that illustrates a miss.
    cited_seed: Option<u64>,
}

impl CheckedObjective {
    fn measured(&self) -> Measured {
        Measured {
            objective: self.objective.words(),
            value: self.result.value,
            limit: self.result.limit,
            at_most: self.result.direction == Direction::AtMost,
            success_share: self.objective.success_share,
        }
    }
}

/// Estimates the sampling noise from leave-one-out values.
fn uncertainty(limit: f64, leave_one_out: &[f64]) -> Option<Uncertainty> {
    let standard_error = stats::jackknife_se(leave_one_out);
    (leave_one_out.len() > 1 && standard_error.is_finite()).then(|| Uncertainty {
        standard_error,
        margin_of_error: stats::margin_of_error(leave_one_out),
        tolerance: stats::tolerance(limit, standard_error),
    })
}

/// Picks the first failing run, but prefers one that never finished if the verdict quotes no time.
fn seed_to_cite(failing_seeds: &[u64], unfinished: Option<&Unfinished>) -> Option<u64> {
    if let Some(runs) = unfinished
        && runs.replaces_value
        && let Some(&seed) = runs.seeds.iter().find(|seed| failing_seeds.contains(seed))
    {
        return Some(seed);
    }
    failing_seeds.first().copied()
}

/// An answer that is being checked.
pub struct Trial<E: 'static> {
    place: TestId,
    result: Result<Pooled<E>, Fault>,
    checked: Vec<CheckedObjective>,
    /// The misconceptions that the verdict may name. The first match wins.
    misconceptions: &'static [Misconception<E>],
}

impl<E: Evidence> Trial<E> {
    /// Runs an answer under the guard, because `work` calls the learner's code.
    pub fn run(
        place: TestId,
        misconceptions: &'static [Misconception<E>],
        work: impl FnOnce() -> E + Send + 'static,
    ) -> Trial<E> {
        let whole = |together| Pooled { together, runs: Vec::new() };
        Trial::of(place, misconceptions, guard::run(work).map(whole))
    }

    /// Creates a trial from existing results, or from the fault that prevented them.
    pub fn of(
        place: TestId,
        misconceptions: &'static [Misconception<E>],
        result: Result<Pooled<E>, Fault>,
    ) -> Trial<E> {
        Trial { place, result, checked: Vec::new(), misconceptions }
    }

    /// Writes a replay if one was requested. `draw` receives the run's seed.
    pub fn replay<T: Serialize + Send + 'static>(&self, draw: impl FnOnce(u64) -> T + Send + 'static) {
        let Some(wanted) = ReplayRequest::find(self.seeds(), self.cited_seed()) else {
            return;
        };
        let replay = match &self.result {
            // A run with invalid output could look like a success.
            Ok(pooled) if pooled.together.unfit().is_some() => wanted.nothing(self.verdict()),
            Ok(pooled) => wanted.draw(E::FOLDER, &self.place, pooled.together.lab(), draw),
            Err(fault) => wanted.nothing(verdict::fault(E::FOLDER, &self.place, fault)),
        };
        wanted.write(&self.place, &replay);
    }

    /// The measurements, if the answer produced any.
    pub fn evidence(&self) -> Option<&E> {
        self.result.as_ref().ok().map(|pooled| &pooled.together)
    }

    /// The run that the replay command names. By default, it is the first that misses the unmet objective's limit by
    /// itself, or the first that never finished if the verdict quotes no time.
    pub fn cited_run(&self) -> Option<&One<E>> {
        let seed = self.cited_seed()?;
        self.result.as_ref().ok()?.runs.iter().find(|run| run.seed == seed)
    }

    /// Makes a failure's replay show the run with this seed, such as the run that its example comes from.
    #[must_use]
    pub fn citing(mut self, seed: u64) -> Self {
        if let Some(unmet) = self.checked.iter_mut().find(|checked| !checked.result.met) {
            unmet.cited_seed = Some(seed);
        }
        self
    }

    fn cited_seed(&self) -> Option<u64> {
        self.unmet()?.cited_seed
    }

    /// The first objective that is not met, which is the one that the verdict explains.
    pub fn unmet_objective(&self) -> Option<&'static Objective> {
        self.unmet().map(|checked| checked.objective)
    }

    /// The keys of the misconceptions whose signatures match the first unmet objective, in order of priority.
    pub fn suspects(&self) -> Vec<&'static str> {
        self.matches().map(|misconception| misconception.key).collect()
    }

    fn matches(&self) -> impl Iterator<Item = &'static Misconception<E>> {
        let failure = self.evidence().zip(self.unmet());
        self.misconceptions.iter().filter(move |misconception| {
            failure.is_some_and(|(evidence, unmet)| (misconception.signature)(evidence, unmet.objective))
        })
    }

    /// Lets the verdict name only the misconception with this key, or none.
    #[must_use]
    pub fn attributed_to(mut self, key: Option<&str>) -> Self {
        let misconception = self.matches().find(|misconception| Some(misconception.key) == key);
        self.misconceptions = misconception.map_or(&[], std::slice::from_ref);
        self
    }

    /// Fails the objectives checked so far that meet their limits only within the sampling noise.
    #[must_use]
    pub fn without_tolerance(mut self) -> Self {
        for CheckedObjective { result, .. } in &mut self.checked {
            result.met &= !result.is_within_noise();
            result.uncertainty = result.uncertainty.map(|noise| Uncertainty { tolerance: 0.0, ..noise });
        }
        self
    }

    /// Whether the verdict is too close to call and needs more runs.
    pub fn is_open(&self) -> bool {
        for checked in &self.checked {
            if !checked.result.conclusive {
                return true;
            }
            if !checked.result.met {
                return false;
            }
        }
        false
    }

    /// Checks one objective. `plain` converts a value to a number and `print` formats it. The verdict reads "{printed}
    /// {what} {scenario} (limit …)".
    #[must_use]
    pub fn look<T: PartialOrd + Copy>(
        mut self,
        objective: &'static Objective,
        bound: Bound<T>,
        measure: impl Fn(&E) -> T,
        plain: impl Fn(T) -> f64,
        print: impl Fn(T) -> String,
        what: &str,
    ) -> Self {
        if let Ok(pooled @ Pooled { together: evidence, runs }) = &self.result {
            let value = measure(evidence);
            let leave_one_out: Vec<f64> = runs.iter().map(|run| plain(measure(&run.others))).collect();
            let (number, limit) = (plain(value), plain(bound.limit()));
            let value_text = print(value);
            let limit_text = if limit.is_infinite() {
                "none".into()
            } else {
                print(bound.limit())
            };
            let (direction, requirement) = match bound {
                Bound::AtMost(_) => (Direction::AtMost, format!("limit {limit_text}")),
                Bound::AtLeast(_) => (Direction::AtLeast, format!("required: at least {limit_text}")),
            };
            let context = format!("{} ({requirement})", evidence.words());
            let unfinished = Unfinished::among(pooled, objective);
            let observed = match &unfinished {
                None => format!("{value_text} {what} {context}"),
                Some(Unfinished { sentence, replaces_value: true, .. }) => format!("{sentence} {context}"),
                Some(Unfinished { sentence, .. }) => format!("{value_text} {what} {context}; {sentence}"),
            };
            // Close calls compare failure rates. Twice a limit of 99% would otherwise excuse any success rate.
            let as_failures = |x| stats::margin_scale(x, objective.success_share);
            let is_close_call = stats::within_tolerance(as_failures(number), as_failures(limit), &leave_one_out);
            let failing = runs.iter().filter(|run| !bound.holds(measure(&run.alone)));
            let failing_seeds: Vec<u64> = failing.map(|run| run.seed).collect();
            let cited_seed = seed_to_cite(&failing_seeds, unfinished.as_ref());
            let result = ObjectiveResult {
                key: objective.key.into(),
                name: objective.name.into(),
                axis: objective.axis,
                value: number,
                limit,
                direction,
                unit: None,
                value_text,
                limit_text,
                uncertainty: uncertainty(as_failures(limit), &leave_one_out),
                met: bound.holds(value) || is_close_call,
                conclusive: stats::is_clear(number, limit, &leave_one_out),
                failing_seeds,
                unfinished: unfinished.map(|runs| runs.sentence),
            };
            self.checked
                .push(CheckedObjective { objective, result, observed, cited_seed });
        }
        self
    }

    /// States the unit of the numbers that `plain` returned in the last call to [`Trial::look`]: `"ms"`, `"%"`, or `""`
    /// for a plain number. An objective's standard error is printed only if its unit is known.
    #[must_use]
    pub fn in_unit(mut self, unit: &str) -> Self {
        if let Some(last) = self.checked.last_mut() {
            last.result.unit = Some(unit.into());
        }
        self
    }

    /// Asserts that the answer meets every objective.
    ///
    /// # Panics
    /// Fails the test with a verdict on the first objective that is not met.
    #[track_caller]
    pub fn assert_passes(self) {
        self.report().assert_passes();
    }

    /// Returns the verdict and the data behind it, without failing the test.
    pub fn report(&self) -> Report {
        let evidence = match &self.result {
            Ok(pooled) => &pooled.together,
            Err(fault) => return Report::of_fault(E::FOLDER, &self.place, fault),
        };
        let seeds = self.seeds();
        let mut report = Report {
            scenario: Some(Scenario {
                key: evidence.scenario_key().map(Into::into),
                description: Some(evidence.words().to_owned()).filter(|words| !words.is_empty()),
                headline: None,
                lab: evidence.lab(),
            }),
            runs: seeds.len() as u64,
            answer_name: E::ANSWER_NAME,
            evidence: Findings { seeds, ..Findings::default() },
            ..self.verdict().into()
        };
        // Measurements of invalid output would be meaningless.
        if evidence.unfit().is_none() {
            report.objectives = self.checked.iter().map(|l| l.result.clone()).collect();
            report.evidence.failing_seeds = self.unmet().map_or_else(Vec::new, |l| l.result.failing_seeds.clone());
            report.evidence.observations = evidence.observations();
        }
        report
    }

    /// The first objective that is not met.
    fn unmet(&self) -> Option<&CheckedObjective> {
        self.checked.iter().find(|l| !l.result.met)
    }

    /// The seeds of the pooled runs. Evidence without individual runs is taken to use the default pool.
    fn seeds(&self) -> Vec<u64> {
        match &self.result {
            Ok(pooled) if !pooled.runs.is_empty() => pooled.runs.iter().map(|run| run.seed).collect(),
            _ => pool::seeds(E::POOL).collect(),
        }
    }
}
