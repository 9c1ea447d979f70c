//! Runs and measures a learner's choice, and defines the objectives that tests can set limits on.

use crate::FOLDER;
use crate::lab::comparison::{Pair, on_day};
use crate::lab::knobs::{self, BuiltInPolicy, KNOBS, NEVER};
use crate::model::growth::{Choice, Key, Projection, Service, Shard, Watch};
use crate::model::system::{Site, SiteRun, Totals};
use design_kit::divergence::{Series, Signal, Worse};
use design_kit::experiment::{Experiment, ScenarioSpec, pool_runs};
use design_kit::format::{distinct_from_limit, fraction, percentage};
use design_kit::lab::LabSettings;
use design_kit::replay::Replay;
use design_kit::trial::{Metric, Objective};
use design_kit::{Axis, Comparison};
use judge::replay::Lab;
use judge::{Bound, Percent, percent};
use sim::parts::ratio;

/// The key of the orders scenario that has no large shop.
pub(crate) const SMALL_SHOPS: &str = "small shops";

/// A scenario and its pooled measurements.
pub type Evidence = design_kit::experiment::Evidence<Totals>;

/// The brief's design, which replays compare a learner's choice with.
pub const BRIEF: Choice = Choice { key: Key::Range, watch: Watch::Mean, at: Percent(90.0) };

/// A site that never adds a third shard.
pub fn without_migration(service: Service) -> Site {
    Site { service, choice: Choice { at: percent(1_000), ..BRIEF } }
}

/// Runs a site with each of `runs` seeds and pools the results.
pub fn pooled(site: &Site, runs: u64) -> Totals {
    pool_runs(runs, |seed| SiteRun::new(site, seed).finish().totals().clone())
}

/// Adds a choice to a scenario's lab settings.
pub(crate) fn settings_for(scenario: &str, Choice { key, watch, at }: Choice) -> LabSettings {
    let settings = LabSettings::new(&KNOBS).argument(scenario);
    let mut settings = settings.choose(&knobs::POLICY, BuiltInPolicy { key, watch });
    if at.0.round() < NEVER {
        return settings.set(&knobs::ALERT_THRESHOLD, at.0);
    }
    if at.0.is_finite() {
        let caveat = format!("In the lab, an alert with a threshold of {NEVER}% or more never fires.");
        settings.caveats.push(caveat);
    }
    settings.argument("at=never")
}

impl Experiment for Totals {
    const FOLDER: &'static str = FOLDER;
    const REACHED: &'static str = include_str!("../../reached.toml");
    const INITIAL_RUNS: u64 = 3;
    const MAX_RUNS: u64 = 24;
    type System = Site;
    type Answer = Choice;
    type Trial = Trial;

    fn configure(site: Site, choice: &dyn Fn() -> Choice) -> Site {
        Site { choice: choice(), ..site }
    }

    fn run(site: &Site, _: &dyn Fn() -> Choice, seed: u64) -> Totals {
        SiteRun::new(site, seed).finish().totals().clone()
    }

    fn replay(scenario: &ScenarioSpec<Site>, _: &dyn Fn() -> Choice, seed: u64) -> Replay {
        let yours = scenario.system;
        let sides = [
            ("your choice", yours),
            ("the brief's design", Site { choice: BRIEF, ..yours }),
        ];
        Pair::new(sides, seed).into_replay()
    }

    fn lab_settings(e: &Evidence) -> Lab {
        settings_for(e.scenario.knobs, e.scenario.system.choice).into_replay_lab("")
    }

    fn summary(e: &Evidence) -> String {
        let Site { service, choice } = &e.scenario.system;
        let projection = projection(e);
        let [first, second] = sizes_at_alert(e);
        let sizes = format!(
            "the old shards held {first:.1} GB and {second:.1} GB, with {} GB of memory each",
            service.memory
        );
        let alert = match projection.migration_start {
            Some(_) => format!(
                "the alert fired {}, when {sizes}; the migration needed {:.1} days",
                on_day(projection.migration_start),
                projection.migration_days
            ),
            None => format!("the alert never fired, and on the last day {sizes}"),
        };
        let without_migration = Projection::of(service, &Choice { at: Percent(f64::INFINITY), ..*choice });
        let overflow = match (projection.full_at, without_migration.full_at) {
            (Some(_), _) => format!("a shard filled up {}", on_day(projection.full_at)),
            (None, Some(day)) => format!(
                "without the migration, a shard would have filled up {}",
                on_day(Some(day))
            ),
            (None, None) => "two shards would have lasted for the whole run".into(),
        };
        format!(
            "{alert}; {overflow}; {} of requests succeeded",
            fraction(e.all().share())
        )
    }

    /// The timeline is in days, which a series can't label, so the summary gives the days instead.
    fn series(e: &Evidence) -> Vec<Series> {
        let (service, projection) = (&e.scenario.system.service, projection(e));
        let busiest_share = projection.at(0.0).iter().map(Shard::traffic_share).fold(0.0, f64::max);
        vec![
            BUSIEST_SHARD
                .overall(100.0 * busiest_share)
                .explaining(&["success_rate", "third_shard_days"]),
            OVERFLOW
                .overall((peak_size(e) - service.memory).max(0.0))
                .explaining(&["success_rate"]),
            FAN_OUT.overall(shards_per_request(e)).explaining(&["shards_queried"]),
        ]
    }

