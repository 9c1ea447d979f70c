//! How the example and the animation for a failure are recorded and chosen.

use design_kit::comparison::Side;
use design_kit::replay::with_animation;
use design_kit::testing::assert_recording_changes_nothing;
use designs::lease_service::internal::{Entry, History, Pair, incident_with_skips, replay, typical_downtime};
use designs::lease_service::operate::{an_election, delayed_messages};
use designs::lease_service::policy::{Fence, Rule};
use designs::lease_service::system::{System, SystemRun};
use sim::{Time, secs};

#[test]
fn recording_changes_no_measurement() {
    for scenario in [delayed_messages(), an_election()] {
        assert_recording_changes_nothing::<Entry, _, _>(scenario, &|| Rule::new(secs(4), Fence::Writes).boxed());
    }
}

#[test]
fn downtime_is_illustrated_by_an_incident_in_which_the_policy_held_up_the_holder() {
    let chosen = |skipped: &[u64]| {
        let mut history = History::default();
        for &skipped in skipped {
            history.read(Time::ZERO, &Entry::Ended(Box::new(incident_with_skips(skipped))));
        }
        typical_downtime(&history.cases(|_| true), &System::default()).map(|case| case.number)
    };
    assert_eq!(chosen(&[0, 0, 0, 600, 20, 40, 0]), Some(6));
    assert_eq!(chosen(&[0, 0]), None);
}

#[test]
fn the_animation_shows_one_race_that_only_the_unsafe_policy_loses() {
    let system = System { incidents: 200, ..System::default() };
    let side = |fence| Side { name: "policy", run: SystemRun::new(&system, &|| Rule::new(secs(10), fence).boxed(), 1) };
    for fences in [
        [Fence::ReadsAndWrites, Fence::None],
        [Fence::None, Fence::ReadsAndWrites],
    ] {
        let watched = with_animation(|| replay(|| Pair::new(fences.map(side)))).watched;
        assert_eq!(watched.len(), 2);
        for (clip, fence) in watched.iter().zip(fences) {
            assert!(clip.until - clip.from < 30.0 && clip.each == 1);
            let mut store = clip
                .changes
                .iter()
                .filter(|change| clip.places[change.1].kind == "store");
            assert_eq!(store.any(|change| change.2.busy > 0), fence == Fence::None);
        }
    }
}
