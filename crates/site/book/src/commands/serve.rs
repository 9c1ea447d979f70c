//! The development server: serves the book on loopback, rebuilds on changes and live-reloads pages by long polling.

use crate::commands::watch;
use crate::simulation::labs::Effort;
use crate::simulation::simulator::{self, CacheMode};
use crate::site::build::{self, BuildOutput};
use crate::support::config;
use crate::support::finding::Findings;
use anyhow::Result;
use cli_support::text::plural;
use dsr::port::listen;
use dsr::response::{self, HTML, JAVASCRIPT, JSON, Response, StatusCode, Uri};
use dsr::server::{self, STATE, open_browser};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Condvar, Mutex, RwLock, mpsc};
use std::time::{Duration, SystemTime};
// These are dependencies only for their features; see `Cargo.toml`.
use {hyper_util as _, tokio as _};

/// The build status that open pages poll for.
struct State {
    /// Changes with every build that succeeded.
    book: u64,
    /// Changes with every build.
    seen: u64,
    error: Option<String>,
}

/// The book being served.
pub(crate) struct ServerState {
    /// Distinguishes this server process from an earlier one on the same port.
    run: u128,
    folder: PathBuf,
    /// Held for writing while one book replaces another.
    swap: RwLock<()>,
    state: Mutex<State>,
    changed: Condvar,
}

impl ServerState {
    /// Creates the state for serving `folder`.
    pub(crate) fn new(folder: PathBuf) -> Self {
        let run = SystemTime::now()
            .duration_since(SystemTime::UNIX_EPOCH)
            .map_or(0, |d| d.as_nanos());
        Self {
            run,
            folder,
            swap: RwLock::default(),
            state: Mutex::new(State { book: 0, seen: 0, error: None }),
            changed: Condvar::new(),
        }
    }

    /// Notifies open pages of a build's outcome.
    pub(crate) fn notify(&self, error: Option<String>) {
        if let Ok(mut state) = self.state.lock() {
            state.seen += 1;
            if error.is_none() {
                state.book += 1;
            }
            state.error = error;
        }
        self.changed.notify_all();
    }

    /// Returns the state as JSON once it differs from `seen`, or after `timeout`.
    fn wait(&self, seen: &str, timeout: Duration) -> String {
        let Ok(state) = self.state.lock() else {
            return "{}".into();
        };
        let name = |s: &State| format!("{}.{}", self.run, s.seen);
        let known = |s: &mut State| name(s) == seen;
        let Ok((state, _)) = self.changed.wait_timeout_while(state, timeout, known) else {
            return "{}".into();
        };
        serde_json::json!({"seen": name(&state), "book": format!("{}.{}", self.run, state.book), "error": state.error})
            .to_string()
    }
}

/// Builds the book if it is out of date, and serves it until interrupted. A failed build does not stop the server.
///
/// # Errors
/// Fails if no port is available or files cannot be watched.
pub(crate) fn serve(root: &Path, options: &server::Options, open: bool, cache: &CacheMode) -> Result<()> {
    let folder = build::default_folder(root)?;
    let src = config::read(root)?.book.src;
    let listener = listen(options.port)?;
    let url = format!("http://{}/", listener.local_addr()?);
    let shared = Arc::new(ServerState::new(folder.clone()));
    let start_serving = || {
        // `cargo learn` reads this file to find a server on a non-default port.
        let _ = std::fs::write(folder.with_extension("address"), listener.local_addr()?.to_string());
        accept(listener, options.allowed_hosts.clone(), shared.clone())?;
        println!("Serving {url}  (press Ctrl-C to stop)");
        if open {
            open_browser(&url);
        }
        anyhow::Ok(())
    };
    let (tx, rx) = mpsc::channel();
    let mut _watcher;
    if build::reuse(root, &folder, cache, Effort::Quick).is_some() {
        println!("The book is up to date.");
        start_serving()?;
        // The watcher takes seconds to start, so serve first, and then look for a change that it missed.
        _watcher = watch::start(root, &src, tx.clone())?;
        if let Some(notices) = build::reuse(root, &folder, cache, Effort::Quick) {
            for notice in notices {
                eprintln!("{notice}");
            }
            note_stale_results(root, cache);
        } else {
            rebuild(root, &shared, cache);
        }
    } else {
        println!("Building the book …");
        // Start watching now, so that a change during the first build is not lost.
        _watcher = watch::start(root, &src, tx.clone())?;
        rebuild(root, &shared, cache);
        start_serving()?;
    }
    while let Some(path) = watch::next(&rx) {
        println!("{} changed, rebuilding …", path.display());
        // A folder that was replaced is no longer watched. If restarting fails, the old watcher stays in place.
        if let Ok(watcher) = watch::start(root, &src, tx.clone()) {
            _watcher = watcher;
        }
        if watch::needs_restart(&path) {
            println!(
                "Note: calculators and diagrams use code that is compiled into `cargo book`. Restart it to update them."
            );
        }
        rebuild(root, &shared, cache);
    }
    Ok(())
}

