//! Records station occupancy and late responses for playback, through a thread-local side channel.
//!
//! A [`Station`](crate::Station) has no reference to the engine. During a traced run it reports changes here, and the
//! engine adds the node and timestamp.

use crate::{Id, Time};
use std::cell::{Cell, RefCell};

/// A station's occupancy after a change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Occupancy {
    /// The time of the change.
    pub at: Time,
    /// The node that owns the station.
    pub node: Id,
    /// The station's id, which increases in creation order.
    pub station: u32,
    /// Jobs in service.
    pub busy: u32,
    /// Jobs in the queue.
    pub waiting: u32,
}

/// Identifies a station. All ids compare equal, so that stations compare by state alone.
#[derive(Debug)]
pub(crate) struct StationId(u32);

/// A clone gets a new id, because stations are often cloned from a template.
impl Clone for StationId {
    fn clone(&self) -> StationId {
        StationId::next()
    }
}

impl PartialEq for StationId {
    fn eq(&self, _: &StationId) -> bool {
        true
    }
}

thread_local! {
    static NEXT: Cell<u32> = const { Cell::new(0) };
    static TRACING: Cell<bool> = const { Cell::new(false) };
    static LATE: Cell<bool> = const { Cell::new(false) };
    static CHANGED: RefCell<Vec<(u32, usize, usize)>> = const { RefCell::new(Vec::new()) };
}

impl StationId {
    /// Allocates an id.
    pub(crate) fn next() -> StationId {
        StationId(NEXT.replace(NEXT.get().wrapping_add(1)))
    }

    /// Reports the station's occupancy if tracing is enabled.
    #[inline]
    pub(crate) fn report(&self, busy: usize, waiting: usize) {
        if TRACING.get() {
            self.note(busy, waiting);
        }
    }

    #[cold]
    fn note(&self, busy: usize, waiting: usize) {
        CHANGED.with_borrow_mut(|changed| match changed.last_mut() {
            Some(last) if last.0 == self.0 => *last = (self.0, busy, waiting),
            _ => changed.push((self.0, busy, waiting)),
        });
    }
}

/// Marks the current message as late, because it refers to a closed request.
#[cold]
pub(crate) fn mark_late() {
    LATE.set(true);
}

/// Returns and clears the late flag.
pub(crate) fn take_late() -> bool {
    LATE.replace(false)
}

/// Enables or disables recording on this thread, and returns the previous setting.
pub(crate) fn set_tracing(on: bool) -> bool {
    TRACING.replace(on)
}

/// Drains the reported changes and attributes them to `node`.
pub(crate) fn take(at: Time, node: Id, into: &mut Vec<Occupancy>) {
    let level = |(station, busy, waiting): (u32, usize, usize)| Occupancy {
        at,
        node,
        station,
        busy: busy as u32,
        waiting: waiting.min(u32::MAX as usize) as u32,
    };
    CHANGED.with_borrow_mut(|changed| into.extend(changed.drain(..).map(level)));
}
