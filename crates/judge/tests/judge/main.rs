//! Integration tests of the judge's public API.

mod edges;
mod properties;
mod repeats;
mod replay;
mod timeouts;
mod unfinished;
mod verdicts;
