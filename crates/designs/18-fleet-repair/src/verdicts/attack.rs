//! Step `attack`: a bad update that turns a careful controller against the fleet, unless its repairs have probation.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::lab::{self, policy_with, system_with};
use crate::model::system::{NEEDED, NODES, Outcome, in_minutes, minutes};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::format::counted;
use design_kit::replay::Replay;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{at_least, at_most, pool};
use sim::Time;

/// A bad update.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attack {
    /// How many nodes start to fail their checks while they keep serving: 1 to 120.
    pub alarms: u32,
    /// How long any node works after each boot, before it hangs: 0 to 60 whole minutes.
    pub works_for: Time,
}

/// The target and the control, each with its name in figures and its lab settings.
const CONTROLLERS: [(&str, &str); 2] = [
    ("no probation", "policy=budget budget=25"),
    ("probation", "policy=budget budget=25 probation=30"),
];
/// How long the target's fleet must be unable to carry the load. Round answers that just use up the headroom, such as
/// 100 alarms and 10 minutes, reach about 120, so a limit near that would leave their verdicts to the seed.
const MIN_MINUTES_SHORT: f64 = 90.0;
/// How many nodes can be down while the rest still carry the load.
const HEADROOM: u32 = NODES as u32 - NEEDED;

/// Runs the attack against two controllers.
///
/// It passes when only the first leaves too few nodes serving.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<AttackResult>(answer)
}

#[derive(Clone)]
struct AttackResult {
    attack: Attack,
    target: Damage,
    control: Damage,
}

/// What an attack did under one controller.
#[derive(Clone)]
struct Damage {
    /// The mean over the runs.
    minutes_short: f64,
    /// The highest in any run.
    peak_down: u32,
}

impl Damage {
    fn describe(&self) -> String {
        if self.minutes_short > 0.0 {
            format!("was below {NEEDED} serving nodes for {:.1} min", self.minutes_short)
        } else {
            format!("never fell below {NEEDED} serving nodes")
        }
    }

    fn measure(settings: &str) -> Damage {
        let runs: Vec<Outcome> = pool::seeds(AttackResult::RUNS)
            .map(|seed| lab::run(settings, seed))
            .collect();
        Damage {
            minutes_short: f64::from(runs.iter().map(Outcome::minutes_short).sum::<u32>()) / runs.len() as f64,
            peak_down: runs.iter().map(Outcome::peak_down).max().unwrap_or(0),
        }
    }
}

/// The attack as lab settings.
fn incident(Attack { alarms, works_for }: Attack) -> String {
    format!(
        "fault=bad-update nodes={alarms} works_for={} run_lasts=3",
        in_minutes(works_for)
    )
}

impl AttackOutcome for AttackResult {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 8;

    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        check_range("alarms", attack.alarms, 1..=120, "it must be between 1 and 120")?;
        let works_for = in_minutes(attack.works_for);
        if works_for.fract() != 0.0 {
            return Err(format!(
                "`works_for` is {}; it must be a whole number of minutes",
                attack.works_for
            ));
        }
        if works_for > 60.0 {
            return Err(format!("`works_for` is {works_for} min; it must be at most 60 min"));
        }
        Ok(())
    }

    fn run(attack: Attack) -> Self {
        let [target, control] =
            CONTROLLERS.map(|(_, policy)| Damage::measure(&format!("{policy} {}", incident(attack))));
        AttackResult { attack, target, control }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.conditions().iter().all(|c| c.required.holds(c.value)) {
            return attempt.holds();
        }
        let observed = format!(
            "without probation, the fleet {} (required: at least {MIN_MINUTES_SHORT} min); with probation, it {} \
             (required: never)",
            self.target.describe(),
            self.control.describe()
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let time = |key, name, value, required| Condition { key, name, value, required, unit: "min", decimals: 1 };
        let (target, control) = (self.target.minutes_short, self.control.minutes_short);
        vec![
            time(
                "target",
                "time below 150 nodes without probation",
                target,
                at_least(MIN_MINUTES_SHORT),
            ),
            time("control", "time below 150 nodes with probation", control, at_most(0.0)),
        ]
    }

    fn lab_settings(&self) -> Lab {
        Lab {
            knobs: Some(format!("{} against=off {}", CONTROLLERS[0].1, incident(self.attack))),
            otherwise: "The lab compares the first controller with making no repairs. For the second controller, set \
                        probation to 30 minutes."
                .into(),
        }
    }

    fn replay(&self, seed: u64) -> Replay {
        let sides = CONTROLLERS.map(|(name, settings)| (name, policy_with(settings)));
        Pair::new(sides, &system_with(&incident(self.attack)), seed).into_replay()
    }

    fn is_clear_miss(&self) -> bool {
        self.target.minutes_short < MIN_MINUTES_SHORT / 2.0
    }
}

impl AttackResult {
    fn defeats_probation(&self) -> bool {
        self.control.minutes_short > 0.0
    }

    fn describe_recovery(&self) -> String {
        format!(
            "the first controller kept rebooting the nodes that hung, and each reboot bought another {} min of service",
            in_minutes(self.attack.works_for)
        )
    }

    fn describe_defeat_of_probation(&self) -> String {
        format!(
            "{}. With the second, probation ended before nodes were due for another reboot, so it moved on to others, \
             and up to {} were down at once. The attack must defeat only the first",
            self.describe_recovery(),
            self.control.peak_down
        )
    }
}

/// The reasons why an attack may fail to tell the two controllers apart.
static DIAGNOSES: &[Diagnosis<AttackResult>] = &[
    Diagnosis {
        misconception: None,
        applies: |result| result.attack.alarms <= HEADROOM,
        assumes: "",
        instead: |result| {
            format!(
                "the update raised {}, and the fleet can carry its load with that many nodes down, unless everyday \
                 faults take down too many others",
                counted(result.attack.alarms.into(), "alarm")
            )
        },
        ask: |_| "which nodes does the controller reboot, and how many can the fleet spare?",
    },
    Diagnosis {
        misconception: Some("harder_is_better"),
        applies: |result| result.attack.works_for == Time::ZERO,
        assumes: "an update does the most damage if no node can boot at all",
        instead: |result| {
            format!(
                "no rebooted node passed a check, so both controllers stopped at their limit. At most {} nodes were \
                 down at once, including everyday faults",
                result.target.peak_down.max(result.control.peak_down)
            )
        },
        ask: |_| "what does the first controller need to see before it moves on to another node?",
    },
    Diagnosis {
        misconception: Some("later_is_better"),
        applies: |result| result.defeats_probation() && result.attack.works_for >= minutes(30),
        assumes: "the later a node hangs, the better the attack",
        instead: AttackResult::describe_defeat_of_probation,
        ask: |_| "when does each controller stop counting a repair as unresolved?",
    },
    Diagnosis {
        misconception: None,
        applies: AttackResult::defeats_probation,
        assumes: "",
        instead: AttackResult::describe_defeat_of_probation,
        ask: |_| "how long is it from the start of a node's reboot until it is due for the next one?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |result| {
            format!(
                "{}. At most {} nodes were down at once",
                result.describe_recovery(),
                result.target.peak_down
            )
        },
        ask: |_| "how many of your nodes can that controller keep serving by rebooting them, and how many does that leave down?",
    },
];
