//! The measurements of one or more runs.

use super::apps::RoundTrips;
use sim::Time;
use sim::properties::Properties;

/// A time interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    /// Its start.
    pub from: Time,
    /// Its end.
    pub until: Time,
}

/// The total overlap between two sorted lists of intervals, and when it first occurs.
pub fn overlap(a: &[Span], b: &[Span]) -> (Time, Option<Time>) {
    let pairs = a
        .iter()
        .flat_map(|x| b.iter().map(move |y| (x.from.max(y.from), x.until.min(y.until))));
    let common: Vec<(Time, Time)> = pairs.filter(|(from, until)| from < until).collect();
    let sum = common.iter().map(|(from, until)| *until - *from).sum();
    (sum, common.iter().map(|(from, _)| *from).min())
}

/// The number of sequential calls to the primary that a page makes.
pub const PAGE_CALLS: u64 = 20;
/// The rest of a page's latency.
pub const PAGE_WORK: Time = sim::ms(50);

/// The number of failed writes that one stranded write counts as in the damage score.
const STRANDED_WEIGHT: f64 = 5.0;

/// The results of one or more runs.
#[derive(Clone, Debug, Default)]
pub struct Outcome {
    /// The number of runs.
    pub runs: u64,
    /// Writes sent.
    pub offered: u64,
    /// Writes accepted before the timeout.
    pub accepted: u64,
    /// Total write downtime in seconds, weighted by the share of writes that failed.
    pub downtime_s: f64,
    /// Writes that were acknowledged but are missing from the surviving history.
    pub stranded: u64,
    /// Writes acknowledged and lost in a crash.
    pub lost: u64,
    /// Changes of the primary.
    pub promotions: u64,
    /// Freezes of a primary.
    pub freezes: u64,
    /// Promotions requested without a majority.
    pub promotions_without_majority: u64,
    /// Promotions requested for a site without a database.
    pub promotions_without_database: u64,
    /// The longest time, in any run, for which both coasts accepted writes.
    pub longest_overlap: Time,
    /// The safety, liveness and coverage properties.
    pub properties: Properties,
    /// Total hours of repair.
    pub repair_h: f64,
    /// Round trips to the primary from the East and from the West, before the fault and at the end of the run.
    pub round_trips: [[RoundTrips; 2]; 2],
    /// Share of the writes that come from the East.
    pub east_share: f64,
}

// `east_share` is the same in all pooled runs, so taking the largest value preserves it.
sim::merge!(Outcome {
    runs, offered, accepted, downtime_s, stranded, lost, promotions, freezes, promotions_without_majority,
    promotions_without_database, properties, repair_h, round_trips;
    largest longest_overlap, east_share
});

impl Outcome {
    fn per_run(&self, sum: f64) -> f64 {
        if self.runs == 0 { 0.0 } else { sum / self.runs as f64 }
    }

    /// Write downtime per run.
    pub fn downtime(&self) -> Time {
        Time::from_ms_f64(self.per_run(self.downtime_s) * 1_000.0)
    }

    /// Stranded writes per run.
    pub fn stranded_per_run(&self) -> f64 {
        self.per_run(self.stranded as f64)
    }

    /// Promotions per run.
    pub fn promotions_per_run(&self) -> f64 {
        self.per_run(self.promotions as f64)
    }

    /// Freezes of a primary per run.
    pub fn freezes_per_run(&self) -> f64 {
        self.per_run(self.freezes as f64)
    }

    /// Hours of repair per run.
    pub fn repair(&self) -> f64 {
        self.per_run(self.repair_h)
    }

    /// The damage score per run: 1 for each failed write, and 5 for each stranded write.
    pub fn damage(&self) -> f64 {
        self.per_run((self.offered - self.accepted) as f64 + STRANDED_WEIGHT * self.stranded as f64)
    }

    fn page_of(&self, coast: usize, at_end: bool) -> Option<Time> {
        let RoundTrips { count, total } = self.round_trips[coast][usize::from(at_end)];
        (count > 0).then(|| PAGE_WORK + total / count * PAGE_CALLS)
    }

    /// Page latency in the East, at the end of the run or else before the fault. `None` if no primary responded.
    pub fn page_east(&self, at_end: bool) -> Option<Time> {
        self.page_of(0, at_end)
    }

    /// Like [`Outcome::page_east`], for the West.
    pub fn page_west(&self, at_end: bool) -> Option<Time> {
        self.page_of(1, at_end)
    }

    /// Page latency weighted by each coast's share of writes. `None` if a coast with users got no response.
    pub fn page(&self, at_end: bool) -> Option<Time> {
        let part = |coast, share: f64| {
            if share > 0.0 {
                self.page_of(coast, at_end).map(|page| page.scale(share))
            } else {
                Some(Time::ZERO)
            }
        };
        Some(part(0, self.east_share)? + part(1, 1.0 - self.east_share)?)
    }
}

/// `always`: the coasts never accept writes at the same time.
pub const SINGLE_WRITER: &str = "only one coast accepts writes at a time";
/// `eventually`: writes are accepted.
pub const WRITES_RESUME: &str = "writes are accepted again";
/// `sometimes`: there is a promotion.
pub const PROMOTED: &str = "a coast is promoted";
