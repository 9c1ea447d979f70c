//! Calculates each shard's size over time, the day a third shard is added, and the migration to it. No simulation is
//! needed.

use judge::{Percent, percent};

/// The sharding scheme, which determines the shard that stores a record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    /// Range sharding: each shard holds a range of IDs, so adjacent IDs are stored together.
    Range,
    /// Hash sharding: a hash of the ID picks the shard, so adjacent IDs are scattered.
    Hash,
}

/// The metric that the alert watches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Watch {
    /// The mean memory usage of the shards.
    Mean,
    /// The memory usage of the fullest shard.
    Fullest,
}

impl Watch {
    /// The metric's value, in GB.
    pub(crate) fn reading(self, shards: &[Shard; 3]) -> f64 {
        match self {
            Watch::Mean => (shards[0].used + shards[1].used) / 2.0,
            Watch::Fullest => shards.iter().map(|shard| shard.used).fold(0.0, f64::max),
        }
    }
}

/// How a service is sharded, and when a third shard is added.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Choice {
    /// The sharding scheme.
    pub key: Key,
    /// The metric that the alert watches.
    pub watch: Watch,
    /// The alert threshold, as a percentage of a shard's memory. The migration starts as soon as the alert fires.
    pub at: Percent,
}

/// A service's workload, growth and hardware.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Service {
    /// Requests per second at the daily peak. The daily mean is a third of this, and each request adds a record.
    pub requests: f64,
    /// The share of requests that come from the first half of the IDs, not counting the largest customer.
    pub first_half: Percent,
    /// The largest customer's share of all requests. It has a single ID.
    pub largest_customer: Percent,
    /// Whether each request is a range query over adjacent IDs.
    pub range_queries: bool,
    /// The length of the run, in days.
    pub days: f64,
    /// Memory per shard, in GB.
    pub memory: f64,
    /// Pages read per request.
    pub pages_per_request: f64,
    /// Records per page.
    pub records_per_page: f64,
    /// The read capacity of a shard's disk (IOPS).
    pub disk_iops: f64,
    /// The share of disk time that the migration uses.
    pub migration_disk_share: Percent,
    /// The share of their records that the old shards migrate to the new one. An ID's records stay together.
    pub moved: Percent,
}

impl Default for Service {
    /// The brief's check-in service.
    fn default() -> Service {
        Service {
            requests: 100.0,
            first_half: percent(67),
            largest_customer: percent(0),
            range_queries: false,
            days: 80.0,
            memory: 66.0,
            pages_per_request: 65.0,
            records_per_page: 13.0,
            disk_iops: 100.0,
            migration_disk_share: percent(50),
            moved: percent(33),
        }
    }
}

/// Each shard's size on the first day, in GB.
const INITIAL_GB: f64 = 33.0;
/// The GB per day that a disk could migrate if it did nothing else.
const MIGRATED_GB_PER_DAY: f64 = 12.0;
/// Time steps per day.
pub(crate) const STEPS_PER_DAY: f64 = 10.0;

impl Service {
    /// The total growth in GB per day, at 300 bytes per record.
    pub fn growth(&self) -> f64 {
        self.requests / 3.0 * 86_400.0 * 300.0 / 1e9
    }

    /// The fraction of a shard's pages that don't fit in memory.
    pub fn miss_rate(&self, shard: &Shard) -> f64 {
        (1.0 - self.memory / shard.used.max(self.memory)).max(0.0)
    }
}

/// A shard's state at one time. The largest customer is tracked separately, because a migration can't split it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Shard {
    /// The pages in use, in GB. A migrated record leaves a hole in its page, which a new record can fill.
    pub used: f64,
    /// The GB of records that belong to the other customers, and to the largest one.
    pub(crate) records: [f64; 2],
    /// The fraction of all requests that it gets from the other customers, and from the largest one.
    traffic: [f64; 2],
}

impl Shard {
    /// The fraction of all requests that it gets.
    pub fn traffic_share(&self) -> f64 {
        self.traffic[0] + self.traffic[1]
    }

