//! Design 09: two workers use a lease to take turns at updating a list.

mod ladder;
mod view;

pub(crate) use ladder::LADDER;

use crate::model::{Effect, Ending, Mark, Model, Outcome};
use crate::view::{Program, View, list};

/// What can happen next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Move {
    /// Worker A runs its next line.
    RunA,
    /// Worker B runs its next line.
    RunB,
    /// The holder's lease expires. Nothing tells the holder.
    ExpireLease,
}

/// Fails the test, and explains why, unless these moves win the race with this number.
#[track_caller]
pub fn assert_wins(race: usize, moves: &[Move]) {
    crate::attempt::assert_wins(&LADDER, race, moves);
}

const MAX_EXPIRIES: u8 = 2;
const NAMES: [char; 2] = ['A', 'B'];
const ITEMS: [char; 2] = ['a', 'b'];
const WORKER_LANES: [usize; 2] = [0, 3];
const LOCK: usize = 1;
const STORE: usize = 2;

/// The patches that are in place.
#[derive(Clone, Copy)]
pub(crate) struct Leases {
    pub checks_clock: bool,
    pub fences_writes: bool,
    pub fences_reads: bool,
    /// Only a worker without the lease can win. Otherwise one ordering would win races 2 and 3.
    pub needs_late_write: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Statement {
    Acquire,
    Read,
    Check,
    Write,
    Release,
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Worker {
    next: usize,
    /// Zero until it has acquired a lease.
    token: u8,
    list: Option<Vec<char>>,
}

#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct State {
    workers: [Worker; 2],
    holder: Option<usize>,
    last_token: u8,
    expiries: u8,
    list: Vec<char>,
    /// The highest token that the store has recorded.
    highest: u8,
    /// The worker whose write erased the other's item.
    eraser: Option<usize>,
}

impl Leases {
    fn statements(&self) -> Vec<Statement> {
        use Statement::*;
        let all = [Acquire, Read, Check, Write, Release].into_iter();
        all.filter(|&statement| statement != Check || self.checks_clock)
            .collect()
    }

    fn run(&self, before: &State, who: usize) -> Outcome<State> {
        let statement = *self.statements().get(before.workers[who].next).ok_or("finished")?;
        let mut state = before.clone();
        state.workers[who].next += 1;
        let effect = match statement {
            Statement::Acquire => acquire(&mut state, who)?.of_statement("acquire"),
            Statement::Read => self.read(&mut state, who).of_statement("read"),
            Statement::Check => check(&mut state, who).of_statement("check"),
            Statement::Write => self.write(&mut state, who).of_statement("write"),
            Statement::Release => release(&mut state, who).of_statement("release"),
        };
        Ok((state, effect))
    }

    fn read(&self, state: &mut State, who: usize) -> Effect {
        let (name, token, items) = (NAMES[who], state.workers[who].token, list(&state.list));
        if self.fences_reads && token < state.highest {
            return reject(state, who, "read");
        }
        state.workers[who].list = Some(state.list.clone());
        let (says, label) = if self.fences_reads {
            state.highest = token;
            (
                format!("{name} reads {items}, and the store records token {token}."),
                format!("read {items}, token {token}"),
            )
        } else {
            (format!("{name} reads {items}."), format!("read {items}"))
        };
        Effect::new(says, [Mark::Call(STORE, WORKER_LANES[who], label)])
    }

    fn write(&self, state: &mut State, who: usize) -> Effect {
        let (name, token) = (NAMES[who], state.workers[who].token);
        if self.fences_writes && token < state.highest {
            return reject(state, who, "write");
        }
        let mut written = state.workers[who].list.clone().unwrap_or_default();
        written.push(ITEMS[who]);
        if state.list.iter().any(|item| !written.contains(item)) {
            state.eraser = Some(who);
        }
        let items = list(&written);
        state.list = written;
        let (says, label) = if self.fences_writes {
            state.highest = token;
            (
                format!("The store accepts {name}'s write of {items}, with token {token}."),
                format!("write {items}, token {token}"),
            )
        } else {
            (
                format!("The store accepts {name}'s write of {items}."),
                format!("write {items}"),
            )
        };
        Effect::new(says, [Mark::Call(WORKER_LANES[who], STORE, label)])
    }
}

fn acquire(state: &mut State, who: usize) -> Result<Effect, &'static str> {
    if state.holder.is_some() {
        return Err("waiting for the lease");
    }
    state.last_token += 1;
    let token = state.last_token;
    (state.holder, state.workers[who].token) = (Some(who), token);
    let says = format!("{} acquires the lease, with token {token}.", NAMES[who]);
    Ok(Effect::new(
        says,
        [Mark::Call(LOCK, WORKER_LANES[who], format!("token {token}"))],
    ))
}

