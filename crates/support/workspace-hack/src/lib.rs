//! An empty crate that unifies dependency features across the workspace; see `Cargo.toml`.
//!
//! Recent Cargo warns about a dependency that no code names, so each is named here. The lint below finds any omission.

#![cfg_attr(not(target_family = "wasm"), warn(unused_crate_dependencies))]

#[cfg(not(target_family = "wasm"))]
use {
    memchr as _, rand as _, serde as _, serde_core as _, serde_json as _, toml as _, toml_datetime as _,
    toml_parser as _, toml_writer as _, winnow as _,
};

#[cfg(unix)]
use libc as _;
