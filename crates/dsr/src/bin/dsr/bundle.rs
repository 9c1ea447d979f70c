//! `dsr bundle`: a new folder with the sources of its libraries in it, as one zip. It is a release like any other, only larger.

use crate::archive;
use crate::change;
use crate::folder::{self, Folder};
use crate::release::{LIST, Release};
use anyhow::{Context, Result, bail, ensure};
use std::path::Path;
use std::process::{self, Command, Stdio};
use std::{env, fs};

/// The folder that it unpacks to.
const NAME: &str = "distributed-systems-reasoning";

const OFFLINE: &str = r#"
# The libraries lie in vendor/: nothing is fetched.
[source.crates-io]
replace-with = "vendor"
[source.vendor]
directory = "vendor"
[net]
offline = true
"#;

pub(crate) fn bundle(mut release: Release, zip: &Path) -> Result<String> {
    if fs::symlink_metadata(zip).is_ok() {
        bail!(
            "{} is there already and stays as it is; give another name",
            zip.display()
        );
    }
    if !release.files.keys().any(|name| name.starts_with("vendor/")) {
        let scratch = Folder(env::temp_dir().join(format!("dsr-bundle-{}", process::id())));
        fs::create_dir(&scratch.0).map_err(|e| folder::not_written(&scratch.0, &e))?;
        let libraries = vendor(&scratch, &release);
        let _ = fs::remove_dir_all(&scratch.0);
        release.files.extend(libraries?);
        let config = release.files.entry(".cargo/config.toml".into()).or_default();
        config.extend(OFFLINE.bytes());
    }
    let list = release.list().text();
    release.files.insert(LIST.into(), list.into());
    let bytes = archive::zip(NAME, &release.files)?;
    folder::write_whole(&std::path::absolute(zip)?, &bytes)?;
    Ok(format!(
        "{} holds release {}, in {} MB.\nUnpack it on any machine that has Rust: `cargo book` and `cargo learn` need no network there.\n",
        zip.display(),
        release.version,
        bytes.len().div_ceil(1_000_000)
    ))
}

/// The sources of the libraries that a release's lock file names.
fn vendor(scratch: &Folder, release: &Release) -> Result<archive::Files> {
    change::bring(scratch, release)?;
    eprintln!("Cargo collects the libraries; those that it has not yet, it downloads.");
    let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    // A mirror that cargo is set up for is used, too.
    cargo.args([
        "vendor",
        "--quiet",
        "--locked",
        "--versioned-dirs",
        "--respect-source-config",
    ]);
    let done = cargo.current_dir(&scratch.0).stdout(Stdio::null()).status();
    let done = done.context("cannot start cargo: is Rust installed, and cargo on the PATH?")?;
    ensure!(
        done.success(),
        "cargo could not collect the libraries; what it says stands above. A bundle is made where there is a network"
    );
    archive::read(&scratch.0, archive::names_below(&scratch.0, "vendor")?)
}
