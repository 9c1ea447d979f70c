//! Step `choose`: settings for two services with opposite priorities.

use crate::FOLDER;
use crate::verdicts::invariants::margin::ledger_split_brain;
use crate::verdicts::settings::candidate;
use crate::verdicts::trial::{Measured, STRANDED, scenario_spec};
use crate::verdicts::{misconceptions, settings};
use design_kit::invariants::Invariants;
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};

pub use crate::model::rules::Timed as Settings;

/// Your answer for this step.
#[derive(Clone, Debug, PartialEq)]
pub struct Configuration {
    /// Settings for the ledger.
    pub ledger: Settings,
    /// Settings for the chat.
    pub chat: Settings,
}

/// One service in one scenario, ready to run with your settings.
pub type Scenario = ChoiceScenario<Configuration, Measured>;

fn ledger(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let mut spec = scenario_spec(key, description, knobs);
    spec.system.is_ledger = true;
    let select = |both: Configuration| candidate(both.ledger, both.ledger == both.chat);
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: settings::LEDGER }
}

fn chat(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let spec = scenario_spec(key, description, knobs);
    let select = |both: Configuration| candidate(both.chat, both.ledger == both.chat);
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: settings::CHAT }
}

/// The ledger, with the East partitioned for 90 s.
pub fn ledger_in_a_long_partition() -> Scenario {
    let mut ledger = ledger("cut 90", "for the ledger, with a 90 s partition", "cut=90");
    ledger.scenario.spec.system.must_ride_out = true;
    ledger
}

/// The ledger, with the East partitioned for 180 s. Its outbound traffic is dropped from the start, and its inbound
/// traffic 4 s later.
pub fn ledger_in_a_very_long_partition() -> Scenario {
    ledger(
        "cut 180",
        "for the ledger, with a 180 s partition that the East detects 4 s late",
        "cut=180 way=from-east other_later=4",
    )
}

/// The ledger, in a partition that the East detects 4 s late, with the worst timing of the orchestrators' calls.
pub fn ledger_with_the_worst_timing() -> Invariants<Configuration> {
    Invariants::new(FOLDER, "for the ledger, with the worst timing", |answer| {
        ledger_split_brain(answer().ledger)
    })
}

/// The ledger, with the East's databases permanently lost. The run covers the next 200 s.
pub fn ledger_after_a_loss() -> Scenario {
    ledger(
        "lost",
        "for the ledger, after the East's databases were lost",
        "cut=0 away=600",
    )
}

/// The ledger, with the East partitioned for 180 s while the replica lags by just over 40 s.
pub fn ledger_with_a_stale_replica() -> Scenario {
    ledger(
        "behind",
        "for the ledger, with a 180 s partition and over 40 s of replication lag",
        "cut=180 lag=40500",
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

/// The chat, with the East partitioned for 43 s while the replica lags by just over 40 s.
pub fn chat_with_a_stale_replica() -> Scenario {
    chat(
        "behind",
        "for the chat, with a 43 s partition and over 40 s of replication lag",
        "cut=43 lag=40500",
    )
}

/// Measures the claim: the chat's stranded writes when only the East's outbound traffic is dropped, for 90 s.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    chat(
        "one way",
        "for the chat, with a one-way partition",
        "cut=90 way=from-east",
    )
    .run(answer)
    .measure(&STRANDED)
}
