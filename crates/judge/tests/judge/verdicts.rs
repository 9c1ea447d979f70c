//! Property tests: a report on synthetic evidence agrees with an independent calculation.
//!
//! Every objective is a mean over the runs, so its jackknife standard error has a closed form to compare with.

use judge::formula::{Formula, Mistake};
use judge::replay::Lab;
use judge::report::{Direction, Observation, Report};
use judge::trial::{Evidence, Misconception, Objective, One, Pooled, Trial};
use judge::verdict::TestId;
use judge::worksheet::Axis;
use judge::{Bound, Kind, at_least, at_most};
use proptest::prelude::*;
use test_support::cases;

/// The mean of each objective over some runs.
struct Means(Vec<f64>);

impl Evidence for Means {
    const FOLDER: &'static str = "99-x";
    const POOL: u64 = 3;
    fn words(&self) -> &str {
        "in a test"
    }
    fn scenario_key(&self) -> Option<&str> {
        Some("test")
    }
    fn observations(&self) -> Vec<Observation> {
        vec![Observation::new("first", "first mean", self.0[0], "ms")]
    }
    fn lab(&self) -> Lab {
        Lab { knobs: Some("load=2".into()), ..Lab::default() }
    }
    fn did(&self) -> String {
        String::new()
    }
}

const fn objective(key: &'static str, axis: Axis) -> Objective {
    Objective { key, axis, name: key, success_share: false, ask: key }
}

static OBJECTIVES: [Objective; 3] = [
    objective("cost", Axis::Cost),
    objective("latency", Axis::Performance),
    objective("losses", Axis::Failure),
];

/// Matches whatever the evidence is, unless the unmet objective is `losses`.
static MISCONCEPTIONS: [Misconception<Means>; 1] = [Misconception {
    key: "always",
    signature: |_, unmet| unmet.key != "losses",
    assumes: "",
    instead: |_| String::new(),
    ask: "",
}];

/// Run counts with the one-sided 0.1% critical value of Student's t, from a published table.
const T_TABLE: [(usize, f64); 5] = [(3, 22.327), (6, 5.893), (12, 4.025), (24, 3.485), (48, 3.273)];

/// One objective's value in each run, and its limit.
#[derive(Clone, Debug)]
struct Series {
    values: Vec<f64>,
    bound: Bound<f64>,
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

/// The textbook standard error of a mean.
fn standard_error(values: &[f64]) -> f64 {
    let (mean, n) = (mean(values), values.len() as f64);
    let variance = values.iter().map(|x| (x - mean).powi(2)).sum::<f64>() / (n - 1.0);
    (variance / n).sqrt()
}

impl Series {
    /// How far a value is on the wrong side of the limit; negative on the right side.
    fn excess(&self, value: f64) -> f64 {
        match self.bound {
            Bound::AtMost(limit) => value - limit,
            Bound::AtLeast(limit) => limit - value,
        }
    }

