//! Measures when an answer froze the East and promoted the West, so that a verdict can report what happened.

use crate::lab::format::seconds;
use crate::model::policy::Site;
use crate::model::system::{FailoverRun, SiteFault};
use sim::Time;

/// When the first event of some kind occurred in each run.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct FirstEvent {
    /// The runs in which it came before any fault.
    pub(crate) before_fault: u64,
    /// The runs in which it came later.
    after_fault: u64,
    /// The total time since the fault began, over the later ones.
    delay: Time,
}

sim::merge!(FirstEvent { before_fault, after_fault, delay });

impl FirstEvent {
    fn of(event: Option<Time>, faults: &[SiteFault]) -> FirstEvent {
        let Some(at) = event else { return FirstEvent::default() };
        let begun = faults.iter().filter(|fault| fault.from <= at);
        // The two directions of a partition can be separate faults, and it began with the first of them.
        let ongoing = begun
            .clone()
            .filter(|fault| at < fault.end())
            .map(|fault| fault.from)
            .min();
        match ongoing.or(begun.map(|fault| fault.from).max()) {
            Some(from) => FirstEvent { before_fault: 0, after_fault: 1, delay: at - from },
            None => FirstEvent { before_fault: 1, ..FirstEvent::default() },
        }
    }

    /// Whether it occurred in any run.
    pub(crate) fn occurred(&self) -> bool {
        self.before_fault + self.after_fault > 0
    }

    /// Describes it as a clause: "the West was promoted 12.4 s after the fault began".
    pub(crate) fn describe(&self, site: Site, participle: &str, runs: u64) -> String {
        let (count, when) = match (self.before_fault, self.after_fault) {
            (0, 0) => return format!("the {site} was never {participle}"),
            (0, count) => (count, format!("{} after the fault began", seconds(self.delay / count))),
            (count, _) => (count, "before anything had failed".into()),
        };
        if count == runs {
            format!("the {site} was {participle} {when}")
        } else {
            format!("in {count} of {runs} runs, the {site} was {participle} {when}")
        }
    }
}

/// What an answer did in one or more runs, and when.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Timing {
    /// The first freeze of the East's database.
    pub(crate) freeze: FirstEvent,
    /// The first promotion of the West.
    pub(crate) promotion: FirstEvent,
    /// The runs in which the primary moved back to the East.
    pub(crate) failbacks: u64,
    /// The runs in which the East, frozen and replaced, accepted writes again during a fault.
    pub(crate) resumed: u64,
}

sim::merge!(Timing { freeze, promotion, failbacks, resumed });

impl Timing {
    /// Measures a finished run.
    pub(crate) fn of(run: &FailoverRun) -> Timing {
        let (east, faults) = (run.store(Site::East), &run.setup.faults);
        let promoted = run.store(Site::West).promoted.first().copied();
        let failed_back = !east.promoted.is_empty();
        let during_fault = |at: Time| faults.iter().any(|fault| (fault.from..fault.end()).contains(&at));
        let resumed = east.first_frozen.zip(promoted).is_some_and(|(frozen, promoted)| {
            let mut periods = east.accepting_periods.iter();
            periods.any(|period| period.from > frozen && period.until > promoted && during_fault(period.from))
        });
        Timing {
            freeze: FirstEvent::of(east.first_frozen, faults),
            promotion: FirstEvent::of(promoted, faults),
            failbacks: failed_back.into(),
            resumed: (resumed && !failed_back).into(),
        }
    }
}
