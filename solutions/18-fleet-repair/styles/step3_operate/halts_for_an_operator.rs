//! Another way: stop all repairs while any node waits for an operator after a failed replacement.
//!
//! The model leaves out the quorum check that a serving node needs before either repair.

use designs::fleet_repair::{Action, Answer, Node, Policy, State, Time, minutes};

#[derive(Default)]
pub struct Controller {
    unresolved: usize,
    is_halted: bool,
}

impl Policy for Controller {
    fn observe(&mut self, _now: Time, fleet: &[Node]) {
        self.unresolved = fleet.iter().filter(|node| node.reboots > 0).count();
        let failed = fleet
            .iter()
            .filter(|node| node.replacements > 0 && node.state == State::Failing);
        self.is_halted = failed.count() > 0;
    }

    fn decide(&mut self, node: &Node) -> Action {
        if node.in_state < minutes(5) || self.is_halted {
            return Action::Wait;
        }
        if node.reboots > 0 {
            if node.replacements == 0 && node.other_replicas > 0 {
                return Action::Replace;
            }
            return Action::Wait;
        }
        if self.unresolved >= 25 {
            return Action::Wait;
        }
        self.unresolved += 1;
        Action::Reboot
    }
}

pub fn answer() -> Answer {
    Box::new(Controller::default())
}
