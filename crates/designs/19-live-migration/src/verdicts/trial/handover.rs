//! Works out where a run's missing writes came from.

use super::Run;
use crate::model::policy::{Side, Step};
use crate::model::system::{Command, Db, Entry, Event, Part, Sample};
use sim::Time;

/// A cutover or rollback whose target took writes.
pub(crate) struct Handover<'a> {
    pub(super) run: &'a Run,
    pub(crate) source: Db,
    /// When the rollback was ordered, or zero for the cutover.
    pub(super) start: Time,
    /// When the target took its first write.
    pub(crate) first_write: &'a Sample,
    /// When the last whole copy before that began and ended.
    pub(super) copy: Option<(Time, Time)>,
    /// The samples from that copy, which repaired any earlier loss, to the first write.
    before: &'a [Sample],
    /// The samples from the first write until the databases swap roles or the run ends.
    after: &'a [Sample],
}

/// Why the source took writes that nothing replicated.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Gap {
    /// Its stream had been replaced by the opposite one.
    Reversed,
    /// The only stream so far ran from the empty database.
    Backwards,
    /// It was being copied, and its stream hadn't begun.
    Copying,
    /// Its stream began only at this time.
    Until(Time),
    /// Its stream didn't begin before the target took writes.
    NoStream,
}

impl Run {
    /// The handover in which writes first went missing.
    pub(crate) fn handover(&self) -> Option<Handover<'_>> {
        let noticed = self.samples.iter().find(|sample| sample.missing() >= 0.5)?.at;
        self.handover_at(noticed)
    }

    /// The rollback if it had been ordered by this time, or else the cutover.
    pub(super) fn handover_at(&self, time: Time) -> Option<Handover<'_>> {
        let (source, start, end) = match self.first(Event::RollbackOrdered) {
            Some(ordered) if ordered <= time => (Db::New, ordered, Time::MAX),
            ordered => (Db::Old, Time::ZERO, ordered.unwrap_or(Time::MAX)),
        };
        // The first sample precedes the first step.
        let index = |at| self.samples.partition_point(|sample| sample.at < at).max(1);
        let first = (index(start)..index(end)).find(|i| self.samples[*i].writing_to(source.other()) > 0)?;
        let first_write = &self.samples[first];
        let copy = (self.log_until(first_write.at).windows(2))
            .rfind(|pair| pair[0].source == source && step_of(&pair[0]) == Some(Step::CopyRows))
            .map(|pair| (pair[0].at, pair[1].at));
        let before = &self.samples[index(copy.map_or(Time::ZERO, |(began, _)| began))..=first];
        Some(Handover {
            run: self,
            source,
            start,
            first_write,
            copy,
            before,
            after: &self.samples[first..index(end)],
        })
    }
}

