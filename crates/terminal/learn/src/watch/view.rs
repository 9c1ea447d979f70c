//! What the screen shows. It is kept as data, so that it can be formatted again for a new width.

mod footer;
mod verdict;

use super::command::{self, Mode};
use super::layout::{Page, Place};
use super::reader::Reader;
use crate::check::{Draft, Excerpt, Run, Session, StepResult};
use crate::hint::Hints;
use crate::reading::{PageKind, Reading};
use crate::{claim, customers, list, reveal, show};
use anyhow::Result;
use cli_support::term::Tone;
use design_schema::manifest::StepKind;
use judge::customers::Summary;
use std::collections::HashMap;
use std::mem::{self, Discriminant};
use std::time::Instant;
use workbook::steps::StepId;
use workbook::verdict::{Failure, objectives};

/// The width of the help's column of keys.
const HELP_INDENT: usize = 12;

/// The result of the latest check.
pub(super) enum Verdict {
    Unchecked,
    /// The worksheet is not committed.
    Draft(Box<Draft>),
    /// The location of the first error in each file.
    DoesNotCompile(Vec<String>),
    Error(String),
    Judged(Box<Run>),
}

/// What the body shows.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Pane {
    Verdict,
    Task,
    Hints(Hints),
    /// The hints, with this warning about the last one and a request to confirm it.
    BeforeLastHint(Hints, String),
    Scorecard,
    /// Which customer we would serve.
    OurView,
    List,
    /// The keys, and the pane to go back to.
    Help(Box<Pane>),
    /// The verdict, with a request to confirm the commit and the reply so far.
    Confirm(String),
    /// A claim's question, and what has been typed so far.
    Claim(String),
    /// The page with this index in [`View::readers`].
    Reader(usize),
    Solution(String),
    /// A command's output.
    Output(String),
}

impl Pane {
    pub(super) fn mode(&self) -> Mode {
        match self {
            Pane::Verdict | Pane::Confirm(_) | Pane::Claim(_) => Mode::Verdict,
            Pane::Reader(_) | Pane::Solution(_) => Mode::Reading,
            Pane::Help(behind) if behind.mode() == Mode::Reading => Mode::Reading,
            Pane::Task
            | Pane::Hints(_)
            | Pane::BeforeLastHint(..)
            | Pane::Scorecard
            | Pane::OurView
            | Pane::List
            | Pane::Help(_)
            | Pane::Output(_) => Mode::Aside,
        }
    }
}

/// Work in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Activity {
    Compiling,
    Checking,
    RunningOtherTests,
    Diagnosing,
    FindingOutput,
    FindingExample,
    Simulating,
    CheckingDesign,
    MeasuringClaim,
    MeasuringCustomers,
}

/// The state of `/`.
#[derive(Default)]
pub(super) struct Search {
    /// The line that is being typed.
    pub(super) typed: Option<String>,
    /// The last search.
    pub(super) query: String,
    /// The index of its match in the open pane. Matches are highlighted only while there is one.
    pub(super) current: Option<usize>,
}

/// Everything on the screen.
pub(super) struct View {
    pub(super) at: StepId,
    pub(super) verdict: Verdict,
    /// The verdict's gist, before later runs added its cause.
    last_gist: Option<(String, String)>,
    /// What the answer printed.
    pub(super) excerpt: Option<Excerpt>,
    /// How a passing answer serves the step's customers, once their tests have run.
    pub(super) customers: Option<Summary>,
    /// The worksheet's results, once every miss is explained.
    pub(super) revealed: Vec<reveal::Row>,
    /// Messages that go with the verdict, such as the notice of a commit.
    pub(super) notes: String,
    /// Whether the latest check committed the worksheet, and so changed the file.
    pub(super) is_newly_committed: bool,
    /// What cargo and the compiler printed.
    pub(super) output: String,
    pub(super) pane: Pane,
    pub(super) search: Search,
    /// Every debrief and discussion that has been opened.
    pub(super) readers: Vec<Reader>,
    /// How far each other kind of pane is scrolled.
    places: HashMap<Discriminant<Pane>, Place>,
    /// What is running, and since when.
    pub(super) activity: Option<(Activity, Instant)>,
    /// A response to the last key.
    pub(super) notice: String,
    pub(super) has_solution: bool,
    /// As of the latest check.
    is_debrief_unlocked: bool,
}

