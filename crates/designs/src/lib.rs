//! Re-exports every design, each behind a cargo feature named after it. All are enabled by default.
//!
//! Each design is its own crate in a folder next to this one, built on [`design_kit`]. Exercises import it from here,
//! as in `designs::retry_storm`, and tools find it in [`DESIGNS`].

#[cfg(feature = "photo-store")]
pub use photo_store_design as photo_store;

#[cfg(feature = "fan-out-search")]
pub use fan_out_search_design as fan_out_search;

#[cfg(feature = "front-door")]
pub use front_door_design as front_door;

#[cfg(feature = "retry-storm")]
pub use retry_storm_design as retry_storm;

#[cfg(feature = "look-aside-cache")]
pub use look_aside_cache_design as look_aside_cache;

#[cfg(feature = "backlogged-pipeline")]
pub use backlogged_pipeline_design as backlogged_pipeline;

#[cfg(feature = "quorum-store")]
pub use quorum_store_design as quorum_store;

#[cfg(feature = "coast-to-coast-failover")]
pub use coast_to_coast_failover_design as coast_to_coast_failover;

#[cfg(feature = "lease-service")]
pub use lease_service_design as lease_service;

#[cfg(feature = "replicated-log")]
pub use replicated_log_design as replicated_log;

#[cfg(feature = "sharded-check-ins")]
pub use sharded_check_ins_design as sharded_check_ins;

#[cfg(feature = "payments")]
pub use payments_design as payments;

#[cfg(feature = "llm-serving")]
pub use llm_serving_design as llm_serving;

#[cfg(feature = "tenant-isolation")]
pub use tenant_isolation_design as tenant_isolation;

#[cfg(feature = "data-rollout")]
pub use data_rollout_design as data_rollout;

#[cfg(feature = "region-loss")]
pub use region_loss_design as region_loss;

#[cfg(feature = "capstone")]
pub use capstone_design as capstone;

#[cfg(feature = "fleet-repair")]
pub use fleet_repair_design as fleet_repair;

#[cfg(feature = "live-migration")]
pub use live_migration_design as live_migration;

pub use design_kit::{Design, lab, playback, replay, slices, units};
use design_schema::manifest::Manifest;

mod recorders;
#[doc(hidden)]
pub use recorders::{RECORDERS, SAMPLERS};

/// The enabled designs, in order of number.
pub static DESIGNS: &[&Design] = &[
    #[cfg(feature = "photo-store")]
    &photo_store::DESIGN,
    #[cfg(feature = "fan-out-search")]
    &fan_out_search::DESIGN,
    #[cfg(feature = "front-door")]
    &front_door::DESIGN,
    #[cfg(feature = "retry-storm")]
    &retry_storm::DESIGN,
    #[cfg(feature = "look-aside-cache")]
    &look_aside_cache::DESIGN,
    #[cfg(feature = "backlogged-pipeline")]
    &backlogged_pipeline::DESIGN,
    #[cfg(feature = "quorum-store")]
    &quorum_store::DESIGN,
    #[cfg(feature = "coast-to-coast-failover")]
    &coast_to_coast_failover::DESIGN,
    #[cfg(feature = "lease-service")]
    &lease_service::DESIGN,
    #[cfg(feature = "replicated-log")]
    &replicated_log::DESIGN,
    #[cfg(feature = "sharded-check-ins")]
    &sharded_check_ins::DESIGN,
    #[cfg(feature = "payments")]
    &payments::DESIGN,
    #[cfg(feature = "llm-serving")]
    &llm_serving::DESIGN,
    #[cfg(feature = "tenant-isolation")]
    &tenant_isolation::DESIGN,
    #[cfg(feature = "data-rollout")]
    &data_rollout::DESIGN,
    #[cfg(feature = "region-loss")]
    &region_loss::DESIGN,
    #[cfg(feature = "capstone")]
    &capstone::DESIGN,
    #[cfg(feature = "fleet-repair")]
    &fleet_repair::DESIGN,
    #[cfg(feature = "live-migration")]
    &live_migration::DESIGN,
];

/// Finds an enabled design by its number (`"02"`, `"2"`), slug (`"fan-out-search"`) or folder (`"02-fan-out-search"`).
pub fn find(name: &str) -> Option<(&'static Design, Manifest)> {
    DESIGNS.iter().find_map(|design| {
        let manifest = design.manifest().ok()?;
        let is_its_number = name.parse::<u32>().is_ok_and(|number| number == manifest.number);
        (is_its_number || name == manifest.slug || name == manifest.folder()).then_some((*design, manifest))
    })
}
