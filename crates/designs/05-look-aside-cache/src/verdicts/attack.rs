//! Step `attack`: find harmless-looking settings that stop the cache from recovering after a cold restart.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::system_with;
use crate::model::rules::Coalescing;
use crate::model::system::{System, SystemRun, Totals};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::comparison::Side;
use design_kit::experiment::pool_runs;
use design_kit::format::percentage;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::{Percent, Verdict, at_least, at_most};
use sim::{Time, secs};

/// A request rate, a TTL and a fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// Request rate, from 500 to 2,000 requests/s.
    pub requests_per_second: f64,
    /// The TTL of a cache entry, from 60 s to 3,600 s.
    pub lifetime: Time,
    /// How many of the 20 nodes restart cold, at most 3.
    pub emptied: u32,
}

/// The most nodes that an attack may restart.
const MAX_COLD_NODES: u32 = 3;
/// Runs per policy.
const RUNS: u64 = 3;
/// The time from the restart to the start of the measurement period.
const SETTLING_TIME: Time = secs(30);
/// The length of the measurement period.
const MEASURED: Time = secs(20);
/// The success rate at or above which the system counts as up.
const UP: Percent = Percent(99.0);
/// The success rate at or below which it counts as down.
const DOWN: Percent = Percent(95.0);

/// One policy's results in the measurement period.
#[derive(Clone, Copy)]
struct PolicyResult {
    success_rate: Percent,
    /// The query rate as a percentage of the database's capacity.
    database_load: Percent,
    /// The number of runs in which the system was not up.
    unhealthy_runs: u64,
}

