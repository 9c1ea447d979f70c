//! Declarative fault schedules for fault injection.
//!
//! A [`Schedule`] can be written out, [generated](Schedule::generate) from a seed, and serialised. A schedule that
//! triggers a failure can be [shrunk](shrink()) to a minimal one.

mod generate;
mod shrink;

pub use generate::{FaultTemplate, Generator};
pub use shrink::{MAX_SHRINK_RUNS, shrink};

use crate::{Id, Time};
use serde::{Deserialize, Serialize};
use std::fmt;

/// The nodes that a fault affects.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FaultTarget {
    /// Every node.
    All,
    /// One node.
    One(Id),
    /// These nodes.
    Some(Vec<Id>),
}

impl FaultTarget {
    /// Whether `node` is a target.
    pub fn includes(&self, node: Id) -> bool {
        match self {
            FaultTarget::All => true,
            FaultTarget::One(one) => *one == node,
            FaultTarget::Some(several) => several.contains(&node),
        }
    }
}

/// The effect of a fault while it is active.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FaultKind {
    /// Multiplies [`Cx::slowdown`](crate::Cx::slowdown) by a factor. Overlapping slowdowns multiply.
    Slow {
        /// How many times longer work takes; 1 is no change.
        factor: f64,
    },
    /// The node halts: incoming messages are dropped and it sends nothing. Its memory survives, and overdue timers fire
    /// in order when it recovers.
    Down,
    /// Like [`Down`](FaultKind::Down), but the node also loses its memory and timers.
    /// [`Node::crash`](crate::Node::crash) is called at the start, and [`Node::restart`](crate::Node::restart) once no
    /// fault halts the node. In-flight messages that arrive after the restart are delivered.
    Crash,
    /// A one-way network partition; see [`partition`] for both directions. Messages sent while it is active are
    /// dropped. Messages already in flight and loopback messages still arrive.
    Cut {
        /// The unreachable receivers.
        to: FaultTarget,
    },
    /// The process freezes, as in a GC pause or VM migration. Messages and timers are held and delivered in order when
    /// it resumes. Its clock keeps running, and it is not notified.
    Pause,
    /// The node's [clock](crate::Cx::clock) jumps forward until the fault ends. Pending timers are unaffected.
    ClockAhead {
        /// The size of the jump.
        by: Time,
    },
    /// The node's [clock](crate::Cx::clock) jumps back, saturating at zero, until the fault ends. Pending timers are
    /// unaffected.
    ClockBehind {
        /// The size of the jump.
        by: Time,
    },
    /// A [crash](FaultKind::Crash) that also wipes the disk: [`Node::lose_disk`](crate::Node::lose_disk) is called
    /// after [`Node::crash`](crate::Node::crash).
    DiskLoss,
    /// Messages from the targets are dropped at random.
    Loss {
        /// The receivers.
        to: FaultTarget,
        /// Probability of dropping each message.
        share: f64,
    },
    /// Messages from the targets are duplicated at random. The duplicate has its own latency and may arrive first.
    Duplicate {
        /// The receivers.
        to: FaultTarget,
        /// Probability of duplicating each message.
        share: f64,
    },
    /// Messages from the targets are delayed. Jitter larger than the gap between messages reorders them.
    Delay {
        /// The receivers.
        to: FaultTarget,
        /// Added to each message's latency.
        by: Time,
        /// Upper bound of an additional, uniformly distributed delay.
        jitter: Time,
    },
}

impl FaultKind {
    /// Whether the node loses its memory.
    pub(crate) fn crashes(&self) -> bool {
        matches!(self, FaultKind::Crash | FaultKind::DiskLoss)
    }

    /// The receivers of a network fault, or `None` for a node fault.
    pub(crate) fn receivers(&mut self) -> Option<&mut FaultTarget> {
        match self {
            FaultKind::Cut { to }
            | FaultKind::Loss { to, .. }
            | FaultKind::Duplicate { to, .. }
            | FaultKind::Delay { to, .. } => Some(to),
            _ => None,
        }
    }

