//! One running test process, and what it leaves behind.

use super::{Ran, VERDICTS, kill, summary, verdict_folder};
use anyhow::{Context, Result};
use judge::Report;
use std::io::{ErrorKind, Read};
use std::mem;
use std::path::Path;
use std::process::{Child, Command, ExitStatus, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread::{self, JoinHandle};
use tempfile::TempDir;

/// Dropping it kills the process.
pub(super) struct Process {
    child: Child,
    readers: Vec<JoinHandle<String>>,
    printed: Arc<AtomicUsize>,
    verdicts: TempDir,
}

impl Process {
    /// Adds the bytes that the process prints to `printed`, and keeps `retained` of them from each end of a stream.
    pub(super) fn start(mut command: Command, printed: &Arc<AtomicUsize>, retained: usize) -> Result<Process> {
        let verdicts = verdict_folder()?;
        let mut child = command
            .env(VERDICTS, verdicts.path())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .with_context(|| format!("cannot start {}", command.get_program().display()))?;
        let readers = vec![
            drain(child.stdout.take().expect("piped"), Arc::clone(printed), retained),
            drain(child.stderr.take().expect("piped"), Arc::clone(printed), retained),
        ];
        Ok(Process { child, readers, printed: Arc::clone(printed), verdicts })
    }

    pub(super) fn id(&self) -> u32 {
        self.child.id()
    }

    /// The result, if the process has exited. Only the first such call has its output.
    pub(super) fn try_finish(&mut self) -> Result<Option<Ran>> {
        let status = self.child.try_wait().context("cannot wait for the tests")?;
        Ok(status.map(|status| self.collect(Some(status))))
    }

    /// Kills the process, and returns what it has produced so far.
    pub(super) fn kill(mut self) -> Ran {
        kill(&mut self.child);
        self.collect(None)
    }

    fn collect(&mut self, status: Option<ExitStatus>) -> Ran {
        let readers = mem::take(&mut self.readers).into_iter();
        let output = Vec::from_iter(readers.filter_map(|reader| reader.join().ok())).join("\n");
        // An answer can call `exit(0)`, so the exit code alone proves nothing.
        let summary = summary(&output);
        // Use the summary, because an answer's output can split the per-test lines.
        let all_pass = summary.is_some_and(|l| l.starts_with("test result: ok") && !l.contains(" 0 passed"));
        let exited_successfully = status.is_some_and(|s| s.success());
        Ran {
            passed: exited_successfully && all_pass,
            exited_successfully,
            abnormal: status.filter(|_| summary.is_none()).map(describe_exit),
            printed: self.printed.load(Ordering::Relaxed),
            verdicts: read_verdicts(self.verdicts.path()),
            output,
            ..Ran::default()
        }
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        kill(&mut self.child);
    }
}

fn describe_exit(status: ExitStatus) -> String {
    #[cfg(unix)]
    {
        use std::os::unix::process::ExitStatusExt;
        if let Some(signal) = status.signal() {
            let name = match signal {
                6 => " (aborted, possibly by a stack overflow)",
                9 => " (killed, possibly because it ran out of memory)",
                11 => " (segmentation fault, possibly from a stack overflow)",
                _ => "",
            };
            return format!("was terminated by signal {signal}{name}");
        }
    }
    format!("ended early with {status}")
}

/// Reads a pipe until it closes, counting its bytes and retaining only `limit` bytes from each end.
fn drain(mut pipe: impl Read + Send + 'static, printed: Arc<AtomicUsize>, limit: usize) -> JoinHandle<String> {
    let drop_middle = move |bytes: &mut Vec<u8>, above: usize| {
        if bytes.len() > above {
            bytes.drain(limit..bytes.len() - limit);
        }
    };
    thread::spawn(move || {
        let (mut retained, mut buffer) = (Vec::new(), vec![0; 1 << 16]);
        loop {
            match pipe.read(&mut buffer) {
                Ok(count @ 1..) => {
                    printed.fetch_add(count, Ordering::Relaxed);
                    retained.extend_from_slice(&buffer[..count]);
                    drop_middle(&mut retained, 4 * limit);
                }
                Err(error) if error.kind() == ErrorKind::Interrupted => {}
                Ok(0) | Err(_) => break,
            }
        }
        drop_middle(&mut retained, 2 * limit);
        String::from_utf8_lossy(&retained).into_owned()
    })
}

fn read_verdicts(folder: &Path) -> Vec<Report> {
    let mut files: Vec<_> = std::fs::read_dir(folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|e| e.path())
        .collect();
    files.sort();
    // Skip verdicts that were truncated when the process was killed.
    files
        .iter()
        .filter_map(|f| serde_json::from_slice(&std::fs::read(f).ok()?).ok())
        .collect()
}
