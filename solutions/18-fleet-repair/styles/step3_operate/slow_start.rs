//! Another way: when much of the fleet fails at once, try eight reboots immediately, and raise the
//! budget only after several have worked.
//!
//! It trusts those first reboots. An update that lets nodes pass a check before they hang gets a
//! budget of 45, which is nearly all of the 50 spare nodes.
//!
//! The model leaves out the quorum check that a serving node needs before either repair.

use designs::fleet_repair::{Action, Answer, Node, Policy, State, Time, minutes};

#[derive(Default)]
pub struct Controller {
    /// The nodes that have had a repair, and have not passed a check since.
    unresolved: Vec<usize>,
    is_mass_failure: bool,
    /// The repairs that have worked since the mass failure began.
    successes: usize,
}

impl Policy for Controller {
    fn observe(&mut self, _now: Time, fleet: &[Node]) {
        let before = self.unresolved.len();
        self.unresolved.retain(|&number| fleet[number].state != State::Healthy);
        let unhealthy = fleet.iter().filter(|node| node.state != State::Healthy).count();
        // The lower threshold keeps the raised budget until the backlog has cleared.
        self.is_mass_failure = unhealthy > if self.is_mass_failure { 25 } else { 70 };
        if self.is_mass_failure {
            self.successes += before - self.unresolved.len();
        } else {
            self.successes = 0;
        }
    }

    fn decide(&mut self, node: &Node) -> Action {
        if node.reboots > 0 {
            if node.in_state >= minutes(5) && node.replacements == 0 && node.other_replicas > 0 {
                return Action::Replace;
            }
            return Action::Wait;
        }
        // Skipping the grace period saves five minutes, but a brief network fault then costs needless reboots.
        if node.in_state < minutes(5) && !self.is_mass_failure {
            return Action::Wait;
        }
        let budget = if !self.is_mass_failure {
            25
        } else if self.successes < 5 {
            8
        } else {
            45
        };
        if self.unresolved.len() >= budget {
            return Action::Wait;
        }
        self.unresolved.push(node.number);
        Action::Reboot
    }
}

pub fn answer() -> Answer {
    Box::new(Controller::default())
}
