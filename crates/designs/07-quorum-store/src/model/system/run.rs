//! Builds the store, runs it and collects its measurements.

use super::baskets::Change;
use super::journal::{self, Ending, Step, Write};
use super::measure::{Merged, Paired};
use super::reader::merge;
use super::replica::KeyState;
use super::writer::WriteState;
use super::{Delays, Part, PolicyOf, Reader, Replica, Setup, Version, Work, Writer, ZONES, zone};
use design_kit::Simulation;
use sim::parts::place;
use sim::{Clock, Dist, Sim, Time};
use std::ops::{Deref, DerefMut};

/// A run in progress. It dereferences to the [`Simulation`] that advances it.
pub struct StoreRun {
    simulation: Simulation<Part>,
    pub(crate) setup: Setup,
}

impl Deref for StoreRun {
    type Target = Simulation<Part>;

    fn deref(&self) -> &Self::Target {
        &self.simulation
    }
}

impl DerefMut for StoreRun {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.simulation
    }
}

impl StoreRun {
    /// Sets up a run. Each coordinator gets its own instance of the policy.
    pub fn new(setup: &Setup, policy: PolicyOf<'_>, seed: u64) -> StoreRun {
        let setup = Setup { settings: setup.settings.possible(), ..setup.clone() };
        // Messages between readers and writers are instantaneous.
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        for _ in 0..setup.settings.copies {
            sim.add(Replica::default().into());
        }
        for coordinator in 0..ZONES {
            sim.add(Writer::new(&setup, coordinator).into());
            sim.add(Reader::new(&setup, coordinator, policy()).into());
        }
        let Delays { write, ack, read, reply, cross_zone } = &setup.delays;
        for coordinator in 0..ZONES {
            let (writer, reader) = (setup.writer(coordinator), setup.reader(coordinator));
            for replica in 0..setup.settings.copies {
                let delay = |near: &Dist| {
                    if zone(replica) == coordinator || *cross_zone == Time::ZERO {
                        near.clone()
                    } else {
                        Dist::Later { by: *cross_zone, than: Box::new(near.clone()) }
                    }
                };
                sim.link(writer, replica, delay(write));
                sim.link(replica, writer, delay(ack));
                sim.link(reader, replica, delay(read));
                sim.link(replica, reader, delay(reply));
            }
            if coordinator > 0 && setup.clock_ahead > Time::ZERO {
                for port in [writer, reader] {
                    sim.set_clock(port, Clock { ahead: setup.clock_ahead, drift_ppm: 0.0 });
                }
            }
        }
        for fault in &setup.faults {
            sim.faults(fault.schedule(&setup));
        }
        StoreRun { simulation: Simulation::new(sim), setup }
    }

    /// Sets how far a coordinator's clock is ahead of simulated time.
    pub(crate) fn set_clock(&mut self, coordinator: u32, ahead: Time) {
        for node in [self.setup.writer(coordinator), self.setup.reader(coordinator)] {
            self.sim.set_clock(node, Clock { ahead, drift_ppm: 0.0 });
        }
    }

    /// Runs to the end.
    #[must_use]
    pub fn finish(mut self) -> StoreRun {
        self.simulation.run_to_end();
        self
    }

    /// The fraction of the run that has been simulated.
    pub fn share_done(&self) -> f64 {
        (self.sim.now().as_secs() / self.setup.end().as_secs()).min(1.0)
    }

    /// The results of the write–read pairs so far.
    pub fn paired(&self) -> Paired {
        let mut all = Paired::default();
        // Leave out operations that are still in flight, because their outcome is not known yet.
        let known = |begun: Time| self.is_finished() || begun + self.setup.write_timeout < self.now();
        let mut written_at = Vec::new();
        for w in self.sim.each::<Writer>() {
            for writing in &w.writes {
                if writing.answered.is_none() && !known(writing.begun) {
                    continue;
                }
                all.writes += 1;
                if let Some(at) = writing.answered {
                    all.written += 1;
                    all.write_times.record(at - writing.begun);
                    *place(&mut written_at, writing.key as usize) = Some(at);
                }
            }
            all.sent += w.sent;
            all.repairs += w.repairs;
        }
        for r in self.sim.each::<Reader>() {
            all.sent += r.sent;
            for reading in &r.reads {
                let Some(at) = reading.answered else {
                    all.reads += u64::from(known(reading.begun));
                    continue;
                };
                all.reads += 1;
                all.read_times.record(at - reading.begun);
                if reading.written {
                    all.read += 1;
                    all.stale += u64::from(!reading.found);
                } else {
                    all.read_failed += 1;
                    all.found_failed += u64::from(reading.found);
                }
            }
        }
        all
    }

