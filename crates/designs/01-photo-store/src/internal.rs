//! Private items that the tests in `crates/designs/tests` need.

use crate::lab;
use crate::lab::knobs::KNOBS;
use crate::model::sizing::{Layout, World};
use crate::model::system::Pod;
use crate::verdicts::attack::{self, Attack, Outcome};
use design_kit::attack::AttackOutcome;
use design_kit::replay::Replay;
use judge::replay::Lab;

pub use crate::lab::sampling::sample;

/// The pod that the lab starts with.
pub fn default_pod(layout: Layout) -> Pod {
    lab::pod(&KNOBS.defaults(), layout)
}

/// Checks that an attack is within the allowed ranges.
pub fn validate_attack(attack: &Attack) -> Result<(), String> {
    Outcome::validate(attack)
}

/// The workload under an attack.
pub fn attack_world(attack: &Attack) -> World {
    attack::world(attack)
}

/// The lab settings that reproduce an attack.
pub fn attack_lab_settings(attack: &Attack) -> Lab {
    attack::lab_settings(attack)
}

/// The replay of one run of an attack.
pub fn attack_replay(attack: &Attack, seed: u64) -> Replay {
    attack::replay(attack, seed)
}
