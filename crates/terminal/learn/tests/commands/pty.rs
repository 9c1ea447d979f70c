//! Runs `learn` on a pseudoterminal, and reads its screen as a terminal would.

use crate::fixture::Fixture;
use rustix::process::{Pid, Signal, kill_process};
use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
use rustix::termios::{LocalModes, Winsize, tcgetattr, tcsetwinsize};
use std::fs::{File, OpenOptions};
use std::io::{Read, Write};
use std::process::{Child, Command};
use std::sync::mpsc::{self, Receiver};
use std::time::{Duration, Instant};

/// How long to wait before failing a test.
const TIMEOUT: Duration = Duration::from_secs(30);
/// Written after the process has ended, to mark the end of its output.
const END: &str = "\0";

/// A process attached to a pseudoterminal.
pub(crate) struct Terminal {
    child: Child,
    keyboard: File,
    /// The child's end, for inspecting terminal settings.
    inner: File,
    incoming: Receiver<Vec<u8>>,
    received: Vec<u8>,
    emulator: vt100::Parser,
}

impl Terminal {
    /// Starts `learn` in a window of `(columns, rows)`.
    pub(crate) fn start(
        fixture: &Fixture,
        size: (u16, u16),
        arguments: &[&str],
        settings: &[(&str, &str)],
    ) -> Terminal {
        let mut command = fixture.command(fixture.folder.path(), arguments);
        command
            .env_remove("NO_COLOR")
            .env("TERM", "xterm-256color")
            .envs(settings.iter().copied());
        Terminal::run(command, size)
    }

    pub(crate) fn run(mut command: Command, (columns, rows): (u16, u16)) -> Terminal {
        let outer = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
        grantpt(&outer).unwrap();
        unlockpt(&outer).unwrap();
        let name = ptsname(&outer, Vec::new()).unwrap().into_string().unwrap();
        let inner = OpenOptions::new().read(true).write(true).open(name).unwrap();
        tcsetwinsize(&outer, window(columns, rows)).unwrap();
        let side = || inner.try_clone().unwrap();
        let child = command
            .env_remove("COLUMNS")
            .stdin(side())
            .stdout(side())
            .stderr(side())
            .spawn()
            .unwrap();
        let keyboard = File::from(outer);
        let mut from = keyboard.try_clone().unwrap();
        let (send, incoming) = mpsc::channel();
        std::thread::spawn(move || {
            let mut bytes = [0; 4096];
            while let Ok(n @ 1..) = from.read(&mut bytes) {
                if send.send(bytes[..n].to_vec()).is_err() {
                    return;
                }
            }
        });
        let emulator = vt100::Parser::new(rows.try_into().unwrap(), columns.try_into().unwrap(), 0);
        Terminal { child, keyboard, inner, incoming, received: Vec::new(), emulator }
    }

    /// The rows on the screen, with non-breaking spaces as plain ones.
    pub(crate) fn rows(&self) -> Vec<String> {
        let screen = self.emulator.screen();
        let rows = screen.rows(0, screen.size().1.get());
        rows.map(|row| row.replace('\u{a0}', " ").trim_end().to_owned())
            .collect()
    }

    pub(crate) fn text(&self) -> String {
        self.rows().join("\n")
    }

    pub(crate) fn wait_for(&mut self, what: &str, is_ready: impl Fn(&Terminal) -> bool) {
        let started = Instant::now();
        while !is_ready(self) {
            assert!(started.elapsed() < TIMEOUT, "no {what} in:\n{}", self.text());
            if let Ok(bytes) = self.incoming.recv_timeout(Duration::from_millis(20)) {
                self.emulator.process(&bytes);
                self.received.extend(bytes);
            }
        }
    }

    /// Waits until the screen shows all of `parts` at once.
    pub(crate) fn until(&mut self, parts: &[&str]) {
        self.wait_for(&format!("{parts:?}"), |t| {
            parts.iter().all(|part| t.text().contains(part))
        });
    }

    /// Keys that arrive together count as a paste, so wait for each to take effect before pressing the next.
    pub(crate) fn press(&mut self, keys: &str) {
        self.keyboard.write_all(keys.as_bytes()).unwrap();
    }

    /// Presses each key, and waits for the text that it should bring up.
    pub(crate) fn press_each(&mut self, steps: &[(&str, &str)]) {
        for (key, shown) in steps {
            self.press(key);
            self.until(&[shown]);
        }
    }

    /// Asks to commit the worksheet, and types `yes` without pressing Enter.
    pub(crate) fn type_confirmation(&mut self) {
        for (key, end) in [("c", "Enter:"), ("y", ": y"), ("e", ": ye"), ("s", ": yes")] {
            self.press(key);
            self.wait_for(end, |t| t.text().trim_end_matches(['\n', ' ', '_']).ends_with(end));
        }
    }

    pub(crate) fn commit(&mut self) {
        self.type_confirmation();
        self.press("\r");
    }

    pub(crate) fn resize(&mut self, columns: u16, rows: u16) {
        self.emulator
            .set_size(rows.try_into().unwrap(), columns.try_into().unwrap());
        tcsetwinsize(&self.keyboard, window(columns, rows)).unwrap();
        // This is not the child's controlling terminal, so the kernel does not send the signal.
        self.signal(Signal::WINCH);
    }

    pub(crate) fn pid(&self) -> Pid {
        Pid::from_child(&self.child)
    }

    pub(crate) fn signal(&self, signal: Signal) {
        kill_process(self.pid(), signal).unwrap();
    }

    /// Whether each of echo, line buffering, the cursor, pasting and the main screen is as a shell expects it.
    pub(crate) fn shell_modes(&self) -> [bool; 5] {
        let (modes, screen) = (tcgetattr(&self.inner).unwrap().local_modes, self.emulator.screen());
        [
            modes.contains(LocalModes::ECHO),
            modes.contains(LocalModes::ICANON),
            !screen.hide_cursor(),
            !screen.bracketed_paste(),
            !screen.alternate_screen(),
        ]
    }

    /// Waits for the process to end and reads the rest of its output. Returns -1 if a signal ended it.
    pub(crate) fn wait_for_exit(&mut self) -> i32 {
        let started = Instant::now();
        let status = loop {
            if let Some(status) = self.child.try_wait().unwrap() {
                break status;
            }
            assert!(started.elapsed() < TIMEOUT, "it does not end:\n{}", self.text());
            std::thread::sleep(Duration::from_millis(10));
        };
        if !self.received.ends_with(END.as_bytes()) {
            self.inner.write_all(END.as_bytes()).unwrap();
            self.wait_for("end of output", |t| t.received.ends_with(END.as_bytes()));
        }
        status.code().unwrap_or(-1)
    }

    /// Everything that the process printed, with its escape sequences, once it has ended.
    pub(crate) fn output(&mut self) -> String {
        self.wait_for_exit();
        String::from_utf8_lossy(&self.received).replace(END, "")
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

fn window(columns: u16, rows: u16) -> Winsize {
    Winsize { ws_row: rows, ws_col: columns, ws_xpixel: 0, ws_ypixel: 0 }
}
