//! Step `choose`: settings for three services, and the claim about one of them.

use crate::claims::{self, Claim};
use crate::rules::{NeverHedge, Settings};
use crate::system::Cell;
use crate::trial::{Candidate, Measured, PAGE_TIMEOUT, Setup, knobs_for};
use crate::{FOLDER, lab, misconceptions};
use design_kit::claim::with_lab_settings;
use design_kit::experiment::{Chosen, ScenarioSpec};
use judge::claim::{Judged, Miss, Preference};
use judge::verdict::TestId;
use sim::{Time, ms, secs};
use std::panic::Location;

/// A learner's answer: settings for three services, and a claim.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// Settings for web search.
    pub web_search: Settings,
    /// Settings for suggestions (autocomplete).
    pub suggestions: Settings,
    /// Settings for the archive, whose two replicas read from the same disks.
    pub archive: Settings,
    /// The reasoning behind the settings for web search.
    pub claim: Claim,
}

/// A service in a scenario, ready for a learner's settings.
pub type Scenario = design_kit::trial::Scenario<Plan, Measured>;

/// The name of [`Scenario`] in earlier releases.
#[doc(hidden)]
pub type Trying = Scenario;

/// Builds a scenario from lab settings. `phases` are end times in ms, and `select` picks the service's settings.
fn scenario(
    key: &'static str,
    description: &'static str,
    knobs: &'static str,
    phases: &[u64],
    select: fn(Plan) -> Candidate,
) -> Scenario {
    let cell = Cell { deadline: MAX_DEADLINE, ..lab::cell_with(knobs, phases) };
    let spec = ScenarioSpec { key, description, knobs, system: Setup { cell, chosen: None } };
    Scenario { spec, misconceptions: misconceptions::CHOOSE, select }
}

pub(crate) fn candidate(settings: Settings, reused: bool) -> Candidate {
    (settings.policy(), Some(Chosen { settings, reused }))
}

/// The longest that any user waits for a search.
const MAX_DEADLINE: Time = secs(10);

/// Web search (the cell in the brief) in steady state.
pub fn web_search() -> Scenario {
    scenario("web search", "for web search", "", &[500, 5_500], |plan| {
        candidate(plan.web_search, false)
    })
}

/// Web search while every leaf runs 5× slower.
pub fn web_search_in_a_storm() -> Scenario {
    let (description, phases) = ("for web search during a storm", [500, 2_500, 5_500]);
    scenario("web search storm", description, "storm_factor=5", &phases, |plan| {
        candidate(plan.web_search, false)
    })
}

/// Suggestions: 20 leaves, 120 queries/s and spare capacity. The page waits only 26 ms.
pub fn suggestions() -> Scenario {
    let knobs = "leaves=20 queries_per_second=120";
    scenario("suggestions", "for suggestions", knobs, &[500, 10_500], |plan| {
        let deadline = plan.suggestions.deadline.min(PAGE_TIMEOUT);
        candidate(
            Settings { deadline, ..plan.suggestions },
            plan.suggestions == plan.web_search,
        )
    })
}

/// The archive: like web search, but the replicas share disks, so 90% of requests take the same time on either replica.
pub fn archive() -> Scenario {
    scenario("archive", "for the archive", "shared_cause=90", &[500, 5_500], |plan| {
        candidate(plan.archive, false)
    })
}

#[cfg(test)]
pub(crate) fn all_scenarios() -> Vec<Scenario> {
    vec![web_search(), web_search_in_a_storm(), suggestions(), archive()]
}

/// The p99 latency SLO of web search, which decides whether hedging is worthwhile.
const P99_SLO: Time = ms(90);

/// Checks the claim about the settings for web search.
#[track_caller]
pub fn claim_of(plan: fn() -> Plan) -> Judged {
    Judged::by(FOLDER, claims::CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let Plan { web_search, claim, .. } = plan();
        let yours = move || web_search.policy();
        let annotate = |cell: &Cell, miss: Miss| {
            let mut settings = knobs_for(&web_search);
            let arguments = format!("{} {} {}", settings.arguments, claims::lab_settings(cell), miss.knobs);
            settings.arguments = arguments.split_whitespace().collect::<Vec<_>>().join(" ");
            with_lab_settings(miss, settings)
        };
        let deadline = web_search.deadline.clamp(ms(1), MAX_DEADLINE);
        claims::check_expectations(&claim, deadline, &yours, &annotate)?;
        let cell = Cell { deadline, ..Cell::default() };
        claims::binding(&claim, &yours, cell.clone(), |t| t.users.quantile(0.99), &annotate)?;
        claims::reversal(&claim, &cell, |cell| {
            let hedging = claims::run(&cell, &yours).users.quantile(0.99) <= P99_SLO;
            let waiting = claims::run(&cell, &|| Box::new(NeverHedge)).users.quantile(0.99) <= P99_SLO;
            // Prefer the cheaper choice, unless only hedging meets the SLO.
            match (hedging, waiting) {
                (true, false) => Preference::new("hedging", "the SLO is met only with hedging"),
                (_, true) => Preference::new("no hedging", "it meets the SLO and is cheaper"),
                (false, false) => {
                    Preference::new("no hedging", "neither option meets the SLO, so the cheaper one wins")
                }
            }
        })
        .map_err(|miss| annotate(&cell, miss))
    })
    .lab_shows("using your settings")
}
