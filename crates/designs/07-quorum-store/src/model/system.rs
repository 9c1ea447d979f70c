//! The simulated store: replicas in three zones, the coordinators that read and write them, and faults.
//!
//! Each coordinator is two nodes, a writer and a reader, so that each of the four kinds of message (write,
//! acknowledgement, request, reply) can have its own delay distribution, as in Bailis et al., *Probabilistically
//! Bounded Staleness*, 2012. Every operation goes to all replicas, and the settings say how many responses it waits
//! for.

pub(crate) mod baskets;
mod faults;
pub(crate) mod journal;
mod measure;
mod reader;
mod replica;
mod run;
mod writer;

use crate::model::policy::{Policy, Version};
use reader::Reader;
use replica::Replica;
use sim::{Dist, Id, Time, ms, secs};
use writer::Writer;

pub use baskets::Baskets;
pub use faults::{StoreFault, StoreFaultKind};
pub use measure::{Merged, Paired};
pub use run::StoreRun;

/// The number of zones. Replicas are spread evenly over them, and each has a coordinator.
pub const ZONES: u32 = 3;

/// How long a coordinator waits for a quorum before it reports a failure to the client.
pub const TIMEOUT: Time = ms(500);
/// How often hints are sent again.
pub const HINT_INTERVAL: Time = secs(5);

/// How replicas that missed a write are repaired.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Repair {
    /// No repair.
    Never,
    /// Background read repair: after responding, a read waits for the remaining replies and sends the replicas what
    /// they are missing.
    AfterReads,
    /// Hinted handoff: the coordinator keeps a write for the replicas that did not acknowledge it, and resends it every
    /// 5 s.
    Hints,
}

/// A store's configuration: N, R, W and the repair method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Settings {
    /// N: the number of replicas of each key, spread over three zones.
    pub copies: u32,
    /// R: the number of replies that a read waits for.
    pub read: u32,
    /// W: the number of acknowledgements that a write waits for.
    pub write: u32,
    /// How replicas that missed a write are repaired.
    pub repair: Repair,
}

impl Settings {
    /// A configuration with no repair.
    pub(crate) const fn of(copies: u32, read: u32, write: u32) -> Settings {
        Settings { copies, read, write, repair: Repair::Never }
    }

    /// Whether R + W > N, so that every read quorum overlaps every write quorum.
    pub(crate) fn overlap(&self) -> bool {
        self.read + self.write > self.copies
    }

    /// Clamps N, R and W to the range that the simulator supports.
    pub fn possible(self) -> Settings {
        let copies = self.copies.clamp(1, 16);
        Settings { copies, read: self.read.clamp(1, copies), write: self.write.clamp(1, copies), ..self }
    }
}

/// The one-way delays of the four kinds of message.
#[derive(Clone, Debug, PartialEq)]
pub struct Delays {
    /// A write to a replica, including the time to store it.
    pub write: Dist,
    /// A replica's acknowledgement.
    pub ack: Dist,
    /// A read request to a replica.
    pub read: Dist,
    /// A replica's reply with the value.
    pub reply: Dist,
    /// The extra delay of any message between zones.
    pub cross_zone: Time,
}

/// Multiplies every delay in a fitted distribution by `factor`.
pub(crate) fn scaled(dist: &Dist, factor: f64) -> Dist {
    match dist {
        Dist::Mixture { share, first, second } => {
            let [first, second] = [first, second].map(|part| Box::new(scaled(part, factor)));
            Dist::Mixture { share: *share, first, second }
        }
        Dist::Pareto { least, alpha } => Dist::Pareto { least: least.scale(factor), alpha: *alpha },
        Dist::Exponential { mean } => Dist::Exponential { mean: mean.scale(factor) },
        other => other.clone(),
    }
}

/// The form of the published fits: with probability `share`, a Pareto distribution with a minimum of `least` ms, and
/// otherwise an exponential one with `rate` per ms.
fn fit(share: f64, least: f64, alpha: f64, rate: f64) -> Dist {
    let first = Box::new(Dist::Pareto { least: Time::from_ms_f64(least), alpha });
    Dist::Mixture { share, first, second: Box::new(Dist::Exponential { mean: Time::from_ms_f64(1.0 / rate) }) }
}

impl Delays {
    /// The same distribution for every message, with no extra delay between zones.
    pub(crate) fn identical(all: Dist) -> Delays {
        Delays {
            write: all.clone(),
            ack: all.clone(),
            read: all.clone(),
            reply: all,
            cross_zone: Time::ZERO,
        }
    }

    /// LinkedIn's store on SSDs, where all messages have the same delays (Bailis et al. 2012, table 3, LNKD-SSD).
    pub fn solid_state() -> Delays {
        Delays::identical(fit(0.9122, 0.235, 10.0, 1.66))
    }

