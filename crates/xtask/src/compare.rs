//! `cargo xtask compare`: times a cold `cargo book build` against installing plain mdBook and building the same pages.
//!
//! It works on a clone of the last commit. Our dependencies are downloaded before timing starts; mdBook's are not.

use crate::repo;
use anyhow::{Context, Result, ensure};
use toml_edit::DocumentMut;
use xshell::{Shell, cmd};

pub(crate) fn run(sh: &Shell, again: bool) -> Result<()> {
    let (root, work) = (sh.current_dir(), repo::target_dir(sh).join("compare"));
    if again {
        ensure!(
            work.join("bin/mdbook").exists(),
            "nothing is compiled yet; run without --again first"
        );
    } else {
        sh.remove_path(&work)?;
        cmd!(sh, "git clone --quiet --shared {root} {work}/ours").run()?;
        cmd!(sh, "git clone --quiet --shared {root} {work}/plain").run()?;
        let path = work.join("plain/book.toml");
        let mut config: DocumentMut = sh.read_file(&path)?.parse()?;
        config["preprocessor"]["workbook"] = toml_edit::Item::None;
        config["preprocessor"]["katex"]["command"] = toml_edit::value("../bin/mdbook-katex");
        sh.write_file(path, config.to_string())?;
    }
    let sh = &repo::shell(&work.join("ours"))?;
    cmd!(sh, "cargo fetch --quiet --locked").run()?;
    let ours = time(sh, "cargo book build")?;
    let (mdbook, katex) = (
        pinned_version(sh, "mdbook-preprocessor")?,
        pinned_version(sh, "mdbook-katex")?,
    );
    sh.change_dir(work.join("plain"));
    let install = time(
        sh,
        &format!("cargo install --root .. --target-dir ../target mdbook@{mdbook} mdbook-katex@{katex}"),
    )?;
    let build = time(sh, "../bin/mdbook build --dest-dir ../book")?;

    println!(
        "{} cores, {}\n",
        std::thread::available_parallelism()?,
        cmd!(sh, "rustc --version").read()?
    );
    println!("| seconds | cargo book build | mdBook: install, build | ratio |\n|---|---|---|---|");
    for (name, ours, install, build) in [
        ("wall clock", ours.wall, install.wall, build.wall),
        ("CPU", ours.cpu, install.cpu, build.cpu),
    ] {
        println!(
            "| {name} | {ours:.1} | {install:.1}, {build:.1} | {:.2} |",
            ours / (install + build)
        );
    }
    Ok(())
}

fn pinned_version(sh: &Shell, package: &str) -> Result<String> {
    let id = cmd!(sh, "cargo pkgid {package}").read()?;
    Ok(id
        .rsplit_once('@')
        .with_context(|| format!("{id} has no version"))?
        .1
        .into())
}

struct Seconds {
    wall: f64,
    cpu: f64,
}

/// Times a command with bash's `time`, because the standard library doesn't report a child's CPU time.
fn time(sh: &Shell, command: &str) -> Result<Seconds> {
    let script = format!("LC_ALL=C TIMEFORMAT='[%R, %U, %S]'; time {command} 2>&1");
    let report = cmd!(sh, "bash -c {script}")
        .env_remove("CARGO_TARGET_DIR")
        .read_stderr()?;
    let [wall, user, system]: [f64; 3] = serde_json::from_str(&report)?;
    Ok(Seconds { wall, cpu: user + system })
}