fn check(state: &mut State, who: usize) -> Effect {
    let (name, lane) = (NAMES[who], WORKER_LANES[who]);
    if state.holder == Some(who) {
        let says = format!("{name} checks its clock. Its lease is still valid.");
        return Effect::new(says, [Mark::Note(lane, "valid".into())]);
    }
    state.workers[who] = Worker::default();
    let says = format!("{name} sees that its lease has expired, and goes back to line 1.");
    Effect::new(says, [Mark::Note(lane, "expired".into())])
}

fn reject(state: &mut State, who: usize, request: &str) -> Effect {
    let (name, token, highest) = (NAMES[who], state.workers[who].token, state.highest);
    state.workers[who] = Worker::default();
    let says = format!(
        "The store rejects {name}'s {request}, because token {token} is lower than {highest}. {name} goes back to line 1."
    );
    Effect::new(
        says,
        [Mark::Reject(
            WORKER_LANES[who],
            STORE,
            format!("{request}, token {token}"),
        )],
    )
}

fn release(state: &mut State, who: usize) -> Effect {
    let (name, lane) = (NAMES[who], WORKER_LANES[who]);
    state.workers[who] = Worker { next: state.workers[who].next, ..Worker::default() };
    if state.holder != Some(who) {
        let says = format!("{name}'s lease has already expired, so the lock service ignores its release.");
        return Effect::new(says, [Mark::Reject(lane, LOCK, "release".into())]);
    }
    state.holder = None;
    Effect::new(
        format!("{name} releases the lease."),
        [Mark::Call(lane, LOCK, "release".into())],
    )
}

fn expire(before: &State) -> Outcome<State> {
    if before.expiries == MAX_EXPIRIES {
        return Err("you have used both expiries");
    }
    let name = NAMES[before.holder.ok_or("nobody holds the lease")?];
    let state = State { holder: None, expiries: before.expiries + 1, ..before.clone() };
    let says = format!("{name} pauses for so long that its lease expires. Nothing tells it.");
    Ok((
        state,
        Effect::new(says, [Mark::Note(LOCK, "expires".into())]).caused_by("expire"),
    ))
}

impl Model for Leases {
    type State = State;
    type Move = Move;

    const MOVES: &[Move] = &[Move::RunA, Move::RunB, Move::ExpireLease];

    fn start(&self) -> State {
        State::default()
    }

    fn apply(&self, state: &State, chosen: Move) -> Outcome<State> {
        match chosen {
            Move::RunA => self.run(state, 0),
            Move::RunB => self.run(state, 1),
            Move::ExpireLease => expire(state),
        }
    }

    fn ending(&self, state: &State) -> Option<Ending> {
        let Some(eraser) = state.eraser else {
            let have_finished = state
                .workers
                .iter()
                .all(|worker| worker.next == self.statements().len());
            return (have_finished && state.list.len() == 2).then_some(Ending::Finished);
        };
        let (item, name) = (ITEMS[1 - eraser], NAMES[eraser]);
        let damage = format!(
            "The store accepted item {item}, but its list is now {}.",
            list(&state.list)
        );
        Some(if self.needs_late_write && state.holder == Some(eraser) {
            Ending::OtherDamage(format!(
                "{damage} That is a real bug too, but {name} still held the lease. Here, the worker that lost it must write last."
            ))
        } else {
            Ending::Won(damage)
        })
    }

    fn programs(&self) -> Vec<Program> {
        view::programs(self)
    }

    fn view(&self, state: &State) -> View {
        view::of(self, state)
    }
}
