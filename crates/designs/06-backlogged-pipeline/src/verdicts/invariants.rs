//! Checks that a policy keeps invoices at ages and queue lengths that the runs don't reach.

pub(crate) mod outages;

use crate::model::policy::{Answer, Next, Observation, Waiting};
use crate::model::system::INVOICE_TTL;
use crate::verdicts::probes::LONG_QUEUE;
use crate::verdicts::trial::INVOICES_LOST;
use crate::verdicts::trial::example::story::{QUEUE, SHOPS, decision};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::format::grouped;
use design_kit::invariants::{Counterexample, Violation};
use design_kit::units::mins;
use sim::{Time, secs};

/// A policy may discard an invoice with this long left, or less, as its safety margin.
const ALLOWED_MARGIN: Time = mins(1);
const INVOICE_RULE: &str = "an invoice stays useful for a day, and must not be discarded with more than a minute left";
const LENGTHS: [u32; 3] = [2, 1_000, LONG_QUEUE];

/// Tries an invoice at each end of short and long queues, at every age in steps of a minute, up to the allowed margin.
pub(crate) fn first_violation(answer: &dyn Fn() -> Answer) -> Option<Counterexample> {
    let notification = |age| Waiting { age, useful_until: mins(10) };
    // Each queue keeps its policy all day, in case that counts how long the backlog has lasted.
    let mut policies = Vec::new();
    for minutes in 0..24 * 60 {
        let age = mins(minutes).min(INVOICE_TTL - ALLOWED_MARGIN - secs(1));
        let invoice = Waiting { age, useful_until: INVOICE_TTL };
        let ends = [
            (invoice, invoice),
            (invoice, notification(Time::ZERO)),
            (notification(age + mins(1)), invoice),
        ];
        policies.resize_with(LENGTHS.len() * ends.len(), answer);
        for (index, policy) in policies.iter_mut().enumerate() {
            let (oldest, newest) = ends[index % ends.len()];
            let seen = Observation { oldest, newest, waiting: LENGTHS[index / ends.len()] };
            let next = policy.next(&seen);
            if next == Next::DiscardOldest && oldest == invoice || next == Next::DiscardNewest && newest == invoice {
                return Some(lost_invoice(age, seen, next));
            }
        }
    }
    None
}

fn lost_invoice(age: Time, seen: Observation, next: Next) -> Counterexample {
    let (old, left, length) = (duration(age), duration(INVOICE_TTL - age), grouped(seen.waiting.into()));
    let mut story = Story::new([SHOPS, QUEUE]);
    story.push(Event::new(Time::ZERO, "an invoice joins the queue").message(SHOPS, QUEUE));
    story.push(Event::new(age, format!("a worker is free, and {length} messages are waiting")).on(QUEUE));
    story.push(decision((age, seen, next)));
    story.push(Event::failure(age, format!("the invoice is discarded {left} before it expires")).on(QUEUE));
    let violation = Violation {
        observed: format!(
            "your policy discarded an invoice that was {old} old, from a made-up queue of {length} messages"
        ),
        wanted: INVOICE_RULE,
        ask: INVOICES_LOST.objective.ask,
    };
    Counterexample::new(
        violation,
        Draft::story("An invoice was discarded before it expired", story),
    )
}
