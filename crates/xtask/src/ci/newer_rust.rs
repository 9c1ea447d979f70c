//! Repeats the tests that call rustc or cargo with the newest installed toolchain.

use anyhow::{Context, Result};
use xshell::{Shell, cmd};

/// Cargo commands. Tests that link this workspace's libraries need the compiler that built them.
const TESTS: [&str; 4] = [
    "test-all --test language --test builds",
    "test-all --test language -- --ignored generated:: grown:: --skip nightly_",
    "test --package book --lib --test book -- simulator:: repository::",
    "test --package learn --test commands -- doctor:: dispute",
];

pub(super) fn check(sh: &Shell) -> Result<()> {
    let current = version(&cmd!(sh, "rustc --version").read()?).context("cannot read rustc's version")?;
    let installed = cmd!(sh, "rustup toolchain list").read().unwrap_or_default();
    let toolchains = installed.lines().filter_map(|line| {
        let name = line.split(' ').next()?;
        Some((
            version(&cmd!(sh, "rustup run {name} rustc --version").read().ok()?)?,
            name,
        ))
    });
    let Some((_, name)) = toolchains.filter(|(version, _)| *version > current).max() else {
        println!("SKIPPED: `rustup toolchain list` shows no toolchain that is newer than the current one");
        return Ok(());
    };
    // Only the test binaries get the variables, or this workspace would be rebuilt too.
    let mut runner = vec!["env".to_owned()];
    for (variable, tool) in [("RUSTC", "rustc"), ("CARGO", "cargo")] {
        let path = cmd!(sh, "rustup which --toolchain {name} {tool}").read()?;
        runner.push(format!("{variable}={path}"));
    }
    let config = format!("target.'cfg(all())'.runner = {}", toml::Value::from(runner));
    for tests in TESTS {
        cmd!(sh, "cargo --locked --config {config}")
            .args(tests.split(' '))
            .run()?;
    }
    Ok(())
}

/// The numbers in the output of `rustc --version`.
fn version(output: &str) -> Option<Vec<u32>> {
    let numbers = output.split([' ', '-']).nth(1)?.split('.');
    numbers.map(|number| number.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn versions_compare_as_numbers() {
        assert_eq!(version("rustc 1.97.0-nightly (abc 2026-05-01)"), Some(vec![1, 97, 0]));
        assert!(version("rustc 1.100.0-beta.2") > version("rustc 1.99.1"));
        assert_eq!(version("no installed toolchains"), None);
    }
}
