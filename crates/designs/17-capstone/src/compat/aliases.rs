//! The former names of variants, constants and methods.

#![allow(non_upper_case_globals, non_snake_case)]

use crate::attack::Judged;
use crate::trial::Trial;
use crate::{Expect, Fault, Quantity};
use judge::{Bound, Percent};
use sim::Time;

impl Fault {
    /// Replaces variants from earlier releases, so that the model and feedback see only the current ones.
    pub(crate) fn normalised(self) -> Self {
        match self {
            Self::Cut => Self::NetworkPartition,
            _ => self,
        }
    }
}

impl Quantity {
    #[doc(hidden)]
    pub const HourWithoutScans: Self = Self::DowntimeCostPerHour;
    #[doc(hidden)]
    pub const HoursAway: Self = Self::RegionDowntime;
    #[doc(hidden)]
    pub const SeenWithin: Self = Self::MaxVisibilityLag;
}

impl Expect {
    #[doc(hidden)]
    pub const fn OrdinaryP99(low: Time, high: Time) -> Self {
        Self::ReadLatencyP99(low, high)
    }

    #[doc(hidden)]
    pub const fn ReadsWithoutARegion(low: Percent, high: Percent) -> Self {
        Self::RegionOutageReads(low, high)
    }

    #[doc(hidden)]
    pub const fn ScansWithoutARegion(low: Percent, high: Percent) -> Self {
        Self::RegionOutageScans(low, high)
    }
}

impl Trial {
    #[doc(hidden)]
    pub fn bill_beside_b(self, bound: Bound<Percent>) -> Self {
        self.bill_relative_to_b(bound)
    }

    #[doc(hidden)]
    pub fn seen_within(self, bound: Bound<Time>) -> Self {
        self.visibility_lag(bound)
    }

    #[doc(hidden)]
    pub fn answered(self, bound: Bound<Percent>) -> Self {
        self.read_success_rate(bound)
    }
}

impl Judged {
    #[doc(hidden)]
    #[track_caller]
    pub fn breaks_a_up_to_what_b_bears(self) {
        self.assert_passes();
    }

    #[doc(hidden)]
    #[track_caller]
    pub fn breaks_b_from_what_it_cannot_bear_and_spares_a(self) {
        self.assert_passes();
    }
}
