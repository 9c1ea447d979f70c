//! The arguments of the subcommands that `cargo learn` delegates to other programs.
//!
//! Both programs parse them, so that `learn` can show help or a usage error without compiling the other one. The first
//! build of `learn` waits for this crate, so keep its dependencies light.

#![expect(
    missing_docs,
    reason = "doc comments here become the help text, so some items must have none"
)]

pub mod grade;
pub mod system;
pub mod verify;
