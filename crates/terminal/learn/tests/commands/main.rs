//! End-to-end tests of the `learn` binary in a temporary workspace.
//!
//! Cargo and the exercises' tests are replaced by `examples/fake`, so these tests are fast. Real builds are covered by
//! `crates/terminal/workbook/tests/builds.rs` and `cargo learn verify`. A test is for Unix only if it needs a
//! pseudoterminal, a signal, a symbolic link or a shell.

mod all;
mod answers;
mod board;
mod calibration;
mod checks;
#[cfg(unix)]
mod confirmations;
#[cfg(unix)]
mod course;
mod customers;
mod delegation;
mod doctor;
mod drills;
mod early_failures;
mod exit_note;
mod experiments;
mod export_warnings;
#[cfg_attr(not(unix), allow(dead_code, reason = "the tests for Unix use the rest of it"))]
mod fixture;
mod killed;
mod names;
#[cfg(unix)]
mod pager;
mod prices;
mod printing;
#[cfg(unix)]
mod pty;
mod races;
mod reading;
mod records;
mod replaced_questions;
mod replays;
mod report;
mod resets;
mod scorecards;
#[cfg(unix)]
mod screen;
#[cfg(unix)]
mod screen_pages;
#[cfg(unix)]
mod searching;
mod shortcuts;
#[cfg(unix)]
mod terminal;
#[cfg(unix)]
mod typing;
mod unlocking;
mod verdict_data;
mod watching;
mod worksheets;

/// The binary under test.
const PROGRAM: &str = env!("CARGO_BIN_EXE_learn");
