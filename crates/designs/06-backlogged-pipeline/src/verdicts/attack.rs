//! Step `attack`: find a case in which FIFO delivers more notifications on time than LIFO.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::system_with;
use crate::model::rules::InOrder;
use crate::model::system::{System, SystemRun, ratio};
use crate::verdicts::diagnosis::format_time;
use crate::verdicts::trial::pooled;
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::comparison::Side;
use design_kit::format::percentage;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use design_kit::units::mins;
use judge::replay::Lab;
use judge::{Percent, Verdict, at_least, at_most};
use sim::{Time, secs};

/// An arrival rate, an outage duration and a notification TTL.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The arrival rate, from 1 to 5.5 messages/s. The workers can send 6 messages/s.
    pub messages_per_second: f64,
    /// How long the workers are down, at most 30 minutes.
    pub outage: Time,
    /// The notification TTL, from 5 to 60 minutes.
    pub useful: Time,
}

/// Runs per policy.
const RUNS: u64 = 2;
/// The on-time rate at or above which a policy meets the delivery target.
const TARGET_MET: Percent = Percent(99.0);
/// The on-time rate at or below which it clearly misses the target.
const TARGET_MISSED: Percent = Percent(90.0);

/// Runs the attack against two policies, LIFO and FIFO, both of which discard expired messages.
///
/// It passes if only LIFO misses the delivery target, and both policies meet it without the outage.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The on-time rates of both policies, in the order of [`POLICIES`].
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    /// With the same settings, but no outage.
    baseline: [Percent; 2],
    attacked: [Percent; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = RUNS;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { messages_per_second, outage, useful } = *attack;
        check_range(
            "messages_per_second",
            messages_per_second,
            1.0..=5.5,
            "it must be between 1 and 5.5",
        )?;
        check_range("outage", outage, Time::ZERO..=mins(30), "it must be at most 30 min")?;
        check_range(
            "useful",
            useful,
            mins(5)..=mins(60),
            "it must be between 5 min and 60 min",
        )
    }

    fn run(attack: Attack) -> Outcome {
        Outcome {
            attack,
            baseline: measure(&Attack { outage: Time::ZERO, ..attack }),
            attacked: measure(&attack),
        }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if !self.baseline.iter().all(|on_time| *on_time >= TARGET_MET) {
            let observed = "even without an outage, too many notifications are late";
            return attempt.no_result(
                observed,
                "how does your arrival rate compare with the workers' capacity?",
            );
        }
        let [lifo, fifo] = self.attacked;
        if lifo <= TARGET_MISSED && fifo >= TARGET_MET {
            return attempt.holds();
        }
        let mut verdict = attempt.fails();
        verdict.observed = format!(
            "{} of notifications are on time with LIFO (must be at most {TARGET_MISSED}) and {} with FIFO (must be at \
             least {TARGET_MET})",
            percentage(lifo),
            percentage(fifo)
        );
        explain(verdict, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let condition = |key, name, on_time: Percent, required| Condition {
            key,
            name,
            value: on_time.0,
            required,
            unit: "%",
            decimals: 1,
        };
        let (met, missed) = (at_least(TARGET_MET.0), at_most(TARGET_MISSED.0));
        vec![
            condition(
                "baseline_target",
                "notifications on time with no outage, LIFO",
                self.baseline[0],
                met,
            ),
            condition(
                "baseline_control",
                "notifications on time with no outage, FIFO",
                self.baseline[1],
                met,
            ),
            condition(
                "attacked_target",
                "notifications on time with the outage, LIFO",
                self.attacked[0],
                missed,
            ),
            condition(
                "attacked_control",
                "notifications on time with the outage, FIFO",
                self.attacked[1],
                met,
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let fact = |key, label, on_time: Percent| Fact::new(key, label, on_time.0, "%", 1);
        vec![
            fact(
                "baseline_target",
                "Notifications on time with no outage, LIFO",
                self.baseline[0],
            ),
            fact(
                "baseline_control",
                "Notifications on time with no outage, FIFO",
                self.baseline[1],
            ),
            fact(
                "attacked_target",
                "Notifications on time with the outage, LIFO",
                self.attacked[0],
            ),
            fact(
                "attacked_control",
                "Notifications on time with the outage, FIFO",
                self.attacked[1],
            ),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let attack = &self.attack;
        let Attack { messages_per_second, outage, useful } = attack;
        let minutes = |t: &Time| t.as_secs() / 60.0;
        let knobs = format!(
            "rate={messages_per_second:.1} outage={:.0} useful={:.0} rule=newest-useful against=oldest-useful",
            minutes(outage),
            minutes(useful)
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
    let Attack { messages_per_second: rate, outage, useful: ttl } = *attack;
    System { rate, outage, ttl, ..system_with("") }
}

/// Both policies, with their names in a replay.
const POLICIES: [(&str, InOrder); 2] = [
    ("LIFO", InOrder { is_lifo: true, safety_margin: Some(secs(5)) }),
    ("FIFO", InOrder { is_lifo: false, safety_margin: Some(secs(5)) }),
];

fn measure(attack: &Attack) -> [Percent; 2] {
    let system = system_under(attack);
    POLICIES.map(|(_, policy)| {
        let judged =
            pooled(&system, RUNS, &|| Box::new(policy)).span(system.measured_period.0, system.measured_period.1);
        Percent::of(ratio(judged.on_time, judged.notifications))
    })
}

/// The three quantities that decide how many notifications LIFO lets expire.
fn describe_backlog(attack: &Attack) -> String {
    let system = system_under(attack);
    format!(
        "the outage left a backlog of about {}, the workers had {} of headroom to drain it, and the TTL was {}",
        figures::number(system.rate * system.outage.as_secs(), 0, ""),
        figures::number(system.capacity() - system.rate, 1, "messages/s"),
        format_time(system.ttl)
    )
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attack.outage == Time::ZERO,
        assumes: "",
        instead: |_| "your attack did not include an outage".into(),
        ask: |_| "what has to happen before the processing order matters?",
    },
    Diagnosis {
        misconception: Some("the_worse_the_outage"),
        applies: |outcome| outcome.attacked[1] < TARGET_MET && outcome.attack.outage > outcome.attack.useful,
        assumes: "a longer outage always shows the difference more clearly",
        instead: |outcome| {
            format!(
                "the outage lasted {} longer than the TTL, so its earliest notifications expired before the workers \
                 recovered and were lost in either order",
                format_time(outcome.attack.outage - outcome.attack.useful)
            )
        },
        ask: |_| "which notifications can still be delivered on time once the workers recover?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[1] < TARGET_MET,
        assumes: "",
        instead: |outcome| {
            format!(
                "even FIFO missed its target, by {:.2} percentage points",
                TARGET_MET.0 - outcome.attacked[1].0
            )
        },
        ask: |_| "how long can a message wait with FIFO, and how does that compare with your TTL?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.attacked[0] >= TARGET_MET,
        assumes: "",
        instead: |outcome| {
            format!(
                "even LIFO sent nearly everything on time: {}",
                describe_backlog(&outcome.attack)
            )
        },
        ask: |_| "when new messages go first, how long does the oldest message wait, compared with your TTL?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |outcome| {
            format!(
                "you have the right effect, but LIFO's on-time rate is {:.2} percentage points too high: {}",
                outcome.attacked[0].0 - TARGET_MISSED.0,
                describe_backlog(&outcome.attack)
            )
        },
        ask: |_| "what would make the backlog larger, or make more of it expire before LIFO reaches it?",
    },
];
