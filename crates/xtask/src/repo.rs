//! Helpers for tasks that inspect the repository. They expect a shell whose current directory is its root.

use anyhow::{Context, Result};
use std::path::{Path, PathBuf};
use workbook::steps::Catalogue;
use xshell::{Shell, cmd};

/// A release. Whatever people stored with it must open in every later one.
pub(crate) struct Release {
    pub(crate) version: &'static str,
    pub(crate) commit: &'static str,
    /// Whether learners could create a folder from it with `dsr new`.
    pub(crate) has_archive: bool,
}

pub(crate) const RELEASES: &[Release] = &[
    Release { version: "0.1.0", commit: "c93d2c1", has_archive: false },
    Release { version: "0.2.0", commit: "b8053b3a", has_archive: true },
    Release { version: "0.3.0", commit: "95450f32", has_archive: true },
    Release { version: "0.4.0", commit: "7d80b5c5", has_archive: true },
    Release { version: "0.5.0", commit: "5c14ecda", has_archive: true },
    Release { version: "0.6.0", commit: "05ab4b16", has_archive: true },
    Release { version: "0.7.0", commit: "83b77ad1", has_archive: true },
    Release { version: "0.8.0", commit: "e5aba9b2", has_archive: true },
    Release { version: "0.9.0", commit: "f06530b8", has_archive: true },
    Release { version: "0.10.0", commit: "8363e050", has_archive: true },
    Release { version: "0.11.0", commit: "c547ac14", has_archive: true },
    Release { version: "0.12.0", commit: "2e2bb907", has_archive: true },
    Release { version: "0.13.0", commit: "bba108fc", has_archive: true },
    Release { version: "0.14.0", commit: "60c00863", has_archive: true },
    Release { version: "0.15.0", commit: "4c3f2a76", has_archive: true },
    Release { version: "0.16.0", commit: "ca2f67de", has_archive: true },
    Release { version: "0.17.0", commit: "1c68a2ee", has_archive: true },
    Release { version: "0.18.0", commit: "5439e012", has_archive: true },
];

/// The oldest release whose Rust answers and courses must keep working.
pub(crate) const OLDEST_SUPPORTED: &str = "0.18.0";

/// That release and every later one.
pub(crate) fn releases_since(version: &str) -> impl Iterator<Item = &'static Release> {
    RELEASES.iter().skip_while(move |release| release.version != version)
}

pub(crate) fn release(version: &str) -> Result<&'static Release> {
    let found = RELEASES.iter().find(|release| release.version == version);
    found.with_context(|| format!("{version} is not in RELEASES"))
}

impl Release {
    /// Extracts `paths` from the release's commit into `destination`.
    pub(crate) fn extract(&self, sh: &Shell, paths: &[&str], destination: &Path) -> Result<()> {
        let commit = self.commit;
        let archive = cmd!(sh, "git archive {commit} {paths...}").output().with_context(|| {
            format!(
                "cannot read release {}; in a shallow clone, run `git fetch --unshallow`",
                self.version
            )
        })?;
        sh.create_dir(destination)?;
        Ok(cmd!(sh, "tar -xmf - -C {destination}")
            .stdin(archive.stdout)
            .quiet()
            .run()?)
    }
}

pub(crate) fn shell(directory: &Path) -> Result<Shell> {
    let sh = Shell::new()?;
    sh.change_dir(directory);
    Ok(sh)
}

