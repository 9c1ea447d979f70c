//! Optional, and not a step: runs step 4's scenarios on a model of .NET's standard resilience handler, with the
//! settings in `src/dotnet_settings.rs`.

mod settings {
    include!(concat!(env!("CARGO_MANIFEST_DIR"), "/src/dotnet_settings.rs"));
}

// The model gives away step 4, so it is kept with the checkers.
include!("../../../crates/designs/04-retry-storm/library-test.rs");

use judge::capture::{self, Options};
use judge::price::{self, Alternative};
use judge::score::Score;
use judge::verdict::TestId;
use judge::{Report, after_pass::Price};
use std::io::Write;

#[test]
#[ignore = "optional, and gives away step 4; run it with `--test dotnet -- --ignored`"]
fn dotnet_passes_with_your_settings() {
    for Setting { constant, value, min, max, range } in SETTINGS {
        assert!(
            (min..=max).contains(&value),
            "{constant} is {value}, but must be {range}; change it in src/dotnet_settings.rs"
        );
    }
    let defaults = Alternative { answer: "defaults".into(), scores: default_scores() };
    let runs = scenarios::ALL.map(|(test, scenario)| std::thread::spawn(move || run(test, scenario)));
    let reports = runs.map(|thread| {
        let report = thread.join().expect("the scenario finished");
        show(&results(&report, &defaults.scores));
        report
    });
    let (all, failed) = (reports.len(), reports.iter().filter(|report| !report.passed).count());
    assert!(
        failed == 0,
        "{failed} of {all} scenarios failed; change the settings in src/dotnet_settings.rs"
    );

    let price = Price { yours: YOUR_PRICE.into(), other: DEFAULT_PRICE.into() };
    let cost = price::text(&price, &reports, &[defaults]).expect("the scenarios measure what the price names");
    let syntax = SETTINGS.iter().fold(SYNTAX.to_owned(), |text, setting| {
        text.replace(&format!("{{{}}}", setting.constant), &setting.value.to_string())
    });
    show(&format!("All {all} scenarios pass.\n\n{cost}\n\n{syntax}\n"));
}

/// Runs one scenario, without the search for a misconception.
fn run(test: &str, scenario: fn() -> Report) -> Report {
    let mut options = Options::default();
    options.skip_diagnosis = true;
    let id = TestId { step: "step4_operate".into(), test: test.into() };
    let mut report = None;
    capture::run(id, options, || report = Some(scenario()));
    report.expect("the scenario ran")
}

/// A scenario's limits, with your results and those of the defaults.
fn results(report: &Report, defaults: &[Score]) -> String {
    let mark = |passed| if passed { '✓' } else { '✗' };
    let mut text = format!("{} {}", mark(report.passed), report.situation());
    for result in &report.objectives {
        let yours = Score::of(&report.test, result);
        text += &format!("\n  {} {}: {}", mark(result.met), result.name, yours.text);
        text += &format!(" (limit: {}", result.requirement());
        if let Some(default) = defaults.iter().find(|score| score.has_same_objective(&yours)) {
            text += &format!("; defaults: {}", default.text);
        }
        text.push(')');
        if result.is_rule() && !result.met {
            text += &format!("\n    {}", report.observed);
        }
    }
    text
}

/// The harness would hide `println!` in a test that passes.
fn show(text: &str) {
    let _ = writeln!(std::io::stdout(), "\n{text}");
}
