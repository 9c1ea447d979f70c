//! One run of a policy, with a tally of its decisions.

use crate::model::policy::{Action, Answer, Node, Policy, State};
use crate::model::system::{INCIDENT_START, Outcome, System, SystemRun, minutes};
use sim::Time;
use std::cell::RefCell;
use std::rc::Rc;

/// A policy that starts no repair for this long has stopped. It is more than twice the longest repair.
const STALL: Time = minutes(90);
/// Hardly any transient fault lasts this long.
pub(crate) const LONG_WAIT: Time = minutes(30);

#[derive(Clone, Debug, Default)]
pub(crate) struct Run {
    pub(crate) outcome: Outcome,
    pub(crate) decisions: Decisions,
    /// The incident's victims that had not recovered when the run ended.
    pub(crate) stranded: Vec<Node>,
    pub(crate) erased_last_replica: bool,
}

impl Run {
    /// Runs until the incident is over, or to the end if there is none.
    pub(super) fn of(system: &System, policy: Answer, seed: u64) -> Run {
        Run::until(system, policy, seed, |outcome| {
            system.incident.is_some() && outcome.recovery.is_some()
        })
    }

    pub(super) fn until(system: &System, policy: Answer, seed: u64, is_over: impl Fn(&Outcome) -> bool) -> Run {
        let decisions = Rc::default();
        let mut run = SystemRun::new(
            system,
            Box::new(Tallied { policy, decisions: Rc::clone(&decisions) }),
            seed,
        );
        while run.simulation.advance(1) && !is_over(run.outcome()) {}
        let fleet = run.simulation.sim.node(0);
        Run {
            outcome: run.outcome().clone(),
            decisions: decisions.take(),
            stranded: fleet.stranded(),
            erased_last_replica: fleet.erased_last_replica,
        }
    }

    pub(crate) fn reboots(&self) -> u32 {
        self.outcome.latest().reboots
    }

    pub(crate) fn replacements(&self) -> u32 {
        self.outcome.latest().replacements
    }

    pub(crate) fn repairs(&self) -> u32 {
        self.reboots() + self.replacements()
    }

    pub(crate) fn peak_repairing(&self) -> u32 {
        self.outcome
            .minutes
            .iter()
            .map(|minute| minute.repairing)
            .max()
            .unwrap_or(0)
    }

    /// Whether the policy had stopped repairing long before the run ended.
    pub(crate) fn has_stalled(&self) -> bool {
        self.decisions.now - self.decisions.latest_repair >= STALL
    }

    /// Whether it had stopped working on some of the incident's victims, even if it still repaired everyday faults.
    pub(crate) fn has_abandoned_nodes(&self) -> bool {
        !self.was_recovering() && self.left_waiting(|node| node.in_state >= STALL) > 0
    }

    /// Whether the incident was over when the run ended, or the policy was still working through its victims.
    /// Rebooting the same node again is not progress.
    pub(crate) fn was_recovering(&self) -> bool {
        let latest = self.decisions.responses.last();
        let queue_is_moving = latest.is_some_and(|at| self.decisions.now - *at < STALL);
        let is_queued = |node: &Node| is_untouched(node) || (node.reboots == 1 && node.since_repair < LONG_WAIT);
        let is_on_its_way = |node: &Node| node.state == State::Replacing || (queue_is_moving && is_queued(node));
        self.stranded.is_empty() || self.stranded.iter().any(is_on_its_way)
    }

    pub(crate) fn is_stranded(&self, node: &Node) -> bool {
        self.stranded.iter().any(|each| each.number == node.number)
    }

    /// The nodes that had long been waiting for a first repair when the run ended.
    pub(crate) fn left_untouched(&self) -> u32 {
        self.left_waiting(is_untouched)
    }

    /// Likewise, those that had been rebooted but not replaced.
    pub(crate) fn left_after_reboot(&self) -> u32 {
        self.left_waiting(|node| node.reboots > 0 && node.replacements == 0)
    }

