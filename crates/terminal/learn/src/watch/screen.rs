//! Watch mode on a terminal: handles keys and saves, and keeps one screen up to date.

mod pages;
mod prompts;
mod search;
mod work;

use super::command::{Command, Mode};
use super::confirmation;
use super::inbox::Inbox;
use super::keys::{Key, PASTE_IGNORED};
use super::layout::{Frame, Place, Scroll, Size};
use super::stray_typing::{self, StrayTyping};
use super::terminal::Terminal;
use super::view::{Pane, View};
use super::watcher::{Wake, Watcher};
use crate::check::Session;
use crate::hint::{self, Hints};
use crate::{page, solution};
use anyhow::{Context, Result};
use cli_support::capture::Capture;
use cli_support::term::{Term, say};
use design_schema::manifest::StepKind;
use std::cell::{RefCell, RefMut};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use workbook::steps::StepId;

/// How often to redraw during a check, to show the time that it has taken.
const BUSY_REDRAW_INTERVAL: Duration = Duration::from_millis(250);
pub(super) const NO_SCORECARD: &str = "There is no scorecard until a choose or operate step has run.";

/// Watches until the user quits, then restores the terminal and prints the last verdict there.
pub(super) fn run(session: &Session, inbox: &Inbox, mut watcher: Watcher, terminal: Terminal) -> Result<()> {
    let capture =
        Capture::start().with_context(|| cli_support::files::temporary_advice("cannot create a temporary file"))?;
    let screen = Screen {
        session: session.with_term(Term { terminal: false, ..session.term }),
        term: session.term,
        inbox,
        terminal,
        capture,
        view: RefCell::new(View::new(session, watcher.at())),
        drawn: RefCell::new(None),
        unfinished_claims: RefCell::default(),
        stray_typing: StrayTyping::default(),
    };
    screen.watch(&mut watcher);
    let parting_text = screen
        .view
        .borrow()
        .parting_text(&screen.fitted(screen.terminal.size()));
    drop(screen);
    say(&parting_text);
    Ok(())
}

/// A check calls back to handle keys while it runs, so the state is shared through cells.
struct Screen<'a> {
    /// For commands whose output is captured. It leaves their lines unbroken, so that they can be folded to any width.
    session: Session,
    term: Term,
    inbox: &'a Inbox,
    terminal: Terminal,
    capture: Capture,
    view: RefCell<View>,
    drawn: RefCell<Option<Drawn>>,
    /// The text of claims that a save closed, by step.
    unfinished_claims: RefCell<BTreeMap<String, String>>,
    stray_typing: StrayTyping,
}

/// What is on the terminal.
struct Drawn {
    frame: Frame,
    size: Size,
    when: Instant,
}

