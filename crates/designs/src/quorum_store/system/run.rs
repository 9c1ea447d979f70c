//! A run of the whole store.

use super::measure::{Merged, Paired};
use super::reader::merge;
use super::replica::Kept;
use super::writer::Writing;
use super::{Delays, Part, PolicyOf, Reader, Replica, Setup, Version, Work, Writer, ZONES, zone};
use crate::run::Run;
use sim::parts::place;
use sim::{Clock, Dist, Sim, Time};

/// The store under way.
pub type StoreRun = Run<Part, Setup>;

impl StoreRun {
    /// Sets the store up; `policy` makes one policy for each front.
    pub fn new(setup: &Setup, policy: PolicyOf<'_>, seed: u64) -> StoreRun {
        let setup = Setup { settings: setup.settings.possible(), ..setup.clone() };
        // What ports say to each other takes no time.
        let mut sim = Sim::new(seed, Dist::Constant(Time::ZERO));
        for _ in 0..setup.settings.copies {
            sim.add(Replica::default().into());
        }
        for front in 0..ZONES {
            sim.add(Writer::new(&setup, front).into());
            sim.add(Reader::new(&setup, front, policy()).into());
        }
        let Delays { write, ack, read, reply, far } = &setup.delays;
        for front in 0..ZONES {
            let (writer, reader) = (setup.writer(front), setup.reader(front));
            for copy in 0..setup.settings.copies {
                let way = |near: &Dist| {
                    if zone(copy) == front || *far == Time::ZERO {
                        near.clone()
                    } else {
                        Dist::Later { by: *far, than: Box::new(near.clone()) }
                    }
                };
                sim.link(writer, copy, way(write));
                sim.link(copy, writer, way(ack));
                sim.link(reader, copy, way(read));
                sim.link(copy, reader, way(reply));
            }
            if front > 0 && setup.clock_ahead > Time::ZERO {
                for port in [writer, reader] {
                    sim.set_clock(port, Clock { ahead: setup.clock_ahead, drift_ppm: 0.0 });
                }
            }
        }
        for trouble in &setup.troubles {
            sim.faults(trouble.faults(&setup));
        }
        Run::of(sim, setup)
    }

    /// Simulated time so far, as a share of the run.
    pub fn share_done(&self) -> f64 {
        (self.sim.now().as_secs() / self.setup.end().as_secs()).min(1.0)
    }

    /// What pairs of a write and a read showed.
    pub fn paired(&self) -> Paired {
        let mut all = Paired::default();
        // Of whoever still waits it is not known yet what becomes of it.
        let known = |begun: Time| self.is_finished() || begun + self.setup.time_out < self.now();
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
            all.mended += w.mended;
        }
        for r in self.sim.each::<Reader>() {
            all.sent += r.sent;
            for reading in &r.reads {
                let Some(at) = reading.answered else {
                    all.asked += u64::from(known(reading.begun));
                    continue;
                };
                all.asked += 1;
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

    /// For each answered read of a write that was answered: how many milliseconds after the answer the read would have had to begin to
    /// see the write, had its own messages taken the same times; at most 0 when it sees it at once. For the whole run, once over.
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
            let ahead = counted.map(|i| match replicas[i].kept.get(reading.key as usize) {
                Some(Kept { put_at: Some(put_at), got_at, .. }) => put_at.as_ns() as f64 - got_at.as_ns() as f64,
                // What never arrives there is never seen there.
                _ => f64::INFINITY,
            });
            let gap = (reading.begun - written).as_ns() as f64;
            waits.push((gap + ahead.fold(f64::INFINITY, f64::min)) / 1e6);
        }
        waits.sort_by(f64::total_cmp);
        waits
    }

    /// What became of the baskets.
    pub fn merged(&mut self) -> Merged {
        let Work::Baskets(baskets) = self.setup.work.clone() else {
            return Merged::default();
        };
        let mut all = Merged::default();
        let end: Vec<Version> = (0..baskets.baskets).map(|key| self.basket(key, &mut all)).collect();
        let in_trouble = |at| {
            self.setup
                .troubles
                .first()
                .is_some_and(|t| t.from <= at && at < t.from + t.lasting)
        };
        let writes = || self.sim.each::<Writer>().flat_map(|w| &w.writes);
        let mut removed = vec![0_u128; end.len()];
        for write in writes().filter(|w| w.change.removes) {
            removed[write.key as usize] |= write.change.item;
        }
        for Writing { key, begun, change, .. } in writes().filter(|w| w.answered.is_some()) {
            let (key, there) = (*key as usize, end[*key as usize].items & change.item != 0);
            all.answered += 1;
            if change.removes {
                all.removes += 1;
                all.came_back += u64::from(there);
            } else if removed[key] & change.item == 0 {
                all.adds += 1;
                all.lost += u64::from(!there);
                if in_trouble(*begun) {
                    all.adds_in_trouble += 1;
                    all.lost_in_trouble += u64::from(!there);
                }
            }
        }
        all.changes = writes().count() as u64;
        all.mended = self.sim.each::<Writer>().map(|w| w.mended).sum();
        all.reads = self.sim.each::<Reader>().map(|r| r.reads.len() as u64).sum();
        all
    }

    /// What a basket is in the end, as the first front's policy merges all copies; counts the copies that differ.
    fn basket(&mut self, key: u32, all: &mut Merged) -> Version {
        let versions = |r: &Replica| {
            r.kept
                .get(key as usize)
                .map_or_else(Vec::new, |kept| kept.versions.clone())
        };
        let copies: Vec<(u32, Vec<Version>)> = (0..).zip(self.sim.each().map(versions)).collect();
        let known = |versions: &[Version]| versions.iter().fold((0, 0), |(c, i), v| (c | v.changes, i | v.items));
        let known: Vec<(u128, u128)> = copies.iter().map(|copy| known(&copy.1)).collect();
        let changes = known.iter().fold(0, |all, copy| all | copy.0);
        // The first copy that knows of every change is what the others are held against.
        let whole = known.iter().find(|copy| copy.0 == changes);
        all.copies += known.len() as u64;
        all.behind += known.iter().filter(|copy| Some(*copy) != whole).count() as u64;
        let reader = self.setup.reader(0);
        match self.sim.node_mut(reader) {
            Part::Reader(r) => merge(&mut *r.policy, &copies),
            _ => unreachable!("the first front's port for reads"),
        }
    }
}
