//! Design 12: a shop's worker retries a payment until the provider confirms it.

mod ladder;
mod view;

pub(crate) use ladder::LADDER;

use crate::model::{Effect, Ending, Mark, Model, Outcome, Which};
use crate::view::{Program, View};
use std::collections::BTreeSet;
use std::fmt;

/// What can happen next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Move {
    /// The shopper runs their next line.
    RunShopper,
    /// The worker runs its next line.
    RunWorker,
    /// The request that the worker is waiting on reaches the provider.
    DeliverRequest,
    /// That request is lost, so the worker times out.
    LoseRequest,
    /// The provider's response reaches the worker.
    DeliverResponse,
    /// That response is lost, so the worker times out.
    LoseResponse,
    /// The worker times out while its request is still in flight, which makes that a late request.
    TimeOut,
    /// The late request reaches the provider.
    DeliverLateRequest,
    /// The late request is lost.
    LoseLateRequest,
    /// From race 2: the worker is down for 25 hours, and messages in flight are lost.
    CrashWorker,
    /// From race 3: the provider's search catches up with its charges.
    UpdateSearch,
}

/// Fails the test, and explains why, unless these moves win the race with this number.
#[track_caller]
pub fn assert_wins(race: usize, moves: &[Move]) {
    crate::attempt::assert_wins(&LADDER, race, moves);
}

const MAX_NEW_KEYS: u8 = 3;
const SHOPPER: usize = 0;
const WORKER: usize = 1;
const PROVIDER: usize = 2;

/// The patches that are in place, and the faults on offer.
#[derive(Clone, Copy)]
pub(crate) struct Payments {
    pub has_basket_key: bool,
    pub searches: bool,
    pub renews_key: bool,
    pub long_stop: Option<LongStop>,
}

/// What stops the worker for 25 hours.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum LongStop {
    /// It restarts at line 1.
    Crash,
    /// It resumes where it was. No race offers this, which is the last one's assumption.
    #[cfg(test)]
    Pause,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Basket,
    New(u8),
}

impl fmt::Display for Key {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Basket => write!(f, "b7"),
            Self::New(number) => write!(f, "k{number}"),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Statement {
    Search,
    Send,
    Wait,
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct State {
    shopper_next: usize,
    pending: Vec<Key>,
    paid: Vec<Key>,
    worker_next: usize,
    new_keys: u8,
    /// The request and response of the worker's current attempt.
    request: Option<Key>,
    response: Option<Key>,
    /// A request that the worker has given up on.
    late_request: Option<Key>,
    known_keys: BTreeSet<Key>,
    charges: u8,
    searchable_charges: u8,
}

impl State {
    /// Ends the worker's attempt, and sends it back to line 1.
    fn end_attempt(&mut self) {
        (self.worker_next, self.request, self.response) = (0, None, None);
    }

    fn mark_paid(&mut self) {
        self.paid.push(self.pending.remove(0));
        self.end_attempt();
    }
}

impl Payments {
    fn statements(&self) -> &'static [Statement] {
        let all = &[Statement::Search, Statement::Send, Statement::Wait];
        if self.searches { all } else { &all[1..] }
    }

    fn shop(&self, state: &mut State) -> Result<Effect, &'static str> {
        let (statement, again, number) = match state.shopper_next {
            0 => ("order", "", 1),
            1 => ("reorder", " again", 2),
            _ => return Err("finished"),
        };
        state.shopper_next += 1;
        let key = if self.has_basket_key {
            Key::Basket
        } else {
            Key::New(number)
        };
        let effect = if !state.paid.is_empty() {
            Effect::new(
                "The order is no longer pending, so the shopper leaves.",
                [Mark::Note(SHOPPER, "leaves".into())],
            )
        } else if state.pending.contains(&key) {
            let says = format!("The shopper orders again, but the shop already has an order with key {key}.");
            Effect::new(says, [Mark::Reject(SHOPPER, WORKER, format!("order {key}"))])
        } else {
            state.pending.push(key);
            let says = format!("The shopper orders{again}, and the shop stores a pending order with key {key}.");
            Effect::new(says, [Mark::Call(SHOPPER, WORKER, format!("order {key}"))])
        };
        Ok(effect.of_statement(statement))
    }

    fn work(&self, state: &mut State) -> Result<Effect, &'static str> {
        let order_key = *state.pending.first().ok_or("no pending order")?;
        match self.statements()[state.worker_next] {
            Statement::Search => Ok(search(state).of_statement("search")),
            Statement::Send => Ok(self.send(state, order_key)?.of_statement("send")),
            Statement::Wait => Err("needs a response"),
        }
    }

    fn send(&self, state: &mut State, order_key: Key) -> Result<Effect, &'static str> {
        let key = if !self.renews_key {
            order_key
        } else if state.new_keys < MAX_NEW_KEYS {
            state.new_keys += 1;
            Key::New(state.new_keys)
        } else {
            return Err("out of attempts");
        };
        (state.worker_next, state.request) = (state.worker_next + 1, Some(key));
        let says = format!("The worker sends a charge with key {key}.");
        Ok(Effect::new(
            says,
            [Mark::Send(WORKER, PROVIDER, format!("charge {key}"))],
        ))
    }

    fn stop_for_a_day(&self, state: &mut State) -> Result<Effect, &'static str> {
        if state.pending.is_empty() {
            return Err("no pending order");
        }
        let mut says = "The worker crashes, and restarts at line 1 after 25 hours.".to_owned();
        if state.request.or(state.response).or(state.late_request).is_some() {
            says += " Whatever was in flight is lost.";
        }
        if !state.known_keys.is_empty() {
            says += " The provider's keys have expired.";
        }
        // A paused worker keeps its place, unless the attempt that it was waiting on is lost.
        if self.long_stop == Some(LongStop::Crash) || state.request.or(state.response).is_some() {
            state.end_attempt();
        }
        state.late_request = None;
        state.known_keys.clear();
        if self.searches {
            state.searchable_charges = state.charges;
        }
        Ok(Effect::new(says, [Mark::LoseAll, Mark::Band("25 hours pass".into())]).caused_by("crash"))
    }
}

