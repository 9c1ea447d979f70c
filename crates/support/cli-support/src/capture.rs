//! Collects messages while a full-screen display owns the terminal.

use std::fs::File;
use std::io::{self, Read, Write};
use std::process::Stdio;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// Where messages go while they are captured. Unlike a pipe, a file has all of a child's output once the child exits.
static SINK: Mutex<Option<File>> = Mutex::new(None);

/// Until it is dropped, captures what [`crate::term`] prints and what children write to [`child_stderr`].
#[derive(Debug)]
pub struct Capture {
    reader: File,
}

impl Capture {
    /// Starts capturing, for the whole process.
    pub fn start() -> io::Result<Capture> {
        let file = tempfile::Builder::new().append(true).tempfile()?;
        let reader = file.reopen()?;
        *sink() = Some(file.into_file());
        Ok(Capture { reader })
    }

    /// Returns what has been written since the last call.
    pub fn take(&self) -> String {
        let mut bytes = Vec::new();
        // After an error, `bytes` has what could be read.
        let _ = (&self.reader).read_to_end(&mut bytes);
        String::from_utf8_lossy(&bytes).into_owned()
    }
}

impl Drop for Capture {
    fn drop(&mut self) {
        *sink() = None;
    }
}

/// The standard error stream to give a child process: ours, unless messages are being captured.
pub fn child_stderr() -> Stdio {
    let file = sink().as_ref().and_then(|file| file.try_clone().ok());
    file.map_or_else(Stdio::inherit, Stdio::from)
}

/// Captures `text`. Returns false if the caller has to print it.
pub(crate) fn write(text: &str) -> bool {
    sink()
        .as_mut()
        .is_some_and(|file| file.write_all(text.as_bytes()).is_ok())
}

fn sink() -> MutexGuard<'static, Option<File>> {
    SINK.lock().unwrap_or_else(PoisonError::into_inner)
}
