//! Runs a learner's code on a separate thread, catching panics and enforcing a timeout.

use crate::capture;
use crate::watchdog::Watchdog;
use std::any::Any;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc;
use std::time::Duration;

/// Why guarded code gave no result.
#[derive(Clone, Debug, PartialEq)]
pub enum Fault {
    /// It reached a `todo!` with this message.
    Todo(String),
    /// It panicked with this message.
    Panic(String),
    /// It did not return within this many seconds.
    Timeout(u64),
}

impl Fault {
    /// The fault for a panic with this message.
    pub fn of_panic(message: &str) -> Fault {
        match message.strip_prefix("not yet implemented") {
            Some(rest) => Fault::Todo(rest.trim_start_matches(": ").into()),
            None => Fault::Panic(message.into()),
        }
    }
}

/// The timeout for an answer, in seconds. Judging takes about 1 s; the rest is headroom for slow machines. `cargo
/// learn` kills the test process after 20 s.
pub const TIMEOUT_S: u64 = 16;
/// How often to poll the watchdog.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// Runs `work` on a thread of its own.
///
/// A hung thread cannot be killed, so it is detached and ends with the test process.
///
/// WebAssembly has no threads, clock or unwinding, so there `work` is called directly: a panic traps, and the host must
/// enforce the timeout. [`capture::Options::known_faults`] turns a trap into the usual verdict.
///
/// # Errors
/// The code is unimplemented, panicked or timed out.
pub fn run<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> Result<T, Fault> {
    capture::enter_guard()?;
    let result = if cfg!(target_arch = "wasm32") {
        Ok(work())
    } else {
        within(Duration::from_secs(TIMEOUT_S), work)
    };
    capture::leave_guard();
    result
}

fn within<T: Send + 'static>(timeout: Duration, work: impl FnOnce() -> T + Send + 'static) -> Result<T, Fault> {
    let result = run_on_thread(timeout, Box::new(|| Box::new(work())))?;
    Ok(*result.downcast().expect("what `work` gave"))
}

type Erased = Box<dyn Any + Send>;

/// Type-erased, because monomorphising threads and channels would account for a fifth of the designs' compiled code.
fn run_on_thread(timeout: Duration, work: Box<dyn FnOnce() -> Erased + Send>) -> Result<Erased, Fault> {
    let (sender, receiver) = mpsc::channel();
    let thread = std::thread::Builder::new()
        // Leave room for deeply recursive answers.
        .stack_size(8 << 20)
        .spawn(move || {
            let result = catch_unwind(AssertUnwindSafe(work));
            // The receiver is only dropped after a timeout.
            let _ = sender.send(result.map_err(|payload| panic_message(payload.as_ref())));
        })
        .map_err(|e| Fault::Panic(format!("cannot start a thread: {e}")))?;
    let watchdog = Watchdog::for_current_process(timeout);
    let result = loop {
        match receiver.recv_timeout(POLL_INTERVAL.min(timeout)) {
            Ok(result) => break result,
            Err(_) if watchdog.has_expired() => return Err(Fault::Timeout(timeout.as_secs())),
            Err(_) => {}
        }
    };
    let _ = thread.join();
    result.map_err(|message| Fault::of_panic(&message))
}

fn panic_message(payload: &(dyn Any + Send)) -> String {
    payload
        .downcast_ref::<&str>()
        .map(|s| (*s).to_owned())
        .or_else(|| payload.downcast_ref::<String>().cloned())
        .unwrap_or_else(|| "(no panic message)".into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn returns_the_result() {
        assert_eq!(run(|| 6 * 7), Ok(42));
    }

    #[test]
    #[allow(clippy::todo)]
    fn distinguishes_todo_from_panic() {
        assert_eq!(
            run(|| -> u32 { todo!("write me") }),
            Err(Fault::Todo("write me".into()))
        );
        assert_eq!(run(|| -> u32 { panic!("no {}", 1) }), Err(Fault::Panic("no 1".into())));
    }

    #[test]
    fn infinite_loop_times_out() {
        let endless = || loop {
            std::thread::sleep(Duration::from_millis(5));
        };
        assert_eq!(
            within(Duration::from_millis(50), endless),
            Err::<u32, _>(Fault::Timeout(0))
        );
    }
}
