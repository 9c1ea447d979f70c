//! Integration tests of the judge's public API.

mod edges;
mod properties;
mod replay;
mod verdicts;
