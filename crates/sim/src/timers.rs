//! A generational slab of timers with lazy, constant-time cancellation.

/// A handle to a timer. Cancelling it after it has fired does nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct TimerId {
    slot: u32,
    generation: u32,
}

#[derive(Clone, Debug)]
struct Slot {
    tag: u64,
    /// Incremented when the slot is freed, which invalidates earlier [`TimerId`]s.
    generation: u32,
    armed: bool,
}

/// Pending timers. A slot stays allocated until its event is popped, even if cancelled, so events need only the index.
#[derive(Clone, Debug, Default)]
pub(crate) struct Timers {
    slots: Vec<Slot>,
    free: Vec<u32>,
}

impl Timers {
    #[inline]
    pub(crate) fn set(&mut self, tag: u64) -> TimerId {
        if let Some(slot) = self.free.pop() {
            let s = &mut self.slots[slot as usize];
            s.tag = tag;
            s.armed = true;
            return TimerId { slot, generation: s.generation };
        }
        let slot = u32::try_from(self.slots.len()).expect("at most 2³² timers at a time");
        self.slots.push(Slot { tag, generation: 0, armed: true });
        TimerId { slot, generation: 0 }
    }

    #[inline]
    pub(crate) fn cancel(&mut self, id: TimerId) {
        let s = &mut self.slots[id.slot as usize];
        if s.generation == id.generation {
            s.armed = false; // its event is skipped when it surfaces
        }
    }

    /// Cancels a timer by slot index.
    pub(crate) fn disarm(&mut self, slot: u32) {
        self.slots[slot as usize].armed = false;
    }

    /// Whether the timer will still fire.
    #[inline]
    pub(crate) fn armed(&self, slot: u32) -> bool {
        self.slots[slot as usize].armed
    }

    /// Frees a popped timer's slot and returns its tag, unless it was cancelled.
    #[inline]
    pub(crate) fn take(&mut self, slot: u32) -> Option<u64> {
        let s = &mut self.slots[slot as usize];
        let tag = s.armed.then_some(s.tag);
        s.armed = false;
        s.generation = s.generation.wrapping_add(1);
        self.free.push(slot);
        tag
    }
}

impl TimerId {
    #[inline]
    pub(crate) fn slot(self) -> u32 {
        self.slot
    }
}
