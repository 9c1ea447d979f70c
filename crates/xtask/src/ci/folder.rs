//! End-to-end checks of the folder that `dsr new` creates, using an archive packed from the working tree.

use super::coverage::Coverage;
use super::sandbox::{Sandbox, commit_all};
use super::server::Server;
use super::{book, expect, output_dir};
use crate::pack::{EMBEDDED_ARCHIVE, lab_scripts};
use crate::repo::{self, RELEASES};
use anyhow::{Context, Result, ensure};
use std::path::PathBuf;
use xshell::{Shell, cmd};

const EXERCISE: &str = "exercises/01-photo-store";
const SOLUTION: &str = "solutions/01-photo-store";
const ANSWER: &str = "src/step2_calculate.rs";
const DRILL: &str = "drills/01.toml";
const RACE: &str = "races/src/leases_1.rs";
/// Spaces and non-ASCII characters expose quoting and encoding bugs.
const FOLDER_NAME: &str = "my Übungen 練習";

/// The executable from [`build_programs`] and the archive from [`pack`].
pub(super) fn artifacts(sh: &Shell) -> (PathBuf, PathBuf) {
    (output_dir(sh).join("bin/dsr"), output_dir(sh).join("workbook.zip.xz"))
}

/// Builds the programs that the folder and browser checks run. Selected together, they have the same features as in
/// `cargo test-all`, so cargo reuses that build. `release/dsr` checks that `dsr` also builds alone.
pub(super) fn build_programs(sh: &Shell) -> Result<()> {
    cmd!(sh, "cargo build --locked --package dsr --package learn --package room").run()?;
    // A later build may replace the original while a check is running it.
    sh.create_dir(output_dir(sh).join("bin"))?;
    Ok(sh.copy_file(repo::target_dir(sh).join("debug/dsr"), artifacts(sh).0)?)
}

pub(super) fn pack(sh: &Shell, coverage: Coverage) -> Result<()> {
    book::use_built_labs(sh);
    let (xtask, (_, archive)) = (std::env::current_exe()?, artifacts(sh));
    let fast = (coverage == Coverage::Sample).then_some("--fast");
    Ok(cmd!(sh, "{xtask} pack {fast...} {archive}").run()?)
}

/// After an update, a folder from any release must equal a new folder, and still contain the learner's answer.
/// `diff` also reports a directory that is left over from a moved crate, even an empty one.
pub(super) fn update(repo: &Shell, coverage: Coverage) -> Result<()> {
    let (dsr, archive) = artifacts(repo);
    let sandbox = Sandbox::new()?;
    let sh = &sandbox.sh;
    let answer = repo.read_file(format!("{SOLUTION}/{ANSWER}"))?;
    cmd!(sh, "{dsr} new expected --from {archive}").run()?;
    sh.write_file(format!("expected/{EXERCISE}/{ANSWER}"), &answer)?;
    for release in coverage.releases(RELEASES.iter().filter(|release| release.has_archive)) {
        let version = release.version;
        release.extract(repo, &[EMBEDDED_ARCHIVE], sandbox.path())?;
        cmd!(sh, "{dsr} new {version} --from {EMBEDDED_ARCHIVE}").run()?;
        let _directory = sh.push_dir(version);
        sh.write_file(format!("{EXERCISE}/{ANSWER}"), &answer)?;
        for folder in sh.read_dir("crates")?.iter().filter(|path| path.is_dir()) {
            sh.write_file(folder.join(".DS_Store"), "")?;
        }
        cmd!(sh, "{dsr} update --from {archive}").run()?;
        cmd!(sh, "diff --recursive --brief --exclude=.DS_Store . ../expected")
            .run()
            .with_context(|| format!("{version} did not update cleanly"))?;
    }
    Ok(())
}

