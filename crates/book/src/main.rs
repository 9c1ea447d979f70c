//! The `cargo book` entry point.

use clap::Parser;
use std::process::ExitCode;

fn main() -> ExitCode {
    book::cli::run(book::cli::Cli::parse()).unwrap_or_else(|e| {
        book::cli::report(&e);
        ExitCode::FAILURE
    })
}
