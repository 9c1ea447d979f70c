//! Benchmarks our build against plain mdBook on the same pages.
//!
//! `cargo bench -p book` times a first build, then alternates plain mdBook with rebuilds like those that follow an
//! edit. Plain mdBook expands no directives or formulas, so it is a lower bound.

use anyhow::Result;
use mdbook::{MDBook, config::Config};
use std::path::Path;
use std::time::Instant;

/// Seconds that plain mdBook takes for the same source, without our preprocessors.
fn plain(root: &Path, dest: &Path) -> Result<f64> {
    let begun = Instant::now();
    let mut table: toml::Table = std::fs::read_to_string(root.join("book.toml"))?.parse()?;
    table.remove("preprocessor");
    let mut config: Config = table.to_string().parse()?;
    config.build.build_dir = dest.to_path_buf();
    MDBook::load_with_config(root, config)?.build()?;
    Ok(begun.elapsed().as_secs_f64())
}

fn median(mut all: Vec<f64>) -> f64 {
    all.sort_by(f64::total_cmp);
    all[all.len() / 2]
}

fn main() -> Result<()> {
    // Cargo passes `--bench` under `cargo bench`. Without it, this is only a smoke test.
    let rounds = if std::env::args().any(|flag| flag == "--bench") {
        7
    } else {
        1
    };
    let root = &Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..").canonicalize()?;
    let folder = tempfile::tempdir()?;
    let (dest, plainly) = (folder.path().join("ours"), folder.path().join("plain"));
    let first = book::build(root, &dest)?;
    println!("first build   {:.2} s, {} pages", first.took.as_secs_f64(), first.pages);
    let (mut again, mut beside) = (Vec::new(), Vec::new());
    for _ in 0..rounds {
        beside.push(plain(root, &plainly)?);
        again.push(book::build(root, &dest)?.took.as_secs_f64());
    }
    let ratio = median(
        again
            .iter()
            .zip(&beside)
            .map(|(again, beside)| again / beside)
            .collect(),
    );
    println!("plain mdBook  {:.2} s", median(beside));
    println!("built again   {:.2} s   ratio to plain {ratio:.2}", median(again));
    Ok(())
}
