//! Locates server binaries and parses their versions.

use super::Account;
use std::path::{Path, PathBuf};
use std::process::Command;

/// A server that a check starts.
#[derive(Debug)]
pub(crate) struct Program {
    /// The display name.
    pub(crate) name: &'static str,
    /// The executable's name.
    pub(crate) file: &'static str,
    /// How to find out its version.
    pub(crate) version: Version,
    /// Tested major or major.minor versions.
    pub(crate) tested: &'static [&'static str],
    /// How to install it.
    pub(crate) source: Source,
}

/// How to find out a program's version.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Version {
    /// Run it with this argument.
    Flag(&'static str),
    /// Pass its path to this function, because it isn't safe to run.
    Files(fn(&Path) -> Option<String>),
}

/// Where a server comes from.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Source {
    /// Debian's package and the Homebrew formula.
    Package { debian: &'static str, brew: &'static str },
    /// A requirements file for pip.
    Pip(&'static str),
    /// A package on conda-forge, because Debian's is too old or runs only as a system service.
    Conda(&'static str),
}

/// An installed server.
#[derive(Clone, Debug)]
pub(crate) struct Found {
    /// The executable's path.
    pub(crate) path: PathBuf,
    /// The dotted version number.
    pub(crate) version: String,
}

/// Common server locations that are often missing from `PATH`.
const MORE: [&str; 4] = ["/usr/sbin", "/usr/local/sbin", "/usr/local/bin", "/opt/homebrew/bin"];

/// Where Debian and Homebrew keep versioned PostgreSQL directories, such as `15` or `postgresql@17`.
const VERSIONS: [&str; 4] = [
    "/usr/lib/postgresql",
    "/opt/homebrew/opt",
    "/usr/local/opt",
    "/home/linuxbrew/.linuxbrew/opt",
];

/// Searches `PATH` and the common locations for a server.
pub(crate) fn find(program: &Program) -> Option<Found> {
    let on_path = which::which_all(program.file).into_iter().flatten();
    let versioned = VERSIONS.iter().flat_map(|folder| newest_first(Path::new(folder)));
    let folders = MORE.iter().map(PathBuf::from).chain(versioned);
    on_path
        .chain(folders.map(|folder| folder.join(program.file)))
        .find_map(|path| {
            let version = match program.version {
                Version::Flag(flag) => version(&path, flag)?,
                Version::Files(read) => read(&path)?,
            };
            Some(Found { path, version })
        })
}

/// Finds a server of version `least` or newer.
///
/// # Errors
/// Says that it is missing or too old, and how to install it.
pub(crate) fn require(program: &Program, least: &str) -> Result<Found, String> {
    match find(program) {
        Some(found) if at_least(&found.version, least) => Ok(found),
        Some(found) => Err(format!(
            "requires {} {least} or newer, but {} is version {}. Put a newer one first on your PATH; src/reality/README.md says where to get it",
            program.name,
            found.path.display(),
            found.version
        )),
        None if rustix::process::geteuid().is_root() => Err(format!(
            "{} was not found, or only root can run it. {}",
            program.name,
            program.get()
        )),
        None => Err(format!("{} was not found. {}", program.name, program.get())),
    }
}

/// Lists the PostgreSQL `bin` directories under `folder`, newest first.
fn newest_first(folder: &Path) -> Vec<PathBuf> {
    let names = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let mut found: Vec<(Vec<u32>, PathBuf)> = names
        .filter_map(|entry| {
            let name = entry.file_name().into_string().ok()?;
            let version = name.trim_start_matches("postgresql").trim_start_matches('@');
            // Homebrew also has an unversioned `postgresql`.
            let numbers = parts(version);
            (version.is_empty() || !numbers.is_empty()).then(|| (numbers, entry.path().join("bin")))
        })
        .collect();
    found.sort();
    found.into_iter().rev().map(|(_, path)| path).collect()
}

/// Splits a version into numbers; empty if it is invalid.
fn parts(version: &str) -> Vec<u32> {
    version
        .split('.')
        .map(str::parse)
        .collect::<Result<_, _>>()
        .unwrap_or_default()
}

/// Whether `version` is at least `least`.
pub(crate) fn at_least(version: &str, least: &str) -> bool {
    parts(version) >= parts(least)
}

/// Runs a program as an ordinary user to get its version, or returns `None` if that fails.
fn version(path: &Path, flag: &str) -> Option<String> {
    let program = Command::new(std::path::absolute(path).ok()?);
    let mut probe = Account::unprivileged().ok()?.run_as(program);
    // Python would import modules from the current directory.
    let output = probe.arg(flag).current_dir("/").output().ok()?;
    // An error message may contain a dotted number too.
    if !output.status.success() {
        return None;
    }
    let text = String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr);
    first_version(&text)
}

