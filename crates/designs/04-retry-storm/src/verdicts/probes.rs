//! Calls a policy with made-up inputs, to learn things that its runs may never reveal.

use crate::model::policy::{Answer, Counts, Failure, Gate, Next, Observation};
use sim::{Time, secs};

/// How a policy responds to made-up inputs. Misconceptions use this to tell similar failures apart.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// Whether it retries a timeout in a busy process with a 1% failure rate.
    pub retries_timeouts: bool,
    /// Whether it retries an error in the same process.
    pub retries_errors: bool,
    /// Whether it stops sending after 400 successes and no failures, so that failures can't be the reason.
    pub stops_when_healthy: bool,
    /// Whether it stops sending after 40 failures and 1,960 successes.
    pub stops_at_low_failure_rate: bool,
    /// Whether it stops sending after 40 failures and a million successes.
    pub stops_at_failure_count: bool,
    /// Whether it stops sending after 60 failures, all on other shards, and 340 successes.
    pub stops_for_other_shards: bool,
    /// Whether it retries an error after 40 failures and a million successes.
    pub retries_despite_failure_count: bool,
    /// Whether it retries an error after 80 failures and 320 successes.
    pub retries_at_high_error_rate: bool,
    /// Whether it retries a timeout in a process whose only other attempt succeeded.
    pub retries_when_quiet: bool,
    /// Whether it stops sending after a process's only attempt times out, but not at a 1% failure rate in a busy one.
    pub stops_when_quiet: bool,
    /// Whether it retries when 1 attempt in 1,000 succeeds and there are already 3 retries per 2 first attempts.
    pub retries_when_all_fails: bool,
    /// The same, for an error instead of a timeout.
    pub retries_errors_when_all_fails: bool,
    /// Whether, with 400 first attempts, it gives up after 4 failures and 4 retries, but retries after 480 failures and
    /// 80 retries.
    pub grows_with_failures: bool,
}

impl Probes {
    pub(crate) fn of(policy: &dyn Fn() -> Answer) -> Probes {
        let counts = |first_tries, successes, failures| Counts { first_tries, retries: 0, successes, failures };
        let observation = |failure, process, this_shard| Observation {
            tries: u32::from(failure != Failure::None),
            failure,
            waited: if failure == Failure::None { Time::ZERO } else { secs(1) },
            now: secs(60),
            shard: 3,
            random: 0.5,
            process,
            this_shard,
        };
        let retries = |failure, process, this_shard| {
            let next = policy().on_failure(&observation(failure, process, this_shard));
            matches!(next, Next::Retry(_))
        };
        let stops =
            |process, this_shard| policy().may_send(&observation(Failure::None, process, this_shard)) == Gate::Reject;
        let (busy, busy_shard) = (counts(400, 392, 4), counts(40, 38, 1));
        let (many, many_of_shard) = (counts(1_000_000, 999_960, 40), counts(100_000, 99_996, 4));
        let hopeless = Counts { retries: 600, ..counts(400, 1, 999) };
        let hopeless_shard = Counts { retries: 60, ..counts(40, 1, 99) };
        let after = |retried, successes, failures| {
            let all = Counts { retries: retried, ..counts(400, successes, failures) };
            retries(Failure::TimedOut, all, all)
        };
        Probes {
            grows_with_failures: !after(4, 396, 4) && after(80, 0, 480),
            retries_timeouts: retries(Failure::TimedOut, busy, busy_shard),
            retries_errors: retries(Failure::Failed, busy, busy_shard),
            stops_when_healthy: stops(counts(400, 400, 0), counts(40, 40, 0)),
            stops_at_low_failure_rate: stops(counts(2_000, 1_960, 40), counts(200, 200, 0)),
            stops_at_failure_count: stops(counts(1_000_000, 999_960, 40), counts(100_000, 100_000, 0)),
            stops_for_other_shards: stops(counts(400, 340, 60), counts(40, 40, 0)),
            retries_despite_failure_count: retries(Failure::Failed, many, many_of_shard),
            retries_at_high_error_rate: retries(Failure::Failed, counts(400, 320, 80), counts(40, 32, 8)),
            stops_when_quiet: stops(counts(1, 0, 1), counts(1, 0, 1)) && !stops(busy, busy_shard),
            retries_when_quiet: retries(Failure::TimedOut, counts(2, 1, 1), counts(1, 0, 1)),
            retries_when_all_fails: retries(Failure::TimedOut, hopeless, hopeless_shard),
            retries_errors_when_all_fails: retries(Failure::Failed, hopeless, hopeless_shard),
        }
    }
}
