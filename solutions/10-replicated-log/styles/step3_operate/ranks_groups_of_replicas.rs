//! Another way: sort the replicas into groups, from the safest down, and elect the longest log in
//! the first group that has one.

use designs::replicated_log::{Answer, Elect, Policy, Replica};

const REPLICAS: u32 = 3;

fn majority(members: u32) -> u32 {
    members / 2 + 1
}

fn longest(replicas: &[Replica]) -> Option<Replica> {
    let mut sorted = replicas.to_vec();
    sorted.sort_by(|a, b| b.records.cmp(&a.records).then(a.number.cmp(&b.number)));
    sorted.first().copied()
}

pub struct Controller {}

impl Policy for Controller {
    fn accepts(&mut self, isr_size: u32) -> bool {
        isr_size >= majority(REPLICAS)
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        let up: Vec<Replica> = replicas.iter().filter(|r| r.up).copied().collect();
        let intact: Vec<Replica> = up.iter().filter(|r| !r.lost_power).copied().collect();
        let in_sync: Vec<Replica> = intact.iter().filter(|r| r.in_sync).copied().collect();
        let eligible: Vec<Replica> = intact.iter().filter(|r| r.eligible).copied().collect();
        let all_are_up = up.len() == replicas.len();
        let everyone = if all_are_up { up } else { Vec::new() };
        for group in [in_sync, eligible, everyone] {
            if let Some(replica) = longest(&group) {
                return Elect::Broker(replica.number);
            }
        }
        Elect::Nobody
    }
}

pub fn answer() -> Answer {
    Box::new(Controller {})
}
