//! Step `attack`: a mix of tenants that overloads cache-aware routing with no extra requests or tokens.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{HOT_SHARE, KNOBS, REQUEST_RATE, TENANTS};
use crate::model::policy::Answer;
use crate::model::rules::Routing;
use crate::model::setup::Setup;
use crate::model::system::{Outcomes, simulate};
use design_kit::Comparison;
use design_kit::attack::{
    AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_percentage, check_range, explain,
};
use design_kit::experiment::pool_runs;
use design_kit::format::fraction;
use design_kit::lab::LabSettings;
use design_kit::replay::Replay;
use judge::{Percent, Verdict, at_least, at_most};

const RATE: f64 = 12.0;
/// The highest percentage of requests that may be on time without a queue limit.
const TARGET_LIMIT: f64 = 50.0;
/// The lowest percentage that must be on time with one.
const CONTROL_LIMIT: f64 = 80.0;

/// Who sends the requests.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The number of tenants: from 10 to 2,000.
    pub tenants: u32,
    /// The share of requests that one tenant takes over after the warm-up: at most 90%.
    pub hot_share: Percent,
}

/// Runs the attack against cache-aware routing, with and without a queue limit.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

#[derive(Clone)]
struct Outcome {
    setup: Setup,
    /// Without a queue limit.
    target: Outcomes,
    /// With one.
    control: Outcomes,
}

impl Outcome {
    fn target_survived(&self) -> bool {
        100.0 * self.target.on_time_share() > TARGET_LIMIT
    }
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 8;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        check_range("tenants", attack.tenants, 10..=2_000, "it must be between 10 and 2,000")?;
        check_percentage("hot_share", attack.hot_share, 0.0..=90.0)
    }

    fn run(attack: Attack) -> Outcome {
        let (tenants, hot_share) = (attack.tenants as usize, attack.hot_share.fraction());
        let setup = Setup { rate: RATE, tenants, hot_share, ..Setup::default() };
        let pooled = |routing| pool_runs(Self::RUNS, |seed| simulate(&setup, routing, seed).outcomes);
        Outcome { setup, target: pooled(Routing::CACHE_AWARE), control: pooled(Routing::WITH_QUEUE_LIMIT) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self
            .conditions()
            .iter()
            .all(|condition| condition.required.holds(condition.value))
        {
            return attempt.holds();
        }
        let [target, control] = [self.target, self.control].map(|outcomes| fraction(outcomes.on_time_share()));
        let observed = format!("{target} of requests were on time without a queue limit, and {control} with one");
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let on_time = |key, name, outcomes: Outcomes, required| Condition {
            key,
            name,
            value: 100.0 * outcomes.on_time_share(),
            required,
            unit: "%",
            decimals: 1,
        };
        vec![
            on_time(
                "target",
                "on time without a queue limit",
                self.target,
                at_most(TARGET_LIMIT),
            ),
            on_time(
                "control",
                "on time with a queue limit",
                self.control,
                at_least(CONTROL_LIMIT),
            ),
        ]
    }

    fn lab_settings(&self) -> judge::replay::Lab {
        LabSettings::new(&KNOBS)
            .argument("policy=cache against=limit")
            .set(&REQUEST_RATE, RATE)
            .set(&TENANTS, self.setup.tenants as f64)
            .set(&HOT_SHARE, 100.0 * self.setup.hot_share)
            .into_replay_lab("")
    }

    fn replay(&self, seed: u64) -> Replay {
        let sides = [
            ("no queue limit", Routing::CACHE_AWARE),
            ("queue limit", Routing::WITH_QUEUE_LIMIT),
        ];
        Pair::new(
            sides.map(|(name, routing)| (name, Box::new(routing) as Answer)),
            self.setup,
            seed,
        )
        .into_replay()
    }
}

fn describe_target(outcome: &Outcome) -> String {
    format!(
        "without a queue limit, the hit rate was still {}",
        fraction(outcome.target.hit_rate())
    )
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("skew_is_the_worst_case"),
        applies: |outcome| outcome.target_survived() && outcome.setup.hot_share >= 0.2,
        assumes: "a hot tenant is the worst case for every router that uses affinity",
        instead: describe_target,
        ask: |_| "how much memory does a hot tenant's prefix take, even if every replica has a copy?",
    },
    Diagnosis {
        misconception: None,
        applies: Outcome::target_survived,
        assumes: "",
        instead: describe_target,
        ask: |_| "how many prefixes fit in the whole fleet, next to the running requests?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |Outcome { control, .. }| {
            let [hits, rejected] = [control.hit_rate(), control.rejected_share()].map(fraction);
            format!("even with a queue limit, the hit rate was {hits} and {rejected} of requests were rejected")
        },
        ask: |_| "what is the mildest workload that still overloads the fleet?",
    },
];
