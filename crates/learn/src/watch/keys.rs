//! Keyboard input for watch mode: single keys on a terminal, whole lines otherwise.

use super::layout::Scroll;
use crossterm::event::{self, Event, KeyCode, KeyEvent, KeyEventKind, KeyModifiers};
use std::io::{self, BufRead};

/// Something that the user did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Key {
    /// A character or, without a terminal, a line. Always in lower case.
    Text(String),
    Enter,
    Escape,
    Backspace,
    Scroll(Scroll),
    /// The window was resized, or another program has drawn on it.
    Redraw,
    Quit,
}

impl Key {
    fn of(typed: &str) -> Key {
        match typed.to_lowercase().as_str() {
            "" => Key::Enter,
            "q" | "quit" | "exit" => Key::Quit,
            other => Key::Text(other.to_owned()),
        }
    }

    fn from_event(event: &Event) -> Option<Key> {
        let (code, modifiers) = match event {
            Event::Resize(..) => return Some(Key::Redraw),
            // Windows also reports releases.
            Event::Key(KeyEvent { code, modifiers, kind, .. }) if *kind != KeyEventKind::Release => (code, modifiers),
            _ => return None,
        };
        // Alt is ignored, because Esc quickly followed by a letter looks the same.
        Some(match (code, modifiers.contains(KeyModifiers::CONTROL)) {
            (KeyCode::Char('c' | 'd'), true) => Key::Quit,
            (KeyCode::Char('l'), true) => Key::Redraw,
            (KeyCode::Backspace, _) | (KeyCode::Char('h'), true) => Key::Backspace,
            (KeyCode::Char(letter), false) => Key::of(&letter.to_string()),
            (KeyCode::Enter, _) => Key::Enter,
            (KeyCode::Esc, _) => Key::Escape,
            (KeyCode::Up, _) => Key::Scroll(Scroll::LineUp),
            (KeyCode::Down, _) => Key::Scroll(Scroll::LineDown),
            (KeyCode::PageUp, _) => Key::Scroll(Scroll::PageUp),
            (KeyCode::PageDown, _) => Key::Scroll(Scroll::PageDown),
            (KeyCode::Home, _) => Key::Scroll(Scroll::Top),
            (KeyCode::End, _) => Key::Scroll(Scroll::Bottom),
            _ => return None,
        })
    }
}

/// Forwards keys until the input ends or `send` returns false. Falls back to lines if key events cannot be read.
pub(super) fn listen(single_keys: bool, send: impl Fn(Key) -> bool) {
    while single_keys && let Ok(event) = event::read() {
        if Key::from_event(&event).is_some_and(|key| !send(key)) {
            return;
        }
    }
    for line in io::stdin().lock().lines().map_while(Result::ok) {
        if !send(Key::of(line.trim())) {
            return;
        }
    }
}

/// Joins keys and their labels. Non-breaking spaces keep each key with its label.
pub(super) fn legend(keys: &[&str]) -> String {
    let keys: Vec<String> = keys.iter().map(|key| key.replace(' ', "\u{a0}")).collect();
    keys.join(" · ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_legend_keeps_each_key_with_its_label() {
        assert_eq!(
            legend(&["h hint", "a all steps"]),
            "h\u{a0}hint · a\u{a0}all\u{a0}steps"
        );
    }

    #[test]
    fn only_presses_are_keys() {
        let press = |code, modifiers| Key::from_event(&Event::Key(KeyEvent::new(code, modifiers)));
        assert_eq!(
            press(KeyCode::Char('H'), KeyModifiers::SHIFT),
            Some(Key::Text("h".into()))
        );
        assert_eq!(press(KeyCode::Char('q'), KeyModifiers::ALT), Some(Key::Quit));
        assert_eq!(press(KeyCode::Char('d'), KeyModifiers::CONTROL), Some(Key::Quit));
        assert_eq!(press(KeyCode::Enter, KeyModifiers::NONE), Some(Key::Enter));
        assert_eq!(press(KeyCode::F(1), KeyModifiers::NONE), None);
        let release = KeyEvent::new_with_kind(KeyCode::Char('h'), KeyModifiers::NONE, KeyEventKind::Release);
        assert_eq!(Key::from_event(&Event::Key(release)), None);
    }
}
