//! One write, and two reads one after the other, with every delay given: what two stores answer.
//!
//! Nothing is drawn at random here, so time is added up by hand. Three copies hold the old value; R = W = 2. The store that mends after its
//! answers does so like the simulated one: when all three copies have replied.

use super::system::TIME_OUT;
use judge::register::{Did, Op, linearizable};
use sim::{Time, ms, ns};

// The released name. It is here because `aliases` depends on this module.
#[doc(hidden)]
pub use self::Delivery as Way;

/// How a message is delivered: after a delay, or never.
pub type Delivery = Option<Time>;

/// A message that arrives after this delay.
pub const fn after(delay: Time) -> Delivery {
    Some(delay)
}

/// A message that never arrives.
pub const LOST: Delivery = None;

/// The delays and losses of the messages for one write and two reads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attack {
    /// The write to replicas 1, 2 and 3.
    pub write: [Delivery; COPIES],
    /// The replies from replicas 1, 2 and 3 to the first read.
    pub first: [Delivery; COPIES],
    /// The time from the end of the first read to the start of the second: at most 500 ms.
    pub pause: Time,
    /// The replies from replicas 1, 2 and 3 to the second read.
    pub second: [Delivery; COPIES],
    /// How far the writer's clock is behind the clock that timestamped the old value: at most 10 s. It must be 0 to pass.
    pub clock_behind: Time,
}

impl Attack {
    /// Does a reply to a read come late, or never?
    pub(super) fn has_slow_replies(&self) -> bool {
        let mut replies = self.first.iter().chain(&self.second);
        replies.any(|way| way.is_none_or(|delay| delay > USUAL))
    }
}

/// Copies.
pub const COPIES: usize = 3;
/// Answers that a read and a write await.
pub const QUORUM: usize = 2;
/// How long messages take that a schedule says nothing about.
pub const USUAL: Time = ms(1);
/// When the first read begins, from the beginning of the write.
pub const FIRST_READ: Time = ms(10);
/// The old value and the new one.
const OLD: &str = "old";
const NEW: &str = "new";

/// When a read sends the new value on to copies that did not show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mending {
    /// Never.
    Not,
    /// Once all copies have replied; the read is answered long before, if one of them is slow.
    Afterwards,
    /// When a quorum has replied, and the read waits until a quorum has the new value.
    First,
}

