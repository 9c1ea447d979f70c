//! Shows a long text in the user's pager, following git's conventions.

use cli_support::term::{Term, say};
use std::env;
use std::io::{self, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};

/// Defaults for the pager's environment: quit if the text fits, keep its colours, leave it on the screen afterwards,
/// and read it as UTF-8 in any locale.
const SETTINGS: [(&str, &str); 3] = [("LESS", "FRX"), ("LV", "-c"), ("LESSCHARSET", "utf-8")];
/// A shell exits with this plus the number of the signal that ended its command.
const SIGNAL_EXIT_BASE: i32 = 128;

static WAS_INTERRUPTED: AtomicBool = AtomicBool::new(false);

/// Pages the text that `format` returns, or prints it if there is no terminal or no working pager.
pub(crate) fn show(term: &Term, format: impl Fn(&Term) -> String) {
    // A terminal without escape sequences cannot run a pager.
    let pager = term.escapes.then(chosen).flatten();
    // Many pagers, including `less` before version 581, garble hyperlinks.
    let without_links = Term { escapes: false, ..*term };
    if !pager.is_some_and(|pager| run(pager, &format(&without_links)).unwrap_or(false)) {
        say(&format(term));
    }
}

/// The pager in `PAGER`, or else `less`. Returns `None` if the user has turned paging off.
fn chosen() -> Option<Command> {
    let setting = env::var("PAGER").unwrap_or_else(|_| "less".to_owned());
    let (program, arguments) = match setting.trim() {
        "" | "cat" => return None,
        // The user's own `LESS` may lack the option for colours.
        "less" => ("less", vec!["-R".to_owned()]),
        line if cfg!(windows) => split_windows_command(line),
        // Without the trap, Ctrl-C could end the shell while the pager still has the terminal.
        line => ("sh", vec!["-c".to_owned(), format!("trap : INT QUIT; {line}")]),
    };
    let mut pager = Command::new(program);
    pager.args(arguments);
    pager.envs(SETTINGS.into_iter().filter(|(name, _)| env::var_os(name).is_none()));
    Some(pager)
}

/// Splits off a program whose path may contain spaces.
fn split_windows_command(line: &str) -> (&str, Vec<String>) {
    let split = match line.strip_prefix('"') {
        Some(quoted) => quoted.split_once('"'),
        None => line.split_once(' ').filter(|_| !Path::new(line).is_file()),
    };
    let (program, arguments) = split.unwrap_or((line, ""));
    (program, arguments.split_whitespace().map(String::from).collect())
}

/// Waits for the user to leave the pager. Returns false if it failed instead.
fn run(mut pager: Command, text: &str) -> io::Result<bool> {
    // Ctrl-C reaches us as well as the pager. If we exited, the shell and the pager would fight over the terminal.
    ctrlc::set_handler(|| WAS_INTERRUPTED.store(true, Ordering::SeqCst)).map_err(io::Error::other)?;
    let mut child = pager.stdin(Stdio::piped()).spawn()?;
    // The pipe breaks if the user quits before the end.
    let _ = child.stdin.take().expect("piped").write_all(text.as_bytes());
    let code = child.wait()?.code();
    let has_failed = code.is_some_and(|code| code != 0 && code <= SIGNAL_EXIT_BASE);
    Ok(!has_failed || WAS_INTERRUPTED.load(Ordering::SeqCst))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_windows_pager_can_have_a_quoted_path_and_arguments() {
        for (line, program, arguments) in [
            ("more.com", "more.com", &[][..]),
            ("less -i  -R", "less", &["-i", "-R"]),
            (
                r#""C:\Program Files\less.exe" -R"#,
                r"C:\Program Files\less.exe",
                &["-R"],
            ),
        ] {
            let split = split_windows_command(line);
            assert_eq!(split.0, program);
            assert_eq!(split.1, arguments);
        }
    }
}