/// The absolute path of cargo's target directory.
pub(crate) fn target_dir(sh: &Shell) -> PathBuf {
    sh.current_dir()
        .join(sh.var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// The tracked files that match git pathspecs and still exist in the working tree.
pub(crate) fn tracked_files(sh: &Shell, pathspecs: &[&str]) -> Result<Vec<String>> {
    let names = cmd!(sh, "git ls-files -z -- {pathspecs...}").read()?;
    Ok(names
        .split_terminator('\0')
        .filter(|name| sh.path_exists(name))
        .map(String::from)
        .collect())
}

/// The `NN-slug` folder names of the designs with these numbers, or of all designs if none is given.
pub(crate) fn design_folders(sh: &Shell, numbers: &[String]) -> Result<Vec<String>> {
    let catalogue = Catalogue::load(&sh.current_dir())?;
    if numbers.is_empty() {
        return Ok(catalogue.entries.iter().map(|entry| entry.folder.clone()).collect());
    }
    numbers
        .iter()
        .map(|number| Ok(catalogue.entries[catalogue.design(number)?].folder.clone()))
        .collect()
}

/// The races that have a file in an exercise or a solution, such as `leases_1`.
pub(crate) fn races(sh: &Shell, package: &Path) -> Result<Vec<String>> {
    let files = sh.read_dir(package.join("src"))?;
    let modules = files
        .iter()
        .filter_map(|file| file.file_name()?.to_str()?.strip_suffix(".rs"));
    Ok(modules.filter(|module| *module != "lib").map(String::from).collect())
}

pub(crate) fn read_toml<T: serde::de::DeserializeOwned>(sh: &Shell, path: &str) -> Result<T> {
    toml::from_str(&sh.read_file(path)?).with_context(|| format!("cannot parse {path}"))
}

pub(crate) fn package_name(sh: &Shell, folder: &str) -> Result<String> {
    let manifest: toml::Table = read_toml(sh, &format!("{folder}/Cargo.toml"))?;
    let name = manifest
        .get("package")
        .and_then(|package| package.get("name")?.as_str());
    Ok(name
        .with_context(|| format!("{folder}/Cargo.toml has no package name"))?
        .to_owned())
}

/// Finds the first of `names` that is on the `PATH`.
pub(crate) fn find_program(names: &[&str]) -> Option<PathBuf> {
    names.iter().find_map(|name| which::which(name).ok())
}

/// Finds a cargo plugin on the `PATH`, or installs it under the target directory.
pub(crate) fn cargo_plugin(sh: &Shell, name: &str, version: &str) -> Result<PathBuf> {
    if let Some(program) = find_program(&[name]) {
        return Ok(program);
    }
    let root = target_dir(sh).join("ci-tools");
    // A debug build is enough, and a separate target directory leaves the workspace's build lock free.
    cmd!(
        sh,
        "cargo install {name}@{version} --quiet --locked --debug --no-default-features --root {root}"
    )
    .env("CARGO_PROFILE_DEV_DEBUG", "false")
    .env_remove("CARGO_TARGET_DIR")
    .run()?;
    Ok(root.join("bin").join(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The changelog's versions that `RELEASES` lacks. The top section is exempt: it is either unreleased, or this
    /// commit may be its release, which can't contain its own hash.
    fn unregistered(changelog: &str) -> Vec<&str> {
        let headings = changelog.lines().filter_map(|line| line.strip_prefix("## "));
        headings
            .skip(1)
            .filter(|version| RELEASES.iter().all(|release| release.version != *version))
            .collect()
    }

    #[test]
    fn every_earlier_release_is_registered() {
        let root = cli_support::root::find().unwrap();
        let changelog = std::fs::read_to_string(root.join("CHANGELOG.md")).unwrap();
        let missing = unregistered(&changelog);
        assert!(
            missing.is_empty(),
            "CI doesn't check compatibility with {missing:?} from CHANGELOG.md; add each release's commit to \
             `RELEASES` in crates/xtask/src/repo.rs, as “Making a release” in docs/releasing.md describes"
        );
    }

    #[test]
    fn a_version_must_be_registered_once_a_section_is_above_it() {
        let changelog = "## 99.0.0\n### Upgrading\n## 0.1.0\n";
        assert!(unregistered(changelog).is_empty());
        for above in ["Unreleased", "99.1.0"] {
            assert_eq!(unregistered(&format!("## {above}\n{changelog}")), ["99.0.0"]);
        }
    }
}
