//! Takes over the terminal, and gives it back however the program ends or is suspended.

pub(super) use platform::discard_input;

use super::layout::Size;
use crossterm::cursor::{Hide, MoveTo, Show};
use crossterm::event::{DisableBracketedPaste, EnableBracketedPaste};
use crossterm::style::Print;
use crossterm::terminal::{
    Clear, ClearType, DisableLineWrap, EnableLineWrap, EnterAlternateScreen, LeaveAlternateScreen,
};
use crossterm::{execute, queue};
use std::io::{self, Write};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;

/// For a terminal that does not report its size.
const DEFAULT_SIZE: Size = Size { width: 80, height: 24 };
/// What Rust exits with after a panic on the main thread.
const PANIC_EXIT_CODE: i32 = 101;

/// What has to be undone. It is global, because the panic hook and the signal thread need it.
static TAKEN: Mutex<Option<Modes>> = Mutex::new(None);

/// Delivers keys as they are pressed, and optionally shows the alternate screen, until dropped.
pub(super) struct Terminal(());

impl Terminal {
    /// Returns `None` if standard input cannot deliver single keys. Calls `on_resume` after Ctrl-Z and `fg`.
    pub(super) fn take_over(full_screen: bool, on_resume: impl Fn() + Send + 'static) -> Option<Terminal> {
        let mut modes = Modes { keyboard: platform::Keyboard::open(on_resume)?, full_screen, is_active: false };
        // A panic's message would disappear with the alternate screen, so leave that first.
        let (report, owner) = (std::panic::take_hook(), thread::current().id());
        std::panic::set_hook(Box::new(move |info| {
            give_back();
            report(info);
            // Only that thread would end, and watch mode would keep running with nothing on the screen.
            if thread::current().id() != owner {
                std::process::exit(PANIC_EXIT_CODE);
            }
        }));
        let mut taken = taken();
        modes.enter();
        *taken = Some(modes);
        Some(Terminal(()))
    }

    pub(super) fn size(&self) -> Size {
        let size = platform::size().filter(|(columns, rows)| *columns > 0 && *rows > 0);
        size.map_or(DEFAULT_SIZE, |(columns, rows)| Size {
            width: columns.into(),
            height: rows.into(),
        })
    }

    /// Draws the rows that differ from `previous`. Leaving the others alone avoids flicker, and keeps a selection.
    pub(super) fn draw(&self, rows: &[String], previous: &[String]) -> io::Result<()> {
        let mut bytes = Vec::new();
        for (y, row) in (0..=u16::MAX).zip(rows) {
            if previous.get(usize::from(y)) != Some(row) {
                queue!(bytes, MoveTo(0, y), Clear(ClearType::CurrentLine), Print(row))?;
            }
        }
        let taken = taken();
        if taken.as_ref().is_some_and(|modes| modes.is_active) {
            io::stdout().write_all(&bytes)?;
            io::stdout().flush()?;
        }
        Ok(())
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        give_back();
    }
}

fn give_back() {
    if let Some(mut modes) = taken().take() {
        modes.leave();
    }
}

fn taken() -> MutexGuard<'static, Option<Modes>> {
    TAKEN.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Errors are ignored when switching modes, because they mean that the terminal has gone away.
struct Modes {
    keyboard: platform::Keyboard,
    full_screen: bool,
    is_active: bool,
}

impl Modes {
    fn enter(&mut self) {
        if platform::is_in_background() {
            return;
        }
        self.keyboard.set_single_keys(true);
        if !std::mem::replace(&mut self.is_active, true) && self.full_screen {
            let _ = execute!(io::stdout(), EnterAlternateScreen, DisableLineWrap, Hide);
            // Crossterm only parses bracketed paste on Unix.
            if cfg!(unix) {
                let _ = execute!(io::stdout(), EnableBracketedPaste);
            }
        }
    }

    fn leave(&mut self) {
        if std::mem::replace(&mut self.is_active, false) && self.full_screen {
            if cfg!(unix) {
                let _ = execute!(io::stdout(), DisableBracketedPaste);
            }
            let _ = execute!(io::stdout(), Show, EnableLineWrap, LeaveAlternateScreen);
        }
        // Changing the settings from the background raises SIGTTOU, which would stop us instead of letting us exit.
        if !platform::is_in_background() {
            self.keyboard.set_single_keys(false);
        }
    }
}

