//! Step `attack`: a request rate and a brief loss of capacity, chosen so that only one of two policies recovers.

use crate::FOLDER;
use crate::lab::comparison::{Pair, Period};
use crate::model::rules::RetryUpTo;
use crate::model::system::{Slowdown, System, SystemRun};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::comparison::Side;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::{Percent, Verdict, percent, pool};
use sim::{Time, secs};

/// A request rate and a loss of capacity.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The request rate throughout the run, from 100 to 490 requests/s.
    pub requests_per_second: f64,
    /// The dependency's capacity during the fault, from 0% (a stall) to 100%.
    pub capacity_left: Percent,
    /// The duration of the fault, at most 60 s.
    pub lasting: Time,
}

/// The largest total loss allowed: the fraction of capacity removed, multiplied by the duration.
pub const MOST_LOST: Time = sim::ms(1_500);
/// The time from the end of the fault to the start of the measurement period.
const SETTLING_TIME: Time = secs(20);
/// The length of the measurement period.
const MEASURED: Time = secs(10);
/// The success rate at or above which the system counts as up.
const UP: Percent = Percent(99.0);
/// The success rate below which it counts as down.
const DOWN: Percent = Percent(50.0);

/// Runs per policy. This is enough to reveal a failure that occurs in one run in ten.
const RUNS: u64 = 24;
/// Fewer runs are needed without an attack, because the results barely vary.
const BASELINE_RUNS: u64 = 6;

/// The success rate in the measurement period, for each run.
#[derive(Clone)]
struct SuccessRates(Vec<f64>);

impl SuccessRates {
    fn mean(&self) -> Percent {
        Percent::of(self.0.iter().sum::<f64>() / self.0.len() as f64)
    }

    /// Describes how many runs fell below a success rate.
    fn below(&self, threshold: Percent) -> String {
        let runs = self.0.iter().filter(|rate| Percent::of(**rate) < threshold);
        format!("{} of {} runs", runs.count(), self.0.len())
    }
}

