//! Step `choose`: settings for three services.

use crate::lab;
use crate::model::rules::Settings;
use crate::model::system::Cell;
use crate::verdicts::misconceptions;
use crate::verdicts::settings::{SETTINGS, candidate};
use crate::verdicts::trial::{Candidate, Measured, P99_LATENCY, PAGE_TIMEOUT, Setup};
use design_kit::experiment::ScenarioSpec;
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};
use sim::{Time, secs};

/// A learner's answer: settings for three services.
#[derive(Clone, Debug, PartialEq)]
pub struct Configuration {
    /// Settings for web search.
    pub web_search: Settings,
    /// Settings for suggestions (autocomplete).
    pub suggestions: Settings,
    /// Settings for the archive, whose two replicas read from the same disks.
    pub archive: Settings,
}

/// A service in a scenario, ready for a learner's settings.
pub type Scenario = ChoiceScenario<Configuration, Measured>;

/// Builds a scenario from lab settings. `phases` are end times in ms, and `select` picks the service's settings.
fn scenario(
    key: &'static str,
    description: &'static str,
    knobs: &'static str,
    phases: &[u64],
    select: fn(Configuration) -> Candidate,
) -> Scenario {
    let cell = Cell { deadline: MAX_DEADLINE, ..lab::cell_with(knobs, phases) };
    let spec = ScenarioSpec { key, description, knobs, system: Setup { cell, chosen: None } };
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

/// The longest that any user waits for a search.
pub(crate) const MAX_DEADLINE: Time = secs(10);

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
    let mut suggestions = scenario("suggestions", "for suggestions", knobs, &[500, 10_500], |plan| {
        candidate(plan.suggestions, plan.suggestions == plan.web_search)
    });
    suggestions.scenario.spec.system.cell.deadline = PAGE_TIMEOUT;
    suggestions
}

/// The archive: like web search, but the replicas share disks, so 90% of requests take the same time on either replica.
pub fn archive() -> Scenario {
    scenario("archive", "for the archive", "shared_cause=90", &[500, 5_500], |plan| {
        candidate(plan.archive, [plan.web_search, plan.suggestions] == [plan.archive; 2])
    })
}

/// Measures the claim: the p99 latency of web search when 5% of requests take the same time on either replica.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    let description = "for web search with partly correlated replicas";
    scenario("correlated", description, "shared_cause=5", &[500, 5_500], |plan| {
        candidate(plan.web_search, false)
    })
    .run(answer)
    .measure(&P99_LATENCY)
}
