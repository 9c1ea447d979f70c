//! Calls a policy with made-up inputs, to learn things that its runs may never reveal.

use crate::model::policy::{Answer, Observation, OnError, OnMiss};
use sim::{Time, ms, secs};

/// The number of queries in flight beyond which a policy counts as having no limit.
const UNLIMITED: u32 = 10_001;

/// How a policy responds to made-up inputs. Misconceptions use this to tell similar failures apart.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Whether it sends another query for a key whose last query was sent 1 ms ago, with or without a stale entry.
    pub duplicates_queries: bool,
    /// Whether it sends a query however many are in flight for other keys.
    pub no_limit: bool,
    /// Whether it does so when there is a stale entry to fall back on.
    pub no_limit_when_stale: bool,
    /// Whether it keeps waiting for a query that was sent 5 s ago.
    pub waits_for_dead_query: bool,
    /// Whether it serves a stale entry without refreshing it when the database is idle.
    pub never_refreshes: bool,
    /// Its limit on queries in flight for a key with no entry, if that is between 1 and 10,000.
    pub query_limit: Option<u32>,
    /// What it does after an error, when there is a stale entry.
    pub after_error: Option<OnError>,
}

impl Probes {
    pub(crate) fn of(answer: &dyn Fn() -> Answer) -> Probes {
        let on_miss = |queries, asked, has_copy| answer().on_miss(&Observation { queries, asked, has_copy });
        Probes {
            duplicates_queries: [true, false]
                .map(|has_copy| on_miss(1, ms(1), has_copy))
                .contains(&OnMiss::Fetch),
            no_limit: on_miss(UNLIMITED, Time::MAX, false) == OnMiss::Fetch,
            no_limit_when_stale: on_miss(UNLIMITED, Time::MAX, true) == OnMiss::Fetch,
            waits_for_dead_query: on_miss(0, secs(5), true) == OnMiss::Wait,
            never_refreshes: on_miss(0, Time::MAX, true) == OnMiss::ServeStale,
            query_limit: (0..UNLIMITED)
                .find(|queries| on_miss(*queries, Time::MAX, false) != OnMiss::Fetch)
                .filter(|query_limit| *query_limit > 0),
            after_error: Some(answer().on_error(&Observation { queries: 5, asked: ms(50), has_copy: true })),
        }
    }

    /// Whether it neither coalesces requests nor limits queries.
    pub(crate) fn always_queries(&self) -> bool {
        self.duplicates_queries && self.no_limit && self.no_limit_when_stale
    }
}
