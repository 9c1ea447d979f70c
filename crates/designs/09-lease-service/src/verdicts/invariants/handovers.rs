//! Calls a store with made-up requests, in orders and after delays that the simulated incidents don't produce.

use crate::model::policy::{Answer, Kind, Request};
use crate::model::system::{ROUND, System};
use crate::verdicts::trial::example::story::{FIRST, SECOND, SERVICE, STORE, accepts_call};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Draw, Fault, Violation, search};
use sim::{Time, secs};

/// What the store's clock shows at the start.
const START: Time = secs(3_600);
/// How long a new holder keeps trying before the store counts as having locked it out.
const LOCKED_OUT_AFTER: Time = secs(60);

/// A series of holders, then the first one's late requests, and then one more holder. The first worker has token 1, and
/// the second has the later ones.
#[derive(Clone, Copy)]
struct Case {
    /// The latest token when the late requests arrive.
    newest: u64,
    /// Whether the holders between the first and the newest crash before they read the list.
    others_never_read: bool,
    /// Whether the newest holder has only read the list when the late requests arrive.
    is_preparing: bool,
    /// Whether the first worker's read is late too.
    is_read_late: bool,
    late_writes: u64,
    /// The time from the newest holder's read to the first late request.
    delay: Time,
    /// What each worker's clock shows at the start.
    clocks: [Time; 2],
}

const FAULTS: [Fault<Case>; 2] = [
    Fault { cases: 48, draw: |draw| case(draw, 4) },
    Fault { cases: 3, draw: |draw| case(draw, 1_000) },
];

fn case(draw: &mut Draw, max_token: u64) -> Case {
    // The task says that a clock can be wrong by minutes.
    let clock = |draw: &mut Draw| {
        let error = draw.time(secs(60)..=secs(600), secs(60));
        draw.one_of(&[START + error, START - error])
    };
    Case {
        clocks: [(); 2].map(|()| draw.maybe(clock).unwrap_or(START)),
        is_read_late: draw.one_of(&[false, true]),
        others_never_read: draw.one_of(&[false, true]),
        newest: draw.count(2..=max_token),
        is_preparing: draw.one_of(&[false, true]),
        // Every holder works for 6 s without a renewal, or it couldn't work through an election.
        late_writes: draw.count(1..=12),
        // The task sets no limit on a delay, and a long one takes no more calls.
        delay: draw.time(secs(2)..=secs(30 * 86_400), secs(1)),
    }
}

/// Returns the first rule that the policy breaks, if there is one.
pub fn first_violation(policy: &dyn Fn() -> Answer) -> Option<Counterexample> {
    search(&FAULTS, |case| {
        let story = Story::new([FIRST, SERVICE, SECOND, STORE])
            .starting_at(START)
            .in_seconds(0);
        let mut run = Run { case, store: policy(), story, now: START };
        let (title, violation) = run.play().err()?;
        Some(Counterexample::new(violation, Draft::story(title, run.story)))
    })
}

