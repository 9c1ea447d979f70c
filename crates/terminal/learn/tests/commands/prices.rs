//! Tests of what a pass shows first.

use crate::fixture::{DESIGN, Fixture};
use crate::scorecards::{compared, stub};
use design_schema::scorecard::Role;
use judge::price::Alternative;
use judge::score::Score;
use std::collections::BTreeMap;
use std::fs;

const TEST: &str = "cuts_tail_latency_in_steady_state";
const PRICES: &str = "crates/designs/02-fan-out-search/prices.toml";
const PRICE: &str = r#"
[price]
yours = "You get {cuts_tail_latency_in_steady_state.p99_latency} for {cuts_tail_latency_in_steady_state.extra_requests}."
other = "Another gets {cuts_tail_latency_in_steady_state.p99_latency} for {cuts_tail_latency_in_steady_state.extra_requests}."
"#;

/// Edits the operate step's table in the fixture's manifest.
fn edit_step(fixture: &Fixture, edit: impl FnOnce(&mut toml::Table)) {
    let path = fixture.path(&format!("crates/designs/{DESIGN}/design.toml"));
    let mut manifest: toml::Table = fs::read_to_string(&path).unwrap().parse().unwrap();
    edit(manifest["steps"][3].as_table_mut().unwrap());
    fs::write(path, manifest.to_string()).unwrap();
}

pub(crate) fn declare(fixture: &Fixture, tables: &str) {
    edit_step(fixture, |step| step.extend(tables.parse::<toml::Table>().unwrap()));
}

/// The reference solution's scores, with these values for the two measures of [`PRICE`].
fn scores(fixture: &Fixture, latency: f64, extra: f64) -> Vec<Score> {
    let mut scores = compared(fixture, Role::Reference).scores;
    for score in scores.iter_mut().filter(|score| score.test == TEST) {
        match score.objective.as_str() {
            "p99_latency" => (score.value, score.text) = (latency, format!("{latency}ms")),
            "extra_requests" => (score.value, score.text) = (extra, format!("{extra}%")),
            _ => {}
        }
    }
    scores
}

/// A fixture whose operate step passes, with the price "You get 50ms for 4%."
pub(crate) fn priced() -> Fixture {
    let fixture = Fixture::with_solution();
    declare(&fixture, PRICE);
    stub(&fixture, &scores(&fixture, 50.0, 4.0));
    fixture
}

/// The lines that follow the headline of a pass, without blank ones.
pub(crate) fn below_headline(text: &str) -> Vec<&str> {
    let lines = text.lines().skip_while(|line| !line.starts_with("✓ 02/operate"));
    lines.skip(1).map(str::trim).filter(|line| !line.is_empty()).collect()
}

#[test]
fn the_price_comes_first_and_then_the_step_to_see_also() {
    let fixture = priced();
    declare(
        &fixture,
        "see-also = { step = 'choose', text = 'Two services disagree.' }",
    );
    let other = Alternative { answer: "secret_method".into(), scores: scores(&fixture, 90.0, 1.0) };
    let prices = toml::to_string(&BTreeMap::from([("operate", [other])])).unwrap();
    fs::write(fixture.path(PRICES), prices).unwrap();
    for flags in [&[][..], &["--scorecard"]] {
        let out = fixture.learn(&[&["check", "02/operate"], flags].concat()).out;
        let expected = [
            "You get 50ms for 4%. Another gets 90ms for 1%.",
            "Two services disagree.",
            "cargo learn check 02/choose",
            "Passed narrowly",
        ];
        assert_eq!(below_headline(&out)[..4], expected, "{out}");
        assert_eq!(out.contains("Scorecard"), !flags.is_empty(), "{out}");
    }
}

#[cfg(unix)]
#[test]
fn watch_mode_starts_with_the_price_and_says_how_to_reach_the_other_step() {
    let fixture = priced();
    declare(
        &fixture,
        "see-also = { step = 'choose', text = 'Two services disagree.' }",
    );
    for (terminal_type, rows, way) in [
        ("xterm-256color", 24, "Press p to go to 02/choose."),
        ("dumb", 200, "cargo learn check 02/choose"),
    ] {
        let arguments = ["watch", "02/operate"];
        let mut t = crate::pty::Terminal::start(&fixture, (80, rows), &arguments, &[("TERM", terminal_type)]);
        t.until(&["✓ 02/operate", way]);
        let expected = ["You get 50ms for 4%.", "Two services disagree.", way];
        assert_eq!(below_headline(&t.text())[..3], expected);
    }
}

#[test]
fn a_design_with_only_a_frontier_shows_its_two_measures() {
    let fixture = priced();
    edit_step(&fixture, |step| {
        step.remove("price");
        let frontier = format!(
            "frontier = [{{ test = '{TEST}', objective = 'extra_requests' }}, {{ test = '{TEST}', objective = 'p99_latency' }}]"
        );
        let scorecard = step["scorecard"].as_table_mut().unwrap();
        scorecard.extend(frontier.parse::<toml::Table>().unwrap());
    });
    let out = fixture.learn(&["check", "02/operate"]).out;
    let first = below_headline(&out)[0];
    assert!(
        first.starts_with("Your results: 4% (extra_requests in ") && first.contains("and 50ms (p99_latency in "),
        "{out}"
    );
}

#[test]
fn damaged_figures_of_other_answers_leave_the_learners_own_price() {
    let fixture = priced();
    fs::write(fixture.path(PRICES), "[[operate").unwrap();
    let result = fixture.learn(&["check", "02/operate"]);
    let lines = below_headline(&result.out);
    assert_eq!((result.code, lines[0]), (0, "You get 50ms for 4%."));
    assert!(lines[1].contains("prices.toml is missing or damaged"), "{}", result.out);
}
