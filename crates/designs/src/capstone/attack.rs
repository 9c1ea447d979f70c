//! Step `attack`: two fault cards, one for each proposal, each with the load at which proposal B starts to miss the SLO.

use super::FOLDER;
use super::pair::{A, B, Pair, Reported, part};
use super::sizing::{Choice, Fault, on_the_table};
use super::system::{DURING, PartitionRun, Scenario, Slice, Totals, not_current, until_well};
use super::trial;
use crate::judged::{self, Runs, attack, explain, reasons, within};
use crate::replay;
use judge::attack::Attempt;
use judge::verdict::{Place, Verdict};
use judge::{Percent, percent};
use sim::{Time, secs};
use std::panic::Location;

/// A fault card.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Card {
    /// The fault to inject.
    pub fault: Fault,
    /// How long the fault lasts: 120 to 180 s.
    pub seconds: u64,
    /// The load at which proposal B starts to miss the SLO under this fault, from 10% to 100% of peak. B must meet the SLO at 0.85×
    /// this load and miss it at 1.25×.
    pub load: Percent,
}

/// Your two fault cards.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cards {
    /// A fault that breaks proposal A, and the highest load at which B survives it.
    pub against_a: Card,
    /// A fault that proposal A survives, and the lowest load at which it breaks B.
    pub against_b: Card,
}

/// The SLO for both proposals: the share of reads that must succeed, and of scans that must be acknowledged, in every [`WINDOW`]
/// from [`GRACE`] after the fault starts until it ends.
pub const PROMISED: f64 = 0.95;
/// How soon after the fault ends the views must have caught up.
pub const CURRENT_AFTER: Time = secs(60);
/// Time allowed for detecting a fault and reacting to it.
pub const GRACE: Time = secs(40);
/// The length of a measurement window, in seconds.
pub const WINDOW: usize = 10;
/// A card is run at these multiples of its load.
pub const PLAYED: [f64; 2] = [0.85, 1.25];

/// A run goes on so long after a fault: longer than views may be behind.
const AFTER: Time = secs(80);

/// What a proposal did under a card at one load.
#[derive(Clone, Copy, Debug)]
struct Kept {
    /// The least share of the reads of ten seconds that was answered, 0 to 1 …
    answered: f64,
    /// … and of their scans that was acknowledged.
    acknowledged: f64,
    /// Seconds after the fault's end until views are current again; at most [`AFTER`].
    old: f64,
}

impl Kept {
    fn promise(&self) -> bool {
        self.broken().is_empty()
    }

    /// The parts of the promise that are broken, each beside what was promised.
    fn broken(&self) -> Vec<String> {
        let shares = [
            (self.answered, "reads succeeded"),
            (self.acknowledged, "scans were acknowledged"),
        ];
        let too_few = shares
            .into_iter()
            .filter(|(share, _)| *share < PROMISED)
            .map(|(share, what)| {
                // Rounded down, or it could read as what was promised.
                let share = part(libm::floor(1e3 * share) / 1e3);
                format!(
                    "{share} of {what} in the worst 10 s window (required: at least {:.0}%)",
                    100.0 * PROMISED
                )
            });
        let (after, limit) = (AFTER.as_secs(), CURRENT_AFTER.as_secs());
        let too_late = (self.old > limit).then(|| match self.old + 1.0 >= after {
            true => {
                format!(
                    "the views were still stale when the run stopped, {after} s after the fault ended (limit {limit} s)"
                )
            }
            false => format!(
                "the views caught up {:.0} s after the fault ended (limit {limit} s)",
                self.old
            ),
        });
        too_few.chain(too_late).collect()
    }
}

#[derive(Clone)]
struct Shown {
    /// Both proposals, at each of the [`PLAYED`] loads.
    at: [[Kept; 2]; 2],
    card: Card,
    against: Against,
}

/// Which proposal a card is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Against {
    A,
    B,
}

attack! {
    /// Passes if B meets the SLO at 0.85× the card's load and misses it at 1.25×. For the card against A, A must also miss the SLO
    /// at 0.85×. For the card against B, A must meet it at 1.25×.
    assert_passes;
}