/// Extracts the first dotted number, as in `v=7.0.15`.
fn first_version(text: &str) -> Option<String> {
    text.split(|c: char| !(c.is_ascii_digit() || c == '.'))
        .map(|word| word.trim_matches('.'))
        .find(|word| word.contains('.'))
        .map(String::from)
}

impl Program {
    /// Installation instructions.
    pub(crate) fn get(&self) -> String {
        let how = match self.source {
            Source::Package { debian, brew } => {
                format!("On Debian or Ubuntu, run `sudo apt install {debian}`; on macOS, run `brew install {brew}`")
            }
            Source::Pip(file) => format!("Activate a Python virtual environment, and run `pip install -r {file}`"),
            Source::Conda(package) => format!(
                "Run `micromamba create -p ~/reality -c conda-forge {package}`, and add ~/reality/bin to your PATH"
            ),
        };
        // apt and Homebrew offer only one version of most servers.
        format!("{how} (tested with {} {})", self.name, self.tested.join(" and "))
    }

    /// Returns a warning if this version is untested.
    pub(crate) fn untested_warning(&self, version: &str) -> Option<String> {
        let same = |known: &str| version == known || version.starts_with(&format!("{known}."));
        (!self.tested.iter().any(|known| same(known))).then(|| {
            format!(
                "{} {version} has not been tested with these checks (tested: {}). They will still run, but if one fails, suspect the version first.",
                self.name,
                self.tested.join(" and ")
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ETCD: Program = Program {
        name: "etcd",
        file: "no-such-program",
        version: Version::Flag("--version"),
        tested: &["3.4"],
        source: Source::Package { debian: "etcd-server", brew: "etcd" },
    };

    #[test]
    fn versions_are_read_as_each_server_writes_them() {
        let of = |text| first_version(text).unwrap();
        assert_eq!(of("etcd Version: 3.4.23\nGit SHA: 1"), "3.4.23");
        assert_eq!(of("HAProxy version 2.6.12-1+deb12u4 2026/10/17"), "2.6.12");
        assert_eq!(of("Redis server v=7.0.15 sha=00000000:0"), "7.0.15");
        assert_eq!(of("postgres (PostgreSQL) 15.18 (Debian 15.18-0)"), "15.18");
        assert_eq!(first_version("no digits."), None);
    }

    #[test]
    fn version_probes_run_unprivileged_in_the_root_directory() {
        let file = std::env::temp_dir().join(format!("reality-probe-{}", std::process::id()));
        std::fs::write(&file, r#"[ "$(id -u)" != 0 ] && [ "$(pwd)" = / ] && echo 1.2"#).unwrap();
        let found = version(Path::new("/bin/sh"), file.to_str().unwrap());
        std::fs::remove_file(&file).unwrap();
        assert_eq!(found.as_deref(), Some("1.2"));
    }

    #[test]
    fn newest_postgresql_comes_first() {
        let folder = std::env::temp_dir().join(format!("reality-versions-{}", std::process::id()));
        for name in [
            "9.6",
            "15",
            "postgresql@14",
            "postgresql@9",
            "postgresql",
            "redis",
            "haproxy@2.8",
        ] {
            std::fs::create_dir_all(folder.join(name)).unwrap();
        }
        let found = newest_first(&folder);
        std::fs::remove_dir_all(&folder).unwrap();
        let names: Vec<_> = found.iter().map(|p| p.parent().unwrap().file_name().unwrap()).collect();
        assert_eq!(names, ["15", "postgresql@14", "9.6", "postgresql@9", "postgresql"]);
    }

    #[test]
    fn versions_are_compared_number_by_number() {
        assert!(at_least("7.0.15", "7") && at_least("3.10.1", "3.4") && at_least("15.18", "12"));
        assert!(!at_least("3.3.25", "3.4") && !at_least("6.0.16", "7"));
    }

    #[test]
    fn missing_server_is_not_found() {
        assert!(find(&ETCD).is_none());
    }

    #[test]
    fn install_instructions_name_the_tested_version() {
        let message = require(&ETCD, "3.4").unwrap_err();
        assert!(
            message.ends_with("`brew install etcd` (tested with etcd 3.4)"),
            "{message}"
        );
    }

    #[test]
    fn tested_versions_match_by_prefix() {
        assert_eq!(ETCD.untested_warning("3.4.99"), None);
        assert!(ETCD.untested_warning("3.40.1").unwrap().contains("(tested: 3.4)."));
    }
}
