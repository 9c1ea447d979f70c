//! Keyboard input for watch mode: single keys on a terminal, whole lines otherwise.

use crossterm::event::{self, Event, KeyCode, KeyEvent, KeyEventKind, KeyModifiers};
use std::io::{self, BufRead};
use std::sync::mpsc::Sender;

/// A watch mode command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    /// Check again.
    Again,
    Hint,
    /// Move to the next unsolved step.
    Next,
    /// Show the task again.
    Task,
    List,
    /// Run every step of the design.
    All,
    /// Open the exercise's page.
    Page,
    Help,
    Quit,
    Unknown(String),
}

/// One-line help for the keys. `line` means that each needs Enter.
pub(crate) fn help(line: bool) -> String {
    let enter = if line { " (press Enter after each)" } else { "" };
    let keys = [
        "h hint",
        "n next",
        "t task",
        "l list",
        "a all steps",
        "o open the page",
        "q quit",
    ];
    // Non-breaking spaces keep each key with its label.
    let keys = keys.map(|k| k.replace(' ', "\u{a0}")).join(" · ");
    format!("{keys}{enter} · Enter\u{a0}checks\u{a0}again")
}

impl Key {
    /// Parses a letter or a full command name.
    fn of(typed: &str) -> Key {
        match typed.trim().to_lowercase().as_str() {
            "" => Key::Again,
            "h" | "hint" => Key::Hint,
            "n" | "next" => Key::Next,
            "t" | "task" => Key::Task,
            "l" | "list" => Key::List,
            "a" | "all" => Key::All,
            "o" | "open" => Key::Page,
            "?" | "help" => Key::Help,
            "q" | "quit" | "exit" => Key::Quit,
            other => Key::Unknown(other.to_owned()),
        }
    }

    /// Maps a key press to a command. Esc, arrows and function keys are ignored.
    fn from_event(event: KeyEvent) -> Option<Key> {
        // Windows also reports releases.
        if event.kind == KeyEventKind::Release {
            return None;
        }
        // Alt is ignored, because Esc quickly followed by a letter looks the same.
        match (event.code, event.modifiers.contains(KeyModifiers::CONTROL)) {
            (KeyCode::Enter, _) => Some(Key::Again),
            (KeyCode::Char('c' | 'd'), true) => Some(Key::Quit),
            (KeyCode::Char(letter), false) => Some(Key::of(&letter.to_string())),
            _ => None,
        }
    }
}

/// Forwards keys until the input ends or the receiver is dropped. Falls back to lines if key events cannot be read.
pub(crate) fn listen<T: From<Key>>(single_keys: bool, sender: &Sender<T>) {
    while single_keys && let Ok(event) = event::read() {
        if let Event::Key(event) = event
            && let Some(key) = Key::from_event(event)
            && sender.send(key.into()).is_err()
        {
            return;
        }
    }
    for line in io::stdin().lock().lines().map_while(Result::ok) {
        if sender.send(Key::of(&line).into()).is_err() {
            return;
        }
    }
}

/// Keeps the terminal in cbreak mode (no line buffering, no echo) until dropped.
///
/// Crossterm's raw mode would also disable Ctrl-C, Ctrl-Z and the newline translation that cargo's output needs.
pub(crate) struct SingleKeyMode {
    #[cfg(unix)]
    original: rustix::termios::Termios,
    #[cfg(unix)]
    signals: signal_hook::iterator::Handle,
}

impl SingleKeyMode {
    /// Returns `None` if standard input is not a terminal.
    #[cfg(unix)]
    pub(crate) fn enable() -> Option<SingleKeyMode> {
        use rustix::termios::{LocalModes, tcgetattr};
        use signal_hook::consts::{SIGCONT, SIGTSTP};

        let original = tcgetattr(io::stdin()).ok()?;
        let mut cbreak = original.clone();
        cbreak.local_modes.remove(LocalModes::ICANON | LocalModes::ECHO);
        let mut signals = signal_hook::iterator::Signals::new([SIGTSTP, SIGCONT]).ok()?;
        let guard = SingleKeyMode { original: original.clone(), signals: signals.handle() };
        apply(&cbreak);
        // Give the shell its settings back on Ctrl-Z, and reapply ours on `fg`.
        std::thread::spawn(move || {
            for signal in &mut signals {
                if signal == SIGTSTP {
                    apply(&original);
                    let _ = signal_hook::low_level::emulate_default_handler(SIGTSTP);
                } else {
                    apply(&cbreak);
                }
            }
        });
        Some(guard)
    }

    /// A Windows console delivers key events in any mode. Returns `None` if standard input is not a console.
    #[cfg(not(unix))]
    pub(crate) fn enable() -> Option<SingleKeyMode> {
        use std::io::IsTerminal;
        (io::stdin().is_terminal() && event::poll(std::time::Duration::ZERO).is_ok()).then_some(SingleKeyMode {})
    }
}

#[cfg(unix)]
impl Drop for SingleKeyMode {
    fn drop(&mut self) {
        self.signals.close();
        apply(&self.original);
    }
}

#[cfg(unix)]
fn apply(settings: &rustix::termios::Termios) {
    // This fails only if the terminal has gone away.
    let _ = rustix::termios::tcsetattr(io::stdin(), rustix::termios::OptionalActions::Now, settings);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn help_keeps_each_key_with_its_label() {
        let lines = help(false).split(' ').map(str::to_owned).collect::<Vec<_>>();
        assert!(
            lines.contains(&"o\u{a0}open\u{a0}the\u{a0}page".to_owned()),
            "{lines:?}"
        );
        assert!(
            lines.iter().all(|piece| piece.chars().count() != 1 || piece == "·"),
            "{lines:?}"
        );
    }

    #[test]
    fn letters_and_words_mean_the_same() {
        for (letter, word) in [
            ("h", "hint"),
            ("n", "next"),
            ("l", " List "),
            ("q", "quit"),
            ("a", "all"),
        ] {
            assert_eq!(Key::of(letter), Key::of(word));
        }
        assert_eq!(Key::of("x"), Key::Unknown("x".into()));
    }

    #[test]
    fn only_presses_of_text_keys_are_commands() {
        let press = |code, modifiers| Key::from_event(KeyEvent::new(code, modifiers));
        assert_eq!(press(KeyCode::Char('H'), KeyModifiers::SHIFT), Some(Key::Hint));
        assert_eq!(press(KeyCode::Char('q'), KeyModifiers::ALT), Some(Key::Quit));
        assert_eq!(press(KeyCode::Char('d'), KeyModifiers::CONTROL), Some(Key::Quit));
        assert_eq!(press(KeyCode::Enter, KeyModifiers::NONE), Some(Key::Again));
        for code in [KeyCode::Esc, KeyCode::Up, KeyCode::F(1)] {
            assert_eq!(press(code, KeyModifiers::NONE), None);
        }
        let release = KeyEvent::new_with_kind(KeyCode::Char('h'), KeyModifiers::NONE, KeyEventKind::Release);
        assert_eq!(Key::from_event(release), None);
    }
}
