//! Ends an exercise's plain `cargo test` at its first timeout.
//!
//! The harness shows failures only after the last test, and every test that reaches the loop would wait again while the
//! hung threads compete for the CPU. The step has already failed. The unfinished tests get no result, since they may
//! never reach the loop.

use super::{Report, compact};
use crate::verdict::{Kind, Verdict};
use std::io::{self, Write};
use std::process;
use std::sync::{Mutex, PoisonError};

/// The harness's exit code for a failed test.
const FAILED: i32 = 101;

/// Remembers a failure. If it is a timeout, prints every failure so far and exits.
pub(super) fn exit_at_first(report: &Report, package: &str) {
    // Exiting discards the harness's own copies.
    static FAILURES: Mutex<String> = Mutex::new(String::new());
    let Verdict { step, test, .. } = &report.verdict;
    let mut failures = FAILURES.lock().unwrap_or_else(PoisonError::into_inner);
    failures.push_str(&format!("\n{}", compact::text(report)));
    if report.kind == Kind::Timeout {
        // The harness would capture `eprintln!`.
        let _ = writeln!(
            io::stderr().lock(),
            "\n{failures}\nYour code was still running, so any unfinished tests of this step were cancelled.\n\
             To see what it prints: cargo test -p {package} --test {step} {test} -- --exact --nocapture\n"
        );
        process::exit(FAILED);
    }
}
