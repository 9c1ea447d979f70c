//! Records what a policy decided during a run, so that feedback can say what actually happened.

use crate::model::policy::{Answer, Elect, Policy, Replica};
use std::cell::RefCell;
use std::rc::Rc;

/// How many calls to a policy ended in each kind of decision.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Decisions {
    /// It accepted writes with only the leader in the ISR.
    pub(crate) accepted_alone: u64,
    /// It rejected writes with two replicas in the ISR.
    pub(crate) rejected_with_two: u64,
    /// It rejected writes with three replicas in the ISR.
    pub(crate) rejected_with_three: u64,
    /// It elected a leader.
    pub(crate) elected: u64,
    /// It elected a replica outside the ISR.
    pub(crate) elected_outside_isr: u64,
    /// It elected a replica that was not eligible, while an eligible one was down.
    pub(crate) elected_ineligible: u64,
    /// It elected a replica that had lost power, while an eligible one was down.
    pub(crate) elected_damaged: u64,
    /// It elected a replica that might be incomplete, although a running one had a longer log.
    pub(crate) elected_shorter: u64,
    /// It named a replica that was down or does not exist, while another was up.
    pub(crate) named_unavailable: u64,
    /// It elected no leader, although a replica with every acknowledged record was up.
    pub(crate) waited_despite_complete: u64,
    /// It elected no leader when no replica was known to be complete, although all of them were up.
    pub(crate) waited_despite_all_up: u64,
}

sim::merge!(Decisions {
    accepted_alone,
    rejected_with_two,
    rejected_with_three,
    elected,
    elected_outside_isr,
    elected_ineligible,
    elected_damaged,
    elected_shorter,
    named_unavailable,
    waited_despite_complete,
    waited_despite_all_up
});

/// Wraps a policy so that its decisions are added to `decisions`.
pub(crate) fn record(policy: Answer, decisions: &Rc<RefCell<Decisions>>) -> Answer {
    Box::new(Recorder { policy, decisions: Rc::clone(decisions) })
}

struct Recorder {
    policy: Answer,
    decisions: Rc<RefCell<Decisions>>,
}

fn is_complete(replica: &Replica) -> bool {
    replica.up && replica.eligible && !replica.lost_power
}

impl Policy for Recorder {
    fn accepts(&mut self, in_sync: u32) -> bool {
        let accepts = self.policy.accepts(in_sync);
        let mut counts = self.decisions.borrow_mut();
        match (in_sync, accepts) {
            (1, true) => counts.accepted_alone += 1,
            (2, false) => counts.rejected_with_two += 1,
            (3, false) => counts.rejected_with_three += 1,
            _ => {}
        }
        accepts
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        let choice = self.policy.elect(replicas);
        let mut counts = self.decisions.borrow_mut();
        if let Some(leader) = replicas.iter().find(|r| r.up && choice == Elect::Broker(r.number)) {
            let eligible_is_down = replicas.iter().any(|r| r.eligible && !r.up);
            let longer_is_up = replicas.iter().any(|r| r.records > leader.records);
            counts.elected += 1;
            counts.elected_outside_isr += u64::from(!leader.in_sync);
            counts.elected_ineligible += u64::from(!leader.eligible && eligible_is_down);
            counts.elected_damaged += u64::from(leader.lost_power && eligible_is_down);
            counts.elected_shorter += u64::from(!is_complete(leader) && longer_is_up);
            return choice;
        }
        counts.named_unavailable += u64::from(choice != Elect::Nobody && replicas.iter().any(|r| r.up));
        if replicas.iter().any(is_complete) {
            counts.waited_despite_complete += 1;
        } else if replicas.iter().all(|r| r.up) {
            counts.waited_despite_all_up += 1;
        }
        choice
    }
}
