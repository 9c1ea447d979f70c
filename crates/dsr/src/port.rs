//! Chooses the port that the book is served on.

use std::io::{Error, ErrorKind, Result};
use std::net::{Ipv4Addr, TcpListener};

/// The default port.
const PORT: u16 = 3000;

/// The last port to try. Hyper-V reserves ports in blocks of 100, often several in a row.
const LAST_PORT: u16 = 4999;

/// Parses a `--port` argument.
pub(crate) fn parse(text: &str) -> std::result::Result<u16, String> {
    match text.parse::<i64>() {
        Ok(n) => u16::try_from(n).map_err(|_| format!("port {n} is out of range: a port is a number from 0 to 65535")),
        Err(_) => Err("a port is a number from 0 to 65535".into()),
    }
}

/// Binds the requested port, or the first available one starting at 3000.
pub fn listen(port: Option<u16>) -> Result<TcpListener> {
    listen_with(port, |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)))
}

fn listen_with<T>(port: Option<u16>, bind: impl Fn(u16) -> Result<T>) -> Result<T> {
    let bind_error = |port: u16, e: Error| {
        Error::other(match e.kind() {
            ErrorKind::AddrInUse => format!(
                "port {port} is taken by another program: choose a different port with --port, or omit --port to use the next free one"
            ),
            ErrorKind::PermissionDenied => {
                format!(
                    "port {port} is reserved by the system: choose a different port with --port, or omit --port to use the next free one"
                )
            }
            _ => format!("cannot listen on port {port}: {e}"),
        })
    };
    if let Some(port) = port {
        return bind(port).map_err(|e| bind_error(port, e));
    }
    let mut reserved = false;
    for port in PORT..=LAST_PORT {
        match bind(port) {
            Ok(listener) => {
                if port != PORT {
                    println!("{}", fallback_notice(port, reserved));
                }
                return Ok(listener);
            }
            Err(e) if e.kind() == ErrorKind::AddrInUse => {}
            // Windows reports a reserved port as "permission denied".
            Err(e) if e.kind() == ErrorKind::PermissionDenied => reserved |= port == PORT,
            Err(e) => return Err(bind_error(port, e)),
        }
    }
    Err(Error::other(format!(
        "ports {PORT} to {LAST_PORT} are all taken or reserved: choose a different port with --port"
    )))
}

fn fallback_notice(port: u16, reserved: bool) -> String {
    let (state, remedy) = if reserved {
        (
            "reserved by the system",
            "free the port (on Windows, a restart usually changes which ports are reserved)",
        )
    } else {
        (
            "taken",
            "stop the program using that port (possibly another `cargo book` or `dsr read`)",
        )
    };
    format!(
        "Port {PORT} is {state}; using {port}.\n\
         Your browser stores your answers separately for each address, so anything you entered at \
         http://127.0.0.1:{PORT} is still saved but will not appear here. \
         To get back to those answers, {remedy} and run this command again."
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `cargo learn` looks for the book there.
    #[test]
    fn the_other_tools_know_the_default_port() {
        assert_eq!(cli_support::book_address::DEFAULT.port(), PORT);
    }

    #[test]
    fn an_explicit_port_that_is_taken_is_an_error() {
        let taken = listen(Some(0)).unwrap();
        let port = taken.local_addr().unwrap().port();
        let error = listen(Some(port)).unwrap_err().to_string();
        assert!(error.contains(&format!("port {port} is taken")), "{error}");
    }

    #[test]
    fn taken_and_reserved_ports_are_skipped() {
        let bind = |port| match port {
            2919..=3218 => Err(ErrorKind::PermissionDenied.into()),
            3219 => Err(ErrorKind::AddrInUse.into()),
            _ => Ok(port),
        };
        assert_eq!(listen_with(None, Ok).unwrap(), 3000);
        assert_eq!(listen_with(None, bind).unwrap(), 3220);
        for result in [listen_with(Some(3000), bind), listen_with(None, |_| bind(3000))] {
            let error = result.unwrap_err().to_string();
            assert!(error.contains("reserved") && error.contains("--port"), "{error}");
        }
    }
}