/// A story's title, and the verdict.
type Mistake = (&'static str, Violation);

struct Run {
    case: Case,
    store: Answer,
    story: Story,
    now: Time,
}

impl Run {
    /// Plays the case up to the store's first mistake.
    fn play(&mut self) -> Result<(), Mistake> {
        let Case { newest, others_never_read, is_preparing, is_read_late, delay, clocks, .. } = self.case;
        let term = System::default().lease_duration;
        for (worker, clock) in [FIRST, SECOND].into_iter().zip(clocks) {
            if clock != START {
                let error = duration(clock.max(START) - clock.min(START));
                let direction = if clock > START { "ahead" } else { "behind" };
                let text = format!("the {worker}'s clock, which sets its `valid_until`, is {error} {direction}");
                self.fault(worker, self.now, &text);
            }
        }

        self.grant(1);
        if !is_read_late {
            self.start_work(1, true)?;
        }
        let first_renewed = self.now;
        self.fault(
            FIRST,
            self.now + secs(1),
            "the network starts to delay the first worker's messages",
        );
        let opening = self.story.clone();
        for number in 2..=newest {
            self.now += term * 2;
            // One row stands for a long series of holders.
            if number > 3 {
                self.story = opening.clone();
                let text = format!(
                    "the second worker has held tokens 2 to {}, and crashed each time {} the list",
                    grouped(number - 1),
                    if others_never_read {
                        "before reading"
                    } else {
                        "after writing"
                    }
                );
                self.fault(SECOND, self.now, &text);
            }
            self.grant(number);
            if number == newest || !others_never_read {
                self.start_work(number, number < newest || !is_preparing)?;
            }
            self.fault(SECOND, self.now + secs(2), "the second worker crashes");
        }

        self.now += delay;
        self.send_late_requests(first_renewed)?;
        self.now += term * 2;
        self.grant(newest + 1);
        self.start_work(newest + 1, true)
    }

    fn send_late_requests(&mut self, renewed: Time) -> Result<(), Mistake> {
        let Case { newest, is_preparing, is_read_late, late_writes, delay, .. } = self.case;
        // A worker whose read is rejected stops.
        if is_read_late && !self.send(Kind::Read, 1, renewed, self.now) {
            return Ok(());
        }
        for rejected in 0..late_writes {
            if self.send(Kind::Write, 1, renewed, self.now) {
                let text = "the first worker overwrites the list after the second worker has read it";
                self.story.push(Event::failure(self.now, text).on(STORE));
                let violation = Violation {
                    observed: format!(
                        "if {}{} with token 1 arrived {} after the holder with token {} had read the list{}, the \
                         store would accept {}",
                        if is_read_late { "a delayed read and then " } else { "" },
                        if rejected == 0 {
                            "a write".into()
                        } else {
                            counted(rejected + 1, "write")
                        },
                        duration(delay),
                        grouped(newest),
                        if is_preparing {
                            ", and before its first write"
                        } else {
                            ""
                        },
                        match (rejected, is_read_late) {
                            (0, false) => "it",
                            (0, true) => "both",
                            _ => "the last one",
                        }
                    ),
                    wanted: "once a new holder has read the list, the store must reject every write from every former holder",
                    ask: "what do all former holders' requests have in common, however late they arrive?",
                };
                return Err(("A late write corrupted the list", violation));
            }
            self.now += ROUND;
        }
        Ok(())
    }

    fn grant(&mut self, number: u64) {
        let worker = holder(number);
        let text = format!("the {worker} gets a new lease, with token {}", grouped(number));
        self.story
            .push(Event::new(self.now, text).on(SERVICE).message(SERVICE, worker));
    }

    /// Has a new holder read the list, and then write it if it `writes`. After a rejection, it starts again at its next
    /// renewal.
    fn start_work(&mut self, number: u64, writes: bool) -> Result<(), Mistake> {
        let deadline = self.now + LOCKED_OUT_AFTER;
        while self.now < deadline {
            let now = self.now;
            if self.send(Kind::Read, number, now, now)
                && (!writes || self.send(Kind::Write, number, now, now + secs(1)))
            {
                return Ok(());
            }
            self.now += System::default().renewal_interval;
        }
        Err(self.locked_out(number))
    }

    fn locked_out(&mut self, number: u64) -> Mistake {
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
        let clock = self.case.clocks[usize::from(number > 1)];
        let valid_until = clock + (renewed - START) + System::default().lease_duration;
        let request = Request { kind, number, valid_until, now };
        let accepted = self.store.accepts(&request);
        let decision = Event::decision(now, accepts_call(&request, accepted, START, 0));
        self.story.push(decision.on(STORE).message(holder(number), STORE));
        accepted
    }

    fn fault(&mut self, worker: &str, at: Time, text: &str) {
        self.story.push(Event::fault(at, text).on(worker));
    }
}

fn holder(number: u64) -> &'static str {
    if number == 1 { FIRST } else { SECOND }
}
