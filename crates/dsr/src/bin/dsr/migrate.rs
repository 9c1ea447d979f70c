//! What `dsr` needs in order to read the clones and exports of older releases.

use crate::release::Version;

/// Identifies a clone of 0.14.0 or earlier.
pub(crate) const CLONE_MARKER: &str = "crates/learn/Cargo.toml";

/// The release of an export that names none, because only the first release left it out.
pub(crate) const UNNAMED_RELEASE: Version = Version([0, 1, 0]);
