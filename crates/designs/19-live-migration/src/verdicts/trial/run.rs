//! Finds the moments in a run that explain a failure.

use super::{CUTOVER_TIME, ROLLBACK_TIME, SWITCH_TIME};
use crate::model::policy::{Side, Step};
use crate::model::system::{
    BETWEEN_ATTEMPTS, Command, Db, Ending, Entry, Event, Fault, NORMAL_LAG, Outcome, Part, SERVERS, Sample, System,
};
use design_kit::trial::Objective;
use sim::{Time, ns};
use std::ops::Deref;

#[derive(Clone, Debug)]
pub(crate) struct Run {
    pub(crate) system: System,
    pub(crate) outcome: Outcome,
}

impl Deref for Run {
    type Target = Outcome;

    fn deref(&self) -> &Outcome {
        &self.outcome
    }
}

impl Run {
    pub(super) fn cutover_time(&self) -> Option<Time> {
        self.moved_at().filter(|_| self.used_before_copy().is_none())
    }

    /// When the switch began, and when every server first wrote to the new database, if the cutover was completed.
    pub(super) fn switch(&self) -> Option<(Time, Time)> {
        self.cutover_time()?;
        let moved = (self.samples.iter()).find(|sample| sample.writing_to(Db::New) == SERVERS)?;
        Some((self.first(Event::SwitchBegan)?, moved.at))
    }

    /// Unlike the pause, this includes any wait for a long transaction while the source is open.
    pub(super) fn switch_time(&self) -> Option<Time> {
        self.switch().map(|(began, ended)| ended - began)
    }

    pub(super) fn ended_without_moving(&self) -> bool {
        self.first(Event::Finished(Part::Cutover)).is_some() && self.moved_at().is_none()
    }

    /// Whether the objective is the time of a cutover or rollback that was never complete.
    pub(crate) fn never_met(&self, unmet: &Objective) -> bool {
        ((*unmet == CUTOVER_TIME || *unmet == SWITCH_TIME) && self.cutover_time().is_none())
            || (*unmet == ROLLBACK_TIME && self.rollback_time().is_none())
    }

    pub(super) fn log_until(&self, time: Time) -> &[Entry] {
        &self.log[..self.log.partition_point(|entry| entry.at <= time)]
    }

    /// The operator's latest event at a time.
    pub(crate) fn event_at(&self, time: Time) -> Option<Event> {
        self.log_until(time).last().map(|entry| entry.event)
    }

    /// Whether the list of steps that was running at a time had blocked the source, which starts the timeout.
    pub(super) fn timeout_had_started(&self, time: Time) -> bool {
        (self.log_until(time).iter().rev())
            .take_while(|entry| !matches!(entry.event, Event::Finished(_) | Event::TimedOut))
            .any(|entry| {
                matches!(
                    entry.event,
                    Event::Began(Part::Cutover | Part::Rollback, Command::Step(Step::Block(Side::Source)))
                )
            })
    }

    pub(crate) fn kept_old_for(&self) -> Option<Time> {
        Some(self.first(Event::Deleted)? - self.first(Event::Finished(Part::Cutover))?)
    }

    pub(crate) fn worker_is_writing(&self, sample: &Sample) -> bool {
        self.system.fault == Some(Fault::ForgottenWorker) && sample.open[Db::Old]
    }

    /// The new writes per second that a database accepts.
    pub(super) fn write_rate(&self, sample: &Sample, db: Db) -> f64 {
        let servers = self.system.write_rate * sample.writing_to(db) as f64 / SERVERS as f64;
        servers + f64::from(db == Db::Old && self.worker_is_writing(sample))
    }

    /// Where the DNS name pointed at a time.
    pub(super) fn dns_at(&self, time: Time) -> Db {
        let change = self.log_until(time).iter().rev().find_map(|entry| match entry.event {
            Event::Began(_, Command::Step(Step::PointDns(side))) => Some(entry.source.resolve(side)),
            _ => None,
        });
        change.unwrap_or(Db::Old)
    }