/// Runs the card against A on both designs as proposed, at 0.85× and 1.25× its load.
#[track_caller]
pub fn against_a(answer: fn() -> Cards) -> Judged {
    strike(Place::of(Location::caller()), Against::A, move || answer().against_a)
}

/// Runs the card against B in the same way.
#[track_caller]
pub fn against_b(answer: fn() -> Cards) -> Judged {
    strike(Place::of(Location::caller()), Against::B, move || answer().against_b)
}

fn strike(place: Place, against: Against, card: impl Fn() -> Card + Send + 'static) -> Judged {
    let attempt = Attempt::by(FOLDER, Totals::POOL, place, move || {
        let card = card();
        bounds(&card)?;
        let at = PLAYED.map(|share| run(&at_share(&card, share)));
        Ok(Shown { at, card, against })
    });
    attempt.replay(
        |shown| trial::lab(&scenarios(&shown.telling())[0]),
        |shown, seed| draw(&shown.telling(), seed),
    );
    Judged(attempt)
}

fn bounds(card: &Card) -> Result<(), String> {
    within("seconds", card.seconds, 120..=180, "it must be from 120 to 180")?;
    within(
        "load",
        card.load,
        percent(10)..=percent(100),
        "it must be from 10% to 100%",
    )
}

/// The card at a share of its load.
fn at_share(card: &Card, share: f64) -> Card {
    Card { load: percent(card.load.0 * share), ..*card }
}

/// Both proposals under a card.
fn scenarios(card: &Card) -> [Scenario; 2] {
    on_the_table().map(|choice| {
        let s = Scenario::new(choice, card.fault, card.seconds);
        Scenario { load: card.load.fraction(), end: s.until + AFTER, ..s }
    })
}

/// What both did under a card, over the seeds of a pool.
fn run(card: &Card) -> [Kept; 2] {
    scenarios(card).map(|s| {
        let second = |at: Time| at.as_secs() as usize;
        let run = |seed| PartitionRun::new(&s, seed).finish().slices().to_vec();
        let slices = judged::pooled(Totals::POOL, run);
        let judged = &slices[second(s.from + GRACE)..second(s.until)];
        let least = |share: fn(&Slice) -> Option<f64>| {
            let windows = judged.as_chunks::<WINDOW>().0.iter().map(|window| Slice::of(window));
            windows.map(|window| share(&window).unwrap_or(1.0)).fold(1.0, f64::min)
        };
        Kept {
            answered: least(Slice::answered),
            acknowledged: least(Slice::acknowledged),
            old: until_well(&slices, s.until.as_secs(), not_current),
        }
    })
}

/// Both proposals in one run under a card.
fn draw(card: &Card, seed: u64) -> replay::Shown {
    let when = format!("During your fault, at {} of peak load", card.load);
    let reported = Reported { phase: DURING, when, caption: "Reads and scans that arrived during your fault".into() };
    let [a, b] = scenarios(card);
    Pair::new([(A, a), (B, b)], reported, seed).finish().shown()
}

/// The lower of the [`PLAYED`] loads …
const LOW: usize = 0;
/// … and the higher one.
const HIGH: usize = 1;

impl Shown {
    fn a_keeps(&self, which: usize) -> bool {
        self.at[which][0].promise()
    }

    fn b_keeps(&self, which: usize) -> bool {
        self.at[which][1].promise()
    }

    /// Is something wrong at the lower load, and at the higher one? At the lower B should keep its promise, and A should break its own under
    /// its card; at the higher B should break it, and A should be spared by B's card.
    fn fails(&self) -> [bool; 2] {
        match self.against {
            Against::A => [self.a_keeps(LOW) || !self.b_keeps(LOW), self.b_keeps(HIGH)],
            Against::B => [!self.b_keeps(LOW), self.b_keeps(HIGH) || !self.a_keeps(HIGH)],
        }
    }

    /// Which of the two loads the verdict speaks of.
    fn which(&self) -> usize {
        usize::from(self.fails() == [false, true])
    }

    /// The card at the load that the verdict speaks of.
    fn telling(&self) -> Card {
        at_share(&self.card, PLAYED[self.which()])
    }

