//! Limits request rates with token buckets (`governor`'s GCRA).
//!
//! A whole class can share one NAT address, so everyone who has joined gets their own bucket. Only requests without a
//! valid key are limited by address, with a quota sized for the number of phones allowed behind it.

use crate::address::LOCALHOST;
use crate::rejections::Reason;
use crate::room::Role;
use governor::{DefaultKeyedRateLimiter, Quota};
use std::hash::Hash;
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::time::Duration;

/// Roughly the number of files that a phone loads for its own page and its first page of the book.
const FILES_PER_PHONE: u32 = 60;

pub(crate) struct RateLimits {
    anonymous: DefaultKeyedRateLimiter<IpAddr>,
    joins: DefaultKeyedRateLimiter<IpAddr>,
    authenticated: DefaultKeyedRateLimiter<Role>,
    group_codes: DefaultKeyedRateLimiter<Role>,
}

fn limiter<K: Clone + Eq + Hash>(burst: u32, refill: Duration) -> DefaultKeyedRateLimiter<K> {
    let quota = Quota::with_period(refill).expect("the refill period is not zero");
    DefaultKeyedRateLimiter::keyed(quota.allow_burst(NonZeroU32::new(burst).expect("the burst is not zero")))
}

impl RateLimits {
    pub(crate) fn new(phones_per_address: u16) -> RateLimits {
        let phones = u32::from(phones_per_address);
        RateLimits {
            anonymous: limiter(200 + FILES_PER_PHONE * phones, Duration::from_secs(1) / (20 + phones)),
            // At the default of 300 phones, guessing the 30-bit room code takes over a year on average.
            joins: limiter(10 + 3 * phones, Duration::from_secs(24) / phones),
            authenticated: limiter(200, Duration::from_millis(100)),
            group_codes: limiter(10, Duration::from_secs(6)),
        }
    }

    /// Takes a token from the request's bucket. The instructor's machine is exempt.
    pub(crate) fn check(&self, from: IpAddr, role: Option<Role>, path: &str) -> Result<(), Reason> {
        match (path, role) {
            _ if from == LOCALHOST => Ok(()),
            ("/api/join", _) => self.joins.check_key(&from).map_err(|_| Reason::JoinRate),
            ("/api/group", Some(role)) => self.group_codes.check_key(&role).map_err(|_| Reason::ParticipantRate),
            (_, Some(role)) => self.authenticated.check_key(&role).map_err(|_| Reason::ParticipantRate),
            (_, None) => self.anonymous.check_key(&from).map_err(|_| Reason::AddressRate),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_bucket_is_bounded_and_independent_of_the_others() {
        let (limits, nat) = (RateLimits::new(100), IpAddr::from([192, 0, 2, 1]));
        for (role, path, needed) in [
            (None, "/book/", 100 * 60),
            (None, "/api/join", 100 * 3),
            (Some(Role::Phone(0)), "/api/group", 10),
            (Some(Role::Phone(0)), "/api/view", 200),
            (Some(Role::Phone(1)), "/api/commit", 200),
        ] {
            let allowed = (0..100_000)
                .take_while(|_| limits.check(nat, role, path).is_ok())
                .count();
            assert!((needed..2 * needed).contains(&allowed), "{path}: {allowed}");
            assert!(limits.check(LOCALHOST, role, path).is_ok());
        }
    }
}
