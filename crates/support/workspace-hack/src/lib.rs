//! An empty crate that unifies dependency features across the workspace; see `Cargo.toml`.
