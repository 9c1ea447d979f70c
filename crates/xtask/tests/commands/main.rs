//! Integration tests that run the xtask executable in a minimal clone.

#![cfg(unix)]

#[path = "../../../terminal/learn/tests/commands/fixture.rs"]
#[allow(dead_code, reason = "the learner's tests use the rest of it")]
mod fixture;
mod new_design;
mod verify;

/// The program that a clone runs.
const PROGRAM: &str = env!("CARGO_BIN_EXE_xtask");
