//! Formats the bottom of the screen: the progress, and the keys or a question.

use super::{Activity, Pane, Verdict, View};
use crate::check::Session;
use crate::list;
use crate::reading::PageKind;
use crate::watch::command::{Command, Mode, legend};
use crate::watch::confirmation;
use crate::watch::layout::Direction;
use cli_support::term::{Tone, display_width};

const BAR_WIDTH: usize = 20;
/// Narrower windows show the progress without a bar.
const MIN_WIDTH_FOR_BAR: usize = 80;

impl View {
    pub(super) fn status(&self, session: &Session) -> String {
        let (catalogue, term) = (&session.catalogue, &session.term);
        // A check reports a progress file that cannot be read.
        let progress = session.store.read().unwrap_or_default();
        let (solved, total) = (
            list::solved_count(catalogue, &progress, catalogue.all()),
            catalogue.all().count(),
        );
        let mut out = format!("{solved}/{total} steps");
        let is_reading = self.pane.mode() == Mode::Reading;
        if !is_reading && term.width >= MIN_WIDTH_FOR_BAR {
            let full = (BAR_WIDTH * solved).div_ceil(total);
            let bar = term.tone(Tone::Good, &"#".repeat(full)) + &"-".repeat(BAR_WIDTH - full);
            out = format!("[{bar}] {out}");
        }
        let attempts = self.failure().and(self.run()).map_or(0, |run| run.result.attempts);
        match self.activity {
            Some((activity, since)) => match since.elapsed().as_secs() {
                0 | 1 => format!("{out} · {} …", activity.words()),
                seconds => format!("{out} · {} … {seconds} s", activity.words()),
            },
            None if is_reading => format!("{out} · {}", self.hidden_verdict(session)),
            None if attempts > 1 => format!("{out} · attempt {attempts}"),
            None => out,
        }
    }

    pub(super) fn footer(&self, session: &Session) -> String {
        let strong = |text: &str| session.term.tone(Tone::Strong, text);
        if let Some(typed) = &self.search.typed {
            let help = legend(&[("Enter", "search"), ("Esc", "cancel")]);
            let above = if self.notice.is_empty() {
                help
            } else {
                strong(&self.notice)
            };
            return format!("{above}\n/{typed}_");
        }
        match &self.pane {
            Pane::BeforeLastHint(_, warning) => {
                format!(
                    "{} {}",
                    strong(warning),
                    legend(&[(confirmation::SHOW_HINT, "show it"), (Command::Back.key(), "back")])
                )
            }
            Pane::Confirm(typed) => format!("{} {typed}_", strong(confirmation::QUESTION)),
            Pane::Claim(typed) if self.notice.is_empty() => {
                format!("{} {typed}_", strong("LOW HIGH, then Enter (Esc cancels):"))
            }
            Pane::Claim(typed) => format!("{}\n{typed}_", self.notice),
            _ if self.notice.is_empty() => self.keys(session),
            _ => format!("{}\n{}", strong(&self.notice), self.keys(session)),
        }
    }

    /// As many of the keys as fit on one row, the most useful first.
    fn keys(&self, session: &Session) -> String {
        let (mut keys, quit) = match self.pane.mode() {
            Mode::Reading => (self.reading_keys(), "back"),
            _ => (self.step_keys(session), "quit"),
        };
        loop {
            let row = legend(&[&keys[..], &[(Command::Help.key(), "keys"), (Command::Quit.key(), quit)]].concat());
            if session.term.fits(display_width(&row)) || keys.pop().is_none() {
                return row;
            }
        }
    }

    fn reading_keys(&self) -> Vec<(&'static str, &'static str)> {
        let reveal = self.open_reader().map(|_| (Command::Reveal.key(), "reveal"));
        let matches = self
            .search
            .current
            .map(|_| (Command::FindAgain(Direction::Forward).key(), "next/previous"));
        let moving = [
            (Command::Search.key(), "search"),
            ("Space/b", "page"),
            ("↓/↑", "line"),
            ("g/G", "top/end"),
        ];
        matches.into_iter().chain(reveal).chain(moving).collect()
    }

    fn step_keys(&self, session: &Session) -> Vec<(&'static str, &'static str)> {
        let (passes, is_reading_hints) = (self.passes(), matches!(self.pane, Pane::Hints(_)));
        let (debrief, suggests_debrief) = (Command::Read(PageKind::Debrief), self.suggests_debrief(session));
        let debrief_name = session.catalogue.entry(self.at).debrief_name;
        let keys = [
            (Command::Back, "back", self.pane != Pane::Verdict),
            (Command::Commit, "commit", self.complete_draft().is_some()),
            (Command::Next, "next", passes),
            (Command::Hint, "next hint", is_reading_hints),
            (Command::Hint, "hint", !passes && !is_reading_hints),
            (Command::Reveal, "our view", self.suggests_our_view()),
            (Command::Scorecard, "scorecard", self.has_scorecard(session)),
            (Command::Commit, "claim", self.offers_claim(session)),
            (Command::Commit, "rerun claim", self.offers_rerun(session)),
            (Command::Solution, "solution", self.offers_solution()),
            (
                Command::Read(PageKind::Discuss),
                "discuss",
                self.is_design_solved(session),
            ),
            (debrief, debrief_name, suggests_debrief),
            (Command::Task, "task", true),
            (Command::List, "list", true),
            (Command::Next, "skip", !passes),
            (Command::Previous, "previous", session.previous(self.at).is_some()),
            (Command::CheckAll, "all steps", true),
            (Command::OpenInBrowser, "open page", true),
            (debrief, debrief_name, self.is_debrief_unlocked && !suggests_debrief),
        ];
        let offered = keys.into_iter().filter(|(.., applies)| *applies);
        offered.map(|(command, label, _)| (command.key(), label)).collect()
    }

    /// The step and its state, for a learner whose page hides the verdict.
    fn hidden_verdict(&self, session: &Session) -> String {
        let mark = match &self.verdict {
            Verdict::Judged(run) => run.result.state.mark(&session.term),
            _ => "○".to_owned(),
        };
        format!("{mark} {}", session.catalogue.short(self.at))
    }
}

impl Activity {
    fn words(self) -> &'static str {
        match self {
            Activity::Compiling => "compiling",
            Activity::Checking => "running the tests",
            Activity::RunningOtherTests => "running the other tests",
            Activity::Diagnosing => "finding the cause",
            Activity::FindingOutput => "finding what your code printed",
            Activity::FindingExample => "finding an example",
            Activity::Simulating => "getting the simulated values",
            Activity::CheckingDesign => "checking all steps",
            Activity::MeasuringClaim => "measuring your answer",
            Activity::MeasuringCustomers => "running the customers' tests",
        }
    }
}
