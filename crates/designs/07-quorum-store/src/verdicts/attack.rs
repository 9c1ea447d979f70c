//! Step `attack`: message delays and losses that make one write and two successive reads non-linearizable.

use crate::FOLDER;
use crate::lab::diagram::{describe_reads, diagram};
use crate::model::system::TIMEOUT;
use crate::model::timeline::{self, DEFAULT_DELAY, FIRST_READ, History, LOST, REPLICAS, ReadRepair};
use design_kit::attack::{AttackOutcome, AttackTrial, Attempt, Condition, Diagnosis, check_range, explain};
use design_kit::lab::{Chart, Column, Fact, Table, View};
use design_kit::replay::{EVENTS, Replay};
use design_kit::{Axis, replay};
use figures::number;
use judge::replay::Lab;
use judge::verdict::Verdict;
use judge::{at_least, at_most};
use sim::{Time, ms, secs};

pub use crate::model::timeline::Attack;

/// The number of messages that an attack may drop.
const MAX_LOST_MESSAGES: usize = 3;
/// The longest delay of a message, and the longest pause.
const MAX_DELAY: Time = ms(500);

/// Runs the attack against two stores: one with background read repair and one with blocking read repair.
///
/// It passes if the history is non-linearizable only with background read repair, and only under the attack.
#[track_caller]
pub fn run(answer: fn() -> Attack) -> AttackTrial {
    AttackTrial::run::<Outcome>(answer)
}

/// The histories of both stores. The one with background read repair comes first.
#[derive(Clone)]
struct Outcome {
    attack: Attack,
    /// With normal delays and no clock skew.
    baseline: [History; 2],
    attacked: [History; 2],
}

impl AttackOutcome for Outcome {
    const FOLDER: &'static str = FOLDER;
    const RUNS: u64 = 1;
    type Attack = Attack;

    fn validate(attack: &Attack) -> Result<(), String> {
        for (name, deliveries) in [
            ("write", attack.write),
            ("first", attack.first),
            ("second", attack.second),
        ] {
            if let Some(delay) = deliveries.into_iter().flatten().find(|delay| *delay > MAX_DELAY) {
                return Err(format!(
                    "`{name}` has a delay of {delay}; each delay must be at most {MAX_DELAY}"
                ));
            }
        }
        check_range(
            "pause",
            attack.pause,
            Time::ZERO..=MAX_DELAY,
            &format!("it must be at most {MAX_DELAY}"),
        )?;
        let clock = Time::ZERO..=secs(10);
        check_range("clock_behind", attack.clock_behind, clock, "it must be at most 10 s")
    }

    fn run(attack: Attack) -> Outcome {
        let normal = [timeline::after(DEFAULT_DELAY); REPLICAS];
        let harmless = Attack { write: normal, first: normal, second: normal, clock_behind: Time::ZERO, ..attack };
        Outcome { attack, baseline: run_both(&harmless), attacked: run_both(&attack) }
    }

    fn judge(&self, attempt: &Attempt<Self>) -> Verdict {
        let [background, blocking] = &self.attacked;
        let is_allowed = self.attack.clock_behind == Time::ZERO && lost(&self.attack) <= MAX_LOST_MESSAGES;
        if self.baseline_is_healthy()
            && is_allowed
            && background.answered()
            && !background.is_linearizable
            && blocking.is_linearizable
        {
            return attempt.holds();
        }
        let verdict = Verdict { observed: describe_both(&self.attacked), ..attempt.fails() };
        explain(verdict, self, DIAGNOSES)
    }

    fn conditions(&self) -> Vec<Condition> {
        let [background, blocking] = &self.attacked;
        let returned = background.reads.iter().filter(|read| read.answer.is_some()).count();
        vec![
            Condition {
                key: "clock_skew",
                name: "clock skew",
                value: self.attack.clock_behind.as_ms(),
                required: at_most(0.0),
                unit: "ms",
                decimals: 0,
            },
            Condition::count(
                "lost_messages",
                "messages dropped",
                lost(&self.attack),
                at_most(MAX_LOST_MESSAGES as f64),
            ),
            Condition::count("reads_returned", "reads that returned a value", returned, at_least(2.0)),
            Condition::count(
                "target",
                "anomalies with background read repair",
                (!background.is_linearizable).into(),
                at_least(1.0),
            ),
            Condition::count(
                "control",
                "anomalies with blocking read repair",
                (!blocking.is_linearizable).into(),
                at_most(0.0),
            ),
        ]
    }

