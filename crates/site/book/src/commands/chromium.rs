//! Renders pages to PDF or PNG with headless Chromium.

use anyhow::{Result, bail};
use cli_support::term::file_url;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Where macOS and Windows install the browser, without adding it to the path.
const STANDARD_LOCATIONS: [&str; 3] = [
    "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    "/Applications/Chromium.app/Contents/MacOS/Chromium",
    r"C:\Program Files\Google\Chrome\Application\chrome.exe",
];

/// The Chromium to render with: `$CHROMIUM`, one on the path, or one in a standard location.
///
/// This doesn't run it, because on Windows even `--version` opens a window and waits for it to close.
pub(crate) fn find_chromium() -> Option<PathBuf> {
    if let Some(named) = std::env::var_os("CHROMIUM") {
        return Some(named.into());
    }
    ["chromium", "google-chrome", "chromium-browser", "chrome.exe"]
        .into_iter()
        .chain(STANDARD_LOCATIONS)
        .find_map(|program| which::which(program).ok())
}

/// The timeout for rendering one page, which may hold a whole day's slides.
const TIMEOUT: Duration = Duration::from_secs(300);

/// The kind of file to produce.
#[derive(Clone, Copy)]
pub(crate) enum Format {
    Pdf,
    Png { width: u32, height: u32 },
}

/// Renders a page, or the part of it that a URL query or fragment names, to `output`, which must not exist yet.
pub(crate) fn render(chromium: &Path, page: &Path, part: &str, format: Format, output: &Path) -> Result<()> {
    let (kind, options) = match format {
        Format::Pdf => (
            "PDF",
            [
                "--no-pdf-header-footer".into(),
                format!("--print-to-pdf={}", output.display()),
            ],
        ),
        Format::Png { width, height } => (
            "image",
            [
                format!("--window-size={width},{height}"),
                format!("--screenshot={}", output.display()),
            ],
        ),
    };
    // Chromium's sandbox does not start as root, as in a container. Retrying without it is safe for our own pages.
    let attempts: [&[&str]; 2] = [&[], &["--no-sandbox"]];
    for more in attempts {
        let profile = tempfile::tempdir()?;
        let mut child = Command::new(chromium)
            .args([
                "--headless",
                "--disable-gpu",
                "--hide-scrollbars",
                "--virtual-time-budget=10000",
            ])
            .args(more)
            .arg(format!("--user-data-dir={}", profile.path().display()))
            .args(&options)
            .arg(file_url(page) + part)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()?;
        let begun = Instant::now();
        while child.try_wait()?.is_none() {
            if begun.elapsed() > TIMEOUT {
                let _ = child.kill();
                let _ = child.wait();
                bail!("the browser timed out after {} s", TIMEOUT.as_secs());
            }
            std::thread::sleep(Duration::from_millis(50));
        }
        if fs::metadata(output).is_ok_and(|file| file.len() > 0) {
            return Ok(());
        }
    }
    if chromium.starts_with("/snap") || Path::new("/snap/bin/chromium").exists() {
        bail!(
            "the browser produced no {kind}. Chromium installed as a snap cannot access /tmp or hidden folders; use --dest to choose a folder under your home directory"
        );
    }
    bail!("the browser produced no {kind}")
}
