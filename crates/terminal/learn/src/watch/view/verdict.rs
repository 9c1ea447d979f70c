//! Formats the result of the latest check.

use super::{Activity, Verdict, View, or_error, paragraphs};
use crate::check::{self, Run, Session};
use crate::reading::PageKind;
use crate::watch::command::Command;
use crate::watch::shortcuts;
use crate::{customers, lab, passing, price, reveal, show};
use anyhow::Result;
use cli_support::term::Tone;
use design_schema::manifest::StepKind;
use judge::Kind;
use workbook::verdict::{self, Failure, PassCount};

/// A build that takes longer gets an explanation.
const SLOW_BUILD_SECONDS: u64 = 5;

impl View {
    /// The verdict to leave in the terminal on exit, so that its commands can be copied.
    pub(in crate::watch) fn parting_text(&self, session: &Session) -> String {
        let verdict = match self.failure() {
            Some(failure) if failure.verdict.kind != Kind::Todo => {
                self.failure_headline(session, failure, PassCount::Omitted) + &self.diagnosis(session, failure)
            }
            _ => paragraphs(&[self.verdict_headline(session), self.printed(session)]),
        };
        paragraphs(&[verdict, self.restore_advice(session)]) + "\n"
    }

    fn restore_advice(&self, session: &Session) -> String {
        match &self.verdict {
            Verdict::DoesNotCompile(places) => check::restore_advice_for_errors(session, self.at, places),
            _ if self.failure().is_some() => passing::restore_advice(session, self.at),
            _ => String::new(),
        }
    }

    pub(super) fn verdict_headline(&self, session: &Session) -> String {
        let at = self.at;
        match &self.verdict {
            Verdict::Unchecked => self.state(session, "○", "not checked yet: save the file, or press Enter"),
            Verdict::Draft(draft) => draft.headline(session),
            Verdict::DoesNotCompile(places) => check::does_not_compile(session, at, places),
            Verdict::Error(_) => self.state(session, "○", "cannot be checked"),
            Verdict::Judged(run) => match &run.result.failure {
                None => check::passed_line(session, &run.result),
                Some(failure) if failure.verdict.kind == Kind::Todo => show::not_written_headline(session, at, failure),
                Some(failure) if failure.verdict.is_starter => show::not_started(session, at),
                Some(failure) if failure.verdict.kind == Kind::Unexplained => {
                    let mark = session.term.tone(Tone::Bad, "✗");
                    let text = if self.is_newly_committed {
                        "committed; reload the worksheet, and explain each miss"
                    } else {
                        "committed; now explain each miss"
                    };
                    self.state(session, &mark, text)
                }
                Some(failure) => self.failure_headline(session, failure, PassCount::Pending),
            },
        }
    }

    /// `until_known` applies while the run is incomplete.
    fn failure_headline(&self, session: &Session, failure: &Failure, until_known: PassCount) -> String {
        let count = if self.is_incomplete() {
            until_known
        } else {
            PassCount::Known
        };
        verdict::headline(&session.term, &session.catalogue.short(self.at), failure, count)
    }

    pub(super) fn state(&self, session: &Session, mark: &str, text: &str) -> String {
        let short = session.term.tone(Tone::Strong, &session.catalogue.short(self.at));
        session.term.hang(&format!("{mark} {short}  "), 2, text)
    }

    /// The verdict, with the messages that came with it.
    pub(super) fn verdict_pane(&self, session: &Session) -> String {
        let mut parts = [self.notes.clone(), or_error(session, self.verdict_body(session))];
        // A miss needs the whole window for its options.
        if self
            .failure()
            .is_some_and(|failure| failure.verdict.kind == Kind::Unexplained)
        {
            parts.reverse();
        }
        // A diagnosis or the compiler's errors can fill the window, so the advice comes before them.
        let (note, advice) = (self.slow_build_note(session), self.restore_advice(session));
        paragraphs(&[&note, &advice, &paragraphs(&parts), &self.output])
    }

    fn printed(&self, session: &Session) -> String {
        self.excerpt
            .as_ref()
            .map(|excerpt| excerpt.text(&session.term))
            .unwrap_or_default()
    }

    fn slow_build_note(&self, session: &Session) -> String {
        match self.activity {
            Some((Activity::Compiling, since)) if since.elapsed().as_secs() >= SLOW_BUILD_SECONDS => {
                let text = "The first build is the slowest. Another cargo process, such as your editor's, may also be holding the build lock.";
                session.term.tone(Tone::Faint, &session.term.hang("", 2, text))
            }
            _ => String::new(),
        }
    }