    /// For each successful read of a successful write: the shortest delay after the write, in milliseconds, at which
    /// the read would have seen it, given the same message delays. The value is at most 0 if no delay is needed. The
    /// result is sorted, and is complete only once the run has finished.
    pub fn visible_after(&self) -> Vec<f64> {
        let replicas: Vec<&Replica> = self.sim.each::<Replica>().collect();
        let mut written = Vec::new();
        for writing in self.sim.each::<Writer>().flat_map(|w| &w.writes) {
            *place(&mut written, writing.key as usize) = writing.answered;
        }
        let mut waits = Vec::new();
        for reading in self.sim.each::<Reader>().flat_map(|r| &r.reads) {
            let written = written.get(reading.key as usize).copied().flatten();
            let (Some(written), Some(_)) = (written, reading.answered) else {
                continue;
            };
            let counted = (0..replicas.len()).filter(|i| reading.counted & (1 << i) != 0);
            let ahead = counted.map(|i| match replicas[i].keys.get(reading.key as usize) {
                Some(KeyState { put_at: Some(put_at), got_at, .. }) => put_at.as_ns() as f64 - got_at.as_ns() as f64,
                // The write never reached this replica.
                _ => f64::INFINITY,
            });
            let gap = (reading.begun - written).as_ns() as f64;
            waits.push((gap + ahead.fold(f64::INFINITY, f64::min)) / 1e6);
        }
        waits.sort_by(f64::total_cmp);
        waits
    }

    /// The results of the basket workload.
    pub fn merged(&mut self) -> Merged {
        let Work::Baskets(baskets) = self.setup.work.clone() else {
            return Merged::default();
        };
        let mut all = Merged::default();
        let end: Vec<Version> = (0..baskets.baskets).map(|key| self.basket(key, &mut all)).collect();
        let during_fault = |at| {
            self.setup
                .faults
                .first()
                .is_some_and(|t| t.from <= at && at < t.from + t.lasting)
        };
        let writes = || self.sim.each::<Writer>().flat_map(|w| &w.writes);
        let mut removed = vec![0_u128; end.len()];
        for write in writes().filter(|w| w.change.removes) {
            removed[write.key as usize] |= write.change.item;
        }
        for WriteState { key, begun, change, .. } in writes().filter(|w| w.answered.is_some()) {
            let (key, is_present) = (*key as usize, end[*key as usize].items & change.item != 0);
            all.succeeded += 1;
            if change.removes {
                all.removes += 1;
                all.resurrected += u64::from(is_present);
            } else if removed[key] & change.item == 0 {
                all.adds += 1;
                all.lost += u64::from(!is_present);
                if during_fault(*begun) {
                    all.adds_during_fault += 1;
                    all.lost_during_fault += u64::from(!is_present);
                }
            }
        }
        all.changes = writes().count() as u64;
        all.repairs = self.sim.each::<Writer>().map(|w| w.repairs).sum();
        all.reads = self.sim.each::<Reader>().map(|r| r.reads.len() as u64).sum();
        if design_kit::journal::is_on() {
            self.record_writes();
        }
        all
    }

    fn record_writes(&self) {
        for (coordinator, writer) in (0..).zip(self.sim.each::<Writer>()) {
            for &WriteState { key, begun, answered, version, change, acks, .. } in &writer.writes {
                let Change { item, removes } = change;
                let write = Write { coordinator, version, item, removes, succeeded: answered.is_some(), acks };
                journal::record(begun, key, || Step::Wrote(write));
            }
        }
    }

    /// Merges all replicas of a basket with the first coordinator's policy, and counts those that are out of date.
    fn basket(&mut self, key: u32, all: &mut Merged) -> Version {
        let versions = |r: &Replica| {
            r.keys
                .get(key as usize)
                .map_or_else(Vec::new, |state| state.versions.clone())
        };
        let replicas: Vec<(u32, Vec<Version>)> = (0..).zip(self.sim.each().map(versions)).collect();
        let known = |versions: &[Version]| versions.iter().fold((0, 0), |(c, i), v| (c | v.changes, i | v.items));
        let known: Vec<(u128, u128)> = replicas.iter().map(|replica| known(&replica.1)).collect();
        let changes = known.iter().fold(0, |all, replica| all | replica.0);
        // Compare with the first replica that has seen every update.
        let complete = known.iter().find(|replica| replica.0 == changes);
        all.replicas += known.len() as u64;
        all.out_of_date += known.iter().filter(|replica| Some(*replica) != complete).count() as u64;
        let reader = self.setup.reader(0);
        let now = self.sim.now();
        let merged = match self.sim.node_mut(reader) {
            Part::Reader(r) => merge(&mut *r.policy, &replicas, now, key, None),
            _ => unreachable!("`Setup::reader` returns a reader's ID"),
        };
        journal::record(now, key, || Step::Ended(Ending { replicas, merged }));
        merged
    }
}
