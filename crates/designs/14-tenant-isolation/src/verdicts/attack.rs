//! Step `attack`: an incident in which shuffle shards do worse than fixed shards, despite a cap on utilisation.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::knobs::{COUNT, KNOBS, LAYOUT, UTILISATION};
use crate::lab::system_with;
use crate::model::layout::Layout;
use crate::model::rules::{Admission, Rules};
use crate::model::system::{System, SystemRun, Totals};
use design_kit::Comparison;
use design_kit::attack::{
    AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_percentage, check_range, explain,
};
use design_kit::comparison::Side;
use design_kit::experiment::pool_runs;
use design_kit::format::percentage;
use design_kit::lab::LabSettings;
use design_kit::replay::Replay;
use judge::{Percent, Verdict, at_least, at_most};

// The required success rates, in percent.
const SHUFFLED_AT_MOST: f64 = 30.0;
const FIXED_AT_LEAST: f64 = 40.0;
const LIMITED_AT_LEAST: f64 = 68.0;

/// The incident to simulate.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The fleet's utilisation before the incident: from 10% to 75%.
    pub utilisation: Percent,
    /// The number of poison tenants, whose shards don't overlap: from 1 to 4.
    pub poison_tenants: u32,
}

/// Runs the attack against shuffle shards, with and without admission control, and against fixed shards.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

fn start(attack: Attack, layout: Layout, admission: Admission, seed: u64) -> SystemRun {
    let (utilisation, count) = (attack.utilisation.fraction(), attack.poison_tenants as usize);
    let system = System { layout, utilisation, count, ..system_with("fault=poison") };
    SystemRun::new(&system, Rules { admission, ..Rules::BRIEF }.build(), seed)
}

/// The success rate of each candidate.
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    shuffled: Percent,
    fixed: Percent,
    limited: Percent,
    /// With shuffle shards and no admission control.
    survivor_utilisation: Percent,
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 4;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        check_percentage("utilisation", attack.utilisation, 10.0..=75.0)?;
        check_range(
            "poison_tenants",
            attack.poison_tenants,
            1..=4,
            "it must be between 1 and 4",
        )
    }

    fn run(attack: Attack) -> Outcome {
        let pooled = |layout, admission| -> Totals {
            pool_runs(Self::RUNS, |seed| start(attack, layout, admission, seed).finish())
        };
        let shuffled = pooled(Layout::Shuffled, Admission::All);
        Outcome {
            attack,
            shuffled: shuffled.regular.success_rate(),
            fixed: pooled(Layout::Fixed, Admission::All).regular.success_rate(),
            limited: pooled(Layout::Shuffled, Admission::QueueAndTenantLimits)
                .regular
                .success_rate(),
            survivor_utilisation: shuffled.survivor_utilisation(),
        }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.shuffled.0 <= SHUFFLED_AT_MOST && self.fixed.0 >= FIXED_AT_LEAST && self.limited.0 >= LIMITED_AT_LEAST {
            return attempt.holds();
        }
        let [shuffled, fixed, limited] = [self.shuffled, self.fixed, self.limited].map(percentage);
        let observed = format!(
            "the success rate was {shuffled} with shuffle shards, {fixed} with fixed shards, and {limited} with \
             shuffle shards and admission control"
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let rate = |key, name, value: Percent, required| Condition {
            key,
            name,
            value: value.0,
            required,
            unit: "%",
            decimals: 1,
        };
        vec![
            rate(
                "shuffled",
                "success rate with shuffle shards",
                self.shuffled,
                at_most(SHUFFLED_AT_MOST),
            ),
            rate(
                "fixed",
                "success rate with fixed shards",
                self.fixed,
                at_least(FIXED_AT_LEAST),
            ),
            rate(
                "limited",
                "success rate with admission control",
                self.limited,
                at_least(LIMITED_AT_LEAST),
            ),
        ]
    }

    fn lab_settings(&self) -> judge::replay::Lab {
        LabSettings::new(&KNOBS)
            .set(&UTILISATION, self.attack.utilisation.0.round())
            .set(&COUNT, f64::from(self.attack.poison_tenants))
            .into_replay_lab("")
    }

    fn replay(&self, seed: u64) -> Replay {
        let side =
            |layout| Side { name: LAYOUT.option(layout).label, run: start(self.attack, layout, Admission::All, seed) };
        Pair::new([Layout::Shuffled, Layout::Fixed].map(side)).into_replay()
    }
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("more_damage_is_better"),
        applies: |outcome| outcome.fixed.0 < FIXED_AT_LEAST,
        assumes: "the more workers crash, the clearer the difference between the layouts",
        instead: |outcome| {
            format!(
                "you crashed {} of the 8 workers, which takes down too many tenants with fixed shards as well",
                2 * outcome.attack.poison_tenants
            )
        },
        ask: |_| "what share of the tenants does each poison tenant take down with fixed shards?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.shuffled.0 > SHUFFLED_AT_MOST,
        assumes: "",
        instead: |outcome| {
            format!(
                "with shuffle shards, the surviving workers ran at {} utilisation, and too few requests timed out",
                percentage(outcome.survivor_utilisation)
            )
        },
        ask: |_| "at what load do the survivors' queues start to grow, and how soon does the wait reach the timeout?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |_| "the surviving workers had too little capacity, even with admission control".into(),
        ask: |_| "how many requests per second can the survivors complete, and what share of the traffic is that?",
    },
];