    /// The task stays on the screen until there is an attempt to discuss.
    fn verdict_body(&self, session: &Session) -> Result<String> {
        let (term, at) = (&session.term, self.at);
        let task = || show::assignment(session, at);
        let run = match &self.verdict {
            Verdict::Unchecked => return task(),
            Verdict::Draft(draft) if draft.is_complete() => {
                let text =
                    "Press c to commit these predictions. Until then you can change them, but a commit is final.";
                return Ok(paragraphs(&[&term.hang("", 2, text), &draft.details(session)]));
            }
            Verdict::Draft(draft) => {
                let shortcuts = shortcuts::text(session, at, Some(Command::Next.key()));
                return Ok(paragraphs(&[shortcuts, task()?, draft.details(session)]));
            }
            Verdict::DoesNotCompile(_) => return Ok(String::new()),
            Verdict::Error(error) => return Ok(term.message(error)),
            Verdict::Judged(run) => run,
        };
        let unsaved = run.recorded.as_ref().err();
        let unsaved = unsaved.map(|error| term.message(&format!("error: your progress could not be saved: {error:#}")));
        let text = match &run.result.failure {
            None => paragraphs(&[self.pass(session, run)?, self.printed(session)]),
            Some(failure) if failure.verdict.kind == Kind::Todo => paragraphs(&[
                &show::still_to_do(session, at, failure)?,
                &self.printed(session),
                &task()?,
            ]),
            Some(failure) if failure.verdict.is_starter => paragraphs(&[
                &task()?,
                &self.failure_headline(session, failure, PassCount::Pending),
                &self.diagnosis(session, failure),
            ]),
            Some(failure) => self.diagnosis(session, failure),
        };
        Ok(paragraphs(&[&unsaved.unwrap_or_default(), &text]))
    }

    /// The answer's own output comes second, so that a short window still shows what was observed.
    fn diagnosis(&self, session: &Session, failure: &Failure) -> String {
        let term = &session.term;
        let mut out = match failure.verdict.kind {
            Kind::Unexplained => verdict::miss(term, failure),
            _ => verdict::diagnosis(term, failure),
        };
        out += &verdict::replay(term, failure);
        out += &lab::replay_condition(session, session.catalogue.entry(self.at), failure);
        if self.excerpt.is_some() {
            out += &format!("\n{}", self.printed(session));
        }
        if !self.has_scorecard(session) {
            out += &verdict::objectives(term, failure);
        }
        if let Some(example) = &failure.verdict.example {
            out += &verdict::example(term, example);
        }
        out
    }

    fn pass(&self, session: &Session, run: &Run) -> Result<String> {
        let (term, at) = (&session.term, self.at);
        let observed: String = run.result.observed.iter().map(|line| term.hang("", 2, line)).collect();
        let next = self.next(session)?;
        let see_also = price::see_also_step(session, at);
        let keys = [(Command::Next, next), (Command::Previous, session.previous(at))];
        let key = keys
            .iter()
            .find(|(_, step)| *step == see_also)
            .map(|(command, _)| command.key());
        let mut parts = vec![price::text(session, &run.result, key)];
        if let Some(summary) = &self.customers {
            parts.push(customers::text(session, at, summary, Some(Command::Reveal.key())));
        }
        // A long note would push the customers out of a small window.
        parts.push(observed);
        if session.catalogue.kind(at) == StepKind::Predict {
            if !self.revealed.is_empty() {
                parts.push(reveal::table(term, &self.revealed));
            }
            parts.push(reveal::debrief(session, session.catalogue.entry(at)));
            parts.push(show::just_solved(session, at));
        }
        let is_design_solved = self.is_design_solved(session);
        if is_design_solved {
            parts.push(format!("Design {} is solved.", session.catalogue.entry(at).number()));
        }
        let next_step = next.map(|next| format!("go to the next step, {}", session.catalogue.short(next)));
        let read_debrief = format!("read the {}", session.catalogue.entry(at).debrief_name);
        let choices = [
            (
                Command::Scorecard,
                self.has_scorecard(session),
                "compare your results with other answers",
            ),
            (
                Command::Commit,
                self.offers_claim(session),
                "make a claim: predict how your answer does in one new scenario",
            ),
            (
                Command::Commit,
                self.offers_rerun(session),
                "rerun your claim's scenario with this code",
            ),
            (
                Command::Solution,
                self.offers_solution(),
                "view our solution and its reasoning",
            ),
            (
                Command::Read(PageKind::Discuss),
                is_design_solved,
                "take a side in the debate, and try the discussion prompts",
            ),
            (
                Command::Read(PageKind::Debrief),
                self.suggests_debrief(session),
                &read_debrief,
            ),
            (Command::Next, next.is_some(), next_step.as_deref().unwrap_or_default()),
        ];
        let offered = choices.iter().filter(|(_, is_offered, _)| *is_offered);
        let line = |(command, _, what): &(Command, bool, &str)| {
            term.hang(&format!("  {}", term.tone(Tone::Strong, command.key())), 5, what)
        };
        parts.push(offered.map(line).collect());
        if next.is_none() {
            parts.push(show::all_solved(session));
        }
        Ok(paragraphs(&parts))
    }
}