    fn observations(&self) -> Vec<Fact> {
        let [background, blocking] = &self.attacked;
        let flag = |key, label, value: bool| Fact::new(key, label, value.into(), "", 0);
        vec![
            flag(
                "linearizable_target",
                "Linearizable with background read repair",
                background.is_linearizable,
            ),
            flag(
                "linearizable_control",
                "Linearizable with blocking read repair",
                blocking.is_linearizable,
            ),
            flag("reads_completed", "Both reads returned a value", background.answered()),
            flag(
                "baseline_healthy",
                "Both stores work without the attack",
                self.baseline_is_healthy(),
            ),
            Fact::new("lost_messages", "Messages dropped", lost(&self.attack) as f64, "", 0),
            Fact::new("clock_skew", "Clock skew", self.attack.clock_behind.as_ms(), "ms", 0),
        ]
    }

    fn lab_settings(&self) -> Lab {
        let otherwise = "The lab uses random delays, so it can't reproduce the ones you chose.";
        Lab { knobs: None, otherwise: otherwise.into() }
    }

    fn replay(&self, _seed: u64) -> Replay {
        build_replay(&self.attack)
    }
}

pub(crate) fn run_both(attack: &Attack) -> [History; 2] {
    [ReadRepair::Background, ReadRepair::Blocking].map(|repair| timeline::run(attack, repair))
}

fn lost(attack: &Attack) -> usize {
    let all = attack.write.iter().chain(&attack.first).chain(&attack.second);
    all.filter(|delivery| **delivery == LOST).count()
}

/// Describes what the reads returned in both stores.
fn describe_both([background, blocking]: &[History; 2]) -> String {
    let background = describe_reads(NAMES[0], background);
    format!("{background}; {}", describe_reads(NAMES[1], blocking))
}

impl Outcome {
    fn baseline_is_healthy(&self) -> bool {
        self.baseline
            .iter()
            .all(|history| history.is_linearizable && history.answered())
    }

    /// When the second read reached the replicas of the store with background read repair.
    fn second_read_arrival(&self) -> Time {
        self.attacked[0].reads[1].requested()
    }
}

static DIAGNOSES: &[Diagnosis<Outcome>] = &[
    Diagnosis {
        misconception: Some("clocks_are_to_blame"),
        applies: |outcome| outcome.attack.clock_behind > Time::ZERO,
        assumes: "ordering anomalies are caused by clock skew",
        instead: |_| {
            "clock skew is outside the rules of this attack, which assumes that timestamps are correctly ordered, so \
             `clock_behind` must be 0 ms"
                .into()
        },
        ask: |_| "can you do it with only delayed and lost messages?",
    },
    Diagnosis {
        misconception: Some("one_failure_more"),
        applies: |outcome| lost(&outcome.attack) > MAX_LOST_MESSAGES,
        assumes: "losing more messages causes more anomalies",
        instead: |outcome| {
            let dropped = lost(&outcome.attack);
            let excess = format!("the attack may drop at most three messages, and yours drops {dropped}");
            if outcome.attacked[0].is_linearizable {
                excess
            } else {
                format!("{excess}; apart from that, it works")
            }
        },
        ask: |_| "which of your lost messages could be delayed instead?",
    },
    Diagnosis {
        misconception: None,
        applies: |outcome| !outcome.attacked[0].answered(),
        assumes: "",
        instead: |outcome| {
            let is_first = outcome.attacked[0].reads[0].answer.is_none();
            let which = if is_first { "first" } else { "second" };
            format!("the {which} read got fewer than two replies within {TIMEOUT}, so it can't reveal an anomaly")
        },
        ask: |_| "which two replies does each read need, and when do they arrive?",
    },
    Diagnosis {
        misconception: Some("mends_are_never_in_time"),
        applies: |outcome| {
            outcome.attacked[0].is_linearizable && !timeline::run(&outcome.attack, ReadRepair::Never).is_linearizable
        },
        assumes: "background read repair is always too late for the next read",
        instead: |outcome| {
            format!(
                "the attack would have worked without repair, but the first read's repairs arrived at {}, and the \
                 second read queried the replicas at {}, so it found the new value",
                outcome.attacked[0].repaired_at().unwrap_or(Time::MAX),
                outcome.second_read_arrival()
            )
        },
        ask: |_| "when does the first read send its repairs, and what does it wait for before sending them?",
    },
    Diagnosis {
        misconception: Some("slow_answers_turn_time_round"),
        applies: |outcome| {
            outcome.attacked[0].stored_by(FIRST_READ + DEFAULT_DELAY) >= timeline::QUORUM
                && outcome.attack.has_slow_replies()
        },
        assumes: "slow replies are enough to make a read go back in time",
        instead: |_| {
            "at least two replicas had the new value when the first read queried them, so any two replies included it"
                .into()
        },
        ask: |_| "how many replicas should the write have reached when the second read queries them?",
    },
    Diagnosis {
        misconception: Some("a_failed_write_leaves_nothing"),
        applies: |outcome| {
            outcome.attacked[0].written.is_none() && outcome.attacked[0].stored_by(outcome.second_read_arrival()) == 0
        },
        assumes: "a write either succeeds or leaves no trace",
        instead: |_| "no replica had the new value when either read queried them, so neither could return it".into(),
        ask: |_| "what does a write leave behind if it reaches only one replica, and which reads can see it?",
    },
    Diagnosis {
        misconception: None,
        applies: |_| true,
        assumes: "",
        instead: |outcome| {
            format!(
                "{}; {}",
                describe_spread(&outcome.attacked[0], outcome.second_read_arrival()),
                describe_obstacle(&outcome.attacked[0])
            )
        },
        ask: |_| "which two replicas does each read hear from first, and which value does each of them have?",
    },
];

