//! Watch mode without a screen: prints each verdict below the last, and moves on after a pass.

use super::command::{Command, Mode, legend};
use super::confirmation::{self, Reply};
use super::inbox::Inbox;
use super::keys::{self, Key};
use super::reader::Reader;
use super::screen::NO_SCORECARD;
use super::shortcuts;
use super::stray_typing::{self, StrayTyping};
use super::watcher::{Wake, Watcher};
use crate::check::{self, Checked, Draft, Predictions, Session};
use crate::hint::Hints;
use crate::reading::PageKind;
use crate::{hint, list, page, show};
use anyhow::Result;
use cli_support::term::{Tone, is_interactive, say};
use std::cell::Cell;
use workbook::steps::{StepId, Target};

fn labelled_keys(debrief_name: &'static str) -> [(Command, &'static str); 11] {
    [
        (Command::Hint, "hint"),
        (Command::Next, "next"),
        (Command::Previous, "previous"),
        (Command::Task, "task"),
        (Command::Scorecard, "scorecard"),
        (Command::List, "list"),
        (Command::CheckAll, "all steps"),
        (Command::Read(PageKind::Discuss), "discuss"),
        (Command::Read(PageKind::Debrief), debrief_name),
        (Command::OpenInBrowser, "open the page"),
        (Command::Quit, "quit"),
    ]
}

/// Watches until the user quits. `target` is the design or step named on the command line.
pub(super) fn run<'a>(
    session: &'a Session,
    inbox: &'a Inbox,
    watcher: Watcher<'a>,
    target: Option<Target>,
    single_keys: bool,
) -> Result<()> {
    let mut transcript = Transcript {
        session,
        inbox,
        watcher,
        target,
        single_keys,
        asked: None,
        just_solved: None,
        is_asking_about_hint: false,
        is_in_search: false,
        stray_typing: StrayTyping::default(),
        scorecard: String::new(),
    };
    transcript.show_task()?;
    let next_key = if single_keys { "n" } else { "n and Enter" };
    shortcuts::print(session, transcript.watcher.at(), Some(next_key));
    transcript.check(None)?;
    loop {
        match transcript.watcher.wait() {
            Wake::Key(Key::Redraw) | Wake::Idle => {}
            Wake::Key(key) if transcript.is_in_search && key != Key::Interrupt => transcript.skip_search(&key),
            Wake::Key(key) if Command::of(&key, Mode::Lines) == Some(Command::Quit) => return Ok(()),
            Wake::Key(key) if Command::of(&key, Mode::Lines) == Some(Command::Search) => {
                transcript.reject_search(&key)?;
            }
            Wake::Key(key) if transcript.is_asking_about_hint => transcript.answer_about_hint(&key)?,
            Wake::Key(key) if transcript.asked.is_some() => transcript.answer(&key)?,
            Wake::Saved | Wake::Key(Key::Enter) => transcript.check(None)?,
            Wake::Switched => {
                say("\n");
                transcript.show_task()?;
                transcript.check(None)?;
            }
            Wake::Key(Key::Text(typed)) => transcript.obey(&typed)?,
            Wake::Key(Key::Paste(_)) => say(&session.term.hang("", 0, keys::PASTE_IGNORED)),
            Wake::Key(_) => {}
        }
    }
}

struct Transcript<'a> {
    session: &'a Session,
    inbox: &'a Inbox,
    watcher: Watcher<'a>,
    target: Option<Target>,
    /// Keys need no Enter. Some terminals deliver only lines, so somebody may be typing even without this.
    single_keys: bool,
    /// The predictions that are waiting for a yes or no, and the reply so far.
    asked: Option<(Predictions, String)>,
    /// The design that the last check completed, and so moved on from.
    just_solved: Option<usize>,
    /// Whether the last hint is waiting for a yes or no.
    is_asking_about_hint: bool,
    /// Whether the keys are the rest of a line that began with `/`.
    is_in_search: bool,
    stray_typing: StrayTyping,
    /// From the last check, which may have moved on to another step.
    scorecard: String,
}

