//! End-to-end checks of each way to obtain the project. Every one needs a cold build, so they run nightly.

use super::sandbox::{Sandbox, commit_all};
use super::server::Server;
use super::{book, expect, testing};
use crate::repo;
use anyhow::{Result, ensure};
use regex::Regex;
use xshell::{Shell, cmd};

const CRATES_IO_LIMIT: usize = 10_000_000;

/// Runs the README's first commands as a new user would.
pub(super) fn fresh_clone(source: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(source)?;
    let sh = &sandbox.sh;
    expect::failure(cmd!(sh, "cargo test -p races leases_1"), "Moves on offer")?;
    let server = Server::start(cmd!(sh, "cargo book"))?;
    for page in ["method.html", "assets/labs/calculators.js", "assets/labs/system.js"] {
        server.get(sh, page)?;
    }
    for folder in repo::design_folders(sh, &[])? {
        server.get(sh, &format!("designs/{folder}/"))?;
        server.get(sh, &format!("assets/labs/{}.js", &folder[..2]))?;
    }
    // Chromium's own sandbox is unavailable both to root and on GitHub's runners.
    let (chromium, profile, url) = (book::chromium(sh)?, sandbox.path().join("browser"), &server.url);
    let page = cmd!(
        sh,
        "timeout 120 {chromium} --headless=new --no-sandbox --disable-gpu --user-data-dir={profile}"
    )
    .args(["--disable-background-networking", "--no-first-run", "--dump-dom", url])
    .envs([("HOME", &profile), ("XDG_CONFIG_HOME", &profile)])
    .read()?;
    let contents = Regex::new(r#"(?s)id="contents".*<a [^>]*aria-current"#)?;
    ensure!(
        contents.is_match(&page),
        "the page's scripts did not fill in the table of contents"
    );
    server.interrupt(sh)?;
    cmd!(sh, "cargo test").run()?;
    testing::tools(sh)?;
    expect::contains(&cmd!(sh, "cargo learn").read()?, "01/predict")?;
    sandbox.expect_no_stray_files()
}

/// `dsr` must fit on crates.io, and create the same folder whether it is installed from its package, from a shallow
/// clone or from git.
pub(super) fn package(source: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(source)?;
    let (sh, clone) = (&sandbox.sh, sandbox.sh.current_dir());
    cmd!(sh, "cargo package --quiet --locked --no-verify --package dsr").run()?;
    sh.change_dir(sandbox.path());
    let name = concat!("dsr-", env!("CARGO_PKG_VERSION"));
    let package = clone.join(format!("target/package/{name}.crate"));
    ensure!(
        sh.read_binary_file(&package)?.len() < CRATES_IO_LIMIT,
        "the package is too large for crates.io"
    );
    cmd!(sh, "tar -xzf {package}").run()?;
    let url = format!("file://{}", clone.display());
    cmd!(sh, "git clone --quiet --depth 1 {url} dsr-source").run()?;
    isolate_git_cache(&sandbox)?;
    for (root, origin) in [
        ("package", format!("--path={name}")),
        ("shallow", "--path=dsr-source/crates/dsr".into()),
        ("git", format!("--git={url}")),
    ] {
        cmd!(
            sh,
            "cargo install --quiet --locked --debug --target-dir target --root {root} {origin} dsr"
        )
        .run()?;
        let dsr = sandbox.path().join(root).join("bin/dsr");
        cmd!(sh, "{dsr} new {root}/folder").run()?;
    }
    Ok(cmd!(
        sh,
        "diff --recursive --from-file=package/folder shallow/folder git/folder"
    )
    .run()?)
}

/// The example in `docs/own-workbook` must print its documented verdict, and pass once its answer is corrected.
pub(super) fn own_workbook(source: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(source)?;
    let sh = &sandbox.sh;
    sh.change_dir("docs/own-workbook");
    let output = expect::failure(cmd!(sh, "cargo test --quiet"), "FAILED")?;
    for line in sh.read_file("verdict.txt")?.lines() {
        expect::contains(&output, &format!("\n{line}\n"))?;
    }
    sh.write_file(
        "src/answer.rs",
        sh.read_file("src/answer.rs")?.replace("as usize", "as usize + 2"),
    )?;
    Ok(cmd!(sh, "cargo test --quiet").run()?)
}

/// A copy without solutions must still grade a submission.
pub(super) fn course_copy(source: &Shell) -> Result<()> {
    let sandbox = Sandbox::with_working_tree(source)?;
    let sh = &sandbox.sh;
    // The grader links every design, and a calculate step simulates none.
    sandbox.set_designs_opt_level(0)?;
    let answer = "01-photo-store/src/step2_calculate.rs";
    // A macro is outside the interpreter's subset, so the script must compile this answer.
    let source = sh.read_file(format!("solutions/{answer}"))? + "macro_rules! nothing { () => {} }\n";
    sh.write_file(format!("../submission/exercises/{answer}"), source)?;
    crate::course::remove_solutions(sh)?;
    commit_all(sh)?;
    cmd!(sh, "bash scripts/grade --compile ../submission ../points.csv")
        .env("DSR_DESIGNS", "01")
        .run()?;
    let points = sh.read_file("../points.csv")?;
    let solved = points
        .lines()
        .any(|row| row.contains("01/calculate,") && row.contains(",solved,"));
    ensure!(solved, "{points}\nthe reference solution was not graded as solved");
    Ok(())
}

/// Keeps cargo's checkouts of temporary repositories out of the real `CARGO_HOME`.
fn isolate_git_cache(sandbox: &Sandbox) -> Result<()> {
    let sh = &sandbox.sh;
    let (real, private) = (sh.var("CARGO_HOME")?, sh.create_dir(sandbox.path().join("cargo"))?);
    cmd!(sh, "ln -s {real}/registry {real}/config.toml {real}/config {private}").run()?;
    sh.set_var("CARGO_HOME", private);
    Ok(())
}