impl Handover<'_> {
    fn is_replicating(&self, sample: &Sample) -> bool {
        sample.replicating_from == Some(self.source)
    }

    /// When replication was reversed, if the source still had writes to hand over.
    pub(super) fn early_reversal(&self) -> Option<&Sample> {
        let is_early = |pair: &&[Sample]| {
            let (last, next) = (&pair[0], &pair[1]);
            let stranded = next.discarded - last.discarded + self.will_commit(next);
            self.is_replicating(last) && !self.is_replicating(next) && stranded >= 0.5
        };
        Some(&self.before.windows(2).find(is_early)?[1])
    }

    /// The end of the last wait for an empty backlog, if open transactions then refilled it.
    pub(super) fn early_check(&self) -> Option<&Sample> {
        let log = self.run.log_until(self.early_reversal().unwrap_or(self.first_write).at);
        let pair = log
            .windows(2)
            .rfind(|pair| step_of(&pair[0]) == Some(Step::WaitForBacklog(0)))?;
        let sample = self.run.at(pair[1].at);
        let ended = pair[0].source == self.source && pair[1].event != Event::TimedOut;
        let left_behind = self.backlog() + self.discarded();
        (ended && (0.5..self.will_commit(sample) + 0.5).contains(&left_behind)).then_some(sample)
    }

    /// The moment from which the runbook no longer waited for the source's commits.
    pub(crate) fn cutoff(&self) -> &Sample {
        self.early_check().or(self.early_reversal()).unwrap_or(self.first_write)
    }

    /// Whether the runbook blocked the source, or waited for the writes at stake, only after discarding its stream.
    pub(crate) fn finished_after_reversal(&self) -> bool {
        self.early_reversal().is_some_and(|reversal| {
            let log = self.run.log_until(self.first_write.at).iter();
            log.filter(|entry| entry.at > reversal.at)
                .any(|entry| match step_of(entry) {
                    Some(Step::Block(Side::Source)) => reversal.open[self.source],
                    Some(Step::Drain) => self.will_commit(reversal) >= 0.5,
                    Some(Step::WaitForBacklog(_)) => self.discarded() >= 0.5,
                    _ => false,
                })
        })
    }

    /// When the source began to take writes that neither replication nor a later copy picked up, and why.
    pub(crate) fn gap(&self) -> Option<(Time, Gap)> {
        let is_gap = |sample: &&Sample| self.run.write_rate(sample, self.source) > 0.0 && !self.is_replicating(sample);
        let first = self.before.split_last()?.1.iter().find(is_gap)?;
        let stream = self.run.samples.iter().find(|sample| self.is_replicating(sample));
        let gap = match stream.map(|sample| sample.at) {
            Some(began) if began < first.at => Gap::Reversed,
            _ if first.replicating_from == Some(Db::New) => Gap::Backwards,
            _ if self.copy.is_some_and(|(_, ended)| first.at < ended) => Gap::Copying,
            Some(began) if began <= self.first_write.at => Gap::Until(began),
            _ => Gap::NoStream,
        };
        Some((first.at, gap))
    }

    /// The writes that the source took before `end` without replicating them, not counting retries.
    pub(super) fn unreplicated_until(&self, end: Time) -> f64 {
        (self.before.windows(2))
            .filter(|pair| pair[0].at < end && !self.is_replicating(&pair[0]))
            .map(|pair| self.run.write_rate(&pair[0], self.source) * (pair[1].at - pair[0].at).as_secs())
            .sum()
    }

    /// The writes that open transactions committed in this handover while nothing replicated them.
    pub(super) fn unreplicated_commits(&self) -> f64 {
        (self.before.windows(2))
            .filter(|pair| pair[0].at >= self.start && !self.is_replicating(&pair[0]))
            .map(committed_between)
            .sum()
    }

    /// The copy picks up the half of the unreplicated writes whose rows are still ahead of it.
    pub(super) fn missed_by_copy(&self) -> f64 {
        self.copy.map_or(0.0, |(_, ended)| self.unreplicated_until(ended) / 2.0)
    }

    /// The source's writes that were in its stream when that was discarded.
    pub(crate) fn discarded(&self) -> f64 {
        let streaming = self.before.windows(2).filter(|pair| self.is_replicating(&pair[0]));
        streaming.map(|pair| pair[1].discarded - pair[0].discarded).sum()
    }

    /// The source's writes that replication had yet to apply at the first write.
    pub(crate) fn backlog(&self) -> f64 {
        f64::from(self.is_replicating(self.first_write)) * self.first_write.backlog
    }

    /// The writes in a sample's open transactions that went on to commit. An aborted write isn't a missing one.
    pub(crate) fn will_commit(&self, sample: &Sample) -> f64 {
        let later = self.run.samples.windows(2).skip_while(|pair| pair[0].at < sample.at);
        let commits = later
            .take_while(|pair| pair[0].uncommitted > 0.0)
            .map(committed_between);
        commits.sum::<f64>().min(sample.uncommitted)
    }

    /// The first moment, from the target's first write on, at which the source took writes.
    pub(super) fn later_write(&self) -> Option<&Sample> {
        (self.after.iter()).find(|sample| self.run.write_rate(sample, self.source) > 0.0)
    }

    /// When this cutover or rollback first blocked its source.
    pub(crate) fn blocked_at(&self) -> Option<Time> {
        let blocks = |entry: &&Entry| entry.source == self.source && step_of(entry) == Some(Step::Block(Side::Source));
        Some(self.run.log.iter().find(blocks)?.at)
    }

    /// The list of steps that last opened the source before a time.
    pub(super) fn reopened_by(&self, time: Time) -> Option<Part> {
        self.run
            .log_until(time)
            .iter()
            .rev()
            .find_map(|entry| match entry.event {
                Event::Began(part, Command::Step(Step::Open(Side::Source))) => Some(part),
                _ => None,
            })
    }

    /// The target's writes that the source lacked, if the most were missing after the source took over again.
    pub(super) fn left_on_target(&self) -> Option<f64> {
        let peak = self.peak_missing();
        let sample = self.after.iter().find(|sample| sample.missing() >= peak)?;
        let went_back = sample.open[self.source] && sample.writing_to(self.source.other()) == 0;
        (went_back && sample.lost >= 0.5).then_some(sample.lost)
    }

    /// The most writes that were missing at once, not counting a later rollback.
    pub(super) fn peak_missing(&self) -> f64 {
        self.after.iter().map(Sample::missing).fold(0.0, f64::max)
    }
}

/// The writes that open transactions committed between two samples.
fn committed_between(pair: &[Sample]) -> f64 {
    (pair[0].uncommitted - pair[1].uncommitted - (pair[1].aborted - pair[0].aborted)).max(0.0)
}

fn step_of(entry: &Entry) -> Option<Step> {
    match entry.event {
        Event::Began(_, Command::Step(step)) => Some(step),
        _ => None,
    }
}