    fn question(e: &Evidence, unmet: &Objective) -> &'static str {
        let Site { service, choice } = &e.scenario.system;
        let too_early_without_a_large_shop = *unmet == THIRD_SHARD_DAYS && e.scenario.key == SMALL_SHOPS;
        let too_late_with_one = *unmet == SUCCESS_RATE && service.largest_customer.0 > 0.0;
        if choice.watch == Watch::Mean && (too_early_without_a_large_shop || too_late_with_one) {
            "can one threshold on the mean fire at the right time both with and without a large shop?"
        } else {
            unmet.ask
        }
    }
}

const BUSIEST_SHARD: Signal = Signal {
    name: "the busiest shard's share of new records at the start",
    unit: "%",
    decimals: 0,
    worse: Worse::HigherBy(5.0),
};
const OVERFLOW: Signal = Signal {
    name: "the most data that didn't fit in a shard's memory",
    unit: "GB",
    decimals: 1,
    worse: Worse::HigherBy(0.1),
};
const FAN_OUT: Signal = Signal {
    name: "the number of shards queried per request",
    unit: "",
    decimals: 1,
    worse: Worse::HigherBy(0.3),
};

/// The shards' growth with the learner's choice.
pub(crate) fn projection(e: &Evidence) -> Projection {
    let Site { service, choice } = &e.scenario.system;
    Projection::of(service, choice)
}

/// The GB in use on the two old shards when the alert fired, or on the last day if it never did.
pub(crate) fn sizes_at_alert(e: &Evidence) -> [f64; 2] {
    let projection = projection(e);
    let [first, second, _] = projection.at(projection.migration_start.unwrap_or(f64::MAX));
    [first.used, second.used]
}

/// The most GB that any shard had in use, sampled once a day.
fn peak_size(e: &Evidence) -> f64 {
    let projection = projection(e);
    (0..=e.scenario.system.service.days as u32)
        .map(|day| Watch::Fullest.reading(projection.at(day.into())))
        .fold(0.0, f64::max)
}

/// The mean number of shards that a request queried.
pub(crate) fn shards_per_request(e: &Evidence) -> f64 {
    let all = e.all();
    ratio(all.shard_queries, all.requests)
}

pub(crate) static SUCCESS_RATE: Metric<Totals, Percent> = Metric {
    objective: Objective {
        key: "success_rate",
        axis: Axis::Failure,
        name: "success rate",
        success_share: true,
        ask: "which shard fills up first, and what does its disk have to handle after that?",
    },
    measure: |e| Percent::of(e.all().share()),
    to_number: |value| value.0,
    unit: "%",
    format: |value, limit| distinct_from_limit(value, limit, percentage, 2),
    phrase: "of requests succeeded",
};

pub(crate) static THIRD_SHARD_DAYS: Metric<Totals, f64> = Metric {
    objective: Objective {
        key: "third_shard_days",
        axis: Axis::Cost,
        name: "days paid for a third shard",
        success_share: false,
        ask: "on which day would this data no longer fit on two shards?",
    },
    measure: |e| projection(e).third_shard_days(),
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "days of paying for a third shard",
};

pub(crate) static SHARDS_QUERIED: Metric<Totals, f64> = Metric {
    objective: Objective {
        key: "shards_queried",
        axis: Axis::Performance,
        name: "shards queried per request",
        success_share: false,
        ask: "which shards store the records that one request reads?",
    },
    measure: shards_per_request,
    to_number: |value| value,
    unit: "",
    format: |value, _| format!("{value:.1}"),
    phrase: "shards queried per request",
};

static PEAK_MEMORY: Metric<Totals, f64> = Metric {
    objective: Objective {
        key: "peak_memory",
        axis: Axis::Failure,
        name: "fullest shard's peak memory demand",
        success_share: false,
        ask: "how much does a shard grow between the alert and the end of the migration?",
    },
    measure: |e| 100.0 * peak_size(e) / e.scenario.system.service.memory,
    to_number: |value| value,
    unit: "%",
    format: |value, _| percentage(Percent(value)),
    phrase: "of its memory was needed by the fullest shard at its peak",
};

design_kit::define_trial! {
    /// A choice that is being checked. Set limits on its objectives, then call `assert_passes`.
    pub struct Trial(Totals);

    /// The percentage of requests that get a response within 1 s.
    fn success_rate(Bound<Percent>) = SUCCESS_RATE;

    /// The number of days you pay for the third shard.
    fn third_shard_days(Bound<f64>) = THIRD_SHARD_DAYS;

    /// The average number of shards that a request queries.
    fn shards_queried(Bound<f64>) = SHARDS_QUERIED;
}

impl Trial {
    /// Adds the fullest shard's peak size, as a percentage of its memory, to the scorecard. It has no limit, because
    /// the task asks for no headroom.
    pub fn measure_peak_memory(self) -> Self {
        Self(self.0.record_cost(&PEAK_MEMORY))
    }
}
