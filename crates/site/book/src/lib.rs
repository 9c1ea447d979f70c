//! `cargo book`: builds, serves and checks the book.
//!
//! mdBook runs in process with two preprocessors: `directives::Workbook` expands directives from manifests, models,
//! sources and simulated results, and `directives::math::StrictKatex` renders formulas. A plain `mdbook build` calls
//! them through `cargo book preprocess NAME`.
//!
//! The modules are layers, and each imports only from those before it: `support`, `content`, `simulation`,
//! `directives`, `site`, `commands`.

mod commands;
mod content;
mod directives;
#[cfg(test)]
mod fixture;
mod simulation;
mod site;
mod support;

pub use commands::cli::{Cli, report, run};
pub use site::build::{BuildOutput, build};
