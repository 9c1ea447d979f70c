//! Names from earlier releases. They are hidden rather than deprecated, so existing answers compile without warnings.

use crate::claim::Judged;
use crate::formula::Formula;
use crate::trial::{Evidence, Trial};
use crate::verdict::Verdict;
use crate::watchdog::Watchdog;
use std::time::Duration;

#[doc(hidden)]
pub mod patience {
    pub use crate::watchdog::Watchdog as Patience;
}

#[doc(hidden)]
pub mod scatter {
    pub use crate::stats::{
        is_clear, jackknife_se as error, margin_of_error as told_apart, within_tolerance as has_the_benefit,
    };
}

impl Watchdog {
    #[doc(hidden)]
    pub fn with_ourselves(limit: Duration) -> Self {
        Self::for_current_process(limit)
    }

    #[doc(hidden)]
    pub fn with_process(process: u32, limit: Duration) -> Self {
        Self::for_process(process, limit)
    }

    #[doc(hidden)]
    pub fn is_over(&self) -> bool {
        self.has_expired()
    }
}

impl Verdict {
    #[doc(hidden)]
    #[track_caller]
    pub fn or_explain(self) {
        self.assert_passes();
    }
}

impl Formula {
    #[doc(hidden)]
    #[track_caller]
    pub fn or_explain(self) {
        self.assert_passes();
    }
}

impl Judged {
    #[doc(hidden)]
    #[track_caller]
    pub fn or_explain(self) {
        self.assert_passes();
    }
}

impl<E: Evidence> Trial<E> {
    #[doc(hidden)]
    #[track_caller]
    pub fn or_explain(self) {
        self.assert_passes();
    }
}
