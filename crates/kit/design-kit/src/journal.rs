//! Lets a model note what happens in a run, for the [example](crate::example) of a failure or a
//! [recording](crate::recording).
//!
//! The journal is off while an answer is judged, and then costs one branch for each entry. It is a thread-local, so
//! that the recorded run is made by the very code that made the judged run, with no extra argument to pass down.

use sim::Time;
use std::any::Any;
use std::cell::{Cell, RefCell};
use std::rc::Rc;

type Reader = Box<dyn FnMut(Time, &dyn Any)>;

thread_local! {
    // Separate from the reader, because a value without a destructor is quicker to reach.
    static IS_ON: Cell<bool> = const { Cell::new(false) };
    static READER: RefCell<Option<Reader>> = const { RefCell::new(None) };
}

/// Whether a run is being recorded. Use it to skip a loop that only records entries.
#[inline(always)]
pub fn is_on() -> bool {
    IS_ON.get()
}

/// Notes something that happened at simulated time `at`. Each design has its own type of entry.
///
/// `entry` is called only during a recording, so it must not draw a random number, call the policy or change the model.
#[inline(always)]
pub fn record<E: 'static>(at: Time, entry: impl FnOnce() -> E) {
    if is_on() {
        deliver(at, &entry());
    }
}

#[cold]
#[inline(never)]
fn deliver(at: Time, entry: &dyn Any) {
    READER.with_borrow_mut(|reader| reader.as_mut().map(|read| read(at, entry)));
}

/// Turns the journal off, even if the run panics.
struct Recording;

impl Drop for Recording {
    fn drop(&mut self) {
        IS_ON.set(false);
        READER.take();
    }
}

/// Calls `run`, and folds each entry of type `E` that it records into a state. Returns both results.
pub fn fold<E: 'static, S: Default + 'static, T>(
    run: impl FnOnce() -> T,
    mut read: impl FnMut(&mut S, Time, &E) + 'static,
) -> (T, S) {
    let state = Rc::new(RefCell::new(S::default()));
    let shared = Rc::clone(&state);
    READER.set(Some(Box::new(move |at, entry| {
        if let Some(entry) = entry.downcast_ref() {
            read(&mut shared.borrow_mut(), at, entry);
        }
    })));
    IS_ON.set(true);
    let _recording = Recording;
    (run(), state.take())
}

#[cfg(test)]
mod tests {
    use super::*;
    use sim::secs;
    use std::panic::catch_unwind;

    fn collect(run: impl FnOnce()) -> Vec<(Time, u8)> {
        fold(run, |entries: &mut Vec<_>, at, entry: &u8| entries.push((at, *entry))).1
    }

    #[test]
    fn entries_are_built_only_during_a_recording() {
        assert_eq!(collect(|| record(secs(1), || 7_u8)), [(secs(1), 7)]);
        record(secs(2), || -> u8 { unreachable!("the journal is off") });
    }

    #[test]
    fn a_panic_ends_the_recording() {
        assert!(catch_unwind(|| collect(|| panic!("a broken policy"))).is_err());
        assert!(!is_on());
    }
}
