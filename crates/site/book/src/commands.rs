//! The `cargo book` command line and its subcommands.

mod check;
mod chromium;
pub(crate) mod cli;
mod export;
mod handouts;
mod previews;
mod serve;
mod sync;
mod watch;
