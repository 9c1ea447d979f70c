//! Step `choose`: a configuration for each of three services.

use crate::model::sizing::{self, Choice, World, designs_in_brief};
use crate::model::system::{Pod, Totals, steady};
use crate::verdicts::misconceptions;
use crate::verdicts::settings::SETTINGS;
use crate::verdicts::trial::READS_P99;
use design_kit::experiment::ScenarioSpec;
use design_kit::trial::{ChoiceScenario, ClaimMeasurement};
use judge::Percent;
use sim::{ms, secs};

/// A learner's answer: what to buy for three services.
#[derive(Clone, Debug, PartialEq)]
pub struct Configuration {
    /// The choice for one pod of the photo site.
    pub photos: Choice,
    /// The choice for one pod of the archive.
    pub archive: Choice,
    /// The choice for the club's album.
    pub album: Choice,
}

/// A service in one scenario, ready to run a learner's configuration.
pub type Scenario = ChoiceScenario<Configuration, Totals>;

/// A pod at the hit rate that `hits` selects, with `lost` machines down.
fn scenario(
    select: fn(Configuration) -> Choice,
    key: &'static str,
    description: &'static str,
    world: World,
    hits: fn(&World) -> Percent,
    machines_down: u32,
) -> Scenario {
    let hits = hits(&world);
    // Simulate about the same number of reads in every scenario, over at least four seconds.
    let seconds = libm::ceil(20_000.0 / world.reads(hits)).clamp(4.0, 40.0) as u64;
    // The learner's choice replaces this one before the run.
    let choice = designs_in_brief()[0];
    let system = Pod { world, choice, machines_down, phases: steady(hits, ms(500), secs(seconds)) };
    let spec = ScenarioSpec { key, description, knobs: "", system };
    let scenario = design_kit::trial::Scenario { spec, misconceptions: misconceptions::CHOOSE, select };
    ChoiceScenario { scenario, settings: SETTINGS }
}

/// A pod of the photo site.
fn photos(key: &'static str, description: &'static str, hits: fn(&World) -> Percent, lost: u32) -> Scenario {
    scenario(|plan| plan.photos, key, description, World::default(), hits, lost)
}

/// A pod of the photo site at its daily peak.
pub fn photos_at_the_daily_peak() -> Scenario {
    photos(
        "photos ordinary",
        "in the photo site's daily-peak scenario",
        |w| w.hit_rate,
        0,
    )
}

/// A pod of the photo site at its daily peak, with the hit rate ten points lower and one machine down.
pub fn photos_in_the_bad_hour() -> Scenario {
    photos(
        "photos bad",
        "in the photo site's bad-hour scenario",
        World::bad_hour_hit_rate,
        1,
    )
}

/// A pod of the photo site after two machines are lost permanently, before their replicas can be rebuilt.
pub fn photos_after_losing_two_machines() -> Scenario {
    photos(
        "photos dead",
        "in the photo site's scenario with two machines lost",
        |w| w.hit_rate,
        2,
    )
}

/// A pod of the archive in its bad hour, with the hit rate ten points lower and one machine down.
pub fn archive_in_the_bad_hour() -> Scenario {
    let description = "in the archive's bad-hour scenario";
    scenario(
        |plan| plan.archive,
        "archive",
        description,
        sizing::archive(),
        World::bad_hour_hit_rate,
        1,
    )
}

/// The album in its bad hour, with the hit rate ten points lower and one machine down.
pub fn album_in_the_bad_hour() -> Scenario {
    scenario(
        |plan| plan.album,
        "album",
        "in the album's bad-hour scenario",
        sizing::album(),
        World::bad_hour_hit_rate,
        1,
    )
}

/// Measures the claim: the photo site's p99 read latency when a second machine fails during the bad hour.
#[track_caller]
pub fn claim(answer: fn() -> Configuration) -> ClaimMeasurement {
    photos(
        "photos two down",
        "in the photo site's bad hour with two machines down",
        World::bad_hour_hit_rate,
        2,
    )
    .run(answer)
    .measure(&READS_P99)
}
