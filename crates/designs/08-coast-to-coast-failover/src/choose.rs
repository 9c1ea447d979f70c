//! Step `choose`: settings for two services with opposite priorities, and a claim about one of them.

use crate::claims::{self, CLAIM_RUNS, Claim};
use crate::trial::{Candidate, Measured, scenario_spec};
use crate::{FOLDER, misconceptions};
use design_kit::claim::ReplayTests;
use design_kit::experiment::Chosen;
use judge::claim::Judged;
use judge::verdict::TestId;
use std::panic::Location;

pub use crate::rules::Timed as Settings;

#[doc(hidden)]
pub use {
    chat_in_a_long_partition as chat_in_a_long_cut, chat_in_a_short_partition as chat_in_a_short_cut,
    ledger_in_a_long_partition as ledger_in_a_long_cut, ledger_in_a_very_long_partition as ledger_in_a_very_long_cut,
};

/// Your answer for this step.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    /// Settings for the ledger.
    pub ledger: Settings,
    /// Settings for the chat.
    pub chat: Settings,
    /// The reasoning behind the chat's settings.
    pub claim: Claim,
}

/// One service in one scenario, ready to run with your settings.
pub type Scenario = design_kit::trial::Scenario<Plan, Measured>;

/// The name of [`Scenario`] in earlier releases.
#[doc(hidden)]
pub type Trying = Scenario;

fn candidate(plan: &Plan, settings: Settings) -> Candidate {
    let chosen = Chosen { settings, reused: plan.ledger == plan.chat };
    Candidate { policy: Box::new(settings), chosen: Some(chosen) }
}

fn ledger(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let mut spec = scenario_spec(key, description, knobs);
    spec.system.is_ledger = true;
    Scenario { spec, misconceptions: misconceptions::CHOOSE, select: |plan| candidate(&plan, plan.ledger) }
}

fn chat(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = scenario_spec(key, description, knobs);
    Scenario { spec, misconceptions: misconceptions::CHOOSE, select: |plan| candidate(&plan, plan.chat) }
}

/// The ledger, with the East partitioned for 90 s.
pub fn ledger_in_a_long_partition() -> Scenario {
    let mut ledger = ledger("cut 90", "for the ledger, with a 90 s partition", "cut=90");
    ledger.spec.system.must_ride_out = true;
    ledger
}

/// The ledger, with the East partitioned for 180 s. Its outbound traffic is dropped from the start, and its inbound
/// traffic 4 s later.
pub fn ledger_in_a_very_long_partition() -> Scenario {
    ledger(
        "cut 180",
        "for the ledger, with a 180 s partition in which one direction fails 4 s after the other",
        "cut=180 way=from-east other_later=4",
    )
}

/// The ledger, with the East's databases permanently lost. The run covers the next 200 s.
pub fn ledger_after_a_loss() -> Scenario {
    ledger(
        "lost",
        "for the ledger, after the East's databases were lost",
        "cut=0 away=600",
    )
}

/// The ledger, with the East partitioned for 180 s while the replica lags by 40 s.
pub fn ledger_with_a_stale_replica() -> Scenario {
    ledger(
        "behind",
        "for the ledger, with a 180 s partition and 40 s of replication lag",
        "cut=180 lag=40000",
    )
}

/// The chat, with the East partitioned for 5 s.
pub fn chat_in_a_short_partition() -> Scenario {
    chat("blip", "for the chat, with a 5 s partition", "cut=5")
}

/// The chat, with the East partitioned for 90 s.
pub fn chat_in_a_long_partition() -> Scenario {
    chat("cut 90", "for the chat, with a 90 s partition", "cut=90")
}

/// The chat, with the East's databases permanently lost. The run covers the next 200 s.
pub fn chat_after_a_loss() -> Scenario {
    chat(
        "lost",
        "for the chat, after the East's databases were lost",
        "cut=0 away=600",
    )
}

/// The chat, with the East partitioned for 43 s while the replica lags by 40 s.
pub fn chat_with_a_stale_replica() -> Scenario {
    chat(
        "behind",
        "for the chat, with a 43 s partition and 40 s of replication lag",
        "cut=43 lag=40000",
    )
}

/// The exercise tests that replay a claim's scenarios. None covers a plain 43 s partition.
const REPLAY_TESTS: &ReplayTests = &[
    (claims::LONG_PARTITION, "the_chat_bounds_what_a_long_cut_strands"),
    (claims::LOSS, "the_chat_is_back_after_a_loss"),
];

/// Checks the claim about the chat's settings.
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::LAB;
    use design_kit::testing::assert_scenarios_replay;
    use sim::secs;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Settings { promote_after: secs(30), freeze_after: secs(20), max_lag: secs(5) };
        let chosen = Some(Chosen { settings, reused: false });
        let scenarios = [
            ledger_in_a_long_partition(),
            ledger_in_a_very_long_partition(),
            ledger_after_a_loss(),
            ledger_with_a_stale_replica(),
            chat_in_a_short_partition(),
            chat_in_a_long_partition(),
            chat_after_a_loss(),
            chat_with_a_stale_replica(),
        ];
        assert_scenarios_replay(scenarios, &LAB, &|| Candidate { policy: Box::new(settings), chosen });
    }

    #[test]
    fn replays_refer_to_tests_that_exist() {
        let tests = include_str!("../../../../exercises/08-coast-to-coast-failover/tests/step3_choose.rs");
        for (_, test) in REPLAY_TESTS {
            assert!(tests.contains(&format!("fn {test}()")), "{test}");
        }
    }
}