#[cfg(unix)]
mod platform {
    use super::{Modes, taken};
    use rustix::process::getpgrp;
    use rustix::termios::{
        LocalModes, OptionalActions, QueueSelector, Termios, tcflush, tcgetattr, tcgetpgrp, tcgetwinsize, tcsetattr,
    };
    use signal_hook::consts::{SIGCONT, SIGHUP, SIGQUIT, SIGTERM, SIGTSTP};
    use signal_hook::iterator::Signals;
    use std::time::Duration;
    use std::{io, thread};

    /// A shell sends no signal when it brings a running job to the foreground, so we have to poll.
    const FOREGROUND_POLL_INTERVAL: Duration = Duration::from_millis(100);

    /// Switches to cbreak mode: no line buffering and no echo.
    ///
    /// Crossterm's raw mode would also disable Ctrl-Z, and keep Ctrl-C from reaching cargo and the tests.
    pub(super) struct Keyboard {
        original: Termios,
    }

    impl Keyboard {
        pub(super) fn open(on_resume: impl Fn() + Send + 'static) -> Option<Keyboard> {
            let original = tcgetattr(io::stdin()).ok()?;
            let mut signals = Signals::new([SIGTSTP, SIGCONT, SIGTERM, SIGHUP, SIGQUIT]).ok()?;
            let mut awaits_foreground = is_in_background();
            thread::spawn(move || {
                loop {
                    let received = if awaits_foreground {
                        thread::sleep(FOREGROUND_POLL_INTERVAL);
                        signals.pending()
                    } else {
                        signals.wait()
                    };
                    for signal in received {
                        if signal == SIGCONT {
                            awaits_foreground = true;
                        } else {
                            taken().iter_mut().for_each(Modes::leave);
                            let _ = signal_hook::low_level::emulate_default_handler(signal);
                        }
                    }
                    if awaits_foreground && !is_in_background() {
                        awaits_foreground = false;
                        taken().iter_mut().for_each(Modes::enter);
                        on_resume();
                    }
                }
            });
            Some(Keyboard { original })
        }

        pub(super) fn set_single_keys(&self, enabled: bool) {
            let mut settings = self.original.clone();
            if enabled {
                settings.local_modes.remove(LocalModes::ICANON | LocalModes::ECHO);
            }
            let _ = tcsetattr(io::stdin(), OptionalActions::Now, &settings);
        }
    }

    /// Drops unread input. Crossterm reads 1 kB at a time, and would leave the rest until the next key.
    pub(in crate::watch) fn discard_input() {
        if !is_in_background() {
            let _ = tcflush(io::stdin(), QueueSelector::IFlush);
        }
    }

    /// Whether another job has the terminal. Only a controlling terminal has jobs.
    pub(super) fn is_in_background() -> bool {
        tcgetpgrp(io::stdin()).is_ok_and(|foreground| foreground != getpgrp())
    }

    /// Crossterm measures the controlling terminal, which need not be the one that we draw on.
    pub(super) fn size() -> Option<(u16, u16)> {
        tcgetwinsize(io::stdout()).ok().map(|size| (size.ws_col, size.ws_row))
    }
}

#[cfg(windows)]
mod platform {
    use std::io;
    use std::time::Duration;

    /// A Windows console delivers key events in any mode, and cannot suspend a program.
    pub(super) struct Keyboard;

    impl Keyboard {
        pub(super) fn open(_on_resume: impl Fn() + Send + 'static) -> Option<Keyboard> {
            // `IsTerminal` also accepts an older Git Bash's pipe, but crossterm only reads the console.
            let is_console = winapi_util::console::mode(io::stdin()).is_ok();
            (is_console && crossterm::event::poll(Duration::ZERO).is_ok()).then_some(Keyboard)
        }

        pub(super) fn set_single_keys(&self, _enabled: bool) {}
    }

    pub(in crate::watch) fn discard_input() {}

    pub(super) fn is_in_background() -> bool {
        false
    }

    pub(super) fn size() -> Option<(u16, u16)> {
        crossterm::terminal::size().ok()
    }
}
