//! The operate step's feedback says only what the runs show.

use crate::reports::{blames_the_fault, seconds_behind_rows, with_example};
use designs::quorum_store::rules::{Merge, Rule};
use designs::quorum_store::{Keep, Observation, Policy, Version, at_most, ms, operate, percent};
use judge::example::Mark;

/// Takes the larger of two concurrent baskets to contain the smaller.
struct BiggerBasket;

impl Policy for BiggerBasket {
    fn merge(&mut self, first: &Version, second: &Version) -> Keep {
        if first.has_seen(second) {
            Keep::First
        } else if second.has_seen(first) {
            Keep::Second
        } else if first.items() > second.items() {
            Keep::First
        } else if second.items() > first.items() {
            Keep::Second
        } else {
            Keep::Both
        }
    }

    fn repair(&mut self, seen: &Observation) -> bool {
        seen.age > ms(200)
    }
}

#[test]
fn keeping_the_bigger_basket_is_described_before_any_statistics() {
    let trial = operate::partition().run(|| Box::new(BiggerBasket));
    let report = with_example(|| trial.items_lost(at_most(percent(0.01))).assert_passes());
    assert_eq!(report.misconception, None);
    assert!(
        report
            .observed
            .starts_with("your policy can discard one of two concurrent versions; "),
        "{report}"
    );
    let ages = seconds_behind_rows(&report, "first.clock");
    assert!(ages.iter().all(|age| (0.0..40.0).contains(age)), "{report}");
}

#[test]
fn a_limit_that_is_missed_within_noise_gets_no_tick() {
    let trial = operate::zone_outage().run(|| Box::new(Rule { merge: Merge::Union, repair_after: ms(200) }));
    let report = trial
        .items_resurrected(at_most(percent(5)))
        .replicas_out_of_date(at_most(percent(2)))
        .report();
    assert!(report.to_string().contains("≈ replicas out of date"), "{report}");
}

#[test]
fn a_fault_is_blamed_only_if_it_does_most_of_the_damage() {
    let eager = operate::clock_skew().run(|| Box::new(Rule { merge: Merge::ByHistory, repair_after: ms(0) }));
    let report = with_example(|| eager.repairs_per_read(at_most(percent(1))).assert_passes());
    assert!(!blames_the_fault(&report), "{report}");
    assert!(
        report
            .example
            .unwrap()
            .events
            .iter()
            .all(|event| event.mark != Mark::Fault)
    );

    let by_clock = operate::partition().run(|| Box::new(Rule { merge: Merge::LastWriteWins, repair_after: ms(200) }));
    assert!(blames_the_fault(&by_clock.items_lost(at_most(percent(0.01))).report()));
}
