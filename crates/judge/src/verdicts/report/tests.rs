use super::*;
use crate::verdict::{Kind, Measured};
use serde_json::json;

fn failure() -> Verdict {
    let place = TestId { step: "step4_operate".into(), test: "recovers".into() };
    Verdict { observed: "too slow".into(), ..Verdict::fail("04-x", &place, Kind::Trade) }
}

fn latency(standard_error: f64) -> ObjectiveResult {
    ObjectiveResult {
        key: "latency".into(),
        name: "p99 latency".into(),
        axis: Axis::Performance,
        value: 1250.0,
        limit: 1000.0,
        direction: Direction::AtMost,
        unit: Some("ms".into()),
        value_text: "1.25 s".into(),
        limit_text: "1.00 s".into(),
        uncertainty: Some(Uncertainty { standard_error, margin_of_error: 120.0, tolerance: 45.0 }),
        met: false,
        conclusive: true,
        failing_seeds: vec![2],
        unfinished: None,
    }
}

fn report() -> Report {
    let description = Some("in a stall".into());
    Report {
        scenario: Some(Scenario { key: Some("stall".into()), description, headline: None, lab: Lab::default() }),
        objectives: vec![latency(30.25)],
        runs: 12,
        ..failure().into()
    }
}

#[test]
fn reports_and_verdicts_read_each_other() {
    let written = serde_json::to_string(&report()).unwrap();
    assert_eq!(serde_json::from_str::<Report>(&written).unwrap(), report());
    assert_eq!(serde_json::from_str::<Verdict>(&written).unwrap(), failure());
    let old = json!({
        "design": "04-x", "step": "step4_operate", "test": "recovers", "passed": false, "kind": "trade",
        "belief": null, "observed": "too slow", "assumes": "", "instead": "", "ask": "", "replay": "",
    });
    assert_eq!(serde_json::from_value::<Report>(old).unwrap(), failure().into());
}

#[test]
fn non_finite_numbers_survive_json() {
    for (value, text) in [
        (f64::INFINITY, "Infinity"),
        (f64::NEG_INFINITY, "-Infinity"),
        (f64::NAN, "NaN"),
    ] {
        let mut report = report();
        report.objectives[0].value = value;
        report.evidence.observations = vec![Observation::new("backlog", "backlog", value, "")];
        report.verdict.measured =
            vec![Measured { objective: "latency".into(), value, limit: 1.0, at_most: true, success_share: false }];
        let written = serde_json::to_value(&report).unwrap();
        assert_eq!(written["objectives"][0]["value"], text);
        assert!(written["measured"][0]["value"].is_null());
        let read: Report = serde_json::from_value(written).unwrap();
        assert_eq!(read.objectives[0].value.to_string(), value.to_string());
        assert_eq!(read.evidence.observations[0].value.to_string(), value.to_string());
        assert!(read.measured[0].value.is_nan());
    }
}

#[test]
fn a_failed_trial_lists_its_objectives() {
    let text = report().to_string();
    let expected = "\n✗ 04/operate  recovers fails in a stall\n\n\
        observed               too slow\n\
        objectives             ✗ p99 latency: 1.25 s ± 30 ms (required: at most 1.00 s)\n\
        \x20                      pooled over 12 runs; ± is one standard error\n";
    assert!(text.starts_with(expected), "{text}");
    assert_eq!(Report::from(failure()).to_string(), failure().to_string());
}

#[test]
fn a_large_error_is_shown_in_the_unit_of_its_value() {
    let mut objective = report().objectives.remove(0);
    (objective.value_text, objective.unit) = ("46.5 h".into(), Some("s".into()));
    objective.uncertainty.as_mut().unwrap().standard_error = 3_778.0;
    assert_eq!(objective.measurement(), "46.5 h ± 1.0 h");
}

#[test]
fn a_calculated_result_mentions_no_runs() {
    assert_eq!(Report { runs: 0, ..report() }.basis(), "calculated without simulation");
}

#[test]
fn a_pass_lists_no_measurements() {
    let mut report = report();
    (report.verdict.passed, report.objectives[0].met) = (true, true);
    assert_eq!(
        (report.title().as_str(), report.objective_list().as_str()),
        ("recovers", "")
    );
}

#[test]
fn the_standard_error_is_printed_only_when_it_means_something() {
    let in_unit = |unit: Option<&str>, error| ObjectiveResult { unit: unit.map(Into::into), ..latency(error) };
    for (objective, text) in [
        (in_unit(Some("ms"), 304.6), "1.25 s ± 0.30 s"),
        (in_unit(Some("%"), 0.0412), "1.25 s ± 0.041%"),
        (in_unit(Some("$"), 4.12), "1.25 s ± $4.1"),
        (in_unit(Some(""), 0.5), "1.25 s ± 0.50"),
        (in_unit(None, 30.0), "1.25 s"),
        (latency(0.0), "1.25 s"),
        (latency(1e-12), "1.25 s"),
        (latency(1e10), "1.25 s, varying widely between runs"),
    ] {
        assert_eq!(objective.measurement(), text);
    }
}

#[test]
fn a_miss_within_the_tolerance_is_explained() {
    assert_eq!(
        ObjectiveResult { met: true, ..latency(200.0) }.to_string(),
        "≈ p99 latency: 1.25 s ± 0.20 s (required: at most 1.00 s; too close to call)"
    );
}

#[test]
fn results_without_a_scenario_are_headed_by_the_tests_name() {
    let test = crate::verdict::TestId { step: "step3_operate".into(), test: "handles_a_spike".into() };
    let report = Report::from(Verdict::pass("06-backlogged-pipeline", &test));
    assert_eq!(report.situation(), "handles a spike");
}