impl Transcript<'_> {
    fn help(&self) -> String {
        let enter = if self.single_keys {
            ""
        } else {
            " (press Enter after each)"
        };
        let name = self.session.catalogue.entry(self.watcher.at()).debrief_name;
        format!(
            "{}{enter} · {}",
            legend(&labelled_keys(name).map(|(command, label)| (command.key(), label))),
            legend(&[(Command::Check.key(), "checks again")])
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
    fn check(&mut self, confirmed: Option<&Predictions>) -> Result<()> {
        let (session, at, must_confirm) = (self.session, self.watcher.at(), is_interactive());
        if self.asked.take().is_some() {
            say("\nNothing was committed, because a file was saved.\n");
        }
        say("\n");
        (self.just_solved, self.is_asking_about_hint) = (None, false);
        let (mut is_restart, is_key_noticed) = (false, Cell::new(false));
        let keys = labelled_keys(session.catalogue.entry(at).debrief_name);
        let checked = self.watcher.check(|stop| {
            if std::mem::replace(&mut is_restart, true) {
                say(&session.term.tone(Tone::Faint, "· saved again; restarting the check\n"));
            }
            let stop = &|| {
                let is_typed =
                    |command: &Command| *command != Command::Quit && keys.iter().any(|(key, _)| key == command);
                if let Some(waiting) = self.inbox.commands().into_iter().find(is_typed)
                    && is_interactive()
                    && !is_key_noticed.replace(true)
                {
                    say(&session.term.hang("·", 2, &waiting.waiting_notice()));
                }
                stop()
            };
            let is_superseded = &|| self.inbox.commands().contains(&Command::Check);
            let result = check_once(session, at, must_confirm, confirmed, stop, is_superseded);
            // Errors such as a malformed worksheet are routine, so report them and keep watching.
            let (checked, scorecard) = result.unwrap_or_else(|error| {
                say(&session.term.message(&format!("error: {error:#}")));
                (Checked::NotYet, String::new())
            });
            self.scorecard = scorecard;
            checked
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
            self.just_solved = Some(at.design);
            say(&format!("\n{}", show::design_solved(session, at.design)));
        }
        if next != at {
            self.watcher.move_to(next);
        }
        say("\nnext: ");
        self.show_task()
    }

    /// Shows what a commit would freeze, and asks for confirmation.
    fn ask(&mut self) {
        let session = self.session;
        match Draft::read(session, self.watcher.at()) {
            Ok(Some(draft)) if draft.is_complete() && !draft.is_committed() => {
                say(&format!("{}\n{} ", draft.details(session), confirmation::QUESTION));
                self.asked = Some((draft.uncommitted(), String::new()));
            }
            Ok(_) => say("Nothing is ready to commit.\n"),
            Err(error) => say(&session.term.message(&format!("error: {error:#}"))),
        }
    }

    /// Takes `key` as part of the reply to [`Transcript::ask`].
    fn answer(&mut self, key: &Key) -> Result<()> {
        let Some((predictions, before)) = self.asked.take() else {
            return Ok(());
        };
        let reply = if self.single_keys {
            Reply::after(&before, key)
        } else {
            Reply::from_line(key)
        };
        match reply {
            Reply::Unfinished(typed) => {
                // The terminal's echo is off, so add or erase the letter here.
                say(typed.strip_prefix(&before).unwrap_or("\x08 \x08"));
                self.asked = Some((predictions, typed));
            }
            Reply::Yes => self.check(Some(&predictions))?,
            Reply::No => say("\nNothing was committed.\n"),
        }
        Ok(())
    }

    fn show_hint(&mut self) -> Result<()> {
        let (session, at) = (self.session, self.watcher.at());
        match hint::spoiler_warning(session, at)?.filter(|_| is_interactive()) {
            _ if self.single_keys && self.stray_typing.claims_key() => {
                say(&session.term.hang("", 0, stray_typing::NOTICE));
            }
            Some(warning) => {
                say(&Hints::so_far(session, at, None)?.text_without_warning(session, None));
                say(&format!("\n{warning} Show it? [y/N] "));
                self.is_asking_about_hint = true;
            }
            None => say(&Hints::reveal_next(session, at, None)?.text(session, None)),
        }
        Ok(())
    }

    fn answer_about_hint(&mut self, key: &Key) -> Result<()> {
        self.is_asking_about_hint = false;
        if confirmation::accepts_hint(key) {
            let hints = Hints::reveal_next(self.session, self.watcher.at(), None)?;
            say(&format!("\n\n{}", hints.text(self.session, None)));
        } else {
            say("\nThe hint was not shown.\n");
        }
        Ok(())
    }

    /// There is no page to search, but the letters after `/` must not run as commands.
    fn reject_search(&mut self, key: &Key) -> Result<()> {
        // It also says no to any open question.
        if self.is_asking_about_hint {
            self.answer_about_hint(key)?;
        }
        self.answer(key)?;
        self.skip_search(key);
        let until = if self.is_in_search {
            " Keys are ignored until you press Enter."
        } else {
            ""
        };
        let text = format!("Watch mode can't search here, so use your terminal's search.{until}");
        say(&format!("\n{}", self.session.term.hang("", 0, &text)));
        Ok(())
    }

    fn skip_search(&mut self, key: &Key) {
        let is_end = match key {
            Key::Paste(text) => text.ends_with(['\r', '\n']),
            key => matches!(key, Key::Enter | Key::Escape),
        };
        self.is_in_search = self.single_keys && !is_end;
        self.inbox
            .set_mode(if self.is_in_search { Mode::Typing } else { Mode::Lines });
    }

    /// Prints a page of the design that was just solved, or else of the current one.
    fn show_page(&self, kind: PageKind) {
        let (session, term) = (self.session, &self.session.term);
        let design = self.just_solved.unwrap_or(self.watcher.at().design);
        say(&match Reader::open(session, design, kind) {
            Ok(reader) => match reader.lock_notice() {
                Some(why) => term.hang("", 0, &why),
                None => {
                    let answers = format!("{} --answers", reader.command);
                    reader.text(term) + "\n" + &term.labelled_command("To show every section: ", &answers)
                }
            },
            Err(error) => term.message(&format!("error: {error:#}")),
        });
    }

    fn go_to(&mut self, at: StepId) -> Result<()> {
        self.just_solved = None;
        self.watcher.skip_to(at)?;
        self.show_task()
    }

    /// Carries out a command, given as a letter or a word.
    fn obey(&mut self, typed: &str) -> Result<()> {
        let (session, at) = (self.session, self.watcher.at());
        let command = Command::of(&Key::Text(typed.to_owned()), Mode::Lines);
        if command == Some(Command::Check) {
            return self.check(None);
        }
        // Separate the output from the previous verdict.
        say("\n");
        match command {
            Some(Command::Commit) if is_interactive() => self.ask(),
            Some(Command::Hint) => self.show_hint()?,
            Some(Command::Scorecard) if self.scorecard.is_empty() => say(&session.term.hang("", 0, NO_SCORECARD)),
            Some(Command::Scorecard) => say(&self.scorecard),
            Some(Command::Task) => self.show_task()?,
            Some(Command::List) => list::human(session, None).map(drop)?,
            Some(Command::Next) => match session.next_open(at)? {
                Some(next) => self.go_to(next)?,
                None => say("There are no other unsolved steps.\n"),
            },
            Some(Command::Previous) => match session.previous(at) {
                Some(previous) => self.go_to(previous)?,
                None => say("This is the first step.\n"),
            },
            Some(Command::CheckAll) => {
                let design = Some(Target::Design(at.design));
                match check::judge_until(session, design, false, &|| self.inbox.should_quit()) {
                    Ok(_) => self.watcher.accept_answers(),
                    Err(error) => say(&session.term.message(&format!("error: {error:#}"))),
                }
            }
            Some(Command::Read(kind)) => self.show_page(kind),
            Some(Command::OpenInBrowser) => page::open(session, at),
            Some(Command::Help) => say(&session.term.hang("", 0, &self.help())),
            _ => {
                self.stray_typing.note();
                let text = format!("unknown key {typed:?}; the keys are: {}", self.help());
                say(&session.term.hang("", 0, &text));
            }
        }
        Ok(())
    }
}

fn check_once(
    session: &Session,
    at: StepId,
    must_confirm: bool,
    confirmed: Option<&Predictions>,
    stop: &dyn Fn() -> bool,
    is_superseded: &dyn Fn() -> bool,
) -> Result<(Checked, String)> {
    match Draft::read(session, at)? {
        Some(draft) if draft.may_commit(confirmed) => draft.commit_as_shown(session)?,
        Some(draft) if draft.is_complete() && !must_confirm => draft.commit(session)?,
        Some(draft) => {
            if confirmed.is_some() {
                say("Nothing was committed, because the worksheet has changed.\n");
            }
            say(&format!("{}\n{}", draft.headline(session), draft.details(session)));
            if draft.is_complete() {
                let short = session.catalogue.short(at);
                let text =
                    format!("To commit these predictions for good, press c, or run `cargo learn check {short}`.");
                say(&session.term.hang("", 2, &text));
            }
            return Ok((Checked::NotYet, String::new()));
        }
        None => {}
    }
    check::check_step(session, at, Command::Scorecard.key(), stop, is_superseded)
}
