//! Terminal output with colour, hyperlinks and wrapping, falling back to plain text when redirected.

pub use crate::wrap::{bind_units, display_width, wrap};

use crate::capture;
use crate::wrap::wrap_chunks;
use anstyle::{AnsiColor, Style};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use std::env;
use std::io::{self, BufRead, IsTerminal, Write};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use terminal_size::{Height, Width, terminal_size_of};

/// Set when stdout is reserved for machine-readable output, so messages go to stderr.
static STDOUT_RESERVED: AtomicBool = AtomicBool::new(false);

/// A text style. Colour must never be the only way that meaning is conveyed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Success.
    Good,
    /// Failure.
    Bad,
    /// A heading.
    Strong,
    /// Secondary information.
    Faint,
}

/// The capabilities of an output stream.
#[derive(Clone, Copy, Debug)]
pub struct Term {
    /// Whether to use colour.
    pub colour: bool,
    /// Whether the stream is a terminal, in which case lines are wrapped.
    pub terminal: bool,
    /// Whether escape sequences are supported, for hyperlinks and redrawing lines.
    pub escapes: bool,
    /// Columns to wrap at, on a terminal.
    pub width: usize,
}

impl Term {
    /// Detects the capabilities of stdout. A non-empty `NO_COLOR` turns colour off.
    pub fn detect() -> Term {
        Term::of(io::stdout().is_terminal(), terminal_size_of(io::stdout()))
    }

    /// Detects the capabilities of stderr.
    fn detect_stderr() -> Term {
        Term::of(io::stderr().is_terminal(), terminal_size_of(io::stderr()))
    }

    fn of(is_terminal: bool, size: Option<(Width, Height)>) -> Term {
        let set = |name: &str| env::var_os(name).is_some_and(|v| !v.is_empty());
        // The classic Windows console only interprets escape sequences on request.
        let escapes = is_terminal
            && anstyle_query::windows::enable_ansi_colors() != Some(false)
            && env::var_os("TERM").is_none_or(|t| t != "dumb");
        let configured = env::var("COLUMNS").ok().and_then(|c| c.parse().ok());
        let columns = size.map(|(Width(columns), _)| usize::from(columns));
        let width = configured.or(columns).unwrap_or(100);
        Term {
            colour: escapes && !set("NO_COLOR"),
            terminal: is_terminal,
            escapes,
            width: usize::max(width, 30),
        }
    }

    /// No colour, no links, no wrapping: for a file, for example.
    pub const PLAIN: Term = Term { colour: false, terminal: false, escapes: false, width: 100 };

    /// Styles text, if colour is enabled.
    pub fn tone(&self, tone: Tone, text: &str) -> String {
        if !self.colour {
            return text.to_owned();
        }
        let style = match tone {
            Tone::Good => AnsiColor::Green.on_default(),
            Tone::Bad => AnsiColor::Red.on_default(),
            Tone::Strong => Style::new().bold(),
            Tone::Faint => Style::new().dimmed(),
        };
        format!("{style}{text}{style:#}")
    }

    /// Formats a hyperlink to a file (OSC 8), if supported.
    pub fn file(&self, path: &Path, shown: &str) -> String {
        self.link(&file_url(path), shown)
    }

    /// Formats a hyperlink to a URL (OSC 8), if supported.
    pub fn link(&self, address: &str, shown: &str) -> String {
        if !self.escapes {
            return shown.to_owned();
        }
        format!("\x1b]8;;{address}\x1b\\{shown}\x1b]8;;\x1b\\")
    }

    /// Whether this many columns fit on a line. Always true when not wrapping.
    pub fn fits(&self, wide: usize) -> bool {
        !self.terminal || wide <= self.width
    }

    /// Formats a label and an unbreakable value, such as a path. The value moves to its own line if needed.
    pub fn labelled(&self, head: &str, what: &str) -> String {
        if self.fits(display_width(head) + display_width(what)) {
            return format!("{head}{what}\n");
        }
        format!("{}\n    {what}\n", head.trim_end())
    }

    /// Formats a label and a command, using shell line continuations if the command needs several lines.
    pub fn labelled_command(&self, head: &str, command: &str) -> String {
        // A quoted argument cannot be split across lines.
        if self.fits(display_width(head) + display_width(command)) || command.contains('"') {
            return self.labelled(head, command);
        }
        format!("{}\n{}", head.trim_end(), self.command("", 4, command))
    }

