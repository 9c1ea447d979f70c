//! Varies a policy's runs by seed, so that it can't rely on a broker's number or on the order in which brokers return.
//!
//! The variants take turns instead of being drawn at random, so that even a few runs cover them evenly.

use crate::model::policy::{Answer, Elect, Policy, Replica};
use crate::model::system::System;

/// The numbers that a policy sees for brokers A, B and C.
pub(crate) const NUMBERINGS: [[usize; 3]; 6] = [[0, 1, 2], [1, 2, 0], [2, 0, 1], [0, 2, 1], [2, 1, 0], [1, 0, 2]];
/// The positions in which A, B and C come back. C has flushed most recently, so it is last in half of the runs: that
/// exposes both a policy that doesn't wait for the last broker and one that always elects it.
const RETURN_ORDERS: [[usize; 3]; 4] = [[0, 1, 2], [1, 2, 0], [1, 0, 2], [0, 2, 1]];

fn for_seed<const N: usize>(variants: [[usize; 3]; N], seed: u64) -> [usize; 3] {
    variants[(seed % N as u64) as usize]
}

/// If all three brokers fail in the same way at once, reorders the times at which they come back.
pub(crate) fn reorder_returns(system: &System, seed: u64) -> System {
    let mut system = system.clone();
    if let [a, b, c] = system.faults[..]
        && [b, c].iter().all(|other| (other.kind, other.from) == (a.kind, a.from))
    {
        for (fault, position) in system.faults.iter_mut().zip(for_seed(RETURN_ORDERS, seed)) {
            fault.until = [a, b, c][position].until;
        }
    }
    system
}

/// The numbers that a policy sees for brokers A, B and C in one run.
pub(crate) fn numbering(seed: u64) -> [usize; 3] {
    for_seed(NUMBERINGS, seed)
}

/// Shows a policy the three replicas under different numbers.
pub(crate) fn renumber(policy: Answer, seed: u64) -> Answer {
    Box::new(Renumbered { policy, numbers: numbering(seed) })
}

struct Renumbered {
    policy: Answer,
    numbers: [usize; 3],
}

impl Policy for Renumbered {
    fn accepts(&mut self, in_sync: u32) -> bool {
        self.policy.accepts(in_sync)
    }

    fn elect(&mut self, replicas: &[Replica]) -> Elect {
        let renumber = |replica: &Replica| Replica { number: self.numbers[replica.number], ..*replica };
        let mut shown: Vec<Replica> = replicas.iter().map(renumber).collect();
        shown.sort_by_key(|replica| replica.number);
        match self.policy.elect(&shown) {
            Elect::Broker(number) => Elect::Broker(self.numbers.iter().position(|n| *n == number).unwrap_or(number)),
            Elect::Nobody => Elect::Nobody,
        }
    }
}
