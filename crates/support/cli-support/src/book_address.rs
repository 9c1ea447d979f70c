//! Where the book is served on this machine.

use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::Path;

/// The address that `cargo book` and `dsr` try first.
pub const DEFAULT: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), 3000);

/// The address at which the workbook in `root` was last served. That server may have stopped since.
pub fn recorded(root: &Path) -> Option<SocketAddr> {
    let text = std::fs::read_to_string(root.join("target/book.address")).ok()?;
    text.trim().parse().ok().filter(|at: &SocketAddr| at.ip().is_loopback())
}
