//! What a verdict says about a repair.

use crate::{answer, drill, scaled_down};
use drills::{Drill, Stage, Verdict};

#[track_caller]
fn expect(drill: &Drill, changes: &[&str], stage: Stage, phrase: &str) -> Verdict {
    let verdict = drills::judge(drill, &answer(drill, changes)).unwrap();
    let text = Verdict { menu: None, plot: None, ..verdict.clone() }.text();
    assert!(verdict.stage == stage && text.contains(phrase), "{text}");
    verdict
}

#[test]
fn too_little_and_too_much_fail_and_a_thin_margin_warns() {
    // The margins are too thin to show in `scaled_down`.
    let mut small = drill("01");
    small.spec.run.calls /= 4.0;
    expect(
        &small,
        &["timeout = 25"],
        Stage::Repair,
        "A normal peak: `events` errors averaged",
    );
    expect(
        &small,
        &["timeout = 52"],
        Stage::Solved,
        "`timeout = 46.8 ms` would not pass",
    );
    let sound = expect(&small, &["timeout = 100"], Stage::Solved, "usage records may be lost");
    assert_eq!(sound.warning, None);
    expect(
        &small,
        &["timeout = 550"],
        Stage::Solved,
        "`timeout = 605 ms` would not pass",
    );
    expect(&small, &["timeout = 700"], Stage::Repair, "utilisation was");
}

#[test]
fn a_stopgap_mitigates_until_a_lasting_change_joins_it() {
    let small = scaled_down("01");
    let stopgap = expect(&small, &["turn-off"], Stage::Mitigated, "Still to do");
    assert!(
        stopgap.replays.len() == 1 && stopgap.replays[0].title.starts_with("This outage") && stopgap.plot.is_none()
    );
    expect(
        &small,
        &["turn-off", "background"],
        Stage::Solved,
        "No usage is recorded",
    );
    let harmful = expect(&small, &["turn-off", "timeout = 5"], Stage::Repair, "A normal peak:");
    assert!(harmful.headline.ends_with("misses an objective when nothing is wrong."));
    let expensive = expect(
        &small,
        &["turn-off", "app = 12"],
        Stage::Repair,
        "Running cost comes to",
    );
    assert!(expensive.headline.ends_with("because it is over budget."));
    expect(
        &scaled_down("03"),
        &["roll-back"],
        Stage::Repair,
        "A repeat of the incident:",
    );
    expect(
        &scaled_down("09"),
        &["no-limit"],
        Stage::Mitigated,
        "A surge to 900 requests/s:",
    );
}

#[test]
fn a_lasting_change_that_nearly_works_is_told_so() {
    let verdict = expect(
        &drill("05"),
        &["rate-limit = 300"],
        Stage::Mitigated,
        "adjust your lasting changes",
    );
    assert!(verdict.headline.contains("too slowly"));
    let prevention = &verdict.findings[1].answer;
    assert!(
        prevention.ends_with("by itself, but not within the 90\u{202f}s allowed."),
        "{prevention}"
    );
}

#[test]
fn rolling_back_the_release_that_caused_a_fault_ends_it() {
    expect(&scaled_down("01"), &["roll-back"], Stage::Mitigated, "outage? Yes");
}

#[test]
fn scaling_up_for_a_planned_night_costs_one_day() {
    let plot = expect(&scaled_down("04"), &["scale-up = 170"], Stage::Solved, "back down")
        .plot
        .unwrap();
    let yours = plot.points.iter().find(|point| point.yours).unwrap();
    assert_eq!(yours.cost, 12.0 * 5_500.0 + (70.0_f64 * 36.0 * 24.0 / 730.0).round());
}

#[test]
fn a_failure_shows_the_scenario_that_failed_beside_the_original() {
    let verdict = expect(
        &scaled_down("08"),
        &["cores = 12"],
        Stage::Repair,
        "The backlog averaged",
    );
    assert!(verdict.findings.is_empty() && verdict.replays[0].title.starts_with("The upgrade"));
    let replay = &verdict.replays[0].dashboard;
    let [yours, original] = [0, 1].map(|line| replay.panel("inbox/backlog").unwrap().lines[line].mean(35..40).unwrap());
    assert!(1_000.0 < yours && yours < original, "{yours} and {original}");
}

#[test]
#[ignore = "slow: simulates three repairs and their margins"]
fn a_pass_names_what_the_pass_marks_allow_it_to_break() {
    expect(&drill("07"), &["c"], Stage::Solved, "of `exports` requests succeeded");
    expect(&drill("05"), &["h"], Stage::Solved, "applications still hang");
    let real = expect(
        &drill("05"),
        &["attempts = 1", "timeout = 3 s"],
        Stage::Solved,
        "transient errors",
    );
    assert!(!real.text().contains("still hang"));
}

#[test]
fn the_comparison_shows_damage_to_exempt_routes() {
    let plot = expect(&drill("07"), &["reports = 1000"], Stage::Solved, "`exports`")
        .plot
        .unwrap();
    let exempt = |label| {
        plot.points
            .iter()
            .find(|point| point.label == label)
            .unwrap()
            .exempt
            .join(", ")
    };
    assert_eq!(exempt("reports = 1000 ms"), "exports at 0.44%, news at 0%");
    assert_eq!(exempt("news-pool = 3"), "news at 0%");
    assert!(plot.text().contains("exports at 0.44%"));
}
