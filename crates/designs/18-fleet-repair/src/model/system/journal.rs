//! What the fleet notes during a recorded run, for the example of a failure.

use super::faults::NodeFault;
use crate::model::policy::{Action, Node};

/// One event in a recorded run.
#[derive(Clone, Debug)]
pub enum Entry {
    /// The policy was called.
    Decided(Decision),
    /// A node has its first check after a repair.
    RepairEnded {
        /// The node's index.
        node: usize,
        /// Whether it passed that check.
        passes: bool,
    },
    /// A node's disk is destroyed, with its replicas of these shards.
    Erased {
        /// The node's index.
        node: usize,
        /// The shards that were on the disk.
        shards: Vec<usize>,
    },
    /// This shard has no replica left.
    Lost(usize),
}

/// A call to `decide`, and what the policy couldn't see.
#[derive(Clone, Copy, Debug)]
pub struct Decision {
    pub(crate) node: Node,
    pub(crate) action: Action,
    /// The node's most serious fault.
    pub(crate) cause: NodeFault,
    pub(crate) is_serving: bool,
}
