//! The former names of variants, constants and methods.

#![allow(non_upper_case_globals, non_snake_case)]

use crate::attack::Judged;
use crate::trial::Trial;
use crate::{Expect, Limit, OnError, OnMiss, Quantity};
use judge::{Bound, Percent};
use sim::Time;

// These aliases are variants because `use OnMiss::*` doesn't import associated constants.
impl OnMiss {
    /// Maps a variant from release 0.3.0 to its current name.
    pub(crate) fn canonical(self) -> Self {
        match self {
            Self::Old => Self::ServeStale,
            Self::Refuse => Self::Reject,
            current => current,
        }
    }
}

impl OnError {
    /// Maps a variant from release 0.3.0 to its current name.
    pub(crate) fn canonical(self) -> Self {
        match self {
            Self::Old => Self::ServeStale,
            Self::FetchAgain => Self::Retry,
            current => current,
        }
    }
}

impl Limit {
    #[doc(hidden)]
    pub const Slots: Self = Self::DatabaseConcurrency;
    #[doc(hidden)]
    pub const Lifetime: Self = Self::Ttl;
    #[doc(hidden)]
    pub const Patience: Self = Self::Timeout;
}

impl Quantity {
    #[doc(hidden)]
    pub const EmptiedNodes: Self = Self::ColdNodes;
    #[doc(hidden)]
    pub const DatabaseSlots: Self = Self::DatabaseConcurrency;
}

impl Expect {
    #[doc(hidden)]
    pub const fn UsersP99(low: Time, high: Time) -> Self {
        Self::LatencyP99(low, high)
    }

    #[doc(hidden)]
    pub const fn ServedFromNothing(low: Percent, high: Percent) -> Self {
        Self::ColdStartSuccessRate(low, high)
    }
}

impl Trial {
    #[doc(hidden)]
    pub fn users_served(self, bound: Bound<Percent>) -> Self {
        self.success_rate(bound)
    }

    #[doc(hidden)]
    pub fn well_again(self, bound: Bound<Time>) -> Self {
        self.recovery_time(bound)
    }

    #[doc(hidden)]
    pub fn old_answers(self, bound: Bound<Percent>) -> Self {
        self.stale_responses(bound)
    }
}

impl Judged {
    #[doc(hidden)]
    #[track_caller]
    pub fn only_the_rule_without_a_limit_stays_down(self) {
        self.assert_passes();
    }
}
