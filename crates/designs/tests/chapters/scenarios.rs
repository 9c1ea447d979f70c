//! Released scenario keys keep working in `cargo learn lab NN --scenario KEY`.

/// Each design's number, and the keys of its scenarios in release 0.3.0.
#[rustfmt::skip]
const RELEASED: &[(&str, &str)] = &[
    ("01", "an-ordinary-hour the-cache-misses-more a-machine-is-gone both-at-once twice-the-images"),
    ("02", "an-ordinary-day one-machine-slow one-machine-off every-leaf-slow"),
    ("03", "an-ordinary-day one-answers-with-errors one-is-slow one-is-silent counts-come-late"),
    ("04", "a-stall-of-ten-seconds a-stall-of-one-second half-the-capacity one-try-in-five-fails one-shard-is-dead"),
    ("05", "an-ordinary-day three-nodes-emptied four-nodes-emptied all-nodes-emptied the-database-away"),
    ("06", "an-ordinary-day half-an-hour-without-workers notices-of-use-for-an-hour more-than-they-can-send who-gets-nothing-asks-again"),
    ("07", "an-ordinary-day a-zone-is-lost a-lost-zone-comes-back writes-miss-a-zone the-zones-are-regions"),
    ("08", "a-cut-of-43-seconds a-cut-of-five-minutes the-link-comes-and-goes the-east-only-hears the-east's-databases-are-lost"),
    ("09", "pauses-of-all-lengths paused-for-40-seconds cut-off-for-40-seconds the-holder-dies no-lock-service-for-30-seconds"),
    ("10", "a-follower-hangs both-followers-crash the-last-one-burns all-lose-power the-producer-restarts"),
    ("11", "the-first-half-grows-faster both-halves-grow-alike one-large-customer eight-times-the-growth"),
    ("15", "a-good-change it-breaks-machines-after-hours it-crashes-machines-at-once one-region-fails its-rows-are-read-late"),
    ("16", "two-thirds-busy less-than-half-busy a-shared-service-stops busier-and-a-longer-stop"),
    ("17", "all-is-well a-zone-is-down a-region-is-down the-regions-are-cut-off the-caches-are-empty"),
];

#[test]
fn every_released_key_still_selects_one_scenario() {
    for (number, keys) in RELEASED {
        let (design, _) = designs::find(number).expect("a released design");
        for key in keys.split(' ') {
            let scenarios = design.lab.overview().scenarios.iter();
            let matching = scenarios.filter(|s| s.key() == key || s.former_key == Some(key));
            assert_eq!(matching.count(), 1, "design {number}, scenario {key}");
        }
    }
}
