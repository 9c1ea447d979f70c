//! Serves the book on the loopback address, builds it again when something changes, and tells open pages.

use crate::build::{self, Built};
use crate::config;
use crate::finding::Findings;
use crate::simulator::CacheMode;
use crate::watch;
use anyhow::Result;
use cli_support::text::plural;
use dsr::http::{Reply, Request, STATE};
use dsr::server::{self, listen, open_browser};
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Condvar, Mutex, RwLock, mpsc};
use std::time::{Duration, SystemTime};

/// What open pages are told.
struct State {
    /// Changes with every build that succeeded.
    book: u64,
    /// Changes with every build.
    seen: u64,
    error: Option<String>,
}

/// The book being served.
pub struct Shared {
    /// Tells this run of the server from an earlier one on the same port.
    run: u128,
    folder: PathBuf,
    /// Held for writing while one book replaces another.
    swap: RwLock<()>,
    state: Mutex<State>,
    changed: Condvar,
}

impl Shared {
    /// A server's view of the book in a folder.
    pub fn new(folder: PathBuf) -> Self {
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

    /// Tells open pages how a build ended.
    pub fn tell(&self, error: Option<String>) {
        if let Ok(mut state) = self.state.lock() {
            state.seen += 1;
            if error.is_none() {
                state.book += 1;
            }
            state.error = error;
        }
        self.changed.notify_all();
    }

    /// The state as JSON; waits up to `patience` while it is the one that the page has seen.
    fn wait(&self, seen: &str, patience: Duration) -> String {
        let Ok(state) = self.state.lock() else {
            return "{}".into();
        };
        let name = |s: &State| format!("{}.{}", self.run, s.seen);
        let known = |s: &mut State| name(s) == seen;
        let Ok((state, _)) = self.changed.wait_timeout_while(state, patience, known) else {
            return "{}".into();
        };
        serde_json::json!({"seen": name(&state), "book": format!("{}.{}", self.run, state.book), "error": state.error})
            .to_string()
    }
}

/// Builds and serves the book of a folder until the program is interrupted.
///
/// # Errors
/// When no port can be had or files cannot be watched; a book that does not build is no reason to stop.
pub fn serve(root: &Path, options: &server::Options, open: bool) -> Result<()> {
    let folder = build::default_folder(root)?;
    let src = config::read(root)?.book.src;
    let listener = listen(options.port)?;
    let url = format!("http://{}/", listener.local_addr()?);
    let shared = Arc::new(Shared::new(folder.clone()));
    // From here on changes are noted, so that one made during the first build is not lost.
    let (tx, rx) = mpsc::channel();
    let mut _watcher = watch::start(root, &src, tx.clone())?;

    println!("Building the book …");
    rebuild(root, &shared);
    // Where `cargo learn` looks for a page. Without this note it tries the usual port only.
    let _ = std::fs::write(folder.with_extension("address"), listener.local_addr()?.to_string());
    accept(listener, options.allowed_hosts.clone(), shared.clone())?;
    println!("Serving {url}  (press Ctrl-C to stop)");
    if open {
        open_browser(&url);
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
        rebuild(root, &shared);
    }
    Ok(())
}

/// Answers connections on threads of their own.
///
/// # Errors
/// When no thread can be started.
pub fn accept(listener: TcpListener, allowed_hosts: Vec<String>, shared: Arc<Shared>) -> Result<()> {
    let accept = move || server::accept(&listener, &allowed_hosts, move |request| reply(request, &shared));
    std::thread::Builder::new().name("accept".into()).spawn(accept)?;
    Ok(())
}

/// Builds, and says how it went here and in open pages.
fn rebuild(root: &Path, shared: &Shared) {
    let result = build::build_then(root, &shared.folder, CacheMode::from_env(), |swap| {
        let _no_reader = shared.swap.write();
        swap()
    });
    match result {
        Ok(built) => {
            println!("{}", summary(&built));
            shared.tell(None);
        }
        Err(e) => {
            let text = error_text(&e);
            eprintln!("{text}");
            let kept = if shared.folder.join("index.html").is_file() {
                "Still serving the last successful build."
            } else {
                "There is no earlier build to serve."
            };
            eprintln!("The book was not built. {kept}");
            shared.tell(Some(text));
        }
    }
}

/// `Built 31 pages in 0.42 s.`
pub fn summary(built: &Built) -> String {
    format!(
        "Built {} in {:.2} s.",
        plural(built.pages, "page"),
        built.took.as_secs_f64()
    )
}

/// An error for people: the list of mistakes if it is one, otherwise the chain of causes.
pub fn error_text(e: &anyhow::Error) -> String {
    match e.chain().find_map(|c| c.downcast_ref::<Findings>()) {
        Some(all) => format!("{all}\n{}", plural(all.len(), "error")),
        None => format!("{e:#}"),
    }
}

fn reply(request: &Request, shared: &Shared) -> Reply {
    match request.path() {
        "/__book/reload.js" => Reply::new("200 OK", "text/javascript; charset=utf-8", include_str!("reload.js")),
        STATE => {
            let seen = request.url.split_once("?seen=").map_or("", |(_, s)| s);
            Reply::new("200 OK", "application/json", shared.wait(seen, Duration::from_secs(25)))
        }
        _ => {
            let _no_swap = shared.swap.read();
            let no_book = || Reply::new("503 Service Unavailable", "text/html; charset=utf-8", NO_BOOK);
            let mut reply = server::file(&shared.folder, request).unwrap_or_else(no_book);
            if reply.kind.starts_with("text/html") {
                reply.body = with_reload(&reply.body);
            }
            reply
        }
    }
}

/// Shown while there is no book at all: the notice on it says why.
const NO_BOOK: &str = "<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>No book yet</title></head>\
    <body><main><h1>No book yet</h1><p>The book failed to build. The errors are in the terminal and in the notice on this page. \
    This page will reload automatically once you fix them.</p></main></body></html>";

/// The page with the reload script. It is a file of the same origin, so that a strict content security policy holds.
fn with_reload(page: &[u8]) -> Vec<u8> {
    let page = String::from_utf8_lossy(page);
    let at = page.rfind("</body>").unwrap_or(page.len());
    let (before, after) = page.split_at(at);
    format!("{before}<script src=\"/__book/reload.js\" defer></script>{after}").into_bytes()
}

#[cfg(test)]
#[path = "serve_tests.rs"]
mod tests;
