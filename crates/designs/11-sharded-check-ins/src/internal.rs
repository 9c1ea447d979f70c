//! Private items that the tests in `crates/designs/tests` need.

use crate::model::growth::{Choice, Service, Shard};
use design_kit::lab::LabSettings;

pub use crate::lab::sampling::sample;

/// The service for lab settings such as `first_half=50`.
pub fn service_with(settings: &str) -> Service {
    crate::lab::service_with(settings)
}

/// Adds a choice to a scenario's lab settings.
pub fn settings_for(scenario: &str, choice: Choice) -> LabSettings {
    crate::verdicts::trial::settings_for(scenario, choice)
}

/// The size of a shard's records in GB, without the holes that a migration leaves.
pub fn records(shard: &Shard) -> f64 {
    shard.stored()
}
