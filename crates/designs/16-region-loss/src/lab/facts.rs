//! The numbers that the design's pages quote by key.

use crate::lab::LAB;
use crate::lab::knobs::BuiltInPolicy;
use crate::model::plane::{Plane, Service};
use crate::model::system::{System, SystemRun};
use design_kit::lab::{Fact, SEED, worksheet_answers};

/// The facts that answer the worksheet's questions.
pub fn answers() -> Vec<Fact> {
    let is_harmless = |utilisation: &u32| {
        let system = System { utilisation: f64::from(*utilisation) / 100.0, ..System::default() };
        let policy = BuiltInPolicy::AllAtOnce.build(&system, 1.0);
        SystemRun::new(&system, Box::new(policy), SEED)
            .finish()
            .totals()
            .healthy_region_downtime()
            == 0.0
    };
    let highest = (30..=90).take_while(is_harmless).last().unwrap_or(0);
    let label = "Highest utilisation at which all users can be moved at once";
    let mut all = worksheet_answers(&LAB);
    all.push(Fact::new("cliff", label, f64::from(highest), "%", 0));
    all
}

/// All of the design's facts.
pub fn all() -> Vec<Fact> {
    let stuck = (0..=60).find(|&minutes| {
        Plane { minutes, ..Plane::HEALTHY }
            .recovers_at(Service::Launcher)
            .is_none()
    });
    let mut all = answers();
    all.extend([
        Fact::new(
            "stuck",
            "Shortest DNS outage after which the Launcher never restarts",
            stuck.map_or(f64::NAN, f64::from),
            "min",
            0,
        ),
        Fact::new(
            "thirty",
            "Availability of thirty services in series, each 99.99% available",
            100.0 * (1.0 - models::availability::series_down(0.0, 1e-4, 30)),
            "%",
            2,
        ),
    ]);
    all
}
