//! What each key means. The screen, line mode and their lists of keys all read it from here.

use super::keys::Key;
use super::layout::{Direction, Scroll};
use crate::reading::PageKind;

/// What the learner asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Check,
    CheckAll,
    Next,
    Previous,
    Commit,
    Solution,
    OpenInBrowser,
    Hint,
    Task,
    Scorecard,
    List,
    Read(PageKind),
    Reveal,
    Search,
    FindAgain(Direction),
    Help,
    Back,
    Scroll(Scroll),
    Redraw,
    Quit,
}

/// What is on show, which decides the meaning of Enter, Space, Ctrl-D and some letters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mode {
    /// There is no screen, so nothing scrolls.
    Lines,
    Verdict,
    /// Something to glance at, such as the hints.
    Aside,
    /// A long text, which has a pager's keys.
    Reading,
    /// A search is being typed, so no letter is a command.
    Typing,
}

/// A command's letter, the word that line mode also accepts, and its entry in the help, if it needs one.
type Binding = (Command, &'static str, &'static str, &'static str);

#[rustfmt::skip]
const BINDINGS: [Binding; 16] = [
    (Command::Next, "n", "next", "go to the next unsolved step"),
    (Command::Previous, "p", "previous", "go to the previous step, even if it is solved"),
    (Command::Hint, "h", "hint", "show the hints; press it again for the next one"),
    (Command::Task, "t", "task", "show the task"),
    (Command::Scorecard, "s", "scorecard", "show the scorecard of a choose or operate step"),
    (Command::Commit, "c", "commit", "commit your predictions or a claim, or rerun a committed claim"),
    (Command::Solution, "v", "solution", "view our solution, after a pass"),
    (Command::List, "l", "list", "list the designs and your progress"),
    (Command::CheckAll, "a", "all", "check all steps of this design"),
    (Command::OpenInBrowser, "o", "open", "open the exercise's page in the browser"),
    (Command::Read(PageKind::Discuss), "i", "discuss", "read the debate and the discussion prompts"),
    (Command::Read(PageKind::Debrief), "d", "debrief", "read the essay or debrief, after you commit your predictions"),
    (Command::Reveal, "r", "reveal", "reveal a hidden answer on those pages, or our view of the customers"),
    (Command::Search, "/", "search", "search; while reading, n and N go to the next and previous match"),
    (Command::Help, "?", "help", ""),
    (Command::Quit, "q", "quit", "quit; in an essay, debrief, discussion or solution, go back"),
];

/// The help's entries for the keys that [`BINDINGS`] lacks.
const OTHER_KEYS: [(&str, &str); 6] = [
    (
        "Esc",
        "go back to the verdict, or from this list to what you were reading",
    ),
    ("Enter", "check again, as saving does; while reading, scroll one line"),
    ("↓ ↑", "scroll one line; so do j and k"),
    (
        "Space b",
        "scroll one page; so do f, Page Down, Page Up, Ctrl-F and Ctrl-B",
    ),
    ("Ctrl-D U", "scroll half a page; on the verdict, Ctrl-D quits"),
    ("g G", "go to the top or the end; so do Home and End"),
];

impl Command {
    pub(super) fn of(key: &Key, mode: Mode) -> Option<Command> {
        let command = match key {
            Key::Interrupt => return Some(Command::Quit),
            Key::Redraw => Command::Redraw,
            _ if mode == Mode::Typing => return None,
            Key::Text(text) => Command::of_text(text)?,
            Key::Enter if mode == Mode::Reading => Command::Scroll(Scroll::LineDown),
            Key::Enter => Command::Check,
            Key::Escape => Command::Back,
            Key::Scroll(scroll) => Command::Scroll(*scroll),
            Key::ControlD if matches!(mode, Mode::Aside | Mode::Reading) => Command::Scroll(Scroll::HalfPageDown),
            Key::ControlD => return Some(Command::Quit),
            // Fast typing or a slow connection looks like a paste.
            Key::Paste(text) if text.starts_with('/') => Command::Search,
            Key::Paste(_) | Key::Backspace => return None,
        };
        Some(match (command, mode) {
            // While reading, these keys mean what they do in `less`.
            (Command::Quit, Mode::Reading) => Command::Back,
            (Command::Hint, Mode::Reading) => Command::Help,
            (Command::Next, Mode::Reading) if *key == Key::Text("N".into()) => Command::FindAgain(Direction::Backward),
            (Command::Next, Mode::Reading) => Command::FindAgain(Direction::Forward),
            (_, Mode::Lines) if *key == Key::Text(" ".into()) => Command::Check,
            _ => command,
        })
    }

    fn of_text(text: &str) -> Option<Command> {
        // Only `G` differs from its lower case, so the other keys work with Caps Lock on.
        let scroll = match text.to_lowercase().as_str() {
            "g" if text == "G" => Scroll::Bottom,
            "g" => Scroll::Top,
            "j" => Scroll::LineDown,
            "k" => Scroll::LineUp,
            " " | "f" => Scroll::PageDown,
            "b" => Scroll::PageUp,
            "exit" => return Some(Command::Quit),
            text => {
                let binding = BINDINGS.iter().find(|(_, key, word, _)| text == *key || text == *word);
                return binding.map(|(command, ..)| *command);
            }
        };
        Some(Command::Scroll(scroll))
    }

    /// The key to name in a message.
    pub(super) fn key(self) -> &'static str {
        match self {
            Command::Check => "Enter",
            Command::Back => "Esc",
            Command::Scroll(_) => "↑↓",
            Command::Redraw => "Ctrl-L",
            Command::FindAgain(_) => "n/N",
            _ => {
                let binding = BINDINGS.iter().find(|(command, ..)| *command == self);
                binding.expect("every other command has a letter").1
            }
        }
    }

    /// Whether it starts work or needs the finished verdict. The screen obeys the others during a check.
    pub(super) fn waits_for_check(self) -> bool {
        use Command::{Check, CheckAll, Commit, Next, OpenInBrowser, Previous, Quit, Solution};
        matches!(
            self,
            Check | CheckAll | Next | Previous | Commit | Solution | OpenInBrowser | Quit
        )
    }

    /// Tells the learner that the key was noticed.
    pub(super) fn waiting_notice(self) -> String {
        format!(
            "You pressed {}, which will take effect when this check ends.",
            self.key()
        )
    }
}

