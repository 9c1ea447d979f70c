//! Short extra runs that tell apart mistakes with the same symptoms. They choose the feedback, and never the verdict.
//!
//! They use the real model, so that a policy that keeps state sees a consistent history.

use super::Run;
use crate::model::policy::Answer;
use crate::model::system::{Fault, INCIDENT_START, RACK_SIZE, System, hours, minutes};
use sim::Time;

const SEED: u64 = 1;
/// More repairs than the everyday faults of a probe can explain.
const SEVERAL: u32 = 4;
/// Over a day, so that a long wait isn't mistaken for a repair that the policy never makes.
const LONE_NODE_RUN: Time = hours(26);

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Probes {
    /// When only one node keeps failing, the policy reboots it before any replacement.
    pub(crate) reboots_lone_node: bool,
    /// How long it waits before that node's first repair, if there is one.
    pub(crate) lone_grace: Option<Time>,
    /// How long after the alarm it replaces that node, if it does.
    pub(crate) lone_replacement: Option<Time>,
    /// It starts some repair of dead or hung nodes if `other_replicas` is always 2.
    pub(crate) responds_without_data: bool,
    /// It then replaces several dead nodes, or reboots several hung ones.
    pub(crate) repairs_without_data: bool,
    /// It repairs several nodes if as many fail as the dead racks hold, but all over the fleet.
    pub(crate) responds_when_scattered: bool,
    /// It holds some nodes back if a bad update's alarms arrive over a few minutes.
    pub(crate) limits_gradual_alarms: bool,
}

impl Probes {
    pub(super) fn of(system: &System, answer: &dyn Fn() -> Answer) -> Probes {
        let quiet = System { shards: 0, transients: 0, length: hours(3), ..system.clone() };
        let lone = System { incident: Some(Fault::FalseAlarm), nodes: 1, length: LONE_NODE_RUN, ..quiet };
        let lone = Run::until(&lone, answer(), SEED, |outcome| outcome.latest().replacements > 0);
        let gradual = System { spread_over: minutes(4), length: minutes(45), ..quiet };
        let scattered = System { incident: Some(Fault::Hung), nodes: system.racks * RACK_SIZE, ..quiet };
        let is_dead = system.incident == Some(Fault::Dead);
        let without_data = if system.incident == Some(Fault::Hung) || (is_dead && system.shards > 0) {
            Run::of(&quiet, answer(), SEED)
        } else {
            Run::default()
        };
        let fitting_repairs = if is_dead {
            without_data.replacements()
        } else {
            without_data.reboots()
        };
        let limits_gradual_alarms = || {
            let decisions = Run::of(&gradual, answer(), SEED).decisions;
            // A policy that acts on a timer delays some nodes without having a limit, but it delays a lone node too.
            decisions.queueing() > Time::ZERO && decisions.grace >= Some(lone.decisions.longest_wait)
        };
        Probes {
            reboots_lone_node: lone.reboots() > 0,
            lone_grace: lone.decisions.grace,
            lone_replacement: (lone.replacements() > 0)
                .then(|| lone.decisions.latest_repair.max(INCIDENT_START) - INCIDENT_START),
            responds_without_data: !without_data.decisions.responses.is_empty(),
            repairs_without_data: fitting_repairs >= SEVERAL,
            responds_when_scattered: is_dead
                && Run::of(&scattered, answer(), SEED).decisions.responses.len() >= SEVERAL as usize,
            limits_gradual_alarms: system.incident == Some(Fault::BadUpdate) && limits_gradual_alarms(),
        }
    }
}
