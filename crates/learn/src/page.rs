//! The book's pages, as they are to be had here: served, built, or not yet.

use crate::check::Session;
use cli_support::browse;
use cli_support::term::say;
use std::fs;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::time::Duration;
use workbook::steps::At;
use workbook::workspace::Workspace;

/// Where `cargo book` serves, unless another program was there first.
const USUAL: SocketAddr = SocketAddr::new(std::net::IpAddr::V4(Ipv4Addr::LOCALHOST), 3000);
/// Where `cargo book` notes its address, seen from the clone.
const NOTED: &str = "target/book.address";
/// How long a server on this machine may take to answer; a busy one takes long.
const PATIENCE: Duration = Duration::from_secs(1);

/// Where the book is served now.
fn server() -> Option<SocketAddr> {
    let noted = Workspace::find().and_then(|workspace| Ok(fs::read_to_string(workspace.root.join(NOTED))?));
    let noted = noted.ok().and_then(|text| text.trim().parse().ok());
    let noted = noted.filter(|at: &SocketAddr| at.ip().is_loopback());
    noted.into_iter().chain([USUAL]).find(|at| is_the_book(*at))
}

/// Does the book's own server answer there? Many programs like port 3000, and an old note may name what is somebody else's by now.
fn is_the_book(at: SocketAddr) -> bool {
    let ask = || -> std::io::Result<Vec<u8>> {
        let mut connection = TcpStream::connect_timeout(&at, PATIENCE)?;
        connection.set_read_timeout(Some(PATIENCE))?;
        // In one piece: a server may answer, and leave, when it has read the first one.
        connection.write_all(format!("GET /__book/state HTTP/1.1\r\nHost: {at}\r\n\r\n").as_bytes())?;
        let mut answer = Vec::new();
        connection.take(4096).read_to_end(&mut answer)?;
        Ok(answer)
    };
    // What the book's open pages ask for, too: which book they show.
    ask().is_ok_and(|answer| String::from_utf8_lossy(&answer).contains("\"book\":"))
}

/// The address of a page while `cargo book` runs.
pub(crate) fn served(page: &str) -> String {
    format!("http://{}/{page}", server().unwrap_or(USUAL))
}

/// The address of a page, for example `designs/02-fan-out-search/exercise.html`: served if `cargo book` runs, else from the disk if
/// it was built, else none.
pub(crate) fn address(session: &Session, page: &str) -> Option<String> {
    if let Some(at) = server() {
        return Some(format!("http://{at}/{page}"));
    }
    // A class without a network has the book beside its exercises.
    let built = ["target/book", "book"].map(|folder| session.workspace.root.join(folder).join(page));
    let file = built.iter().find(|file| file.is_file())?;
    Some(cli_support::term::file_address(file))
}

/// Opens the exercise's page of a step in the browser, and says where it is.
pub(crate) fn open(session: &Session, at: At) {
    let page = format!("designs/{}/exercise.html", session.catalogue.entry(at).folder);
    let Some(address) = address(session, &page) else {
        let text = "The book has not been built yet. Run `cargo book` in another terminal; it prints the address it is serving on. The page is usually at";
        // Nobody serves it: that was asked a moment ago.
        let address = format!("http://{USUAL}/{page}");
        say(&session.term.hang("", 0, text));
        say(&format!("{}\n", session.term.link(&address, &address)));
        return;
    };
    say(&format!("{}\n", session.term.link(&address, &address)));
    // A machine without a browser, or one far away: the address is there to be copied.
    if let Err(why) = browse::open(&address) {
        say(&session.term.hang("", 0, &format!("{why:#}")));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::net::TcpListener;
    use std::thread;

    #[test]
    fn the_book_is_known_by_what_it_says_of_itself() {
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
