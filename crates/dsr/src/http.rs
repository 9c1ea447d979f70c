//! Minimal HTTP/1.1 for serving static files to one local reader.

use std::io::{self, ErrorKind, Read, Write};
use std::net::{Ipv6Addr, TcpStream};
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The build status endpoint. `cargo learn` also uses it to recognise this server.
pub const STATE: &str = "/__book/state";

/// Browsers send the cookies of every other project on localhost, so this is generous.
const MAX_HEAD_BYTES: u64 = 256 * 1024;
const MAX_HEADERS: usize = 100;

/// The parts of a request that the server uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// `GET`, `HEAD` or something else.
    pub method: String,
    /// Path and query as sent.
    pub url: String,
    /// The `Host` header in lower case, without its port. `None` if it is missing or malformed.
    pub host: Option<String>,
}

impl Request {
    /// The URL without its query.
    pub fn path(&self) -> &str {
        self.url.split(['?', '#']).next().unwrap_or("/")
    }
}

/// An HTTP response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// `200 OK`.
    pub status: &'static str,
    /// Its media type.
    pub kind: &'static str,
    /// Extra headers, each ending in CRLF.
    pub headers: String,
    /// The response body.
    pub body: Vec<u8>,
}

impl Reply {
    /// A reply with the usual headers.
    pub fn new(status: &'static str, kind: &'static str, body: impl Into<Vec<u8>>) -> Reply {
        Reply { status, kind, headers: String::new(), body: body.into() }
    }

    /// A plain-text reply.
    pub fn plain(status: &'static str, text: &str) -> Reply {
        Reply::new(status, "text/plain; charset=utf-8", text)
    }
}

/// Reads a request's headers. Fails if the connection is idle for 10 s, and with [`ErrorKind::InvalidData`] if they
/// are malformed or exceed 256 KiB or 100 lines.
pub fn read(conn: &TcpStream) -> io::Result<Request> {
    conn.set_read_timeout(Some(Duration::from_secs(10)))?;
    conn.set_write_timeout(Some(Duration::from_secs(30)))?;
    parse(conn)
}

fn parse(input: impl Read) -> io::Result<Request> {
    let (mut input, mut head, mut chunk) = (input.take(MAX_HEAD_BYTES), Vec::new(), [0; 8192]);
    while let length @ 1.. = read_chunk(&mut input, &mut chunk)? {
        head.extend(&chunk[..length]);
        let mut headers = [httparse::EMPTY_HEADER; MAX_HEADERS];
        let mut request = httparse::Request::new(&mut headers);
        let status = request
            .parse(&head)
            .map_err(|error| io::Error::new(ErrorKind::InvalidData, error))?;
        if status.is_complete() {
            let host = request
                .headers
                .iter()
                .find(|header| header.name.eq_ignore_ascii_case("host"));
            return Ok(Request {
                method: request.method.unwrap_or_default().into(),
                url: request.path.unwrap_or_default().into(),
                host: host.and_then(|header| host_name(str::from_utf8(header.value).ok()?)),
            });
        }
    }
    Err(io::Error::new(
        ErrorKind::InvalidData,
        "the headers are incomplete or exceed 256 KiB",
    ))
}

/// Retries after a signal. Linux never restarts a read that has a timeout, not even after Ctrl+Z and `fg`.
fn read_chunk(input: &mut impl Read, chunk: &mut [u8]) -> io::Result<usize> {
    loop {
        match input.read(chunk) {
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            result => return result,
        }
    }
}

/// The lower-case host in `host` or `host:port`, if it is a DNS name or an IP address.
pub(crate) fn host_name(authority: &str) -> Option<String> {
    let host = match authority.rsplit_once(':') {
        Some((host, port)) if port.bytes().all(|b| b.is_ascii_digit()) => host,
        _ => authority,
    };
    let valid = match host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        Some(address) => address.parse::<Ipv6Addr>().is_ok(),
        None => {
            (1..=253).contains(&host.len()) && host.bytes().all(|b| b.is_ascii_alphanumeric() || b"-._".contains(&b))
        }
    };
    valid.then(|| host.to_ascii_lowercase())
}

/// Sends a response with `Connection: close`.
pub fn send(conn: &TcpStream, head_only: bool, reply: &Reply) -> io::Result<()> {
    let Reply { status, kind, headers, body } = reply;
    let mut out = conn;
    write!(
        out,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\nCache-Control: no-store\r\n\
         X-Content-Type-Options: nosniff\r\n{headers}Connection: close\r\n\r\n",
        body.len()
    )?;
    if head_only { Ok(()) } else { out.write_all(body) }
}

/// What a URL resolves to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A file of the book.
    File(PathBuf),
    /// A folder requested without a trailing slash. It needs a redirect for relative links to work.
    Folder,
}

/// Resolves a URL under `root`, rejecting path traversal.
pub fn resolve(root: &Path, url: &str) -> Option<Target> {
    let path = url.split(['?', '#']).next().unwrap_or("/");
    let mut file = root.to_path_buf();
    for part in path.split('/').filter(|p| !p.is_empty()) {
        let part = percent_decode(part)?;
        if part == "." || part == ".." || part.contains(['/', '\\', ':', '\0']) {
            return None;
        }
        file.push(part);
    }
    if file.is_dir() {
        if !path.ends_with('/') {
            return Some(Target::Folder);
        }
        file.push("index.html");
    }
    // Symbolic links must not escape the root either.
    let real = file.canonicalize().ok().filter(|f| f.is_file())?;
    real.starts_with(root.canonicalize().ok()?)
        .then_some(Target::File(file))
}