    /// If the incident isn't over, only its victims count.
    pub(crate) fn left_waiting(&self, condition: impl Fn(&Node) -> bool) -> u32 {
        let waiting = self.decisions.waiting.iter();
        waiting
            .filter(|node| self.stranded.is_empty() || self.is_stranded(node))
            .filter(|node| node.in_state >= LONG_WAIT && condition(node))
            .count() as u32
    }
}

/// Whether a node has had no repair since it last passed a check. Its next one is a *first repair*.
pub(super) fn is_untouched(node: &Node) -> bool {
    node.reboots + node.replacements == 0
}

/// What a policy decided in one run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Decisions {
    pub(crate) first_repairs: u32,
    /// The first repairs of nodes that had been failing for two minutes or less.
    pub(crate) early_repairs: u32,
    /// The most first repairs in one minute.
    pub(crate) largest_burst: u32,
    /// The first repairs that were replacements.
    pub(crate) replaced_first: u32,
    pub(crate) replaced_again: u32,
    /// The replacements of nodes whose `other_replicas` was below 2.
    pub(crate) replaced_degraded: u32,
    pub(crate) rebooted_again: u32,
    /// The longest that a node was failing without a first repair.
    pub(crate) longest_wait: Time,
    /// The soonest that any node got one.
    pub(super) grace: Option<Time>,
    /// The soonest that a node got another repair after one had failed.
    pub(super) retry_delay: Option<Time>,
    /// The times of the first repairs of the nodes that began to fail with the incident.
    pub(crate) responses: Vec<Time>,
    pub(super) latest_repair: Time,
    /// The most replacements in progress at once.
    pub(super) peak_replacing: u32,
    replacing: u32,
    now: Time,
    /// The first repairs in this minute.
    burst: u32,
    /// The nodes that were told to wait in this minute.
    waiting: Vec<Node>,
}

impl Decisions {
    /// How much longer than the grace period a node had to wait for its turn.
    pub(crate) fn queueing(&self) -> Time {
        self.grace.map_or(Time::ZERO, |grace| self.longest_wait - grace)
    }

    fn add(&mut self, node: &Node, action: Action) {
        if is_untouched(node) {
            self.longest_wait = self.longest_wait.max(node.in_state);
        }
        match action {
            Action::Wait => return self.waiting.push(*node),
            Action::Reboot => self.rebooted_again += u32::from(node.reboots > 0),
            Action::Replace => {
                self.replaced_first += u32::from(is_untouched(node));
                self.replaced_again += u32::from(node.replacements > 0);
                self.replaced_degraded += u32::from(node.other_replicas < 2);
                self.replacing += 1;
                self.peak_replacing = self.peak_replacing.max(self.replacing);
            }
        }
        self.latest_repair = self.now;
        if is_untouched(node) {
            if self.now == INCIDENT_START + node.in_state {
                self.responses.push(self.now);
            }
            self.first_repairs += 1;
            self.early_repairs += u32::from(node.in_state <= minutes(2));
            self.grace = Some(node.in_state.min(self.grace.unwrap_or(Time::MAX)));
            self.burst += 1;
            self.largest_burst = self.largest_burst.max(self.burst);
        } else {
            self.retry_delay = Some(node.in_state.min(self.retry_delay.unwrap_or(Time::MAX)));
        }
    }
}

struct Tallied {
    policy: Answer,
    decisions: Rc<RefCell<Decisions>>,
}

impl Policy for Tallied {
    fn observe(&mut self, now: Time, fleet: &[Node]) {
        self.policy.observe(now, fleet);
        let mut decisions = self.decisions.borrow_mut();
        (decisions.now, decisions.burst) = (now, 0);
        decisions.replacing = fleet.iter().filter(|node| node.state == State::Replacing).count() as u32;
        decisions.waiting.clear();
    }

    fn decide(&mut self, node: &Node) -> Action {
        let action = self.policy.decide(node);
        self.decisions.borrow_mut().add(node, action);
        action
    }
}
