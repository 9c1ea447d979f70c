//! The utilisation limit, which applies after the outage that a proposal is designed to survive. It is calculated
//! rather than simulated, so a choice that is exactly at the limit passes.

use crate::FOLDER;
use crate::lab::knobs::FAULT_DURATION;
use crate::lab::settings_for;
use crate::model::sizing::{Choice, Fault, Proposal, UTILISATION_LIMIT, World};
use crate::verdicts::choose::Plan;
use design_kit::format::fraction;
use judge::report::{ObjectiveResult, RECORD_SERIES};
use judge::verdict::{Kind, TestId, Verdict};
use judge::{Report, at_most, guard};
use std::env;
use std::panic::Location;

/// Says how the lab differs from a verdict's scenario.
const LAB_NOTE: &str = "using your partition and cache replica counts for both proposals";

/// Calculates the utilisation of both choices after a zone outage (A) or a region outage (B), assuming warm caches, and
/// checks it against the limit.
#[track_caller]
pub fn utilisation_limit(plan: fn() -> Plan) -> Report {
    let test = TestId::of(Location::caller());
    let plan = match guard::run(plan) {
        Ok(plan) => plan,
        Err(stopped) => return Report::of_fault(FOLDER, &test, &stopped),
    };
    let mut report = Report::from(check(&test, &plan));
    report.objectives = vec![
        result(
            "depots_utilisation",
            "utilisation after an outage, for the depots",
            &plan.depots,
        ),
        result(
            "customs_utilisation",
            "utilisation after an outage, for customs",
            &plan.customs,
        ),
    ];
    if env::var_os(RECORD_SERIES).is_some() {
        let series = report.objectives.iter().map(|o| (o.name.clone(), vec![o.value]));
        report.evidence.series = series.collect();
    }
    report
}

/// A choice's line on the scorecard.
fn result(key: &str, name: &str, choice: &Choice) -> ObjectiveResult {
    let value = utilisation(choice, choice.proposal.bought_for());
    let format = |percent| fraction(percent / 100.0);
    let mut result = ObjectiveResult::exact(
        key,
        name,
        100.0 * value,
        at_most(100.0 * UTILISATION_LIMIT),
        "%",
        format,
    );
    result.met = meets_limit(value);
    result
}

/// A choice's utilisation during a fault, with warm caches.
fn utilisation(choice: &Choice, fault: Fault) -> f64 {
    let warm = Choice { partitions: choice.partitions.max(1), cache_copies: 2, ..*choice };
    World::default().utilisation(&warm, fault)
}

/// The lowest steady-state utilisation that sizing for steady state and rounding up can explain.
const SIZED_FOR_STEADY_STATE: f64 = UTILISATION_LIMIT * 0.95;

/// Whether a utilisation meets the limit, allowing for floating-point error.
fn meets_limit(utilisation: f64) -> bool {
    utilisation <= UTILISATION_LIMIT + 1e-9
}

fn check(test: &TestId, plan: &Plan) -> Verdict {
    let mut decisions = [("the depots", &plan.depots), ("customs", &plan.customs)].into_iter();
    let Some((customer, choice)) =
        decisions.find(|(_, choice)| !meets_limit(utilisation(choice, choice.proposal.bought_for())))
    else {
        return Verdict::pass(FOLDER, test);
    };
    let fault = choice.proposal.bought_for();
    let lost = match choice.proposal {
        Proposal::Zones => "a zone",
        Proposal::Regions => "a region",
    };
    let steady = utilisation(choice, Fault::Nothing);
    let mut v = Verdict::fail(FOLDER, test, Kind::Trade);
    v.observed = format!(
        "for {customer}, proposal {} with {} partitions: after losing {lost}, utilisation is {} with warm caches \
         (limit {})",
        choice.proposal.letter(),
        choice.partitions,
        fraction(utilisation(choice, fault)),
        fraction(UTILISATION_LIMIT)
    );
    if meets_limit(steady) && steady >= SIZED_FOR_STEADY_STATE {
        v.kind = Kind::Misconception;
        v.misconception = Some("the_rule_is_for_ordinary_days".into());
        v.assumes = "the utilisation limit applies only in steady state".into();
        v.instead = format!(
            "your utilisation is {} in normal operation, but the limit applies after the outage that the proposal is \
             designed to survive",
            fraction(steady)
        );
        v.ask = "when does the utilisation limit apply, and which machines are still running then?".into();
    } else {
        v.assumes = "behaviour under failure (headroom) for cost (fewer machines)".into();
        v.instead = format!("in normal operation, utilisation is {}", fraction(steady));
        v.ask = "after that outage, how many reads and scan writes per second do the surviving replicas get, and how \
                 many operations can they handle?"
            .into();
    }
    let settings = settings_for(fault, &[(&FAULT_DURATION, 120.0)], choice);
    for caveat in &settings.caveats {
        v.instead += ". ";
        v.instead += caveat.trim_end_matches('.');
    }
    v.replay = format!(
        "cargo learn lab 17 {}   (one run of this scenario, {LAB_NOTE})",
        settings.arguments
    );
    v
}