    /// Formats an unbreakable location with a description beside it, or below it if that does not fit.
    pub fn annotated(&self, place: &str, text: &str) -> String {
        if text.is_empty() || self.fits(2 + display_width(place) + 3 + display_width(text)) {
            return format!("  {}\n", format!("{place}   {text}").trim_end());
        }
        format!("  {}\n{}", place.trim_end(), self.hang("", 6, text))
    }

    /// Wraps `text` after `head` with a hanging indent of `indent` columns.
    pub fn hang(&self, head: &str, indent: usize, text: &str) -> String {
        self.wrap_lines(head, indent, text, "")
    }

    /// Wraps a command with shell line continuations, so it can still be pasted.
    ///
    /// A trailing note in parentheses moves to its own line if needed.
    pub fn command(&self, head: &str, indent: usize, command: &str) -> String {
        if self.fits(usize::max(indent, display_width(head)) + display_width(command)) {
            return self.hang(head, indent, command);
        }
        let (command, note) = command.split_once(" (").unwrap_or((command, ""));
        let mut out = self.wrap_lines(head, indent, command, if cfg!(windows) { "" } else { " \\" });
        if !note.is_empty() {
            out += &self.hang("", indent, &format!("({note}"));
        }
        out
    }

    /// Formats `(marker, line, message)` diagnostics as `path:12   message`. If any is too wide, prints the path once,
    /// above them all.
    pub fn diagnostics(&self, path: &Path, shown: &str, lines: &[(&str, usize, String)]) -> String {
        let wide = |mark: &str| display_width(mark) + usize::from(!mark.is_empty());
        let longest = lines
            .iter()
            .map(|(mark, _, text)| wide(mark) + display_width(text))
            .max();
        let fits = self.fits(2 + display_width(shown) + 4 + 3 + longest.unwrap_or(0));
        let mut out = String::new();
        if !fits {
            out += &format!("  {}\n", self.file(path, shown));
        }
        for (mark, line, text) in lines {
            let space = if mark.is_empty() { "" } else { " " };
            let head = if fits {
                format!("  {mark}{space}{}   ", self.file(path, &format!("{shown}:{line:<3}")))
            } else {
                format!("    {mark}{space}{}   ", self.file(path, &format!("line {line:<3}")))
            };
            out += &if self.fits(display_width(&head) + display_width(text)) {
                format!("{head}{text}\n")
            } else {
                self.hang(&head, 8, text)
            };
        }
        out
    }

    /// Wraps a message, preserving indentation and leaving source snippets unchanged.
    pub fn message(&self, text: &str) -> String {
        let line = |line: &str| {
            let line = line.trim_end();
            let words = line.trim_start_matches(' ');
            let indent = line.len() - words.len();
            let is_snippet = words.starts_with(['|', '^']) || words.contains(" | ");
            if is_snippet || self.fits(display_width(line)) {
                return format!("{line}\n");
            }
            let deeper = if text.contains('\n') { indent + 2 } else { indent };
            // Keep the first word's position and indent continuation lines.
            let (first, rest) = words.split_once(' ').unwrap_or((words, ""));
            self.hang(&format!("{}{first} ", " ".repeat(indent)), deeper, rest)
        };
        text.lines().map(line).collect()
    }

    fn wrap_lines(&self, head: &str, indent: usize, text: &str, continuation: &str) -> String {
        let pad = indent.saturating_sub(display_width(head));
        let width = if self.terminal {
            self.width.saturating_sub(indent + continuation.len()).max(20)
        } else {
            usize::MAX
        };
        // The label may be wider than the indent.
        let overhang = display_width(head).saturating_sub(indent);
        let lines = wrap_chunks(text, width.saturating_sub(overhang), width);
        let body = lines.join(&format!("{continuation}\n{:indent$}", ""));
        format!("{head}{:pad$}{body}\n", "")
    }
}

