//! Serves the prebuilt book in a learner's folder.

use crate::http::{Reply, STATE};
use crate::server;
use std::fs;
use std::io::{Error, Result};
use std::path::Path;

/// Serves until interrupted. Fails if the book is missing or no port is available.
pub fn read(folder: &Path, options: &server::Options, open: bool) -> Result<()> {
    let book = folder.join("book");
    let missing = format!("{} has no index.html; run `dsr update` to restore it", book.display());
    if !book.join("index.html").is_file() {
        return Err(Error::other(missing));
    }
    let listener = server::listen(options.port)?;
    let address = listener.local_addr()?;
    // Tell `cargo learn` the address. Otherwise it only tries the default port.
    let target = folder.join("target");
    let _ = fs::create_dir_all(&target).and_then(|()| fs::write(target.join("book.address"), address.to_string()));
    let url = format!("http://{address}/");
    println!("Serving {url}  (press Ctrl-C to stop)");
    if open {
        server::open_browser(&url);
    }
    server::accept(&listener, &options.allowed_hosts, move |request| match request.path() {
        STATE => Reply::new("200 OK", "application/json", r#"{"book":"built"}"#),
        _ => server::file(&book, request).unwrap_or_else(|| Reply::plain("503 Service Unavailable", &missing)),
    });
    Ok(())
}
