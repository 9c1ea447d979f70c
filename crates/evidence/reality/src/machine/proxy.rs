//! A TCP proxy that injects latency and network partitions.

use anyhow::Result;
use std::io::{Read, Write};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// Forwards bytes to a local port, with the same delay in each direction.
#[derive(Debug)]
pub(crate) struct Proxy {
    /// The listening port.
    pub(crate) port: u16,
    cut: Arc<AtomicBool>,
}

impl Proxy {
    /// Starts a proxy to a loopback port.
    pub(crate) fn to(target: u16, delay: Duration) -> Result<Proxy> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let port = listener.local_addr()?.port();
        let cut = Arc::new(AtomicBool::new(false));
        let seen = Arc::clone(&cut);
        // The thread is detached and lives until the program exits.
        thread::spawn(move || {
            for near in listener.incoming().flatten() {
                if let Ok(far) = TcpStream::connect(("127.0.0.1", target)) {
                    let _ = join(near, far, delay, &seen);
                }
            }
        });
        Ok(Proxy { port, cut })
    }

    /// Silently drops all further data, including data in flight. Connections stay open.
    pub(crate) fn cut(&self) {
        self.cut.store(true, Ordering::SeqCst);
    }
}

fn join(near: TcpStream, far: TcpStream, delay: Duration, cut: &Arc<AtomicBool>) -> Result<()> {
    near.set_nodelay(true)?;
    far.set_nodelay(true)?;
    let back = (far.try_clone()?, near.try_clone()?);
    for (from, to) in [(near, far), back] {
        let cut = Arc::clone(cut);
        thread::spawn(move || pass(from, to, delay, &cut));
    }
    Ok(())
}

/// Forwards one direction. A separate writer thread applies the delay, so that delays don't accumulate.
fn pass(mut from: TcpStream, mut to: TcpStream, delay: Duration, cut: &Arc<AtomicBool>) {
    let (send, receive) = mpsc::channel::<(Instant, Vec<u8>)>();
    let seen = Arc::clone(cut);
    thread::spawn(move || {
        for (due, bytes) in receive {
            thread::sleep(due.saturating_duration_since(Instant::now()));
            if seen.load(Ordering::SeqCst) {
                continue;
            }
            if bytes.is_empty() || to.write_all(&bytes).is_err() {
                let _ = to.shutdown(Shutdown::Both);
                return;
            }
        }
    });
    let mut buffer = vec![0; 1 << 16];
    loop {
        let n = from.read(&mut buffer).unwrap_or(0);
        if send.send((Instant::now() + delay, buffer[..n].to_vec())).is_err() || n == 0 {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Starts an echo server.
    fn echo() -> u16 {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let port = listener.local_addr().unwrap().port();
        thread::spawn(move || {
            let (mut read, _) = listener.accept().unwrap();
            let mut write = read.try_clone().unwrap();
            std::io::copy(&mut read, &mut write)
        });
        port
    }

    #[test]
    fn delays_both_directions_and_drops_data_after_a_partition() {
        let proxy = Proxy::to(echo(), Duration::from_millis(20)).unwrap();
        let mut end = TcpStream::connect(("127.0.0.1", proxy.port)).unwrap();
        end.set_read_timeout(Some(Duration::from_secs(5))).unwrap();
        let started = Instant::now();
        end.write_all(b"a").unwrap();
        let mut got = [0];
        end.read_exact(&mut got).unwrap();
        assert_eq!(&got, b"a");
        assert!(
            started.elapsed() >= Duration::from_millis(40),
            "{:?}",
            started.elapsed()
        );

        proxy.cut();
        end.set_read_timeout(Some(Duration::from_millis(200))).unwrap();
        end.write_all(b"b").unwrap();
        // Unlike `read`, this retries when a signal interrupts it.
        let silent = end.read_exact(&mut got).unwrap_err();
        assert!(
            matches!(
                silent.kind(),
                std::io::ErrorKind::WouldBlock | std::io::ErrorKind::TimedOut
            ),
            "{silent}"
        );
    }
}
