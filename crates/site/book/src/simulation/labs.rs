//! Wraps each WebAssembly module, with its worker, in a classic script at `assets/labs/NAME.js`.
//!
//! A page opened from `file://` can load a script but cannot fetch a `.wasm` file, so the script embeds the module as
//! compressed base64. The repository stores the raw modules, which git can delta-compress.

mod compression;

pub(crate) use compression::Effort;

use crate::simulation::fingerprint::{self, recorded};
use crate::support::files::write_if_changed;
use crate::support::memo::Memo;
use anyhow::{Context, Result, ensure};
use cli_support::hash::fnv64;
use compression::Format;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

/// The committed modules, relative to the workspace root.
pub(crate) const PREBUILT: &str = "crates/browser/labs/prebuilt";
/// The scripts, relative to the built book.
pub(crate) const SCRIPTS: &str = "assets/labs";

/// The exercise runner's module, which has its own worker. It is large enough for xz to pay for a decoder.
const STEPS: &str = "steps";
/// Holds the latest compressed copy of each module, at each effort.
const CACHE: &str = "target/compressed-labs";
const WORKER: &str = "crates/browser/labs/src/worker.js";

/// The folder of modules to use: `DSR_LABS_DIR` or the committed ones. `None` for a book without the `labs` crate.
pub(crate) fn modules_folder(root: &Path) -> Option<PathBuf> {
    let chosen = std::env::var_os("DSR_LABS_DIR").filter(|folder| !folder.is_empty());
    root.join(WORKER)
        .is_file()
        .then(|| chosen.map_or_else(|| root.join(PREBUILT), PathBuf::from))
}

/// The names of the modules that `folder` has no record of, or that were built from other sources.
///
/// # Errors
/// Fails if the sources cannot be read.
pub(crate) fn stale_modules(root: &Path, folder: &Path) -> Result<Vec<String>> {
    let recorded = recorded::read(folder);
    let mut modules = fingerprint::labs(root)?;
    modules.retain(|name, current| recorded.get(name) != Some(current));
    Ok(modules.into_keys().collect())
}

/// A notice for the terminal if any of the book's modules are stale.
pub(crate) fn stale_notice(root: &Path) -> Option<String> {
    let folder = modules_folder(root)?;
    let shown = folder.strip_prefix(root).unwrap_or(&folder).display();
    match stale_modules(root, &folder) {
        Ok(stale) if stale.is_empty() => None,
        Ok(stale) => Some(format!(
            "Note: the labs in {shown} are stale or missing for {}. That matters only if you changed what one does or \
             says; to see that change, run `cargo xtask regenerate NAME`.",
            stale.join(", ")
        )),
        Err(e) => Some(format!("Note: the labs in {shown} may be stale: {e:#}")),
    }
}

/// The lab scripts of one build.
#[derive(Debug)]
pub(crate) struct Scripts {
    worker: String,
    /// Compressed, base64-encoded modules by name.
    modules: BTreeMap<String, String>,
    /// A hash of the worker and the modules, used for cache busting. It doesn't depend on the compression.
    version: String,
}

impl Scripts {
    /// Loads the book's modules, if it has any.
    ///
    /// # Errors
    /// Fails if the folder has no modules, or one is unreadable or is not WebAssembly.
    pub(crate) fn load(root: &Path, effort: Effort) -> Result<Option<Self>> {
        modules_folder(root)
            .map(|folder| Self::from_folder(root, &folder, effort))
            .transpose()
    }

    fn from_folder(root: &Path, folder: &Path, effort: Effort) -> Result<Self> {
        static ENCODED: Memo = Memo::new();
        let advice = format!("run `cargo xtask labs --out {}`", folder.display());
        let missing = format!("found no lab modules in {}; {advice}", folder.display());
        let cache = root.join(CACHE);
        let _ = fs::create_dir_all(&cache);
        let (mut modules, mut hashes) = (BTreeMap::new(), BTreeMap::new());
        for entry in fs::read_dir(folder).context(missing.clone())? {
            let path = entry?.path();
            let file_name = path.file_name().unwrap_or_default().to_string_lossy();
            if let Some(name) = file_name.strip_suffix(".wasm").filter(|name| !name.starts_with('.')) {
                let wasm = fs::read(&path).with_context(|| format!("cannot read {}", path.display()))?;
                ensure!(
                    wasm.starts_with(b"\0asm"),
                    "{} is not a WebAssembly module; {advice}",
                    path.display()
                );
                let format = if name == STEPS { Format::Xz } else { Format::Gzip };
                let key = format!("{name}-{effort:?}");
                let encode = |wasm: &[u8]| format.encode(wasm, effort, &cache.join(&key));
                hashes.insert(name.to_owned(), fnv64(&wasm));
                modules.insert(name.to_owned(), ENCODED.get(&key, wasm, encode));
            }
        }
        ensure!(!modules.is_empty(), missing);
        let worker = fs::read_to_string(root.join(WORKER)).with_context(|| format!("cannot read {WORKER}"))?;
        let hashes: String = hashes.into_values().chain([fnv64(worker.as_bytes())]).collect();
        Ok(Self { worker, modules, version: fnv64(hashes.as_bytes()) })
    }

