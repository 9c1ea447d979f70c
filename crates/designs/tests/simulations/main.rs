//! Each design's own tests, which reach private items through its `internal` module.
//!
//! They are here because this package is not optimised. As unit tests, they would compile the design a second time.

// With only some designs enabled, some of these three modules' functions are unused.
#[cfg_attr(not(feature = "default"), allow(dead_code))]
mod grids;
#[cfg_attr(not(feature = "default"), allow(dead_code))]
mod reports;
#[cfg_attr(not(feature = "default"), allow(dead_code))]
mod samples;

#[cfg(feature = "backlogged-pipeline")]
mod backlogged_pipeline;

#[cfg(feature = "capstone")]
mod capstone;

#[cfg(feature = "coast-to-coast-failover")]
mod coast_to_coast_failover;

#[cfg(feature = "data-rollout")]
mod data_rollout;

#[cfg(feature = "fan-out-search")]
mod fan_out_search;

#[cfg(feature = "front-door")]
mod front_door;

#[cfg(feature = "lease-service")]
mod lease_service;

#[cfg(feature = "llm-serving")]
mod llm_serving;

#[cfg(feature = "look-aside-cache")]
mod look_aside_cache;

#[cfg(feature = "payments")]
mod payments;

#[cfg(feature = "photo-store")]
mod photo_store;

#[cfg(feature = "quorum-store")]
mod quorum_store;

#[cfg(feature = "region-loss")]
mod region_loss;

#[cfg(feature = "replicated-log")]
mod replicated_log;

#[cfg(feature = "retry-storm")]
mod retry_storm;

#[cfg(feature = "sharded-check-ins")]
mod sharded_check_ins;

#[cfg(feature = "tenant-isolation")]
mod tenant_isolation;

#[cfg(feature = "fleet-repair")]
mod fleet_repair;

#[cfg(feature = "live-migration")]
mod live_migration;