    /// What both did at that load.
    fn observed(&self) -> String {
        let [a, b] = self.at[self.which()].map(|kept| match kept.promise() {
            true => "met the SLO".into(),
            false => format!("missed the SLO: {}", kept.broken().join(", and ")),
        });
        format!("at {}× your load, A {a}; B {b}", PLAYED[self.which()])
    }

    /// Share of what a view applies that the scans take which go on arriving at the lower load.
    fn arriving(&self) -> f64 {
        let Scenario { world, load, .. } = scenarios(&at_share(&self.card, PLAYED[LOW]))[1];
        world.scans * load / world.apply
    }

    /// Share of their time for which the lower load would ask B's machines if its caches were warm for everybody.
    fn warm(&self) -> f64 {
        let Scenario { world, choice, load, fault, .. } = scenarios(&at_share(&self.card, PLAYED[LOW]))[1];
        world.busy(&Choice { cache_copies: 2, ..choice }, fault) * load
    }

    /// Would what piled up in a cut at the card's load be gone in just the time that views have, if nothing went on arriving?
    fn forgets_what_arrives(&self) -> bool {
        let Scenario { world, load, from, until, .. } = scenarios(&self.card)[1];
        let piled = world.scans / 2.0 * load * (until - from).as_secs();
        let of_time = piled / world.apply / CURRENT_AFTER.as_secs();
        self.card.fault == Fault::NetworkPartition && (of_time - 1.0).abs() < 0.1
    }
}

impl Judged {
    fn judge(&self, shown: &Shown) -> Verdict {
        if shown.fails() == [false; 2] {
            return self.0.holds();
        }
        let mut v = self.0.fails();
        v.observed = shown.observed();
        explain(v, shown, REASONS)
    }
}

reasons! {
    /// Why a card does not count: what is wrong at the lower load comes first.
    REASONS(s: Shown);

    _ when s.card.fault == Fault::Nothing;
    instead "your card has no fault, and both proposals handle peak load";
    ask "which fault does only one of the two proposals survive?";

    _ when s.against == Against::A && s.a_keeps(LOW);
    instead by |s| match s.b_keeps(LOW) {
        true => "this fault did not break proposal A at that load".into(),
        false => "proposal A met the SLO and B did not, so this fault breaks B first".into(),
    };
    ask "which failure leaves A with nothing to fall back on?";

    two_proposals_two_fates when !s.b_keeps(LOW) && s.card.fault == Fault::Login && !s.a_keeps(LOW);
    assumes "separately built systems fail independently";
    instead "both proposals failed the same share of reads at the same time, because they depend on the same service";
    ask "which dependencies do the two proposals share?";

    a_backlog_has_the_view_to_itself when
        // Whoever names the whole load may have reckoned nothing.
        !s.b_keeps(LOW) && s.against == Against::B && s.card.load.0 < 95.0 && s.forgets_what_arrives();
    assumes "a view can spend its whole apply rate on the backlog";
    instead "newly arriving scans used {} of the view's apply rate, leaving only the remainder for the backlog",
        part(s.arriving());
    ask "how many scans per second does a view have to spare for the backlog?";

    _ when !s.b_keeps(LOW) && s.card.fault == Fault::NetworkPartition;
    instead "proposal B already missed the SLO below your load; new scans kept arriving from both regions and used {} of the view's apply rate",
        part(s.arriving());
    ask "how large a backlog builds up during this fault, and how much spare capacity does a view have to drain it?";

    _ when s.against == Against::A && !s.b_keeps(LOW) && s.card.fault == Fault::Zone;
    instead "both proposals missed the SLO at {}× your load, and this fault breaks B at a lower load than A", PLAYED[LOW];
    ask "during a zone outage, how much of A is left, and how much of B's first region?";

    _ when !s.b_keeps(LOW);
    instead "proposal B already missed the SLO below your load; with warm caches its utilisation would have been {}, but it also had to serve the reads for the lost cache entries",
        part(s.warm());
    ask "what percentage of reads did the lost caches serve, and what serves those reads now?";

    _ when s.against == Against::B && s.a_keeps(LOW) && !s.a_keeps(HIGH) && !s.b_keeps(HIGH);
    instead "both proposals met the SLO at {}× your load, and both missed it at {}×", PLAYED[LOW], PLAYED[HIGH];
    ask match s.card.fault {
        Fault::ColdCaches => "what share of its caches does each proposal lose here, and which fault hurts B more than A?",
        _ => "which proposal does this fault break first, and at what load does it break only that proposal?",
    };

    _ when s.against == Against::B && !s.a_keeps(HIGH);
    instead "proposal A missed the SLO at {}× your load", PLAYED[HIGH];
    ask "which fault removes something that B depends on but A doesn't need?";

    _ when s.b_keeps(HIGH);
    instead "proposal B still met the SLO at {} of peak, so the load on your card is below the point at which B fails",
        s.telling().load;
    ask match s.card.fault {
        Fault::NetworkPartition => "which component of B has extra work after this fault ends, and at what load can it only just finish in time?",
        Fault::Region => "in the surviving region, which reads find a warm cache and which don't, and what is B's utilisation at your load?",
        _ => "what is B's utilisation under this fault at your load, and how high can it go before reads fail?",
    };
}

