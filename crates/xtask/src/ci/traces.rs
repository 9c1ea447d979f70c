//! Imports traces from the real OpenTelemetry SDK for Python.

use super::reality;
use anyhow::Result;
use tempfile::TempDir;
use xshell::{Shell, cmd};

pub(super) fn import_from_sdk(sh: &Shell) -> Result<()> {
    let venv = virtual_environment(sh, "tests/traces/requirements.txt")?;
    let python = venv.path().join("bin/python");
    Ok(cmd!(sh, "{python} tests/traces/check.py cargo learn system").run()?)
}

/// Runs reality check R7, which finds gunicorn on the `PATH`.
pub(super) fn predict_imported_shop(sh: &Shell) -> Result<()> {
    let venv = virtual_environment(sh, "crates/evidence/reality/src/checks/imported_shop/requirements.txt")?;
    let _path = sh.push_env("PATH", format!("{}/bin:{}", venv.path().display(), sh.var("PATH")?));
    reality::check(sh, "R7")
}

pub(super) fn virtual_environment(sh: &Shell, requirements: &str) -> Result<TempDir> {
    let folder = tempfile::tempdir()?;
    let venv = folder.path();
    cmd!(sh, "python3 -m venv {venv}").run()?;
    let python = venv.join("bin/python");
    cmd!(
        sh,
        "{python} -m pip install --quiet --no-deps --requirement {requirements}"
    )
    .run()?;
    Ok(folder)
}
