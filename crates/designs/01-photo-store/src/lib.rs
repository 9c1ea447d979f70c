//! Design 01: a photo store behind an edge cache, using either files on appliances or needles in large volumes.
//!
//! | Module | Contents |
//! |---|---|
//! | [`sizing`] | Configurations, their prices, and the disks required for each resource |
//! | [`system`] | The simulated pod: reads, machines, disks and faults |
//! | [`predict`], [`calculate`], [`choose`], [`attack`] | The four steps of the exercise |
//! | [`trial`], `misconceptions`, `settings` | How the choose step measures an answer and explains a failure |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`], [`figure`], `sampling`, `search` | The numbers and figures in the text |
//! | `internal` | Private items for the tests |

pub mod attack;
pub mod calculate;
pub mod choose;
mod comparison;
pub mod facts;
pub mod figure;
#[doc(hidden)]
pub mod internal;
mod knobs;
pub mod lab;
mod misconceptions;
mod overview;
pub mod predict;
mod sampling;
mod search;
mod settings;
pub mod sizing;
pub mod system;
pub mod trial;

use design_kit::Design;

// Everything that learners import.
pub use attack::Attack;
pub use calculate::{Load, Store};
pub use choose::Configuration;
pub use design_kit::units;
pub use judge::{Percent, at_least, at_most, percent};
pub use sim::{Time, ms, secs};
pub use sizing::{Choice, Layout, Needs, Resource};
pub use units::{Bytes, Dollars, bytes, dollars, gb, kb, tb};

/// The name of this design's folders.
pub const FOLDER: &str = "01-photo-store";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: figure::figure,
};
