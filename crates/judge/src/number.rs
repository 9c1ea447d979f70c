//! Parses typed numbers. These are re-exports from the `quantity` crate, under their released names.

pub use quantity::number::{parse as typed, readings as doubt};
