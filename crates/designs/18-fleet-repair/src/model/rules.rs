//! The built-in controllers, which the lab runs and the checker compares answers with.

use crate::model::policy::{Action, Node, Policy, State};
use crate::model::system::{in_minutes, minutes};
use sim::Time;

/// The settings of a built-in controller. A limit of `None` is off.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Rules {
    /// How long a node must have been failing before any repair.
    pub(crate) grace: Time,
    /// Whether to reboot first, and then replace once if another replica is healthy. The limits apply only to the reboot.
    pub(crate) escalates: bool,
    /// The most repairs to start in an hour, spread evenly over its minutes.
    pub(crate) per_hour: Option<usize>,
    /// The most repairs to have in progress.
    pub(crate) max_concurrent: Option<usize>,
    /// Starts nothing while more than this many nodes are failing.
    pub(crate) stop_above: Option<usize>,
    /// Whether that threshold also counts the nodes that are being repaired.
    pub(crate) counts_repairing: bool,
    /// The most unresolved repairs: nodes that have had a repair, and have not passed a check since.
    pub(crate) budget: Option<usize>,
    /// A repair counts as unresolved for at least this long from its start.
    pub(crate) probation: Time,
}

impl Rules {
    /// Replaces every node that has been failing for five minutes.
    pub(crate) const UNGUARDED: Rules = Rules {
        grace: minutes(5),
        escalates: false,
        per_hour: None,
        max_concurrent: None,
        stop_above: None,
        counts_repairing: false,
        budget: None,
        probation: Time::ZERO,
    };

    /// Creates a controller with these settings.
    pub(crate) fn controller(self) -> Box<dyn Policy> {
        Box::new(Controller { rules: self, allowed: 0, unresolved: 0 })
    }

    fn is_unresolved(&self, node: &Node) -> bool {
        node.reboots + node.replacements > 0 || node.since_repair < self.probation
    }
}

struct Controller {
    rules: Rules,
    /// How many more repairs the rate limit, the concurrency limit and the threshold allow in this minute.
    allowed: usize,
    unresolved: usize,
}

impl Policy for Controller {
    fn observe(&mut self, now: Time, fleet: &[Node]) {
        let rules = &self.rules;
        let count = |state| fleet.iter().filter(|node| node.state == state).count();
        let repairing = count(State::Rebooting) + count(State::Replacing);
        let alarms = count(State::Failing) + if rules.counts_repairing { repairing } else { 0 };
        let minute = in_minutes(now) as usize;
        let limits = [
            rules.per_hour.map(|rate| (minute + 1) * rate / 60 - minute * rate / 60),
            rules.max_concurrent.map(|limit| limit.saturating_sub(repairing)),
            rules.stop_above.and_then(|threshold| (alarms > threshold).then_some(0)),
        ];
        self.allowed = limits.into_iter().flatten().min().unwrap_or(fleet.len());
        self.unresolved = fleet.iter().filter(|node| rules.is_unresolved(node)).count();
    }

    fn decide(&mut self, node: &Node) -> Action {
        let rules = &self.rules;
        if node.in_state < rules.grace {
            return Action::Wait;
        }
        if rules.escalates && node.reboots > 0 {
            let may_replace = node.replacements == 0 && node.other_replicas > 0;
            return if may_replace { Action::Replace } else { Action::Wait };
        }
        let needs_place = !rules.is_unresolved(node);
        let is_budget_full = rules.budget.is_some_and(|budget| self.unresolved >= budget);
        if self.allowed == 0 || (needs_place && is_budget_full) {
            return Action::Wait;
        }
        self.allowed -= 1;
        self.unresolved += usize::from(needs_place);
        if rules.escalates {
            Action::Reboot
        } else {
            Action::Replace
        }
    }
}
