//! Tells what happened to one message, and what the workers did while it waited.

use super::{Harm, Run};
use crate::model::policy::{Next, Observation, Waiting};
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{Message, SPIKE_DURATION, System};
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::grouped;
use sim::Time;

pub(crate) const SHOPS: &str = "shops";
pub(crate) const QUEUE: &str = "queue";
pub(crate) const WORKERS: &str = "workers";

type Decision = (Time, Observation, Next);

#[derive(Default)]
struct History {
    /// The length of the queue that the message joined.
    behind: Option<usize>,
    /// The decision that took it from the queue.
    chosen: Option<Decision>,
    delivered: Option<Time>,
    /// The other messages that the workers took while it waited, up to its deadline.
    others: u64,
    /// Those of them that had already expired.
    expired: u64,
    /// The decision about the last of those that had expired, or else about the last of all.
    passed_over: Option<Decision>,
}

fn follow(run: &Run<'_>, victim: Message, deadline: Time) -> Option<History> {
    let system = run.system.clone();
    run.failed.fold(move |history: &mut History, at, entry: &Entry| {
        let Entry { message, step } = *entry;
        let is_victim = message.key == victim.key;
        let is_waiting = history.behind.is_some() && history.chosen.is_none() && at <= deadline;
        match step {
            Step::Enqueued { behind } if is_victim => history.behind = Some(behind),
            Step::Chosen(observation, next) if is_victim => history.chosen = Some((at, observation, next)),
            Step::Delivered if is_victim => history.delivered = Some(at),
            Step::Chosen(observation, next) if is_waiting && !step.is_discard() => {
                let has_expired = at - message.enqueued_at > system.ttl_of(&message);
                history.others += 1;
                history.expired += u64::from(has_expired);
                if has_expired || history.expired == 0 {
                    history.passed_over = Some((at, observation, next));
                }
            }
            _ => {}
        }
    })
}

pub(super) fn of(run: &Run<'_>, message: Message) -> Option<Story> {
    let expiry = message.enqueued_at + run.system.ttl_of(&message);
    let deadline = match run.harm {
        Harm::LostInvoice => expiry,
        _ => message.enqueued_at + run.time_allowed(&message),
    };
    let history = follow(run, message, deadline)?;
    let (article, kind) = if message.is_invoice {
        ("an", "invoice")
    } else {
        ("a", "notification")
    };
    let is_late = matches!(run.harm, Harm::LateInvoice | Harm::LateNotification);

    // A late message fails at its deadline, so what happens to it afterwards is only mentioned.
    let chosen = history.chosen.filter(|(at, ..)| !is_late || *at <= deadline);
    let age = |at: Time| duration(at - message.enqueued_at);
    let (end, outcome) = match (chosen, history.delivered) {
        (Some(_), Some(at)) if message.is_invoice => (at, format!("the invoice arrives after {}", age(at))),
        (Some(_), Some(at)) => (
            at,
            format!("the notification arrives {} after it expired", duration(at - expiry)),
        ),
        (Some((at, ..)), None) => (
            at,
            format!(
                "the {kind} is discarded at an age of {}, {} before it expires",
                age(at),
                duration(expiry - at)
            ),
        ),
        (None, delivered) => {
            let later = delivered.map_or("is never sent".into(), |at| format!("arrives after {}", age(at)));
            (
                deadline,
                format!("the {kind} is still queued after {}, and {later}", age(deadline)),
            )
        }
    };

    let mut story = Story::new([SHOPS, QUEUE, WORKERS]);
    add_faults(&mut story, run.system, end);
    let place = match history.behind? {
        0 => "an empty queue".into(),
        behind => format!("a queue of {}", grouped(behind as u64)),
    };
    story.push(Event::new(message.enqueued_at, format!("{article} {kind} joins {place}")).message(SHOPS, QUEUE));
    if let Some(other) = history.passed_over.filter(|_| is_late || run.harm == Harm::LostInvoice) {
        let waited = age(chosen.map_or(deadline, |(at, ..)| at));
        let mut text = match history.others {
            1 => format!("while the {kind} waits {waited}, a worker takes another message"),
            others => format!(
                "while the {kind} waits {waited}, the workers take {} others",
                grouped(others)
            ),
        };
        match history.expired {
            0 => {}
            1 => text += "; this one has expired",
            expired => text += &format!("; {} have expired, like this one", grouped(expired)),
        }
        story.push(decision(other).message(QUEUE, WORKERS).then(&text));
    }
    if let Some(own @ (_, _, next)) = chosen {
        let position = if matches!(next, Next::Oldest | Next::DiscardOldest) {
            "oldest"
        } else {
            "newest"
        };
        story.push(decision(own).then(&format!("the {kind} is the {position} message")));
    }
    story.push(Event::failure(end, outcome).on(QUEUE));
    Some(story)
}

fn add_faults(story: &mut Story, system: &System, until: Time) {
    let System { fault_start, outage, spike, rate, customers_retry, .. } = *system;
    let mut add = |fault_start: Time, event: Event| {
        if fault_start <= until {
            story.push(event);
        }
    };
    if outage > Time::ZERO {
        let mut event = Event::fault(fault_start, "the workers go down")
            .on(WORKERS)
            .until(fault_start + outage);
        if customers_retry {
            event = event.then("customers retry every notification that is late");
        }
        add(fault_start, event);
        add(
            fault_start + outage,
            Event::new(fault_start + outage, "the workers recover").on(WORKERS),
        );
    }
    if spike > 1.0 {
        let text = format!(
            "traffic rises to {} messages/s; the workers can send {}",
            rate * spike,
            system.capacity()
        );
        add(fault_start, Event::fault(fault_start, text).on(SHOPS));
        add(
            fault_start + SPIKE_DURATION,
            Event::new(
                fault_start + SPIKE_DURATION,
                format!("traffic returns to {rate} messages/s"),
            )
            .on(SHOPS),
        );
    }
}

pub(crate) fn decision((at, observation, next): Decision) -> Event {
    let fields =
        |Waiting { age, useful_until }| format!("{{age: {}, useful_until: {}}}", duration(age), duration(useful_until));
    let call = Call::new("next")
        .input("waiting", observation.waiting)
        .input("oldest", fields(observation.oldest))
        .input("newest", fields(observation.newest));
    Event::decision(at, call.returns(format_args!("{next:?}"))).on(QUEUE)
}