    /// The documented rule: a value may miss its limit by 1.5 standard errors, but not by more than the limit.
    fn is_met(&self) -> bool {
        self.excess(mean(&self.values)) <= (1.5 * standard_error(&self.values)).min(self.bound.limit())
    }
}

/// Runs whose mean misses the limit by a number of standard errors drawn from `excess`.
fn series(runs: usize, excess: std::ops::Range<f64>) -> impl Strategy<Value = Series> {
    (prop::collection::vec(0.0..100.0, runs), excess, any::<bool>()).prop_map(|(values, excess, is_upper)| {
        let (mean, gap) = (mean(&values), excess * standard_error(&values));
        let bound = if is_upper {
            at_most(mean - gap)
        } else {
            at_least(mean + gap)
        };
        Series { values, bound }
    })
}

/// One to three objectives with the same number of runs.
fn trials(excess: std::ops::Range<f64>) -> impl Strategy<Value = Vec<Series>> {
    prop::sample::select(&T_TABLE[..])
        .prop_flat_map(move |(runs, _)| prop::collection::vec(series(runs, excess.clone()), 1..=OBJECTIVES.len()))
}

/// Limits near enough to the values that passes, failures and close calls are all common.
fn close_trials() -> impl Strategy<Value = Vec<Series>> {
    trials(-5.0..6.0)
}

/// Seeds differ from run indices, so that confusing them fails.
fn seed(run: usize) -> u64 {
    100 + 7 * run as u64
}

fn report(all: &[Series]) -> Report {
    let means = |includes: &dyn Fn(usize) -> bool| {
        let of = |series: &Series| {
            let runs = (0..series.values.len()).filter(|run| includes(*run));
            mean(&runs.map(|run| series.values[run]).collect::<Vec<_>>())
        };
        Means(all.iter().map(of).collect())
    };
    let one = |run| One { seed: seed(run), alone: means(&|i| i == run), others: means(&|i| i != run) };
    let pooled = Pooled { together: means(&|_| true), runs: (0..all[0].values.len()).map(one).collect() };
    let place = TestId { step: "step2_operate".into(), test: "t".into() };
    let mut trial = Trial::of(place, &MISCONCEPTIONS, Ok(pooled));
    for (i, series) in all.iter().enumerate() {
        let objective = &OBJECTIVES[i];
        trial = trial
            .look(
                objective,
                series.bound,
                |e| e.0[i],
                |x| x,
                |x| format!("{x:.1} ms"),
                objective.key,
            )
            .in_unit("ms");
    }
    trial.report()
}

fn is_close(a: f64, b: f64, relative: f64) -> bool {
    (a - b).abs() <= relative * b.abs()
}

proptest! {
    #![proptest_config(cases(200))]

    #[test]
    fn passes_exactly_when_every_objective_is_within_its_tolerance(all in close_trials()) {
        let report = report(&all);
        prop_assert_eq!(report.passed, all.iter().all(Series::is_met));
        prop_assert_eq!(report.objectives.len(), all.len());
        for (result, series) in report.objectives.iter().zip(&all) {
            prop_assert_eq!(result.met, series.is_met());
            prop_assert_eq!(result.met, series.excess(result.value) <= result.uncertainty.unwrap().tolerance);
        }
    }

    #[test]
    fn explains_the_first_unmet_objective(all in close_trials()) {
        let report = report(&all);
        let first = all.iter().position(|series| !series.is_met());
        prop_assert_eq!(report.unmet().map(|result| &*result.key), first.map(|i| OBJECTIVES[i].key));
        // The objective's key doubles as the description of its value.
        let named = OBJECTIVES.iter().position(|objective| report.observed.contains(objective.key));
        prop_assert_eq!(named, first);
    }

    #[test]
    fn names_a_misconception_only_for_a_failure_that_matches_it(all in close_trials()) {
        let report = report(&all);
        let expected = match all.iter().position(|series| !series.is_met()) {
            None => (Kind::Pass, None),
            Some(i) if OBJECTIVES[i].key == "losses" => (Kind::Trade, None),
            Some(_) => (Kind::Misconception, Some("always")),
        };
        prop_assert_eq!((report.kind, report.misconception.as_deref()), expected);
    }

    #[test]
    fn lists_exactly_the_seeds_that_miss_each_limit(all in close_trials()) {
        let report = report(&all);
        let runs = 0..all[0].values.len();
        let failing = |series: &Series| -> Vec<u64> {
            runs.clone().filter(|run| series.excess(series.values[*run]) > 0.0).map(seed).collect()
        };
        prop_assert_eq!(report.runs, runs.len() as u64);
        prop_assert_eq!(&report.evidence.seeds, &runs.clone().map(seed).collect::<Vec<_>>());
        for (result, series) in report.objectives.iter().zip(&all) {
            prop_assert_eq!(&result.failing_seeds, &failing(series));
        }
        let unmet = all.iter().find(|series| !series.is_met());
        prop_assert_eq!(&report.evidence.failing_seeds, &unmet.map(failing).unwrap_or_default());
    }

    #[test]
    fn uncertainty_matches_the_textbook_formulas(all in close_trials()) {
        let (_, t) = T_TABLE.into_iter().find(|(runs, _)| *runs == all[0].values.len()).unwrap();
        for (result, series) in report(&all).objectives.iter().zip(&all) {
            let (noise, error) = (result.uncertainty.unwrap(), standard_error(&series.values));
            prop_assert!(is_close(noise.standard_error, error, 1e-9), "{noise:?}, {error}");
            // The judge's table is rounded up to two decimal places.
            prop_assert!(is_close(noise.margin_of_error, t * error, 0.003), "{noise:?}, {error}");
            prop_assert_eq!(result.conclusive, series.excess(result.value).abs() > noise.margin_of_error);
        }
    }

    #[test]
    fn a_value_clearly_beyond_its_limit_never_passes(all in trials(2.0..40.0)) {
        let report = report(&all);
        prop_assert!(!report.passed && report.objectives.iter().all(|result| !result.met));
    }

    #[test]
    fn records_the_scenario_values_and_limits(all in close_trials()) {
        let report = report(&all);
        let scenario = report.scenario.as_ref().unwrap();
        prop_assert_eq!((scenario.key.as_deref(), report.description()), (Some("test"), Some("in a test")));
        prop_assert_eq!(scenario.lab.knobs.as_deref(), Some("load=2"));
        prop_assert_eq!(&report.evidence.observations, &[Observation::new("first", "first mean", mean(&all[0].values), "ms")]);
        for (result, series) in report.objectives.iter().zip(&all) {
            let bound = match result.direction {
                Direction::AtMost => at_most(result.limit),
                Direction::AtLeast => at_least(result.limit),
            };
            prop_assert_eq!((result.value, bound), (mean(&series.values), series.bound));
            prop_assert_eq!(&result.value_text, &format!("{:.1} ms", result.value));
            prop_assert_eq!(&result.limit_text, &format!("{:.1} ms", result.limit));
            prop_assert_eq!(result.unit.as_deref(), Some("ms"));
        }
    }

    #[test]
    fn a_formula_reports_its_first_wrong_case_without_the_expected_result(
        factors in prop::collection::vec(prop_oneof![Just(1.0), Just(2.0), 0.1..0.9], 1..4),
    ) {
        const EXPECTED: f64 = 7_654.25;
        static DOUBLED: Mistake = Mistake { key: "doubled", assumes: "", instead: "", ask: "" };
        let mut formula = Formula::new("99-x", " ms", "");
        for (i, &factor) in factors.iter().enumerate() {
            let wrong = [(2.0 * EXPECTED, &DOUBLED)];
            formula = formula.expect(&format!("case {i}"), move || factor * EXPECTED, EXPECTED, 0.01, &wrong);
        }
        let report = formula.report();
        let first = factors.iter().position(|factor| *factor != 1.0);
        prop_assert_eq!(report.passed, first.is_none());
        prop_assert_eq!(&report.failed_part, &first.map(|i| format!("case {i}")));
        let result = first.map(|i| Observation::new("result", "your result", factors[i] * EXPECTED, "ms"));
        prop_assert_eq!(&report.evidence.observations[..], result.as_slice());
        prop_assert_eq!(report.misconception.is_some(), factors.iter().all(|factor| *factor == 2.0));
        prop_assert!(!serde_json::to_string(&report).unwrap().contains(&EXPECTED.to_string()));
    }
}
