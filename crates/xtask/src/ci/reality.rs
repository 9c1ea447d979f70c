//! Runs the reality checks, and decides which of their outcomes fail a step.

use super::coverage::Coverage;
use super::{RETRIED, expect, traces};
use anyhow::{Result, bail, ensure};
use xshell::{Shell, cmd};

/// A measurement falls outside the model's range by chance once in 250 runs, so only repeated misses count.
const ATTEMPTS: u32 = 3;

/// Where `.ci/prerequisites --nightly` installs the servers that Debian 12 lacks.
const SERVERS: &str = "target/servers/bin";

/// The newest major version on conda-forge. `.ci/prerequisites` reads it, and the primers name it.
const NEWEST_POSTGRESQL: &str = "18";

/// Set where every server and root are available, so that skipping a case or a power cut fails the step.
const REQUIRE_SERVERS: &str = "DSR_REQUIRE_SERVERS";

// The exit codes of `cargo reality run` that may be different next time.
const OUT_OF_BAND: i32 = 1;
const MACHINE_BUSY: i32 = 3;
const NOT_MEASURED: i32 = 4;

/// Compares the models with etcd, HAProxy and Redis. A sample is one check for each of them. `cargo reality` skips a
/// server that isn't installed.
pub(super) fn real_servers(sh: &Shell, coverage: Coverage) -> Result<()> {
    // Redis's default case must lose every write, which shows that the kill is not a graceful shutdown.
    let mut checks = vec!["R1 --trials 12", "R2", "R8 --quick --only redis"];
    if coverage == Coverage::Full {
        checks.extend(["R3", "R4"]);
    }
    checks.into_iter().try_for_each(|arguments| check(sh, arguments))
}

/// Checks that real servers still have the outcomes that R8 to R10 report.
pub(super) fn recorded_outcomes(sh: &Shell) -> Result<()> {
    let path = format!("{}:{}", sh.var("PATH")?, sh.current_dir().join(SERVERS).display());
    let _path = sh.push_env("PATH", &path);
    check(sh, "R10 --quick")?;
    let Some(as_root) = options_for_mounting(sh, &path) else {
        let reason = "the power cuts in R8 and R9: they need Linux, loop devices, and root or passwordless sudo";
        ensure!(sh.var_os(REQUIRE_SERVERS).is_none(), "cannot run {reason}");
        println!("SKIPPED {reason}");
        check(sh, "R8 --quick")?;
        return check(sh, "R9 --quick");
    };
    check_with(sh, &as_root, "R8 --quick --power-cut")?;
    check_with(sh, &as_root, "R9 --quick --power-cut")?;
    Ok(cmd!(
        sh,
        "cargo test {as_root...} --locked --package reality --test killed -- --ignored nightly_"
    )
    .run()?)
}

/// Compares design 04's models of retry libraries with the libraries themselves.
pub(super) fn retry_libraries(sh: &Shell) -> Result<()> {
    let venv = traces::virtual_environment(sh, "tests/retry-libraries/requirements.txt")?;
    let python = venv.path().join("bin/python");
    Ok(cmd!(sh, "{python} tests/retry-libraries/check.py").run()?)
}

/// Repeats the tests of the primers' SQL, which `test/slow` runs on the system's PostgreSQL.
pub(super) fn sql_on_newest_postgresql(sh: &Shell) -> Result<()> {
    // Where `.ci/prerequisites --nightly` installs it for an ordinary user, and for root.
    let folders = ["target", "/opt/dsr"].map(|parent| format!("{parent}/postgresql-{NEWEST_POSTGRESQL}/bin"));
    let [users, roots] = folders.map(|folder| sh.current_dir().join(folder));
    let path = format!("{}:{}:{}", users.display(), roots.display(), sh.var("PATH")?);
    let tests = cmd!(
        sh,
        "cargo test --locked --package reality --bin reality primer_sql -- --ignored --show-output"
    );
    let (succeeded, output) = expect::capture(tests.env("PATH", path))?;
    print!("{output}");
    ensure!(succeeded, "the primers' SQL failed; see the output above");
    ensure!(
        all_ran_on(&output, NEWEST_POSTGRESQL),
        "the tests did not all run on PostgreSQL {NEWEST_POSTGRESQL}; install micromamba, and run \
         `.ci/prerequisites --nightly` as this user"
    );
    Ok(())
}

