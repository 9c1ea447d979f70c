//! Step `attack`: a slowdown, within set bounds, that breaks unlimited hedging but not hedging with a budget.

use crate::FOLDER;
use crate::lab::comparison::{MAX_EXTRA_PERCENT, Names, Pair, Reported};
use crate::lab::knobs::{self, KNOBS};
use crate::model::policy::Policy;
use crate::model::rules::HedgeAfter;
use crate::model::system::{Cell, Storm, Totals};
use crate::verdicts::trial::pooled;
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::format::fraction;
use design_kit::lab::{Fact, LabSettings};
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{Percent, at_least, at_most, percent};
use sim::{Time, ms, secs};

/// A load and a slowdown of leaf machines.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The query rate for the whole run, from 100 to 500.
    pub queries_per_second: f64,
    /// The percentage of leaf machines that slow down.
    pub machines: Percent,
    /// How many times slower they run, from 1 to 3.
    pub factor: f64,
    /// The duration of the slowdown, at most 4 s.
    pub lasting: Time,
}

/// The number of runs that are pooled for each design.
const RUNS: u64 = 3;
/// The maximum duration of an attack.
const MAX_DURATION: Time = secs(4);

/// The SLO of both designs: at least this percentage of the queries that arrive during the slowdown get a complete
/// response.
pub const COMPLETENESS_SLO: Percent = Percent(60.0);

/// The measurements of both designs in the attack's last phase. The design with no limit comes first.
#[derive(Clone)]
struct AttackResult {
    attack: Attack,
    /// At the same load, without the slowdown.
    baseline: [Totals; 2],
    attacked: [Totals; 2],
}

/// Runs the attack against both designs: hedging after 18 ms with no limit, and with an 8% budget.
///
/// It passes if only the design with no limit misses the SLO, and both meet it without the slowdown.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<AttackResult>(answer)
}

