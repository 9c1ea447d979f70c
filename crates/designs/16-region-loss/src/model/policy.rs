//! The evacuation policy, which decides how many users to move and how many machines to launch.

use judge::{Percent, percent};
use sim::Time;

/// What a policy sees, once a minute.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Observation {
    /// How long ago the region was lost.
    pub since: Time,
    /// The percentage of the lost region's users who have been moved to the surviving regions.
    pub moved: Percent,
    /// The current utilisation of the surviving regions. Above 100%, they are overloaded.
    pub busy: Percent,
    /// Their utilisation before the loss.
    pub usual: Percent,
    /// New machines that are running, as a percentage of the surviving regions' original fleet.
    pub machines: Percent,
}

/// The desired state from now on. Both values are totals, and are clamped to between 0% and 100%.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Order {
    /// The percentage of the lost region's users to send to the surviving regions. The rest get no service.
    pub moved: Percent,
    /// The total number of new machines to request, as a percentage of the surviving regions' original fleet.
    pub machines: Percent,
}

/// A learner's policy.
pub type Answer = Box<dyn Policy>;

/// A policy for evacuating a region.
pub trait Policy {
    /// Called once a minute, starting when the decision to evacuate is made.
    fn evacuate(&mut self, observation: &Observation) -> Order;
}

/// The built-in policies.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Rule {
    /// Moves nobody.
    Wait,
    /// Moves everyone, and requests this many machines.
    AtOnce(Percent),
    /// Requests this many machines, and moves everyone once they are running.
    MachinesFirst(Percent),
    /// Requests this many machines, and moves this percentage of users for each point that utilisation is below 95%.
    ByHeadroom(Percent, f64),
}

impl Policy for Rule {
    fn evacuate(&mut self, observation: &Observation) -> Order {
        let (moved, machines) = match *self {
            Rule::Wait => (percent(0), percent(0)),
            Rule::AtOnce(machines) => (percent(100), machines),
            Rule::MachinesFirst(machines) => (
                percent(if observation.machines.0 + 0.01 < machines.0 {
                    0
                } else {
                    100
                }),
                machines,
            ),
            Rule::ByHeadroom(machines, step) => (observation.moved + (percent(95) - observation.busy) * step, machines),
        };
        Order { moved, machines }
    }
}
