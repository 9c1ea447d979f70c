//! Watch mode without a screen: prints each verdict below the last, and moves on after a pass.

use super::inbox::Inbox;
use super::keys::{self, Key};
use super::watcher::{Wake, Watcher};
use crate::check::{self, Checked, Draft, Session};
use crate::{hint, list, page, show};
use anyhow::Result;
use cli_support::term::{Tone, say};
use workbook::steps::{StepId, Target};

const KEYS: [&str; 7] = [
    "h hint",
    "n next",
    "t task",
    "l list",
    "a all steps",
    "o open the page",
    "q quit",
];

/// Watches until the user quits. `target` is the design or step named on the command line.
pub(super) fn run<'a>(
    session: &'a Session,
    inbox: &'a Inbox,
    watcher: Watcher<'a>,
    target: Option<Target>,
    single_keys: bool,
) -> Result<()> {
    let mut transcript = Transcript { session, inbox, watcher, target, single_keys };
    transcript.show_task()?;
    transcript.check(false)?;
    loop {
        match transcript.watcher.wait() {
            Wake::Key(Key::Quit) => return Ok(()),
            Wake::Saved | Wake::Key(Key::Enter) => transcript.check(false)?,
            Wake::Switched => {
                say("\n");
                transcript.show_task()?;
                transcript.check(false)?;
            }
            Wake::Key(Key::Text(command)) => transcript.obey(&command)?,
            Wake::Key(_) | Wake::Idle => {}
        }
    }
}

struct Transcript<'a> {
    session: &'a Session,
    inbox: &'a Inbox,
    watcher: Watcher<'a>,
    target: Option<Target>,
    /// Keys need no Enter.
    single_keys: bool,
}

impl Transcript<'_> {
    fn help(&self) -> String {
        let enter = if self.single_keys {
            ""
        } else {
            " (press Enter after each)"
        };
        format!(
            "{}{enter} · {}",
            keys::legend(&KEYS),
            keys::legend(&["Enter checks again"])
        )
    }

    /// Prints the task, followed by the key help.
    fn show_task(&self) -> Result<()> {
        say(&show::task(self.session, self.watcher.at())?);
        let how = if self.inbox.has_notifications() {
            ""
        } else {
            " (polling once a second, because file change notifications do not work here)"
        };
        let keys = self
            .session
            .term
            .hang("", 0, &format!("watching{how}: {}", self.help()));
        say(&format!("\n{}", self.session.term.tone(Tone::Faint, &keys)));
        Ok(())
    }

    /// Checks the step and, if it passes, moves to the next unsolved one within the requested design.
    fn check(&mut self, may_commit: bool) -> Result<()> {
        let (session, at) = (self.session, self.watcher.at());
        say("\n");
        let mut is_restart = false;
        let checked = self.watcher.check(|stop| {
            if std::mem::replace(&mut is_restart, true) {
                say(&session.term.tone(Tone::Faint, "· saved again; restarting the check\n"));
            }
            // Errors such as a malformed worksheet are routine, so report them and keep watching.
            check_once(session, at, may_commit, stop).unwrap_or_else(|error| {
                say(&session.term.message(&format!("error: {error:#}")));
                Checked::NotYet
            })
        });
        if checked != Checked::Passes || self.inbox.should_quit() {
            return Ok(());
        }
        let Some(next) = session.current(self.target.map(Target::design))? else {
            say(&show::after_pass(session, at)?);
            say("watching; press q to quit\n");
            return Ok(());
        };
        if next.design != at.design {
            say(&format!("\n{}", show::design_solved(session, at.design)));
        }
        if next != at {
            self.watcher.move_to(next);
        }
        say("\nnext: ");
        self.show_task()
    }

    /// Carries out a command, given as a letter or a word.
    fn obey(&mut self, command: &str) -> Result<()> {
        let (session, at) = (self.session, self.watcher.at());
        match command {
            " " => return self.check(false),
            "c" | "commit" => return self.check(true),
            // Separate the output from the previous verdict.
            _ => say("\n"),
        }
        match command {
            "h" | "hint" => hint::hint(session, Some(Target::Step(at))).map(drop)?,
            "t" | "task" => self.show_task()?,
            "l" | "list" => list::human(session, None).map(drop)?,
            "n" | "next" => match session.next_open(at)? {
                Some(next) => {
                    self.watcher.skip_to(next)?;
                    self.show_task()?;
                }
                None => say("There are no other unsolved steps.\n"),
            },
            "a" | "all" => {
                let design = Some(Target::Design(at.design));
                match check::judge_until(session, design, false, &|| self.inbox.should_quit()) {
                    Ok(_) => self.watcher.accept_answers(),
                    Err(error) => say(&session.term.message(&format!("error: {error:#}"))),
                }
            }
            "o" | "open" => page::open(session, at),
            "?" | "help" => say(&session.term.hang("", 0, &self.help())),
            typed => {
                let text = format!("unknown key {typed:?}; the keys are: {}", self.help());
                say(&session.term.hang("", 0, &text));
            }
        }
        Ok(())
    }
}

fn check_once(session: &Session, at: StepId, may_commit: bool, stop: &dyn Fn() -> bool) -> Result<Checked> {
    match Draft::read(session, at)? {
        Some(draft) if draft.is_committed() || (may_commit && draft.is_complete()) => draft.commit(session)?,
        Some(draft) => {
            say(&format!("{}\n{}", draft.headline(session), draft.details(session)));
            if draft.is_complete() {
                let short = session.catalogue.short(at);
                let text = format!("To commit these predictions for good, type c, or run `cargo learn check {short}`.");
                say(&session.term.hang("", 2, &text));
            }
            return Ok(Checked::NotYet);
        }
        None => {}
    }
    check::check_step(session, at, stop)
}
