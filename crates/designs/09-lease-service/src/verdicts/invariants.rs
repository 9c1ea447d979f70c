//! Calls a policy with made-up inputs: the store's half in [`handovers`], and the holder's half in [`partitions`].

pub(crate) mod handovers;
pub(crate) mod partitions;
