//! Step `operate`: the scenarios that test your policy, and its claim.

use crate::FOLDER;
use crate::model::policy::Answer;
use crate::verdicts::invariants::{first_violation, one_way_outage_warning};
use crate::verdicts::misconceptions;
use crate::verdicts::schedule::Schedule;
use crate::verdicts::trial::{Candidate, DOWNTIME, Measured, scenario_spec};
use design_kit::invariants::Invariants;
use design_kit::trial::ClaimMeasurement;

/// A scenario that tests a policy.
pub type Scenario = design_kit::trial::Scenario<Answer, Measured>;

fn scenario(key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    scheduled(Schedule::RandomStart, key, description, knobs)
}

fn scheduled(schedule: Schedule, key: &'static str, description: &'static str, knobs: &'static str) -> Scenario {
    let mut spec = scenario_spec(key, description, knobs);
    spec.system.schedule = schedule;
    Scenario {
        spec,
        misconceptions: misconceptions::OPERATE,
        select: |policy| Candidate { policy, chosen: None },
    }
}

/// The East is partitioned for 5 s.
pub fn short_partition() -> Scenario {
    scenario("blip", "with a 5 s partition", "cut=5")
}

/// The East is partitioned for 43 s.
pub fn partition() -> Scenario {
    scenario("cut 43", "with a 43 s partition", "cut=43")
}

/// The East is partitioned for 90 s.
pub fn long_partition() -> Scenario {
    scenario("cut 90", "with a 90 s partition", "cut=90")
}

/// The East's databases are permanently lost. The run covers the next 200 s.
pub fn databases_lost() -> Scenario {
    scenario("lost", "after the East's databases were lost", "cut=0 away=600")
}

/// The East is partitioned for 90 s while the replica lags by just over 40 s.
pub fn stale_replica() -> Scenario {
    let description = "with a 90 s partition and over 40 s of replication lag";
    // The reported lag is slightly below the configured one, and must still exceed the task's 40 s.
    scenario("behind", description, "cut=90 lag=40500")
}

/// The link flaps: five partitions of 3 to 25 s, chosen at random for each run.
pub fn flapping() -> Scenario {
    scheduled(Schedule::Lab, "flapping", "with a flapping link", "flaps=5")
}

/// The East is partitioned for 5 s, three times.
pub fn repeated_short_partitions() -> Scenario {
    scheduled(Schedule::Repeated, "blips", "with three 5 s partitions", "cut=5")
}

/// For 90 s, either the East's outbound traffic or its inbound traffic is dropped.
pub fn one_way_partition() -> Scenario {
    let description = "with a 90 s partition in one direction";
    scheduled(
        Schedule::EitherDirection,
        "cut one way",
        description,
        "cut=90 way=from-east",
    )
}

/// The East is partitioned for 120 to 180 s, and its clock runs 1% slow. The run covers the next 150 s too.
pub fn very_long_partition() -> Scenario {
    let description = "with a partition of 120 to 180 s";
    scheduled(
        Schedule::RandomLength,
        "cut for minutes",
        description,
        "cut=150 drift=-1",
    )
}

/// Generated outages, which can last a day, follow one another, or affect only the West or the stream.
pub fn made_up_outages() -> Invariants<Answer> {
    Invariants {
        warning: Some(one_way_outage_warning),
        ..Invariants::new(FOLDER, "in a made-up outage", first_violation)
    }
}

/// Measures the claim: the write downtime when the East's databases are lost while the replica lags by just over 40 s.
#[track_caller]
pub fn claim(answer: fn() -> Answer) -> ClaimMeasurement {
    let description = "after the East's databases were lost with over 40 s of replication lag";
    scenario("lost behind", description, "cut=0 away=600 lag=40500")
        .run(answer)
        .measure(&DOWNTIME)
}
