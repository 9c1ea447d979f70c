//! Follows every miss through the journal, and chooses the one that best shows the failure.

use super::{Run, Symptom};
use crate::model::policy::{OnError, OnMiss};
use crate::model::system::journal::{Entry, Step};
use crate::model::system::{SLICE, STALE_THRESHOLD};
use design_kit::timeline::sum_between;
use sim::Time;
use sim::parts::slice_at;

/// A cache miss, and how it ended.
#[derive(Clone, Copy)]
pub struct Miss {
    /// When it happened.
    pub at: Time,
    /// The key's index.
    pub key: usize,
    /// The policy's decision.
    pub action: OnMiss,
    /// The other queries for its key that were in flight.
    pub in_flight: u32,
    /// Whether the latest query for its key was unanswered.
    pub is_repeat: bool,
    /// How stale its response was, or `None` if it failed.
    pub stale_for: Option<Time>,
}

/// What the journal says about the misses.
#[derive(Default)]
pub struct Log {
    /// The misses in the period, in order of arrival.
    pub misses: Vec<Miss>,
    /// The results that were stored in each second.
    fills: Vec<u64>,
    /// The last miss that sent a query.
    pub(super) last_fetch: Option<(Time, Entry)>,
    pub(super) last_failure: Option<(Time, Entry)>,
    /// The first query in the period that `on_error` retried.
    first_retry: Option<(Time, usize)>,
}

pub(super) fn read(run: &Run<'_>) -> Option<Log> {
    let start = run.period.0;
    run.failed
        .fold(move |log: &mut Log, at, entry: &Entry| match entry.step {
            Step::Missed { observation, action, in_flight } => {
                if action == OnMiss::Fetch {
                    log.last_fetch = Some((at, *entry));
                }
                if at >= start {
                    let is_repeat = observation.asked < Time::MAX;
                    log.misses
                        .push(Miss { at, key: entry.key, action, in_flight, is_repeat, stale_for: None });
                }
            }
            Step::Failed { action, .. } => {
                log.last_failure = Some((at, *entry));
                let has_missed = || log.misses.iter().any(|miss| miss.key == entry.key);
                if log.first_retry.is_none() && matches!(action, OnError::Retry) && has_missed() {
                    log.first_retry = Some((at, entry.key));
                }
            }
            Step::Served { arrived_at, stale_for } => {
                if let Ok(index) = log.misses.binary_search_by_key(&arrived_at, |miss| miss.at) {
                    log.misses[index].stale_for = Some(stale_for);
                }
            }
            Step::Filled => *slice_at(&mut log.fills, SLICE, at) += 1,
            Step::Changed => {}
        })
}

impl Log {
    /// The results that were stored in the second that starts at this time.
    pub(super) fn fills(&self, second: Time) -> u64 {
        sum_between(&self.fills, SLICE, second, second + SLICE)
    }

    /// The middle one of the misses that show the symptom and got the most common decision.
    pub fn victim(&self, symptom: Symptom, misconception: Option<&str>) -> Option<Miss> {
        let shows_symptom = |miss: &&Miss| match symptom {
            Symptom::Failures => miss.stale_for.is_none(),
            Symptom::Staleness => miss.stale_for > Some(STALE_THRESHOLD),
            Symptom::Duplicates => miss.action == OnMiss::Fetch && miss.in_flight > 0,
            Symptom::Repeats => miss.action == OnMiss::Fetch && miss.is_repeat,
            Symptom::Retries => {
                miss.action == OnMiss::Fetch
                    && self
                        .first_retry
                        .is_some_and(|(at, key)| miss.key == key && miss.at < at)
            }
        };
        let with = |action| {
            self.misses
                .iter()
                .filter(shows_symptom)
                .filter(move |miss| miss.action == action)
        };
        let action = match misconception {
            // These are about what happens to a query, although more requests may be waiting for one.
            Some("an_error_is_honest" | "merging_saves_a_cold_cache" | "who_has_nothing_may_ask") => OnMiss::Fetch,
            _ => [OnMiss::Fetch, OnMiss::Wait, OnMiss::ServeStale, OnMiss::Reject]
                .into_iter()
                .max_by_key(|action| with(*action).count())?,
        };
        with(action).nth(with(action).count() / 2).copied()
    }
}
