//! Builds a link to the book's page that carries a description. `theme/js/system/link.js` reads the same format.

use anyhow::{Result, ensure};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cli_support::{book_address, root};

const PAGE: &str = "own-system.html";
/// The longest encoded description, in characters.
const MAX_LENGTH: usize = 60_000;

/// Where `cargo book` or `dsr` serves the workbook that contains the current directory.
pub(crate) fn local_book() -> String {
    let root = std::env::current_dir().ok().and_then(|here| root::above(&here));
    let recorded = root.and_then(|root| book_address::recorded(&root));
    format!("http://{}/", recorded.unwrap_or(book_address::DEFAULT))
}

/// `book` is the address of the book, or of any page at its top level.
pub(crate) fn to(book: &str, description: &str) -> Result<String> {
    ensure!(
        ["http://", "https://", "file://"]
            .iter()
            .any(|scheme| book.starts_with(scheme)),
        "“{book}” is not the book's address; write it in full, as in --link={}",
        local_book()
    );
    let address = book.split(['#', '?']).next().unwrap_or(book);
    let folder = match address.rsplit_once('/') {
        Some((folder, page)) if page.is_empty() || page.ends_with(".html") => folder,
        _ => address,
    };
    let data = URL_SAFE_NO_PAD.encode(miniz_oxide::deflate::compress_to_vec_zlib(description.as_bytes(), 9));
    ensure!(
        data.len() <= MAX_LENGTH,
        "the description is too large for a link, which holds up to 60,000 characters after compression; share the file instead"
    );
    Ok(format!("{folder}/{PAGE}#system=1.{data}"))
}
