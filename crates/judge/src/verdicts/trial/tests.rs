use super::*;
use crate::{Kind, Verdict, at_least, at_most};

struct Runs {
    cost: f64,
    good: f64,
}

impl Evidence for Runs {
    const FOLDER: &'static str = "99-x";
    const POOL: u64 = 3;
    fn words(&self) -> &str {
        "in a test"
    }
    fn lab(&self) -> Lab {
        Lab { knobs: Some("load=2".into()), ..Lab::default() }
    }
    fn did(&self) -> String {
        format!("{} spent", self.cost)
    }
    fn bought(&self, kept: &Objective) -> bool {
        kept.key != "held" || self.cost < 7.0
    }
    fn unfit(&self) -> Option<Unfit> {
        self.cost.is_nan().then(|| Unfit {
            observed: "you spent NaN".into(),
            wanted: "a cost is a number",
            ask: "of what?",
        })
    }
}

static COST: Objective =
    Objective { key: "cost", axis: Axis::Cost, name: "work", success_share: false, ask: "what for?" };
static GOOD: Objective = Objective {
    key: "good",
    axis: Axis::Performance,
    name: "good",
    success_share: true,
    ask: "what is missing?",
};
static MISCONCEPTIONS: &[Misconception<Runs>] = &[Misconception {
    key: "free",
    signature: |e, unmet| *unmet == COST && e.cost > 100.0,
    assumes: "work is free",
    instead: |e| format!("{} were spent", e.cost),
    ask: "who pays?",
}];

fn judged(cost: f64, good: f64) -> Verdict {
    let place = TestId { step: "step2_operate".into(), test: "t".into() };
    Trial::run(place, MISCONCEPTIONS, move || Runs { cost, good })
        .look(&COST, at_most(8.0), |e| e.cost, |v| v, |v| format!("{v:.0}"), "spent")
        .look(
            &GOOD,
            at_least(90.0),
            |e| e.good,
            |v| v,
            |v| format!("{v:.0} %"),
            "good",
        )
        .verdict()
}

#[test]
fn passing_verdict_records_margins() {
    let v = judged(5.0, 95.0);
    assert!(v.passed);
    assert_eq!(v.measured.len(), 2);
    assert_eq!(
        (v.measured[0].value, v.measured[0].limit, v.measured[0].at_most),
        (5.0, 8.0, true)
    );
    assert!(v.measured[1].success_share && !v.measured[1].at_most);
}

#[test]
fn a_close_call_allows_at_most_twice_the_failures() {
    // Eleven perfect runs and one bad one always miss a limit of 99% by less than a standard error.
    let trial_with = |bad: f64| {
        let mean = |sum: f64, runs: f64| Runs { cost: 0.0, good: sum / runs };
        let total = 1_100.0 + bad;
        let one = |seed| {
            let good = if seed == 1 { bad } else { 100.0 };
            One { seed, alone: mean(good, 1.0), others: mean(total - good, 11.0) }
        };
        let pooled = Pooled { together: mean(total, 12.0), runs: (1..=12).map(one).collect() };
        let place = TestId { step: "step2_operate".into(), test: "t".into() };
        Trial::of(place, MISCONCEPTIONS, Ok(pooled)).look(
            &GOOD,
            at_least(99.0),
            |e| e.good,
            |v| v,
            |v| v.to_string(),
            "good",
        )
    };
    let passes_with = |bad| trial_with(bad).verdict().passed;
    let passes_strictly_with = |bad| trial_with(bad).without_tolerance().verdict().passed;
    assert!(passes_strictly_with(89.0) && !passes_strictly_with(87.0));
    assert!(passes_with(77.0), "1.9% failed");
    assert!(!passes_with(75.0), "2.1% failed");
    assert!(!passes_with(0.0));
}

#[test]
fn reports_only_the_first_unmet_objective() {
    let v = judged(9.0, 80.0);
    assert_eq!(v.kind, Kind::Trade);
    assert_eq!(v.observed, "9 spent in a test (limit 8)");
    assert_eq!(v.assumes, "", "nothing was gained, so there is no trade-off");
    assert_eq!((v.instead.as_str(), v.ask.as_str()), ("9 spent", "what for?"));
    assert_eq!(
        v.replay,
        "cargo learn replay 99/operate --test t --seed 1   (first of 3 pooled runs)"
    );
}

#[test]
fn trade_off_names_the_objectives_met() {
    assert_eq!(judged(9.0, 95.0).assumes, "cost (work) for performance (good)");
    assert_eq!(judged(5.0, 80.0).assumes, "performance (good) for cost (work)");
}

