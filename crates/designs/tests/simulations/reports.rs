//! Reads a test's report and its example, as a learner sees them.

use judge::example::{Event, Example, Mark};
use judge::verdict::TestId;
use judge::{Report, capture};

/// The report of a test that ends in `assert_passes`.
pub(crate) fn with_example(test: impl FnOnce()) -> Report {
    let mut options = capture::Options::default();
    options.example = true;
    let id = TestId { step: "step4_operate".into(), test: "it".into() };
    serde_json::from_str(&capture::run(id, options, test).verdict.unwrap()).unwrap()
}

/// Runs `judge_it` without searching for the cause of a configuration's failure, which takes many more trials.
pub(crate) fn without_diagnosis<T>(judge_it: impl FnOnce() -> T) -> T {
    let mut options = capture::Options::default();
    options.skip_diagnosis = true;
    let id = TestId { step: "step3_choose".into(), test: "it".into() };
    let mut result = None;
    capture::run(id, options, || result = Some(judge_it()));
    result.unwrap()
}

/// The report and example of a test that must fail.
pub(crate) fn failure(test: impl FnOnce()) -> (Report, Example) {
    let report = with_example(test);
    let example = report
        .example
        .clone()
        .unwrap_or_else(|| panic!("no example:\n{report}"));
    (report, example)
}

/// Whether the headline of a test that must fail names the scenario's fault.
pub(crate) fn blames_the_fault(report: &Report) -> bool {
    assert!(!report.passed, "{report}");
    !report.title().ends_with("fails even without a fault")
}

/// Asserts what the verdict's first line says that the policy did.
#[track_caller]
pub(crate) fn assert_opens_with(report: &Report, behaviour: &str) {
    assert!(
        report.observed.starts_with(&format!("your policy {behaviour}")),
        "{report}"
    );
}

/// The one call that an example quotes.
pub(crate) fn quoted_call(example: &Example) -> &Event {
    let calls = Vec::from_iter(example.events.iter().filter(|event| event.mark == Mark::Decision));
    assert_eq!(calls.len(), 1, "{calls:#?}");
    calls[0]
}

/// Asserts that each drawing has these labels, and that the events, which are all that a terminal shows, say `text`.
pub(crate) fn assert_shows(example: &Example, labels: &[&str], text: &str) {
    assert!(!example.drawings.is_empty());
    for drawing in &example.drawings {
        for label in labels {
            assert!(
                drawing.svg.contains(&format!(">{label}")),
                "no {label:?} at {} px",
                drawing.width
            );
        }
    }
    let says_it = |event: &Event| event.text.replace('\u{202f}', " ").contains(text);
    assert!(example.events.iter().any(says_it), "{:#?}", example.events);
}

/// For each call in the example that has this input, how many seconds it is behind the time of its row.
pub(crate) fn seconds_behind_rows(report: &Report, input: &str) -> Vec<f64> {
    let seconds = |text: &str| -> f64 {
        let number = text.split_whitespace().next().unwrap();
        number.replace(',', "").replace('−', "-").parse().unwrap()
    };
    let events = report.example.as_ref().unwrap().events.iter();
    let lags = Vec::from_iter(events.filter_map(|event| {
        let (_, value) = event.text.split_once(&format!("{input}: "))?;
        Some(seconds(&event.time) - seconds(value))
    }));
    assert!(!lags.is_empty(), "no call shows `{input}`: {report}");
    lags
}
