//! Locates a page of the book, on a running server or on disk, and opens it.

use crate::check::Session;
use cli_support::term::say;
use cli_support::{book_address, browse};
use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;
use workbook::steps::StepId;
use workbook::workspace::Workspace;

/// Response timeout, generous enough for a busy machine.
const TIMEOUT: Duration = Duration::from_secs(1);

/// The address at which this workbook's book was last served.
fn recorded() -> Option<SocketAddr> {
    book_address::recorded(&Workspace::find().ok()?.root)
}

/// The address of the running book server, if any.
fn server() -> Option<SocketAddr> {
    recorded()
        .into_iter()
        .chain([book_address::DEFAULT])
        .find(|at| is_the_book(*at))
}

/// The URL of a page at the recorded address, whether or not anything is listening there now.
fn usual(page: &str) -> String {
    format!("http://{}/{page}", recorded().unwrap_or(book_address::DEFAULT))
}

/// Checks that the server is ours. Port 3000 is popular, and the recorded address may be stale.
fn is_the_book(at: SocketAddr) -> bool {
    let ask = || -> std::io::Result<Vec<u8>> {
        let mut connection = TcpStream::connect_timeout(&at, TIMEOUT)?;
        connection.set_read_timeout(Some(TIMEOUT))?;
        // Use a single write, because a server may respond and close after its first read.
        connection.write_all(format!("GET /__book/state HTTP/1.1\r\nHost: {at}\r\n\r\n").as_bytes())?;
        let mut answer = Vec::new();
        connection.take(4096).read_to_end(&mut answer)?;
        Ok(answer)
    };
    // Open pages poll the same endpoint to identify the book.
    ask().is_ok_and(|answer| String::from_utf8_lossy(&answer).contains("\"book\":"))
}

/// The address of a page while `cargo book` runs.
pub(crate) fn served(page: &str) -> String {
    server().map_or_else(|| usual(page), |at| format!("http://{at}/{page}"))
}

/// The URL of a page on the running server, or else in a built book on disk.
pub(crate) fn address(session: &Session, page: &str) -> Option<String> {
    if let Some(at) = server() {
        return Some(format!("http://{at}/{page}"));
    }
    // A workbook folder has a prebuilt book next to its exercises.
    let built = ["target/book", "book"].map(|folder| session.workspace.root.join(folder).join(page));
    let file = built.iter().find(|file| file.is_file())?;
    Some(cli_support::term::file_url(file))
}

/// Where a page can be read later, whether or not the book is being served now.
pub(crate) struct Location {
    pub(crate) url: String,
    /// Whether the learner may have to start `cargo book` first.
    pub(crate) needs_server: bool,
}

pub(crate) fn location(session: &Session, page: &str) -> Location {
    let prebuilt = session.workspace.root.join("book").join(page);
    if session.workspace.is_dsr_folder() && prebuilt.is_file() {
        // A browser keeps the learner's work under the server's address, so the file is only the fallback.
        let url = match recorded().filter(|at| is_the_book(*at)) {
            Some(at) => format!("http://{at}/{page}"),
            None => cli_support::term::file_url(&prebuilt),
        };
        return Location { url, needs_server: false };
    }
    Location { url: usual(page), needs_server: true }
}

/// Prints the URL of a step's exercise page and opens it in the browser.
pub(crate) fn open(session: &Session, at: StepId) {
    let page = format!("designs/{}/exercise.html", session.catalogue.entry(at).folder);
    open_page(session, &page);
}

/// Prints the URL of a page and opens it in the browser.
pub(crate) fn open_page(session: &Session, page: &str) {
    let Some(address) = address(session, page) else {
        let text = "The book has not been built yet. Run `cargo book` in another terminal; it prints the address it is serving on. The page is usually at";
        let address = usual(page);
        say(&session.term.hang("", 0, text));
        say(&format!("{}\n", session.term.link(&address, &address)));
        return;
    };
    say(&format!("{}\n", session.term.link(&address, &address)));
    // On a headless or remote machine, the learner can copy the URL.
    if let Err(why) = browse::open(&address) {
        say(&session.term.hang("", 0, &format!("{why:#}")));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::{Ipv4Addr, TcpListener};
    use std::thread;

    #[test]
    fn recognises_the_book_server() {
        let serves = |answer: &'static str| {
            let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
            let at = listener.local_addr().unwrap();
            thread::spawn(move || {
                let (mut connection, _) = listener.accept().unwrap();
                let _ = connection.read(&mut [0; 1024]);
                connection.write_all(answer.as_bytes())
            });
            at
        };
        assert!(is_the_book(serves(
            "HTTP/1.1 200 OK\r\n\r\n{\"book\":\"1.1\",\"error\":null,\"seen\":\"1.1\"}"
        )));
        assert!(!is_the_book(serves(
            "HTTP/1.1 200 OK\r\n\r\n<title>My other project</title>"
        )));
        assert!(!is_the_book(serves("")));
    }
}
