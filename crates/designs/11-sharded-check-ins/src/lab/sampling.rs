//! Samples the shards, and the first one's disk and pages, for the essay's system figures.

use crate::lab::{self, knobs};
use crate::model::growth::{Projection, STEPS_PER_DAY, Service, Shard, Watch};
use crate::model::system::{DAY, Site, SiteRun};
use design_kit::lab::{KnobValues, SEED};
use design_kit::recording::Samples;
use sim::Stream;
use sim::parts::ratio;

/// The model has no individual pages, so the figure shows a sample of the first shard's records, in columns.
const COLUMNS: usize = 20;
const RECORDS_PER_COLUMN: usize = 13;
/// Failures are counted over 1.2 days, which is enough requests for a steady rate. The essay's late migration starts
/// at the end of such a period, so until then its frames are those of a run without a migration.
const STEPS_PER_PERIOD: u32 = 12;

/// Samples the first `until` days of the lab's first policy.
///
/// # Errors
/// Fails if the run ends by then, or has requests, pages or an overflow that the samples can't describe.
pub fn sample(values: &KnobValues, until: f64) -> Result<Samples, String> {
    let site = lab::site(values.get(&knobs::POLICY), values);
    let mut run = SiteRun::new(&site, SEED);
    let projection = run.projection().clone();
    check_settings(&site.service, &projection, until)?;
    let mut samples = Samples::new("days");
    for period in period_edges(&projection, until).windows(2) {
        let failing = run_until(&mut run, period[1]);
        let steps = [period[0], period[0].midpoint(period[1])];
        for step in steps.into_iter().filter(|step| day_of(*step) <= until) {
            samples.frame(day_of(step));
            // The middle of the step, so that rounding can't select the one before.
            let moment = Moment { site: &site, projection: &projection, day: day_of(step) + 0.5 / STEPS_PER_DAY };
            samples.percent("failing", failing);
            moment.add_shards(&mut samples);
            moment.add_alert(&mut samples);
            moment.add_state_at_alert(&mut samples);
            moment.add_disk(&mut samples);
            moment.add_pages(&mut samples);
        }
    }
    Ok(samples)
}

fn check_settings(service: &Service, projection: &Projection, until: f64) -> Result<(), String> {
    if until >= service.days {
        return Err(format!("the run ends by day {until}; raise run_lasts"));
    }
    if service.range_queries || service.largest_customer.0 > 0.0 {
        return Err("the samples can't describe range queries or a large customer; remove them".into());
    }
    if ![1, RECORDS_PER_COLUMN].contains(&(service.records_per_page as usize)) {
        return Err(format!("the sample of pages needs per_page=1 or {RECORDS_PER_COLUMN}"));
    }
    if projection.at(until)[1..]
        .iter()
        .any(|shard| service.miss_rate(shard) > 0.0)
    {
        return Err("only the first shard's disk is sampled, but another shard overflows; record less".into());
    }
    Ok(())
}

fn day_of(step: u32) -> f64 {
    f64::from(step) / STEPS_PER_DAY
}

/// The steps between which failures are counted. A period never spans the start or the end of the migration.
fn period_edges(projection: &Projection, until: f64) -> Vec<u32> {
    let step_of = |day: f64| (day * STEPS_PER_DAY).round() as u32;
    let changes: Vec<u32> = projection
        .migration_start
        .into_iter()
        .chain(projection.migration_end)
        .map(step_of)
        .collect();
    let is_clear = |step: &u32| {
        changes
            .iter()
            .all(|change| change.abs_diff(*step) >= STEPS_PER_PERIOD / 2)
    };
    let regular = (0..).step_by(STEPS_PER_PERIOD as usize).filter(is_clear);
    let end = regular.clone().find(|step| day_of(*step) > until).unwrap_or_default();
    let mut steps: Vec<u32> = regular.take_while(|step| *step <= end).collect();
    steps.extend(changes.iter().filter(|change| **change < end));
    steps.sort_unstable();
    steps
}

/// Advances the run, and returns the share of requests that failed on the way.
fn run_until(run: &mut SiteRun, step: u32) -> f64 {
    let before = run.totals().all();
    run.sim.run_until(DAY.scale(day_of(step)));
    let after = run.totals().all();
    1.0 - ratio(after.served - before.served, after.requests - before.requests)
}

/// The calculated state of a site at one time.
struct Moment<'a> {
    site: &'a Site,
    projection: &'a Projection,
    day: f64,
}