/// Decodes percent-encoding. `None` if an escape is malformed or the result is not UTF-8.
pub fn percent_decode(text: &str) -> Option<String> {
    let (bytes, mut out, mut i) = (text.as_bytes(), Vec::new(), 0);
    while i < bytes.len() {
        if bytes[i] == b'%' {
            let digits = bytes.get(i + 1..i + 3)?;
            if !digits.iter().all(u8::is_ascii_hexdigit) {
                return None;
            }
            out.push(u8::from_str_radix(std::str::from_utf8(digits).ok()?, 16).ok()?);
            i += 3;
        } else {
            out.push(bytes[i]);
            i += 1;
        }
    }
    String::from_utf8(out).ok()
}

/// The media type of a file, by its name.
pub fn media_type(file: &Path) -> &'static str {
    match file.extension().and_then(|e| e.to_str()).unwrap_or("") {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "svg" => "image/svg+xml",
        "json" => "application/json",
        "toml" | "txt" => "text/plain; charset=utf-8",
        "wasm" => "application/wasm",
        "woff2" => "font/woff2",
        "png" => "image/png",
        "webp" => "image/webp",
        "pdf" => "application/pdf",
        "ico" => "image/x-icon",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn book() -> tempfile::TempDir {
        let dir = tempfile::tempdir().unwrap();
        std::fs::create_dir_all(dir.path().join("book/a b")).unwrap();
        for file in ["secret.txt", "book/index.html", "book/a b/index.html", "book/x.html"] {
            std::fs::write(dir.path().join(file), file).unwrap();
        }
        dir
    }

    #[test]
    fn urls_resolve_to_files() {
        let dir = book();
        let root = dir.path().join("book");
        let file = |name: &str| Some(Target::File(root.join(name)));
        assert_eq!(resolve(&root, "/"), file("index.html"));
        assert_eq!(resolve(&root, "/x.html?q=1#y"), file("x.html"));
        assert_eq!(resolve(&root, "//x.html"), file("x.html"));
        assert_eq!(resolve(&root, "/a%20b/"), file("a b/index.html"));
        assert_eq!(resolve(&root, "/a%20b"), Some(Target::Folder));
        assert_eq!(resolve(&root, "/none.html"), None);
    }

    #[test]
    fn path_traversal_is_rejected() {
        let dir = book();
        let root = dir.path().join("book");
        for url in [
            "/../secret.txt",
            "/%2e%2e/secret.txt",
            "/a%20b/../../secret.txt",
            "/..%2fsecret.txt",
            "/..\\secret.txt",
            "/C:/x",
            "/%00",
            "/./x.html",
        ] {
            assert_eq!(resolve(&root, url), None, "{url}");
        }
        #[cfg(unix)]
        {
            std::os::unix::fs::symlink(dir.path().join("secret.txt"), root.join("link.txt")).unwrap();
            assert_eq!(resolve(&root, "/link.txt"), None);
        }
    }

    #[test]
    fn percent_escapes_are_decoded_or_rejected() {
        assert_eq!(percent_decode("a%20b%C3%A9").unwrap(), "a bé");
        for bad in ["%", "%2", "%zz", "%+1", "%ff", "%é"] {
            assert_eq!(percent_decode(bad), None, "{bad}");
        }
    }

    #[test]
    fn parsing_ignores_the_body() {
        let r = parse(&b"GET /x HTTP/1.1\r\nhost: localhost:1\r\nA: b\r\n\r\nbody"[..]).unwrap();
        assert_eq!(
            r,
            Request { method: "GET".into(), url: "/x".into(), host: Some("localhost".into()) }
        );
        assert!(parse(&b"GET /x HTTP/1.1\r\n\r\n"[..]).unwrap().host.is_none());
    }

    #[test]
    fn a_signal_does_not_drop_the_request() {
        struct InterruptedOnce(bool);
        impl Read for InterruptedOnce {
            fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
                match std::mem::take(&mut self.0) {
                    true => Err(ErrorKind::Interrupted.into()),
                    false => Ok(0),
                }
            }
        }
        let input = b"GET /x HT".chain(InterruptedOnce(true)).chain(&b"TP/1.1\r\n\r\n"[..]);
        assert_eq!(parse(input).unwrap().url, "/x");
    }

    #[test]
    fn large_cookies_are_accepted_and_malformed_requests_are_not() {
        let with_cookie = |bytes| format!("GET / HTTP/1.1\r\nCookie: {}\r\nHost: a\r\n\r\n", "x".repeat(bytes));
        assert_eq!(parse(with_cookie(50_000).as_bytes()).unwrap().host.unwrap(), "a");
        for bad in ["", "GET /\r\n\r\n", "GET / HTTP/1.1\r\nHost: a", &with_cookie(300_000)] {
            assert_eq!(parse(bad.as_bytes()).unwrap_err().kind(), ErrorKind::InvalidData);
        }
    }
}