    /// The GB of its records, without the holes that a migration leaves.
    pub(crate) fn stored(&self) -> f64 {
        self.records.iter().sum()
    }

    fn grow(&mut self, all: f64) {
        for (records, traffic) in self.records.iter_mut().zip(self.traffic) {
            *records += all * traffic;
        }
        self.used = self.used.max(self.records[0] + self.records[1]);
    }

    /// Migrates a share of the other customers' records. A page is freed only when all its records have been migrated.
    fn migrate(&mut self, share: f64, to: &mut Shard, per_page: f64) {
        let migrated = share * self.records[0] / (self.records[0] + self.records[1]);
        self.used *= 1.0 - libm::pow(migrated, per_page);
        for (ours, theirs) in [
            (&mut self.records, &mut to.records),
            (&mut self.traffic, &mut to.traffic),
        ] {
            theirs[0] += share * ours[0];
            ours[0] *= 1.0 - share;
        }
        to.grow(0.0);
    }
}

/// The calculated growth of a service's shards under one choice.
#[derive(Clone, Debug, Default)]
pub struct Projection {
    /// The shards at each time step. The third is empty until the migration finishes.
    steps: Vec<[Shard; 3]>,
    /// The day a shard first fills up.
    pub full_at: Option<f64>,
    /// The day the alert fires and the migration starts.
    pub migration_start: Option<f64>,
    /// The day the migration finishes.
    pub migration_end: Option<f64>,
    /// The migration time, in days.
    pub migration_days: f64,
}

impl Projection {
    /// Calculates the growth over the whole run.
    pub fn of(service: &Service, choice: &Choice) -> Projection {
        let (largest, memory, moved) = (
            service.largest_customer.fraction(),
            service.memory,
            service.moved.fraction(),
        );
        let first = if choice.key == Key::Range {
            service.first_half.fraction()
        } else {
            0.5
        };
        let old = |others, largest| Shard { used: INITIAL_GB, records: [INITIAL_GB, 0.0], traffic: [others, largest] };
        let mut shards = [
            old((1.0 - largest) * first, largest),
            old((1.0 - largest) * (1.0 - first), 0.0),
            Shard::default(),
        ];
        let mut projection = Projection::default();
        for step in 0..(service.days * STEPS_PER_DAY) as u32 {
            let day = f64::from(step) / STEPS_PER_DAY;
            if projection.migration_end.is_none()
                && projection
                    .migration_start
                    .is_some_and(|begun| day >= begun + projection.migration_days)
            {
                let [a, b, new] = &mut shards;
                for old in [a, b] {
                    old.migrate(moved, new, service.records_per_page);
                }
                projection.migration_end = Some(day);
            }
            let (fullest, watched) = (Watch::Fullest.reading(&shards), choice.watch.reading(&shards));
            if projection.full_at.is_none() && fullest >= memory {
                projection.full_at = Some(day);
            }
            if projection.migration_start.is_none() && watched >= choice.at.fraction() * memory {
                let fullest_records = shards[0].records[0].max(shards[1].records[0]);
                projection.migration_start = Some(day);
                projection.migration_days =
                    moved * fullest_records / (MIGRATED_GB_PER_DAY * service.migration_disk_share.fraction());
            }
            projection.steps.push(shards);
            shards
                .iter_mut()
                .for_each(|shard| shard.grow(service.growth() / STEPS_PER_DAY));
        }
        projection
    }

    /// The shards on a day.
    pub fn at(&self, day: f64) -> &[Shard; 3] {
        &self.steps[((day * STEPS_PER_DAY) as usize).min(self.steps.len() - 1)]
    }

    /// Returns 0 before the migration, 1 during it and 2 after it.
    pub fn phase(&self, day: f64) -> usize {
        [self.migration_start, self.migration_end]
            .iter()
            .flatten()
            .filter(|from| day >= **from)
            .count()
    }

    /// The number of days that the third shard is paid for.
    pub fn third_shard_days(&self) -> f64 {
        self.migration_start
            .map_or(0.0, |begun| self.steps.len() as f64 / STEPS_PER_DAY - begun)
    }
}
