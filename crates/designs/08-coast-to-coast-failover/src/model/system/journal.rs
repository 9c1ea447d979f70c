//! What the nodes record, for the example of a failure and for the essay's figures.

use super::{CLOUD_ORCHESTRATOR, Span, WEST_APPS, WEST_ORCHESTRATOR, WEST_STORE};
use crate::model::policy::{Action, Observation, Site};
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

/// Something that happened to a batch of writes. Its coast and the time when it was sent identify the batch.
pub(crate) struct BatchEntry {
    pub(crate) coast: Site,
    pub(crate) sent: Time,
    pub(crate) step: BatchStep,
}

pub(crate) enum BatchStep {
    /// The applications sent this many writes to the primary that they know of.
    Sent { writes: u32, to: Site },
    /// The acknowledgement arrived before the timeout.
    Acknowledged,
}

#[inline(always)]
pub(super) fn record_batch(at: Time, apps: Id, sent: Time, step: impl FnOnce() -> BatchStep) {
    design_kit::journal::record(at, || BatchEntry { coast: site_of(apps), sent, step: step() });
}

/// The site of a node.
pub(super) fn site_of(node: Id) -> Site {
    match node {
        WEST_STORE | WEST_ORCHESTRATOR | WEST_APPS => Site::West,
        CLOUD_ORCHESTRATOR => Site::Cloud,
        _ => Site::East,
    }
}
