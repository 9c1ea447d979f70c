//! Rebuilds each attempt's history from the journal, for the essay's figures.

use crate::model::system::journal::{Movement, Stage};
use design_kit::journal;
use sim::Time;
use std::collections::BTreeMap;

/// When each thing happened to an attempt, if it did.
#[derive(Default)]
pub(crate) struct History {
    /// A request's first attempt is number 1.
    pub(crate) number: u32,
    pub(crate) is_retried: bool,
    pub(crate) is_rejected: bool,
    /// When the request's previous attempt was rejected or timed out.
    pub(crate) previous_failed: Option<Time>,
    pub(crate) sent: Time,
    pub(crate) dropped: Option<Time>,
    pub(crate) started: Option<Time>,
    pub(crate) finished: Option<Time>,
    pub(crate) timed_out: Option<Time>,
}

/// The attempts that are sent during `run`, in order.
pub(crate) fn histories<T>(run: impl FnOnce() -> T) -> Vec<History> {
    let (_, Log { attempts, .. }) = journal::fold(run, Log::read);
    attempts
}

#[derive(Default)]
struct Log {
    attempts: Vec<History>,
    /// The index and the request of each attempt, by its tag.
    by_tag: BTreeMap<u64, (usize, u64)>,
    /// The index of each request's latest attempt.
    latest: BTreeMap<u64, usize>,
    /// When each request's latest attempt failed.
    failures: BTreeMap<u64, Time>,
}

impl Log {
    fn read(&mut self, at: Time, &Movement { key, stage }: &Movement) {
        if let Stage::Sent { request } = stage {
            let mut number = 1;
            if let Some(previous) = self.latest.insert(request, self.attempts.len()) {
                self.attempts[previous].is_retried = true;
                number += self.attempts[previous].number;
            }
            self.by_tag.insert(key.tag(0), (self.attempts.len(), request));
            let previous_failed = self.failures.remove(&request);
            self.attempts
                .push(History { number, previous_failed, sent: at, ..History::default() });
        }
        let (index, request) = self.by_tag[&key.tag(0)];
        let attempt = &mut self.attempts[index];
        match stage {
            Stage::Sent { .. } => {}
            Stage::Rejected => attempt.is_rejected = true,
            Stage::Dropped => attempt.dropped = Some(at),
            Stage::Started => attempt.started = Some(at),
            Stage::Finished => attempt.finished = Some(at),
            Stage::TimedOut => attempt.timed_out = Some(at),
        }
        if matches!(stage, Stage::Rejected | Stage::TimedOut) {
            self.failures.insert(request, at);
        }
    }
}
