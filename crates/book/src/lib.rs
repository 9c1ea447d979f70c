//! `cargo book`: builds, serves and checks the book.
//!
//! mdBook runs in process with two preprocessors: [`preprocess::Workbook`] expands directives from manifests, models,
//! sources and simulated results, and [`math::StrictKatex`] renders formulas. A plain `mdbook build` calls them through
//! `cargo book preprocess NAME`.

pub mod build;
pub mod cards;
pub mod catalogue;
pub mod check;
mod chromium;
pub mod cli;
pub mod config;
pub mod data;
pub mod days;
mod debrief_index;
pub mod deck;
pub mod exercises;
mod export;
pub mod facts;
pub mod finding;
pub mod fingerprint;
#[cfg(test)]
mod fixture;
pub mod handouts;
pub mod html;
mod interactive;
pub mod labs;
pub mod log;
pub mod markdown;
pub mod math;
mod memo;
pub mod metadata;
pub mod numbers;
pub mod pictures;
pub mod predictions;
pub mod preprocess;
pub mod previews;
pub mod print;
pub mod reality;
mod repository_url;
pub mod reviews;
pub mod scripts;
pub mod serve;
pub mod simulator;
mod site_url;
pub mod sources;
pub mod spoiler;
mod stamp;
pub mod watch;
