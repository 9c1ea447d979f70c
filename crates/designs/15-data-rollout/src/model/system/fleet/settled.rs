//! Skips the rest of a run once its outcome is known. On a noisy day, most events are unrelated restarts after that.

use super::Fleet;
use crate::model::system::{Minute, minutes};

impl Fleet {
    /// Whether the change is gone and every machine has recovered from it, or it is good and has reached them all.
    pub(crate) fn is_settled(&self) -> bool {
        let is_gone = self.outcome.stopped.is_some() && self.exposed == 0 && self.down_by_change == 0;
        is_gone || (self.system.fault.is_none() && self.outcome.completed_at.is_some())
    }

    /// Completes the measurements of a settled run.
    pub(crate) fn skip_to_end(&mut self) {
        let end = self.system.end;
        self.accumulate_to(end);
        let samples = (end.as_ns() / minutes(1).as_ns()) as usize + 1;
        let each_minute = Minute { exposed: self.share(), failing: 0.0 };
        self.outcome.minutes.resize(samples, each_minute);
        self.record_end();
    }
}
