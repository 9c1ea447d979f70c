//! Tests diagnosis and claims on a toy design whose latency is the sum of two settings.

use super::*;
use crate::Axis;
use crate::divergence::{Series, Signal, Worse};
use crate::example::{Draft, Event, FailedRun, Story};
use crate::journal;
use judge::{at_most, capture};
use sim::Time;
use sim::parts::Merge;

#[derive(Clone, Copy)]
struct Delays {
    hedge: f64,
    deadline: f64,
}

#[derive(Clone, Default)]
struct Measured {
    latency: f64,
}

impl Merge for Measured {
    fn merge(&mut self, other: &Self) {
        self.latency = self.latency.max(other.latency);
    }
}

impl Experiment for Measured {
    const FOLDER: &'static str = "99-toy";
    const REACHED: &'static str = "[the_fallback_says_where_the_run_diverged.series]\n'the latency' = [4.0]";
    const INITIAL_RUNS: u64 = 2;
    const MAX_RUNS: u64 = 12;

    type System = ();
    type Answer = Delays;
    type Trial = Trial<Measured>;

    fn run((): &(), answer: &dyn Fn() -> Delays, _: u64) -> Measured {
        let Delays { hedge, deadline } = answer();
        journal::record(Time::ZERO, || hedge);
        Measured { latency: hedge + deadline }
    }

    fn example(run: &FailedRun<'_, Self>) -> Option<Draft> {
        let mut story = Story::default();
        for (at, hedge) in run.entries(|_, _: &f64| true)? {
            story.push(Event::failure(
                at,
                format!("hedged at {hedge} ms, against {} ms", run.limit),
            ));
        }
        Some(Draft::story("A request was slow", story))
    }

    fn replay(_: &ScenarioSpec<()>, _: &dyn Fn() -> Delays, _: u64) -> Replay {
        unreachable!("no test asks for a replay")
    }

    fn lab_settings(_: &Evidence<Self>) -> judge::replay::Lab {
        judge::replay::Lab::default()
    }

    fn summary(_: &Evidence<Self>) -> String {
        "it was slow".into()
    }

    fn series(evidence: &Evidence<Self>) -> Vec<Series> {
        let signal = Signal { name: "the latency", unit: "", decimals: 0, worse: Worse::HigherBy(1.0) };
        vec![signal.overall(evidence.latency)]
    }
}

static LATENCY: Metric<Measured, f64> = Metric {
    objective: Objective { key: "latency", axis: Axis::Performance, name: "latency", success_share: false, ask: "?" },
    measure: |evidence| evidence.latency,
    to_number: |value| value,
    unit: "ms",
    format: |value, _| format!("{value} ms"),
    phrase: "latency",
};

/// Matches every failure, so only the confirmation can rule it out.
static MISCONCEPTIONS: &[Misconception<Evidence<Measured>>] =
    &[Misconception { key: "hedges", signature: |_, _| true, assumes: "", instead: |_| String::new(), ask: "" }];

static SETTINGS: &[Setting<Measured>] = &[
    Setting {
        name: "hedge",
        blamed_by: &["hedges"],
        alternatives: |old| vec![Delays { hedge: 0.0, ..*old }],
    },
    Setting {
        name: "deadline",
        blamed_by: &[],
        alternatives: |old| vec![Delays { deadline: old.deadline / 2.0, ..*old }],
    },
];

fn trial(answer: fn() -> Delays) -> Trial<Measured> {
    let spec = ScenarioSpec { key: "toy", description: "in a test", knobs: "", system: () };
    let scenario = Scenario { spec, misconceptions: MISCONCEPTIONS, select: |delays: Delays| delays };
    ChoiceScenario { scenario, settings: SETTINGS }.run(answer)
}

fn report(answer: fn() -> Delays) -> Report {
    trial(answer).require(&LATENCY, at_most(10.0)).report()
}

#[test]
fn a_cost_is_shown_without_a_limit_and_fails_nothing() {
    let report = trial(|| Delays { hedge: 1e6, deadline: 0.0 })
        .record_cost(&LATENCY)
        .report();
    assert!(report.passed && report.objectives[0].conclusive);
    assert_eq!(report.objectives[0].to_string(), "✓ latency: 1000000 ms (no limit)");
    assert_eq!(report.objectives[0].limit_text, "none");
}

