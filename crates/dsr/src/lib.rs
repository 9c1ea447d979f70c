//! Serves a built book to one reader on the same machine, with nothing but the standard library.
//!
//! `dsr read` uses it, `cargo book` in a clone, and `cargo book` in a learner's folder, where it must compile in a moment.

pub mod http;
pub mod read;
pub mod server;