    /// Whether the fault affects messages rather than nodes.
    pub(crate) fn is_network_fault(&self) -> bool {
        matches!(
            self,
            FaultKind::Cut { .. } | FaultKind::Loss { .. } | FaultKind::Duplicate { .. } | FaultKind::Delay { .. }
        )
    }
}

/// A fault: its target, kind, start time and duration.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Fault {
    /// The affected nodes.
    pub who: FaultTarget,
    /// The effect.
    pub what: FaultKind,
    /// The start time.
    pub from: Time,
    /// The duration; [`Time::MAX`] is permanent.
    pub lasting: Time,
}

impl Fault {
    /// The time at which the fault ends.
    pub fn end(&self) -> Time {
        self.from + self.lasting
    }

    /// # Panics
    /// If a factor or probability is out of range.
    pub(crate) fn check(&self) {
        match self.what {
            FaultKind::Slow { factor } => assert!(
                factor > 0.0 && factor.is_finite(),
                "a node cannot be slowed down by a factor of {factor}"
            ),
            FaultKind::Loss { share, .. } | FaultKind::Duplicate { share, .. } => {
                assert!(
                    (0.0..=1.0).contains(&share),
                    "probability {share} must be between 0 and 1"
                );
            }
            _ => {}
        }
    }
}

/// Builds a symmetric network partition from two one-way [`Cut`](FaultKind::Cut) faults.
///
/// ```
/// use sim::fault::{Schedule, FaultTarget, partition};
/// use sim::secs;
/// let east = FaultTarget::Some(vec![0, 1, 2]);
/// let west = FaultTarget::Some(vec![3, 4]);
/// let schedule = Schedule(partition(east, west, secs(60), secs(43)).to_vec());
/// assert_eq!(schedule.0[1].end(), secs(103));
/// ```
pub fn partition(a: FaultTarget, b: FaultTarget, from: Time, lasting: Time) -> [Fault; 2] {
    let there = Fault { who: a.clone(), what: FaultKind::Cut { to: b.clone() }, from, lasting };
    let back = Fault { who: b, what: FaultKind::Cut { to: a }, from, lasting };
    [there, back]
}

/// The faults of a run. They may overlap.
///
/// ```
/// use sim::fault::{Fault, Schedule, FaultKind, FaultTarget};
/// use sim::secs;
/// let what = FaultKind::Slow { factor: 3.0 };
/// let storm = Fault { who: FaultTarget::All, what, from: secs(10), lasting: secs(5) };
/// assert_eq!(storm.end(), secs(15));
/// let schedule = Schedule(vec![storm]);
/// ```
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Schedule(pub Vec<Fault>);

impl Schedule {
    /// The time at which the last fault ends.
    pub fn end(&self) -> Time {
        self.0.iter().map(Fault::end).max().unwrap_or_default()
    }
}

/// `every node`, `node 3`, `nodes 1, 2`.
impl fmt::Display for FaultTarget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FaultTarget::All => f.write_str("every node"),
            FaultTarget::One(id) => write!(f, "node {id}"),
            FaultTarget::Some(ids) => {
                f.write_str(if ids.len() == 1 { "node" } else { "nodes" })?;
                let mut mark = " ";
                for id in ids {
                    write!(f, "{mark}{id}")?;
                    mark = ", ";
                }
                Ok(())
            }
        }
    }
}

