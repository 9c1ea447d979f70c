//! The retired items of [`crate::choose`], which re-exports them.

use super::claims::{self, CLAIM_RUNS, Claim};
use crate::FOLDER;
use crate::choose::{Configuration, Scenario, Settings};
use design_kit::claim::ReplayTests;
use judge::claim::Judged;
use judge::verdict::TestId;
use std::panic::Location;

pub use crate::choose::{
    chat_in_a_long_partition as chat_in_a_long_cut, chat_in_a_short_partition as chat_in_a_short_cut,
    ledger_in_a_long_partition as ledger_in_a_long_cut, ledger_in_a_very_long_partition as ledger_in_a_very_long_cut,
};

/// The answer to this step up to release 0.5, which included a claim.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// Settings for the ledger.
    pub ledger: Settings,
    /// Settings for the chat.
    pub chat: Settings,
    /// The reasoning behind the chat's settings.
    pub claim: Claim,
}

impl From<Plan> for Configuration {
    fn from(Plan { ledger, chat, .. }: Plan) -> Configuration {
        Configuration { ledger, chat }
    }
}

/// The name of [`Scenario`] in earlier releases.
#[doc(hidden)]
pub type Trying = Scenario;

/// The exercise tests that replay a claim's scenarios. None covers a plain 43 s partition.
pub(crate) const REPLAY_TESTS: &ReplayTests = &[
    (claims::LONG_PARTITION, "the_chat_limits_stranded_writes"),
    (claims::LOSS, "the_chat_recovers_from_a_database_loss"),
];

/// Checks a three-part claim from release 0.5 or earlier.
#[doc(hidden)]
#[track_caller]
pub fn claim_of(plan: fn() -> Plan) -> Judged {
    Judged::by(FOLDER, CLAIM_RUNS, TestId::of(Location::caller()), move || {
        let Plan { chat, claim, .. } = plan();
        // The chat's main objective is the number of writes stranded by a long partition.
        claims::check(
            &claim,
            &|| Box::new(chat),
            claims::LONG_PARTITION,
            |o| o.stranded_each(),
            REPLAY_TESTS,
        )
    })
}