fn search(state: &mut State) -> Effect {
    let result = |label: &str| [Mark::Call(PROVIDER, WORKER, format!("search: {label}"))];
    if state.searchable_charges > 0 {
        state.mark_paid();
        return Effect::new(
            "The search finds the charge, so the worker marks the order paid.",
            result("found"),
        );
    }
    state.worker_next += 1;
    if state.charges == 0 {
        return Effect::new("The search finds nothing.", result("none"));
    }
    Effect::new(
        "The search finds nothing, because it hasn't caught up with the charge.",
        result("none"),
    )
    .caused_by("lag")
}

/// The provider handles a request.
fn charge(state: &mut State, key: Key, which: Which) -> Effect {
    let (says, label) = if state.known_keys.insert(key) {
        state.charges += 1;
        (
            format!("The provider has no record of key {key}, so it charges the card."),
            "charged",
        )
    } else {
        (
            format!("The provider recognises key {key}, so it doesn't charge again."),
            "known key",
        )
    };
    Effect::new(says, [Mark::Arrive(WORKER, PROVIDER, which, label.into())])
}

fn deliver_request(state: &mut State) -> Result<Effect, &'static str> {
    let key = state.request.take().ok_or("no request is in flight")?;
    state.response = Some(key);
    let mut effect = charge(state, key, Which::Newest);
    effect.marks.push(Mark::Send(PROVIDER, WORKER, String::new()));
    Ok(effect)
}

fn time_out(state: &mut State) -> Result<Effect, &'static str> {
    let key = state.request.ok_or("no request is in flight")?;
    if state.late_request.replace(key).is_some() {
        return Err("deliver or lose the late request first");
    }
    state.end_attempt();
    let says = "The worker times out and goes back to line 1, but its request is still in flight.";
    Ok(Effect::new(says, [Mark::Note(WORKER, "timeout".into())]).caused_by("time out"))
}

fn lose_attempt(state: &mut State, message: &str, lost: Mark) -> Effect {
    state.end_attempt();
    let says = format!("The {message} is lost. The worker times out, and can't tell whether the card was charged.");
    Effect::new(says, [lost, Mark::Note(WORKER, "timeout".into())]).caused_by("lose")
}

fn update_search(state: &mut State) -> Result<Effect, &'static str> {
    if state.searchable_charges == state.charges {
        return Err("the search is up to date");
    }
    state.searchable_charges = state.charges;
    Ok(Effect::new(
        "The search catches up with the charges.",
        [Mark::Note(PROVIDER, "searchable".into())],
    ))
}

impl Model for Payments {
    type State = State;
    type Move = Move;

    const MOVES: &[Move] = &[
        Move::RunShopper,
        Move::RunWorker,
        Move::DeliverRequest,
        Move::LoseRequest,
        Move::DeliverResponse,
        Move::LoseResponse,
        Move::TimeOut,
        Move::DeliverLateRequest,
        Move::LoseLateRequest,
        Move::CrashWorker,
        Move::UpdateSearch,
    ];

    fn start(&self) -> State {
        State::default()
    }

    fn apply(&self, before: &State, chosen: Move) -> Outcome<State> {
        let mut after = before.clone();
        let state = &mut after;
        let effect = match chosen {
            Move::RunShopper => self.shop(state)?,
            Move::RunWorker => self.work(state)?,
            Move::DeliverRequest => deliver_request(state)?,
            Move::LoseRequest => lose_attempt(state, "request", Mark::Lose(WORKER, PROVIDER, Which::Newest)),
            Move::DeliverResponse => {
                state.mark_paid();
                let arrival = Mark::Arrive(PROVIDER, WORKER, Which::Oldest, "paid".into());
                Effect::new("The worker gets the response, and marks the order paid.", [arrival])
            }
            Move::LoseResponse => lose_attempt(state, "response", Mark::Lose(PROVIDER, WORKER, Which::Oldest)),
            Move::TimeOut => time_out(state)?,
            Move::DeliverLateRequest => {
                let key = state.late_request.take().ok_or("no late request is in flight")?;
                let mut effect = charge(state, key, Which::Oldest);
                effect.says += " The worker has abandoned that attempt.";
                effect
            }
            Move::LoseLateRequest => {
                state.late_request = None;
                Effect::new(
                    "The late request is lost.",
                    [Mark::Lose(WORKER, PROVIDER, Which::Oldest)],
                )
                .caused_by("lose")
            }
            Move::CrashWorker => self.stop_for_a_day(state)?,
            Move::UpdateSearch => update_search(state)?,
        };
        Ok((after, effect))
    }

    fn ending(&self, state: &State) -> Option<Ending> {
        if state.charges > 1 {
            return Some(Ending::Won(
                "The shopper bought one basket, but the card has two charges.".into(),
            ));
        }
        let is_settled = state.pending.is_empty() && state.late_request.is_none();
        (is_settled && state.charges == 1).then_some(Ending::Finished)
    }

    fn programs(&self) -> Vec<Program> {
        view::programs(self)
    }

    fn view(&self, state: &State) -> View {
        view::of(self, state)
    }
}
