//! Step `attack`: a network fault and a worker outage, shorter than the key retention, that charge orders twice.

use crate::FOLDER;
use crate::lab::comparison::{Pair, count};
use crate::lab::knobs::{FAULT_DURATION, KNOBS, Proposal, WORKER_DOWNTIME, WORKER_STOPS_AFTER};
use crate::lab::{setup_with, side};
use crate::model::system::{Setup, Totals};
use crate::verdicts::duration::format_duration;
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, explain};
use design_kit::experiment::pool_runs;
use design_kit::lab::{Fact, LabSettings};
use design_kit::replay::Replay;
use design_kit::units::mins;
use judge::{Verdict, at_least, at_most};
use sim::Time;

/// The worker that the attack must defeat, and the one that must survive it.
const WORKERS: [Proposal; 2] = [Proposal::Outbox, Proposal::OutboxWithChecks];
/// How many orders must be charged twice.
const REQUIRED: u64 = 100;
const MAX_DOWNTIME: Time = mins(23 * 60 + 45);

/// What happens to every call to the provider during the fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NetworkFault {
    /// The connection is refused.
    RefusedConnections,
    /// The request is lost.
    LostRequests,
    /// The response is lost.
    LostResponses,
}

/// The faults to inject.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// The kind of fault.
    pub fault: NetworkFault,
    /// How long it lasts: 1 to 30 minutes.
    pub fault_duration: Time,
    /// When the worker stops, measured from the start of the fault: at most 60 minutes.
    pub worker_stops_after: Time,
    /// How long the worker is down: at most 23 hours and 45 minutes.
    pub worker_downtime: Time,
}

/// Runs the attack. It passes if only the worker that always retries charges orders twice.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

fn fault_settings(fault: NetworkFault) -> &'static str {
    match fault {
        NetworkFault::RefusedConnections => "rate=1 reorder=0 fault=outage",
        NetworkFault::LostRequests => "rate=1 reorder=0 fault=lost responses=0",
        NetworkFault::LostResponses => "rate=1 reorder=0 fault=lost responses=100",
    }
}

fn setup(attack: Attack) -> Setup {
    let Attack { fault, fault_duration, worker_stops_after, worker_downtime } = attack;
    Setup { fault_duration, worker_stops_after, worker_downtime, ..setup_with(fault_settings(fault)) }
}

/// Checks one field, and reports its value and the limit in the same units.
fn check_duration(field: &str, value: Time, min: Time, max: Time) -> Result<(), String> {
    if (min..=max).contains(&value) {
        return Ok(());
    }
    let (side, limit) = if value < min { ("least", min) } else { ("most", max) };
    let [value, limit] = [value, limit].map(format_duration);
    Err(format!("`{field}` is {value}; it must be at {side} {limit}"))
}

#[derive(Clone)]
struct Outcome {
    attack: Attack,
    target: Totals,
    control: Totals,
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 1;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        check_duration("fault_duration", attack.fault_duration, mins(1), mins(30))?;
        check_duration("worker_stops_after", attack.worker_stops_after, Time::ZERO, mins(60))?;
        check_duration("worker_downtime", attack.worker_downtime, Time::ZERO, MAX_DOWNTIME)
    }

    fn run(attack: Attack) -> Outcome {
        let setup = setup(attack);
        let [target, control] =
            WORKERS.map(|worker| pool_runs(Self::RUNS, |seed| side(worker, &setup, seed).run.finish()));
        Outcome { attack, target, control }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.target.repeated >= REQUIRED && self.control.repeated == 0 {
            return attempt.holds();
        }
        let observed = format!(
            "the worker charged {} of {} orders twice",
            count(self.target.repeated),
            count(self.target.orders)
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let [target, control] = [self.target.repeated as usize, self.control.repeated as usize];
        vec![
            Condition::count(
                "target",
                "orders charged twice, always retrying",
                target,
                at_least(REQUIRED as f64),
            ),
            Condition::count("control", "orders charged twice, with checks", control, at_most(0.0)),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        vec![
            Fact::new(
                "repeated_target",
                "Orders charged twice, always retrying",
                self.target.repeated as f64,
                "",
                0,
            ),
            Fact::new(
                "repeated_control",
                "Orders charged twice, with checks",
                self.control.repeated as f64,
                "",
                0,
            ),
        ]
    }

    fn lab_settings(&self) -> judge::replay::Lab {
        LabSettings::new(&KNOBS)
            .argument("protocol=outbox against=checks")
            .argument(fault_settings(self.attack.fault))
            .set(&FAULT_DURATION, self.attack.fault_duration.as_secs() / 60.0)
            .set(&WORKER_STOPS_AFTER, self.attack.worker_stops_after.as_secs() / 60.0)
            .set(&WORKER_DOWNTIME, self.attack.worker_downtime.as_secs() / 3_600.0)
            .into_replay_lab("")
    }

    fn replay(&self, seed: u64) -> Replay {
        Pair(WORKERS.map(|worker| side(worker, &setup(self.attack), seed))).into_replay()
    }

    fn is_clear_miss(&self) -> bool {
        self.target.repeated < REQUIRED / 2
    }
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("any_failure_will_do"),
        applies: |outcome| outcome.attack.fault != NetworkFault::LostResponses,
        assumes: "any failed attempt can lead to a second charge",
        instead: |_| "no request reached the provider during the fault, so those attempts charged nobody".into(),
        ask: |_| "which fault leaves an order pending although its card has been charged?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.target.repeated > 0,
        assumes: "",
        instead: |_| "some pending orders outlived their keys, but too few".into(),
        ask: |_| "which orders were those, and how could there be more of them?",
    },
    Diagnosis {
        misconception: None,
        applies: |Outcome { attack, .. }| attack.worker_stops_after >= attack.fault_duration + mins(1),
        assumes: "",
        instead: |_| "the worker had time to resolve the pending orders after the fault ended".into(),
        ask: |_| "what has to be in the outbox when the worker stops?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |_| "every retry arrived while its key was still stored, so the provider recognised it".into(),
        ask: |_| "how old is the oldest pending order's key when the worker restarts?",
    },
];
