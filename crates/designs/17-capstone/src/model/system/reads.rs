//! The read path. Cache hits are counted in bulk, and each miss goes to a machine.

use super::{COUNT, Fault, Job, Partition, tag};
use sim::{Cx, Time};

impl Partition {
    /// Each region's share of the readers.
    fn share(&self) -> f64 {
        1.0 / self.regions.len() as f64
    }

    /// Reads per second for this partition.
    fn read_rate(&self) -> f64 {
        self.scenario.world.reads * self.scenario.load / f64::from(self.scenario.choice.partitions.max(1))
    }

    /// The fraction of all reads that miss the caches at a given time.
    fn miss_rate(&self, at: Time) -> f64 {
        let homes = 0..self.regions.len();
        homes
            .filter_map(|home| {
                Some(self.share() * (1.0 - self.caches[self.serving_region(home, at)?][home].hit_rate()))
            })
            .sum()
    }

    pub(super) fn next_read(&mut self, cx: &mut Cx<()>) {
        let rate = self.read_rate() * self.miss_rate(cx.now()).max(0.001);
        let gap = self.reads.exponential(Time::from_ms_f64(1e3 / rate.max(1e-3)));
        self.set_timer(gap, tag::READ, cx);
    }

    /// Counts the cache hits and the reads that failed without reaching a machine, since the last count.
    pub(super) fn count(&mut self, cx: &mut Cx<()>) {
        let now = cx.now();
        self.apply_fault(now);
        let reads = self.read_rate() * COUNT.as_secs() * self.share();
        for home in 0..self.regions.len() {
            let (hit, failed) = match self.serving_region(home, now) {
                Some(region) if !self.is_region_down(region, now) => {
                    let hit = reads * self.caches[region][home].hit_rate();
                    let login =
                        f64::from(self.is_active(Fault::Login, now)) * self.scenario.world.login_share.fraction();
                    (hit * (1.0 - login), hit * login)
                }
                _ => (0.0, reads),
            };
            let totals = self.totals(now);
            totals.hits += hit;
            totals.failed += failed;
            let slice = self.slice(now);
            slice.reads += hit + failed;
            slice.failed += failed;
        }
        self.set_timer(COUNT, tag::COUNT, cx);
    }

    /// Handles a cache miss.
    pub(super) fn read(&mut self, cx: &mut Cx<()>) {
        let now = cx.now();
        // Pick the reader's home region in proportion to each region's miss rate.
        let weight = |p: &Partition, home: usize| {
            p.serving_region(home, now)
                .map_or(0.0, |r| 1.0 - p.caches[r][home].hit_rate())
        };
        let weights: Vec<f64> = (0..self.regions.len()).map(|home| weight(self, home)).collect();
        let mut pick = self.reads.unit() * weights.iter().sum::<f64>();
        let mut home = 0;
        while home + 1 < weights.len() && pick >= weights[home] {
            pick -= weights[home];
            home += 1;
        }
        let Some(region) = self.serving_region(home, now) else {
            return;
        };
        self.slice(now).reads += 1.0;
        let copies = self.scenario.choice.proposal.copies();
        let live: Vec<usize> = (region * copies..(region + 1) * copies)
            .filter(|m| self.is_up(*m, now))
            .collect();
        let login = self.is_active(Fault::Login, now) && self.reads.chance(self.scenario.world.login_share.fraction());
        // In A, a read goes to the parcel's leader. In B, any replica of the view can serve it.
        let is_leaderless = !self.is_multi_region() && self.is_leaderless(region, now, cx);
        if live.is_empty() || login || is_leaderless {
            self.fail(now);
            return;
        }
        let cold = self.reads.chance(self.caches[region][home].fills()).then_some(home);
        let machine = live[cx.rng().below(0, live.len() as u64) as usize];
        self.submit(machine, Job::Read { arrived: now, region, cold }, cx);
    }

    pub(super) fn fail(&mut self, arrived: Time) {
        self.totals(arrived).failed += 1.0;
        self.slice(arrived).failed += 1.0;
    }
}
