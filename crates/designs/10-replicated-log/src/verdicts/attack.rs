//! Step `attack`: make the recommended configuration lose records, with no disk damaged and only one machine losing
//! power.

use crate::FOLDER;
use crate::lab::comparison::Pair;
use crate::model::policy::{Election, Settings};
use crate::model::system::schedules::{FaultKind, ScheduledFault};
use crate::model::system::{FLUSH_EVERY, Fate, System, SystemRun};
use crate::verdicts::trial::{Log, pooled};
use design_kit::Comparison;
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::comparison::Side;
use design_kit::lab::Fact;
use design_kit::replay::Replay;
use figures::number;
use judge::replay::Lab;
use judge::verdict::Verdict;
use sim::{Time, secs};

/// The start times of three faults, each from 5 s to 90 s.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Attack {
    /// When broker B crashes. It is down for 40 s.
    pub b_crashes: Time,
    /// When broker C crashes. It is down for 40 s.
    pub c_crashes: Time,
    /// When broker A, the leader, loses power. It is down for 5 s.
    pub a_loses_power: Time,
}

/// The number of records that the recommended configuration must lose.
const MIN_LOST: f64 = 1_200.0;
const CRASH_DURATION: Time = secs(40);
const POWER_CUT_DURATION: Time = secs(5);
const SIDES: [(&str, Election); 2] = [
    ("recommended configuration", Election::InSync),
    ("eligible leader replicas", Election::Eligible),
];

