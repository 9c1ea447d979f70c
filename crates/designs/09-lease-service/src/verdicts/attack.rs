//! Step `attack`: a pause and a delay, each shorter than the lease, that defeat a clock check combined with a fencing
//! token.

use crate::FOLDER;
use crate::lab::comparison::{Pair, describe};
use crate::lab::knobs::{BuiltInPolicy, COMPARED_WITH, FAULT_DURATION, FAULT_START, KNOBS, MESSAGE_DELAY, POLICY};
use crate::model::system::{Incident, System, SystemRun};
use crate::verdicts::trial::format_time;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::comparison::Side;
use design_kit::lab::{Fact, LabSettings};
use design_kit::replay::Replay;
use judge::{Verdict, at_least, at_most};
use sim::{Time, ms, secs};

/// The policy that the attack must defeat.
const TARGET: BuiltInPolicy = BuiltInPolicy::ClockAndToken;
/// The policy that must survive it.
const CONTROL: BuiltInPolicy = BuiltInPolicy::ClockAndTokenFirst;
/// A write that is rejected for being later than this was not aimed at the right moment.
const NEAR_MISS: Time = ms(500);

/// The faults to inject into the holder.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// When the pause begins: from 4 s to 6 s.
    pub pauses_at: Time,
    /// How long the pause lasts: at most 12 s.
    pub pauses_for: Time,
    /// Messages sent within this time after the holder resumes are delayed by the same amount: at most 6 s.
    pub delay: Time,
}

/// Runs the attack against both stores. The run involves no randomness.
///
/// It passes if a late write is accepted only by the store that learns tokens from writes alone.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The same incident with each of the two stores.
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    /// With the store that learns tokens only from writes.
    target: Incident,
    /// With the store that also learns them from reads.
    control: Incident,
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 1;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let Attack { pauses_at, pauses_for, delay } = *attack;
        check_range(
            "pauses_at",
            pauses_at,
            secs(4)..=secs(6),
            "it must be between 4 s and 6 s",
        )?;
        check_range(
            "pauses_for",
            pauses_for,
            Time::ZERO..=secs(12),
            "it must be at most 12 s",
        )?;
        check_range("delay", delay, Time::ZERO..=secs(6), "it must be at most 6 s")
    }

    fn run(attack: Attack) -> Outcome {
        let [target, control] = sides(&attack, 0).map(|side| side.run.finish().incidents()[0]);
        Outcome { attack, target, control }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        if self.target.is_corrupted() && !self.control.is_corrupted() {
            return attempt.holds();
        }
        let observed = "the store accepted no write from the first worker after the second worker had read the list";
        explain(
            Verdict { observed: observed.into(), ..attempt.fails() },
            self,
            DIAGNOSES,
        )
    }

    fn conditions(&self) -> Vec<Condition> {
        let count = |key, name, happened: bool, required| Condition {
            key,
            name,
            value: happened.into(),
            required,
            unit: "",
            decimals: 0,
        };
        let Outcome { target, control, .. } = self;
        vec![
            Condition {
                key: "unrenewed",
                name: "longest time without a renewal",
                value: target.max_renewal_age.as_secs(),
                required: at_least(System::default().lease_duration.as_secs()),
                unit: "s",
                decimals: 1,
            },
            count(
                "handover",
                "handovers to the second worker",
                target.granted.is_some(),
                at_least(1.0),
            ),
            count(
                "target",
                "corrupted lists, learning tokens from writes",
                target.is_corrupted(),
                at_least(1.0),
            ),
            count(
                "control",
                "corrupted lists, with the other store",
                control.is_corrupted(),
                at_most(0.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let corrupted = |key, label, incident: &Incident| Fact::new(key, label, incident.is_corrupted().into(), "", 0);
        vec![
            corrupted(
                "corrupted_target",
                "Corrupted lists, learning tokens from writes",
                &self.target,
            ),
            corrupted(
                "corrupted_control",
                "Corrupted lists, with the other store",
                &self.control,
            ),
        ]
    }

    fn lab_settings(&self) -> judge::replay::Lab {
        LabSettings::new(&KNOBS)
            .choose(&POLICY, TARGET)
            .choose(&COMPARED_WITH, CONTROL)
            .argument("tail=no prepares=1 incidents=1")
            .set(&FAULT_START, self.attack.pauses_at.as_secs())
            .set(&FAULT_DURATION, self.attack.pauses_for.as_secs())
            .set(&MESSAGE_DELAY, self.attack.delay.as_secs())
            .into_replay_lab("")
    }

    fn replay(&self, seed: u64) -> Replay {
        crate::verdicts::replay::replay(|| Pair::new(sides(&self.attack, seed)))
    }
}

/// Sets up the attack against the target and the control.
fn sides(attack: &Attack, seed: u64) -> [Side<SystemRun>; 2] {
    let system = System {
        fault_start: Some(attack.pauses_at),
        fault_duration: attack.pauses_for,
        delay: attack.delay,
        is_heavy_tailed: false,
        preparation_time: secs(1),
        incidents: 1,
        ..System::default()
    };
    [TARGET, CONTROL].map(|policy| Side {
        name: POLICY.option(policy).label,
        run: SystemRun::new(&system, &|| policy.build(secs(10)), seed),
    })
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("the_later_the_worse"),
        applies: |outcome| overshoot(outcome).is_some_and(|by| by > NEAR_MISS),
        assumes: "the later a write arrives, the more harm it does",
        instead: what_happened,
        ask: |_| "when does this store learn the new token?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| overshoot(outcome).is_some(),
        assumes: "",
        instead: what_happened,
        ask: |_| "how could the same write arrive slightly earlier?",
    },
    Diagnosis {
        misconception: Some("whoever_wakes_writes"),
        applies: |Outcome { target, .. }| target.read.is_some() && target.stopped <= target.fault_start,
        assumes: "a holder always writes again when it resumes",
        instead: |_| {
            "the lease changed hands, but the first worker checked its clock when it resumed, and sent no more writes"
                .into()
        },
        ask: |_| "during which part of a round has the holder checked its clock but not yet written?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.target.granted.is_none(),
        assumes: "",
        instead: why_no_handover,
        ask: |_| {
            "when does the lease expire, when does the second worker next request it, and when does the next renewal \
             arrive?"
        },
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: what_happened,
        ask: |_| "when does the first worker send its last write, and when would that write have to arrive?",
    },
];

/// How long after the second worker's first write the late write arrived, if there was one.
fn overshoot(Outcome { target, .. }: &Outcome) -> Option<Time> {
    Some(target.late?.arrived - target.wrote?)
}

/// Describes the target's incident as the second half of a sentence.
fn what_happened(outcome: &Outcome) -> String {
    let sentence = describe(&outcome.target).replacen("The", "the", 1);
    let clause = sentence.trim_end_matches('.');
    match overshoot(outcome) {
        Some(by) => format!("{clause}, because it came {:.2} s too late", by.as_secs()),
        None => clause.into(),
    }
}

/// Explains how close the second worker came to acquiring the lease.
fn why_no_handover(Outcome { target, .. }: &Outcome) -> String {
    let (gap, term) = (format_time(target.max_renewal_age), System::default().lease_duration);
    if target.max_renewal_age < term {
        let missing = (term - target.max_renewal_age).as_secs();
        format!(
            "the lease never expired: the longest time between renewals was {gap}, which is {missing:.2} s too short"
        )
    } else {
        format!(
            "the lease expired, but the first worker's request arrived after {gap}, before the second worker's next \
             one, so the first worker acquired the lease again"
        )
    }
}
