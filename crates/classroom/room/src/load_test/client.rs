//! A minimal HTTP client with fault injection: slow writes and dropped connections.

use anyhow::{Context, Result};
use serde_json::Value;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpSocket;
use tokio::time::sleep;

/// The simulated quality of a connection.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Link {
    Healthy,
    /// Sends the request in small pieces over about two seconds.
    Slow,
    /// Disconnects after sending half of the request, or all of it.
    Drops {
        whole: bool,
    },
}

/// A client with its own source address and key.
#[derive(Clone)]
pub(super) struct Client {
    pub(super) from: IpAddr,
    pub(super) to: SocketAddr,
    pub(super) key: String,
}

impl Client {
    /// Sends one request on a new connection and returns the status and body.
    pub(super) async fn once(&self, path: &str, body: Option<&Value>, link: Link) -> Result<(u16, Value)> {
        let socket = TcpSocket::new_v4()?;
        socket.bind((self.from, 0).into())?;
        let mut stream = socket.connect(self.to).await?;
        let (method, body) = body.map_or(("GET", String::new()), |body| ("POST", body.to_string()));
        let request = format!(
            "{method} /api/{path} HTTP/1.1\r\nHost: {}\r\nAuthorization: Bearer {}\r\nConnection: close\r\n\
             Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{body}",
            self.to,
            self.key,
            body.len()
        );
        let request = request.as_bytes();
        match link {
            Link::Healthy => stream.write_all(request).await?,
            Link::Slow => {
                for piece in request.chunks(request.len().div_ceil(20)) {
                    stream.write_all(piece).await?;
                    sleep(Duration::from_millis(100)).await;
                }
            }
            Link::Drops { whole } => {
                stream
                    .write_all(&request[..if whole { request.len() } else { request.len() / 2 }])
                    .await?;
                anyhow::bail!("the connection was dropped");
            }
        }
        let mut response = String::new();
        stream.read_to_string(&mut response).await?;
        let (head, body) = response.split_once("\r\n\r\n").context("the response was truncated")?;
        Ok((
            head.split(' ')
                .nth(1)
                .context("the response has no status code")?
                .parse()?,
            serde_json::from_str(body)?,
        ))
    }

    /// Retries until the server responds, as the pages do. Any status but 200 is an error.
    pub(super) async fn request(&self, path: &str, body: Option<&Value>, link: Link) -> Result<Value> {
        let mut link = link;
        loop {
            match self.once(path, body, link).await {
                Ok((200, body)) => return Ok(body),
                Ok((status, body)) => anyhow::bail!(
                    "the `{path}` request from {} was rejected with status {status}: {body}",
                    self.from
                ),
                Err(_) => sleep(Duration::from_millis(200)).await,
            }
            link = Link::Healthy;
        }
    }
}
