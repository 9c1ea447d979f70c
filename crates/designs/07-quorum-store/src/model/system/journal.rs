//! What the store records about each basket, for the example of a failure.

use crate::model::policy::{Keep, Observation, Version};
use sim::{Id, Time};

/// Something that happened to one basket.
#[derive(Clone, Debug)]
pub struct Entry {
    pub(crate) key: u32,
    pub(crate) step: Step,
}

#[derive(Clone, Debug)]
pub(crate) enum Step {
    /// Recorded at the end of the run, when its outcome is known, but with the time at which it began.
    Wrote(Write),
    Arrived(Arrival),
    Merged(Merge),
    Compared(Comparison),
    Ended(Ending),
}

/// An update to a basket.
#[derive(Clone, Copy, Debug)]
pub struct Write {
    /// The coordinator that made it.
    pub coordinator: u32,
    /// The version that it wrote.
    pub version: Version,
    /// The bit of the item that it added or removed.
    pub item: u128,
    /// Whether it removed the item.
    pub removes: bool,
    /// Whether the client was told that it succeeded.
    pub succeeded: bool,
    /// One bit for each replica that acknowledged it.
    pub acks: u32,
}

/// A version reached a replica.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Arrival {
    pub(crate) replica: Id,
    pub(crate) version: Version,
    pub(crate) is_repair: bool,
}

/// A call to `Policy::merge`.
#[derive(Clone, Copy, Debug)]
pub struct Merge {
    /// `None` for the final merge, which decides what the basket contains at the end.
    pub coordinator: Option<u32>,
    /// The first argument.
    pub first: Version,
    /// The second argument.
    pub second: Version,
    /// The policy's decision.
    pub keep: Keep,
}

/// A call to `Policy::repair`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Comparison {
    pub(crate) coordinator: u32,
    pub(crate) seen: Observation,
    pub(crate) repairs: bool,
    /// What a repair would send, and one bit for each replica that it would go to.
    pub(crate) version: Version,
    pub(crate) lacking: u32,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ending {
    /// Each replica's versions.
    pub(crate) replicas: Vec<(Id, Vec<Version>)>,
    /// The result of the final merge.
    pub(crate) merged: Version,
}

#[inline(always)]
pub(super) fn record(at: Time, key: u32, step: impl FnOnce() -> Step) {
    design_kit::journal::record(at, || Entry { key, step: step() });
}
