//! Integration tests of the command, the repository's entries and malformed input.

mod command;
mod degenerate;
mod enabled_designs;
mod entries;
mod malformed;
