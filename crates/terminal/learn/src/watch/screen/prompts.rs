//! Typing on the screen: a claim's interval, and the reply that commits a worksheet.

use super::Screen;
use crate::watch::command::Command;
use crate::watch::confirmation::Reply;
use crate::watch::keys::{Key, PASTE_IGNORED};
use crate::watch::view::Pane;
use crate::watch::watcher::Watcher;
use anyhow::Result;

/// The most characters that a claim's interval can have.
const MAX_CLAIM_LENGTH: usize = 40;

impl Screen<'_> {
    pub(super) fn confirm(&self, typed: &str, key: &Key, watcher: &mut Watcher) {
        match Reply::after(typed, key) {
            Reply::Unfinished(typed) => self.view.borrow_mut().pane = Pane::Confirm(typed),
            Reply::Yes => {
                let confirmed = self.view.borrow().complete_draft().map(|draft| draft.uncommitted());
                self.check(watcher, confirmed);
            }
            Reply::No => {
                self.open(Pane::Verdict);
                self.notify("Nothing was committed.");
                if self.meaning(key) == Some(Command::Search) {
                    self.start_search(key);
                }
            }
        }
    }

    /// What has been typed, if the claim is open.
    pub(super) fn typed_claim(&self) -> Option<String> {
        match &self.view.borrow().pane {
            Pane::Claim(typed) => Some(typed.clone()),
            _ => None,
        }
    }

    pub(super) fn open_claim(&self) {
        let step = self.session.catalogue.key(self.view.borrow().at);
        let typed = self.unfinished_claims.borrow_mut().remove(&step);
        self.open_at_top(Pane::Claim(typed.unwrap_or_default()));
    }

    /// Closes an open claim, and keeps its text for [`Screen::open_claim`].
    pub(super) fn set_claim_aside(&self) {
        if let Some(typed) = self.typed_claim() {
            let step = self.session.catalogue.key(self.view.borrow().at);
            self.unfinished_claims.borrow_mut().insert(step, typed);
            self.open(Pane::Verdict);
        }
    }

    pub(super) fn edit_claim(&self, mut typed: String, key: &Key) -> Result<()> {
        let remaining = MAX_CLAIM_LENGTH.saturating_sub(typed.chars().count());
        match key {
            Key::Enter => match typed.split_whitespace().collect::<Vec<_>>()[..] {
                [low, high] => return self.commit_claim(low, high),
                _ => self.notify("Type two numbers with a space between them, such as 40 80."),
            },
            Key::Backspace => drop(typed.pop()),
            Key::Text(text) | Key::Paste(text) if text.chars().count() <= remaining => {
                typed += &text.to_lowercase().replace(char::is_control, " ");
            }
            Key::Text(_) => self.notify(&format!("A claim can have at most {MAX_CLAIM_LENGTH} characters.")),
            Key::Paste(_) => self.notify(PASTE_IGNORED),
            _ => return self.browse(key),
        }
        self.view.borrow_mut().pane = Pane::Claim(typed);
        Ok(())
    }
}
