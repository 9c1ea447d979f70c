//! Checks that a policy handles later backlogs too, because a simulated run has only one.
//!
//! The workers never idle beside a queue. So if a policy wastes little work and discards only what is about to expire,
//! its backlog drains and its messages are on time, and those need no rules of their own.

use super::{ALLOWED_MARGIN, INVOICE_RULE};
use crate::model::policy::{Answer, Next, Observation, Waiting};
use crate::model::system::{EARLY_DISCARD, FAULT_START, INVOICE_TTL, System, has_expired};
use crate::verdicts::trial::example::story::{QUEUE, WORKERS, decision};
use crate::verdicts::trial::{DISCARDED_EARLY, INVOICES_LOST, WASTED_WORK};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Violation};
use design_kit::units::mins;
use sim::{Stream, Time, secs};
use std::collections::VecDeque;

/// The task has no longer outage.
const OUTAGE: Time = mins(30);
/// The task states this number. It reveals state that is never reset, or that grows with each backlog.
const OUTAGES: u64 = 6;

/// A kind of decision that the task limits.
struct Rule {
    /// Whether a decision breaks it, given the message, and whether that is sent or discarded.
    is_broken: fn(Waiting, bool) -> bool,
    /// How often it may be broken per outage.
    allowed: u64,
    title: &'static str,
    /// A clause whose subject is the policy, given `allowed`.
    harm: fn(String) -> String,
    wanted: &'static str,
    ask: &'static str,
}

static RULES: [Rule; 3] = [
    Rule {
        is_broken: |message, is_sent| {
            !is_sent && message.useful_until == INVOICE_TTL && message.age + ALLOWED_MARGIN < INVOICE_TTL
        },
        allowed: 0,
        title: "An invoice was discarded before it expired",
        harm: |_| "discarded an unexpired invoice".into(),
        wanted: INVOICE_RULE,
        ask: INVOICES_LOST.objective.ask,
    },
    Rule {
        is_broken: |message, is_sent| !is_sent && message.age + EARLY_DISCARD <= message.useful_until,
        // The simulated test's 2% allows about 430, over a shorter period.
        allowed: 1_000,
        title: "Notifications were discarded early",
        harm: |allowed| format!("discarded more than {allowed} notifications with 5 minutes or more left"),
        wanted: "a notification may rarely be discarded early, whatever happened before",
        ask: DISCARDED_EARLY.objective.ask,
    },
    Rule {
        is_broken: |message, is_sent| is_sent && has_expired(message),
        // The simulated test's 5% allows about 3,200.
        allowed: 4_500,
        title: "Work was wasted after an outage",
        harm: |allowed| format!("sent more than {allowed} expired notifications"),
        wanted: "little work may be wasted after an outage, whatever happened before it",
        ask: WASTED_WORK.objective.ask,
    },
];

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

/// Fails a policy that breaks a rule after any of several outages. Each starts after the last backlog has drained.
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
        let mut counts = [0; RULES.len()];
        // Every decision removes a message, and the workers outpace the arrivals, so any policy empties the queue.
        loop {
            let choice @ (at, seen, next) = queue.step();
            let (message, is_sent) = match next {
                Next::Oldest => (seen.oldest, true),
                Next::Newest => (seen.newest, true),
                Next::DiscardOldest => (seen.oldest, false),
                Next::DiscardNewest => (seen.newest, false),
            };
            for (rule, count) in RULES.iter().zip(&mut counts) {
                *count += u64::from((rule.is_broken)(message, is_sent));
                if *count > rule.allowed {
                    let call = decision(choice);
                    story.push(if is_sent { call.message(QUEUE, WORKERS) } else { call });
                    return Some(broken(rule, story, at, earlier));
                }
            }
            if seen.waiting == 1 {
                story.push(Event::new(at, "the queue is empty again").on(QUEUE));
                break;
            }
        }
    }
    None
}

fn broken(rule: &Rule, mut story: Story, now: Time, earlier: u64) -> Counterexample {
    let harm = (rule.harm)(grouped(rule.allowed));
    story.push(Event::failure(now, format!("since the workers recovered, your policy {harm}")).on(QUEUE));
    let (history, ask) = match earlier {
        0 => (String::new(), rule.ask),
        _ => (
            format!(" that followed {}", counted(earlier, "earlier outage")),
            "what does your policy remember from an earlier backlog?",
        ),
    };
    let violation = Violation {
        observed: format!("your policy {harm} after a 30-minute outage{history}"),
        wanted: rule.wanted,
        ask,
    };
    Counterexample::new(violation, Draft::story(rule.title, story))
}
