//! A response's body. A file is read only as fast as the client takes it, so a stalled client costs little memory.
//!
//! The stream adapters in `tokio-util` and `futures-util` would slow down installing `dsr`, and lose the length.

use hyper::body::{Bytes, Frame, SizeHint};
use std::fs::File;
use std::io::{self, Read};
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use tokio::io::{AsyncRead, ReadBuf};

const CHUNK_BYTES: usize = 32 * 1024;

/// Some bytes, or a file.
pub struct Body {
    /// What is sent first. It is in memory, so that a script can be added to a page.
    pub(crate) start: Vec<u8>,
    rest: Option<tokio::fs::File>,
    unread: u64,
}

impl Body {
    pub(crate) fn of_bytes(start: Vec<u8>) -> Body {
        Body { start, rest: None, unread: 0 }
    }

    pub(crate) fn of_file(file: File) -> io::Result<Body> {
        let mut start = Vec::new();
        (&file).take(CHUNK_BYTES as u64).read_to_end(&mut start)?;
        let unread = file.metadata()?.len().saturating_sub(start.len() as u64);
        Ok(Body { start, rest: (unread > 0).then(|| file.into()), unread })
    }
}

impl hyper::body::Body for Body {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        let Body { start, rest, unread } = self.get_mut();
        let mut chunk = std::mem::take(start);
        if let Some(file) = rest.as_mut().filter(|_| chunk.is_empty()) {
            chunk = vec![0; CHUNK_BYTES];
            let mut buffer = ReadBuf::new(&mut chunk);
            ready!(Pin::new(file).poll_read(cx, &mut buffer))?;
            let count = buffer.filled().len();
            chunk.truncate(count);
            *unread = unread.saturating_sub(count as u64);
        }
        Poll::Ready((!chunk.is_empty()).then(|| Ok(Frame::data(chunk.into()))))
    }

    fn size_hint(&self) -> SizeHint {
        SizeHint::with_exact(self.start.len() as u64 + self.unread)
    }
}
