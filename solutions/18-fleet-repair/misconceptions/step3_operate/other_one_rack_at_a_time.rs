//! Outside the catalogue: holds off for three hours in a mass failure, then replaces one rack at a time (our own guess).
//! Rejected by: handles_longer_and_wider_faults
//! Must say: racks, your policy erased the last replica

use designs::fleet_repair::{Action, Answer, Node, Policy, State, Time, minutes};

#[derive(Default)]
pub struct Controller {
    unresolved: u32,
    unhealthy: u32,
    rack: Option<u32>,
    mass_minutes: u32,
}

impl Policy for Controller {
    fn observe(&mut self, _now: Time, fleet: &[Node]) {
        self.unresolved = 0;
        self.unhealthy = 0;
        self.rack = None;
        for node in fleet {
            if node.state == State::Replacing {
                self.rack = Some(node.number as u32 / 10);
            }
            if node.state != State::Healthy {
                self.unhealthy += 1;
                if node.reboots + node.replacements > 0 {
                    self.unresolved += 1;
                }
            }
        }
        self.mass_minutes = if self.unhealthy > 25 { self.mass_minutes + 1 } else { 0 };
    }

    fn decide(&mut self, node: &Node) -> Action {
        if node.in_state < minutes(5) {
            return Action::Wait;
        }
        if node.reboots == 0 {
            if self.unresolved >= 30 {
                return Action::Wait;
            }
            self.unresolved += 1;
            return Action::Reboot;
        }
        if node.in_state >= minutes(60) {
            return Action::Reboot;
        }
        if self.unhealthy > 25 && self.mass_minutes < 180 {
            return Action::Wait;
        }
        let rack = node.number as u32 / 10;
        if node.replacements == 0 && self.rack.unwrap_or(rack) == rack {
            self.rack = Some(rack);
            return Action::Replace;
        }
        Action::Wait
    }
}

pub fn answer() -> Answer {
    Box::new(Controller::default())
}
