//! Serves the prebuilt book in a learner's folder.

use crate::response::{self, JSON, StatusCode, TEXT};
use crate::{files, port, server};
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
    let listener = port::listen(options.port)?;
    let address = listener.local_addr()?;
    // Tell `cargo learn` the address. Otherwise it only tries the default port.
    let target = folder.join("target");
    let _ = fs::create_dir_all(&target).and_then(|()| fs::write(target.join("book.address"), address.to_string()));
    let url = format!("http://{address}/");
    println!("Serving {url}  (press Ctrl-C to stop)");
    if open {
        server::open_browser(&url);
    }
    let server = server::spawn(listener, options.allowed_hosts.clone(), move |uri| match uri.path() {
        server::STATE => response::new(StatusCode::OK, JSON, r#"{"book":"built"}"#),
        _ => files::get(&book, uri).unwrap_or_else(|| response::new(StatusCode::SERVICE_UNAVAILABLE, TEXT, &*missing)),
    })?;
    server
        .join()
        .map_err(|_| Error::other("the server crashed; run this command again"))
}
