//! Another way: replace at most seven nodes at once, and none for two hours after three
//! replacements have failed.
//!
//! The model leaves out the quorum check that a serving node needs before either repair.

use designs::fleet_repair::{Action, Answer, Node, Policy, State, Time, hours, minutes};

#[derive(Default)]
pub struct Controller {
    now: Time,
    unresolved: usize,
    replacing: usize,
    open_until: Time,
}

impl Policy for Controller {
    fn observe(&mut self, now: Time, fleet: &[Node]) {
        self.now = now;
        self.unresolved = fleet.iter().filter(|node| node.reboots > 0).count();
        let replacing = fleet.iter().filter(|node| node.state == State::Replacing);
        self.replacing = replacing.count();
        let failed = fleet
            .iter()
            .filter(|node| node.replacements > 0 && node.state == State::Failing);
        if failed.count() >= 3 {
            self.open_until = now + hours(2);
        } else if self.unresolved == 0 {
            self.open_until = now;
        }
    }

    fn decide(&mut self, node: &Node) -> Action {
        if node.in_state < minutes(7) {
            return Action::Wait;
        }
        if node.reboots > 0 {
            let has_room = self.now >= self.open_until && self.replacing < 7;
            if has_room && node.replacements == 0 && node.other_replicas > 0 {
                self.replacing += 1;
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
