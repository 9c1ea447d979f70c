//! The session's state machine: the current slide, the timers, and the instructor's commands that change them.

use crate::compat::Step;
use crate::deck::{Deck, Kind, Position, Slide};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::time::{SystemTime, UNIX_EPOCH};

const MINUTE_MS: i64 = 60_000;

/// Wall-clock milliseconds, so that a timer keeps running across a restart.
fn now() -> i64 {
    SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .map_or(0, |time| time.as_millis() as i64)
}

/// A countdown in milliseconds: the deadline while running, or the time left while paused.
#[derive(Clone, Copy, Debug, Deserialize, Serialize)]
pub(crate) enum Clock {
    #[serde(rename = "ends")]
    Running(i64),
    #[serde(rename = "stands")]
    Paused(i64),
}

impl Clock {
    /// Negative once the slide has overrun.
    pub(crate) fn left(self) -> i64 {
        match self {
            Clock::Running(at) => at - now(),
            Clock::Paused(left) => left,
        }
    }

    pub(crate) fn runs(self) -> bool {
        matches!(self, Clock::Running(_))
    }

    fn of(left: i64, runs: bool) -> Clock {
        if runs {
            Clock::Running(now() + left)
        } else {
            Clock::Paused(left)
        }
    }
}

/// What the class has been shown of one question.
#[derive(Clone, Copy, Default, Deserialize, Serialize)]
pub(crate) struct Shown {
    pub(crate) intervals: bool,
    /// Kept apart, so that groups can answer after seeing the individual intervals.
    pub(crate) group_intervals: bool,
    pub(crate) result: bool,
}

impl Shown {
    /// Whether an answer that arrives now is late.
    pub(crate) fn is_closed(self, groups: bool) -> bool {
        self.result || if groups { self.group_intervals } else { self.intervals }
    }
}

/// The state that the instructor controls. Field names are part of the file format.
#[derive(Clone, Default, Deserialize, Serialize)]
pub(crate) struct Stage {
    /// A revision counter, used in view versions.
    pub(crate) changes: u64,
    pub(crate) position: Position,
    /// Whether participants answer in groups.
    pub(crate) groups: bool,
    /// Whether the projector shows names instead of letters.
    pub(crate) names: bool,
    /// Whether late answers are counted.
    pub(crate) late: bool,
    /// Whether the QR code replaces the slide.
    pub(crate) inviting: bool,
    /// The timers of the slides visited so far. Only the current slide's can be running.
    pub(crate) clocks: BTreeMap<String, Clock>,
    /// When each show left its first slide, in wall-clock milliseconds.
    pub(crate) began: BTreeMap<String, i64>,
    /// By design and question ID.
    pub(crate) shown: BTreeMap<String, BTreeMap<String, Shown>>,
}

/// An instructor's command, as posted to `/api/order`.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Command {
    /// Names its target, so that a repeated request cannot skip a slide.
    Slide(Position),
    /// Goes to a design's first slide.
    Design(String),
    /// Goes to an activity in the current design.
    Go(Step),
    /// Reveals a question's result, on its slide if it has one.
    Reveal(String),
    /// Hides a question's result and reopens it.
    Hide(String),
    Groups(bool),
    Late(bool),
    Names(bool),
    /// Shows or hides the QR code.
    Invite(bool),
    /// Resumes or pauses the timer.
    Runs(bool),
    /// Adds a minute to the timer.
    More,
    /// Resets the timer to the slide's full time.
    Restart,
    /// Returns to the first slide and resets every timer. Answers and closed questions stay as they are.
    Reset,
}

