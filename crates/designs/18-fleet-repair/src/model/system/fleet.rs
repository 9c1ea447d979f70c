//! The fleet's loop. Every minute, faults strike, repairs end, checks run and the controller decides.

use super::faults::{self, Incident, NodeFault};
use super::journal::{Decision, Entry};
use super::shards::Shards;
use super::{Fault, Minute, NODES, Outcome, System, hours, minutes};
use crate::model::policy::{Action, Answer, Node, State};
use design_kit::journal;
use sim::{Cx, Health, Id, NodeView, Stream, Time};
use std::collections::VecDeque;
use std::ops::{Range, RangeInclusive};

const REBOOT_MINUTES: RangeInclusive<u64> = 4..=6;
const REPLACEMENT_MINUTES: RangeInclusive<u64> = 25..=35;
/// The fleet isn't new, or a policy that handles only the first fault in a node's life would pass.
const SINCE_EARLIER_REPAIR: Time = hours(7 * 24);

/// What is really going on in a node, which the controller can't see.
#[derive(Clone, Default)]
struct Machine {
    faults: Vec<NodeFault>,
    repair_ends: Option<Time>,
    /// When a bad update will hang it.
    hangs_at: Option<Time>,
    /// The incident has struck it, and it hasn't passed a check since.
    awaits_recovery: bool,
}

impl Machine {
    fn is_serving(&self) -> bool {
        self.repair_ends.is_none() && !self.faults.iter().any(|node_fault| node_fault.fault.stops_serving())
    }
}

pub(crate) struct Fleet {
    system: System,
    policy: Answer,
    /// The faults to come that don't depend on the policy, in order of time.
    schedule: VecDeque<NodeFault>,
    /// A node that boots in this period hangs.
    bad_update: Range<Time>,
    machines: Vec<Machine>,
    /// The controller's view of each machine.
    nodes: Vec<Node>,
    shards: Shards,
    /// The incident's victims that have not recovered, including those that it has yet to strike.
    unrecovered: usize,
    current: Minute,
    /// Whether a replacement, rather than a death, has destroyed a shard's last replica.
    pub(crate) erased_last_replica: bool,
    /// Whether a repair that started in the latest minute took down a node that was serving.
    pub(crate) took_down_serving_node: bool,
    pub(super) outcome: Outcome,
}

impl Fleet {
    pub(crate) fn new(system: &System, policy: Answer, seed: u64) -> Fleet {
        let mut fleet = Fleet {
            system: system.clone(),
            policy,
            unrecovered: 0,
            schedule: VecDeque::new(),
            bad_update: Range::default(),
            machines: vec![Machine::default(); NODES],
            nodes: (0..NODES)
                .map(|number| Node { number, since_repair: SINCE_EARLIER_REPAIR, ..Node::default() })
                .collect(),
            shards: Shards::place(system.shards, Stream::new(seed, 100)),
            current: Minute::default(),
            erased_last_replica: false,
            took_down_serving_node: false,
            outcome: Outcome::default(),
        };
        fleet.add_faults(faults::everyday_faults(system, seed));
        if let Some(incident) = Incident::of(system) {
            fleet.add_incident(&incident, seed);
        }
        fleet
    }

    /// Schedules an incident. Any earlier one must be over.
    pub(crate) fn add_incident(&mut self, incident: &Incident, seed: u64) {
        self.add_faults(incident.node_faults(seed));
        if incident.fault == Fault::BadUpdate {
            self.bad_update = incident.start..incident.end();
        }
    }

    fn add_faults(&mut self, node_faults: Vec<NodeFault>) {
        self.unrecovered += node_faults.iter().filter(|node_fault| node_fault.in_incident).count();
        self.schedule.extend(node_faults);
        self.schedule
            .make_contiguous()
            .sort_by_key(|node_fault| node_fault.from);
    }

    /// Fixes each waiting node whose replacement has failed or is unsafe, and returns how many there were.
    pub(crate) fn call_operator(&mut self) -> u64 {
        let mut fixed = 0;
        for (machine, node) in self.machines.iter_mut().zip(&self.nodes) {
            if node.state == State::Failing && (node.replacements > 0 || node.other_replicas == 0) {
                machine.faults.clear();
                fixed += 1;
            }
        }
        fixed
    }

