//! Checks that a policy handles later backlogs too, because a simulated run has only one.

use crate::model::policy::{Answer, Next, Observation, Waiting};
use crate::model::system::{FAULT_START, INVOICE_TTL, System, has_expired};
use crate::verdicts::trial::WASTED_WORK;
use crate::verdicts::trial::example::story::{QUEUE, WORKERS, decision};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Violation};
use design_kit::units::mins;
use sim::{Stream, Time, secs};
use std::collections::VecDeque;

/// The task has no longer outage.
const OUTAGE: Time = mins(30);
/// Enough to reveal state that is never reset, or is reset only once.
const OUTAGES: u64 = 3;
/// The most expired notifications that may be sent per outage. The simulated test's 5% allows about 3,200.
const MAX_WASTED: u64 = 4_500;

/// A queue whose messages arrive, and whose workers become free, at regular intervals.
struct Queue {
    system: System,
    policy: Answer,
    random: Stream,
    /// When each message was enqueued, and its TTL.
    messages: VecDeque<(Time, Time)>,
    next_arrival: Time,
    now: Time,
}

impl Queue {
    /// Waits for a message if there is none, and applies the policy's decision.
    fn step(&mut self) -> (Time, Observation, Next) {
        if self.messages.is_empty() {
            self.now = self.now.max(self.next_arrival);
        }
        while self.next_arrival <= self.now {
            let is_invoice = self.random.unit() < self.system.invoices;
            let ttl = if is_invoice { INVOICE_TTL } else { self.system.ttl };
            self.messages.push_back((self.next_arrival, ttl));
            self.next_arrival += secs(1).scale(1.0 / self.system.rate);
        }
        let (now, length) = (self.now, self.messages.len());
        let waiting = |(enqueued_at, useful_until)| Waiting { age: now - enqueued_at, useful_until };
        let (oldest, newest) = (waiting(self.messages[0]), waiting(self.messages[length - 1]));
        let seen = Observation { oldest, newest, waiting: length as u32 };
        let next = self.policy.next(&seen);
        match next {
            Next::Oldest | Next::DiscardOldest => self.messages.pop_front(),
            Next::Newest | Next::DiscardNewest => self.messages.pop_back(),
        };
        if matches!(next, Next::Oldest | Next::Newest) {
            self.now += secs(1).scale(1.0 / self.system.capacity());
        }
        (now, seen, next)
    }
}

/// Fails a policy that wastes work after any of several outages. Each starts after the last backlog has drained.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let mut queue = Queue {
        system: System::default(),
        policy: answer(),
        random: Stream::new(1, 0),
        messages: VecDeque::new(),
        next_arrival: Time::ZERO,
        now: Time::ZERO,
    };
    let mut story = Story::new([QUEUE, WORKERS]);
    for earlier in 0..OUTAGES {
        let start = queue.now + FAULT_START;
        while queue.now < start {
            queue.step();
        }
        story.push(Event::fault(start, format!("the workers go down for {}", duration(OUTAGE))).on(WORKERS));
        queue.now = start + OUTAGE;
        let mut wasted = 0;
        // Every decision removes a message, and the workers outpace the arrivals, so any policy empties the queue.
        loop {
            let choice @ (at, seen, next) = queue.step();
            wasted += u64::from(match next {
                Next::Oldest => has_expired(seen.oldest),
                Next::Newest => has_expired(seen.newest),
                Next::DiscardOldest | Next::DiscardNewest => false,
            });
            if wasted > MAX_WASTED {
                story.push(decision(choice).message(QUEUE, WORKERS));
                return Some(wasted_work(story, at, earlier));
            }
            if seen.waiting == 1 {
                story.push(Event::new(at, "the queue is empty again").on(QUEUE));
                break;
            }
        }
    }
    None
}

fn wasted_work(mut story: Story, now: Time, earlier: u64) -> Counterexample {
    let harm = format!("more than {} expired notifications", grouped(MAX_WASTED));
    story.push(Event::failure(now, format!("the workers have sent {harm} since they recovered")).on(WORKERS));
    let (history, ask) = match earlier {
        0 => (String::new(), WASTED_WORK.objective.ask),
        _ => (
            format!(" that followed {}", counted(earlier, "earlier outage")),
            "what does your policy remember from an earlier backlog?",
        ),
    };
    let violation = Violation {
        observed: format!("your policy sent {harm} after a 30-minute outage{history}"),
        wanted: "little work may be wasted after an outage, whatever happened before it",
        ask,
    };
    Counterexample::new(violation, Draft::story("Work was wasted after an outage", story))
}
