//! What goes wrong, as the engine's faults.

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

/// What can go wrong.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Wrong {
    /// The East's data centre is cut off from the cloud and the West, in this direction.
    Cut(Way),
    /// The East's databases and its orchestrator stand still, and lose nothing; its applications go on.
    Away,
    /// The East's database crashes: what it has not brought to disk is gone.
    Crash,
}

/// One thing that goes wrong.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Trouble {
    /// What.
    pub what: Wrong,
    /// From then on.
    pub from: Time,
    /// For so long; [`Time::MAX`]: for good.
    pub lasting: Time,
}

/// For how long a trouble "for good" is watched.
const WATCHED: Time = secs(170);

/// What stands in the East's data centre, and what stands elsewhere.
const EAST: [Id; 3] = [EAST_STORE, EAST_ORCHESTRATOR, EAST_APPS];
const ELSEWHERE: [Id; 4] = [WEST_STORE, CLOUD_ORCHESTRATOR, WEST_ORCHESTRATOR, WEST_APPS];

impl Trouble {
    /// When it is over; for one that never is, when nobody watches any more.
    pub fn end(&self) -> Time {
        match self.lasting {
            Time::MAX => self.from + WATCHED,
            lasting => self.from + lasting,
        }
    }

    /// The trouble as the engine's faults.
    pub(super) fn faults(&self) -> Schedule {
        let some = |ids: &[Id]| FaultTarget::Some(ids.to_vec());
        let out = (some(&EAST), FaultKind::Cut { to: some(&ELSEWHERE) });
        let back = (some(&ELSEWHERE), FaultKind::Cut { to: some(&EAST) });
        let faults = match self.what {
            Wrong::Cut(Way::Both) => vec![out, back],
            Wrong::Cut(Way::FromEast) => vec![out],
            Wrong::Cut(Way::ToEast) => vec![back],
            Wrong::Away => vec![(some(&[EAST_STORE, EAST_ORCHESTRATOR]), FaultKind::Down)],
            Wrong::Crash => vec![(FaultTarget::One(EAST_STORE), FaultKind::Crash)],
        };
        let Trouble { from, lasting, .. } = *self;
        let fault = |(who, what)| Fault { who, what, from, lasting };
        Schedule(faults.into_iter().map(fault).collect())
    }
}

/// A stream of random numbers that belongs to the generator of troubles, and to no node.
const GENERATOR: u64 = u64::MAX - 8;

/// A link that comes and goes: `cuts` cuts of 3 to 25 s, with 10 to 30 s between them.
pub fn flapping(seed: u64, cuts: u32) -> Vec<Trouble> {
    let mut luck = Stream::new(seed, GENERATOR);
    let mut from = super::BEGIN;
    (0..cuts)
        .map(|_| {
            let lasting = ms(luck.below(3_000, 25_000));
            let cut = Trouble { what: Wrong::Cut(Way::Both), from, lasting };
            from += lasting + ms(luck.below(10_000, 30_000));
            cut
        })
        .collect()
}
