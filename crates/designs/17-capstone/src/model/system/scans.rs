//! The write path. A scan becomes visible through the store's replicas in A, and through the logs and views in B.

use super::{Fault, Job, Partition, PendingScan, Unapplied, tag};
use sim::{Cx, Time, ms};

impl Partition {
    pub(super) fn next_scan(&mut self, cx: &mut Cx<()>) {
        let rate = self.scenario.world.scans * self.scenario.load / f64::from(self.scenario.choice.partitions.max(1));
        let gap = self.scans.exponential(Time::from_ms_f64(1e3 / rate.max(1e-3)));
        self.set_timer(gap, tag::SCAN, cx);
    }

    /// A depot scans a parcel.
    pub(super) fn scan(&mut self, cx: &mut Cx<()>) {
        let now = cx.now();
        let home = self.scans.below(0, self.regions.len() as u64) as usize;
        self.totals(now).scans += 1;
        self.slice(now).scans += 1;
        let Some(region) = self.serving_region(home, now).filter(|r| !self.is_region_down(*r, now)) else {
            return;
        };
        if self.is_leaderless(region, now, cx) {
            return;
        }
        if self.is_multi_region() {
            // The log has its own lightly loaded machines, so it reaches a quorum within a few milliseconds.
            let latency = ms(4) + ms(8).scale(self.scans.unit());
            self.acknowledged(now, now + latency);
            self.regions[region].unread.push(now + latency);
            self.regions[region].unsent.push(now + latency);
            return;
        }
        let scan = self.pending.len();
        self.pending.push(PendingScan { arrived: now, written: 0 });
        for machine in 0..self.machines.len() {
            if self.is_up(machine, now) {
                self.submit(machine, Job::Write { scan }, cx);
            }
        }
    }

    pub(super) fn acknowledged(&mut self, arrived: Time, now: Time) {
        let totals = self.totals(arrived);
        totals.accepted += 1;
        totals.ack_latencies.record(now - arrived);
        self.slice(arrived).accepted += 1;
    }

    /// Records that a scan has become visible in a region.
    pub(super) fn record_visible(&mut self, acknowledged: Time, age: Time) {
        let at = acknowledged + age;
        // A scan that was in flight when the fault began may have been delayed by it, so it counts for neither phase.
        if at < self.scenario.from {
            self.totals(at).visibility_lags.record(age);
        } else if acknowledged >= self.scenario.from {
            self.totals(acknowledged).visibility_lags.record(age);
        }
        let slice = self.slice(at);
        slice.max_visibility_lag = slice.max_visibility_lag.max(age);
    }

    /// Reads each log into its own region's view, and ships it to the other region.
    pub(super) fn poll(&mut self, cx: &mut Cx<()>) {
        let now = cx.now();
        let partitioned = self.is_active(Fault::NetworkPartition, now);
        let up = [0, 1].map(|r| !self.is_region_down(r, now));
        for r in 0..2 {
            if !up[r] {
                continue;
            }
            let ready = |from: &mut Vec<Time>| {
                let n = from.iter().take_while(|t| **t <= now).count();
                from.drain(..n).collect::<Vec<Time>>()
            };
            for acknowledged in ready(&mut self.regions[r].unread) {
                self.regions[r]
                    .queue
                    .push_back(Unapplied { acknowledged, transit: Time::ZERO });
            }
            // A region that is down reads the other's log once it recovers.
            if !partitioned && up[1 - r] {
                let transit = self.scenario.world.link_latency;
                for acknowledged in ready(&mut self.regions[r].unsent) {
                    self.regions[1 - r].queue.push_back(Unapplied { acknowledged, transit });
                }
            }
        }
        for r in 0..2 {
            self.apply_next(r, cx);
        }
        self.set_timer(self.scenario.world.poll_interval, tag::POLL, cx);
    }

    /// Starts applying the next scan to a region's view, unless one is in progress.
    fn apply_next(&mut self, region: usize, cx: &mut Cx<()>) {
        let has_backlog = !self.regions[region].queue.is_empty();
        if self.regions[region].applying || !has_backlog || self.is_region_down(region, cx.now()) {
            return;
        }
        self.regions[region].applying = true;
        let rate = self.scenario.world.apply_rate / f64::from(self.scenario.choice.partitions.max(1));
        cx.set_timer(Time::from_ms_f64(1e3 / rate.max(1e-3)), tag::APPLY + region as u64);
    }

    pub(super) fn applied(&mut self, region: usize, cx: &mut Cx<()>) {
        self.regions[region].applying = false;
        let now = cx.now();
        if !self.is_region_down(region, now)
            && let Some(Unapplied { acknowledged, transit }) = self.regions[region].queue.pop_front()
        {
            // A region has no readers after a failover, because they don't fail back.
            if self.serving_region(region, now) == Some(region) {
                self.record_visible(acknowledged, now + transit - acknowledged);
            }
            let copies = self.scenario.choice.proposal.copies();
            for machine in region * copies..(region + 1) * copies {
                if self.is_up(machine, now) {
                    self.submit(machine, Job::Applied, cx);
                }
            }
        }
        self.apply_next(region, cx);
    }
}
