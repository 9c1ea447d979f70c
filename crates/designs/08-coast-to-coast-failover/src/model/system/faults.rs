//! The system's faults, and their translation into the engine's.

use super::{CLOUD_ORCHESTRATOR, EAST_APPS, EAST_ORCHESTRATOR, EAST_STORE, WEST_APPS, WEST_ORCHESTRATOR, WEST_STORE};
use sim::fault::{Fault, FaultKind, FaultTarget, Schedule};
use sim::{Id, Stream, Time, ms, secs};

/// The direction in which a partition drops messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// Both directions.
    Both,
    /// Messages from the East are dropped. Messages to the East still arrive.
    FromEast,
    /// Messages to the East are dropped. Messages from the East still arrive.
    ToEast,
}

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SiteFaultKind {
    /// The East's data centre is partitioned from the cloud and the West, in this direction.
    Partition(Way),
    /// The East's databases and orchestrator are down but keep their data. Its applications keep running.
    Outage,
    /// The East's database crashes and loses any writes that were not yet on disk.
    Crash,
}

/// One fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SiteFault {
    /// The kind of fault.
    pub kind: SiteFaultKind,
    /// When it starts.
    pub from: Time,
    /// How long it lasts. [`Time::MAX`] means forever.
    pub lasting: Time,
}

/// How long a permanent fault is treated as lasting, to decide when the run ends.
const PERMANENT_FAULT_WINDOW: Time = secs(170);

/// The nodes inside and outside the East's data centre.
const EAST: [Id; 3] = [EAST_STORE, EAST_ORCHESTRATOR, EAST_APPS];
const ELSEWHERE: [Id; 4] = [WEST_STORE, CLOUD_ORCHESTRATOR, WEST_ORCHESTRATOR, WEST_APPS];

impl SiteFault {
    /// When the fault ends, or 170 s after its start if it is permanent.
    pub fn end(&self) -> Time {
        match self.lasting {
            Time::MAX => self.from + PERMANENT_FAULT_WINDOW,
            lasting => self.from + lasting,
        }
    }

    /// Translates the fault into the engine's schedule.
    pub(super) fn schedule(&self) -> Schedule {
        let some = |ids: &[Id]| FaultTarget::Some(ids.to_vec());
        let outbound = (some(&EAST), FaultKind::Cut { to: some(&ELSEWHERE) });
        let inbound = (some(&ELSEWHERE), FaultKind::Cut { to: some(&EAST) });
        let faults = match self.kind {
            SiteFaultKind::Partition(Way::Both) => vec![outbound, inbound],
            SiteFaultKind::Partition(Way::FromEast) => vec![outbound],
            SiteFaultKind::Partition(Way::ToEast) => vec![inbound],
            SiteFaultKind::Outage => vec![(some(&[EAST_STORE, EAST_ORCHESTRATOR]), FaultKind::Down)],
            SiteFaultKind::Crash => vec![(FaultTarget::One(EAST_STORE), FaultKind::Crash)],
        };
        let SiteFault { from, lasting, .. } = *self;
        let fault = |(who, what)| Fault { who, what, from, lasting };
        Schedule(faults.into_iter().map(fault).collect())
    }
}

/// The random stream for generating faults, which no node uses.
const GENERATOR: u64 = u64::MAX - 8;

/// A flapping link: `cuts` partitions of 3 to 25 s, separated by 10 to 30 s.
pub fn flapping(seed: u64, cuts: u32) -> Vec<SiteFault> {
    let mut rng = Stream::new(seed, GENERATOR);
    let mut from = super::FAULT_START;
    (0..cuts)
        .map(|_| {
            let lasting = ms(rng.below(3_000, 25_000));
            let cut = SiteFault { kind: SiteFaultKind::Partition(Way::Both), from, lasting };
            from += lasting + ms(rng.below(10_000, 30_000));
            cut
        })
        .collect()
}
