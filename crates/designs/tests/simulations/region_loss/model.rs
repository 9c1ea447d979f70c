//! The model's defaults, its traffic and its control plane.

use designs::region_loss::internal::{for_seed, system_with};
use designs::region_loss::plane::Service::Names;
use designs::region_loss::plane::{Plane, SERVICES};
use designs::region_loss::system::System;

#[test]
fn the_defaults_match_the_brief() {
    assert_eq!(system_with(""), System::default());
}

#[test]
fn extra_traffic_varies_by_seed_only_if_it_has_a_spread() {
    let fixed = System { growth: 0.2, surge: 0.2, ..System::default() };
    assert_eq!(for_seed(&fixed, 1), fixed);
    let varied = System { spread: 0.25, ..fixed };
    assert_ne!(for_seed(&varied, 1).growth, for_seed(&varied, 2).growth);
    assert!((0..100).all(|seed| (0.15..=0.25).contains(&for_seed(&varied, seed).surge)));
}

#[test]
fn only_a_long_dns_outage_triggers_the_cycle_and_a_break_glass_key_breaks_it() {
    for (stops, minutes) in SERVICES
        .into_iter()
        .flat_map(|s| (0..=60).map(move |minutes| (s, minutes)))
    {
        let recovers = |break_glass_key| {
            SERVICES
                .iter()
                .all(|s| Plane { stops, minutes, break_glass_key }.recovers_at(*s).is_some())
        };
        assert_eq!(
            (recovers(false), recovers(true)),
            (stops != Names || minutes < 20, true),
            "{stops:?} {minutes}"
        );
    }
}

#[test]
fn services_restart_in_dependency_order() {
    let plane = Plane { minutes: 12, ..Plane::HEALTHY };
    assert_eq!(SERVICES.map(|s| plane.recovers_at(s).unwrap()), [15, 18, 21, 0, 0, 21]);
}