    /// The first timeout, if `on_timeout` then moved servers to the target.
    pub(crate) fn forced_at(&self) -> Option<Time> {
        let timeout = self.log.iter().find(|entry| entry.event == Event::TimedOut)?;
        // Without one of these, any servers that moved were following the interrupted attempt's own steps.
        [Step::Open(Side::Target), Step::PointDns(Side::Target)]
            .into_iter()
            .find_map(|step| self.first(Event::Began(Part::OnTimeout, Command::Step(step))))?;
        let moved = |at| self.at(at).writing_to(timeout.source.other()) > 0;
        let ended = self.first(Event::Finished(Part::OnTimeout))?;
        (!moved(timeout.at.max(ns(1)) - ns(1)) && moved(ended + BETWEEN_ATTEMPTS - ns(1))).then_some(timeout.at)
    }

    /// Whether a rollback was ordered while the new database's writes weren't being replicated.
    pub(crate) fn old_fell_behind(&self) -> bool {
        self.first(Event::RollbackOrdered)
            .is_some_and(|at| self.at(at - ns(1)).replicating_from != Some(Db::New))
    }

    /// When rejected writes first began to fail.
    pub(crate) fn retries_ran_out(&self) -> Option<&Sample> {
        let pair = self
            .samples
            .windows(2)
            .find(|pair| pair[1].failed - pair[1].aborted >= 0.5)?;
        Some(&pair[0])
    }

    /// The step that never ended or that timed out last, if that ended the run, and the system at its end.
    pub(crate) fn last_wait(&self) -> Option<(Part, Step, &Sample)> {
        // A cutover that ended in the wrong state explains whatever the rollback did next.
        if self.used_before_copy().is_some() || self.ended_without_moving() {
            return None;
        }
        let (entry, sample) = match self.ending? {
            Ending::Stuck => (self.log.last()?, self.latest()),
            Ending::GaveUp => {
                let pair = self.log.windows(2).rfind(|pair| pair[1].event == Event::TimedOut)?;
                (&pair[0], self.at(pair[1].at - ns(1)))
            }
            Ending::Completed | Ending::NoWayBack => return None,
        };
        match entry.event {
            Event::Began(part, Command::Step(step)) => Some((part, step, sample)),
            _ => None,
        }
    }

    /// The step at which a cutover or rollback first timed out.
    pub(super) fn first_interrupted(&self, part: Part) -> Option<Step> {
        self.log
            .windows(2)
            .find_map(|pair| match (pair[0].event, pair[1].event) {
                (Event::Began(of, Command::Step(step)), Event::TimedOut) if of == part => Some(step),
                _ => None,
            })
    }

    /// Whether the last wait was for a smaller backlog than the traffic allows.
    pub(crate) fn waited_below_normal_lag(&self) -> bool {
        let Some((part, step @ Step::WaitForBacklog(limit), sample)) = self.last_wait() else {
            return false;
        };
        // The wait may have been sound until an earlier attempt left the move half done.
        if self.first_interrupted(part).is_some_and(|first| first != step) {
            return false;
        }
        sample
            .replicating_from
            .is_some_and(|db| (limit as f64) < NORMAL_LAG * self.write_rate(sample, db))
    }

    /// The steps since DNS changed, if retries ran out on servers that a finished cutover or rollback left behind.
    pub(crate) fn stranded_after(&self) -> Option<Vec<Step>> {
        let sample = self.retries_ran_out()?;
        let (last, earlier) = self.log_until(sample.at).split_last()?;
        let is_finished = matches!(last.event, Event::Finished(Part::Cutover | Part::Rollback));
        let mut steps = Vec::from_iter(earlier.iter().filter_map(|entry| match entry.event {
            Event::Began(_, Command::Step(step)) if entry.source == last.source => Some(step),
            _ => None,
        }));
        let changed = steps.iter().rposition(|step| matches!(step, Step::PointDns(_)))?;
        let target_is_ready = sample.open[last.source.other()] && steps[changed] == Step::PointDns(Side::Target);
        (is_finished && target_is_ready).then(|| steps.split_off(changed))
    }
}