#[test]
fn trade_off_within_an_axis_names_quantities() {
    static HELD: Objective = Objective {
        key: "held",
        axis: Axis::Performance,
        name: "held back",
        success_share: false,
        ask: "whom?",
    };
    let judged = |cost: f64, cost_counts: bool| {
        let place = TestId { step: "step2_operate".into(), test: "t".into() };
        let trial = Trial::run(place, MISCONCEPTIONS, move || Runs { cost, good: 80.0 })
            .look(&HELD, at_most(8.0), |_| 1.0, |v| v, |v| format!("{v:.0}"), "held")
            .look(
                &GOOD,
                at_least(90.0),
                |e| e.good,
                |v| v,
                |v| format!("{v:.0} %"),
                "good",
            );
        let trial = match cost_counts {
            true => trial.look(&COST, at_most(8.0), |e| e.cost, |v| v, |v| format!("{v:.0}"), "spent"),
            false => trial,
        };
        trial.verdict().assumes
    };
    assert_eq!(
        judged(5.0, false),
        "a worse result on good for a better one on held back"
    );
    assert_eq!(
        judged(5.0, true),
        "performance (good) for cost (work); it also met the requirement for held back (performance)"
    );
    // Merely matching a correct answer is not a gain.
    assert_eq!(judged(7.5, true), "performance (good) for cost (work)");
    assert_eq!(judged(7.5, false), "");
}

#[test]
fn misconception_requires_a_matching_signature() {
    let v = judged(101.0, 95.0);
    assert_eq!(
        (v.kind, v.misconception.as_deref()),
        (Kind::Misconception, Some("free"))
    );
    assert_eq!(v.instead, "101 were spent");
    assert_eq!(judged(100.0, 95.0).misconception, None);
}

#[test]
fn a_suspect_is_named_only_if_the_failure_is_attributed_to_it() {
    let trial = || pooled(&[200.0, 201.0, 202.0]);
    assert_eq!(trial().suspects(), ["free"]);
    let named = |key| trial().attributed_to(key).verdict().misconception;
    assert_eq!(named(Some("free")).as_deref(), Some("free"));
    assert_eq!((named(None), named(Some("other"))), (None, None));
    assert!(pooled(&[1.0, 2.0]).suspects().is_empty());
}

#[test]
fn invalid_output_takes_precedence() {
    let v = judged(f64::NAN, 80.0);
    assert!(!v.passed && v.misconception.is_none() && v.measured.is_empty());
    assert_eq!(v.observed, "you spent NaN");
    assert_eq!(v.instead, "a cost is a number");
    assert_eq!(v.ask, "of what?");
    assert_eq!(pooled(&[f64::NAN, 1.0]).report().objectives, []);
}

/// Builds runs with these costs and their leave-one-out means.
fn pooled(costs: &[f64]) -> Trial<Runs> {
    let place = TestId { step: "step2_operate".into(), test: "t".into() };
    let mean = |left_out: Option<usize>| {
        let counted: Vec<f64> = (0..costs.len())
            .filter(|i| Some(*i) != left_out)
            .map(|i| costs[i])
            .collect();
        Runs { cost: counted.iter().sum::<f64>() / counted.len() as f64, good: 95.0 }
    };
    let run = |i: usize| One { seed: i as u64 + 1, alone: Runs { cost: costs[i], good: 95.0 }, others: mean(Some(i)) };
    let runs = (0..costs.len()).map(run).collect();
    Trial::of(place, MISCONCEPTIONS, Ok(Pooled { together: mean(None), runs })).look(
        &COST,
        at_most(8.0),
        |e| e.cost,
        |v| v,
        |v| format!("{v:.1}"),
        "spent",
    )
}

#[test]
fn inconclusive_result_passes_but_requests_more_runs() {
    let near = pooled(&[7.0, 9.5, 8.5, 7.9, 8.6]);
    assert!(near.is_open() && near.verdict().passed, "8.3, give or take 0.4");
    let beyond = pooled(&[12.0, 12.5, 7.5, 12.9, 12.1, 12.6, 12.3, 12.4]);
    assert!(!beyond.is_open() && !beyond.verdict().passed);
    assert!(!pooled(&[2.0, 2.5, 2.2, 2.9]).is_open());
}

#[test]
fn replays_a_run_that_violates_the_limit() {
    let v = pooled(&[7.9, 12.5, 12.2, 12.9, 12.1, 12.6, 12.4, 12.2, 12.8, 12.3, 12.5, 12.7]).verdict();
    let shown = "cargo learn replay 99/operate --test t --seed 2   (one of 12 pooled runs)";
    assert_eq!(v.replay, shown);
}

#[test]
fn a_panic_is_a_verdict() {
    let place = TestId { step: "step2_operate".into(), test: "t".into() };
    let trial: Trial<Runs> = Trial::run(place, MISCONCEPTIONS, || panic!("no"));
    assert_eq!(trial.verdict().kind, Kind::Crash);
    assert_eq!(trial.report().panic_message.as_deref(), Some("no"));
}

#[test]
fn serving_nothing_is_not_a_trade_off() {
    assert_eq!(judged(5.0, 10.0).assumes, "performance (good) for cost (work)");
    assert_eq!(judged(5.0, 0.0).assumes, "");
}