/// Says what kept a history linearizable although both of its reads returned.
fn describe_obstacle(history: &History) -> &'static str {
    match history.reads[0].answer {
        None | Some((_, timeline::OLD)) => {
            "the first read did not see the write, which had not succeeded yet, so either result of the second read \
             is consistent with it"
        }
        Some(_) => {
            "the first read saw the write, but so did the second, because one of its first two replies came from a \
             replica that had the new value"
        }
    }
}

/// Describes how far the write and the first read's repairs had spread when the second read arrived.
pub(crate) fn describe_spread(history: &History, second_read_arrival: Time) -> String {
    let write = format!(
        "when the second read arrived, the write had reached {} of the 3 replicas",
        history.stored_by(second_read_arrival)
    );
    match history.repaired_by(second_read_arrival) {
        0 => format!("{write}, and the first read's repairs had reached no others"),
        repaired => format!("{write}, and the first read's repairs had reached {repaired} more"),
    }
}

const NAMES: [&str; 2] = ["background read repair", "blocking read repair"];

/// Builds the replay of the attack against both stores.
pub(crate) fn build_replay(attack: &Attack) -> Replay {
    let histories = run_both(attack);
    let mut facts = Vec::new();
    for (side, t) in histories.iter().enumerate() {
        let column = Column::new(side, NAMES[side]);
        let [first, second] = t
            .reads
            .map(|r| r.answer.map_or(TIMEOUT, |(at, _)| at - r.begun).as_ms());
        let fact = Fact::new("read0", "Latency of the first read", first, "ms", 0);
        facts.push(column.fact(Axis::Performance, fact));
        let fact = Fact::new("read1", "Latency of the second read", second, "ms", 0);
        facts.push(column.fact(Axis::Performance, fact));
    }
    let row = |what: &str, of: &dyn Fn(&History) -> String| vec![what.to_owned(), of(&histories[0]), of(&histories[1])];
    let returned = |t: &History, read: usize| t.reads[read].answer.map_or("no result", |(_, value)| value).to_owned();
    let count = |n: usize| number(n as f64, 0, "");
    let when = |at: Option<Time>| at.map_or("never".into(), |at| number(at.as_ms(), 0, "ms"));
    let view = View {
        summary: format!("In the store {}.", describe_both(&histories)),
        charts: vec![
            Chart::new(
                EVENTS,
                "One write and two reads, with background read repair.",
                diagram("replay-07-plain", &histories[0], NAMES[0]),
            ),
            Chart::new(
                "mending",
                "The same operations, with blocking read repair.",
                diagram("replay-07-mending", &histories[1], NAMES[1]),
            ),
        ],
        facts,
        table: Table {
            caption: "What each read returned".into(),
            head: vec![String::new(), NAMES[0].into(), NAMES[1].into()],
            rows: vec![
                row("first read", &|t| returned(t, 0)),
                row("second read", &|t| returned(t, 1)),
                row("replicas that the write reached before the second read", &|t| {
                    count(t.stored_by(t.reads[1].requested()))
                }),
                row("other replicas repaired by the first read by then", &|t| {
                    count(t.repaired_by(t.reads[1].requested()))
                }),
                row("time when the first read's repairs arrived", &|t| when(t.repaired_at())),
                row("time when the write succeeded", &|t| when(t.written)),
            ],
        },
    };
    replay::from_view(&view, NAMES, NAMES)
}
