//! An empty crate that unifies dependency features across the command-line tools; see `Cargo.toml`.
//!
//! Recent Cargo warns about a dependency that no code names, so each is named here. The lint below finds any omission.

#![warn(unused_crate_dependencies)]

use {log as _, portable_atomic as _, smallvec as _, thiserror as _, unicode_width as _};

#[cfg(unix)]
use {httparse as _, mio as _, rustix as _};

#[cfg(target_os = "macos")]
use {errno as _, once_cell as _};

#[cfg(windows)]
use {once_cell as _, windows_sys as _, windows_sys_61 as _};
