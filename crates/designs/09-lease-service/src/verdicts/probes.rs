//! Calls a policy with made-up inputs, so that misconceptions can tell similar failures apart.

use crate::lab::knobs::BuiltInPolicy;
use crate::model::policy::{Answer, Kind, Observation, Request};
use crate::model::system::ROUND;
use sim::{Time, secs};

/// How many rounds the steady-state probe lasts.
pub(crate) const STEADY_ROUNDS: u64 = 10_000;

/// Rounds that a holder skips while every renewal succeeds, and that no deadline explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ErraticSkips {
    /// The first of them, counting from 1.
    pub(crate) first: u64,
    pub(crate) count: u64,
}

impl ErraticSkips {
    fn of(mut holder: Answer, term: Time) -> Option<ErraticSkips> {
        // A renewal succeeds every four rounds.
        let silence = |round: u64| ROUND * (1 + (round - 1) % 4);
        let (run, skipped): (Vec<u64>, Vec<u64>) =
            (1..=STEADY_ROUNDS).partition(|&round| holder.goes_on(&Observation { silence: silence(round), term }));
        let longest_run = run.into_iter().map(silence).max()?;
        let is_erratic = skipped.iter().any(|&round| silence(round) <= longest_run);
        is_erratic.then(|| ErraticSkips { first: skipped[0], count: skipped.len() as u64 })
    }
}

/// How a policy responds to made-up inputs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Probes {
    /// The time without a renewal after which the holder stops, if that is within five minutes.
    pub deadline: Option<Time>,
    /// The time without a renewal after which a holder that has stopped runs a round again, if it does.
    pub(crate) resumes: Option<Time>,
    /// Whether the holder then skips a round even after a successful renewal.
    pub(crate) ignores_renewal: bool,
    /// The rounds that the holder skips in steady state, unless a short deadline explains them.
    pub(crate) erratic_skips: Option<ErraticSkips>,
    /// Whether the store accepts a holder's read and its first write.
    pub accepts_first_write: bool,
    /// Whether the store accepts a holder's second write.
    pub accepts_second_write: bool,
    /// Whether it accepts that write if it carries a higher token than the first.
    pub(crate) accepts_higher_token: bool,
    /// Whether it accepts that write if the sender's clock is a minute behind or a minute ahead.
    pub(crate) tolerates_skew: bool,
    /// Whether the store accepts a write under an expired lease after the successor's read.
    pub accepts_stale_after_read: bool,
    /// Whether the store accepts a write under an expired lease after the successor's first write.
    pub accepts_stale_after_write: bool,
    /// Whether it accepts that write if the sender says that its lease is still valid.
    pub trusts_sender_clock: bool,
}

impl Probes {
    /// Runs each probe on a new instance of the policy.
    pub(crate) fn of(policy: &dyn Fn() -> Answer, term: Time) -> Probes {
        let request = |kind, number, until, now| Request { kind, number, valid_until: secs(until), now: secs(now) };
        let history = [
            request(Kind::Read, 1, 415, 400),
            request(Kind::Write, 1, 415, 401),
            request(Kind::Write, 1, 415, 402),
            request(Kind::Read, 2, 435, 420),
            request(Kind::Write, 2, 435, 422),
        ];
        let accepts_after = |count: usize, last: Request| {
            let mut store = policy();
            for request in &history[..count] {
                store.accepts(request);
            }
            store.accepts(&last)
        };
        let mut holder = policy();
        let mut silences = (0..600).map(|round| ROUND * round);
        Probes {
            deadline: silences.find(|&silence| !holder.goes_on(&Observation { silence, term })),
            resumes: silences.find(|&silence| holder.goes_on(&Observation { silence, term })),
            ignores_renewal: !holder.goes_on(&Observation { silence: ROUND, term }),
            erratic_skips: ErraticSkips::of(policy(), term),
            accepts_first_write: accepts_after(0, history[0]) && accepts_after(1, history[1]),
            accepts_second_write: accepts_after(2, history[2]),
            accepts_higher_token: accepts_after(2, request(Kind::Write, 2, 415, 402)),
            tolerates_skew: [355, 475]
                .into_iter()
                .all(|until| accepts_after(2, request(Kind::Write, 1, until, 402))),
            accepts_stale_after_read: accepts_after(4, request(Kind::Write, 1, 415, 423)),
            accepts_stale_after_write: accepts_after(5, request(Kind::Write, 1, 415, 423)),
            trusts_sender_clock: accepts_after(5, request(Kind::Write, 1, 475, 423)),
        }
    }

    /// The built-in policy that responds most like this one.
    pub(crate) fn closest_built_in(&self) -> BuiltInPolicy {
        match (self.deadline, self.trusts_sender_clock, self.accepts_stale_after_read) {
            (None, true, _) => BuiltInPolicy::Trust,
            (None, false, _) => BuiltInPolicy::Token,
            (Some(_), true, _) => BuiltInPolicy::Clock,
            (Some(_), false, true) => BuiltInPolicy::ClockAndToken,
            (Some(_), false, false) => BuiltInPolicy::ClockAndTokenFirst,
        }
    }
}
