//! Outside the catalogue: allows 200 replacements, and never refills that allowance (our own guess).
//! Rejected by: handles_longer_and_wider_faults
//! Must say: incidents

use designs::fleet_repair::{Action, Answer, Node, Policy, Time, minutes};

#[derive(Default)]
pub struct Controller {
    unresolved: u32,
    replaced: u32,
}

impl Policy for Controller {
    fn observe(&mut self, _now: Time, fleet: &[Node]) {
        self.unresolved = 0;
        for node in fleet {
            if node.reboots > 0 {
                self.unresolved += 1;
            }
        }
    }

    fn decide(&mut self, node: &Node) -> Action {
        if node.in_state < minutes(5) {
            return Action::Wait;
        }
        if node.reboots > 0 {
            if node.replacements == 0 && node.other_replicas > 0 && self.replaced < 200 {
                self.replaced += 1;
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