    /// LinkedIn's store with spinning disks: a write takes longer than the rest (table 3, LNKD-DISK).
    pub fn disk() -> Delays {
        Delays { write: fit(0.38, 1.05, 1.51, 0.183), ..Delays::solid_state() }
    }

    /// Yammer's store (table 3, YMMR, with the paper's α of 3.35 for writes; the authors' simulator has 3.5).
    pub fn yammer() -> Delays {
        Delays { write: fit(0.939, 3.0, 3.35, 0.0028), ..Delays::identical(fit(0.982, 1.5, 3.8, 0.0217)) }
    }

    /// Spinning disks, plus 75 ms for each message between zones (section 5.5, WAN).
    pub fn wide_area() -> Delays {
        Delays { cross_zone: ms(75), ..Delays::disk() }
    }
}

/// When the read of a pair begins.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum When {
    /// This long after its write succeeds.
    After(Time),
    /// At a random time in this interval.
    Between(Time, Time),
}

/// A workload in which each key is written once and then read once.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pairs {
    /// The number of write–read pairs.
    pub pairs: u32,
    /// When the first write may begin.
    pub from: Time,
    /// The mean time between writes across all coordinators. Arrivals are Poisson.
    pub interval: Time,
    /// When the read begins.
    pub read: When,
    /// Whether a key is read even if its write failed.
    pub read_failed: bool,
}

impl Default for Pairs {
    /// The brief's workload: 1,000 writes/s, each read immediately.
    fn default() -> Self {
        let read = When::After(Time::ZERO);
        Pairs { pairs: 20_000, from: Time::ZERO, interval: ms(1), read, read_failed: false }
    }
}

/// The workload.
#[derive(Clone, Debug, PartialEq)]
pub enum Work {
    /// Pairs of a write and a read.
    Pairs(Pairs),
    /// Bots and customers that update the same baskets.
    Baskets(Baskets),
}

/// Everything that defines a run, except the policy and the seed.
#[derive(Clone, Debug, PartialEq)]
pub struct Setup {
    /// N, R, W and repair.
    pub settings: Settings,
    /// How long messages take.
    pub delays: Delays,
    /// The workload.
    pub work: Work,
    /// The faults.
    pub faults: Vec<StoreFault>,
    /// The write timeout.
    pub write_timeout: Time,
    /// How far the second and third coordinators' clocks are ahead of the first one's.
    pub clock_ahead: Time,
}

impl Default for Setup {
    fn default() -> Self {
        Setup {
            settings: Settings::of(3, 2, 2),
            delays: Delays::disk(),
            work: Work::Pairs(Pairs::default()),
            faults: Vec::new(),
            write_timeout: TIMEOUT,
            clock_ahead: Time::ZERO,
        }
    }
}

impl Setup {
    /// A time by which every operation has started and has had time to finish.
    fn end(&self) -> Time {
        let work = match &self.work {
            Work::Pairs(p) => {
                let written = p.from + p.interval * u64::from(p.pairs) * 11 / 10;
                match p.read {
                    When::After(gap) => written + gap,
                    When::Between(_, to) => written.max(to),
                }
            }
            Work::Baskets(b) => b.until,
        };
        work + secs(10)
    }

    /// The node that handles a coordinator's writes.
    fn writer(&self, coordinator: u32) -> Id {
        self.settings.copies + 2 * coordinator
    }

    /// The node that handles a coordinator's reads.
    fn reader(&self, coordinator: u32) -> Id {
        self.settings.copies + 2 * coordinator + 1
    }
}

/// The zone of a replica.
pub fn zone(replica: u32) -> u32 {
    replica % ZONES
}

/// The messages between nodes. Internal to the simulation.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub enum Msg {
    /// Stores a version. `op` identifies the write to acknowledge, and is `None` for a read repair.
    Put {
        op: Option<u32>,
        key: u32,
        version: Version,
    },
    /// Acknowledges a write.
    Stored { op: u32 },
    /// Requests a key's versions.
    Get { op: u32, key: u32 },
    /// Replies with a key's versions.
    Versions { op: u32, versions: Vec<Version> },
    /// Tells a reader to read a key at time `at`. `written` is whether the write succeeded.
    StartRead { key: u32, at: Time, written: bool },
    /// Tells a writer to repair the replicas in the bit mask `lacking`.
    Repair { key: u32, version: Version, lacking: u32 },
    /// Tells a writer to update the merged version of a basket and write it back.
    Change { key: u32, version: Version },
    /// Tells a reader that an update has succeeded or failed.
    Changed { key: u32 },
}

sim::nodes! {
    /// A node of the store.
    pub enum Part: Msg { Replica, Writer, Reader }
}

/// Creates each coordinator's policy.
pub type PolicyOf<'a> = &'a dyn Fn() -> Box<dyn Policy>;