impl AttackOutcome for AttackResult {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let (queries, machines) = (attack.queries_per_second, attack.machines);
        check_range(
            "queries_per_second",
            queries,
            100.0..=500.0,
            "it must be between 100 and 500",
        )?;
        if !(0.0..=100.0).contains(&machines.0) {
            return Err(format!("machines is {machines}; it must be between 0% and 100%"));
        }
        check_range("factor", attack.factor, 1.0..=3.0, "it must be between 1 and 3")?;
        check_range(
            "lasting",
            attack.lasting,
            Time::ZERO..=MAX_DURATION,
            "it must be at most 4 s",
        )
    }

    fn run(attack: Attack) -> Self {
        AttackResult { attack, baseline: measure(&Attack { factor: 1.0, ..attack }), attacked: measure(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if !self.baseline.iter().all(meets_slo) {
            let observed = "at this load, at least one design misses the SLO even with no slowdown";
            return attempt.no_result(observed, "what load can both designs handle in steady state?");
        }
        let [without, with] = &self.attacked;
        if !meets_slo(without) && meets_slo(with) {
            return attempt.holds();
        }
        let observed = format!(
            "during your attack, the design with no limit returned {} complete responses, and the design with a \
             budget returned {} (SLO: at least {COMPLETENESS_SLO})",
            Percent::of(without.complete_share()),
            Percent::of(with.complete_share())
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let complete = |key, name, share: f64, required| Condition {
            key,
            name,
            value: Percent::of(share).0,
            required,
            unit: "%",
            decimals: 1,
        };
        let baseline = self.baseline.iter().map(Totals::complete_share).fold(1.0, f64::min);
        let [without, with] = self.attacked.each_ref().map(Totals::complete_share);
        vec![
            complete(
                "baseline",
                "complete responses with no slowdown",
                baseline,
                at_least(COMPLETENESS_SLO.0),
            ),
            // Exactly 60% meets the SLO.
            complete(
                "target",
                "complete responses with no limit",
                without,
                at_most(COMPLETENESS_SLO.0.next_down()),
            ),
            complete(
                "control",
                "complete responses with the budget",
                with,
                at_least(COMPLETENESS_SLO.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let rows = [
            ("complete_unlimited", "with no limit", &self.attacked[0]),
            ("complete_budget", "with a budget", &self.attacked[1]),
            (
                "baseline_complete_unlimited",
                "with no limit and no slowdown",
                &self.baseline[0],
            ),
            (
                "baseline_complete_budget",
                "with a budget and no slowdown",
                &self.baseline[1],
            ),
        ];
        rows.map(|(key, name, totals)| {
            Fact::new(
                key,
                &format!("Complete responses, {name}"),
                100.0 * totals.complete_share(),
                "%",
                1,
            )
        })
        .into()
    }

    fn lab_settings(&self) -> Lab {
        if self.attack.machines < percent(100) {
            let otherwise = "The lab can slow down either one machine or all of them, but not a percentage as your \
                             attack does.";
            return Lab { knobs: None, otherwise: otherwise.into() };
        }
        LabSettings::new(&KNOBS)
            .set(&knobs::QUERY_RATE, self.attack.queries_per_second)
            .set(&knobs::STORM_FACTOR, self.attack.factor)
            .set(&knobs::HEDGE_DELAY, 18.0)
            .into_replay_lab(
                "In the lab, the slowdown lasts 5 s, and unlimited hedging is compared with no hedging. Set \
                 hedge_budget=8 to add the budget.",
            )
    }

    fn replay(&self, seed: u64) -> Replay {
        let [without, with] = BUDGETS.map(policy_with);
        let reported = Reported {
            phase: 2,
            when: "During your attack".into(),
            caption: "Queries that arrived during your attack".into(),
        };
        let mut pair = Pair::new(
            [(NO_LIMIT, without), (WITH_LIMIT, with)],
            cell(&self.attack),
            reported,
            seed,
        );
        pair.allowed = Some(MAX_EXTRA_PERCENT);
        pair.into_replay()
    }

    fn is_clear_miss(&self) -> bool {
        self.attacked[0].complete_share() > 0.95
    }
}

/// The cell under an attack. Only the last phase is measured: it covers the slowdown, and lasts at least 500 ms.
fn cell(attack: &Attack) -> Cell {
    let begin = ms(1_000);
    let Attack { queries_per_second, machines, factor, lasting } = *attack;
    let storm = (factor > 1.0).then_some(Storm { factor, share: machines.fraction(), from: begin, lasting });
    Cell {
        rate: queries_per_second,
        storm,
        phases: vec![ms(500), begin, begin + lasting.max(ms(500))],
        ..Cell::default()
    }
}

/// The hedge budgets of the two designs: unlimited, and the brief's limit.
const BUDGETS: [Percent; 2] = [Percent(100.0), Percent(MAX_EXTRA_PERCENT)];

/// The hedge delay of both designs.
const HEDGE_DELAY: Time = ms(18);

/// The hedging policy with a given budget.
fn policy_with(budget: Percent) -> Box<dyn Policy> {
    Box::new(HedgeAfter { after: HEDGE_DELAY, budget })
}

fn measure(attack: &Attack) -> [Totals; 2] {
    BUDGETS.map(|budget| pooled(RUNS, &cell(attack), || policy_with(budget)).swap_remove(2))
}

const NO_LIMIT: Names = Names {
    key: "without",
    legend: "no limit",
    column: "no limit",
    label: "with no limit",
    subject: "the design with no limit",
};

const WITH_LIMIT: Names = Names {
    key: "with",
    legend: "budget",
    column: "8% budget",
    label: "with a budget",
    subject: "The design with a budget",
};

fn meets_slo(t: &Totals) -> bool {
    Percent::of(t.complete_share()) >= COMPLETENESS_SLO
}

fn points_above_slo(t: &Totals) -> f64 {
    Percent::of(t.complete_share()).0 - COMPLETENESS_SLO.0
}

/// A result within this many percentage points of the SLO is a near miss.
const NEAR_MISS: f64 = 12.0;

fn is_near_slo(t: &Totals) -> bool {
    points_above_slo(t).abs() <= NEAR_MISS
}

/// The reasons why an attack may fail to tell the two designs apart.
static DIAGNOSES: &[Diagnosis<AttackResult>] = &[
    Diagnosis {
        misconception: None,
        applies: |result| !meets_slo(&result.attacked[0]) && is_near_slo(&result.attacked[1]),
        assumes: "",
        instead: |result| {
            format!(
                "you are close. The design with no limit missed the SLO, as it should, but the attack was slightly too \
                 severe: the design with a budget missed it too, by {:.1} percentage points",
                -points_above_slo(&result.attacked[1])
            )
        },
        ask: |_| "how many workers do the original requests alone need during your slowdown?",
    },
    Diagnosis {
        misconception: Some("harder_is_better"),
        applies: |result| !meets_slo(&result.attacked[0]),
        assumes: "a more severe attack proves more",
        instead: |_| {
            "the design with a budget also missed the SLO. Your attack shows that capacity is finite, but not that \
             the budget matters"
                .into()
        },
        ask: |_| "how slow can the leaves get before the original requests alone overload them?",
    },
    Diagnosis {
        misconception: Some("worst_is_one_machine"),
        applies: |result| {
            // One or two of the 200 machines, at or near the maximum slowdown.
            (0.25..=1.0).contains(&result.attack.machines.0)
                && result.attack.factor >= 2.5
                && result.attack.lasting >= ms(500)
        },
        assumes: "the worst fault is one extremely slow machine",
        instead: |result| {
            format!(
                "the other replicas were healthy, so unlimited hedging needed only {} extra requests to keep {} of \
                 responses complete",
                Percent::of(result.attacked[0].extra()),
                Percent::of(result.attacked[0].complete_share())
            )
        },
        ask: |_| "what kind of slowdown leaves no healthy replica to hedge to?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |result| {
            let without = &result.attacked[0];
            let reason = why_it_survived(result);
            if is_near_slo(without) && meets_slo(&result.attacked[1]) {
                let points = points_above_slo(without);
                format!(
                    "you are close: the design with no limit met the SLO by {points:.1} percentage points, because {reason}"
                )
            } else {
                reason
            }
        },
        ask: |result| {
            if has_healthy_replicas(&result.attack) {
                "what kind of slowdown leaves no healthy replica to hedge to?"
            } else if ended_too_soon(&result.attack) {
                "how fast do the queues grow, and how long must they get before responses are partial?"
            } else {
                "how many workers does your load need with and without hedging, and how many does a machine have?"
            }
        },
    },
];

/// Whether no shard has two slow replicas. The slow machines are spread evenly over the shards.
fn has_healthy_replicas(attack: &Attack) -> bool {
    attack.machines <= percent(50) || attack.factor <= 1.0
}

/// The work offered to a shard with two slow replicas under unlimited hedging, as a fraction of its capacity. It ignores
/// queueing, which causes yet more hedging.
fn demand(attack: &Attack) -> f64 {
    let cell = cell(attack);
    let leaf = cell.leaf_times();
    let hedged = leaf.survival(HEDGE_DELAY.scale(1.0 / attack.factor));
    cell.rate * (1.0 + hedged) * leaf.mean().as_secs() * attack.factor / (2.0 * cell.workers as f64)
}

/// Whether the slowdown overloads the leaves, but is shorter than it could be.
fn ended_too_soon(attack: &Attack) -> bool {
    demand(attack) > 1.0 && attack.lasting < MAX_DURATION
}

/// Explains why the design with no limit met the SLO.
fn why_it_survived(result: &AttackResult) -> String {
    let [without, with] = &result.attacked;
    let (busy, demand) = (Percent::of(without.utilisation()), demand(&result.attack));
    let needed = format!(
        "unlimited hedging needs at least {} of the capacity of a shard with two slow replicas",
        fraction(demand)
    );
    if !meets_slo(with) {
        "only the design with a budget missed the SLO. Under this attack, the additional hedged requests help".into()
    } else if has_healthy_replicas(&result.attack) {
        format!(
            "every shard still had a healthy replica to serve the hedged requests. With no limit, worker utilisation \
             was {busy}"
        )
    } else if ended_too_soon(&result.attack) {
        format!("the slowdown ended before the queues had grown enough. While it lasts, {needed}")
    } else if demand > 1.0 || busy > percent(90) {
        format!("the queues grew too slowly. Under your attack, {needed}, and worker utilisation was {busy}")
    } else {
        format!("the leaves had enough headroom for the hedged requests. With no limit, worker utilisation was {busy}")
    }
}
