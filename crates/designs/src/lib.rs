//! Re-exports every design, each behind a cargo feature named after it. All are enabled by default.
//!
//! Each design is its own crate in a folder next to this one, built on [`design_kit`]. Exercises import it from here,
//! as in `designs::retry_storm`, and tools find it in [`DESIGNS`].

#![allow(dead_code, unused_imports, unused_macros)] // Until every design has moved to its own crate.

/// Declares what every design has where every design has it: its folder, its entry for the registry, and its first step.
macro_rules! design {
    ($folder:literal, experiments: $experiments:expr) => {
        design!($folder, experiments: $experiments, figure: |_, _| None);
    };
    ($folder:literal, experiments: $experiments:expr, figure: $figure:expr) => {
        /// The folder of this design.
        pub const FOLDER: &str = $folder;

        /// This design in the registry.
        pub static DESIGN: crate::Design = crate::Design {
            manifest_toml: include_str!(concat!("../../", $folder, "/design.toml")),
            lab: &lab::LAB,
            facts: facts::all,
            answers: facts::answers,
            experiments: $experiments,
            figure: $figure,
        };

        /// Step `predict`: the worksheet, held against the simulator.
        pub mod predict {
            use judge::verdict::Verdict;

            /// Reads and judges the worksheet at a path: the first commit where there is one, the answer otherwise.
            #[track_caller]
            pub fn worksheet(path: &str) -> Verdict {
                super::DESIGN.judge_worksheet(path)
            }
        }
    };
}

mod beside;
mod claimed;
mod formulas;
pub mod judged;
pub mod lab;
pub mod playback;
pub mod replay;
mod run;
pub(crate) use design_schema::manifest;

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

#[cfg(feature = "data-rollout")]
pub use data_rollout_design as data_rollout;

#[cfg(feature = "region-loss")]
pub use region_loss_design as region_loss;

#[cfg(feature = "capstone")]
pub use capstone_design as capstone;

pub use design_kit::{Design, slices, units};
use design_schema::manifest::Manifest;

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
    #[cfg(feature = "data-rollout")]
    &data_rollout::DESIGN,
    #[cfg(feature = "region-loss")]
    &region_loss::DESIGN,
    #[cfg(feature = "capstone")]
    &capstone::DESIGN,
];

/// Finds an enabled design by its number (`"02"`, `"2"`), slug (`"fan-out-search"`) or folder (`"02-fan-out-search"`).
pub fn find(name: &str) -> Option<(&'static Design, Manifest)> {
    DESIGNS.iter().find_map(|design| {
        let manifest = design.manifest().ok()?;
        let is_its_number = name.parse::<u32>().is_ok_and(|number| number == manifest.number);
        (is_its_number || name == manifest.slug || name == manifest.folder()).then_some((*design, manifest))
    })
}