impl Moment<'_> {
    fn shards(&self) -> &[Shard; 3] {
        self.projection.at(self.day)
    }

    fn is_migrating(&self) -> bool {
        self.projection.phase(self.day) == 1
    }

    fn add_shards(&self, samples: &mut Samples) {
        let service = &self.site.service;
        for (shard, number) in self.shards().iter().zip(1..) {
            samples.tenths(&format!("used_{number}"), shard.used);
            samples.tenths(&format!("records_{number}"), shard.stored());
            samples.whole(&format!("requests_{number}"), service.requests * shard.traffic_share());
        }
        let spill = (self.shards()[0].used - service.memory).max(0.0);
        samples.whole("memory", service.memory);
        samples.tenths("in_memory", self.shards()[0].used - spill);
        samples.tenths("spill", spill);
        samples.event("start", true);
        samples.event("spilled", spill > 0.0);
    }

    fn add_alert(&self, samples: &mut Samples) {
        let Site { service, choice } = self.site;
        let phase = self.projection.phase(self.day);
        let watched = choice.watch.reading(self.shards());
        samples.flag("has_alert", choice.at.0.is_finite());
        samples.flag("watches_mean", choice.watch == Watch::Mean);
        samples.whole("threshold", if choice.at.0.is_finite() { choice.at.0 } else { 0.0 });
        samples.tenths("watched", 100.0 * watched / service.memory);
        samples.flag("fired", phase > 0);
        samples.flag("migrating", self.is_migrating());
        samples.flag("migrated", phase == 2);
        samples.event("fired", phase > 0);
        samples.event("migrated", phase == 2);
    }

    /// The day the alert fired, and the sizes then. Until it fires, these are the current ones.
    fn add_state_at_alert(&self, samples: &mut Samples) {
        let Site { service, choice } = self.site;
        let day = self
            .projection
            .migration_start
            .map_or(self.day, |start| self.day.min(start + 0.5 / STEPS_PER_DAY));
        let shards = self.projection.at(day);
        samples.whole("alert_day", day);
        samples.tenths(
            "watched_at_alert",
            100.0 * choice.watch.reading(shards) / service.memory,
        );
        samples.tenths("used_1_at_alert", shards[0].used);
        samples.tenths("used_2_at_alert", shards[1].used);
        samples.tenths("free_at_alert", (service.memory - shards[0].used).max(0.0));
    }

    /// The reads are those that the first shard's requests need, whether or not the disk has time for them.
    fn add_disk(&self, samples: &mut Samples) {
        let (service, first) = (&self.site.service, &self.shards()[0]);
        let reads_each = service.pages_per_request * service.miss_rate(first);
        let reads = reads_each * service.requests * first.traffic_share();
        let migration = f64::from(self.is_migrating()) * service.migration_disk_share.fraction() * service.disk_iops;
        samples.tenths("missing", 100.0 * service.miss_rate(first));
        samples.whole("pages", service.pages_per_request);
        samples.tenths("reads_each", reads_each);
        samples.whole("reads", reads);
        samples.whole("migration_reads", migration);
        samples.whole("disk", service.disk_iops);
        samples.flag("overloaded", reads + migration > service.disk_iops);
        samples.event("overloaded", reads + migration > service.disk_iops);
    }

    fn add_pages(&self, samples: &mut Samples) {
        let (service, first) = (&self.site.service, &self.shards()[0]);
        let (mut moved, mut freed, mut vacant) = (0.0, 0.0, 0.0);
        if let Some(done) = self.projection.migration_end.filter(|done| *done <= self.day) {
            let after = &self.projection.at(done + 0.5 / STEPS_PER_DAY)[0];
            let size_before = after.stored() / (1.0 - service.moved.fraction());
            moved = size_before - after.stored();
            freed = 1.0 - after.used / size_before;
            vacant = (1.0 - first.stored() / size_before).max(0.0);
        }
        // The difference between the rounded sizes, so that the three add up on the page.
        samples.tenths(
            "holes",
            ((10.0 * first.used).round() - (10.0 * first.stored()).round()) / 10.0,
        );
        samples.tenths("moved", moved);
        samples.whole("freed", 100.0 * freed);
        samples.whole("per_page", service.records_per_page);
        samples.flag("shared_pages", service.records_per_page > 1.0);
        samples.whole(
            "sampled_pages",
            (COLUMNS * RECORDS_PER_COLUMN) as f64 / service.records_per_page,
        );
        let vacancies = vacancies(vacant);
        samples.counts("vacant", vacancies);
        samples.counts("occupied", vacancies.map(|count| RECORDS_PER_COLUMN as u64 - count));
    }
}

/// How many places in each column are vacant, when a share of all of them is. As in the model, whether a record is
/// migrated doesn't depend on its page. The order is fixed, so a place that has been refilled stays full.
fn vacancies(share: f64) -> [u64; COLUMNS] {
    let mut random = Stream::new(SEED, 0);
    let mut places: Vec<usize> = (0..COLUMNS * RECORDS_PER_COLUMN).collect();
    let mut counts = [0; COLUMNS];
    for _ in 0..(share * places.len() as f64).round() as usize {
        let place = places.swap_remove(random.below(0, places.len() as u64) as usize);
        counts[place / RECORDS_PER_COLUMN] += 1;
    }
    counts
}
