//! Design 19: a runbook moves an account to a new database while two servers add to its balance.

mod ladder;
mod view;

pub(crate) use ladder::LADDER;

use crate::model::{Effect, Ending, Mark, Model, Outcome, Which};
use crate::view::{Program, View};

/// What can happen next.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Move {
    /// Server A runs its next line.
    RunA,
    /// Server B runs its next line.
    RunB,
    /// The runbook runs its next line.
    RunRunbook,
    /// The oldest update in replication's backlog reaches the new database.
    DeliverUpdate,
}

/// Fails the test, and explains why, unless these moves win the race with this number.
#[track_caller]
pub fn assert_wins(race: usize, moves: &[Move]) {
    crate::attempt::assert_wins(&LADDER, race, moves);
}

const OPENING_BALANCE: u32 = 100;
const A: Server = Server { name: 'A', amount: 10, lane: 0 };
const B: Server = Server { name: 'B', amount: 5, lane: 4 };
const CORRECT_BALANCE: u32 = OPENING_BALANCE + A.amount + B.amount;
const OLD: usize = 1;
const RUNBOOK: usize = 2;
const NEW: usize = 3;

struct Server {
    name: char,
    amount: u32,
    lane: usize,
}

/// The runbook, and how server A behaves.
#[derive(Clone, Copy)]
pub(crate) struct Cutover {
    pub runbook: &'static [Step],
    /// A begins and commits its transaction in separate moves.
    pub has_slow_transaction: bool,
    /// A is a superuser. No race offers this, which is the last one's assumption.
    pub a_bypasses_block: bool,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Step {
    Block,
    Drain,
    WaitForBacklog,
    StopReplication,
    Switch,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Deposit {
    NotStarted,
    Open,
    Rejected,
    Acknowledged,
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct State {
    a: Deposit,
    b: Deposit,
    runbook_next: usize,
    old_balance: u32,
    new_balance: u32,
    /// The balances that the old database has committed, and the new one hasn't received.
    backlog: Vec<u32>,
    is_blocked: bool,
    is_replicating: bool,
    has_switched: bool,
}

impl State {
    fn is_lost(&self) -> bool {
        let are_acknowledged = self.a == Deposit::Acknowledged && self.b == Deposit::Acknowledged;
        let is_settled = self.has_switched && (self.backlog.is_empty() || !self.is_replicating);
        are_acknowledged && is_settled && self.new_balance != CORRECT_BALANCE
    }
}

impl Cutover {
    fn run_a(&self, state: &mut State) -> Result<Effect, &'static str> {
        let effect = match state.a {
            Deposit::Acknowledged => return Err("finished"),
            Deposit::Rejected if !state.has_switched => return Err("old is blocked"),
            Deposit::Rejected => commit_on_new(state, &A).of_statement("retry"),
            Deposit::NotStarted if state.is_blocked && !self.a_bypasses_block => {
                state.a = Deposit::Rejected;
                let says = "The old database is blocked, so it rejects A's deposit.";
                return Ok(Effect::new(says, [Mark::Reject(A.lane, OLD, "+10".into())]).of_statement("commit"));
            }
            Deposit::NotStarted if self.has_slow_transaction => {
                state.a = Deposit::Open;
                let says = "A opens a transaction on the old database, and locks the row.";
                let effect = Effect::new(says, [Mark::Call(A.lane, OLD, "begin".into())]);
                return Ok(effect.of_statement("begin").caused_by("transaction open"));
            }
            Deposit::NotStarted | Deposit::Open => commit_on_old(state, &A).of_statement("commit"),
        };
        state.a = Deposit::Acknowledged;
        Ok(effect)
    }

    fn run_runbook(&self, state: &mut State) -> Result<Effect, &'static str> {
        let step = self.runbook.get(state.runbook_next).ok_or("finished")?;
        state.runbook_next += 1;
        let (statement, says, marks) = match step {
            Step::Drain if state.a == Deposit::Open => return Err("waiting for A"),
            Step::WaitForBacklog if !state.backlog.is_empty() => return Err("backlog isn't empty"),
            Step::Block => {
                state.is_blocked = true;
                (
                    "block",
                    "The old database now rejects new transactions.",
                    vec![Mark::Call(RUNBOOK, OLD, "block".into())],
                )
            }
            Step::Drain => (
                "drain",
                "The old database has no open transactions.",
                vec![Mark::Call(OLD, RUNBOOK, "drained".into())],
            ),
            Step::WaitForBacklog => (
                "wait",
                "The backlog is empty, so the runbook carries on.",
                vec![Mark::Note(RUNBOOK, "backlog 0".into())],
            ),
            Step::StopReplication => {
                state.is_replicating = false;
                (
                    "stop",
                    "Replication stops.",
                    vec![Mark::LoseAll, Mark::Note(RUNBOOK, "stop".into())],
                )
            }
            Step::Switch => {
                state.has_switched = true;
                (
                    "switch",
                    "DNS now points at the new database.",
                    vec![Mark::Call(RUNBOOK, NEW, "switch".into())],
                )
            }
        };
        Ok(Effect::new(says, marks).of_statement(statement))
    }
}

fn run_b(state: &mut State) -> Result<Effect, &'static str> {
    let effect = match state.b {
        Deposit::Acknowledged => return Err("finished"),
        _ if state.has_switched => commit_on_new(state, &B),
        _ if state.is_blocked => return Err("old is blocked"),
        _ if state.a == Deposit::Open => return Err("the row is locked"),
        _ => commit_on_old(state, &B),
    };
    state.b = Deposit::Acknowledged;
    Ok(effect.of_statement("commit"))
}

