//! Design 12: a shop that records orders in its own database and charges cards through a payment provider.
//!
//! | Module | Contents |
//! |---|---|
//! | [`system`] | The simulated shoppers, checkout service, worker and provider |
//! | [`policy`], [`rules`] | The worker's policy trait and the built-in policies |
//! | [`predict`], [`calculate`], [`operate`], [`attack`] | The four steps of the exercise |
//! | [`trial`], `invariants`, `misconceptions`, `trial::example` | How the operate step measures an answer and explains a failure |
//! | [`lab`], `knobs`, `overview`, `comparison` | The lab. Replays use the same comparison. |
//! | [`facts`] | The worksheet's answers, and the published numbers that the ledger recomputes |
//! | `internal` | Private items for the tests |

pub mod attack;
pub mod calculate;
mod comparison;
mod duration;
pub mod facts;
#[doc(hidden)]
pub mod internal;
mod invariants;
mod knobs;
pub mod lab;
mod misconceptions;
pub mod operate;
mod overview;
pub mod policy;
pub mod predict;
pub mod rules;
pub mod system;
pub mod trial;

use design_kit::Design;

// Everything that learners import.
pub use attack::{Attack, NetworkFault};
pub use design_kit::units::mins;
pub use judge::{Percent, at_least, at_most, percent};
pub use policy::{Action, Answer, Payment, Policy, SearchResult, hours};
pub use sim::{Time, secs};

/// The name of this design's folders.
pub const FOLDER: &str = "12-payments";

/// This design's entry in the registry.
pub static DESIGN: Design = Design {
    manifest_toml: include_str!("../design.toml"),
    lab: &lab::LAB,
    facts: facts::answers,
    answers: facts::answers,
    experiments: &[facts::THROUGHPUT, facts::TRANSACTION_WRITES],
    figure: |_, _| None,
};