/// Runs the attack against two policies that retry once, immediately: one with no retry budget, one with a 20%
/// budget.
///
/// It passes if both policies are healthy without the attack, and only the policy with the budget recovers from it.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The success rates of both policies, in the order of [`POLICIES`].
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    /// At the same request rate, with no fault.
    baseline: [SuccessRates; 2],
    attacked: [SuccessRates; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { requests_per_second, capacity_left, lasting } = *attack;
        let (rates, capacities) = (100.0..=490.0, percent(0)..=percent(100));
        check_range(
            "requests_per_second",
            requests_per_second,
            rates,
            "it must be between 100 and 490",
        )?;
        check_range(
            "capacity_left",
            capacity_left,
            capacities,
            "it must be between 0% and 100%",
        )?;
        check_range("lasting", lasting, Time::ZERO..=secs(60), "it must be at most 60 s")?;
        // Allow 1 ms for rounding.
        let (lost_capacity, limit) = (lost_capacity(attack), MOST_LOST.as_secs());
        let error = format!(
            "the fraction of capacity removed × the duration is {lost_capacity:.2} s; it must be at most {limit:.1} s"
        );
        if lost_capacity > limit + 0.001 {
            Err(error)
        } else {
            Ok(())
        }
    }

    fn run(attack: Attack) -> Outcome {
        let baseline = measure(&Attack { capacity_left: percent(100), ..attack });
        Outcome { attack, baseline, attacked: measure(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.baseline.iter().any(|p| p.mean() < UP) {
            let observed = "at this request rate, the success rate is below 99% even without an attack";
            let ask = "what request rate can both policies handle in steady state?";
            let [without, with] = self.baseline.each_ref().map(SuccessRates::mean);
            let instead = format!(
                "with no fault, the success rate was {without} without the retry budget and {with} with it; at {:.0} \
                 requests/s, random bursts are enough to cause timeouts",
                self.attack.requests_per_second
            );
            return Verdict { instead, ..attempt.no_result(observed, ask) };
        }
        let [without, with] = self.attacked.each_ref().map(SuccessRates::mean);
        if without < DOWN && with >= UP {
            return attempt.holds();
        }
        let mut verdict = attempt.fails();
        verdict.observed = format!(
            "20 s after your attack, the success rate was {without} without the retry budget (required: below {DOWN}) \
             and {with} with it (required: at least {UP})"
        );
        explain(verdict, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let rate = |key, name, rate: Percent, required| Condition {
            key,
            name,
            value: rate.0,
            required,
            unit: "%",
            decimals: 1,
        };
        let baseline = self.baseline.iter().map(|rates| rates.mean().0).fold(100.0, f64::min);
        let [without, with] = self.attacked.each_ref().map(SuccessRates::mean);
        vec![
            rate(
                "baseline",
                "success rate with no fault",
                Percent(baseline),
                judge::at_least(UP.0),
            ),
            rate(
                "target",
                "success rate afterwards, without the budget",
                without,
                judge::at_most(DOWN.0),
            ),
            rate(
                "control",
                "success rate afterwards, with the budget",
                with,
                judge::at_least(UP.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let fact = |key, label, rates: &SuccessRates| Fact::new(key, label, rates.mean().0, "%", 1);
        vec![
            fact(
                "baseline_target",
                "Success rate with no attack and no retry budget",
                &self.baseline[0],
            ),
            fact(
                "baseline_control",
                "Success rate with no attack and a retry budget",
                &self.baseline[1],
            ),
            fact(
                "attacked_target",
                "Success rate after the attack, with no retry budget",
                &self.attacked[0],
            ),
            fact(
                "attacked_control",
                "Success rate after the attack, with a retry budget",
                &self.attacked[1],
            ),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let attack = &self.attack;
        let knobs = format!(
            "requests_per_second={} stall_lasts={:.1} capacity_left={:.0} tries=2 against=limit budget=20",
            (attack.requests_per_second / 2.0).round() * 2.0,
            attack.lasting.as_secs().min(40.0),
            attack.capacity_left.0
        );
        let otherwise = if attack.lasting > secs(40) {
            "In the lab, the fault can last at most 40 s."
        } else {
            ""
        };
        Lab { knobs: Some(knobs), otherwise: otherwise.into() }
    }

    fn replay(&self, seed: u64) -> Replay {
        let (system, _) = system_under(&self.attack);
        let sides =
            POLICIES.map(|(name, policy)| Side { name, run: SystemRun::new(&system, &mut || Box::new(policy), seed) });
        let period = Period {
            from: Slowdown::STALL.from,
            all_facts: false,
            caption: "From the start of your attack to the end of the run".into(),
            success_label: "Success rate from the start of your attack to the end of the run",
        };
        let mut replay = Pair::new(sides, system, period).into_replay();
        let [without, with] = POLICIES.map(|(_, policy)| Percent::of(success_rate(&self.attack, policy, seed)));
        replay.summary += &format!(
            " The checker measures the success rate from 20 s to 30 s after your attack ends: it was {without} without \
             the budget and {with} with it."
        );
        replay
    }

    fn is_clear_miss(&self) -> bool {
        self.attacked[0].mean() > percent(90)
    }
}

/// The system under an attack, and the start of the measurement period.
fn system_under(attack: &Attack) -> (System, Time) {
    let speed = attack.capacity_left.fraction();
    let slowdown = Slowdown { lasting: attack.lasting, speed, ..Slowdown::STALL };
    let from = slowdown.end_rounded_up() + SETTLING_TIME;
    let system = System {
        rate: attack.requests_per_second,
        slowdown: (speed < 1.0).then_some(slowdown),
        end: from + MEASURED,
        ..System::default()
    };
    (system, from)
}

const NO_BUDGET: RetryUpTo = RetryUpTo::without_backoff(2);
const WITH_BUDGET: RetryUpTo = RetryUpTo { budget: Percent(20.0), ..NO_BUDGET };
/// Both policies, with their names in a replay.
const POLICIES: [(&str, RetryUpTo); 2] = [("no retry budget", NO_BUDGET), ("20% retry budget", WITH_BUDGET)];

/// Measures both policies over a set of seeds.
fn measure(attack: &Attack) -> [SuccessRates; 2] {
    let runs = if attack.capacity_left.fraction() < 1.0 {
        RUNS
    } else {
        BASELINE_RUNS
    };
    POLICIES.map(|(_, policy)| {
        SuccessRates(
            pool::seeds(runs)
                .map(|seed| success_rate(attack, policy, seed))
                .collect(),
        )
    })
}

/// The success rate in the measurement period of one run.
fn success_rate(attack: &Attack, policy: RetryUpTo, seed: u64) -> f64 {
    let (system, from) = system_under(attack);
    let run = SystemRun::new(&system, &mut || Box::new(policy), seed).finish();
    run.totals().success_rate(from, from + MEASURED)
}

/// The capacity that an attack removes, in seconds of full capacity.
fn lost_capacity(attack: &Attack) -> f64 {
    (1.0 - attack.capacity_left.fraction()) * attack.lasting.as_secs()
}

impl Outcome {
    /// Whether the attack removed at least 80% of the capacity that it may.
    fn is_near_maximum(&self) -> bool {
        lost_capacity(&self.attack) >= 0.8 * MOST_LOST.as_secs()
    }

    /// The capacity during the fault, in attempts/s.
    fn remaining_capacity(&self) -> f64 {
        System::default().capacity() * self.attack.capacity_left.fraction()
    }

    /// The most that the policy with the budget sends, in attempts/s.
    fn budgeted_load(&self) -> f64 {
        (1.0 + WITH_BUDGET.budget.fraction()) * self.attack.requests_per_second
    }

    /// Whether two attempts per request would overload a healthy dependency.
    fn retries_exceed_capacity(&self) -> bool {
        2.0 * self.attack.requests_per_second > System::default().capacity()
    }
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[1].mean() < UP && outcome.budgeted_load() >= System::default().capacity(),
        assumes: "",
        instead: |outcome| {
            format!(
                "the policy with the budget had not recovered in {}; it can send up to {:.0} attempts/s, against a \
                 capacity of {:.0}, which leaves nothing to drain the backlog",
                outcome.attacked[1].below(UP),
                outcome.budgeted_load(),
                System::default().capacity()
            )
        },
        ask: |_| "at what request rate does the dependency have headroom with the budget, but none without it?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[1].mean() < UP,
        assumes: "",
        instead: |outcome| {
            format!(
                "without the budget, the system stayed down in {}; with the budget, the backlog drains, but too \
                 slowly: its retries leave as little as {:.0} attempts/s of headroom, so it had not recovered after \
                 20 s in {}",
                outcome.attacked[0].below(DOWN),
                System::default().capacity() - outcome.budgeted_load(),
                outcome.attacked[1].below(UP)
            )
        },
        ask: |_| "how much headroom does the policy with the budget need to drain your backlog within 20 s?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[0].0.iter().any(|rate| Percent::of(*rate) < DOWN),
        assumes: "",
        instead: |outcome| {
            format!(
                "you are close: the policy with the budget recovered, but without it the system stayed down in only {}",
                outcome.attacked[0].below(DOWN)
            )
        },
        ask: |_| "what would leave a larger backlog, within the allowed ranges, so that it stays down in every run?",
    },
    Diagnosis {
        misconception: Some("any_load_will_do"),
        applies: |outcome| {
            outcome.is_near_maximum()
                && outcome.remaining_capacity() < outcome.attack.requests_per_second
                && !outcome.retries_exceed_capacity()
        },
        assumes: "a fault can keep a system down at any load",
        instead: |outcome| {
            format!(
                "even two attempts per request add up to only {:.0} attempts/s, against a capacity of {:.0}, so the \
                 queue drained",
                2.0 * outcome.attack.requests_per_second,
                System::default().capacity()
            )
        },
        ask: |_| "how many attempts per second, including retries, does it take to keep the queue from shrinking?",
    },
    Diagnosis {
        misconception: Some("lost_is_lost"),
        applies: |outcome| {
            outcome.is_near_maximum()
                && outcome.remaining_capacity() >= outcome.attack.requests_per_second
                && outcome.retries_exceed_capacity()
        },
        assumes: "lost capacity does the same damage however it is spread out",
        instead: |outcome| {
            format!(
                "the dependency could still complete {:.0} attempts/s and only {:.0} arrived, so no lasting backlog \
                 built up",
                outcome.remaining_capacity(),
                outcome.attack.requests_per_second
            )
        },
        ask: |_| "how much of the capacity that you removed was in use?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| !outcome.retries_exceed_capacity(),
        assumes: "",
        instead: |outcome| {
            format!(
                "{}; even two attempts per request add up to only {:.0} attempts/s, against a capacity of {:.0}",
                describe_backlog(&outcome.attack),
                2.0 * outcome.attack.requests_per_second,
                System::default().capacity()
            )
        },
        ask: |_| "how large a backlog makes attempts time out, and at what request rate would retries then sustain it?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |outcome| {
            format!(
                "retries could overload the dependency at this request rate, but too few attempts timed out to keep \
                 it overloaded: {}",
                describe_backlog(&outcome.attack)
            )
        },
        ask: |_| {
            "how many seconds of work are in the queue when the fault ends, and how does that compare with the \
             timeout?"
        },
    },
];

/// Describes how much of its allowance an attack used, and the backlog of first attempts that it left.
fn describe_backlog(attack: &Attack) -> String {
    let capacity = System::default().capacity();
    let excess = (attack.requests_per_second - capacity * attack.capacity_left.fraction()).max(0.0);
    format!(
        "your fault used {:.2} s of the {:.1} s allowed, and left about {:.1} s of first attempts in the queue",
        lost_capacity(attack),
        MOST_LOST.as_secs(),
        excess * attack.lasting.as_secs() / capacity
    )
}