/// The `file://` URL of an absolute path.
pub fn file_url(path: &Path) -> String {
    const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
        .remove(b'/')
        .remove(b':')
        .remove(b'.')
        .remove(b'-')
        .remove(b'_')
        .remove(b'~');
    let mut text = path.to_string_lossy().into_owned();
    // In a Unix path, a backslash is part of a name.
    if cfg!(windows) || !text.starts_with('/') {
        text = text.trim_start_matches(r"\\?\").replace('\\', "/");
    }
    let root = if text.starts_with('/') { "" } else { "/" };
    format!("file://{root}{}", utf8_percent_encode(&text, ESCAPED))
}

/// Reserves stdout for machine-readable output. Later messages go to stderr.
pub fn reserve_stdout() {
    STDOUT_RESERVED.store(true, Ordering::Relaxed);
}

/// Prints a message to stdout, or to stderr if stdout is reserved.
pub fn say(text: &str) {
    if capture::write(text) {
        return;
    }
    if STDOUT_RESERVED.load(Ordering::Relaxed) {
        write_to(io::stderr().lock(), text);
    } else {
        write_to(io::stdout().lock(), text);
    }
}

/// Prints a warning or error to stderr.
pub fn warn(text: &str) {
    if !capture::write(&Term::PLAIN.message(text)) {
        write_to(io::stderr().lock(), &Term::detect_stderr().message(text));
    }
}

/// Prints another program's diagnostics to stderr, unchanged.
pub fn relay(text: &str) {
    if !capture::write(text) {
        write_to(io::stderr().lock(), text);
    }
}

/// Prints machine-readable output to stdout.
pub fn print_document(document: &str) {
    write_to(io::stdout().lock(), document);
}

/// Writes text, treating a closed pipe as normal.
fn write_to(mut out: impl Write, text: &str) {
    if out
        .write_all(text.as_bytes())
        .and_then(|()| out.flush())
        .is_err_and(|e| e.kind() == io::ErrorKind::BrokenPipe)
    {
        std::process::exit(0);
    }
}

/// Whether the session is interactive.
pub fn is_interactive() -> bool {
    io::stdin().is_terminal()
}

/// Asks a yes/no question. The default is no.
pub fn confirm(question: &str) -> bool {
    say(&format!("{question} [y/N] "));
    let mut line = String::new();
    io::stdin().lock().read_line(&mut line).is_ok() && matches!(line.trim(), "y" | "Y" | "yes")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_output_has_no_escapes() {
        assert_eq!(Term::PLAIN.tone(Tone::Bad, "x"), "x");
        assert_eq!(Term::PLAIN.file(Path::new("/a/b.rs"), "b.rs:3"), "b.rs:3");
        let colour = Term { colour: true, ..Term::PLAIN };
        assert_eq!(colour.tone(Tone::Bad, "x"), "\x1b[31mx\x1b[0m");
    }

    #[test]
    fn links_are_escaped() {
        let term = Term { terminal: true, escapes: true, ..Term::PLAIN };
        assert_eq!(
            term.file(Path::new("/a b/ü.rs"), "x"),
            "\x1b]8;;file:///a%20b/%C3%BC.rs\x1b\\x\x1b]8;;\x1b\\"
        );
    }

    #[test]
    fn a_windows_path_keeps_its_drive() {
        for page in [r"C:\my book\a.html", r"\\?\C:\my book\a.html"] {
            assert_eq!(file_url(Path::new(page)), "file:///C:/my%20book/a.html");
        }
    }

    #[test]
    fn special_characters_in_paths_are_encoded() {
        let page = Path::new("/home/ä b/C# 50%/is it?/a~1_b.html");
        assert_eq!(
            file_url(page),
            "file:///home/%C3%A4%20b/C%23%2050%25/is%20it%3F/a~1_b.html"
        );
        if cfg!(unix) {
            assert_eq!(file_url(Path::new(r"/a\b")), "file:///a%5Cb");
        }
    }

    #[test]
    fn text_wraps_only_on_a_terminal() {
        let narrow = Term { terminal: true, width: 30, ..Term::PLAIN };
        assert_eq!(
            narrow.hang("a", 4, "one two three four five six seven"),
            "a   one two three four five\n    six seven\n"
        );
        assert_eq!(
            narrow.hang("", 0, "one two three four five six 6\u{202f}s"),
            "one two three four five six\n6\u{202f}s\n"
        );
        // A number stays with its unit even across an ordinary space.
        for (text, want) in [
            (
                "one two three four five six 12 ms",
                "one two three four five six\n12 ms\n",
            ),
            (
                "one two three four five (38 %), then",
                "one two three four five\n(38 %), then\n",
            ),
            (
                "one two three four five 200 per s",
                "one two three four five\n200 per s\n",
            ),
            (
                "one two three four in 2026. Then",
                "one two three four in 2026.\nThen\n",
            ),
        ] {
            assert_eq!(narrow.hang("", 0, text), want);
        }
        assert_eq!(Term::PLAIN.hang("a", 4, &"word ".repeat(60)).lines().count(), 1);
        assert_eq!(narrow.hang("a", 4, ""), "a   \n");
        assert_eq!(
            narrow.hang("· 02/operate  ", 2, "one two three four"),
            "· 02/operate  one two three\n  four\n"
        );
        assert_eq!(
            narrow.message("a  b\n   ^ here is the place of it"),
            "a  b\n   ^ here is the place of it\n"
        );
        assert_eq!(
            narrow.message("error: a b, c: \n  one two three four five six seven"),
            "error: a b, c:\n  one two three four five six\n    seven\n"
        );
        assert_eq!(
            narrow.message("error: one two three four five"),
            "error: one two three four five\n"
        );
        assert_eq!(
            narrow.message("error: one two three four five six"),
            "error: one two three four five\nsix\n"
        );
    }
    #[test]
    fn narrow_diagnostics_print_the_path_once() {
        let lines = [
            ("✓", 7, "a  [1, 2] ms".to_owned()),
            ("·", 12, "b  no answer yet".to_owned()),
        ];
        let path = Path::new("/c/worksheet.toml");
        let shown = Term::PLAIN.diagnostics(path, "worksheet.toml", &lines);
        assert_eq!(
            shown,
            "  ✓ worksheet.toml:7     a  [1, 2] ms\n  · worksheet.toml:12    b  no answer yet\n"
        );
        let narrow = Term { width: 34, terminal: true, ..Term::PLAIN };
        let shown = narrow.diagnostics(path, "worksheet.toml", &lines);
        let plain: String = shown
            .split("\x1b]8;;")
            .map(|p| p.split_once("\x1b\\").map_or(p, |(_, shown)| shown))
            .collect();
        assert_eq!(
            plain,
            "  worksheet.toml\n    ✓ line 7     a  [1, 2] ms\n    · line 12    b  no answer yet\n"
        );
    }

    #[cfg(unix)]
    #[test]
    fn a_wrapped_command_can_be_pasted() {
        let narrow = Term { terminal: true, width: 30, ..Term::PLAIN };
        assert_eq!(
            narrow.command("a", 4, "cargo learn replay 02/op --seed 1 (first of 3)"),
            "a   cargo learn replay 02/op \\\n    --seed 1\n    (first of 3)\n"
        );
        assert_eq!(Term::PLAIN.command("", 0, "cargo learn next"), "cargo learn next\n");
        assert_eq!(
            narrow.labelled_command("  back   ", "cp kept/step4.1.rs src/step4_operate.rs"),
            "  back\n    cp kept/step4.1.rs \\\n    src/step4_operate.rs\n"
        );
        let quoted = "cp \"some where/a.1.rs\" \"some where/a.rs\"";
        assert_eq!(
            narrow.labelled_command("  back   ", quoted),
            format!("  back\n    {quoted}\n")
        );
    }

    #[test]
    fn a_link_and_a_colour_take_no_columns() {
        let term = Term { colour: true, terminal: true, escapes: true, width: 40 };
        let link = term.link("http://127.0.0.1:3000/a/long/address.html", "here");
        assert_eq!(display_width(&format!("{} {link}!", term.tone(Tone::Bad, "✗"))), 7);
        assert_eq!(
            term.hang("", 0, &format!("{link} one two three four five six"))
                .lines()
                .count(),
            1
        );
    }

    #[test]
    fn an_unbreakable_value_moves_to_its_own_line() {
        let narrow = Term { terminal: true, width: 30, ..Term::PLAIN };
        let path = "exercises/02-x/src/step4.rs:34";
        assert_eq!(narrow.labelled("  open   ", "a.rs:3"), "  open   a.rs:3\n");
        assert_eq!(narrow.labelled("  open   ", path), format!("  open\n    {path}\n"));
        assert_eq!(narrow.annotated(path, ""), format!("  {path}\n"));
        assert_eq!(narrow.annotated("a.rs:3", "the policy"), "  a.rs:3   the policy\n");
        assert_eq!(
            narrow.annotated(path, "write the policy that asks twice"),
            format!("  {path}\n      write the policy that\n      asks twice\n")
        );
        assert_eq!(Term::PLAIN.annotated(path, "x y"), format!("  {path}   x y\n"));
    }
}
