//! The `cargo book` entry point.

use clap::Parser;
use std::process::ExitCode;

fn main() -> ExitCode {
    book::run(book::Cli::parse()).unwrap_or_else(|e| {
        book::report(&e);
        ExitCode::FAILURE
    })
}
