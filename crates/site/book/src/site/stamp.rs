//! Records what each built book came from, so that building or serving an unchanged book can skip the work.

mod files;

use crate::content::catalogue::{self, Catalogue};
use crate::simulation::labs::Effort;
use crate::simulation::simulator::{self, CacheMode};
use crate::support::config;
use cli_support::files::write_atomically;
use cli_support::hash::fnv64;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::SystemTime;
use std::{env, fs};

/// Holds a record for each output folder. It is outside the book, because it should not be published.
const RECORDS: &str = "target/book-stamps";

/// The prefixes of the environment variables that affect a build.
const VARIABLES: [&str; 4] = ["DSR_", "MDBOOK_", "GITHUB_SERVER_URL", "GITHUB_REPOSITORY"];

/// The preprocessors that are part of this program. Any other is a command, which could read anything.
const PREPROCESSORS: [&str; 4] = ["workbook", "katex", "links", "index"];

/// Identifies this program. It is read once, because cargo may replace the file while a server is running.
static PROGRAM: LazyLock<Option<(u64, SystemTime)>> = LazyLock::new(|| {
    let metadata = env::current_exe().and_then(fs::metadata).ok()?;
    Some((metadata.len(), metadata.modified().ok()?))
});

/// The state of a book's inputs.
pub(super) struct Stamp {
    inputs: u64,
    trusts_cache: bool,
    record_file: PathBuf,
}

/// What a successful build leaves in [`RECORDS`].
#[derive(Deserialize, Serialize)]
pub(super) struct Record {
    inputs: u64,
    trusts_cache: bool,
    output: u64,
    pub(super) compression: Effort,
    pub(super) notices: Vec<String>,
}

impl Stamp {
    /// `None` if an input is unreadable, or if the book uses another workspace or preprocessor. `dest` is canonical.
    pub(super) fn take(root: &Path, dest: &Path, cache: &CacheMode) -> Option<Stamp> {
        let config = config::read(root).ok()?;
        let preprocessors = config.preprocessors::<toml::Value>().ok()?;
        if catalogue::workspace(root) != root || preprocessors.keys().any(|name| !PREPROCESSORS.contains(&&**name)) {
            return None;
        }
        // `cache` already reflects DSR_TRUST_CACHE.
        let affects_build =
            |name: &str| name != "DSR_TRUST_CACHE" && VARIABLES.iter().any(|prefix| name.starts_with(prefix));
        let variables: BTreeMap<_, _> = env::vars_os()
            .filter(|(name, _)| affects_build(&name.to_string_lossy()))
            .collect();
        let mut hasher = DefaultHasher::new();
        ((*PROGRAM)?, variables, files::hash_inputs(root, &config)?).hash(&mut hasher);
        Some(Stamp {
            inputs: hasher.finish(),
            trusts_cache: cache.after_saving() == CacheMode::Trusted,
            record_file: root.join(RECORDS).join(fnv64(dest.as_os_str().as_encoded_bytes())),
        })
    }

    /// Records that these inputs produced the files in `book` and these notices. A failure only costs a rebuild.
    pub(super) fn record(self, book: &Path, compression: Effort, notices: Vec<String>) {
        let Stamp { inputs, trusts_cache, record_file } = self;
        if let Some(output) = files::hash_tree(book)
            && let Ok(json) = serde_json::to_string(&Record { inputs, trusts_cache, output, compression, notices })
            && let Some(folder) = record_file.parent()
        {
            let _ = fs::create_dir_all(folder);
            let _ = write_atomically(&record_file, &json);
        }
    }

    /// The record of building `book`, if it was built from these inputs and has not been altered since.
    pub(super) fn current_record(&self, root: &Path, book: &Path) -> Option<Record> {
        let record: Record = serde_json::from_slice(&fs::read(&self.record_file).ok()?).ok()?;
        let is_current = record.inputs == self.inputs
            && Some(record.output) == files::hash_tree(book)
            && (record.trusts_cache == self.trusts_cache || committed_results_are_fresh(root));
        is_current.then_some(record)
    }
}

/// While no committed result is stale, trusting them and checking them produce the same book.
fn committed_results_are_fresh(root: &Path) -> bool {
    Catalogue::load(root)
        .is_ok_and(|catalogue| simulator::stale_files(root, &catalogue.designs).is_ok_and(|stale| stale.is_empty()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Workspace;
    use crate::simulation::fingerprint::Snapshot;
    use CacheMode::{Checked, Trusted};

    #[test]
    fn the_cache_mode_matters_only_while_a_committed_result_is_stale() {
        let workspace = Workspace::new();
        let (root, book) = (workspace.root(), &workspace.root().join("target/book"));
        // Without manifests, only the ledger has results.
        for manifest in catalogue::manifest_files(root) {
            fs::remove_file(manifest).unwrap();
        }
        for file in ["book.toml", "src/SUMMARY.md", "target/book/index.html"] {
            workspace.write(file, "");
        }
        let line = format!("ledger {}\n", Snapshot::read(root).unwrap().ledger());
        workspace.write("crates/site/book/cache/fingerprint.txt", &line);
        workspace.write("crates/site/book/cache/ledger.tsv", "");
        let stamp = |mode| Stamp::take(root, book, mode).unwrap();
        let reused_by = |built_with| {
            stamp(built_with).record(book, Effort::Thorough, Vec::new());
            [&Trusted, &Checked].map(|mode| stamp(mode).current_record(root, book).is_some())
        };
        assert_eq!([reused_by(&Trusted), reused_by(&Checked)], [[true; 2]; 2]);
        workspace.write("crates/sim/src/lib.rs", "pub const N: u8 = 2;");
        assert_eq!(reused_by(&Trusted), [true, false]);
        assert_eq!(reused_by(&Checked), [false, true]);
    }
}
