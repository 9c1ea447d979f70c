//! A runbook as the model executes it. The lab's runbooks can also deploy dual writes, which a learner's can't.

use crate::model::policy::{Runbook, Side, Step};
use sim::Time;
use std::ops::{Index, IndexMut};

/// A database. It indexes a pair of values.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Db {
    /// The one that takes the writes at first.
    Old,
    /// The one that starts empty.
    New,
}

impl Db {
    /// The other database.
    #[must_use]
    pub fn other(self) -> Db {
        match self {
            Db::Old => Db::New,
            Db::New => Db::Old,
        }
    }

    /// The database that `side` means while this one is the source.
    #[must_use]
    pub fn resolve(self, side: Side) -> Db {
        match side {
            Side::Source => self,
            Side::Target => self.other(),
        }
    }
}

impl<T> Index<Db> for [T; 2] {
    type Output = T;

    fn index(&self, db: Db) -> &T {
        &self.as_slice()[db as usize]
    }
}

impl<T> IndexMut<Db> for [T; 2] {
    fn index_mut(&mut self, db: Db) -> &mut T {
        &mut self.as_mut_slice()[db as usize]
    }
}

/// How a server chooses where to write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    /// It looks up the DNS name whenever it connects.
    ByName,
    /// A proxy sends each transaction to wherever the name points now.
    Proxy,
    /// It writes to this database, and then to the other.
    DualWrite(Db),
}

impl Routing {
    pub(super) fn writes_both(self) -> bool {
        matches!(self, Routing::DualWrite(_))
    }
}

/// Something that the operator does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Command {
    /// A runbook's step.
    Step(Step),
    /// Deploys servers that write to this side first, and then to the other.
    DeployDualWrites(Side),
}

/// One of a runbook's lists of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// [`Runbook::prepare`].
    Prepare,
    /// [`Runbook::cutover`].
    Cutover,
    /// [`Runbook::rollback`].
    Rollback,
    /// [`Runbook::on_timeout`].
    OnTimeout,
}

/// A [`Runbook`] of commands.
#[derive(Clone, Debug)]
pub struct Script {
    pub(crate) prepare: Vec<Command>,
    pub(crate) cutover: Vec<Command>,
    pub(crate) rollback: Vec<Command>,
    pub(crate) timeout: Time,
    pub(crate) on_timeout: Vec<Command>,
    pub(crate) keep_old: Time,
}

impl Script {
    pub(super) fn commands(&self, part: Part) -> &[Command] {
        match part {
            Part::Prepare => &self.prepare,
            Part::Cutover => &self.cutover,
            Part::Rollback => &self.rollback,
            Part::OnTimeout => &self.on_timeout,
        }
    }
}

impl From<Runbook> for Script {
    fn from(runbook: Runbook) -> Script {
        let commands = |steps: Vec<Step>| steps.into_iter().map(Command::Step).collect();
        Script {
            prepare: commands(runbook.prepare),
            cutover: commands(runbook.cutover),
            rollback: commands(runbook.rollback),
            timeout: runbook.timeout,
            on_timeout: commands(runbook.on_timeout),
            keep_old: runbook.keep_old,
        }
    }
}
