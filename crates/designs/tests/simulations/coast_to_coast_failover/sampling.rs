//! Checks that the samples show the same run as the lab measures, and the story that the essay tells about it.

use crate::grids::pairs;
use crate::samples::{sampled, story, values_at};
use design_kit::lab::facts_of;
use designs::coast_to_coast_failover::internal::sample;
use designs::coast_to_coast_failover::lab::LAB;

#[test]
fn the_totals_agree_with_an_unrecorded_run() {
    for (settings, events) in [
        ("", &["start", "cut", "promoted", "demoted"][..]),
        ("freeze_after=8", &["start", "cut", "frozen", "promoted", "demoted"]),
        ("promote_after=0", &["start", "cut", "caught_up"]),
        ("cut=0 away=600", &["start", "destroyed", "promoted"]),
    ] {
        let samples = sampled(&LAB, sample, settings, 56.0).unwrap();
        let facts = facts_of(&LAB, &pairs(settings));
        let measured = [
            facts["stranded_chosen"].value,
            (500.0 * facts["down_chosen"].value).round(),
        ];
        assert_eq!(
            values_at(&samples, 56.0, ["stranded", "failed"]),
            measured,
            "{settings:?}"
        );
        assert_eq!(story(&samples), events, "{settings:?}");
    }
}

#[test]
fn both_coasts_acknowledge_writes_in_split_brain_unless_the_east_freezes() {
    for (settings, east_acknowledges) in [("", true), ("freeze_after=8", false)] {
        let samples = sampled(&LAB, sample, settings, 45.0).unwrap();
        let [east, west] = values_at(&samples, 45.0, ["east_acks", "west_acks"]);
        assert_eq!((east > 0.0, west > 0.0), (east_acknowledges, true), "{settings:?}");
        let [unreplicated, stranded] = values_at(&samples, 19.0, ["unreplicated", "stranded"]);
        assert!(unreplicated > 3_000.0 && stranded == 0.0, "{settings:?}");
    }
}

#[test]
fn the_easts_writes_fail_in_exactly_the_frames_that_show_why() {
    for settings in ["freeze_after=8", "freeze_after=9", "cut=0 away=600"] {
        let series = sampled(&LAB, sample, settings, 56.0).unwrap().series;
        let mut frames = series["east_unavailable"].iter().zip(&series["east_failing"]);
        assert!(
            frames.all(|(unavailable, failing)| *unavailable == 1.0 || *failing < 10.0),
            "{settings}"
        );
        let mut frames = series["east_unavailable"].iter().zip(&series["east_acks"]);
        assert!(
            frames.all(|(unavailable, acks)| unavailable * acks == 0.0),
            "{settings}"
        );
    }
}

#[test]
fn runs_that_the_samples_would_misrepresent_are_refused() {
    for (settings, advice) in [
        ("cut=5", "record less"),
        ("crash=5", "one two-way partition"),
        ("flaps=3", "one two-way partition"),
        ("cut=0 away=60", "permanent loss"),
    ] {
        let error = sampled(&LAB, sample, settings, 56.0).unwrap_err();
        assert!(error.contains(advice), "{settings}: {error}");
    }
}