/// `from 5 s for 43 s: nodes 0, 1 partitioned from node 2 (one way)`.
impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "from {} ", self.from)?;
        match self.lasting {
            Time::MAX => f.write_str("onwards: ")?,
            lasting => write!(f, "for {lasting}: ")?,
        }
        match &self.what {
            FaultKind::Slow { factor } => write!(f, "{} slowed {factor}×", self.who),
            FaultKind::Down => write!(f, "{} down", self.who),
            FaultKind::Crash => write!(f, "{} crashed", self.who),
            FaultKind::Cut { to } => write!(f, "{} partitioned from {to} (one way)", self.who),
            FaultKind::Pause => write!(f, "{} paused", self.who),
            FaultKind::ClockAhead { by } => write!(f, "{} clock ahead by {by}", self.who),
            FaultKind::ClockBehind { by } => write!(f, "{} clock behind by {by}", self.who),
            FaultKind::DiskLoss => write!(f, "{} crashed with disk loss", self.who),
            FaultKind::Loss { to, share } => {
                write!(f, "{} to {to}: messages lost with probability {share}", self.who)
            }
            FaultKind::Duplicate { to, share } => {
                write!(f, "{} to {to}: messages duplicated with probability {share}", self.who)
            }
            FaultKind::Delay { to, by, jitter: Time::ZERO } => {
                write!(f, "{} to {to}: messages delayed by {by}", self.who)
            }
            FaultKind::Delay { to, by, jitter } => {
                write!(f, "{} to {to}: messages delayed by {by} to {}", self.who, *by + *jitter)
            }
        }
    }
}

/// One line per fault.
impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|fault| writeln!(f, "{fault}"))
    }
}

// The enums are re-exported because `use What::*` does not work through a type alias.

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ms, secs};

    #[test]
    fn schedule_display() {
        let fault = |who, what, lasting| Fault { who, what, from: secs(5), lasting };
        let schedule = Schedule(vec![
            fault(FaultTarget::All, FaultKind::Slow { factor: 2.5 }, ms(1_500)),
            fault(FaultTarget::One(3), FaultKind::Crash, Time::MAX),
            fault(FaultTarget::Some(vec![1]), FaultKind::Down, secs(1)),
            fault(
                FaultTarget::Some(vec![0, 1]),
                FaultKind::Cut { to: FaultTarget::One(2) },
                secs(43),
            ),
            fault(FaultTarget::One(1), FaultKind::Pause, secs(15)),
            fault(FaultTarget::One(1), FaultKind::ClockAhead { by: ms(250) }, secs(1)),
            fault(FaultTarget::One(1), FaultKind::ClockBehind { by: ms(250) }, secs(1)),
            fault(FaultTarget::One(1), FaultKind::DiskLoss, secs(1)),
            fault(
                FaultTarget::One(1),
                FaultKind::Loss { to: FaultTarget::All, share: 0.1 },
                secs(1),
            ),
            fault(
                FaultTarget::All,
                FaultKind::Duplicate { to: FaultTarget::One(1), share: 0.05 },
                secs(1),
            ),
            fault(
                FaultTarget::One(1),
                FaultKind::Delay { to: FaultTarget::One(2), by: ms(5), jitter: Time::ZERO },
                secs(1),
            ),
            fault(
                FaultTarget::One(1),
                FaultKind::Delay { to: FaultTarget::One(2), by: ms(5), jitter: ms(20) },
                secs(1),
            ),
        ]);
        assert_eq!(
            schedule.to_string(),
            "from 5 s for 1.5 s: every node slowed 2.5×\n\
             from 5 s onwards: node 3 crashed\n\
             from 5 s for 1 s: node 1 down\n\
             from 5 s for 43 s: nodes 0, 1 partitioned from node 2 (one way)\n\
             from 5 s for 15 s: node 1 paused\n\
             from 5 s for 1 s: node 1 clock ahead by 250 ms\n\
             from 5 s for 1 s: node 1 clock behind by 250 ms\n\
             from 5 s for 1 s: node 1 crashed with disk loss\n\
             from 5 s for 1 s: node 1 to every node: messages lost with probability 0.1\n\
             from 5 s for 1 s: every node to node 1: messages duplicated with probability 0.05\n\
             from 5 s for 1 s: node 1 to node 2: messages delayed by 5 ms\n\
             from 5 s for 1 s: node 1 to node 2: messages delayed by 5 ms to 25 ms\n"
        );
        assert_eq!(schedule.end(), Time::MAX);
        assert_eq!(Schedule::default().end(), Time::ZERO);
    }
}
