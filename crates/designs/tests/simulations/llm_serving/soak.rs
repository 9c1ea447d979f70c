//! The soak test's incidents and replays.

use design_kit::experiment::pool_runs;
use designs::llm_serving::internal::{Capacity, INCIDENTS, Incident, setup_from_knobs};
use designs::llm_serving::lab::LAB;
use designs::llm_serving::operate::soak_test;
use designs::llm_serving::rules::Routing;
use designs::llm_serving::setup::Setup;
use designs::llm_serving::soak;
use designs::llm_serving::system::simulate;
use judge::{at_least, at_most, percent};
use sim::secs;

#[test]
fn the_lab_settings_describe_the_same_fleet() {
    for (incident, _) in INCIDENTS {
        let Some(settings) = incident.knobs() else {
            assert!(matches!(incident, Incident::Crash(6 | 7)), "{incident:?}");
            continue;
        };
        let in_lab = setup_from_knobs(&LAB.knobs.parse(&settings));
        assert_eq!(Setup { window: secs(120), ..in_lab }, incident.setup());
    }
}

#[test]
fn the_reference_policy_confirms_which_incidents_are_overloads() {
    for (incident, capacity) in INCIDENTS {
        let totals = pool_runs(4, |seed| simulate(&incident.setup(), Routing::WITH_QUEUE_LIMIT, seed));
        let on_time = totals.outcomes.on_time_share();
        assert_eq!(on_time > 0.96, capacity == Capacity::Enough, "{incident:?}: {on_time}");
    }
}

#[test]
fn a_soak_replay_shows_the_kind_of_incident_that_missed_its_objective() {
    let trial = || soak_test().run(|| Box::new(Routing::LEAST_CONNECTIONS));
    let shown = |trial: soak::Trial| {
        let replay = trial.replay(1);
        let named = INCIDENTS
            .iter()
            .find(|(incident, _)| replay.summary.contains(&incident.describe()));
        (named.expect("the replay names its incident").1, replay.sides[1].clone())
    };
    // Least connections misses both objectives, so the one that the test requires decides.
    assert_eq!(
        shown(trial().on_time_within_capacity(at_least(percent(90)))),
        (Capacity::Enough, "least connections".into())
    );
    assert_eq!(
        shown(trial().overload_shortfall(at_most(12.0))),
        (Capacity::Overloaded, "the reference policy".into())
    );
}
