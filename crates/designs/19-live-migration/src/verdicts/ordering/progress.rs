//! How far a runbook has got, and what its steps guarantee by then, whatever the timing.
//!
//! Time counts only towards the TTL and a connection's lifetime, and every step is as quick as it can be.

use crate::model::policy::{Runbook, Side, Step};
use crate::model::system::{BETWEEN_ATTEMPTS, CONNECTION_LIFETIME, Db, HORIZON, Part, STEP_DURATION, TTL};
use sim::Time;

/// Something that the operator does.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Action {
    /// A step takes effect. For `Drain` and `WaitForBacklog`, the wait ends.
    Run(Step),
    FinishCopy,
    TimeOut(Step),
    /// The cutover, the rollback or another attempt at either begins.
    Attempt,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Progress {
    pub(super) part: Part,
    steps_done: usize,
    pub(super) source: Db,
    pub(super) replicating_from: Option<Db>,
    pub(super) is_copying: bool,
    /// Where the DNS name points.
    pub(super) name: Db,
    open: [bool; 2],
    has_proxy: bool,
    /// For how much longer a server may be connected to the database that the name doesn't point at.
    stragglers_for: Time,
    /// The least time until the next action.
    busy_for: Time,
    timeout_is_running: bool,
    // These two cover every row, because any row can cause a timeout.
    may_have_transactions: [bool; 2],
    may_have_backlog: bool,
}

impl Progress {
    pub(super) const START: Progress = Progress {
        part: Part::Prepare,
        steps_done: 0,
        source: Db::Old,
        replicating_from: None,
        is_copying: false,
        name: Db::Old,
        open: [true, false],
        has_proxy: false,
        stragglers_for: Time::ZERO,
        busy_for: Time::ZERO,
        timeout_is_running: false,
        may_have_transactions: [true, false],
        may_have_backlog: false,
    };

    pub(super) fn servers_reach(&self, db: Db) -> bool {
        db == self.name || (!self.has_proxy && self.stragglers_for > Time::ZERO)
    }

    /// Whether a transaction can begin on a database. A forgotten worker can always reach the old one.
    pub(super) fn takes_writes(&self, db: Db) -> bool {
        self.open[db] && (db == Db::Old || self.servers_reach(db))
    }

    pub(super) fn has_cut_over(&self, runbook: &Runbook) -> bool {
        self.part == Part::Cutover && self.steps_done == runbook.cutover.len() && !self.is_copying
    }

    /// What the operator may do next.
    pub(super) fn actions(&self, runbook: &Runbook) -> Vec<Action> {
        let steps = match self.part {
            Part::Prepare => &runbook.prepare,
            Part::Cutover => &runbook.cutover,
            Part::Rollback => &runbook.rollback,
            Part::OnTimeout => &runbook.on_timeout,
        };
        let can_time_out = self.timeout_is_running && runbook.timeout < HORIZON;
        match steps.get(self.steps_done) {
            _ if self.is_copying => vec![Action::FinishCopy],
            Some(&step) if can_time_out && self.may_wait_at(step) => vec![Action::Run(step), Action::TimeOut(step)],
            Some(&step) => vec![Action::Run(step)],
            None if self.part == Part::Rollback => Vec::new(),
            None => vec![Action::Attempt],
        }
    }

    fn may_wait_at(&self, step: Step) -> bool {
        match step {
            Step::Drain => self.may_have_transactions[self.source],
            Step::WaitForBacklog(_) => self.may_have_backlog,
            _ => false,
        }
    }

    pub(super) fn after(mut self, action: Action) -> Progress {
        let elapsed = std::mem::take(&mut self.busy_for);
        self.stragglers_for -= elapsed;
        match action {
            Action::Run(step) => self.run(step),
            // A copy outlasts every connection.
            Action::FinishCopy => (self.is_copying, self.stragglers_for) = (false, Time::ZERO),
            Action::TimeOut(_) => self.start(Part::OnTimeout),
            Action::Attempt => self.attempt(),
        }
        for db in [Db::Old, Db::New] {
            self.may_have_transactions[db] |= self.takes_writes(db);
        }
        self.may_have_backlog |= self.replicating_from.is_some_and(|db| self.may_have_transactions[db]);
        self
    }

    fn start(&mut self, part: Part) {
        (self.part, self.steps_done, self.timeout_is_running) = (part, 0, false);
    }

    fn attempt(&mut self) {
        match self.part {
            Part::Cutover => self.source = Db::New,
            // DNS caches have expired. Connections count as new, or every sum of attempts' lengths would be a state.
            Part::OnTimeout if self.stragglers_for > BETWEEN_ATTEMPTS => {
                self.stragglers_for = TTL + CONNECTION_LIFETIME - BETWEEN_ATTEMPTS;
            }
            Part::OnTimeout => self.stragglers_for = Time::ZERO,
            Part::Prepare | Part::Rollback => {}
        }
        self.start([Part::Cutover, Part::Rollback][self.source]);
    }

    fn run(&mut self, step: Step) {
        let source = self.source;
        self.steps_done += 1;
        self.busy_for = match step {
            Step::Sleep(duration) => duration,
            Step::Drain | Step::WaitForBacklog(_) => Time::ZERO,
            // A deploy takes longer, but time no longer matters behind a proxy.
            _ => STEP_DURATION,
        };
        match step {
            Step::Block(side) => {
                self.open[source.resolve(side)] = false;
                self.timeout_is_running |= side == Side::Source && matches!(self.part, Part::Cutover | Part::Rollback);
            }
            Step::Open(side) => self.open[source.resolve(side)] = true,
            Step::Disconnect(side) => {
                self.may_have_transactions[source.resolve(side)] = false;
                let caches_have_expired = self.stragglers_for <= CONNECTION_LIFETIME;
                if source.resolve(side) != self.name && caches_have_expired {
                    self.stragglers_for = Time::ZERO;
                }
            }
            Step::PointDns(side) if source.resolve(side) != self.name => {
                (self.name, self.stragglers_for) = (source.resolve(side), TTL + CONNECTION_LIFETIME);
            }
            Step::ReplicateFrom(side) if Some(source.resolve(side)) != self.replicating_from => {
                (self.replicating_from, self.may_have_backlog) = (Some(source.resolve(side)), false);
            }
            Step::Drain => self.may_have_transactions[source] = false,
            Step::WaitForBacklog(0) => self.may_have_backlog = false,
            Step::DeployProxy => self.has_proxy = true,
            Step::CopyRows => self.is_copying = true,
            Step::PointDns(_) | Step::ReplicateFrom(_) | Step::WaitForBacklog(_) | Step::Sleep(_) => {}
        }
    }
}