impl View {
    pub(super) fn new(session: &Session, at: StepId) -> View {
        View {
            at,
            verdict: Verdict::Unchecked,
            last_gist: None,
            excerpt: None,
            customers: None,
            revealed: Vec::new(),
            notes: String::new(),
            is_newly_committed: false,
            output: String::new(),
            pane: Pane::Verdict,
            search: Search::default(),
            readers: Vec::new(),
            places: HashMap::new(),
            activity: None,
            notice: String::new(),
            has_solution: crate::solution::is_available(session, at),
            is_debrief_unlocked: is_debrief_unlocked(session, at),
        }
    }

    /// Starts again on another step. The readers keep their places, and an open one stays open.
    pub(super) fn move_to(&mut self, session: &Session, at: StepId) {
        let before = mem::replace(self, View::new(session, at));
        (self.readers, self.search) = (before.readers, before.search);
        match before.pane {
            Pane::Reader(_) => self.pane = before.pane,
            _ => self.search.current = None,
        }
    }

    /// Replaces the verdict. It is shown from the top, unless it says the same as before, as after most autosaves.
    pub(super) fn set_verdict(&mut self, session: &Session, verdict: Verdict, output: String) {
        (self.verdict, self.output, self.excerpt, self.customers) = (verdict, output, None, None);
        self.is_debrief_unlocked = is_debrief_unlocked(session, self.at);
        let gist = Some(self.gist(session));
        if gist != self.last_gist {
            self.last_gist = gist;
            *self.place_of(&Pane::Verdict) = Place::Top;
        }
        if !self.passes() {
            self.revealed.clear();
        }
        self.close_empty_scorecard(session);
    }

    /// Adds the results of the tests that were still running when the verdict was set.
    pub(super) fn complete_run(&mut self, session: &Session, all: StepResult) {
        if let Verdict::Judged(run) = &mut self.verdict {
            run.complete(all);
        }
        self.close_empty_scorecard(session);
    }

    fn close_empty_scorecard(&mut self, session: &Session) {
        if self.pane == Pane::Scorecard && !self.has_scorecard(session) {
            self.pane = Pane::Verdict;
        }
    }

    /// What tells one verdict from another.
    fn gist(&self, session: &Session) -> (String, String) {
        match (&self.verdict, self.failure()) {
            (_, Some(failure)) => (failure.verdict.test.clone(), failure.verdict.observed.clone()),
            (Verdict::Judged(_), None) => Default::default(),
            _ => (self.verdict_headline(session), self.output.clone()),
        }
    }

    /// How far a pane is scrolled, whether or not it is open.
    pub(super) fn place_of(&mut self, pane: &Pane) -> &mut Place {
        match pane {
            Pane::Reader(index) => &mut self.readers[*index].place,
            _ => self.places.entry(mem::discriminant(pane)).or_default(),
        }
    }

    /// How far the open pane is scrolled.
    pub(super) fn place(&mut self) -> &mut Place {
        self.place_of(&self.pane.clone())
    }

    pub(super) fn open_reader(&self) -> Option<&Reader> {
        match self.pane {
            Pane::Reader(index) => self.readers.get(index),
            _ => None,
        }
    }

    pub(super) fn run(&self) -> Option<&Run> {
        match &self.verdict {
            Verdict::Judged(run) => Some(run),
            _ => None,
        }
    }

    pub(super) fn failure(&self) -> Option<&Failure> {
        self.run()?.result.failure.as_deref()
    }

    pub(super) fn passes(&self) -> bool {
        self.run().is_some() && self.failure().is_none()
    }

    /// The worksheet, if it only needs committing.
    pub(super) fn complete_draft(&self) -> Option<&Draft> {
        match &self.verdict {
            Verdict::Draft(draft) if draft.is_complete() => Some(draft),
            _ => None,
        }
    }

    /// Whether a failure is shown without the results of the later tests.
    fn is_incomplete(&self) -> bool {
        self.run().is_some_and(|run| !run.is_complete)
    }

    /// A scorecard that is still to come counts, so that the verdict's layout doesn't change when it arrives.
    pub(super) fn has_scorecard(&self, session: &Session) -> bool {
        let has_rows = |run: &Run| !run.is_complete || !feedback::scorecard::rows(&run.result.reports).is_empty();
        session.catalogue.step(self.at).scorecard.is_some() && self.run().is_some_and(has_rows)
    }

    pub(super) fn offers_claim(&self, session: &Session) -> bool {
        self.passes() && claim::is_due(session, self.at).unwrap_or(false)
    }

    /// Code that fails the step can be measured too.
    pub(super) fn offers_rerun(&self, session: &Session) -> bool {
        self.run().is_some() && matches!(claim::committed(session, self.at), Ok(Some(_)))
    }