impl Stage {
    pub(crate) fn slide<'d>(&self, deck: &'d Deck) -> &'d Slide {
        &deck.slides[&self.position.slide]
    }

    pub(crate) fn clock(&self) -> Option<Clock> {
        self.clocks.get(&self.position.slide).copied()
    }

    pub(crate) fn shown(&self, design: &str, question: &str) -> Shown {
        let shown = self.shown.get(design).and_then(|questions| questions.get(question));
        shown.copied().unwrap_or_default()
    }

    pub(crate) fn shown_mut(&mut self, design: &str, question: &str) -> &mut Shown {
        self.shown
            .entry(design.into())
            .or_default()
            .entry(question.into())
            .or_default()
    }

    /// Records what the current slide gives away. Going back does not undo it.
    pub(crate) fn record_shown(&mut self, deck: &Deck) {
        let Slide { kind, design: Some(design), question: Some(question), .. } = self.slide(deck) else {
            return;
        };
        match kind {
            Kind::Intervals if self.groups => self.shown_mut(design, question).group_intervals = true,
            Kind::Intervals => self.shown_mut(design, question).intervals = true,
            Kind::Result => self.shown_mut(design, question).result = true,
            _ => {}
        }
    }

    fn set_clock(&mut self, left: i64, runs: bool) {
        self.clocks.insert(self.position.slide.clone(), Clock::of(left, runs));
    }

    /// Resumes or pauses the current slide's timer, creating it on the first visit.
    pub(crate) fn run_clock(&mut self, runs: bool, deck: &Deck) {
        match (self.clock(), self.slide(deck).minutes) {
            (Some(clock), _) => self.set_clock(clock.left(), runs),
            (None, 0) => {}
            (None, minutes) => self.set_clock(MINUTE_MS * i64::from(minutes), runs),
        }
    }

    fn go_to(&mut self, position: Position, deck: &Deck) {
        if position == self.position {
            return;
        }
        // Agendas share slides, such as the welcome, and each needs the full time for them.
        if !self.began.contains_key(&position.show) {
            self.clocks.clear();
        }
        // The first slide is up while people arrive, so the time starts after it.
        let has_begun = position != deck.start_of(&position.show);
        if has_begun {
            let skipped = deck
                .show(&position.show)
                .and_then(|show| show.minutes_until(&position.slide));
            self.began
                .entry(position.show.clone())
                .or_insert(now() - MINUTE_MS * skipped.unwrap_or(0));
        }
        self.run_clock(false, deck);
        // Some shows have no slide for joining.
        let is_new_show = position.show != self.position.show;
        self.position = position;
        self.inviting = is_new_show && !has_begun && self.slide(deck).kind != Kind::Join;
        self.run_clock(has_begun, deck);
    }

    /// Reveals or reopens one of the current design's questions.
    fn set_revealed(&mut self, id: &str, revealed: bool, deck: &Deck) -> Result<(), &'static str> {
        let design = self.slide(deck).design.as_deref().unwrap_or_default();
        deck.question(design, id)
            .ok_or("That question is not part of this design. Please reload the page.")?;
        *self.shown_mut(design, id) = Shown { result: revealed, ..Shown::default() };
        let kind = if revealed { Kind::Result } else { Kind::Predict };
        self.go_to_question(design, id, kind, deck);
        Ok(())
    }

    /// Goes to one of a question's slides, if it has any.
    fn go_to_question(&mut self, design: &str, id: &str, kind: Kind, deck: &Deck) {
        let is_target = |slide: &Slide| slide.kind == kind && slide.question.as_deref() == Some(id);
        if let Some(position) = deck.find(&self.position.show, design, is_target) {
            self.go_to(position, deck);
        }
    }

    /// Staying on an intervals slide would close the question before the new round could answer it.
    fn set_groups(&mut self, groups: bool, deck: &Deck) {
        if let Slide { kind: Kind::Intervals, design: Some(design), question: Some(id), .. } = self.slide(deck)
            && !self.shown(design, id).is_closed(groups)
        {
            self.go_to_question(design, id, Kind::Predict, deck);
        }
        self.groups = groups;
    }

    /// Returns the stage after a command.
    pub(crate) fn apply(mut self, command: Command, deck: &Deck) -> Result<Stage, &'static str> {
        const NO_SLIDE: &str = "That slide is not in this room's book. Please reload the page.";
        match command {
            Command::Slide(position) if deck.contains(&position) => self.go_to(position, deck),
            Command::Slide(_) => return Err(NO_SLIDE),
            Command::Design(design) => {
                let position = deck.find(&self.position.show, &design, |_| true);
                self.go_to(position.ok_or(NO_SLIDE)?, deck);
            }
            Command::Go(step) => {
                let position = step.find(&self.position, deck);
                self.go_to(position.ok_or(NO_SLIDE)?, deck);
            }
            Command::Reveal(question) => self.set_revealed(&question, true, deck)?,
            Command::Hide(question) => self.set_revealed(&question, false, deck)?,
            Command::Late(late) => self.late = late,
            Command::Groups(groups) => self.set_groups(groups, deck),
            Command::Invite(inviting) => self.inviting = inviting,
            Command::Names(names) => self.names = names,
            Command::Runs(runs) => self.run_clock(runs, deck),
            Command::Restart => {
                self.clocks.remove(&self.position.slide);
                self.run_clock(true, deck);
            }
            Command::Reset => {
                self.clocks.clear();
                self.began.clear();
                self.position = deck.start_of(&self.position.show);
                self.run_clock(false, deck);
            }
            Command::More => {
                let (left, runs) = self.clock().map_or((0, true), |clock| (clock.left(), clock.runs()));
                self.set_clock(left.max(0) + MINUTE_MS, runs);
            }
        }
        Ok(self)
    }
}
