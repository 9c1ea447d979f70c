//! Assertions about a command's output that return errors instead of panicking.

use anyhow::{Result, ensure};
use xshell::Cmd;

/// Runs a command and returns whether it succeeded, with its standard output and standard error.
pub(super) fn capture(command: Cmd) -> Result<(bool, String)> {
    println!("$ {command}");
    let output = command.ignore_status().output()?;
    Ok((
        output.status.success(),
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into(),
    ))
}

/// Runs a command that must fail and mention `message`. Returns its output.
pub(super) fn failure(command: Cmd, message: &str) -> Result<String> {
    let (succeeded, output) = capture(command)?;
    ensure!(!succeeded, "{output}\nthe command should have failed");
    contains(&output, message)?;
    Ok(output)
}

pub(super) fn contains(output: &str, expected: &str) -> Result<()> {
    ensure!(
        output.contains(expected),
        "{output}\nthe output above should contain {expected:?}"
    );
    Ok(())
}
