//! Builds the book with its labs, and tests it in browsers.

use super::{Suite, output_dir, watchdog};
use crate::{labs, repo};
use anyhow::{Context, Result, ensure};
use std::path::PathBuf;
use std::time::Duration;
use xshell::{Shell, cmd};

/// Every script in `tests/browser` is a check, except for these libraries and tools.
const NOT_CHECKS: &[&str] = &[
    "axe",
    "browser",
    "colour-fallback",
    "contact-sheets",
    "drill-times",
    "figures",
    "goal-sweep",
    "goals",
    "lab-times",
    "profile",
    "room-server",
    "serve",
    "verdict-times",
    "widgets",
    "workspace-actions",
];
/// The check that is a folder of Playwright tests. It takes longest, so it starts first.
const WORKSPACE: &str = "workspace";
/// These start next, so that no long check is left running alone at the end.
const SLOWEST_CHECKS: &[&str] = &[
    "designs", "labs", "pages", "paper", "places", "sheets", "states", "storage", "system",
];

/// These test behaviour that the headless shell lacks, such as blocking insecure downloads.
const NEED_FULL_BROWSER: &[&str] = &["phones"];

/// How long a script may go without a check. This is above the scripts' 3-minute wait for a page, whose error says
/// more, and below their 10-minute protocol timeout.
const STALL_LIMIT: Duration = Duration::from_secs(5 * 60);
/// With every design, a single check runs axe-core on the whole printed book.
const NIGHTLY_STALL_LIMIT: Duration = Duration::from_secs(15 * 60);

/// Collects the modules to test. CI takes the committed ones, which a clone serves, and the nightly suite compiles
/// those that are stale. For a release, none is.
pub(super) fn build_labs(sh: &Shell, suite: Suite) -> Result<()> {
    let (xtask, labs) = (std::env::current_exe()?, output_dir(sh).join("labs"));
    sh.remove_path(&labs)?;
    match suite {
        Suite::Ci => labs::copy_committed(&sh.current_dir(), &labs),
        Suite::Nightly => Ok(cmd!(sh, "{xtask} labs --out {labs} --reuse").run()?),
    }
}

/// Makes later commands use the modules from [`build_labs`].
pub(super) fn use_built_labs(sh: &Shell) {
    sh.set_var("DSR_LABS_DIR", output_dir(sh).join("labs"));
}

/// In CI, this also fails if a result that the book uses is not committed, or differs from the committed one.
pub(super) fn build(sh: &Shell, suite: Suite) -> Result<()> {
    use_built_labs(sh);
    let command: &[&str] = match suite {
        Suite::Ci => &["compute", "--check"],
        Suite::Nightly => &["build"],
    };
    Ok(cmd!(sh, "cargo book {command...} --dest")
        .arg(output_dir(sh).join("book"))
        .run()?)
}

pub(super) fn check(sh: &Shell) -> Result<()> {
    Ok(cmd!(sh, "cargo book check --built")
        .arg(output_dir(sh).join("book"))
        .run()?)
}

/// Checks the fonts, KaTeX files and script bundles against their published packages. fontTools needs Python.
pub(super) fn third_party_assets(sh: &Shell) -> Result<()> {
    let scratch = tempfile::tempdir()?;
    let venv = scratch.path();
    cmd!(sh, "python3 -m venv {venv}").run()?;
    let python = venv.join("bin/python");
    cmd!(sh, "{python} -m pip install --quiet fonttools==4.68.0 brotli==1.2.1").run()?;
    cmd!(sh, "{python} scripts/vendor/fonts.py --check").run()?;
    Ok(cmd!(sh, "npm run vendor:check").run()?)
}

pub(super) fn install_npm_packages(sh: &Shell) -> Result<()> {
    let major: u32 = cmd!(sh, "node --print parseInt(process.versions.node).toString()")
        .read()?
        .parse()?;
    ensure!(major >= 20, "Node {major} is too old; install version 20 or newer");
    // `npm ci` always starts from scratch, so skip it while the lock file is unchanged.
    let (lock, stamp) = (sh.read_file("package-lock.json")?, "node_modules/.made-from");
    if !sh.read_file(stamp).is_ok_and(|installed| installed == lock) {
        cmd!(
            sh,
            "npm ci --no-progress --no-audit --no-fund --loglevel=error --ignore-scripts"
        )
        .run()?;
        sh.write_file(stamp, lock)?;
    }
    Ok(())
}

pub(super) fn chromium(sh: &Shell) -> Result<PathBuf> {
    let installed = || repo::find_program(&["google-chrome", "chromium", "chromium-browser"]);
    sh.var_os("CHROMIUM")
        .map(PathBuf::from)
        .or_else(installed)
        .context("Chromium was not found; install it or set CHROMIUM")
}

/// Prefers the headless shell, which opens a page in half the CPU time because it builds no browser window.
fn chromium_for(sh: &Shell, check: &str) -> Result<PathBuf> {
    repo::find_program(&["chromium-headless-shell"])
        .filter(|_| sh.var_os("CHROMIUM").is_none() && !NEED_FULL_BROWSER.contains(&check))
        .map_or_else(|| chromium(sh), Ok)
}

pub(super) fn browser_checks(sh: &Shell) -> Result<Vec<String>> {
    let files = sh.read_dir("tests/browser")?;
    let scripts = files
        .iter()
        .filter_map(|path| path.file_name()?.to_str()?.strip_suffix(".mjs"));
    let mut checks: Vec<_> = scripts.filter(|name| !NOT_CHECKS.contains(name)).collect();
    checks.sort_by_key(|name| !SLOWEST_CHECKS.contains(name));
    checks.insert(0, WORKSPACE);
    Ok(checks.into_iter().map(String::from).collect())
}

/// Runs one browser check on the given designs, or on all of them if the list is empty.
pub(super) fn browser_check(sh: &Shell, name: &str, designs: &[&str]) -> Result<()> {
    run_browser_check(sh, name, designs).inspect_err(|_| {
        let stale = labs::stale_modules(&sh.current_dir(), &output_dir(sh).join("labs")).unwrap_or_default();
        if !stale.is_empty() {
            println!(
                "These modules are stale: {}. If the failing page uses one, its scripts may need a newer build; run \
                 `cargo xtask regenerate NAME`.",
                stale.join(", ")
            );
        }
    })
}

fn run_browser_check(sh: &Shell, name: &str, designs: &[&str]) -> Result<()> {
    use_built_labs(sh);
    sh.set_var("CHROMIUM", chromium_for(sh, name)?);
    sh.set_var("DSR_PROGRAM", super::folder::artifacts(sh).0);
    if let (None, Some(firefox)) = (sh.var_os("FIREFOX"), repo::find_program(&["firefox-esr", "firefox"])) {
        sh.set_var("FIREFOX", firefox);
    }
    if designs.is_empty() {
        sh.set_var("EACH", "all");
    } else {
        sh.set_var("DESIGNS", designs.join(" "));
    }
    // `origin` tests dsr's server rather than the pages.
    let subject = if name == "origin" {
        super::folder::artifacts(sh).0
    } else {
        output_dir(sh).join("book")
    };
    if name == WORKSPACE {
        return Ok(cmd!(sh, "npm test").env("BOOK", subject).run()?);
    }
    let limit = if designs.is_empty() {
        NIGHTLY_STALL_LIMIT
    } else {
        STALL_LIMIT
    };
    watchdog::run(|| cmd!(sh, "node tests/browser/{name}.mjs {subject}"), limit)
}
