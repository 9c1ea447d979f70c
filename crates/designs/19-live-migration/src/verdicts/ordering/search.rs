//! A breadth-first search for a missing write on one row.
//!
//! It needs no cut-off, because there are few states:
//!
//! - Replication and the copy respect versions, so only the row's latest write matters. A state records where that
//!   write is, in six flags, however many writes came before it.
//! - An attempt branches only at a timeout. With `n` steps in a list, it has on the order of `n²` positions.
//! - An attempt passes on only flags to the next, and no count or clock. Steps overwrite those flags, so further
//!   attempts soon start from a state that has been searched already.

use super::progress::{Action, Progress};
use crate::model::policy::{Runbook, Step};
use crate::model::system::Db;
use std::collections::BTreeSet;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Move {
    Operator(Action),
    /// A whole transaction. It is one move, so a shortest ordering keeps a transaction open only if that matters.
    Write(Db),
    Begin(Db),
    Commit(Db),
    /// Replication applies the latest write to this database.
    Apply(Db),
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct State {
    pub(super) progress: Progress,
    /// Whether an open transaction has locked the row on each database.
    pub(super) is_locked: [bool; 2],
    // Where the row's latest acknowledged write is.
    is_on: [bool; 2],
    pub(super) is_in_backlog: bool,
    is_in_copy: bool,
}

/// What makes a write a missing write.
#[derive(Clone, Copy)]
pub(super) enum Loss {
    /// A client writes to the row on this database, which lacks it.
    Overwritten(Db),
    /// The old database is deleted, and the new one lacks it.
    Deleted,
}

/// An ordering that ends in a missing write.
pub(super) struct Counterexample {
    /// Each move, with the state before it.
    pub(super) moves: Vec<(State, Move)>,
    pub(super) end: State,
    pub(super) loss: Loss,
}

pub(super) enum Outcome {
    Safe { states: usize },
    Unsafe(Counterexample),
}

impl State {
    const START: State = State {
        progress: Progress::START,
        is_locked: [false; 2],
        is_on: [true, false],
        is_in_backlog: false,
        is_in_copy: false,
    };

    fn loss(&self, runbook: &Runbook) -> Option<Loss> {
        let lacking = [Db::Old, Db::New].into_iter().find(|db| !self.is_on[*db])?;
        if self.is_locked[lacking] || self.progress.takes_writes(lacking) {
            Some(Loss::Overwritten(lacking))
        } else {
            (lacking == Db::New && self.progress.has_cut_over(runbook)).then_some(Loss::Deleted)
        }
    }

    /// The operator comes first, so that clients act as late as they can. That ordering needs the shortest delays.
    fn moves(self, runbook: &Runbook) -> impl Iterator<Item = Move> {
        let operator = self.progress.actions(runbook).into_iter().map(Move::Operator);
        let traffic =
            [Db::Old, Db::New].map(|db| [Move::Write(db), Move::Begin(db), Move::Commit(db), Move::Apply(db)]);
        operator
            .chain(traffic.into_iter().flatten())
            .filter(move |next| self.allows(*next))
    }

    fn allows(&self, next: Move) -> bool {
        let progress = &self.progress;
        match next {
            // A transaction that begins during a drain is equivalent to one that begins just after it.
            Move::Operator(Action::Run(Step::Drain)) => !self.is_locked[progress.source],
            Move::Operator(Action::Run(Step::WaitForBacklog(0))) => !self.is_in_backlog,
            Move::Operator(_) => true,
            Move::Write(db) | Move::Begin(db) => progress.takes_writes(db) && !self.is_locked[db],
            Move::Commit(db) => self.is_locked[db],
            Move::Apply(db) => {
                self.is_in_backlog && progress.replicating_from == Some(db.other()) && !progress.is_copying
            }
        }
    }

    pub(super) fn after(mut self, next: Move) -> State {
        let Progress { source, replicating_from, .. } = self.progress;
        match next {
            Move::Begin(db) => self.is_locked[db] = true,
            Move::Write(db) | Move::Commit(db) => {
                (self.is_locked[db], self.is_on[db.other()], self.is_in_copy) = (false, false, false);
                self.is_in_backlog = replicating_from == Some(db);
            }
            Move::Apply(db) => (self.is_on[db], self.is_in_backlog) = (true, false),
            Move::Operator(action) => {
                self.progress = self.progress.after(action);
                self.is_in_backlog &= self.progress.replicating_from == replicating_from;
                match action {
                    Action::Run(Step::Disconnect(side)) => self.is_locked[source.resolve(side)] = false,
                    // The worst case: the copy reads the row at its start, and writes it at its end.
                    Action::Run(Step::CopyRows) => self.is_in_copy = self.is_on[source],
                    Action::FinishCopy => self.is_on[source.other()] |= std::mem::take(&mut self.is_in_copy),
                    _ => {}
                }
            }
        }
        self
    }
}

pub(super) fn run(runbook: &Runbook) -> Outcome {
    let mut seen = BTreeSet::from([State::START]);
    // Each state, with the index of its predecessor and the move between them.
    let mut queue: Vec<(State, Option<(usize, Move)>)> = vec![(State::START, None)];
    let mut index = 0;
    while let Some(&(state, origin)) = queue.get(index) {
        if let Some(loss) = state.loss(runbook) {
            let backwards = std::iter::successors(origin, |(previous, _)| queue[*previous].1);
            let mut moves = Vec::from_iter(backwards.map(|(previous, made)| (queue[previous].0, made)));
            moves.reverse();
            return Outcome::Unsafe(Counterexample { moves, end: state, loss });
        }
        for next in state.moves(runbook) {
            let after = state.after(next);
            if seen.insert(after) {
                queue.push((after, Some((index, next))));
            }
        }
        index += 1;
    }
    Outcome::Safe { states: queue.len() }
}
