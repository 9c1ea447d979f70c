//! Step `choose`: settings for three logs, and a claim about the audit log.

use crate::claims::{self, Claim};
use crate::policy::Settings;
use crate::trial::{Log, Measured, scenario_spec};
use crate::{FOLDER, misconceptions};
use judge::claim::Judged;
use judge::verdict::TestId;
use std::panic::Location;

#[doc(hidden)]
pub use {
    audit_follower_crash as audit_without_a_follower, audit_last_broker_destroyed as audit_when_the_last_one_burns,
    audit_power_cut as audit_without_power, audit_staggered_crashes as audit_when_they_go_one_by_one,
    clicks_follower_crash as clicks_without_a_follower, clicks_leader_crash as clicks_without_their_leader,
    clicks_lost_acks as clicks_without_answers, ticker_last_broker_crash as ticker_when_the_last_one_crashes,
    ticker_steady_state as ticker_on_an_ordinary_day,
};

/// A learner's settings. The claim is a separate function, so the settings can be tested before it is written.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plan {
    /// Settings for the audit log.
    pub audit: Settings,
    /// Settings for the click stream.
    pub clicks: Settings,
    /// Settings for the stock ticker.
    pub ticker: Settings,
}

/// One log under one fault schedule, ready to run with a learner's plan.
pub type Scenario = design_kit::trial::Scenario<Plan, Measured>;

/// The name of [`Scenario`] in earlier releases.
#[doc(hidden)]
pub type Trying = Scenario;

fn scenario(knobs: &'static str, description: &'static str, select: fn(Plan) -> Log) -> Scenario {
    Scenario { spec: scenario_spec(knobs, description), misconceptions: misconceptions::CHOOSE, select }
}

/// Audit log: both followers crash, and then the leader is destroyed.
pub fn audit_last_broker_destroyed() -> Scenario {
    let description = "in the audit log when the last broker is destroyed";
    scenario("schedule=last-burns", description, |plan| Log::set(plan.audit))
}

/// Audit log: the brokers crash one after another, and the first to crash is the first to come back.
pub fn audit_staggered_crashes() -> Scenario {
    let description = "in the audit log with staggered crashes";
    scenario("schedule=one-by-one", description, |plan| Log::set(plan.audit))
}

/// Audit log: all three brokers lose power.
pub fn audit_power_cut() -> Scenario {
    let description = "in the audit log when all brokers lose power";
    scenario("schedule=power", description, |plan| Log::set(plan.audit))
}

/// Audit log: a follower is down for a minute.
pub fn audit_follower_crash() -> Scenario {
    let description = "in the audit log when a follower crashes";
    scenario("schedule=follower", description, |plan| Log::set(plan.audit))
}

/// Click stream: a follower is down for a minute.
pub fn clicks_follower_crash() -> Scenario {
    let description = "in the click stream when a follower crashes";
    scenario("schedule=follower", description, |plan| Log::set(plan.clicks))
}

/// Click stream: the leader is down for a minute.
pub fn clicks_leader_crash() -> Scenario {
    let description = "in the click stream when the leader crashes";
    scenario("schedule=leader", description, |plan| Log::set(plan.clicks))
}

/// Click stream: no acknowledgements reach the producer for 5 s.
pub fn clicks_lost_acks() -> Scenario {
    let description = "in the click stream when acks are lost";
    scenario("schedule=answers", description, |plan| Log::set(plan.clicks))
}

/// Ticker: no faults.
pub fn ticker_steady_state() -> Scenario {
    let description = "for the ticker in steady state";
    scenario("schedule=none", description, |plan| Log::set(plan.ticker))
}

/// Ticker: both followers crash, then the leader crashes, and the followers come back first.
pub fn ticker_last_broker_crash() -> Scenario {
    let description = "for the ticker when the last broker crashes";
    scenario("schedule=last-crashes", description, |plan| Log::set(plan.ticker))
}

/// Checks the claim about the audit log's settings.
#[track_caller]
pub fn claim_of(plan: fn() -> Plan, claim: fn() -> Claim) -> Judged {
    Judged::by(FOLDER, claims::RUNS, TestId::of(Location::caller()), move || {
        let alternative = Settings { min_in_sync: 1, ..plan().audit };
        claims::check(
            &claim(),
            &|| Log::set(plan().audit),
            claims::TIMEOUTS_WITH_HUNG_FOLLOWER,
            alternative,
        )
    })
    .lab_shows(design_kit::claim::LAB_USES_BUILT_IN_POLICIES)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::LAB;
    use crate::system::Fate;
    use design_kit::experiment::Experiment;
    use design_kit::testing::{REPLAY_SEED, assert_scenarios_replay};
    use figures::number;

    #[test]
    fn every_scenario_can_be_replayed_and_opened_in_the_lab() {
        let settings = Settings { min_in_sync: 1, ..Settings::RECOMMENDED };
        let scenarios = [
            audit_last_broker_destroyed(),
            audit_staggered_crashes(),
            audit_power_cut(),
            audit_follower_crash(),
            clicks_follower_crash(),
            clicks_leader_crash(),
            clicks_lost_acks(),
            ticker_steady_state(),
            ticker_last_broker_crash(),
        ];
        for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &|| Log::set(settings)) {
            let measured = Measured::run(&scenario.system, &|| Log::set(settings), REPLAY_SEED);
            let lost = measured.totals.each(Fate::Lost);
            assert_eq!(replay.table.rows[1][..2], ["lost".into(), number(lost, 0, "")]);
        }
    }
}