/// Every key, and what it does.
pub(super) fn help() -> impl Iterator<Item = (&'static str, &'static str)> {
    let letters = BINDINGS.into_iter().map(|(_, key, _, what)| (key, what));
    OTHER_KEYS
        .into_iter()
        .chain(letters.filter(|(_, what)| !what.is_empty()))
}

/// Lists keys with their labels. Non-breaking spaces keep each key with its label.
pub(super) fn legend(entries: &[(&str, &str)]) -> String {
    let entry = |(key, label): &(&str, &str)| format!("{key} {label}").replace(' ', "\u{a0}");
    entries.iter().map(entry).collect::<Vec<_>>().join(" · ")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(text: &str) -> Key {
        Key::Text(text.into())
    }

    #[test]
    fn the_legend_keeps_each_key_with_its_label() {
        assert_eq!(
            legend(&[("h", "hint"), ("a", "all steps")]),
            "h\u{a0}hint · a\u{a0}all\u{a0}steps"
        );
    }

    #[test]
    fn every_letter_and_word_gives_its_own_command_in_either_case() {
        for (command, key, word, _) in BINDINGS {
            for typed in [key, word, &key.to_uppercase()] {
                for mode in [Mode::Lines, Mode::Verdict, Mode::Aside] {
                    assert_eq!(Command::of(&text(typed), mode), Some(command), "{typed}");
                }
            }
        }
    }

    #[test]
    fn only_ctrl_c_quits_everywhere() {
        use Command::{Back, Check, Quit};
        let [line, half, page] = [Scroll::LineDown, Scroll::HalfPageDown, Scroll::PageDown].map(Command::Scroll);
        for (key, meanings) in [
            (Key::Enter, [Check, Check, Check, line]),
            (text(" "), [Check, page, page, page]),
            (text("q"), [Quit, Quit, Quit, Back]),
            (Key::ControlD, [Quit, Quit, half, half]),
            (Key::Interrupt, [Quit; 4]),
        ] {
            let modes = [Mode::Lines, Mode::Verdict, Mode::Aside, Mode::Reading];
            assert_eq!(modes.map(|mode| Command::of(&key, mode)), meanings.map(Some), "{key:?}");
        }
    }
}