/// Runs the attack against two policies: coalescing only, and coalescing with at most 50 queries in flight.
///
/// It passes if only the policy without a limit fails to recover, and both are healthy without the restart.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The results of both policies, in the order of [`POLICIES`].
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    /// With the same settings, but no restart.
    baseline: [PolicyResult; 2],
    attacked: [PolicyResult; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { requests_per_second, lifetime, emptied } = *attack;
        check_range(
            "requests_per_second",
            requests_per_second,
            500.0..=2_000.0,
            "it must be between 500 and 2,000",
        )?;
        check_range(
            "lifetime",
            lifetime,
            secs(60)..=secs(3_600),
            "it must be between 60 s and 3,600 s",
        )?;
        check_range("emptied", emptied, 0..=MAX_COLD_NODES, "it must be at most 3")
    }

    fn run(attack: Attack) -> Outcome {
        Outcome { attack, baseline: measure(&Attack { emptied: 0, ..attack }), attacked: measure(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if !self.baseline.iter().all(|result| result.success_rate >= UP) {
            let [unlimited, limited] = self.baseline.map(|result| percentage(result.success_rate));
            let observed = format!(
                "even with no cold nodes, the success rate is {unlimited} without the limit and {limited} with it \
                 (both must be at least {UP})"
            );
            let ask = "with your settings, how many queries per second reach the database in steady state?";
            let instead = format!(
                "your settings go too far: before any restart, they put the database load at {} of capacity",
                percentage(self.baseline[0].database_load)
            );
            return Verdict { instead, ..attempt.no_result(observed, ask) };
        }
        let [unlimited, limited] = self.attacked.map(|result| result.success_rate);
        if unlimited <= DOWN && limited >= UP {
            return attempt.holds();
        }
        let mut verdict = attempt.fails();
        verdict.observed = format!(
            "from 30 s to 50 s after the restart, the success rate is {} without the limit (must be at most {DOWN}) and \
             {} with it (must be at least {UP})",
            percentage(unlimited),
            percentage(limited)
        );
        explain(verdict, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let condition = |key, name, result: PolicyResult, required| Condition {
            key,
            name,
            value: result.success_rate.0,
            required,
            unit: "%",
            decimals: 1,
        };
        let (up, down) = (at_least(UP.0), at_most(DOWN.0));
        vec![
            condition(
                "baseline_target",
                "success rate with no restart and no limit",
                self.baseline[0],
                up,
            ),
            condition(
                "baseline_control",
                "success rate with no restart and a limit",
                self.baseline[1],
                up,
            ),
            condition(
                "attacked_target",
                "success rate after the restart, with no limit",
                self.attacked[0],
                down,
            ),
            condition(
                "attacked_control",
                "success rate after the restart, with a limit",
                self.attacked[1],
                up,
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let fact = |key, label, result: PolicyResult| Fact::new(key, label, result.success_rate.0, "%", 1);
        vec![
            fact(
                "baseline_target",
                "Success rate with no restart and no limit",
                self.baseline[0],
            ),
            fact(
                "baseline_control",
                "Success rate with no restart and a limit",
                self.baseline[1],
            ),
            fact(
                "attacked_target",
                "Success rate after the restart, with no limit",
                self.attacked[0],
            ),
            fact(
                "attacked_control",
                "Success rate after the restart, with a limit",
                self.attacked[1],
            ),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let attack = &self.attack;
        let Attack { requests_per_second, lifetime, emptied } = attack;
        let knobs = format!(
            "rate={requests_per_second:.0} lifetime={:.0} emptied={emptied} run_lasts=60",
            lifetime.as_secs()
        );
        Lab { knobs: Some(knobs), otherwise: String::new() }
    }

    fn replay(&self, seed: u64) -> Replay {
        let system = system_under(&self.attack);
        let sides = POLICIES.map(|(name, policy)| Side { name, run: SystemRun::new(&system, Box::new(policy), seed) });
        Pair::new(sides, system).into_replay()
    }
}

fn system_under(attack: &Attack) -> System {
    let Attack { requests_per_second: rate, lifetime: ttl, emptied: cold_nodes } = *attack;
    let system = system_with("");
    System { rate, ttl, cold_nodes, end: system.fault_start + SETTLING_TIME + MEASURED, ..system }
}

/// Both policies, with their names in a replay.
const POLICIES: [(&str, Coalescing); 2] = [
    ("no limit", Coalescing::LEASE),
    (
        "limit of 50 queries",
        Coalescing { max_in_flight: 50, ..Coalescing::LEASE },
    ),
];

fn measure(attack: &Attack) -> [PolicyResult; 2] {
    let system = system_under(attack);
    POLICIES.map(|(_, policy)| {
        let success_rate =
            |totals: &Totals| Percent::of(totals.success_rate(system.fault_start + SETTLING_TIME, system.end));
        let mut unhealthy_runs = 0;
        let totals = pool_runs(RUNS, |seed| {
            let run = SystemRun::new(&system, Box::new(policy), seed).finish().totals();
            unhealthy_runs += u64::from(success_rate(&run) < UP);
            run
        });
        let queries = totals.span(system.fault_start + SETTLING_TIME, system.end).queries as f64 / RUNS as f64;
        PolicyResult {
            success_rate: success_rate(&totals),
            unhealthy_runs,
            database_load: Percent::of(queries / MEASURED.as_secs() / system.capacity()),
        }
    })
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attack.emptied == 0,
        assumes: "",
        instead: |_| "your attack did not restart any nodes".into(),
        ask: |_| "what fault does the cache have to recover from?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[1].success_rate < UP,
        assumes: "",
        instead: |outcome| {
            format!(
                "your settings go too far: the steady-state load of {} of capacity left so little headroom that even \
                 the cache with the limit was {:.2} percentage points short",
                percentage(outcome.baseline[1].database_load),
                UP.0 - outcome.attacked[1].success_rate.0
            )
        },
        ask: |_| "how much database capacity is left for refilling the cold nodes?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| (1..RUNS).contains(&outcome.attacked[0].unhealthy_runs),
        assumes: "",
        instead: |outcome| {
            format!(
                "you are close: without the limit, the cache recovered in {} of {RUNS} runs, so the outcome of this \
                 attack depends on the seed",
                RUNS - outcome.attacked[0].unhealthy_runs
            )
        },
        ask: |_| "what would leave the database even less capacity for refilling the cold nodes?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[0].success_rate < UP,
        assumes: "",
        instead: |outcome| {
            format!(
                "you are close: without the limit, the cache had not recovered and the database load was {} of \
                 capacity, but the success rate was {:.2} percentage points too high",
                percentage(outcome.attacked[0].database_load),
                outcome.attacked[0].success_rate.0 - DOWN.0
            )
        },
        ask: |_| "what percentage of requests are for keys on the cold nodes?",
    },
    Diagnosis {
        misconception: Some("longer_is_harder"),
        applies: |outcome| outcome.attack.lifetime >= secs(900),
        assumes: "a longer TTL makes the cache harder to refill",
        instead: |outcome| {
            format!(
                "with a TTL of {}, entries rarely expire, so the database had more headroom for refilling the cold \
                 nodes",
                figures::number(outcome.attack.lifetime.as_secs(), 0, "s")
            )
        },
        ask: |_| "where does the database's load come from when no node is cold?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |outcome| {
            format!(
                "the steady-state database load was {} of capacity, which left enough headroom to refill {} at {}",
                percentage(outcome.baseline[0].database_load),
                match outcome.attack.emptied {
                    1 => "one cold node".into(),
                    nodes => format!("{nodes} cold nodes"),
                },
                figures::number(outcome.attack.requests_per_second, 0, "requests/s")
            )
        },
        ask: |outcome| {
            if outcome.attack.emptied < MAX_COLD_NODES || outcome.attack.requests_per_second < 1_800.0 {
                "how many requests per second go to the cold nodes, and which settings control that?"
            } else {
                "what else uses the database's capacity, and which setting controls how much?"
            }
        },
    },
];
