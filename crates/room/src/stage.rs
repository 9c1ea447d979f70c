//! What the room is doing, and how the instructor changes it.

use board::live::Truths;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::{SystemTime, UNIX_EPOCH};
use workbook::steps::Entry;

/// What the wall shows.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(tag = "step", rename_all = "lowercase")]
pub(crate) enum Step {
    #[default]
    Join,
    Brief,
    Commit,
    /// Everybody's intervals for a question.
    Intervals {
        question: String,
    },
    Exercise,
    Lab,
    /// A prompt by its place on the page Discuss, from 1.
    Prompt {
        number: usize,
    },
    Debrief,
}

/// Minutes that a group has for a prompt, as the page Discuss says.
const PROMPT: u32 = 5;
/// Minutes for comparing the class's intervals, across all questions; see src/instructor/day.md.
const INTERVALS_MINUTES: u32 = 4;

impl Step {
    /// The minutes that the taught day gives to it; none where it has no clock.
    fn minutes(&self, entry: &Entry) -> Option<u32> {
        let word = match self {
            Step::Join => return None,
            Step::Intervals { .. } => return Some(INTERVALS_MINUTES),
            Step::Prompt { .. } => return Some(PROMPT),
            Step::Brief => "read the brief",
            Step::Commit => "commit the",
            Step::Exercise => "at one keyboard",
            Step::Lab => "lab, ",
            Step::Debrief => "debrief",
        };
        entry
            .manifest
            .day
            .iter()
            .find(|block| block.what.to_lowercase().contains(word))
            .map(|block| block.minutes)
    }
}

/// Milliseconds by the calendar, so that a clock goes on while the program is away.
fn now() -> i64 {
    SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .map_or(0, |time| time.as_millis() as i64)
}

/// A clock that counts down, in milliseconds.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Clock {
    Ends(i64),
    Stands(i64),
}

impl Clock {
    pub(crate) fn left(self) -> i64 {
        match self {
            Clock::Ends(at) => (at - now()).max(0),
            Clock::Stands(left) => left,
        }
    }

    pub(crate) fn runs(self) -> bool {
        matches!(self, Clock::Ends(_))
    }

    fn of(left: i64, runs: bool) -> Clock {
        if runs {
            Clock::Ends(now() + left)
        } else {
            Clock::Stands(left)
        }
    }
}

/// All that the instructor has set.
#[derive(Clone, Debug, Default, Deserialize, Serialize)]
pub(crate) struct Stage {
    /// How often it has changed.
    pub(crate) changes: u64,
    /// The design's folder.
    pub(crate) design: String,
    pub(crate) step: Step,
    /// Do groups answer as one?
    pub(crate) groups: bool,
    /// Does the wall show names, in place of letters?
    pub(crate) names: bool,
    /// Does it have the sheets that came after an answer was shown?
    pub(crate) late: bool,
    pub(crate) clock: Option<Clock>,
    /// The answers that were shown, by design.
    pub(crate) shown: BTreeMap<String, Truths>,
}

/// What the instructor asks for.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Order {
    Design(String),
    Go(Step),
    /// Show what the run gives for this question.
    Reveal(String),
    /// Take that back.
    Hide(String),
    Groups(bool),
    Late(bool),
    Names(bool),
    /// Let the clock run, or stand.
    Runs(bool),
    /// A minute more on it.
    More,
    /// Resets the timer to the current step's full time.
    Restart,
}

impl Stage {
    /// Changes the step. The timer restarts only if that starts a different activity.
    fn go_to(&mut self, step: Step, entry: &Entry) {
        let continues =
            step == self.step || matches!((&step, &self.step), (Step::Intervals { .. }, Step::Intervals { .. }));
        self.step = step;
        if !continues {
            self.restart_clock(entry);
        }
    }

    fn restart_clock(&mut self, entry: &Entry) {
        self.clock = self
            .step
            .minutes(entry)
            .map(|minutes| Clock::of(60_000 * i64::from(minutes), true));
    }

    /// What an order makes of it. `entry` is the design that the order is about, and `truths` what its run gives.
    pub(crate) fn after(mut self, order: Order, entry: &Entry, truths: &Truths) -> Result<Stage, String> {
        let asks = |id: &str| match entry.manifest.questions.iter().any(|q| q.id == id) {
            true => Ok(()),
            false => Err("That question is not part of this design. Please reload the page.".to_owned()),
        };
        match order {
            Order::Design(_) => {
                (self.design, self.step, self.clock, self.late) = (entry.folder.clone(), Step::Join, None, false);
            }
            Order::Go(step) => {
                if let Step::Intervals { question } = &step {
                    asks(question)?;
                }
                self.go_to(step, entry);
            }
            Order::Reveal(question) => {
                asks(&question)?;
                let truth = *truths
                    .get(&question)
                    .ok_or("The simulator has no result for this question.")?;
                self.shown
                    .entry(entry.folder.clone())
                    .or_default()
                    .insert(question.clone(), truth);
                self.go_to(Step::Intervals { question }, entry);
            }
            Order::Hide(question) => {
                self.shown.entry(entry.folder.clone()).or_default().remove(&question);
                self.shown.retain(|_, truths| !truths.is_empty());
            }
            Order::Late(late) => self.late = late,
            Order::Groups(groups) => self.groups = groups,
            Order::Names(names) => self.names = names,
            Order::Runs(runs) => self.clock = self.clock.map(|clock| Clock::of(clock.left(), runs)),
            Order::Restart => self.restart_clock(entry),
            Order::More => {
                let (left, runs) = self.clock.map_or((0, true), |clock| (clock.left(), clock.runs()));
                self.clock = Some(Clock::of(left + 60_000, runs));
            }
        }
        Ok(self)
    }
}
