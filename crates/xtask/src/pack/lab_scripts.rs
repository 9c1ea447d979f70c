//! Takes the modules out of the book's lab scripts, so that xz can compress them together. `dsr` puts them back.
//!
//! The exercise runner stays in its script, because compressing it with xz again would add seconds to `dsr new`.

use super::archive::Files;
use anyhow::{Context, Result};
use base64::prelude::{BASE64_STANDARD, Engine};
use flate2::read::GzDecoder;
use std::io::Read;

const FIELD: &str = "wasmGz: \"";

/// Moves the module in each `NAME.js` to `NAME.js.wasm`.
pub(super) fn extract_modules(files: &mut Files) -> Result<()> {
    let mut modules = Files::new();
    for (name, script) in files.iter_mut() {
        if name.starts_with("book/assets/labs/") && !name.ends_with("/steps.js") {
            let (rest, module) = split(str::from_utf8(script)?).with_context(|| format!("cannot unpack {name}"))?;
            *script = rest.into();
            modules.insert(format!("{name}.wasm"), module);
        }
    }
    files.extend(modules);
    Ok(())
}

/// A lab script with an empty string in place of its module, and that module.
pub(crate) fn split(script: &str) -> Result<(String, Vec<u8>)> {
    let (before, rest) = script.split_once(FIELD).context("the script has no module")?;
    let (encoded, after) = rest.split_once('"').context("the script is truncated")?;
    let mut module = Vec::new();
    GzDecoder::new(&BASE64_STANDARD.decode(encoded)?[..]).read_to_end(&mut module)?;
    Ok((format!("{before}{FIELD}\"{after}"), module))
}