    /// The measurements of the latest minute.
    pub(crate) fn latest(&self) -> Minute {
        self.current
    }

    /// The nodes that the incident struck, and that haven't passed a check since.
    pub(crate) fn stranded(&self) -> Vec<Node> {
        let nodes = self.nodes.iter().copied();
        nodes
            .filter(|node| self.machines[node.number].awaits_recovery)
            .collect()
    }

    /// The nodes of the first shard whose replicas the incident is about to strike, if it will strike all three of any.
    pub(crate) fn most_exposed_replicas(&self) -> Vec<usize> {
        let is_victim = |node| {
            self.schedule
                .iter()
                .any(|node_fault| node_fault.in_incident && node_fault.node == node)
        };
        let found = self
            .shards
            .placements()
            .find(|nodes| nodes.iter().copied().all(is_victim));
        found.map(Vec::from).unwrap_or_default()
    }

    /// A node, as the controller sees it.
    pub(crate) fn view_of(&self, number: usize) -> &Node {
        &self.nodes[number]
    }

    /// Whether a node is serving users, whatever its check says.
    pub(crate) fn is_serving(&self, number: usize) -> bool {
        self.machines[number].is_serving()
    }

    pub(crate) fn shards(&self) -> &Shards {
        &self.shards
    }

    pub(crate) fn run_minute(&mut self, now: Time, rng: &mut Stream) {
        self.took_down_serving_node = false;
        while let Some(&node_fault) = self.schedule.front().filter(|node_fault| node_fault.from <= now) {
            self.schedule.pop_front();
            self.inject(node_fault);
        }
        for number in 0..NODES {
            if self.machines[number].repair_ends == Some(now) {
                self.end_repair(number, now);
            }
            if self.machines[number].hangs_at == Some(now) {
                self.inject(NodeFault::lasting(number, Fault::Hung, now));
            }
            if self.machines[number].repair_ends.is_none() {
                self.check(number, now);
            }
        }
        self.shards.rebuild(|number| self.machines[number].is_serving());
        self.run_controller(now, rng);
        self.measure(now);
        for node in &mut self.nodes {
            node.in_state += minutes(1);
            node.since_repair += minutes(1);
        }
    }

    fn inject(&mut self, node_fault: NodeFault) {
        let machine = &mut self.machines[node_fault.node];
        machine.faults.push(node_fault);
        machine.awaits_recovery |= node_fault.in_incident;
        if node_fault.fault == Fault::Dead {
            self.erase(node_fault.node, node_fault.from);
        }
    }

    fn erase(&mut self, number: usize, now: Time) {
        journal::record(now, || Entry::Erased {
            node: number,
            shards: self.shards.on_disk(number),
        });
        for shard in self.shards.erase(number) {
            self.current.lost += 1;
            journal::record(now, || Entry::Lost(shard));
        }
    }

    fn end_repair(&mut self, number: usize, now: Time) {
        let (machine, repair) = (&mut self.machines[number], self.nodes[number].state);
        machine.repair_ends = None;
        machine.faults.retain(|node_fault| node_fault.fault.survives(repair));
        if self.bad_update.contains(&now) {
            machine.hangs_at = Some(now + self.system.works_for);
        }
    }

    /// Runs a node's health check. It doesn't look at the disk, so a node with missing shards can pass.
    fn check(&mut self, number: usize, now: Time) {
        let (machine, node) = (&mut self.machines[number], &mut self.nodes[number]);
        machine.faults.retain(|node_fault| node_fault.until > now);
        let state = if machine.faults.is_empty() {
            State::Healthy
        } else {
            State::Failing
        };
        if state == State::Healthy {
            (node.reboots, node.replacements) = (0, 0);
            self.unrecovered -= usize::from(std::mem::take(&mut machine.awaits_recovery));
        }
        if matches!(node.state, State::Rebooting | State::Replacing) {
            let passes = state == State::Healthy;
            self.current.failed_repairs += u32::from(!passes);
            journal::record(now, || Entry::RepairEnded { node: number, passes });
        }
        if node.state != state {
            (node.state, node.in_state) = (state, Time::ZERO);
        }
    }

