//! Calls a store with made-up requests, in orders and after delays that the simulated incidents don't produce.

use super::example::story::{FIRST, SECOND, SERVICE, STORE, accepts_call};
use crate::policy::{Answer, Kind, Request};
use crate::system::System;
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::invariants::{Counterexample, Violation};
use sim::{Time, secs};

/// What the store's clock shows at the start.
const START: Time = secs(3_600);
/// How long a new holder keeps trying before the store counts as having locked it out.
const LOCKED_OUT_AFTER: Time = secs(60);
const CLOCK_ERROR: Time = secs(600);

#[derive(Clone, Copy, PartialEq)]
enum Clock {
    Accurate,
    Ahead,
    Behind,
}

/// A series of holders, and then a late write. The first worker has token 1, and the second has the later ones.
#[derive(Clone, Copy)]
struct Case {
    /// The tokens whose reads arrive on time. Without token 1, its read arrives just before the late write.
    readers: &'static [u64],
    /// The time from the newest holder's read to the late write.
    delay: Time,
    /// The first worker's clock.
    clock: Clock,
}

const PLAIN: Case = Case { readers: &[1, 2], delay: secs(2), clock: Clock::Accurate };

/// The simplest come first.
const CASES: [Case; 8] = [
    PLAIN,
    Case { readers: &[1, 2, 3], ..PLAIN },
    Case { readers: &[1, 3], ..PLAIN },
    Case { readers: &[2], ..PLAIN },
    Case { readers: &[2, 3], ..PLAIN },
    Case { delay: secs(2 * 86_400), ..PLAIN },
    Case { clock: Clock::Ahead, ..PLAIN },
    Case { clock: Clock::Behind, ..PLAIN },
];

/// Returns the first rule that the policy breaks, if there is one.
pub fn first_violation(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    CASES.iter().find_map(|&case| {
        [true, false].into_iter().find_map(|successor_writes| {
            let story = Story::new([FIRST, SERVICE, SECOND, STORE])
                .starting_at(START)
                .in_seconds(0);
            let mut run = Run { case, store: policy(), story, now: START };
            let (title, violation) = run.play(successor_writes)?;
            Some(Counterexample::new(violation, Draft::story(title, run.story)))
        })
    })
}

struct Run {
    case: Case,
    store: Answer,
    story: Story,
    now: Time,
}

impl Run {
    /// Plays the case up to the store's first mistake, and returns that with the story's title.
    fn play(&mut self, successor_writes: bool) -> Option<(&'static str, Violation)> {
        let Case { readers, delay, clock } = self.case;
        let term = System::default().lease_duration;
        let newest = readers[readers.len() - 1];
        let late_read = readers[0] != 1;
        if clock != Clock::Accurate {
            let direction = if clock == Clock::Ahead { "ahead" } else { "behind" };
            self.fault(
                FIRST,
                &format!(
                    "the first worker's clock, which sets its `valid_until`, is {} {direction}",
                    duration(CLOCK_ERROR)
                ),
            );
        }

        let mut first_renewed = self.now;
        for number in 1..=newest {
            let worker = holder(number);
            let grant = format!("the {worker} gets a new lease, with token {number}");
            self.story
                .push(Event::new(self.now, grant).on(SERVICE).message(SERVICE, worker));
            if readers.contains(&number) && !self.starts_work(number, number < newest || successor_writes) {
                return Some(self.locked_out(number));
            }
            if number == newest {
                break;
            }
            if number == 1 {
                first_renewed = self.now;
            }
            self.now += secs(1);
            let fault = match (number, readers.contains(&number)) {
                (1, true) => "the first worker pauses, just before it sends a write",
                (1, false) => "the network starts to delay the first worker's messages",
                (_, true) => "the second worker crashes, and its lease expires",
                (_, false) => "the second worker crashes before it reads the list, and its lease expires",
            };
            self.fault(worker, fault);
            self.now += term * 2 - secs(1);
        }

        let arrives = self.now + delay;
        if delay > term {
            self.now += secs(2);
            self.fault(SECOND, "the second worker crashes, and stays down");
        }
        self.now = arrives;
        // A worker whose read is rejected stops.
        if late_read && !self.send(Kind::Read, 1, first_renewed, self.now)
            || !self.send(Kind::Write, 1, first_renewed, self.now)
        {
            return None;
        }
        let text = "the first worker overwrites the list after the second worker has read it";
        self.story.push(Event::failure(self.now, text).on(STORE));
        let (requests, accepted) = if late_read {
            ("a delayed read and then a write", "both")
        } else {
            ("a write", "it")
        };
        let violation = Violation {
            observed: format!(
                "if {requests} with token 1 arrived {} after the holder with token {newest} had read the list{}, the \
                 store would accept {accepted}",
                duration(delay),
                if successor_writes {
                    ""
                } else {
                    ", and before its first write"
                }
            ),
            wanted: "once a new holder has read the list, the store must reject every write from every former holder",
            ask: "what do all former holders' requests have in common, however late they arrive?",
        };
        Some(("A late write corrupted the list", violation))
    }

    /// Whether a new holder gets to read the list, and then to write it if it `writes`. After a rejection, it starts
    /// again at its next renewal.
    fn starts_work(&mut self, number: u64, writes: bool) -> bool {
        let deadline = self.now + LOCKED_OUT_AFTER;
        while self.now < deadline {
            let now = self.now;
            if self.send(Kind::Read, number, now, now)
                && (!writes || self.send(Kind::Write, number, now, now + secs(1)))
            {
                return true;
            }
            self.now += System::default().renewal_interval;
        }
        false
    }

    fn locked_out(&mut self, number: u64) -> (&'static str, Violation) {
        let (worker, span) = (holder(number), duration(LOCKED_OUT_AFTER));
        let text = format!("the {worker} has held the lease for {span}, and still can't write the list");
        self.story.push(Event::failure(self.now, text).on(STORE));
        let violation = Violation {
            observed: format!(
                "the store would keep the current holder, with token {number}, from writing for at least {span}"
            ),
            wanted: "work must resume soon after a worker gets the lease",
            ask: "what does the task guarantee about a new holder's requests, and what else does this policy expect?",
        };
        ("The store locked out the lease holder", violation)
    }

    /// Whether the store accepts a request that arrives at `now`, from a holder that last renewed at `renewed`.
    fn send(&mut self, kind: Kind, number: u64, renewed: Time, now: Time) -> bool {
        let expires = renewed + System::default().lease_duration;
        let valid_until = match (number, self.case.clock) {
            (1, Clock::Ahead) => expires + CLOCK_ERROR,
            (1, Clock::Behind) => expires - CLOCK_ERROR,
            _ => expires,
        };
        let request = Request { kind, number, valid_until, now };
        let accepted = self.store.accepts(&request);
        let decision = Event::decision(now, accepts_call(&request, accepted, START, 0));
        self.story.push(decision.on(STORE).message(holder(number), STORE));
        accepted
    }

    fn fault(&mut self, worker: &str, text: &str) {
        self.story.push(Event::fault(self.now, text).on(worker));
    }
}

fn holder(number: u64) -> &'static str {
    if number == 1 { FIRST } else { SECOND }
}