    /// Whether the learner has been asked which customer they would serve.
    fn suggests_our_view(&self) -> bool {
        self.customers.as_ref().is_some_and(|summary| summary.asked.is_none())
    }

    pub(super) fn offers_solution(&self) -> bool {
        // A solution asks for confirmation unless the pass was recorded.
        self.has_solution && self.passes() && self.run().is_some_and(|run| run.recorded.is_ok())
    }

    /// Whether to recommend the debrief. It can be read on any step, but gives away the unsolved ones.
    fn suggests_debrief(&self, session: &Session) -> bool {
        let has_predicted = self.passes() && session.catalogue.kind(self.at) == StepKind::Predict;
        self.is_debrief_unlocked && (has_predicted || self.is_design_solved(session))
    }

    fn is_design_solved(&self, session: &Session) -> bool {
        matches!(session.current(Some(self.at.design)), Ok(None))
    }

    /// The step that `n` leads to. After a pass, that is first any step that this design still needs.
    pub(super) fn next(&self, session: &Session) -> Result<Option<StepId>> {
        let next = session.next_open(self.at)?;
        if !self.passes() || next.is_some_and(|next| next.design == self.at.design) {
            return Ok(next);
        }
        let earlier = session.current(Some(self.at.design))?;
        Ok(earlier.filter(|at| *at != self.at).or(next))
    }

    pub(super) fn page(&self, session: &Session) -> Page {
        Page {
            headline: self.headline(session),
            body: or_error(session, self.body(session)),
            status: self.status(session),
            footer: self.footer(session),
            highlight: self
                .search
                .current
                .map(|_| self.search.query.clone())
                .unwrap_or_default(),
        }
    }

    fn headline(&self, session: &Session) -> String {
        if let Some(reader) = self.open_reader() {
            let entry = &session.catalogue.entries[reader.design];
            let name = match reader.kind {
                PageKind::Debrief => entry.debrief_name,
                PageKind::Discuss => reader.kind.word(),
            };
            return session.term.tone(Tone::Strong, &format!("{} {name}", entry.number()));
        }
        match self.activity {
            Some((Activity::Compiling | Activity::Checking, _)) => self.state(session, "·", "compiling and checking …"),
            _ => self.verdict_headline(session),
        }
    }

    fn body(&self, session: &Session) -> Result<String> {
        let term = &session.term;
        Ok(match &self.pane {
            Pane::Verdict | Pane::Confirm(_) => self.verdict_pane(session),
            Pane::Task => show::assignment(session, self.at)?,
            Pane::Hints(hints) => hints.text(session, self.failure()),
            Pane::BeforeLastHint(hints, _) => hints.text_without_warning(session, self.failure()),
            Pane::Scorecard if self.is_incomplete() => {
                let text = match self.activity {
                    Some(_) => "The scorecard will appear when the other tests finish.",
                    None => "The other tests were cancelled, so there is no scorecard. Press Enter to check again.",
                };
                term.hang("", 2, text)
            }
            Pane::Scorecard => paragraphs(&[
                &self.run().map(|run| run.scorecard(session)).unwrap_or_default(),
                &self
                    .failure()
                    .map(|failure| objectives(term, failure))
                    .unwrap_or_default(),
            ]),
            Pane::OurView => customers::view(session, self.at),
            Pane::List => list::overview(session, Some(self.at))?,
            Pane::Help(_) => command::help()
                .map(|(key, what)| term.hang(&format!("  {key}"), HELP_INDENT, what))
                .collect(),
            Pane::Claim(_) => claim::question(session, self.at)?,
            Pane::Reader(index) => self.readers[*index].text(term),
            Pane::Solution(text) | Pane::Output(text) => text.clone(),
        })
    }
}

/// A page that cannot be loaded is not offered. Its key reports the error.
fn is_debrief_unlocked(session: &Session, at: StepId) -> bool {
    Reading::open(session, at.design, PageKind::Debrief).is_ok_and(|reading| reading.gate.is_open())
}

fn or_error(session: &Session, text: Result<String>) -> String {
    text.unwrap_or_else(|error| session.term.message(&format!("error: {error:#}")))
}

/// Joins the parts that have any text, with one blank line between them.
fn paragraphs(parts: &[impl AsRef<str>]) -> String {
    let trimmed = parts.iter().map(|part| {
        let part = part.as_ref().trim_matches('\n');
        // A style can end after its text's last newline.
        part.strip_suffix("\n\x1b[0m")
            .map_or_else(|| part.to_owned(), |text| format!("{text}\x1b[0m"))
    });
    trimmed.filter(|part| !part.is_empty()).collect::<Vec<_>>().join("\n\n")
}
