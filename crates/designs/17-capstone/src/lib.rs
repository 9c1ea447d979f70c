//! Design 17, the capstone: one brief for a parcel-tracking service, and two complete proposals.
//!
//! | Module | Contents |
//! |---|---|
//! | [`prices`] | The price list, with dates |
//! | [`sizing`] | Each proposal's components, monthly bill and utilisation, and the faults |
//! | [`system`] | The simulation of one partition of either proposal |
//! | [`predict`], [`calculate`], [`choose`], [`attack`] | The four steps of the exercise |
//! | [`rule`] | The utilisation limit, which is calculated rather than simulated |
//! | [`trial`], `misconceptions`, `settings` | How the choose step measures an answer and explains a failure |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`], [`figure`] | The numbers and figures in the text |
//! | `migrate` | The fault names in older lab links |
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
mod migrate;
mod misconceptions;
mod overview;
pub mod predict;
pub mod prices;
pub mod rule;
mod settings;
pub mod sizing;
pub mod system;
pub mod trial;

use design_kit::Design;

// Everything that learners import.
pub use attack::{Card, Cards};
pub use calculate::{Month, Prices};
pub use choose::Plan;
pub use design_kit::units;
pub use judge::{Percent, at_least, at_most, percent};
pub use sim::{Time, ms, secs};
pub use sizing::{Choice, Fault, Proposal};
pub use units::{Bytes, Dollars, bytes, dollars, gb, kb, tb};

/// The name of this design's folders.
pub const FOLDER: &str = "17-capstone";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::all,
    answers: facts::answers,
    experiments: &[],
    figure: figure::figure,
};
