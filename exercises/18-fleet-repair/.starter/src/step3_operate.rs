//! Step 3 · operate: repair real failures, without causing any.
//!
//! Write the repair controller for 200 nodes. The starter replaces nodes that have been failing for
//! five minutes, two a minute. Run it to see what goes wrong, then fix it.
//!
//! Most faults clear within minutes, but nodes also hang, die or become unreachable, sometimes by
//! the rack. Health checks can be wrong, so a failing node may still be serving. Repairs can fail,
//! and leave such a node down, which its next check shows. Expect up to 30 successive incidents,
//! some lasting over a day. Once a bad update is rolled back, an operator fixes any node whose
//! replacement failed or is unsafe. Nobody else intervenes.
//!
//! Your policy must:
//!
//! - never lose a shard, by erasing the last of its three replicas;
//! - restore hung and dead nodes promptly, however many there are, except during false alarms or
//!   a partition, once a shard has no replica left, or if replacing them didn't help (in a healthy
//!   fleet, 120 hung nodes within 60 minutes, and two dead racks within 120);
//! - not take a working fleet below the 150 nodes that the load needs;
//! - waste few reboots or replacements, on everyday faults or on lasting false alarms.

use designs::fleet_repair::{Action, Answer, Node, Policy, State, Time, hours, minutes};

/// State kept between calls. Any number that you add starts at 0.
#[derive(Default)]
pub struct Controller {
    started: u32,
}

impl Policy for Controller {
    /// Called every minute. To look at each node, write
    /// `for node in fleet { if node.state == State::Healthy { … } }`. A node has:
    ///
    /// - `number`: 0 to 199, ten to a rack.
    /// - `state`: `Healthy`, `Failing`, `Rebooting` or `Replacing`.
    /// - `in_state`: its time in that state.
    /// - `reboots`, `replacements`: how many have started since it last passed a check.
    /// - `since_repair`: the time since its latest repair started, perhaps days ago.
    /// - `other_replicas`: the fewest replicas that any of its shards has on other, healthy nodes
    ///   (0 to 2).
    fn observe(&mut self, now: Time, fleet: &[Node]) {
        self.started = 0;
    }

    /// Then called for each `Failing` node, longest failing first. Returns `Wait`, or:
    ///
    /// - `Reboot`: keeps the disk. The node is down for about 5 minutes.
    /// - `Replace`: erases the disk immediately. After about 30 minutes, a new machine takes over
    ///   the node's number and counts, and copies its shards from serving nodes.
    fn decide(&mut self, node: &Node) -> Action {
        if node.in_state < minutes(5) {
            return Action::Wait;
        }
        if self.started >= 2 {
            return Action::Wait;
        }
        self.started += 1;
        Action::Replace
    }
}

/// Creates the policy for the checker.
pub fn answer() -> Answer {
    Box::new(Controller::default())
}
