//! Step `choose`: N, R, W and the repair method for three services.

use crate::lab::parameters::Parameters;
use crate::model::system::{Pairs, Settings, Setup, StoreFault, StoreFaultKind, When, Work};
use crate::verdicts::misconceptions;
use crate::verdicts::settings::SETTINGS;
use crate::verdicts::trial::quorums::{Condition, Measured, STALE_READS, Service, ServiceSystem};
use design_kit::experiment::{Chosen, ScenarioSpec};
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};
use sim::{ms, secs};

/// A learner's answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Configuration {
    /// The settings for the baskets.
    pub basket: Settings,
    /// The settings for the price list.
    pub prices: Settings,
    /// The settings for the browsing history.
    pub history: Settings,
}

impl Configuration {
    /// Pairs one service's settings with whether all three services have the same ones.
    fn chosen(&self, settings: Settings) -> Chosen<Settings> {
        Chosen { settings, reused: self.basket == self.prices && self.prices == self.history }
    }
}

/// A scenario that tests one service's configuration.
pub type Scenario = ChoiceScenario<Configuration, Measured>;

/// Builds a scenario from lab settings, with as many write–read pairs as a verdict needs.
fn scenario(service: Service, description: &'static str, knobs: &'static str) -> Scenario {
    let (key, select): (_, fn(Configuration) -> Chosen<Settings>) = match service {
        Service::Basket => ("basket", |plan| plan.chosen(plan.basket)),
        Service::Prices => ("prices", |plan| plan.chosen(plan.prices)),
        Service::History => ("history", |plan| plan.chosen(plan.history)),
    };
    let parameters = Parameters::parse(knobs);
    let (condition, pairs) = if parameters.zones_down > 0 {
        (Condition::ZoneOutage, 2_000)
    } else {
        (Condition::SteadyState, 8_000)
    };
    let system = ServiceSystem { service, condition, setup: Parameters { pairs, ..parameters }.setup(), reused: false };
    let spec = ScenarioSpec { key, description, knobs, system };
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

/// The baskets in steady state. Each is read 10 ms after its write succeeds.
pub fn basket() -> Scenario {
    scenario(Service::Basket, "for the baskets in steady state", "read_after=10")
}

/// The baskets with one zone down.
pub fn basket_without_a_zone() -> Scenario {
    scenario(
        Service::Basket,
        "for the baskets with one zone down",
        "read_after=10 lost=1",
    )
}

/// The baskets with two zones down.
pub fn basket_without_two_zones() -> Scenario {
    scenario(
        Service::Basket,
        "for the baskets with two zones down",
        "read_after=10 lost=2",
    )
}

/// The price list in steady state. Each price is read immediately after its write succeeds.
pub fn prices() -> Scenario {
    scenario(Service::Prices, "for the price list in steady state", "read_after=0")
}

/// The price list with two zones down.
pub fn prices_without_two_zones() -> Scenario {
    scenario(
        Service::Prices,
        "for the price list with two zones down",
        "read_after=10 lost=2",
    )
}

/// The browsing history in steady state. Each key is read 1 s after its write succeeds.
pub fn history() -> Scenario {
    scenario(
        Service::History,
        "for the browsing history in steady state",
        "read_after=1000",
    )
}

/// The browsing history with one zone down.
pub fn history_without_a_zone() -> Scenario {
    scenario(
        Service::History,
        "for the browsing history with one zone down",
        "read_after=10 lost=1",
    )
}

/// The browsing history after a zone outage. Keys written during the outage are read 15 s to 30 s after the zone
/// recovers.
pub fn history_after_recovery() -> Scenario {
    let mut recovery = scenario(
        Service::History,
        "for the browsing history after the zone recovers",
        "lost=1 back=1",
    );
    // Compared with the lab, the outage is longer and there are fewer writes during it.
    let read = When::Between(secs(45), secs(60));
    let work = Work::Pairs(Pairs { pairs: 3_000, from: secs(2), interval: ms(5), read, read_failed: false });
    let faults = vec![StoreFault { kind: StoreFaultKind::ZonesDown(1), from: secs(1), lasting: secs(29) }];
    let system = &mut recovery.scenario.spec.system;
    (system.condition, system.setup) = (Condition::Recovered, Setup { work, faults, ..Setup::default() });
    recovery
}

/// Measures the claim: the baskets' stale reads when a page reads immediately after the write succeeds.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    scenario(Service::Basket, "for baskets that are read immediately", "read_after=0")
        .run(answer)
        .measure(&STALE_READS)
}
