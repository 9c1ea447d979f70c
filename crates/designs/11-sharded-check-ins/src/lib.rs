//! Design 11: two growing shards, and when to add a third.
//!
//! | Module | Contents |
//! |---|---|
//! | [`growth`] | Each shard's size over time, and the sharding scheme and alert that a learner chooses |
//! | [`system`] | The simulated site: requests, memory, and a disk behind each shard |
//! | [`predict`], [`calculate`], [`choose`], [`attack`] | The four steps of the exercise |
//! | [`trial`], `misconceptions`, `settings` | How the choose step measures an answer and explains a failure |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`], `sampling` | The numbers in the text, and the runs that its figures replay |
//! | `internal` | Private items for the tests |

pub mod attack;
pub mod calculate;
pub mod choose;
mod comparison;
pub mod facts;
pub mod growth;
#[doc(hidden)]
pub mod internal;
mod knobs;
pub mod lab;
mod misconceptions;
mod overview;
pub mod predict;
mod sampling;
mod settings;
pub mod system;
pub mod trial;

use design_kit::Design;

// Everything that learners import.
pub use attack::Attack;
pub use choose::Configuration;
pub use growth::{Choice, Key, Watch};
pub use judge::{Percent, at_least, at_most, percent};

/// The name of this design's folders.
pub const FOLDER: &str = "11-sharded-check-ins";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[facts::FREED],
    figure: |_, _| None,
};
