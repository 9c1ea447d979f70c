//! An append-only log with fsync semantics: a crash loses unsynced records.

/// A node's log. Writes are buffered and become durable only when a sync completes.
///
/// The owner models sync latency: it calls [`Disk::sync_begin`], sets a timer, and calls [`Disk::sync_done`] when the
/// timer fires. It calls [`Disk::crash`] from [`Node::crash`](crate::Node::crash); the crash cancels the timer, so the
/// sync never completes.
///
/// ```
/// use sim::Disk;
/// let mut disk = Disk::new();
/// assert_eq!(disk.write("a"), 0);
/// let sync = disk.sync_begin(); // covers "a"
/// disk.write("b"); // too late for that sync
/// disk.sync_done(sync);
/// assert_eq!((disk.synced(), disk.pending()), (&["a"][..], 1));
/// assert_eq!(disk.crash(), ["b"]);
/// assert_eq!(disk.all(), ["a"]);
/// ```
///
/// A node that acknowledges a write only once it is durable:
///
/// ```
/// use sim::fault::{Fault, FaultKind, FaultTarget};
/// use sim::{Cx, Disk, Dist, Id, Node, Schedule, Sim, ms, us};
///
/// struct Store { disk: Disk<u64>, acknowledged: u64, lost: Vec<u64> }
///
/// impl Node for Store {
///     type Msg = u64;
///
///     fn start(&mut self, cx: &mut Cx<'_, u64>) {
///         cx.send(cx.me(), 7); // a write reaches it every millisecond: 7, 8, 9
///     }
///
///     fn message(&mut self, _: Id, value: u64, cx: &mut Cx<'_, u64>) {
///         self.disk.write(value);
///         cx.set_timer(ms(2), self.disk.sync_begin()); // this disk takes 2 ms
///         if value < 9 { cx.send(cx.me(), value + 1) }
///     }
///
///     fn timer(&mut self, sync: u64, _: &mut Cx<'_, u64>) {
///         self.disk.sync_done(sync);
///         self.acknowledged = sync;
///     }
///
///     fn crash(&mut self) {
///         self.lost = self.disk.crash();
///     }
///
///     fn restart(&mut self, _: &mut Cx<'_, u64>) {} // resumes from its log
/// }
///
/// let mut sim = Sim::new(1, Dist::Constant(ms(1)));
/// sim.add(Store { disk: Disk::new(), acknowledged: 0, lost: vec![] });
/// let fault = Fault { who: FaultTarget::One(0), what: FaultKind::Crash, from: us(3_500), lasting: us(1) };
/// sim.faults(Schedule(vec![fault]));
/// sim.run_until(ms(20));
/// let store = sim.node(0);
/// assert_eq!((store.disk.all(), store.acknowledged), (&[7][..], 1));
/// assert_eq!(store.lost, [8, 9]); // written at 2 and 3 ms, safe at 4 and 5 ms
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk<T> {
    records: Vec<T>,
    /// Number of durable records.
    synced: usize,
    /// Most records covered by any sync started since the last crash.
    begun: usize,
}

impl<T> Default for Disk<T> {
    fn default() -> Self {
        Disk::new()
    }
}

impl<T> Disk<T> {
    /// An empty disk.
    pub const fn new() -> Self {
        Disk { records: Vec::new(), synced: 0, begun: 0 }
    }

    /// Appends an unsynced record and returns its index.
    pub fn write(&mut self, record: T) -> u64 {
        self.records.push(record);
        self.records.len() as u64 - 1
    }

    /// How many records a crash would lose now.
    pub fn pending(&self) -> usize {
        self.records.len() - self.synced
    }

    /// Starts syncing everything written so far. Returns the number of records covered, to pass to [`Disk::sync_done`].
    ///
    /// Syncs may overlap and complete in any order.
    #[must_use = "pass this to `sync_done` when the sync completes"]
    pub fn sync_begin(&mut self) -> u64 {
        self.begun = self.records.len();
        self.begun as u64
    }

    /// Completes a sync, making its records durable.
    ///
    /// # Panics
    /// If no sync started since the last crash covers that many records.
    pub fn sync_done(&mut self, sync: u64) {
        assert!(
            sync <= self.begun as u64,
            "a sync of {sync} records completed, but syncs started since the last crash cover only {}",
            self.begun
        );
        self.synced = self.synced.max(sync as usize);
    }

    /// The durable records.
    pub fn synced(&self) -> &[T] {
        &self.records[..self.synced]
    }

    /// All records, synced or not, as the running node reads them.
    pub fn all(&self) -> &[T] {
        &self.records
    }

    /// Discards the unsynced records and returns them, so that callers can count lost writes.
    pub fn crash(&mut self) -> Vec<T> {
        self.begun = self.synced;
        self.records.split_off(self.synced)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indices_resume_from_the_durable_end_after_a_crash() {
        let mut disk = Disk::new();
        assert_eq!((disk.write(1), disk.write(2)), (0, 1));
        let sync = disk.sync_begin();
        disk.sync_done(sync);
        assert_eq!(disk.write(3), 2);
        assert_eq!(disk.crash(), [3]);
        assert_eq!(disk.write(4), 2);
        assert_eq!((disk.synced(), disk.all()), (&[1, 2][..], &[1, 2, 4][..]));
    }

    #[test]
    fn syncs_may_end_in_any_order() {
        let mut disk = Disk::new();
        disk.write('a');
        let first = disk.sync_begin();
        disk.write('b');
        let second = disk.sync_begin();
        disk.write('c');
        disk.sync_done(second);
        assert_eq!((disk.synced(), disk.pending()), (&['a', 'b'][..], 1));
        disk.sync_done(first); // durability never regresses
        assert_eq!(disk.synced(), ['a', 'b']);
    }

    #[test]
    fn a_crash_in_the_middle_of_a_sync_loses_what_it_covered() {
        let mut disk = Disk::default();
        disk.write(1);
        let sync = disk.sync_begin();
        assert_eq!(sync, 1);
        assert_eq!(disk.crash(), [1]);
        assert_eq!((disk.all().len(), disk.pending()), (0, 0));
    }

    #[test]
    #[should_panic(expected = "a sync of 2 records completed, but syncs started since the last crash cover only 0")]
    fn completing_a_sync_from_before_a_crash_panics() {
        let mut disk = Disk::new();
        disk.write(1);
        disk.write(2);
        let sync = disk.sync_begin();
        disk.crash();
        disk.write(3);
        disk.write(4);
        disk.sync_done(sync);
    }
}
