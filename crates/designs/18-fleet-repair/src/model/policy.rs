//! The repair controller's interface. Learners read this file, so it must not contain a solution to any step.

use sim::Time;

/// What to do with a node that is failing its health check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Leave it alone for another minute.
    Wait,
    /// Restart it, which keeps its disk. It serves nothing for 4 to 6 minutes.
    Reboot,
    /// Erase its disk immediately, and start a new machine in its place. It serves nothing for 25 to 35 minutes.
    Replace,
}

/// A node's state, as far as the controller can tell.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum State {
    /// It passes its health check.
    #[default]
    Healthy,
    /// It fails its health check, and no repair is in progress. It may still be serving users.
    Failing,
    /// A reboot is in progress.
    Rebooting,
    /// A replacement is in progress.
    Replacing,
}

/// What the controller knows about a node. A replacement keeps the number and the history of the node it replaces.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Node {
    /// Its index in the fleet, from 0 to 199. Each rack holds ten consecutive nodes.
    pub number: usize,
    /// Its current state.
    pub state: State,
    /// How long it has been in that state.
    pub in_state: Time,
    /// The reboots started since it last passed a check.
    pub reboots: u32,
    /// The replacements started since it last passed a check.
    pub replacements: u32,
    /// The time since its latest repair started. When a run begins, that was a week ago.
    pub since_repair: Time,
    /// The fewest replicas that any of its shards has on other, healthy nodes: 0, 1 or 2.
    pub other_replicas: u32,
}

/// A learner's policy, as passed to the checker.
pub type Answer = Box<dyn Policy>;

/// A repair controller. One instance manages the whole fleet.
pub trait Policy {
    /// Called at the start of every minute with all the nodes, before that minute's decisions.
    fn observe(&mut self, now: Time, fleet: &[Node]);

    /// Then called for each node in [`State::Failing`], starting with the one that has been in that state longest.
    fn decide(&mut self, node: &Node) -> Action;
}
