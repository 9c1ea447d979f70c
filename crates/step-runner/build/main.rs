//! Generates the table of checks from the exercises' test files.

mod answers;
mod generate;

use anyhow::{Context, Result};
use std::path::Path;
use std::{env, fs};

fn main() -> Result<()> {
    let manifest_dir = env::var("CARGO_MANIFEST_DIR")?;
    let root = Path::new(&manifest_dir).join("../..");
    let checks = generate::checks(&answers::selected(&root)?)?;
    let file = Path::new(&env::var("OUT_DIR")?).join("checks.rs");
    fs::write(&file, checks.to_string()).with_context(|| format!("cannot write {}", file.display()))
}
