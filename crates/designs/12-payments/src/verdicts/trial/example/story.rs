//! Tells the story of one order, or of one shopper's orders.

use super::{Harm, History};
use crate::model::policy::{Action, Payment};
use crate::model::system::journal::{Outcome, Step};
use crate::model::system::{FAULT_START, Fault, RESOLVE_WITHIN, Setup, Status};
use design_kit::example::{Call, Event, Story, duration};
use sim::Time;

pub(crate) const CHECKOUT: &str = "checkout";
pub(crate) const PROVIDER: &str = "provider";
pub(crate) const WORKER: &str = "worker";

/// Tells what happened from the victim's first order until the harm was done. Times count from that order.
pub(super) fn tell(victim: &[History], harm: Harm, setup: &Setup) -> Option<Story> {
    let (start, _) = *victim.first()?.steps.first()?;
    let (end, failure) = failure(victim, harm, setup)?;
    let mut narrator = Narrator {
        story: Story::new([CHECKOUT, PROVIDER, WORKER]).starting_at(start),
        setup,
        end,
        names_orders: victim.len() > 1,
    };
    for (index, history) in victim.iter().enumerate() {
        narrator.add_order(history, index > 0);
    }
    narrator.add_faults(start);
    narrator.story.push(failure);
    Some(narrator.story)
}

/// When the harm was done, and the event that says so.
fn failure(victim: &[History], harm: Harm, setup: &Setup) -> Option<(Time, Event)> {
    let steps = || victim.iter().flat_map(|history| &history.steps);
    let last_step = steps().map(|(at, _)| *at).max()?;
    let (at, lane, text) = match harm {
        Harm::ChargedTwice | Harm::PaidForTwoOrders => {
            let charges = steps().filter(|(_, step)| matches!(step, Step::Called(Outcome::Charged { .. })));
            let mut times: Vec<Time> = charges.map(|(at, _)| *at).collect();
            times.sort();
            (*times.get(1)?, PROVIDER, "the card has now been charged twice")
        }
        Harm::WrongStatus if victim[0].ending.charges > 0 => {
            (last_step, WORKER, "the order is cancelled, but the card was charged")
        }
        Harm::WrongStatus => (
            last_step,
            WORKER,
            "the order is marked as paid, but the card was never charged",
        ),
        Harm::LeftWithNoOrder => (
            last_step,
            WORKER,
            "the shopper has no order left, and doesn't try again",
        ),
        Harm::LeftPending => {
            let deadline = setup.recovery().max(victim[0].steps[0].0) + RESOLVE_WITHIN;
            (
                deadline.max(last_step),
                WORKER,
                "the order is still pending, five minutes after recovery",
            )
        }
    };
    Some((at, Event::failure(at, text).on(lane)))
}

struct Narrator<'a> {
    story: Story,
    setup: &'a Setup,
    end: Time,
    /// Whether the story has several orders to tell apart.
    names_orders: bool,
}

impl Narrator<'_> {
    fn add_order(&mut self, History { order, steps, .. }: &History, is_reorder: bool) {
        for (index, &(at, step)) in steps.iter().enumerate().filter(|(_, (at, _))| *at <= self.end) {
            // A call's outcome and response share a row with the step that made the call.
            let rest = &steps[index + 1..];
            let call = &rest[..rest
                .iter()
                .take_while(|(_, step)| !matches!(step, Step::Decided(..)))
                .count()];
            let event = match step {
                Step::Placed => {
                    let text = match is_reorder {
                        true => format!("the shopper orders again, and checkout sends order {order}'s charge"),
                        false => format!("checkout sends order {order}'s charge"),
                    };
                    self.with_call(Event::new(at, text), CHECKOUT, *order, call)
                }
                Step::CheckedOut(Status::Pending) if !matches!(steps[index - 1].1, Step::Answered) => {
                    Event::new(at, format!("checkout times out, so order {order} is pending")).on(CHECKOUT)
                }
                Step::Decided(payment, action) => {
                    let event = Event::decision(at, decide(&payment, action));
                    let event = if self.names_orders {
                        event.then(&format!("this is order {order}"))
                    } else {
                        event
                    };
                    self.with_call(event, WORKER, *order, call)
                }
                Step::Called(Outcome::Charged { key }) if at + self.setup.retention < self.end => {
                    let text = format!(
                        "the provider deletes key {order}-{key}, {} after storing it",
                        duration(self.setup.retention)
                    );
                    Event::new(at + self.setup.retention, text).on(PROVIDER)
                }
                _ => continue,
            };
            self.story.push(event);
        }
    }

    /// Adds the outcome of the call that an event made, if it made one.
    fn with_call(&self, event: Event, caller: &str, order: usize, call: &[(Time, Step)]) -> Event {
        let event = event.on(caller);
        let Some(&(_, Step::Called(outcome))) = call.first() else {
            return event;
        };
        let text = match outcome {
            Outcome::RequestLost => return event.lost_message(caller, PROVIDER).then("the request is lost"),
            Outcome::Refused => "the provider refuses the connection".into(),
            Outcome::Charged { key } => format!("the provider charges the card and stores key {order}-{key}"),
            Outcome::Duplicate { key } => format!("the provider has key {order}-{key}, so it doesn't charge"),
            Outcome::Searched { found: true, .. } => "the search finds the charge".into(),
            Outcome::Searched { was_charged: false, .. } => "the search finds no charge".into(),
            Outcome::Searched { .. } => {
                format!(
                    "the search misses the charge, because its index is {} behind",
                    duration(self.setup.search_lag)
                )
            }
        };
        let event = event.message(caller, PROVIDER).then(&text);
        match call.get(1) {
            Some((_, Step::Answered)) => event.message(PROVIDER, caller),
            Some((_, Step::ResponseLost)) => event.lost_message(PROVIDER, caller).then("the response is lost"),
            _ => event.then("the response comes too late"),
        }
    }

    /// Adds the faults that began or ended during the story. Each call's row shows the fault that it met.
    fn add_faults(&mut self, start: Time) {
        let setup = self.setup;
        let stops = FAULT_START + setup.worker_stops_after;
        let restarts = stops + setup.worker_downtime;
        let is_worker_down_at = |at: Time| (stops..restarts).contains(&at);
        if stops < restarts && stops < self.end && start < restarts {
            let text = format!("the worker goes down for {}", duration(setup.worker_downtime));
            self.story.push(Event::fault(stops, text).on(WORKER).until(restarts));
        }
        // A recovery while the worker is down changes nothing for an order.
        if (start..self.end).contains(&setup.fault_end()) && !is_worker_down_at(setup.fault_end()) {
            let text = match setup.fault {
                Fault::LostMessages => "the network stops losing messages",
                _ => "the provider recovers",
            };
            self.story.push(Event::new(setup.fault_end(), text).on(PROVIDER));
        }
    }
}

pub(crate) fn decide(payment: &Payment, action: Action) -> Call {
    Call::new("decide")
        .time("age", payment.age)
        .input("refusals", payment.refusals)
        .input("timeouts", payment.timeouts)
        .input("reordered", payment.reordered)
        .input("search", format_args!("{:?}", payment.search))
        .returns(format_args!("{action:?}"))
}
