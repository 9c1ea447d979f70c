//! End-to-end tests of the `learn` binary in a temporary workspace.
//!
//! Cargo and the exercises' tests are faked with shell scripts, so these tests are fast but Unix-only. Real builds are
//! covered by `crates/terminal/workbook/tests/builds.rs` and `cargo learn verify`.

#![cfg(unix)]

mod all;
mod answers;
mod board;
mod calibration;
mod checks;
mod course;
mod delegation;
mod doctor;
mod drills;
mod export_warnings;
mod fixture;
mod killed;
mod names;
mod pager;
mod printing;
mod pty;
mod races;
mod reading;
mod records;
mod replaced_questions;
mod replays;
mod report;
mod resets;
mod scorecards;
mod screen;
mod screen_pages;
mod shortcuts;
mod terminal;
mod typing;
mod unlocking;
mod verdict_data;
mod watching;
mod worksheets;

/// The binary under test.
const PROGRAM: &str = env!("CARGO_BIN_EXE_learn");
