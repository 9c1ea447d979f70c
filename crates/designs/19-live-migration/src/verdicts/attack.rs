//! Step `attack`: an import that makes a rollback miss its promised time, unless the import is throttled.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::{script_with, system_with};
use crate::model::system::{self, Event, IMPORT_ROWS, System, SystemRun, hours, minutes};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::replay::Replay;
use figures::number;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{at_least, at_most};
use sim::Time;

/// An import that starts at the cutover, and the order to roll back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attack {
    /// The rows imported per second: 100 to 2,000.
    pub import_rate: u32,
    /// How long after the cutover the rollback is ordered: 1 minute to 24 hours.
    pub rollback_after: Time,
}

/// The lab settings for the team's runbook.
const RUNBOOK: &str = "policy=pause";
const PROMISED_MINUTES: f64 = 15.0;
/// How long the attack must make the rollback take.
const REQUIRED_MINUTES: f64 = 40.0;

/// Runs the attack with and without a throttle on the import.
///
/// It passes when only the unthrottled import makes the rollback far slower than promised.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<AttackResult>(answer)
}

fn system_under(attack: Attack, import_throttled: bool) -> System {
    System {
        import_rate: attack.import_rate.into(),
        rollback_after: Some(attack.rollback_after),
        import_throttled,
        ..system_with(RUNBOOK)
    }
}

#[derive(Clone)]
struct Rollback {
    minutes: f64,
    /// The backlog when it was ordered.
    backlog: f64,
}

impl Rollback {
    fn measure(attack: Attack, throttled: bool) -> Rollback {
        let outcome = system::run(&system_under(attack, throttled), script_with(RUNBOOK));
        let times = outcome.first(Event::RollbackOrdered).zip(outcome.rollback_time());
        let (ordered, took) = times.expect("a valid attack can delay the rollback, but not prevent it");
        Rollback { minutes: took.as_secs() / 60.0, backlog: outcome.at(ordered).backlog }
    }

    fn duration(&self) -> String {
        let seconds = (self.minutes * 60.0).round() as u64;
        match (seconds / 60, seconds % 60) {
            (0, seconds) => format!("{seconds} s"),
            (minutes, seconds) => format!("{minutes} min {seconds} s"),
        }
    }
}

#[derive(Clone)]
struct AttackResult {
    attack: Attack,
    unthrottled: Rollback,
    throttled: Rollback,
}

impl AttackOutcome for AttackResult {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 1;

    type Attack = Attack;

    fn validate(&Attack { import_rate, rollback_after }: &Attack) -> Result<(), String> {
        let allowed = "it must be between 100 and 2,000";
        check_range("import_rate", import_rate, 100..=2_000, allowed)?;
        let allowed = "it must be between 1 minute and 24 hours";
        check_range("rollback_after", rollback_after, minutes(1)..=hours(24), allowed)
    }

    fn run(attack: Attack) -> Self {
        let [unthrottled, throttled] = [false, true].map(|throttled| Rollback::measure(attack, throttled));
        AttackResult { attack, unthrottled, throttled }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        let (took, throttled) = (self.unthrottled.duration(), self.throttled.duration());
        if self.conditions().iter().all(|c| c.required.holds(c.value)) {
            let observed = format!(
                "The team promised {PROMISED_MINUTES} min, but the rollback took {took}, because it began with a \
                 backlog of {}. With the import throttled, it took {throttled}.",
                self.backlog()
            );
            return Verdict { observed, ..attempt.holds() };
        }
        let observed = format!(
            "without the throttle, the rollback took {took} (required: at least {REQUIRED_MINUTES} min); with it, the \
             rollback took {throttled} (required: at most {PROMISED_MINUTES} min)"
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let time = |key, name, value, required| Condition { key, name, value, required, unit: "min", decimals: 1 };
        let (target, control) = (self.unthrottled.minutes, self.throttled.minutes);
        let (slow, on_time) = (at_least(REQUIRED_MINUTES), at_most(PROMISED_MINUTES));
        vec![
            time("target", "rollback time without the throttle", target, slow),
            time("control", "rollback time with the throttle", control, on_time),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let rate = (self.attack.import_rate + 50) / 100 * 100;
        let after = (self.attack.rollback_after.as_secs() / 60.0).round();
        Lab {
            knobs: Some(format!("{RUNBOOK} against=proxy import={rate} rollback={after}")),
            otherwise: "The lab rounds your attack to 100 rows/s and to whole minutes, and compares two runbooks. For \
                        the second run, turn on “Throttle the import”."
                .into(),
        }
    }

    fn replay(&self, _seed: u64) -> Replay {
        let run = |throttled| SystemRun::new(&system_under(self.attack, throttled), script_with(RUNBOOK));
        Pair::of_runs([("unthrottled import", run(false)), ("throttled import", run(true))]).into_replay()
    }

    /// Nothing is random, so another run would give the same result.
    fn is_clear_miss(&self) -> bool {
        true
    }
}

impl AttackResult {
    fn backlog(&self) -> String {
        number(self.unthrottled.backlog, 0, "writes")
    }

    /// When the import ends, unless a rollback stops it.
    fn import_ends(&self) -> Time {
        Time::from_ms_f64(1e3 * IMPORT_ROWS / f64::from(self.attack.import_rate))
    }

    /// The slowest rollback at this import rate.
    fn worst_case(&self) -> Rollback {
        Rollback::measure(Attack { rollback_after: self.import_ends(), ..self.attack }, false)
    }
}

/// The reasons why a rollback may be too quick. The order's time is blamed only if changing it alone would pass.
static DIAGNOSES: &[Diagnosis<AttackResult>] = &[
    Diagnosis {
        misconception: None,
        applies: |result| result.worst_case().minutes < REQUIRED_MINUTES,
        assumes: "",
        instead: |result| {
            format!(
                "the rollback began with a backlog of {}. At this import rate, replication never falls far enough \
                 behind, whenever the rollback is ordered",
                result.backlog()
            )
        },
        ask: |_| "how many of the imported rows can replication apply while the import is still running?",
    },
    Diagnosis {
        misconception: Some("sooner_is_slower"),
        applies: |result| result.attack.rollback_after < result.import_ends(),
        assumes: "a rollback is slow whenever it interrupts the import",
        instead: |result| {
            format!(
                "the order stopped the import when the backlog had reached only {}",
                result.backlog()
            )
        },
        ask: |_| "how large a backlog do you need, and how long does your import take to build it?",
    },
    Diagnosis {
        misconception: Some("later_is_slower"),
        applies: |_| true,
        assumes: "the imported rows wait for the rollback, however late it is ordered",
        instead: |result| {
            format!(
                "the import ended after {:.1} min, and the backlog was down to {} when the rollback was ordered",
                result.import_ends().as_secs() / 60.0,
                result.backlog()
            )
        },
        ask: |_| "what happens to the backlog once the import has ended?",
    },
];
