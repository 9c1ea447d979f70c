//! A worker pool with a queue.

use crate::{Arrival, Discipline, Station};
use serde::{Deserialize, Serialize};

/// A pool's concurrency limit and queue settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Capacity {
    /// Number of workers.
    pub slots: usize,
    /// Maximum queue length; further jobs are rejected. Unbounded if omitted when deserialising.
    #[serde(default = "unbounded")]
    pub queue: usize,
    /// Which waiting job is served next.
    pub discipline: Discipline,
}

fn unbounded() -> usize {
    usize::MAX
}

/// A [`Station`] that tracks each worker's job. It models a thread pool, a disk or a concurrent server.
///
/// Use the worker's index as the tag of the job's completion timer.
///
/// ```
/// use sim::parts::{Capacity, Pool};
/// use sim::{Arrival, Discipline};
/// let mut disk = Pool::new(Capacity { slots: 1, queue: 1, discipline: Discipline::Fifo });
/// assert_eq!(disk.arrive("Ann's photo"), Arrival::Start("Ann's photo"));
/// let slot = disk.serve("Ann's photo"); // and now `cx.set_timer(time, slot)`
/// assert_eq!(disk.arrive("Bob's photo"), Arrival::Queued);
/// assert_eq!(disk.arrive("Cyd's photo"), Arrival::Rejected("Cyd's photo"));
/// assert_eq!(disk.finish(slot), ("Ann's photo", Some("Bob's photo"))); // Bob's is to be served next
/// ```
#[derive(Clone, Debug)]
pub struct Pool<J> {
    station: Station<J>,
    serving: Vec<Option<J>>,
}

impl<J> Pool<J> {
    /// An idle pool.
    ///
    /// # Panics
    /// If `slots` is zero.
    pub fn new(capacity: Capacity) -> Pool<J> {
        let Capacity { slots, queue, discipline } = capacity;
        let serving = (0..slots).map(|_| None).collect();
        Pool { station: Station::new(slots, queue, discipline), serving }
    }

    /// Submits a job. If it starts, pass it to [`Pool::serve`].
    #[inline]
    pub fn arrive(&mut self, job: J) -> Arrival<J> {
        self.station.arrive(job)
    }

    /// Assigns a started job to a free worker and returns the worker's index.
    ///
    /// # Panics
    /// If no worker is free, which means this pool did not start the job.
    #[inline]
    pub fn serve(&mut self, job: J) -> u64 {
        let free = self.serving.iter().position(Option::is_none);
        let free = free.expect("a station starts no more jobs than it has slots");
        self.serving[free] = Some(job);
        free as u64
    }

    /// Completes a worker's job. Returns it and the next queued job, which must be passed to [`Pool::serve`].
    ///
    /// # Panics
    /// If the worker is idle.
    #[inline]
    pub fn finish(&mut self, slot: u64) -> (J, Option<J>) {
        let done = self.serving[slot as usize].take().expect("a job is in this slot");
        (done, self.station.leave())
    }

    /// Removes the first matching job from the queue. Jobs in service are unaffected.
    pub fn withdraw(&mut self, matches: impl FnMut(&J) -> bool) -> Option<J> {
        self.station.withdraw(matches)
    }
}