/// The tests also pass if they find another version or none, so each must report the one that it used.
fn all_ran_on(output: &str, major_version: &str) -> bool {
    let ran = output
        .matches(&format!("Testing on PostgreSQL {major_version}."))
        .count();
    ran > 0 && output.contains(&format!("test result: ok. {ran} passed;"))
}

/// Cargo's options for running a program that mounts a disk image, or `None` if that is impossible, as in a container.
fn options_for_mounting(sh: &Shell, path: &str) -> Option<Vec<String>> {
    let path = format!("PATH={path}");
    let can_mount = |runner: &&[&str]| {
        let runner = *runner;
        let probe = cmd!(sh, "env {runner...} unshare --mount test -w /dev/loop-control");
        expect::capture(probe).is_ok_and(|(succeeded, _)| succeeded)
    };
    let runners: [&[&str]; 2] = [&["env"], &["sudo", "-n", "env", &path]];
    let runner = toml::Value::from(runners.into_iter().find(can_mount)?.to_vec());
    // Only the finished program runs as root, so the build's files stay the user's.
    Some(vec![
        "--config".into(),
        format!("target.'cfg(all())'.runner = {runner}"),
    ])
}

pub(super) fn check(sh: &Shell, arguments: &str) -> Result<()> {
    check_with(sh, &[], arguments)
}

fn check_with(sh: &Shell, cargo_options: &[String], arguments: &str) -> Result<()> {
    with_retries(arguments, || {
        let command = cmd!(sh, "cargo run {cargo_options...} --package reality -- run").args(arguments.split(' '));
        let output = command.ignore_status().output()?;
        let text = String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into_owned();
        print!("{text}");
        ensure!(
            sh.var_os(REQUIRE_SERVERS).is_none() || !text.contains("SKIPPED"),
            "{arguments} lacks a server; install it, or unset {REQUIRE_SERVERS}"
        );
        Ok(output.status.code())
    })
}

/// `run` returns the exit code of one attempt.
fn with_retries(arguments: &str, mut run: impl FnMut() -> Result<Option<i32>>) -> Result<()> {
    let mut was_always_busy = true;
    for _ in 0..ATTEMPTS {
        if !was_always_busy {
            println!("{RETRIED} {arguments}: an earlier attempt failed");
        }
        match run()? {
            Some(0) => return Ok(()),
            Some(MACHINE_BUSY) => {}
            Some(OUT_OF_BAND | NOT_MEASURED) => was_always_busy = false,
            _ => bail!("`cargo reality run {arguments}` failed; see its output above"),
        }
    }
    ensure!(
        was_always_busy,
        "{arguments} disagreed with its prediction, or could not be measured, and passed none of {ATTEMPTS} attempts"
    );
    println!("SKIPPED {arguments}: the machine was too busy, or was suspended, in every attempt");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn passes(exit_codes: &[i32]) -> bool {
        let mut exit_codes = exit_codes.iter().copied();
        with_retries("R8", || Ok(exit_codes.next())).is_ok()
    }

    #[test]
    fn the_sql_step_rejects_another_version_a_skip_and_an_empty_run() {
        let accepts = |versions: &[&str], passed: u32| {
            let lines = versions
                .iter()
                .map(|version| format!("Testing on PostgreSQL {version}\n"));
            let result = format!("test result: ok. {passed} passed; 0 failed");
            all_ran_on(&lines.chain([result]).collect::<String>(), "18")
        };
        assert!(accepts(&["18.6", "18.6"], 2));
        assert!(!accepts(&["15.18", "15.18"], 2));
        assert!(!accepts(&["18.6"], 11));
        assert!(!accepts(&[], 2));
        assert!(!accepts(&[], 0));
    }

    /// `reality` tests which code a silent server gets, in `machine/server.rs`.
    #[test]
    fn only_a_busy_machine_excuses_a_check() {
        assert!(!passes(&[NOT_MEASURED, NOT_MEASURED, NOT_MEASURED, 0]));
        assert!(!passes(&[OUT_OF_BAND, OUT_OF_BAND, OUT_OF_BAND, 0]));
        assert!(!passes(&[2, 0]));
        assert!(passes(&[NOT_MEASURED, OUT_OF_BAND, 0]));
        assert!(passes(&[MACHINE_BUSY; 3]));
        assert!(!passes(&[NOT_MEASURED, NOT_MEASURED, MACHINE_BUSY]));
        assert!(!passes(&[MACHINE_BUSY, OUT_OF_BAND, MACHINE_BUSY]));
    }
}
