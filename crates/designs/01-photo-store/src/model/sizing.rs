//! Calculates a configuration's price and the disks that each resource requires, without simulating it.
//!
//! Reading a file takes a directory lookup, an inode lookup and a data read. The two lookups come from memory if that
//! file's metadata is cached. Reading a needle takes one disk operation if its index entry is in memory, and two if it
//! is not.

use design_kit::units::{Bytes, Dollars, bytes, dollars, gb, kb, tb};
use judge::{Percent, percent};
use models::storage;
use sim::{Time, ms};

/// How images are stored on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layout {
    /// One file per image, on storage appliances that include their software.
    Files,
    /// One needle per image in 100 GB volumes, on commodity machines running custom software.
    Needles,
}

impl Layout {
    /// The average size of one photo's metadata in memory: a file's inode, or a needle's index entry. Both are
    /// published figures (Beaver et al., 2010, section 3.6.2).
    pub fn index_of_a_photo(self) -> Bytes {
        match self {
            Layout::Files => bytes(536),
            Layout::Needles => bytes(10),
        }
    }

    /// The price of a machine without its memory. The 28% saving with needles for the same usable space is a published
    /// figure, and the dollar amounts come from the brief.
    pub fn machine(self) -> Dollars {
        match self {
            Layout::Files => dollars(10_000),
            Layout::Needles => dollars(7_200),
        }
    }
}

/// The brief's cost of writing and maintaining custom software, for a whole site.
pub const SOFTWARE_COST: Dollars = Dollars(300_000.0);
/// Disks per machine.
pub const DISKS: u32 = 12;
/// The maximum disk utilisation to plan for.
pub const MAX_UTILISATION: f64 = 0.7;
/// The photo site's p99 latency SLO in the bad hour.
pub const P99_SLO: Time = ms(130);

/// The configuration of one pod.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Choice {
    /// How images are stored on disk.
    pub layout: Layout,
    /// The number of machines in the pod.
    pub machines: u32,
    /// The number of replicas of each image, each on a different machine.
    pub copies: u32,
    /// The memory for metadata on each machine.
    pub memory: Bytes,
}

/// A pod's workload, hardware and prices.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct World {
    /// The number of images, not counting replicas.
    pub images: f64,
    /// The size of an image.
    pub image: Bytes,
    /// Requests per second at the edge cache, at the daily peak.
    pub requests: f64,
    /// The hit rate of the edge cache.
    pub hit_rate: Percent,
    /// The drop in the hit rate during the bad hour, in percentage points.
    pub hit_rate_drop: Percent,
    /// The number of pods that share the cost of the custom software.
    pub pods: f64,
    /// Price of a gigabyte of memory.
    pub memory_price: Dollars,
    /// Usable space of a machine.
    pub space: Bytes,
    /// The bounds of a disk operation's duration, which is uniformly distributed.
    pub operation_time: (Time, Time),
    /// The read skew, which is 0 for uniform reads. The most popular fraction `f` of photos gets `f^(1 − skew)` of the
    /// reads.
    pub skew: f64,
    /// The lookups needed to find a file when none of its metadata is in memory.
    pub file_lookups: u32,
}

impl Default for World {
    /// The brief's pod.
    fn default() -> World {
        World {
            images: 450e6,
            image: kb(80),
            requests: 21_000.0,
            hit_rate: percent(90),
            hit_rate_drop: percent(10),
            pods: 50.0,
            memory_price: dollars(40),
            space: tb(36),
            operation_time: (ms(3), ms(17)),
            skew: 0.0,
            file_lookups: 2,
        }
    }
}

/// A resource that can be the bottleneck.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resource {
    /// Disk space.
    Space,
    /// Disk operations per second (IOPS).
    Operations,
    /// Memory for the index.
    Memory,
}

/// The number of disks required for each resource, not rounded.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Needs {
    /// Disks required to store all the replicas.
    pub space: f64,
    /// Disks required to serve the reads (IOPS).
    pub operations: f64,
    /// Disks required to keep the index of all the replicas in memory.
    pub memory: f64,
}

impl World {
    /// The reads per second that reach the store at a hit rate.
    pub fn reads(&self, hits: Percent) -> f64 {
        models::caches::misses(self.requests, hits.fraction())
    }

    /// Hit rate in the bad hour.
    pub fn bad_hour_hit_rate(&self) -> Percent {
        Percent((self.hit_rate - self.hit_rate_drop).0.max(0.0))
    }

    /// The IOPS of one disk at 100% utilisation.
    pub fn disk_iops(&self) -> f64 {
        2_000.0 / (self.operation_time.0 + self.operation_time.1).as_ms()
    }

    /// The size of the metadata on each machine.
    pub fn index(&self, c: &Choice) -> Bytes {
        let copies = f64::from(c.copies.min(c.machines));
        self.images * copies / f64::from(c.machines) * c.layout.index_of_a_photo()
    }

    /// The fraction of reads whose metadata is in memory.
    pub fn in_memory(&self, c: &Choice) -> f64 {
        let held = (c.memory / self.index(c)).clamp(0.0, 1.0);
        libm::pow(held, 1.0 - self.skew)
    }

