//! What a test tells a fake program to do. The tests include this file too.

use serde::{Deserialize, Serialize};
use std::path::PathBuf;

/// One instruction. A fake follows its instructions in order, and then behaves as usual unless it has exited.
#[derive(Serialize, Deserialize)]
pub(crate) enum Stub {
    /// Follows the instructions if this is one of the arguments.
    IfArgument(String, Vec<Stub>),
    /// Follows the instructions if this environment variable is set.
    IfSet(String, Vec<Stub>),
    /// Follows the instructions if an environment variable has this value.
    IfEquals(String, String, Vec<Stub>),
    Print(String),
    /// Prints to standard error.
    Warn(String),
    PrintArguments,
    PrintForever(String),
    /// Writes a verdict, given as its file name and JSON.
    Verdict(String, String),
    /// Writes a file, unless it already has this text.
    Write(PathBuf, String),
    /// Saves standard input in this file.
    SaveInput(PathBuf),
    /// Waits until this file is not empty. After a minute, exits with an error.
    WaitFor(PathBuf),
    /// Exits as the harness would after the selected tests, given the output of a whole step that fails.
    FailTests(String),
    /// Adds the process ID to `pids`, and waits to be killed or for the test to end.
    Hang,
    Exit(i32),
}