fn commit_on_old(state: &mut State, server: &Server) -> Effect {
    let mut effect = commit(&mut state.old_balance, server, "old", OLD);
    state.backlog.push(state.old_balance);
    if state.is_replicating {
        effect.marks.push(Mark::Send(OLD, NEW, String::new()));
    }
    effect
}

fn commit_on_new(state: &mut State, server: &Server) -> Effect {
    commit(&mut state.new_balance, server, "new", NEW)
}

fn commit(balance: &mut u32, server: &Server, database: &str, lane: usize) -> Effect {
    let Server { name, amount, .. } = server;
    let before = *balance;
    *balance += amount;
    let says = format!("{name} commits on the {database} database: {before} + {amount} = {balance}.");
    Effect::new(says, [Mark::Call(server.lane, lane, format!("+{amount} = {balance}"))])
}

fn deliver(state: &mut State) -> Effect {
    let balance = state.backlog.remove(0);
    state.new_balance = balance;
    let says = format!("Replication sets the new database's balance to {balance}.");
    Effect::new(says, [Mark::Arrive(OLD, NEW, Which::Oldest, format!("= {balance}"))])
}

impl Model for Cutover {
    type State = State;
    type Move = Move;

    const MOVES: &[Move] = &[Move::RunA, Move::RunB, Move::RunRunbook, Move::DeliverUpdate];

    fn start(&self) -> State {
        State {
            a: Deposit::NotStarted,
            b: Deposit::NotStarted,
            runbook_next: 0,
            old_balance: OPENING_BALANCE,
            new_balance: OPENING_BALANCE,
            backlog: Vec::new(),
            is_blocked: false,
            is_replicating: true,
            has_switched: false,
        }
    }

    fn apply(&self, before: &State, chosen: Move) -> Outcome<State> {
        let mut state = before.clone();
        let effect = match chosen {
            Move::RunA => self.run_a(&mut state)?,
            Move::RunB => run_b(&mut state)?,
            Move::RunRunbook => self.run_runbook(&mut state)?,
            Move::DeliverUpdate => deliver(&mut state),
        };
        Ok((state, effect))
    }

    fn ending(&self, state: &State) -> Option<Ending> {
        let balance = state.new_balance;
        if state.is_lost() {
            let damage =
                format!("Both deposits were acknowledged, but the balance is {balance} instead of {CORRECT_BALANCE}.");
            return Some(Ending::Won(damage));
        }
        (state.has_switched && balance == CORRECT_BALANCE).then_some(Ending::Finished)
    }

    fn programs(&self) -> Vec<Program> {
        view::programs(self)
    }

    fn view(&self, state: &State) -> View {
        view::of(self, state)
    }
}
