//! Every design behaves as its chapter says.

mod arrows;
mod briefs;
mod capstone;
mod claims;
mod coast_to_coast_failover;
mod data_rollout;
mod fan_out_search;
mod figures;
mod front_door;
mod knobs;
mod look_aside_cache;
mod manifests;
mod maps;
mod overviews;
mod photo_store;
mod playback;
mod quorum_store;
mod retry_storm;
mod scenarios;

/// What the brief of a design gives, by key.
fn givens(design: &designs::Design) -> impl Fn(&str) -> f64 {
    let all = design.manifest().unwrap().given;
    move |key| {
        let found = all.iter().find(|g| g.key == key);
        found.unwrap_or_else(|| panic!("no given {key}")).value
    }
}