    fn run_controller(&mut self, now: Time, rng: &mut Stream) {
        // The counts stay true through this minute's decisions, because no healthy node is ever repaired.
        let counts = self
            .shards
            .other_replicas(|number| self.nodes[number].state == State::Healthy);
        for (node, count) in self.nodes.iter_mut().zip(counts) {
            node.other_replicas = count;
        }
        self.policy.observe(now, &self.nodes);

        // Ties are broken at random. In order of number, a controller would work through one rack at a time.
        let failing = self.nodes.iter().filter(|node| node.state == State::Failing);
        let mut order: Vec<_> = failing
            .map(|node| (now - node.in_state, rng.below(0, u64::MAX), node.number))
            .collect();
        order.sort_unstable();
        for (_, _, number) in order {
            let action = self.policy.decide(&self.nodes[number]);
            journal::record(now, || Entry::Decided(self.decision(number, action)));
            self.apply(action, number, now, rng);
        }
    }

    fn decision(&self, number: usize, action: Action) -> Decision {
        let machine = &self.machines[number];
        let severity = |node_fault: &&NodeFault| {
            (
                node_fault.fault == Fault::Dead,
                node_fault.until,
                node_fault.in_incident,
            )
        };
        let cause = *machine
            .faults
            .iter()
            .max_by_key(severity)
            .expect("a failing node has a fault");
        Decision { node: self.nodes[number], action, cause, is_serving: machine.is_serving() }
    }

    fn apply(&mut self, action: Action, number: usize, now: Time, rng: &mut Stream) {
        let (state, duration) = match action {
            Action::Wait => return,
            Action::Reboot => {
                self.nodes[number].reboots += 1;
                self.current.reboots += 1;
                (State::Rebooting, REBOOT_MINUTES)
            }
            Action::Replace => {
                self.nodes[number].replacements += 1;
                self.current.replacements += 1;
                let lost_before = self.current.lost;
                self.erase(number, now);
                self.erased_last_replica |= self.current.lost > lost_before;
                (State::Replacing, REPLACEMENT_MINUTES)
            }
        };
        let (machine, node) = (&mut self.machines[number], &mut self.nodes[number]);
        self.took_down_serving_node |= machine.is_serving();
        (node.state, node.in_state, node.since_repair) = (state, Time::ZERO, Time::ZERO);
        machine.repair_ends = Some(now + minutes(rng.below(*duration.start(), duration.end() + 1)));
        machine.hangs_at = None;
    }

    fn measure(&mut self, now: Time) {
        self.current.serving = self.machines.iter().filter(|machine| machine.is_serving()).count() as u32;
        self.current.repairing = self
            .machines
            .iter()
            .filter(|machine| machine.repair_ends.is_some())
            .count() as u32;
        self.current.passing = self.nodes.iter().filter(|node| node.state == State::Healthy).count() as u32;
        self.outcome.minutes.push(self.current);
        if self.unrecovered == 0 && now >= self.system.start() {
            self.outcome.recovery.get_or_insert(now - self.system.start());
        }
    }
}

impl sim::Node for Fleet {
    type Msg = ();

    fn start(&mut self, cx: &mut Cx<'_, ()>) {
        cx.set_timer(Time::ZERO, 0);
    }

    fn message(&mut self, _: Id, _: (), _: &mut Cx<'_, ()>) {}

    fn timer(&mut self, _: u64, cx: &mut Cx<'_, ()>) {
        if cx.now() < self.system.end() {
            self.run_minute(cx.now(), cx.rng());
            cx.set_timer(minutes(1), 0);
        }
    }

    fn look(&self, _: Time) -> NodeView {
        let member = |machine: &Machine| {
            // A false alarm isn't drawn, because `Failing` looks like `Silent` in a grid this small.
            let health = if machine.is_serving() {
                Health::Well
            } else {
                Health::Silent
            };
            (usize::from(machine.repair_ends.is_some()), health)
        };
        let members = self.machines.iter().map(member).collect();
        NodeView { kind: "node", doing: "being repaired", members, ..NodeView::of::<Fleet>() }
    }
}
