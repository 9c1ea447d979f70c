//! Generates the table of checks from the exercises' test files, and the interpreter's bindings from the designs.

mod answers;
mod bindings;
mod generate;
mod layout;
mod test_file;

use anyhow::{Context, Result};
use proc_macro2::TokenStream;
use std::path::Path;
use std::{env, fs};

fn main() -> Result<()> {
    let manifest_dir = env::var("CARGO_MANIFEST_DIR")?;
    let root = Path::new(&manifest_dir).join("../../..");
    // The module that learners download must not contain any answers.
    let answers = match env::var("CARGO_CFG_TARGET_ARCH")?.as_str() {
        "wasm32" => Vec::new(),
        _ => answers::selected(&root)?,
    };
    write("checks.rs", &generate::checks(&answers)?)?;
    write("bindings.rs", &bindings::generate(&root)?)
}

fn write(name: &str, code: &TokenStream) -> Result<()> {
    let file = Path::new(&env::var("OUT_DIR")?).join(name);
    fs::write(&file, code.to_string()).with_context(|| format!("cannot write {}", file.display()))
}
