//! Step `attack`: message delays and losses that make one write and two successive reads non-linearizable.

use super::FOLDER;
use super::system::TIME_OUT;
pub use super::timeline::Attack;
use super::timeline::{self, COPIES, FIRST_READ, LOST, Mending, Told, USUAL};
use crate::judged::{Struck, attack, explain, reasons, within};
use crate::lab::{Drawn, Table, View, measured};
use crate::replay::{self, EVENTS};
use figures::{About, SpaceTime, Span, number};
use judge::replay::Lab;
use judge::verdict::Verdict;
use sim::{Time, ms, secs};

/// Messages that may be lost.
const MOST_LOST: usize = 3;
/// The longest delay of a message, and the longest pause.
const LONGEST: Time = ms(500);

/// The store that mends afterwards, and the one that mends first.
type Shown = Struck<Attack, Told>;

attack! {
    /// Runs the attack against two stores: one with background read repair and one with blocking read repair.
    strike(1);
    /// Passes if the history is non-linearizable only with background read repair, and only under the attack.
    assert_passes;
}

/// What the attack does to both.
fn show(attack: Attack) -> Shown {
    let usual = [timeline::after(USUAL); COPIES];
    let calm = Attack { write: usual, first: usual, second: usual, clock_behind: Time::ZERO, ..attack };
    Struck::by(attack, &calm, both)
}

fn lab(_: &Attack) -> Lab {
    Lab {
        knobs: None,
        otherwise: "The lab uses random delays, so it can't reproduce the ones you chose.".into(),
    }
}

fn both(attack: &Attack) -> [Told; 2] {
    [Mending::Afterwards, Mending::First].map(|mending| timeline::run(attack, mending))
}

fn bounds(attack: &Attack) -> Result<(), String> {
    for (name, ways) in [
        ("write", attack.write),
        ("first", attack.first),
        ("second", attack.second),
    ] {
        if let Some(delay) = ways.into_iter().flatten().find(|delay| *delay > LONGEST) {
            return Err(format!(
                "`{name}` has a delay of {delay}; each delay must be at most {LONGEST}"
            ));
        }
    }
    within(
        "pause",
        attack.pause,
        Time::ZERO..=LONGEST,
        &format!("it must be at most {LONGEST}"),
    )?;
    let clock = Time::ZERO..=secs(10);
    within("clock_behind", attack.clock_behind, clock, "it must be at most 10 s")
}

fn lost(attack: &Attack) -> usize {
    let all = attack.write.iter().chain(&attack.first).chain(&attack.second);
    all.filter(|way| **way == LOST).count()
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        let [plain, mending] = &shown.struck;
        let lost = lost(&shown.attack);
        let outside = shown.attack.clock_behind > Time::ZERO || lost > MOST_LOST;
        let calm = shown.quiet.iter().all(|t| t.holds && t.answered());
        if calm && !outside && plain.answered() && !plain.holds && mending.holds {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = both_got(&shown.struck);
        explain(v, shown, REASONS)
    }
}

/// What the reads got from both stores.
fn both_got([plain, mending]: &[Told; 2]) -> String {
    let plain = words(NAMES[0], plain);
    format!("{plain}; {}", words(NAMES[1], mending))
}

fn words(who: &str, told: &Told) -> String {
    let [first, second] = told.reads.map(|read| match read.answer {
        Some((_, value)) => format!("the {value} value"),
        None => "no result".into(),
    });
    if first == second {
        return format!("with {who}, both reads got {first}");
    }
    format!("with {who}, the first read got {first} and the second got {second}")
}

impl Shown {
    /// When the second read asked the copies of the store that mends afterwards.
    fn second_asks(&self) -> Time {
        self.struck[0].reads[1].asked()
    }
}

reasons! {
    /// Why the attack does not count, or the store kept its promise.
    REASONS(s: Shown);

    clocks_are_to_blame when s.attack.clock_behind > Time::ZERO;
    assumes "ordering anomalies are caused by clock skew";
    instead "clock skew is outside the rules of this attack, which assumes that timestamps are correctly ordered, so `clock_behind` must be 0 ms";
    ask "can you do it with only delayed and lost messages?";

    one_failure_more when lost(&s.attack) > MOST_LOST;
    assumes "losing more messages causes more anomalies";
    instead "the attack may drop at most three messages, and yours drops {}",
        lost(&s.attack);
    ask "which of your lost messages could be delayed instead?";

    _ when !s.struck[0].answered();
    instead "a read never returned a value, so it can't reveal an anomaly";
    ask "which two replies does each read need, and when do they arrive?";

    mends_are_never_in_time when s.struck[0].holds && !timeline::run(&s.attack, Mending::Not).holds;
    assumes "background read repair is always too late for the next read";
    instead "the first read's repairs arrived at {}, and the second read queried the replicas at {}, so it found the new value",
        s.struck[0].mended_at().unwrap_or(Time::MAX), s.second_asks();
    ask "when does the first read send its repairs, and what does it wait for before sending them?";

    slow_answers_turn_time_round when
        s.struck[0].stored_by(FIRST_READ + USUAL) >= timeline::QUORUM && s.attack.has_slow_replies();
    assumes "slow replies are enough to make a read go back in time";
    instead "at least two replicas had the new value before the first read, so any two replies included it";
    ask "how many replicas should the write have reached when the second read queries them?";

    a_failed_write_leaves_nothing when s.struck[0].written.is_none() && s.struck[0].stored_by(s.second_asks()) == 0;
    assumes "a write either succeeds or leaves no trace";
    instead "no replica had the new value during either read, so neither read could return it";
    ask "what does a write leave behind if it reaches only one replica, and which reads can see it?";

    _ when true;
    instead "{}; the history is linearizable", reached(&s.struck[0], s.second_asks());
    ask "which two replicas does each read hear from first, and which value does each of them have?";
}