/// Follows a learner from `dsr new` to the first solved steps and drill, and starts the room as an instructor would.
///
/// The folder compiles everything from scratch, so a sample leaves out the room, and stops at the first verdict.
pub(super) fn first_session(repo: &Shell, coverage: Coverage) -> Result<()> {
    let (dsr, archive) = artifacts(repo);
    let sandbox = Sandbox::new()?;
    let sh = &sandbox.sh;
    cmd!(sh, "{dsr} new {FOLDER_NAME}").run()?;
    sh.change_dir(FOLDER_NAME);
    cmd!(sh, "{dsr} update --from {archive}").run()?;
    commit_all(sh)?;
    sandbox.disable_optimisation()?;

    let mut servers = vec![(cmd!(sh, "{dsr} read"), ""), (cmd!(sh, "cargo book"), "")];
    if coverage == Coverage::Full {
        servers.push((cmd!(sh, "cargo room"), "book/"));
    }
    for (command, prefix) in servers {
        let server = Server::start(command)?;
        server.get(sh, "")?;
        expect::contains(
            &server.get(sh, &format!("{prefix}designs/01-photo-store/"))?,
            "Photo store",
        )?;
        // Only the room adds its driver to the slides.
        let slides = server.get(sh, &format!("{prefix}instructor/slides.html?live"))?;
        expect::contains(
            &slides,
            if prefix.is_empty() {
                "deck-manifest"
            } else {
                "/driver.js"
            },
        )?;
        let (_, lab) = lab_scripts::split(&server.get(sh, &format!("{prefix}assets/labs/01.js"))?)?;
        ensure!(
            lab == repo.read_binary_file(output_dir(repo).join("labs/01.wasm"))?,
            "the folder's lab differs from the one that was packed"
        );
    }
    expect::failure(cmd!(sh, "cargo test --locked --package photo-store"), "not committed")?;
    expect::failure(cmd!(sh, "cargo learn check 01/predict"), "not committed")?;
    win_race(repo, sh)?;
    if coverage == Coverage::Sample {
        return sandbox.expect_no_stray_files();
    }

    // Moving the folder exposes any path that was compiled in.
    let moved = sandbox.path().join("moved");
    std::fs::rename(sh.current_dir(), &moved)?;
    sh.change_dir(moved);
    room_without_rust(&sandbox)?;
    let solution = repo.current_dir().join(SOLUTION);
    for (step, file) in [("01/predict", "worksheet.toml"), ("01/calculate", ANSWER)] {
        sh.copy_file(solution.join(file), format!("{EXERCISE}/{file}"))?;
        cmd!(sh, "cargo learn check {step}").run()?;
    }
    expect::contains(&cmd!(sh, "cargo learn debrief 01").read()?, "What to check at work")?;
    expect::failure(cmd!(sh, "cargo learn discuss 01"), "01/choose")?;
    cmd!(sh, "cargo learn solution 01/calculate").run()?;
    cmd!(sh, "cmp {solution}/{ANSWER} {SOLUTION}/{ANSWER}").run()?;
    sh.remove_path("solutions")?;
    cmd!(sh, "git restore {EXERCISE}/worksheet.toml {EXERCISE}/{ANSWER}").run()?;
    solve_drill(repo, sh)?;
    sandbox.expect_no_stray_files()
}

/// Runs the folder's `room` like a downloaded one: with no cargo, and with nothing where it was compiled.
fn room_without_rust(sandbox: &Sandbox) -> Result<()> {
    let sh = &sandbox.sh;
    let executable = sh.current_dir().join("target/debug/room");
    let room = || cmd!(sh, "{executable}").env_clear().env("PATH", "");
    let slides = Server::start(room())?.get(sh, "book/instructor/slides.html?live")?;
    expect::contains(&slides, "/driver.js")?;
    let _outside = sh.push_dir(sandbox.path());
    expect::failure(room(), "`dsr new`").map(drop)
}

/// Fails a race, passes it with the solution that the folder shows, then restores the starter.
fn win_race(repo: &Shell, sh: &Shell) -> Result<()> {
    let solution = repo.read_file(format!("solutions/{RACE}"))?;
    let test = || cmd!(sh, "cargo test --locked --package races leases_1");
    expect::failure(test(), "test leases_1 ... FAILED")?;
    expect::contains(
        &cmd!(sh, "cargo learn solution races/leases_1").read()?,
        solution.trim_end(),
    )?;
    sh.write_file(format!("exercises/{RACE}"), &solution)?;
    expect::contains(&test().read()?, "test leases_1 ... ok")?;
    Ok(cmd!(sh, "git restore exercises/{RACE}").run()?)
}

/// Solves a drill and moves its answer to another folder, then restores the starter.
fn solve_drill(repo: &Shell, sh: &Shell) -> Result<()> {
    let (dsr, archive) = artifacts(repo);
    let solution = repo.read_file(format!("solutions/{DRILL}"))?;
    let test = || cmd!(sh, "cargo test --locked --package drill-exercises 01");
    ensure!(
        sh.path_exists("book/drills/01.html"),
        "the folder lacks the drill's page"
    );
    sh.write_file(format!("exercises/{DRILL}"), &solution)?;
    cmd!(sh, "cargo learn drill check 01").run()?;
    test().run()?;
    expect::contains(&cmd!(sh, "cargo learn drill solution 01").read()?, "cause = ")?;

    cmd!(sh, "cargo learn export ../answers.zip").run()?;
    cmd!(sh, "git restore exercises/{DRILL}").run()?;
    expect::failure(test(), "not solved yet")?;
    cmd!(sh, "{dsr} new ../other --from {archive}").run()?;
    let _directory = sh.push_dir("../other");
    cmd!(sh, "{dsr} import ../answers.zip").run()?;
    expect::contains(&sh.read_file(format!("exercises/{DRILL}"))?, &solution)?;
    expect::contains(&sh.read_file(".learn/progress.toml")?, "drills/01")
}

pub(super) fn offline_bundle(repo: &Shell) -> Result<()> {
    let (dsr, archive) = artifacts(repo);
    let sandbox = Sandbox::new()?;
    let sh = &sandbox.sh;
    cmd!(sh, "{dsr} bundle bundle.zip --from {archive}").run()?;
    cmd!(sh, "python3 -m zipfile --extract bundle.zip .").run()?;
    sh.set_var("CARGO_HOME", sh.create_dir("empty-cargo-home")?);
    sh.set_var("CARGO_NET_OFFLINE", "true");
    sh.change_dir("distributed-systems-reasoning");
    cmd!(sh, "cargo learn list").run()?;
    Ok(cmd!(sh, "cargo check --locked --workspace").run()?)
}
