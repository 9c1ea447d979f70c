//! Checks that the samples show the same run as the lab measures, and the story that the essay tells about it.

use crate::grids::pairs;
use crate::samples::{sampled, story, values_at};
use design_kit::lab::facts_of;
use designs::region_loss::internal::sample;
use designs::region_loss::lab::LAB;

#[test]
fn the_users_who_fail_add_up_to_the_labs_service_minutes() {
    for settings in ["rule=wait", "rule=at-once", "rule=by-room"] {
        let samples = sampled(&LAB, sample, settings, 120.0).unwrap();
        let ends = samples.times.iter().skip(1).chain([&120.0]);
        let frames = samples.times.iter().zip(ends).zip(&samples.series["failing"]);
        let lost: f64 = frames
            .map(|((from, until), percent)| (until - from) * percent / 100.0)
            .sum();
        let measured = facts_of(&LAB, &pairs(settings))["lost_chosen"].value;
        // Each frame is rounded to a whole percentage, which can add up to 0.6 min.
        assert!((lost - measured).abs() < 0.6, "{settings}: {lost} and {measured}");
    }
}

#[test]
fn cache_misses_come_first_and_retries_outlast_them() {
    let samples = sampled(&LAB, sample, "rule=at-once", 120.0).unwrap();
    assert_eq!(story(&samples), ["lost", "decided", "timing_out", "warm", "launched"]);
    let layers = |time| values_at(&samples, time, ["own_load", "moved_load", "miss_load", "retry_load"]);
    assert_eq!(layers(5.0), [66.0, 33.0, 33.0, 0.0]);
    let [own, moved, misses, retries] = layers(60.0);
    assert!(
        misses == 0.0 && (retries - 2.0 * (own + moved)).abs() <= 2.0,
        "{retries}"
    );
    let [wait, timeout] = values_at(&samples, samples.time_of("timing_out").unwrap(), ["wait", "timeout"]);
    assert!(wait > timeout && wait < timeout + 0.5, "{wait}");
}

#[test]
fn runs_that_the_samples_would_misrepresent_are_refused() {
    for (settings, until, advice) in [("sheds=yes", 120.0, "remove sheds"), ("", 121.0, "record less")] {
        assert!(sampled(&LAB, sample, settings, until).unwrap_err().contains(advice));
    }
}