#[cfg(test)]
mod tests {
    use super::super::lab::LAB;
    use super::super::sizing::World;
    use super::*;
    use crate::replay::checks;

    #[test]
    fn a_card_can_be_replayed_and_found_in_the_lab() {
        let card = Card { fault: Fault::NetworkPartition, seconds: 130, load: percent(50) };
        checks::is_whole(&draw(&card, 2));
        // Where watching ends first, the page says so.
        let late = draw(&Card { load: percent(89), seconds: 180, ..card }, 1).facts.rows;
        let old = late
            .iter()
            .find(|row| row[0] == "Time views stay stale after the fault")
            .unwrap();
        assert_eq!(old[1..], ["0\u{202f}s", "at least 80\u{202f}s"]);
        checks::the_lab_knows(&LAB, &trial::lab(&scenarios(&card)[0]));
        assert!(bounds(&Card { seconds: 90, ..card }).is_err());
        assert!(bounds(&Card { load: percent(120), ..card }).is_err());
    }

    #[test]
    fn without_a_fault_both_keep_their_promise_at_the_highest_load_that_is_played() {
        let calm = Card { fault: Fault::Nothing, seconds: 180, load: percent(125) };
        assert!(run(&calm).iter().all(Kept::promise));
    }

    /// A zone breaks B's first region before it breaks A, however long it is away.
    #[test]
    fn without_a_zone_b_gives_way_before_a() {
        for seconds in [120, 180] {
            let [a, b] = run(&Card { fault: Fault::Zone, seconds, load: percent(55) });
            assert!(a.promise() && !b.promise(), "{seconds} s: {a:?} {b:?}");
        }
    }

    /// The load at which B's promise turns can be worked out on paper, and limits leave room: at 0.85 × and at 1.25 × of that load what
    /// is measured lies a fifth or more from what is promised.
    #[test]
    fn b_turns_where_paper_says() {
        let world = World::default();
        let [_, b] = on_the_table();
        let region = 1.0 / world.busy(&b, Fault::Region);
        let within = CURRENT_AFTER.as_secs();
        let cut = |seconds: u64| world.apply * within / (world.scans * (seconds as f64 / 2.0 + within));
        for (fault, seconds, load) in [
            (Fault::Region, 120, region),
            (Fault::Region, 180, region),
            (Fault::NetworkPartition, 120, cut(120)),
            (Fault::NetworkPartition, 180, cut(180)),
        ] {
            let card = Card { fault, seconds, load: percent(load * 100.0) };
            let [low, high] = PLAYED.map(|share| run(&at_share(&card, share)));
            // Shares of the two limits that are used up.
            let used = |kept: &Kept| [(1.0 - kept.answered) / (1.0 - PROMISED), kept.old / within];
            assert!(used(&low[1]).iter().all(|u| *u < 0.8), "{card:?} {low:?}");
            assert!(used(&high[1]).iter().any(|u| *u > 1.2), "{card:?} {high:?}");
            let a = if fault == Fault::NetworkPartition {
                &high[0]
            } else {
                &low[0]
            };
            assert_eq!(a.promise(), fault == Fault::NetworkPartition, "{card:?} {a:?}");
        }
    }
}
