//! A client that can be as bad as a phone: slow, or gone before the answer.

use anyhow::{Context, Result};
use serde_json::Value;
use std::net::{IpAddr, SocketAddr};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpSocket;
use tokio::time::sleep;

/// How a request is sent.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Manner {
    Well,
    /// In small pieces, over about two seconds.
    Slow,
    /// Half of it is sent, or all of it, and then the line is gone.
    Drops {
        whole: bool,
    },
}

/// One address's way to the room.
#[derive(Clone)]
pub(super) struct Wire {
    pub(super) from: IpAddr,
    pub(super) to: SocketAddr,
    pub(super) key: String,
}

impl Wire {
    /// One request, on a connection of its own: its status, and what it says.
    pub(super) async fn once(&self, path: &str, body: Option<&Value>, manner: Manner) -> Result<(u16, Value)> {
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
        match manner {
            Manner::Well => stream.write_all(request).await?,
            Manner::Slow => {
                for piece in request.chunks(request.len().div_ceil(20)) {
                    stream.write_all(piece).await?;
                    sleep(Duration::from_millis(100)).await;
                }
            }
            Manner::Drops { whole } => {
                stream
                    .write_all(&request[..if whole { request.len() } else { request.len() / 2 }])
                    .await?;
                anyhow::bail!("the connection was dropped");
            }
        }
        let mut answer = String::new();
        stream.read_to_string(&mut answer).await?;
        let (head, body) = answer.split_once("\r\n\r\n").context("the response was truncated")?;
        Ok((
            head.split(' ')
                .nth(1)
                .context("the response has no status code")?
                .parse()?,
            serde_json::from_str(body)?,
        ))
    }

    /// As a page does it: again and again until the room answers. A refusal is an error.
    pub(super) async fn ask(&self, path: &str, body: Option<&Value>, manner: Manner) -> Result<Value> {
        let mut manner = manner;
        loop {
            match self.once(path, body, manner).await {
                Ok((200, said)) => return Ok(said),
                Ok((status, said)) => anyhow::bail!(
                    "the `{path}` request from {} was rejected with status {status}: {said}",
                    self.from
                ),
                Err(_) => sleep(Duration::from_millis(200)).await,
            }
            manner = Manner::Well;
        }
    }
}
