//! Step `attack`: find a customer and a load for which alerting on the mean is too late, even with hash sharding.

use crate::FOLDER;
use crate::lab::comparison::{Pair, on_day};
use crate::model::growth::{Choice, Key, Projection, Service, Watch};
use crate::model::system::Site;
use crate::verdicts::trial::pooled;
use design_kit::Comparison;
use design_kit::attack::{
    AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_percentage, check_range, explain,
};
use design_kit::format::percentage;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::{Percent, Verdict, at_least, at_most, percent};

/// A customer size and a request rate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The largest customer's share of all requests, at most 30%.
    pub largest: Percent,
    /// Request rate at the daily peak, from 50 to 300 requests/s.
    pub requests_per_second: f64,
}

/// A site is healthy if its success rate is at least this.
const HEALTHY: Percent = Percent(99.5);
/// A site has failed if its success rate is below this.
const FAILED: Percent = Percent(93.0);

/// Runs the attack against two sites: one alerts on the mean, and the other on the fullest shard.
///
/// It passes if only the site that alerts on the mean fails, and both are healthy without the large customer.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The success rates with the alert on the mean and on the fullest shard.
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    /// At the attack's request rate, without the large customer.
    baseline: [Percent; 2],
    /// With the large customer.
    attacked: [Percent; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 3;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        check_percentage("largest", attack.largest, 0.0..=30.0)?;
        check_range(
            "requests_per_second",
            attack.requests_per_second,
            50.0..=300.0,
            "it must be between 50 and 300",
        )
    }

    fn run(attack: Attack) -> Outcome {
        let baseline = success_rates(&Attack { largest: percent(0), ..attack });
        Outcome { attack, baseline, attacked: success_rates(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if !self.baseline.iter().all(|rate| *rate >= HEALTHY) {
            let [mean, fullest] = self.baseline.map(percentage);
            let observed = format!(
                "even without a large customer, the success rate is {mean} with the alert on the mean and {fullest} \
                 with the alert on the fullest shard (both must be at least {}%)",
                HEALTHY.0
            );
            let ask = "how much data can three shards hold, and how soon does your request rate fill them?";
            let instead =
                "your request rate is too high: growth alone overloads both sites, whatever their alerts watch";
            return Verdict { instead: instead.into(), ..attempt.no_result(observed, ask) };
        }
        let [mean, fullest] = self.attacked;
        if mean < FAILED && fullest >= HEALTHY {
            return attempt.holds();
        }
        let mut verdict = attempt.fails();
        verdict.observed = format!(
            "the success rate is {} with the alert on the mean (must be below {}) and {} with the alert on the fullest \
             shard (must be at least {}%)",
            percentage(mean),
            FAILED,
            percentage(fullest),
            HEALTHY.0
        );
        explain(verdict, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let rate = |key, name, value, required| Condition { key, name, value, required, unit: "%", decimals: 1 };
        let [mean, fullest] = self.attacked.map(|rate| rate.0);
        let baseline = self.baseline[0].0.min(self.baseline[1].0);
        vec![
            rate(
                "baseline",
                "success rate without the large customer",
                baseline,
                at_least(HEALTHY.0),
            ),
            rate(
                "target",
                "success rate with the alert on the mean",
                mean,
                at_most(FAILED.0),
            ),
            rate(
                "control",
                "success rate with the alert on the fullest shard",
                fullest,
                at_least(HEALTHY.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let mut facts = Vec::new();
        for (key, customer, rates) in [
            ("baseline", "without", self.baseline),
            ("attacked", "with", self.attacked),
        ] {
            for (watch, rate) in ["mean", "fullest"].into_iter().zip(rates) {
                let label = format!("Success rate {customer} the large customer, alert on {watch}");
                facts.push(Fact::new(&format!("success_{key}_{watch}"), &label, rate.0, "%", 1));
            }
        }
        facts
    }

    fn lab_settings(&self) -> Lab {
        let Attack { largest, requests_per_second: requests } = self.attack;
        let knobs = format!(
            "rule=hash-mean against=hash-fullest largest={:.0} requests={:.0}",
            largest.0,
            (requests / 10.0).round() * 10.0
        );
        Lab { knobs: Some(knobs), otherwise: String::new() }
    }

    fn replay(&self, seed: u64) -> Replay {
        Pair::new(sites(&self.attack), seed).into_replay()
    }
}

/// Both sites under an attack, with their names.
fn sites(attack: &Attack) -> [(&'static str, Site); 2] {
    let service = Service {
        largest_customer: attack.largest,
        requests: attack.requests_per_second,
        ..Service::default()
    };
    [("alert on mean", Watch::Mean), ("alert on fullest", Watch::Fullest)].map(|(name, watch)| {
        (
            name,
            Site { service, choice: Choice { key: Key::Hash, watch, at: percent(90) } },
        )
    })
}

fn success_rates(attack: &Attack) -> [Percent; 2] {
    sites(attack).map(|(_, site)| Percent::of(pooled(&site, Outcome::RUNS).all().share()))
}

/// Each site's growth under an attack.
fn projections(attack: &Attack) -> [Projection; 2] {
    sites(attack).map(|(_, site)| Projection::of(&site.service, &site.choice))
}

/// Why the attack does not tell the two alerts apart.
static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("growth_tells_them_apart"),
        applies: |o| o.attack.largest.0 < 10.0 && o.attack.requests_per_second > 100.0,
        assumes: "the faster a site grows, the more it matters which metric the alert watches",
        instead: |o| {
            format!(
                "both shards grew at nearly the same rate: the alert on the mean {}, and the alert on the fullest \
                 shard {}",
                alert_timing(o, 0),
                alert_timing(o, 1)
            )
        },
        ask: |_| "what would make one shard much fuller than the mean?",
    },
    Diagnosis {
        misconception: Some("harder_is_better"),
        applies: |o| o.attacked[1] < HEALTHY,
        assumes: "a heavier load always makes a better attack",
        instead: |o| {
            format!(
                "the attack is too strong: although the alert on the fullest shard {}, the first shard {}, so \
                 that site missed its target too",
                alert_timing(o, 1),
                fill_timing(o, 1)
            )
        },
        ask: |_| "whose data keeps growing on the first shard after the migration?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| {
            matches!(
                projections(&o.attack)[0],
                Projection { full_at: None, migration_end: None, .. }
            )
        },
        assumes: "",
        instead: |o| {
            format!(
                "{}; the data grows too slowly to fill a shard within the run",
                mean_site_timing(o)
            )
        },
        ask: |_| "how much data does the first shard gain in 80 days, and how much free memory does it start with?",
    },
    Diagnosis {
        misconception: None,
        applies: |o| {
            let Projection { full_at, migration_end, .. } = projections(&o.attack)[0];
            migration_end.is_some_and(|migration_end| {
                o.attacked[0] >= HEALTHY || full_at.is_none_or(|full_at| full_at > migration_end)
            })
        },
        assumes: "",
        instead: |o| {
            format!(
                "{}; the shards were similar enough for that alert to do little or no harm",
                mean_site_timing(o)
            )
        },
        ask: |_| "what would make the first shard outgrow its memory well before the mean reaches 90%?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |o| {
            format!(
                "{}; that alert was too late, as you intended, but only {} of requests failed, and more than {}% must",
                mean_site_timing(o),
                percentage(Percent(100.0 - o.attacked[0].0)),
                100.0 - FAILED.0
            )
        },
        ask: |_| "what would push the first shard further past its memory, or keep it there for more of the 80 days?",
    },
];

fn mean_site_timing(outcome: &Outcome) -> String {
    let (alert, fill) = (alert_timing(outcome, 0), fill_timing(outcome, 0));
    format!("at the site that watches the mean, the alert {alert}, and the first shard {fill}")
}

/// When a site's alert fires: "fired on day 61", or "never fired".
fn alert_timing(outcome: &Outcome, site: usize) -> String {
    projections(&outcome.attack)[site]
        .migration_start
        .map_or_else(|| "never fired".into(), |day| format!("fired {}", on_day(Some(day))))
}

/// When a site's first shard fills up: "filled up on day 64", or "never filled up".
fn fill_timing(outcome: &Outcome, site: usize) -> String {
    projections(&outcome.attack)[site].full_at.map_or_else(
        || "never filled up".into(),
        |day| format!("filled up {}", on_day(Some(day))),
    )
}