/// One read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    /// When it began.
    pub begun: Time,
    /// When it was answered, and with what; `None`: never.
    pub answer: Option<(Time, &'static str)>,
    /// When each copy's reply was there, and what it had.
    pub replies: [(Option<Time>, &'static str); COPIES],
    /// Copies that the read sent the new value to, and when they had it.
    pub mended: [Option<Time>; COPIES],
}

impl Read {
    /// When it asked the copies.
    pub fn asked(&self) -> Time {
        self.begun + USUAL
    }
}

/// What happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    /// When each copy had the new value by the write's own message.
    pub stored: [Option<Time>; COPIES],
    /// When the write was answered.
    pub written: Option<Time>,
    /// Both reads.
    pub reads: [Read; 2],
    /// Is it linearizable?
    pub holds: bool,
}

impl Told {
    /// Copies that had the new value by a moment, from the write's own messages.
    pub fn stored_by(&self, at: Time) -> usize {
        self.stored.iter().flatten().filter(|t| **t <= at).count()
    }

    /// Copies that had it by then from mends of the first read alone.
    pub fn mended_by(&self, at: Time) -> usize {
        let by = |t: Option<Time>| t.is_some_and(|t| t <= at);
        let mended = self.reads[0].mended.iter().zip(&self.stored);
        mended.filter(|(mend, write)| by(**mend) && !by(**write)).count()
    }

    /// When all mends of the first read were there.
    pub fn mended_at(&self) -> Option<Time> {
        self.reads[0].mended.into_iter().flatten().max()
    }

    /// Was every read answered?
    pub fn answered(&self) -> bool {
        self.reads.iter().all(|r| r.answer.is_some())
    }
}

/// Runs a schedule in a store that mends in this way.
pub fn run(s: &Attack, mending: Mending) -> Told {
    // A version with an older stamp than the copy has is refused, and acknowledged as superseded.
    let stored = s.write.map(|way| way.filter(|_| s.clock_behind == Time::ZERO));
    let mut acks: Vec<Time> = s.write.iter().flatten().map(|t| *t + USUAL).collect();
    acks.sort_unstable();
    let written = acks.get(QUORUM - 1).copied().filter(|t| *t <= TIME_OUT);
    // When each copy has the new value, by whatever way.
    let mut has = stored;
    let first = read(FIRST_READ, s.first, &mut has, mending);
    // It begins after the answer, if only by a moment.
    let begins = first.answer.map_or(Time::MAX, |a| a.0 + s.pause.max(ns(1)));
    let second = read(begins, s.second, &mut has, mending);
    let op = |did, call: Time, back: Option<Time>| Op { did, call: call.as_ns(), back: back.map(Time::as_ns) };
    let number = |value| u32::from(value == NEW);
    let mut history = vec![op(Did::Write(number(NEW)), Time::ZERO, written)];
    let answers = [first, second].into_iter().filter_map(|r| Some((r.begun, r.answer?)));
    history.extend(answers.map(|(begun, (at, value))| op(Did::Read(number(value)), begun, Some(at))));
    let holds = linearizable(number(OLD), &history);
    Told { stored, written, reads: [first, second], holds }
}

fn read(begun: Time, ways: [Delivery; COPIES], has: &mut [Option<Time>; COPIES], mending: Mending) -> Read {
    let mut read = Read { begun, answer: None, replies: [(None, OLD); COPIES], mended: [None; COPIES] };
    if begun == Time::MAX {
        return read;
    }
    for (copy, reply) in read.replies.iter_mut().enumerate() {
        let asked = begun + USUAL;
        let there = ways[copy].map(|delay| asked + delay).filter(|t| *t <= begun + TIME_OUT);
        let had = has[copy].filter(|t| *t <= asked).map_or(OLD, |_| NEW);
        *reply = (there, had);
    }
    let replies = read.replies;
    // The first answers count, of equals those of the first copies.
    let mut order: Vec<(Time, usize)> = (0..COPIES).filter_map(|i| Some((replies[i].0?, i))).collect();
    order.sort_unstable();
    let Some(quorum) = order.get(..QUORUM) else { return read };
    let at = quorum[QUORUM - 1].0;
    let found = quorum.iter().any(|(_, copy)| replies[*copy].1 == NEW);
    let value = if found { NEW } else { OLD };
    read.answer = Some((at, value));
    // Whose replies are compared, as soon as the last of them is there.
    let compared = match mending {
        Mending::First => quorum,
        Mending::Afterwards if order.len() == COPIES => &order,
        Mending::Afterwards | Mending::Not => return read,
    };
    let shows_new = |copy: &usize| compared.iter().any(|(_, i)| i == copy) && replies[*copy].1 == NEW;
    let new = (0..COPIES).filter(shows_new).count();
    if new > 0 && new < compared.len() {
        let there = compared[compared.len() - 1].0 + USUAL;
        for copy in (0..COPIES).filter(|copy| !shows_new(copy)) {
            read.mended[copy] = Some(there);
            has[copy] = Some(has[copy].map_or(there, |t| t.min(there)));
        }
        if mending == Mending::First {
            // The mends there, and their acknowledgements back.
            read.answer = Some((at + USUAL * 2, value));
        }
    }
    read
}

#[cfg(test)]
mod tests {
    use super::*;

    const CALM: Attack = Attack {
        write: [after(USUAL); COPIES],
        first: [after(USUAL); COPIES],
        pause: ms(1),
        second: [after(USUAL); COPIES],
        clock_behind: Time::ZERO,
    };

    fn got(told: &Told) -> [&str; 2] {
        told.reads.map(|read| read.answer.expect("every read is answered").1)
    }

    #[test]
    fn without_an_attack_all_stores_are_in_order_and_with_a_clock_behind_none() {
        for mending in [Mending::Not, Mending::Afterwards, Mending::First] {
            let told = run(&CALM, mending);
            assert!(told.holds && got(&told) == ["new", "new"]);
            assert_eq!(told.written, Some(ms(2)));
            assert_eq!(told.reads.map(|r| r.mended), [[None; COPIES]; 2], "nothing differs");
            assert!(!run(&Attack { clock_behind: ms(5), ..CALM }, mending).holds);
        }
    }

    /// Copy 1 has the write early. The first read hears of copies 1 and 2, the second of copies 2 and 3.
    const SLOW: Attack = Attack {
        write: [after(ms(1)), after(ms(400)), LOST],
        first: [after(ms(1)), after(ms(1)), after(ms(50))],
        second: [after(ms(50)), after(ms(1)), after(ms(1))],
        ..CALM
    };

    #[test]
    fn a_slow_write_shows_new_and_then_old_unless_the_read_mends_first() {
        let [plain, mending] = [Mending::Afterwards, Mending::First].map(|mending| run(&SLOW, mending));
        assert!(got(&plain) == ["new", "old"] && !plain.holds);
        assert!(got(&mending) == ["new", "new"] && mending.holds);
        // It pays with one round more.
        let answered = |told: &Told| told.reads[0].answer.unwrap().0;
        assert_eq!(answered(&mending), answered(&plain) + ms(2));
    }

    #[test]
    fn mends_after_the_answer_help_whoever_reads_after_them() {
        // The third reply is there at 10 + 1 + 50 ms, and the mends a millisecond later. The first read is answered at 12 ms.
        let told = run(&SLOW, Mending::Afterwards);
        assert_eq!(told.reads[0].mended, [None, Some(ms(62)), Some(ms(62))]);
        // The second read asks a millisecond after it began.
        let holds = |pause, mending| run(&Attack { pause, ..SLOW }, mending).holds;
        assert!(holds(ms(49), Mending::Afterwards) && !holds(ms(48), Mending::Afterwards));
        assert!(
            !holds(ms(49), Mending::Not),
            "without repair, the history is not linearizable"
        );
        // A reply that never comes leaves the copies as they are.
        let unheard = Attack { first: [after(ms(1)), after(ms(1)), LOST], pause: ms(300), ..SLOW };
        let told = run(&unheard, Mending::Afterwards);
        assert!(!told.holds && told.mended_at().is_none());
    }

    #[test]
    fn what_is_acknowledged_after_the_time_out_has_failed() {
        let arrives = |delay| Attack { write: [after(ms(1)), after(delay), LOST], ..CALM };
        let told = |delay| run(&arrives(delay), Mending::Not).written;
        assert_eq!(told(TIME_OUT - USUAL), Some(TIME_OUT));
        assert_eq!(told(TIME_OUT), None);
    }

    #[test]
    fn a_store_that_mends_first_bears_every_schedule_of_a_grid() {
        let ways = [after(ms(1)), after(ms(30)), after(ms(300)), LOST];
        let (mut broken, mut mended) = (0, 0);
        for code in 0..4_usize.pow(9) {
            let way = |place: u32| ways[code / 4_usize.pow(place) % 4];
            let three = |from: u32| [way(from), way(from + 1), way(from + 2)];
            // Longer than the middle delay: mends of the first read may come in time.
            let s = Attack { write: three(0), first: three(3), second: three(6), pause: ms(40), ..CALM };
            assert!(run(&s, Mending::First).holds, "{s:?}");
            let [bare, afterwards] = [Mending::Not, Mending::Afterwards].map(|m| run(&s, m).holds);
            assert!(bare <= afterwards, "repair never breaks linearizability: {s:?}");
            broken += u32::from(!afterwards);
            mended += u32::from(afterwards && !bare);
        }
        assert!(
            broken > 1_000,
            "{broken} schedules break the store with background read repair"
        );
        assert!(mended > 100, "{mended} would, were it not for its repairs");
    }
}
