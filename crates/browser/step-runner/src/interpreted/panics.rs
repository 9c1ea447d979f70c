//! Recovers from a panic, natively by catching it and in WebAssembly after the trap.

use judge::verdict::TestId;
use std::cell::RefCell;
use std::panic::{self, AssertUnwindSafe};

thread_local! {
    /// What was running when the module trapped.
    static TASK: RefCell<Option<Task>> = const { RefCell::new(None) };
    static MESSAGE: RefCell<Option<String>> = const { RefCell::new(None) };
}

/// Work that can panic because of what an answer says.
pub(super) enum Task {
    /// Constants are evaluated during the check, and may call a design's functions.
    Check,
    Test {
        design: &'static str,
        id: TestId,
    },
}

/// Runs `work`. Returns `None` if it panics, and [`take`] then has the details.
pub(super) fn attempt<T>(task: Task, work: impl FnOnce() -> T) -> Option<T> {
    if cfg!(target_arch = "wasm32") {
        panic::set_hook(Box::new(|info| MESSAGE.set(info.payload_as_str().map(String::from))));
    }
    TASK.set(Some(task));
    match panic::catch_unwind(AssertUnwindSafe(work)) {
        Ok(result) => {
            TASK.take();
            Some(result)
        }
        Err(payload) => {
            let text = payload.downcast_ref::<&str>().map(ToString::to_string);
            MESSAGE.set(text.or_else(|| payload.downcast_ref().cloned()));
            None
        }
    }
}

/// The task that did not finish, and the panic's message. Running out of memory or stack leaves no message.
pub(super) fn take() -> Option<(Task, Option<String>)> {
    Some((TASK.take()?, MESSAGE.take()))
}