    /// Writes the scripts below `book`. Identical files are left alone, so that `mdbook serve` does not loop.
    ///
    /// # Errors
    /// Fails if a script cannot be written.
    pub(crate) fn write(&self, book: &Path) -> Result<()> {
        let Self { worker, modules, version } = self;
        fs::create_dir_all(book.join(SCRIPTS))?;
        for (name, module) in modules {
            let script = if name == STEPS {
                format!(
                    "/* Generated by `cargo book`. */\n(globalThis.dsrLabs ??= {{}}).steps = {{ sources: \"{version}\", wasmXz: \"{module}\" }};\n"
                )
            } else {
                // The worker is passed as text because a page opened from disk can only start one from a blob.
                format!(
                    "/* Generated by `cargo book`. */\n(() => {{\n{worker}\n\
                 (globalThis.dsrLabs ??= {{}})[{name:?}] = {{ sources: \"{version}\", worker: \"(\" + dsrWorker + \")()\",\n\
                 wasmGz: \"{module}\" }};\n}})();\n"
                )
            };
            write_if_changed(&book.join(SCRIPTS).join(format!("{name}.js")), &script)?;
        }
        Ok(())
    }

    /// Estimates each script's size over compressed HTTP, where base64 adds about 1% and the worker 4 KiB.
    pub(crate) fn download_kib(&self) -> impl Iterator<Item = (&str, usize)> {
        self.modules.iter().map(|(name, base64)| {
            let compressed = base64.len() / 4 * 3;
            (name.as_str(), (compressed * 101 / 100).div_ceil(1024) + 4)
        })
    }

    /// Adds the version to a page, for `engine.js` to append to the scripts' URLs.
    pub(crate) fn stamp(&self, page: &str) -> String {
        page.replacen(" data-root=", &format!(" data-labs=\"{}\" data-root=", self.version), 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::Workspace;
    use base64::prelude::{BASE64_STANDARD, Engine};

    fn load(workspace: &Workspace) -> Result<Scripts> {
        Scripts::from_folder(workspace.root(), &workspace.root().join("modules"), Effort::Thorough)
    }

    #[test]
    fn a_script_embeds_the_current_module_under_a_new_version() {
        let workspace = Workspace::new();
        let pages = ["\0asm one", "\0asm two"].map(|module| {
            workspace.write("modules/02.wasm", module);
            let scripts = load(&workspace).unwrap();
            scripts.write(workspace.root()).unwrap();
            let script = workspace.read("assets/labs/02.js");
            assert!(
                script.contains("function dsrWorker") && script.contains("[\"02\"]"),
                "{script}"
            );
            let gzip = BASE64_STANDARD.decode(script.rsplit('"').nth(1).unwrap()).unwrap();
            assert_eq!(
                std::io::read_to_string(flate2::read::GzDecoder::new(&gzip[..])).unwrap(),
                module
            );
            scripts.stamp("<html data-root=\"\">")
        });
        assert_ne!(pages[0], pages[1]);
    }

    #[test]
    fn a_missing_empty_or_corrupt_folder_is_an_error() {
        let workspace = Workspace::new();
        let error = || load(&workspace).unwrap_err().to_string();
        assert!(error().starts_with("found no lab modules"));
        workspace.write("modules/02.js", "");
        assert!(error().starts_with("found no lab modules"));
        workspace.write("modules/02.wasm", "text");
        assert!(error().contains("02.wasm is not a WebAssembly module"));
    }

    #[test]
    fn a_module_is_fresh_until_its_own_code_changes() {
        let workspace = Workspace::new();
        let root = workspace.root();
        let stale = || stale_modules(root, &root.join(PREBUILT)).unwrap();
        assert_eq!(stale(), ["02", "09", "calculators", "steps", "system"]);
        recorded::write(&root.join(PREBUILT), &fingerprint::labs(root).unwrap()).unwrap();
        assert_eq!(stale(), [""; 0]);
        workspace.write("crates/designs/09-lease/src/lib.rs", "pub static DESIGN: u8 = 2;");
        assert_eq!(stale(), ["09", "steps"]);
    }
}
