//! Step `choose`: settings for three logs.

use crate::model::policy::Settings;
use crate::verdicts::misconceptions;
use crate::verdicts::settings::SETTINGS;
use crate::verdicts::trial::{LOST, Log, Measured, scenario_spec};
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};

/// A learner's answer to this step.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Configuration {
    /// Settings for the audit log.
    pub audit: Settings,
    /// Settings for the click stream.
    pub clicks: Settings,
    /// Settings for the stock ticker.
    pub ticker: Settings,
}

/// One log under one fault schedule, ready to run with a learner's settings.
pub type Scenario = ChoiceScenario<Configuration, Measured>;

fn scenario(knobs: &'static str, description: &'static str, select: fn(Configuration) -> Log) -> Scenario {
    let spec = scenario_spec(knobs, description);
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

fn audit(configuration: Configuration) -> Log {
    Log::with_settings(configuration.audit)
}

fn clicks(configuration: Configuration) -> Log {
    Log {
        reused: configuration.clicks == configuration.audit,
        ..Log::with_settings(configuration.clicks)
    }
}

fn ticker(configuration: Configuration) -> Log {
    Log {
        reused: configuration.ticker == configuration.audit,
        ..Log::with_settings(configuration.ticker)
    }
}

/// Audit log: both followers crash, and then the leader is destroyed.
pub fn audit_last_broker_destroyed() -> Scenario {
    let description = "in the audit log when the last broker is destroyed";
    scenario("schedule=last-burns", description, audit)
}

/// Audit log: the brokers crash one after another, and the first to crash is the first to come back.
pub fn audit_staggered_crashes() -> Scenario {
    let description = "in the audit log with staggered crashes";
    scenario("schedule=one-by-one", description, audit)
}

/// Audit log: all three brokers lose power.
pub fn audit_power_cut() -> Scenario {
    let description = "in the audit log when all brokers lose power";
    scenario("schedule=power", description, audit)
}

/// Audit log: a follower is down for a minute.
pub fn audit_follower_crash() -> Scenario {
    let description = "in the audit log when a follower crashes";
    scenario("schedule=follower", description, audit)
}

/// Click stream: a follower is down for a minute.
pub fn clicks_follower_crash() -> Scenario {
    let description = "in the click stream when a follower crashes";
    scenario("schedule=follower", description, clicks)
}

/// Click stream: the leader is down for a minute.
pub fn clicks_leader_crash() -> Scenario {
    let description = "in the click stream when the leader crashes";
    scenario("schedule=leader", description, clicks)
}

/// Click stream: the followers crash, then the leader crashes, and the followers come back first.
pub fn clicks_last_broker_crash() -> Scenario {
    let description = "in the click stream when the last broker crashes";
    scenario("schedule=last-crashes", description, clicks)
}

/// Click stream: no acknowledgements reach the producer for 5 s.
pub fn clicks_lost_acks() -> Scenario {
    let description = "in the click stream when acks are lost";
    scenario("schedule=answers", description, clicks)
}

/// Ticker: no faults.
pub fn ticker_steady_state() -> Scenario {
    let description = "for the ticker in steady state";
    scenario("schedule=none", description, ticker)
}

/// Ticker: both followers crash, then the leader crashes, and the followers come back first.
pub fn ticker_last_broker_crash() -> Scenario {
    let description = "for the ticker when the last broker crashes";
    scenario("schedule=last-crashes", description, ticker)
}

/// Measures the claim: the records that the audit log loses when a follower hangs and the other two brokers are
/// destroyed.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    let description = "in the audit log when two brokers are destroyed";
    scenario("schedule=two-burn", description, audit)
        .run(answer)
        .measure(&LOST)
}
