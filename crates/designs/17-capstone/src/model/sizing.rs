//! Calculates each proposal's machine counts, monthly bill and utilisation, without simulating it.
//!
//! Proposal A runs in three zones of one region, and each partition of its store has a replica in every zone. Proposal
//! B runs in two regions. Each region has a log and a view of all parcels, whose partitions have a replica in each of
//! two zones.

use crate::model::prices;
use design_kit::units::{Bytes, Dollars, bytes, kb};
use judge::{Percent, percent};
use sim::{Time, ms, secs};

/// The faults, in the order in which the lab lists them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(clippy::manual_non_exhaustive)]
pub enum Fault {
    /// No fault.
    Nothing,
    /// A zone outage. In B, the zone is in the first region.
    Zone,
    /// A region outage. In A, this is the only region.
    Region,
    /// The regions cannot reach each other, but readers and depots can reach both.
    NetworkPartition,
    /// The caches in one region restart with no entries.
    ColdCaches,
    /// The identity service, which both proposals use, is down.
    Login,
}

/// The two proposals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Proposal {
    /// Proposal A: one region, three zones, one store.
    Zones,
    /// Proposal B: two regions, each with a log and a view.
    Regions,
}

impl Proposal {
    /// A and B.
    pub const BOTH: [Proposal; 2] = [Proposal::Zones, Proposal::Regions];

    /// The number of regions that it runs in.
    pub fn regions(self) -> usize {
        match self {
            Proposal::Zones => 1,
            Proposal::Regions => 2,
        }
    }

    /// A partition's replicas in one region, each in a different zone.
    pub fn copies(self) -> usize {
        match self {
            Proposal::Zones => 3,
            Proposal::Regions => 2,
        }
    }

    /// A partition's machines across all regions.
    pub fn machines(self) -> usize {
        self.copies() * self.regions()
    }

    /// The outage that it is designed to survive.
    pub fn bought_for(self) -> Fault {
        match self {
            Proposal::Zones => Fault::Zone,
            Proposal::Regions => Fault::Region,
        }
    }

    /// The letter that readers know it by.
    pub fn letter(self) -> &'static str {
        match self {
            Proposal::Zones => "A",
            Proposal::Regions => "B",
        }
    }
}

/// A proposal and its sizing. Everything else follows from the load.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Choice {
    /// Which proposal to build.
    pub proposal: Proposal,
    /// The number of partitions in the store (A) or the view (B). Each needs three machines in A and four in B.
    pub partitions: u32,
    /// Cache replicas per entry: 1 or 2. Two replicas are in different zones (A) or different regions (B).
    pub cache_copies: u32,
}

/// Both designs as proposed.
pub fn as_proposed() -> [Choice; 2] {
    Proposal::BOTH.map(|proposal| Choice { proposal, partitions: 70, cache_copies: 1 })
}

/// Everything that the learner doesn't choose: the workload, the components' speeds and the cost of failures.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct World {
    /// Scans per second at peak.
    pub scans: f64,
    /// Reads per second at peak.
    pub reads: f64,
    /// The ratio of the peak load to the monthly mean.
    pub peak_to_mean: f64,
    /// The hit rate of a warm cache.
    pub hit_rate: Percent,
    /// The number of parcels that are read repeatedly.
    pub hot_parcels: f64,
    /// The stored size of a scan, rounded up.
    pub record_size: Bytes,
    /// The size of a response.
    pub response_size: Bytes,
    /// The size of a cache entry.
    pub entry_size: Bytes,
    /// Days of history.
    pub history_days: f64,
    /// The mean duration of an operation. Durations are uniform between 30% and 170% of this.
    pub operation_time: Time,
    /// The scans per second that a region's view can apply, across all partitions.
    pub apply_rate: f64,
    /// How often a log is read and shipped to the other region.
    pub poll_interval: Time,
    /// The one-way latency between the regions.
    pub link_latency: Time,
    /// The time from a region's failure until its readers and depots use the other region.
    pub failover_time: Time,
    /// The time from a zone's failure until its leaders have been replaced.
    pub election_time: Time,
    /// Share of reads that need the identity service.
    pub login_share: Percent,
    /// A region's downtime, in hours per year.
    pub region_downtime_hours: f64,
    /// The cost of an hour in which no depot can scan.
    pub downtime_cost_per_hour: Dollars,
}