impl Screen<'_> {
    fn watch(&self, watcher: &mut Watcher) {
        self.open(Pane::Verdict);
        self.check(watcher, None);
        self.draw();
        while !self.inbox.should_quit() {
            match watcher.wait() {
                Wake::Key(key) if self.meaning(&key) == Some(Command::Quit) => return,
                Wake::Key(key) => self.respond(|| self.press(&key, watcher)),
                Wake::Saved => {
                    self.notify("");
                    self.check(watcher, None);
                }
                Wake::Switched => {
                    self.show_step(watcher.at());
                    self.check(watcher, None);
                }
                // A Windows console does not always report a resize.
                Wake::Idle if self.is_drawn_at(self.terminal.size()) => continue,
                Wake::Idle => {}
            }
            self.draw();
        }
    }

    fn is_drawn_at(&self, size: Size) -> bool {
        self.drawn.borrow().as_ref().is_some_and(|drawn| drawn.size == size)
    }

    /// The session that formats text for a window of this size.
    fn fitted(&self, size: Size) -> Session {
        self.session.with_term(Term { width: size.width, ..self.term })
    }

    fn place(&self) -> RefMut<'_, Place> {
        RefMut::map(self.view.borrow_mut(), View::place)
    }

    fn mode(&self) -> Mode {
        self.view.borrow().pane.mode()
    }

    fn key_mode(&self) -> Mode {
        if self.is_typing_search() {
            Mode::Typing
        } else {
            self.mode()
        }
    }

    fn meaning(&self, key: &Key) -> Option<Command> {
        let command = Command::of(key, self.key_mode())?;
        // Where `y` means yes, `n` means no.
        if command == Command::Next && matches!(self.view.borrow().pane, Pane::BeforeLastHint(..)) {
            return Some(Command::Back);
        }
        // In `less`, `?word` searches backwards. Here `?` lists the keys, and the word must not run as commands.
        let is_ignored = self.is_in_readers_help()
            && matches!(key, Key::Text(text) if text != Command::Help.key())
            && !matches!(command, Command::Back | Command::Scroll(_) | Command::Search);
        (!is_ignored).then_some(command)
    }

    fn is_in_readers_help(&self) -> bool {
        self.mode() == Mode::Reading && matches!(self.view.borrow().pane, Pane::Help(_))
    }

    fn draw(&self) {
        let size = self.terminal.size();
        let page = self.view.borrow().page(&self.fitted(size));
        let frame = Frame::new(&page, size, &self.place());
        // Only scrolling moves a place, so resizing a window and restoring it returns to the same row.
        if matches!(*self.place(), Place::Row(_)) {
            *self.place() = frame.place();
        }
        let previous = self.drawn.take().filter(|drawn| drawn.size == size);
        let previous = previous.map(|drawn| drawn.frame.rows).unwrap_or_default();
        // After a failure, the next call draws every row.
        if self.terminal.draw(&frame.rows, &previous).is_ok() {
            self.drawn.replace(Some(Drawn { frame, size, when: Instant::now() }));
        }
    }

    /// Keeps the screen responsive while something runs. Keys that start other work wait until it ends.
    fn tick(&self) {
        let can_handle = |key: &Key| match self.meaning(key) {
            Some(Command::Quit) => false,
            _ if matches!(key, Key::Text(_)) && self.typed_claim().is_some() => true,
            command => !command.is_some_and(Command::waits_for_check),
        };
        while let Some(key) = self.inbox.take_key(can_handle) {
            self.respond(|| match self.typed_claim() {
                Some(typed) => self.edit_claim(typed, &key),
                None => self.browse(&key),
            });
            self.draw();
        }
        let is_fresh = |drawn: &Drawn| drawn.when.elapsed() < BUSY_REDRAW_INTERVAL;
        if !self.drawn.borrow().as_ref().is_some_and(is_fresh) {
            if let Some(waiting) = self.inbox.commands().into_iter().find(|c| c.waits_for_check()) {
                self.notify(&waiting.waiting_notice());
            }
            self.draw();
        }
    }

    /// Handles a key, and shows any error instead of ending watch mode.
    fn respond(&self, handle: impl FnOnce() -> Result<()>) {
        self.notify("");
        if let Err(error) = handle() {
            self.open_at_top(Pane::Output(format!("{}error: {error:#}", self.capture.take())));
        }
    }

    fn notify(&self, text: &str) {
        text.clone_into(&mut self.view.borrow_mut().notice);
    }

    /// Opens a pane where the learner left it.
    fn open(&self, pane: Pane) {
        let mut view = self.view.borrow_mut();
        (view.pane, view.search.current) = (pane, None);
        drop(view);
        self.inbox.set_mode(self.key_mode());
    }

    fn open_at_top(&self, pane: Pane) {
        self.open(pane);
        *self.place() = Place::Top;
    }

    /// Opens a pane, or closes it if it is open.
    fn toggle(&self, pane: Pane) {
        let is_open = self.view.borrow().pane == pane;
        self.open(if is_open { Pane::Verdict } else { pane });
    }

    /// Opens a pane with what a command has just printed.
    fn open_output(&self) {
        self.open_at_top(Pane::Output(self.capture.take()));
    }

    fn show_step(&self, at: StepId) {
        self.set_claim_aside();
        self.view.borrow_mut().move_to(&self.session, at);
        self.inbox.set_mode(self.key_mode());
    }

    fn press(&self, key: &Key, watcher: &mut Watcher) -> Result<()> {
        let pane = self.view.borrow().pane.clone();
        match (pane, self.meaning(key)) {
            _ if matches!(key, Key::Redraw | Key::Scroll(_) | Key::Escape) => self.browse(key)?,
            (Pane::Confirm(typed), _) => self.confirm(&typed, key, watcher),
            (Pane::Claim(typed), _) => self.edit_claim(typed, key)?,
            (_, Some(command)) if command.waits_for_check() => self.start(command, watcher)?,
            _ => self.browse(key)?,
        }
        Ok(())
    }

    /// Handles a key that only changes what is shown.
    fn browse(&self, key: &Key) -> Result<()> {
        let pane = self.view.borrow().pane.clone();
        match (self.meaning(key), pane) {
            (Some(Command::Redraw), _) => drop(self.drawn.take()),
            _ if self.is_typing_search() => self.edit_search(key),
            (_, Pane::BeforeLastHint(..)) if confirmation::accepts_hint(key) => self.show_next_hint()?,
            (Some(Command::Search), _) => self.start_search(key),
            (Some(Command::FindAgain(direction)), _) => self.find(direction),
            (Some(Command::Scroll(scroll)), _) => self.scroll(scroll),
            (Some(Command::Back | Command::Help), Pane::Help(behind)) => self.open(*behind),
            (Some(Command::Back), _) => self.open(Pane::Verdict),
            (Some(Command::Help), pane) if pane.mode() == Mode::Reading => self.open(Pane::Help(pane.into())),
            (Some(Command::Help), _) => self.open(Pane::Help(Pane::Verdict.into())),
            (Some(Command::Task), _) => self.toggle(Pane::Task),
            (Some(Command::List), _) => self.toggle(Pane::List),
            (Some(Command::Hint), _) => self.show_hints()?,
            (Some(Command::Read(kind)), _) => self.toggle_page(kind)?,
            (Some(Command::Reveal), Pane::Reader(index)) => self.reveal_section(index),
            (Some(Command::Reveal), _) if self.mode() != Mode::Reading && self.view.borrow().customers.is_some() => {
                self.toggle(Pane::OurView);
            }
            (Some(Command::Scorecard), _) if self.view.borrow().has_scorecard(&self.session) => {
                self.toggle(Pane::Scorecard);
            }
            (Some(Command::Scorecard), _) => self.notify(NO_SCORECARD),
            _ if matches!(key, Key::Text(_) | Key::Paste(_)) => self.ignore(key),
            _ => {}
        }
        Ok(())
    }

    fn ignore(&self, key: &Key) {
        self.stray_typing.note();
        // The `y` of a word must not accept the last hint.
        let pane = self.view.borrow().pane.clone();
        if let Pane::BeforeLastHint(hints, _) = pane {
            self.open(Pane::Hints(hints));
        }
        self.notify(match key {
            Key::Paste(_) => PASTE_IGNORED,
            _ if self.is_in_readers_help() => "Press Esc to go back to the page first. To search it, then press /.",
            _ => "That key does nothing here. Press ? for the keys.",
        });
    }

    fn scroll(&self, scroll: Scroll) {
        if let Some(drawn) = &*self.drawn.borrow() {
            *self.place() = drawn.frame.scrolled(scroll);
        }
    }

    /// Returning to the hints reveals no new one.
    fn show_hints(&self) -> Result<()> {
        let (at, pane) = (self.view.borrow().at, self.view.borrow().pane.clone());
        match (pane, hint::spoiler_warning(&self.session, at)?) {
            _ if self.stray_typing.claims_key() => self.notify(stray_typing::NOTICE),
            (Pane::BeforeLastHint(..), _) => {}
            (Pane::Hints(hints), Some(warning)) => self.open(Pane::BeforeLastHint(hints, warning)),
            (Pane::Hints(_), None) => self.show_next_hint()?,
            _ => {
                let hints = Hints::so_far(&self.session, at, self.view.borrow().failure())?;
                self.open(Pane::Hints(hints));
            }
        }
        Ok(())
    }

    fn show_next_hint(&self) -> Result<()> {
        let hints = Hints::reveal_next(&self.session, self.view.borrow().at, self.view.borrow().failure())?;
        self.open(Pane::Hints(hints));
        self.scroll(Scroll::Bottom);
        Ok(())
    }

    /// Handles a key that starts work, or depends on the finished verdict.
    fn start(&self, command: Command, watcher: &mut Watcher) -> Result<()> {
        let (session, at) = (&self.session, watcher.at());
        match command {
            Command::Check => self.check(watcher, None),
            Command::Next => self.go_to_next(watcher)?,
            Command::Previous => match session.previous(at) {
                Some(previous) => self.go_to(previous, "", watcher)?,
                None => self.notify("This is the first step."),
            },
            Command::CheckAll => self.check_design(watcher)?,
            Command::Commit if self.view.borrow().complete_draft().is_some() => {
                self.open_at_top(Pane::Confirm(String::new()));
            }
            Command::Commit if self.view.borrow().offers_claim(session) => self.open_claim(),
            Command::Commit if self.view.borrow().offers_rerun(session) => self.rerun_claim()?,
            Command::Commit => self.notify("Nothing is ready to commit."),
            Command::Solution if self.view.borrow().offers_solution() => {
                solution::solution(session, at, false)?;
                self.open(Pane::Solution(self.capture.take()));
            }
            Command::Solution if self.view.borrow().has_solution => {
                self.notify("The solution opens once this step passes.")
            }
            Command::Solution => self.notify("This step has no solution to show."),
            Command::OpenInBrowser => {
                page::open(session, at);
                self.open_output();
            }
            _ => {}
        }
        Ok(())
    }

    fn go_to_next(&self, watcher: &mut Watcher) -> Result<()> {
        let (session, from) = (&self.session, watcher.at());
        let (next, passes) = (self.view.borrow().next(session)?, self.view.borrow().passes());
        let Some(next) = next else {
            self.notify("There are no other unsolved steps.");
            return Ok(());
        };
        let skipped = format!(
            "Skipped {}. Press p for the previous step.",
            session.catalogue.short(from)
        );
        self.go_to(next, if passes { "" } else { &skipped }, watcher)
    }

    fn go_to(&self, at: StepId, notice: &str, watcher: &mut Watcher) -> Result<()> {
        let saved = watcher.skip_to(at);
        self.show_step(at);
        self.open(Pane::Verdict);
        self.notify(notice);
        // Other steps wait for a save, because their results could give away a prediction that was skipped.
        if self.session.catalogue.kind(at) == StepKind::Predict || self.session.is_solved(at)? {
            self.check(watcher, None);
        }
        saved
    }
}