/// What the write and the mends of the first read had reached when the second read asked.
fn reached(told: &Told, second_asks: Time) -> String {
    let write = format!(
        "when the second read arrived, the write had reached {} of the 3 replicas",
        told.stored_by(second_asks)
    );
    match told.mended_by(second_asks) {
        0 => format!("{write}, and the first read's repairs had reached no others"),
        mended => format!("{write}, and the first read's repairs had reached {mended} more"),
    }
}

const NAMES: [&str; 2] = ["background read repair", "blocking read repair"];
const LANES: [&str; 5] = ["writer", "replica 1", "replica 2", "replica 3", "reader"];
const WRITER: usize = 0;
const READER: usize = 4;

/// Who sent what to whom, in one of the stores.
pub(super) fn diagram(id: &str, told: &Told, who: &str) -> SpaceTime {
    let about = About::new(
        id,
        format!("One write and two reads, with {who}"),
        format!("In the store {}.", words(who, told)),
    );
    let mut figure = SpaceTime::new(about, &LANES);
    for copy in 0..COPIES {
        // What is refused never arrived; what was lost neither.
        let arrived = told.stored[copy].map(Time::as_secs);
        figure = figure.message(WRITER, 0.0, copy + 1, arrived, "write");
    }
    for (read, label) in told.reads.iter().zip(["read 1", "read 2"]) {
        if read.begun == Time::MAX {
            continue;
        }
        let (begun, asked) = (read.begun.as_secs(), read.asked().as_secs());
        let end = read.answer.map_or(read.begun + USUAL * 4, |(at, _)| at);
        figure = figure.span(READER, begun, end.as_secs(), Span::Other, label);
        for (copy, (there, had)) in read.replies.into_iter().enumerate() {
            figure = figure.message(READER, begun, copy + 1, Some(asked), "");
            figure = figure.message(copy + 1, asked, READER, there.map(Time::as_secs), had);
        }
        for (copy, mended) in read.mended.iter().enumerate() {
            if let Some(at) = mended {
                let sent = (*at - USUAL).as_secs();
                figure = figure.message(READER, sent, copy + 1, Some(at.as_secs()), "repair");
            }
        }
        if let Some((at, value)) = read.answer {
            figure = figure.mark(READER, at.as_secs(), value);
        }
    }
    figure
}

/// Both stores under the attack.
fn draw(attack: &Attack, _: u64) -> replay::Shown {
    let told = both(attack);
    let mut facts = Vec::new();
    for (side, t) in told.iter().enumerate() {
        let name = NAMES[side];
        let [first, second] = t
            .reads
            .map(|r| r.answer.map_or(TIME_OUT, |(at, _)| at - r.begun).as_ms());
        measured! { facts, side, side, name;
            Performance "read0" "Latency of the first read" => first, "ms", 0;
            Performance "read1" "Latency of the second read" => second, "ms", 0;
        }
    }
    let row = |what: &str, of: &dyn Fn(&Told) -> String| vec![what.to_owned(), of(&told[0]), of(&told[1])];
    let got = |t: &Told, read: usize| t.reads[read].answer.map_or("no result", |(_, value)| value).to_owned();
    let count = |n: usize| number(n as f64, 0, "");
    let when = |at: Option<Time>| at.map_or("never".into(), |at| number(at.as_ms(), 0, "ms"));
    let view = View {
        summary: format!("In the store {}.", both_got(&told)),
        charts: vec![
            Drawn::new(
                EVENTS,
                "One write and two reads, with background read repair.",
                diagram("replay-07-plain", &told[0], NAMES[0]),
            ),
            Drawn::new(
                "mending",
                "The same operations, with blocking read repair.",
                diagram("replay-07-mending", &told[1], NAMES[1]),
            ),
        ],
        facts,
        table: Table {
            caption: "What each read returned".into(),
            head: vec![String::new(), NAMES[0].into(), NAMES[1].into()],
            rows: vec![
                row("first read", &|t| got(t, 0)),
                row("second read", &|t| got(t, 1)),
                row("replicas that the write reached before the second read", &|t| {
                    count(t.stored_by(t.reads[1].asked()))
                }),
                row("other replicas repaired by the first read by then", &|t| {
                    count(t.mended_by(t.reads[1].asked()))
                }),
                row("time when the first read's repairs arrived", &|t| when(t.mended_at())),
                row("time when the write succeeded", &|t| when(t.written)),
            ],
        },
    };
    replay::shown(&view, NAMES, NAMES)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::replay::checks;

    #[test]
    fn a_verdict_counts_what_the_mends_had_reached() {
        let a = timeline::after(ms(2));
        let attack = |pause| Attack {
            write: [timeline::after(ms(5)), LOST, LOST],
            first: [a; 3],
            pause,
            second: [a; 3],
            clock_behind: Time::ZERO,
        };
        checks::is_whole(&draw(&attack(ms(1)), 1));
        let instead = |attack: &Attack| {
            let [plain, _] = both(attack);
            reached(&plain, plain.reads[1].asked())
        };
        // The replies are there after 10 + 1 + 2 ms, the mends a millisecond later.
        let late = instead(&attack(ms(20)));
        assert!(late.ends_with("reached 1 of the 3 replicas, and the first read's repairs had reached 2 more"));
        let in_the_same_moment = instead(&attack(ms(0)));
        assert!(in_the_same_moment.ends_with("and the first read's repairs had reached 2 more"));
        let unheard = instead(&Attack { first: [a, a, LOST], ..attack(ms(20)) });
        assert!(unheard.ends_with("and the first read's repairs had reached no others"));
    }
}
