//! Tests that availability is only an upper bound for a system that stays down after an outage.

use super::advice::{headline, review};
use super::tiny_effort;
use super::verdicts::{MET, assert_says, report, text};
use system_analyser::{Mark, Report, System, against};

const STORM: &str = include_str!("../../src/examples/retry-storm.toml");

fn storm(target: &str, edit: (&str, &str)) -> System {
    assert!(STORM.contains(edit.0));
    system_analyser::read(&format!("availability = '{target}'\n{}", STORM.replace(edit.0, edit.1))).unwrap()
}

#[test]
fn a_target_is_not_met_if_the_system_stays_down() {
    for kind in ["frozen", "down"] {
        let [.., availability] = report(&storm("99%", ("frozen", kind)));
        assert_eq!(availability.findings[0].mark, Some(Mark::Open("INCONCLUSIVE")));
        assert_says(&availability, "Availability is at most 99.9%, or at least 4");
        assert_says(&availability, "can stay down after database is");
    }
}

#[test]
fn a_target_above_the_bound_is_still_missed() {
    let [.., availability] = report(&storm("99.99%", ("", "")));
    assert_eq!(availability.findings[0].mark, Some(Mark::Bad("MISSED")));
}

#[test]
fn the_target_is_met_once_the_system_recovers() {
    let [.., availability] = report(&storm("99%", ("280 per second", "100 per second")));
    assert_eq!(availability.findings[0].mark, MET);
}

#[test]
fn an_upper_bound_has_no_crossovers() {
    let system = storm("99%", ("", ""));
    let said = text(&Report::of(&system, tiny_effort(&system)).crossovers());
    assert!(
        said.contains("only an upper bound") && !said.contains("The availability target is"),
        "{said}"
    );
}

#[test]
fn a_ranking_is_not_called_stable_if_no_value_could_prove_the_other_systems_availability() {
    let first = storm("99%", ("concurrency = 3", "concurrency = 12"));
    let second = storm("99%", ("concurrency = 3", "concurrency = 3\navailability = '98%'"));
    let (_, ranking) = against(&first, &second, tiny_effort(&second)).unwrap();
    assert_says(&ranking, "(the first) is ahead");
    assert_says(&ranking, "The second system can stay down after an outage.");
    assert!(!text(&ranking).contains("stays the same"));
}

#[test]
fn a_change_that_only_ends_the_storm_claims_no_change_in_downtime() {
    let said = headline(&review(&storm("99%", ("", ""))), "Best change");
    assert!(
        said.contains("meets the availability target") && !said.contains("downtime"),
        "{said}"
    );
}
