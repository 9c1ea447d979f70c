//! What the orchestrators and databases record, for the example of a failure.

use super::{CLOUD_ORCHESTRATOR, Span, WEST_ORCHESTRATOR, WEST_STORE};
use crate::policy::{Action, Observation, Site};
use sim::{Id, Time};

/// Something that happened at one site.
#[derive(Clone, Debug)]
pub struct Entry {
    /// Where the orchestrator or database runs.
    pub(crate) site: Site,
    pub(crate) step: Step,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Step {
    /// The orchestrator called its policy.
    Ticked(Observation, Action),
    /// The orchestrator won a vote to promote this site.
    Won(Site),
    /// The database became the primary.
    Promoted,
    /// The database stopped being the primary.
    SteppedDown,
    /// An orchestrator froze the primary, or lifted the last freeze.
    Held { by: Site, is_frozen: bool },
    /// The run ended. The database accepted writes in these periods.
    Ended {
        accepted: Vec<Span>,
        has_stranded_writes: bool,
    },
}

#[inline(always)]
pub(super) fn record(at: Time, node: Id, step: impl FnOnce() -> Step) {
    design_kit::journal::record(at, || Entry { site: site_of(node), step: step() });
}

/// The site of a database or an orchestrator.
pub(super) fn site_of(node: Id) -> Site {
    match node {
        WEST_STORE | WEST_ORCHESTRATOR => Site::West,
        CLOUD_ORCHESTRATOR => Site::Cloud,
        _ => Site::East,
    }
}