    /// The lookups needed to find a photo when none of its metadata is in memory.
    pub fn lookups(&self, layout: Layout) -> u32 {
        match layout {
            Layout::Files => self.file_lookups,
            Layout::Needles => 1,
        }
    }

    /// The mean number of disk operations per read.
    pub fn operations_per_read(&self, c: &Choice) -> f64 {
        1.0 + f64::from(self.lookups(c.layout)) * (1.0 - self.in_memory(c))
    }

    /// The read load as a fraction of disk capacity, with `lost` machines down. Above 1, the disks are overloaded.
    pub fn read_load(&self, c: &Choice, hits: Percent, lost: u32) -> f64 {
        let disks = c.machines.saturating_sub(lost).saturating_mul(DISKS);
        if disks == 0 {
            return f64::INFINITY;
        }
        self.reads(hits) * self.operations_per_read(c) / (f64::from(disks) * self.disk_iops())
    }

    /// The price of a choice, including its share of the software.
    pub fn price(&self, c: &Choice) -> Dollars {
        let machine = c.layout.machine() + self.memory_price * c.memory.as_gb();
        let software = match c.layout {
            Layout::Files => dollars(0),
            Layout::Needles => SOFTWARE_COST / self.pods,
        };
        machine * f64::from(c.machines) + software
    }

    /// The fraction of the requested replicas that can be stored.
    pub fn replica_share_stored(&self, c: &Choice) -> f64 {
        self.stored_share(c) * f64::from(c.machines.min(c.copies)) / f64::from(c.copies.max(1))
    }

    /// The fraction of photos that fit, with at most one replica of each per machine.
    pub fn stored_share(&self, c: &Choice) -> f64 {
        let wanted = self.images * f64::from(c.copies.min(c.machines).max(1)) * self.image;
        (f64::from(c.machines) * self.space / wanted).min(1.0)
    }

    /// The fraction of photos that still have a replica after `dead` machines are lost permanently. Replicas are placed
    /// uniformly at random.
    pub fn surviving_share(&self, c: &Choice, dead: u32) -> f64 {
        let (copies, dead) = (c.copies.min(c.machines), dead.min(c.machines));
        let all_dead = (0..copies).fold(1.0, |p, i| {
            p * f64::from(dead.saturating_sub(i)) / f64::from(c.machines.saturating_sub(i).max(1))
        });
        self.replica_share_stored(c) * (1.0 - all_dead)
    }

    /// The disks that each resource requires in the bad hour, within the planned utilisation.
    pub fn disks(&self, c: &Choice) -> Needs {
        let (copies, per_machine) = (f64::from(c.copies), f64::from(DISKS));
        let (reads, operations) = (self.reads(self.bad_hour_hit_rate()), self.disk_iops());
        let (space, memory) = (self.space.0 / per_machine, c.memory.0 / per_machine);
        let disk = |need: Result<f64, String>| need.unwrap_or(f64::INFINITY);
        Needs {
            space: disk(storage::disks_for_space(self.images, self.image.0, copies, space)),
            operations: disk(storage::disks_for_operations(
                reads,
                self.operations_per_read(c),
                operations,
                MAX_UTILISATION,
            )),
            memory: disk(storage::disks_for_memory(
                self.images,
                copies,
                c.layout.index_of_a_photo().0,
                memory,
            )),
        }
    }

    /// For each memory size, the choice with the fewest machines and its price. The cheapest comes first.
    pub fn candidates(&self, layout: Layout, copies: u32, lost: u32) -> Vec<(Dollars, Choice)> {
        const MEMORIES: [f64; 14] = [
            1.0, 2.0, 4.0, 8.0, 16.0, 24.0, 32.0, 48.0, 64.0, 96.0, 128.0, 160.0, 192.0, 256.0,
        ];
        let mut offers: Vec<(Dollars, Choice)> = MEMORIES
            .into_iter()
            .filter_map(|memory| {
                let choice = Choice { layout, machines: 0, copies, memory: gb(memory) };
                let choice = Choice { machines: self.min_machines(&choice, lost)?, ..choice };
                Some((self.price(&choice), choice))
            })
            .collect();
        offers.sort_by(|a, b| a.0.0.total_cmp(&b.0.0));
        offers
    }

    /// The fewest machines that can store every replica and stay within the planned utilisation in the bad hour, with
    /// `lost` machines down.
    pub fn min_machines(&self, c: &Choice, lost: u32) -> Option<u32> {
        (c.copies.max(1)..=2_000).find(|machines| {
            let c = Choice { machines: *machines, ..*c };
            self.replica_share_stored(&c) >= 1.0
                && self.read_load(&c, self.bad_hour_hit_rate(), lost) <= MAX_UTILISATION + 1e-9
        })
    }
}

/// The brief's two designs, which have the same machine count and memory.
pub fn designs_in_brief() -> [Choice; 2] {
    [Layout::Files, Layout::Needles].map(|layout| Choice { layout, machines: 6, copies: 3, memory: gb(48) })
}

/// A pod of the archive, whose photos are over a year old, rarely read and seldom cached.
pub fn archive() -> World {
    World { images: 3.5e9, requests: 500.0, hit_rate: percent(40), ..World::default() }
}

/// The club's album, which is a single pod.
pub fn album() -> World {
    World { images: 20e6, requests: 1_500.0, pods: 1.0, ..World::default() }
}
