//! Finds the third-party packages that a crate is built from, so that updating any other makes nothing stale.

use anyhow::{Context, Result};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::Path;

/// The workspace's `Cargo.lock`.
#[derive(Deserialize)]
pub(super) struct LockFile {
    #[serde(default)]
    package: Vec<Package>,
}

#[derive(Deserialize)]
struct Package {
    name: String,
    version: String,
    /// Absent for a path dependency.
    source: Option<String>,
    /// Each is a name, followed by a version if the name is ambiguous.
    #[serde(default)]
    dependencies: Vec<String>,
}

impl LockFile {
    /// A missing file counts as empty.
    pub(super) fn read(root: &Path) -> Result<Self> {
        let file = root.join("Cargo.lock");
        let contents = cli_support::files::read_if_exists(&file)?.unwrap_or_default();
        toml::from_slice(&contents).with_context(|| format!("cannot parse {}", file.display()))
    }

    /// The name, version and source of the third-party packages that `member` reaches through its `direct` dependencies.
    pub(super) fn third_party(&self, member: &str, direct: &[&str]) -> BTreeSet<[&str; 3]> {
        let members = self.package.iter().filter(|p| p.name == member && p.source.is_none());
        let mut pending: Vec<_> = members.flat_map(|member| self.dependencies_of(member)).collect();
        pending.retain(|package| direct.contains(&package.name.as_str()));
        let mut found = BTreeSet::new();
        while let Some(package) = pending.pop() {
            if let Some(source) = &package.source
                && found.insert([&package.name, &package.version, source].map(String::as_str))
            {
                pending.extend(self.dependencies_of(package));
            }
        }
        found
    }

    fn dependencies_of<'a>(&'a self, package: &'a Package) -> impl Iterator<Item = &'a Package> {
        package.dependencies.iter().filter_map(|entry| {
            let mut words = entry.split(' ');
            let (name, version) = (words.next()?, words.next());
            self.package
                .iter()
                .find(|p| p.name == name && version.is_none_or(|version| p.version == version))
        })
    }
}
