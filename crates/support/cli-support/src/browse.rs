//! Opens pages in the browser.

use anyhow::{Context, Result};

/// Opens a URL in the default browser without waiting for it to exit.
pub fn open(address: &str) -> Result<()> {
    open::that_detached(address).with_context(|| format!("could not launch a browser; open {address} manually"))
}
