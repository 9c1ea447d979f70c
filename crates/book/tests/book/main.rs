//! `cargo book` from outside, and the house that it describes.

mod command;
mod repository;