#[test]
fn a_misconception_is_named_if_its_setting_fixes_the_failure() {
    assert_eq!(
        report(|| Delays { hedge: 20.0, deadline: 5.0 })
            .misconception
            .as_deref(),
        Some("hedges")
    );
}

#[test]
fn a_setting_that_fixes_the_failure_beats_a_suspect_that_only_helps() {
    let report = report(|| Delays { hedge: 3.0, deadline: 12.0 });
    assert_eq!(
        (&report.misconception, &report.evidence.settings[..]),
        (&None, &["deadline".to_owned()][..])
    );
    assert!(
        report
            .instead
            .ends_with("changing only `deadline` was enough to meet this limit"),
        "{report}"
    );
}

#[test]
fn without_a_fix_a_suspect_must_close_half_the_gap() {
    assert_eq!(
        report(|| Delays { hedge: 30.0, deadline: 30.0 })
            .misconception
            .as_deref(),
        Some("hedges")
    );
    let report = report(|| Delays { hedge: 10.0, deadline: 30.0 });
    assert!(
        report.misconception.is_none() && report.instead.ends_with("none of its changes fixed this"),
        "{report}"
    );
}

#[test]
fn the_fallback_says_where_the_run_diverged() {
    let report = report(|| Delays { hedge: 0.0, deadline: 12.0 });
    let lines: Vec<&str> = report.instead.lines().collect();
    assert_eq!(
        lines[..2],
        [
            "it was slow",
            "the latency was 12 with this answer, and 4 with a passing one"
        ]
    );
}

#[test]
fn a_claim_reports_its_value_and_no_objective() {
    let report = trial(|| Delays { hedge: 1.0, deadline: 2.0 })
        .measure(&LATENCY)
        .report();
    assert_eq!((report.passed, report.runs, report.objectives.len()), (true, 8, 0));
    let measured = report.measurement.unwrap();
    assert_eq!((measured.value, measured.text.as_str()), (3.0, "3 ms"));

    let crashed = trial(|| panic!("no answer")).measure(&LATENCY).report();
    assert_eq!((crashed.passed, crashed.measurement), (false, None));
}

/// The report of an operate step's test, as a tool receives it.
fn operate_report(answer: fn() -> Delays, wants_example: bool) -> Report {
    let spec = ScenarioSpec { key: "toy", description: "in a test", knobs: "", system: () };
    let scenario = Scenario::<_, Measured> { spec, misconceptions: &[], select: |delays: Delays| delays };
    let mut options = capture::Options::default();
    options.example = wants_example;
    let test = || scenario.run(answer).require(&LATENCY, at_most(10.0)).assert_passes();
    let captured = capture::run(TestId::of(Location::caller()), options, test);
    serde_json::from_str(&captured.verdict.unwrap()).unwrap()
}

#[test]
fn a_failure_gets_its_example_on_request_and_keeps_its_verdict() {
    let [first, second] = [false, true].map(|wanted| operate_report(|| Delays { hedge: 20.0, deadline: 5.0 }, wanted));
    assert!(first.example_pending && first.example.is_none() && !second.example_pending);
    assert_eq!(first.verdict, second.verdict);
    assert_eq!(second.example.unwrap().events[0].text, "hedged at 20 ms, against 10 ms");
}

#[test]
fn a_pass_has_no_example() {
    let report = operate_report(|| Delays { hedge: 1.0, deadline: 1.0 }, true);
    assert!(report.passed && report.example.is_none() && !report.example_pending);
}

#[test]
fn the_example_is_dropped_if_the_rerun_differs_or_panics() {
    fn hedge() -> f64 {
        if journal::is_on() { 30.0 } else { 20.0 }
    }
    fn panicking() -> f64 {
        assert!(!journal::is_on(), "only the rerun panics");
        20.0
    }
    let differs = operate_report(|| Delays { hedge: hedge(), deadline: 5.0 }, true);
    let panics = operate_report(|| Delays { hedge: panicking(), deadline: 5.0 }, true);
    for report in [differs, panics] {
        assert!(
            report.observed.starts_with("25 ms latency") && report.example.is_none(),
            "{report}"
        );
    }
}