/// The number of operations that a store or view machine runs concurrently.
pub const WORKERS: usize = 4;
/// The disk space of a store or view machine.
pub const DISK: Bytes = Bytes(500e9);
/// A machine's network bandwidth, in bits/s.
pub const BANDWIDTH: f64 = 1e9;
/// The utilisation limit.
pub const UTILISATION_LIMIT: f64 = 0.6;
/// The capacity of a frontend, in requests/s.
pub const FRONTEND_CAPACITY: f64 = 5_000.0;
/// Usable memory of a cache machine.
pub const CACHE_MEMORY: Bytes = Bytes(12e9);
/// The capacity of a cache machine, in requests/s.
pub const CACHE_CAPACITY: f64 = 25_000.0;
/// B's log machines, across both regions.
pub const LOG_MACHINES: f64 = 6.0;
/// The fraction of a disk that may be filled.
pub const MAX_DISK_USAGE: f64 = 0.6;
/// The days of history in B's views. Older scans are in the object store.
pub const VIEW_DAYS: f64 = 5.0;

impl Default for World {
    /// The brief's values.
    fn default() -> World {
        World {
            scans: 6_000.0,
            reads: 300_000.0,
            peak_to_mean: 2.6,
            hit_rate: percent(90),
            hot_parcels: 40e6,
            record_size: bytes(500),
            response_size: kb(2),
            entry_size: kb(8),
            history_days: 30.0,
            operation_time: ms(8),
            apply_rate: 8_000.0,
            poll_interval: secs(1),
            link_latency: ms(70),
            failover_time: secs(30),
            election_time: secs(10),
            login_share: percent(20),
            region_downtime_hours: 4.0,
            downtime_cost_per_hour: Dollars(100_000.0),
        }
    }
}

impl World {
    /// Cache misses per second at peak, with warm caches.
    pub fn misses(&self) -> f64 {
        models::caches::misses(self.reads, self.hit_rate.fraction())
    }

    /// The total size of a month's responses, in GB.
    pub fn monthly_response_gb(&self) -> f64 {
        self.reads / self.peak_to_mean * prices::HOURS_PER_MONTH * 3_600.0 * self.response_size.as_gb()
    }

    /// The size of one replica of this many days of scans.
    pub fn history(&self, days: f64) -> Bytes {
        self.scans / self.peak_to_mean * 86_400.0 * days * self.record_size
    }

    /// The peak load during a fault, as a fraction of capacity in the busiest region. Above 1, the machines are
    /// overloaded. It includes the misses on lost cache entries, which a second cache replica prevents.
    pub fn utilisation(&self, c: &Choice, fault: Fault) -> f64 {
        // A partition's surviving machines in the region, and the region's share of the reads.
        let (machines, share) = match (c.proposal, fault) {
            (Proposal::Zones, Fault::Zone) => (2.0, 1.0),
            (Proposal::Zones, Fault::Region) => return f64::INFINITY,
            (Proposal::Zones, _) => (3.0, 1.0),
            (Proposal::Regions, Fault::Zone) => (1.0, 0.5),
            (Proposal::Regions, Fault::Region) => (2.0, 1.0),
            (Proposal::Regions, _) => (2.0, 0.5),
        };
        let cold = match (c.proposal, fault) {
            _ if c.cache_copies >= 2 => 0.0,
            (Proposal::Zones, Fault::Zone) => 1.0 / 3.0,
            (_, Fault::Zone | Fault::Region) => 0.5,
            _ => 0.0,
        };
        let misses = self.misses() + self.reads * self.hit_rate.fraction() * cold;
        // Every surviving replica writes every scan.
        let demand = (misses * share + self.scans * machines) / f64::from(c.partitions);
        let per_machine = WORKERS as f64 * 1_000.0 / self.operation_time.as_ms().max(1e-6);
        demand / (machines * per_machine)
    }

    /// The fewest partitions that meet the utilisation limit during the outage that the proposal is designed to
    /// survive, not rounded.
    pub fn min_partitions(&self, proposal: Proposal, cache_copies: u32) -> f64 {
        self.utilisation(&Choice { proposal, partitions: 1, cache_copies }, proposal.bought_for()) / UTILISATION_LIMIT
    }

    /// The number of frontends. Two of A's zones, or one of B's regions, must be able to handle the whole load.
    pub fn frontends(&self, proposal: Proposal) -> f64 {
        let needed = libm::ceil(self.reads / (FRONTEND_CAPACITY * UTILISATION_LIMIT) - 1e-9);
        match proposal {
            Proposal::Zones => libm::ceil(needed / 2.0) * 3.0,
            Proposal::Regions => needed * 2.0,
        }
    }