/// Runs the attack against both election policies.
///
/// It passes if the recommended configuration loses at least 1,200 records, and the same log with eligible leader
/// replicas loses none.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// Records lost per run, with the recommended configuration and with eligible leader replicas.
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    lost: [f64; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 3;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        let check_start = |field, at| check_range(field, at, secs(5)..=secs(90), "it must be between 5 s and 90 s");
        check_start("b_crashes", attack.b_crashes)?;
        check_start("c_crashes", attack.c_crashes)?;
        check_start("a_loses_power", attack.a_loses_power)
    }

    fn run(attack: Attack) -> Outcome {
        let lost = |(_, election)| {
            let system = system(&attack, election);
            pooled(&system, Self::RUNS, &|| Log::with_settings(system.settings)).per_run(Fate::Lost)
        };
        Outcome { attack, lost: SIDES.map(lost) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        let [recommended, eligible] = self.lost;
        if recommended >= MIN_LOST && eligible == 0.0 {
            return attempt.holds();
        }
        let observed = format!(
            "acknowledged records lost: {} with the recommended configuration (must be at least {}) and {} with \
             eligible leader replicas (must be 0)",
            number(recommended, 0, ""),
            number(MIN_LOST, 0, ""),
            number(eligible, 0, "")
        );
        explain(Verdict { observed, ..attempt.fails() }, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let lost = |key, name, value, required| Condition { key, name, value, required, unit: "", decimals: 0 };
        let [recommended, eligible] = self.lost;
        vec![
            lost(
                "target",
                "records lost with the recommended configuration",
                recommended,
                judge::at_least(MIN_LOST),
            ),
            lost(
                "control",
                "records lost with eligible leader replicas",
                eligible,
                judge::at_most(0.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let lost = |key, side: usize| {
            let label = format!("Acknowledged records lost, {}", SIDES[side].0);
            Fact::new(key, &label, self.lost[side], "", 0)
        };
        vec![lost("lost_target", 0), lost("lost_control", 1)]
    }

    fn lab_settings(&self) -> Lab {
        let otherwise = "The lab runs only its twelve built-in fault schedules, so it cannot show yours.".into();
        Lab { knobs: None, otherwise }
    }

    fn replay(&self, seed: u64) -> Replay {
        let side = |(name, election)| Side { name, run: SystemRun::new(&system(&self.attack, election), None, seed) };
        Pair::new(SIDES.map(side)).into_replay()
    }
}

fn system(attack: &Attack, election: Election) -> System {
    let fault = |broker, kind, from, lasts| ScheduledFault { broker, kind, from, until: from + lasts };
    let faults = vec![
        fault(1, FaultKind::Crashes, attack.b_crashes, CRASH_DURATION),
        fault(2, FaultKind::Crashes, attack.c_crashes, CRASH_DURATION),
        fault(0, FaultKind::LosesPower, attack.a_loses_power, POWER_CUT_DURATION),
    ];
    System { settings: Settings { election, ..Settings::RECOMMENDED }, faults, ..System::default() }
}

impl Attack {
    /// Whether the leader is the only ISR member when it comes back.
    fn isolates_leader(&self) -> bool {
        let System { crash_detection, catch_up_time, .. } = System::default();
        let is_out = |crashes: Time| {
            crashes + crash_detection < self.a_loses_power + POWER_CUT_DURATION
                && self.a_loses_power < crashes + CRASH_DURATION + catch_up_time
        };
        is_out(self.b_crashes) && is_out(self.c_crashes)
    }

    /// When the leader last flushed before it lost power.
    fn last_flush(&self) -> Time {
        let flushes = (0..4).map(|n| FLUSH_EVERY * n + FLUSH_EVERY / 3);
        let before = flushes.take_while(|at| *at < self.a_loses_power);
        before.last().unwrap_or(Time::ZERO)
    }

    fn spread(&self) -> Time {
        let all = [self.b_crashes, self.c_crashes, self.a_loses_power];
        all.into_iter().fold(Time::ZERO, Time::max) - all.into_iter().fold(Time::MAX, Time::min)
    }
}

/// Whether the recommended configuration elects A again after it has lost power.
fn re_elects_old_leader(attack: &Attack) -> bool {
    // Elections depend only on the faults, so any seed will do.
    let run = SystemRun::new(&system(attack, Election::InSync), None, 1).finish();
    run.leaders().iter().skip(1).find_map(|(_, leader)| *leader) == Some(0)
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("all_at_once_is_worst"),
        applies: |outcome| outcome.lost[0] == 0.0 && outcome.attack.spread() <= secs(2),
        assumes: "the most records are lost when all three brokers fail at once",
        instead: |_| {
            "the leader came back before the followers' crashes were detected, so it was removed from the ISR and a \
             follower with a complete log became leader"
                .into()
        },
        ask: |_| "which broker has to be the last ISR member?",
    },
    Diagnosis {
        misconception: Some("the_longer_alone_the_worse"),
        applies: |outcome| {
            outcome.lost[0] == 0.0
                && outcome.attack.isolates_leader()
                && outcome.attack.last_flush() >= outcome.attack.b_crashes.max(outcome.attack.c_crashes)
        },
        assumes: "the longer the leader is on its own, the more records it can lose",
        instead: |outcome| {
            format!(
                "the leader acknowledged nothing while it was on its own, and at {:.0} s it flushed all its records \
                 to disk",
                outcome.attack.last_flush().as_secs()
            )
        },
        ask: |_| "which acknowledged records has the leader not yet flushed, and when will it flush them?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.lost[0] == 0.0 && !re_elects_old_leader(&outcome.attack),
        assumes: "",
        instead: |_| {
            "a follower was still in the ISR when A came back, so it was elected instead of A, and it had every \
             acknowledged record"
                .into()
        },
        ask: |_| "how long must a follower be down before it leaves the ISR, and when does it rejoin?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.lost[0] == 0.0,
        assumes: "",
        instead: |_| {
            "A was the last ISR member and was elected again, but it had acknowledged nothing since its last flush"
                .into()
        },
        ask: |_| "when does the leader stop acknowledging records, and when did it last flush?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| outcome.lost[0] < MIN_LOST,
        assumes: "",
        instead: |outcome| {
            format!(
                "the attack works, but falls {} short: the leader came back without the records it had accepted \
                 since {:.0} s and was elected again, but only {:.1} s of those writes had been acknowledged",
                number((MIN_LOST - outcome.lost[0]).ceil(), 0, ""),
                outcome.attack.last_flush().as_secs(),
                outcome.lost[0] / System::default().rate
            )
        },
        ask: |_| {
            "how many records can be acknowledged between the leader's last flush and the moment that \
             acknowledgements stop?"
        },
    },
];