/// Accepts connections in the background.
///
/// # Errors
/// Fails if the server cannot start.
pub(crate) fn accept(listener: TcpListener, allowed_hosts: Vec<String>, shared: Arc<ServerState>) -> Result<()> {
    server::spawn(listener, allowed_hosts, move |uri| respond(uri, &shared))?;
    Ok(())
}

/// Rebuilds, and reports the outcome to the terminal and to open pages.
fn rebuild(root: &Path, shared: &ServerState, cache: &CacheMode) {
    let result = build::build_with(root, &shared.folder, cache.clone(), Effort::Quick, |swap| {
        let _no_reader = shared.swap.write();
        swap()
    });
    match result {
        Ok(built) => {
            println!("{}", summary(&built));
            shared.notify(None);
        }
        Err(e) => {
            let text = error_text(&e);
            eprintln!("{text}");
            let status = if shared.folder.join("index.html").is_file() {
                "Still serving the last successful build."
            } else {
                "There is no earlier build to serve."
            };
            eprintln!("The book was not built. {status}");
            shared.notify(Some(text));
        }
    }
    // Also after a failure, which a stale result can cause by missing the range that the text expects.
    note_stale_results(root, cache);
}

fn note_stale_results(root: &Path, cache: &CacheMode) {
    if *cache == CacheMode::Trusted
        && let Some(notice) = simulator::stale_notice(root)
    {
        eprintln!("{notice}");
    }
}

/// `Built 31 pages in 0.42 s.`
pub(crate) fn summary(built: &BuildOutput) -> String {
    format!(
        "Built {} in {:.2} s.",
        plural(built.pages, "page"),
        built.took.as_secs_f64()
    )
}

/// Formats an error as its list of findings, or else its chain of causes.
pub(crate) fn error_text(e: &anyhow::Error) -> String {
    match e.chain().find_map(|c| c.downcast_ref::<Findings>()) {
        Some(all) => format!("{all}\n{}", plural(all.len(), "error")),
        None => format!("{e:#}"),
    }
}

fn respond(uri: &Uri, shared: &ServerState) -> Response {
    match uri.path() {
        "/__book/reload.js" => response::new(StatusCode::OK, JAVASCRIPT, include_str!("serve/reload.js")),
        STATE => {
            let seen = uri
                .query()
                .and_then(|query| query.strip_prefix("seen="))
                .unwrap_or_default();
            response::new(StatusCode::OK, JSON, shared.wait(seen, Duration::from_secs(25)))
        }
        _ => {
            let _no_swap = shared.swap.read();
            let no_book = || response::new(StatusCode::SERVICE_UNAVAILABLE, HTML, NO_BOOK);
            let mut response = dsr::files::get(&shared.folder, uri).unwrap_or_else(no_book);
            // The content security policy allows no inline script.
            response::add_script(&mut response, "<script src=\"/__book/reload.js\" defer></script>");
            response
        }
    }
}

/// Served until the first successful build. The reload script adds the errors.
const NO_BOOK: &str = "<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>No book yet</title></head>\
    <body><main><h1>No book yet</h1><p>The book failed to build. The errors are in the terminal and in the notice on this page. \
    This page will reload automatically once you fix them.</p></main></body></html>";

#[cfg(test)]
mod tests;