    /// The number of cache machines needed for memory or for throughput, whichever is larger.
    pub fn caches(&self, c: &Choice) -> f64 {
        let bytes = self.hot_parcels * f64::from(c.cache_copies) * self.entry_size / CACHE_MEMORY;
        let requests = self.reads / (CACHE_CAPACITY * UTILISATION_LIMIT);
        libm::ceil(bytes.max(requests) - 1e-9)
    }

    /// Machines of the store (A) or of both views (B).
    pub fn machines(&self, c: &Choice) -> f64 {
        f64::from(c.partitions) * c.proposal.machines() as f64
    }

    /// The monthly bill's items, each with its key, label and amount. Components that a proposal lacks cost nothing.
    pub fn bill(&self, c: &Choice) -> [(&'static str, &'static str, Dollars); 10] {
        let answers = self.monthly_response_gb();
        // One replica of a month's scans.
        let scans = self.scans / self.peak_to_mean * prices::HOURS_PER_MONTH * 3_600.0 * self.record_size.as_gb();
        let history = self.history(self.history_days);
        let (logs, on_disk, objects, between_zones, between_regions) = match c.proposal {
            // Three replicas of the whole history, plus a backup. Each scan goes to two followers in other zones, and a
            // read stays within one zone a third of the time.
            Proposal::Zones => (0.0, history * 3.0, history, scans * 2.0 + answers * 2.0 / 3.0, 0.0),
            // Each region has two replicas of recent scans, and the whole history in its object store. Each scan goes
            // to two log followers and to the second view replica in each region. With two zones, half of the responses
            // cross zones.
            Proposal::Regions => {
                let on_disk = self.history(VIEW_DAYS) * 4.0;
                (
                    LOG_MACHINES,
                    on_disk,
                    history * 2.0,
                    scans * 2.0 + scans * 2.0 + answers / 2.0,
                    scans,
                )
            }
        };
        let fronts = self.frontends(c.proposal);
        let rental = |price: Dollars, count: f64| price * prices::HOURS_PER_MONTH * count;
        // Cross-zone traffic is charged at both ends.
        let crossed = prices::CROSS_ZONE_PER_END * (between_zones * 2.0);
        [
            ("fronts", "frontends", rental(prices::VM, fronts)),
            ("store", "store or views", rental(prices::VM, self.machines(c))),
            ("log", "logs", rental(prices::VM, logs)),
            ("caches", "caches", rental(prices::MEMORY_VM, self.caches(c))),
            ("disks", "disks", prices::SSD * (on_disk.as_gb() / MAX_DISK_USAGE)),
            ("objects", "backup and history", prices::OBJECTS * objects.as_gb()),
            ("out", "egress", prices::egress(answers)),
            ("between_zones", "cross-zone traffic", crossed),
            (
                "between_regions",
                "cross-region traffic",
                prices::CROSS_REGION * between_regions,
            ),
            ("addresses", "IP addresses", rental(prices::ADDRESS, fronts)),
        ]
    }

    /// The total monthly bill.
    pub fn monthly_bill(&self, c: &Choice) -> Dollars {
        self.bill(c)
            .into_iter()
            .fold(Dollars(0.0), |sum, (.., amount)| sum + amount)
    }

    /// The annual bill, plus the cost of region outages if they stop the depots from scanning.
    pub fn annual_cost(&self, c: &Choice) -> Dollars {
        let downtime_cost = match c.proposal {
            Proposal::Zones => self.downtime_cost_per_hour * self.region_downtime_hours,
            Proposal::Regions => Dollars(0.0),
        };
        self.monthly_bill(c) * 12.0 + downtime_cost
    }

    /// The smallest sizing with two cache replicas that meets the utilisation limit.
    pub fn smallest_sizing(&self, proposal: Proposal) -> Choice {
        let partitions = libm::ceil(self.min_partitions(proposal, 2) - 1e-9).clamp(1.0, 1e6) as u32;
        Choice { proposal, partitions, cache_copies: 2 }
    }

    /// The store or view machines required for throughput, for storage and for bandwidth.
    pub fn machines_by_resource(&self, c: &Choice) -> [f64; 3] {
        let copies = c.proposal.machines() as f64;
        let days = match c.proposal {
            Proposal::Zones => self.history_days,
            Proposal::Regions => VIEW_DAYS,
        };
        let operations = self.min_partitions(c.proposal, 2) * copies;
        let bytes = self.history(days) * copies / (DISK * MAX_DISK_USAGE);
        let bits = (self.misses() * self.entry_size.0 + self.scans * copies * self.record_size.0) * 8.0;
        // With no machines, there is no bottleneck.
        [operations, bytes, bits / (BANDWIDTH * UTILISATION_LIMIT)].map(|n| n.min(self.machines(c) * 1e3))
    }
}
