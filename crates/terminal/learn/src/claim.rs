//! `cargo learn claim`: asks for a prediction about a passing answer, commits it and shows the measured value.

mod rerun;

pub(crate) use rerun::rerun;

use crate::check::{self, Compiled, Program, Session, Suite};
use crate::{passing, scorecard};
use anyhow::{Context, Result, anyhow, bail};
use cli_support::term::{Tone, say};
use cli_support::{Outcome, clock};
use design_schema::comparisons::Compared;
use design_schema::scorecard::{CLAIM_TEST, Claim};
use feedback::claim::{in_unit, outcome, parse_interval};
use judge::report::Measurement;
use judge::worksheet::Side;
use std::path::Path;
use workbook::claims::{Claims, Committed};
use workbook::migrate;
use workbook::progress::StepRecord;
use workbook::runner;
use workbook::steps::{StepId, Target};
use workbook::verdict::{self, Finding};

/// Arguments of `cargo learn claim`.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// A design, or its choose or operate step (default: the first solved step with no claim)
    #[arg(value_name = "NN[/step]")]
    pub(crate) target: Option<String>,
    /// The low end of your 90% interval; without an interval, the question is shown
    #[arg(requires = "high", allow_negative_numbers = true)]
    low: Option<String>,
    /// The high end of your 90% interval
    #[arg(allow_negative_numbers = true)]
    high: Option<String>,
    /// Measure your current code in a committed claim's scenario; the claim and its points don't change
    #[arg(long, conflicts_with = "low")]
    rerun: bool,
}

/// How far a step's claim has got.
#[derive(Debug, PartialEq)]
pub(crate) enum Status {
    /// The step has not been solved yet.
    Locked,
    /// The step is solved, and its claim can be committed.
    Due,
    /// Committed at this time.
    Committed(String),
}

/// The status of a step's claim, or `None` if it has no claim.
pub(crate) fn status(session: &Session, at: StepId, record: &StepRecord) -> Result<Option<Status>> {
    if session.catalogue.step(at).claim.is_none() {
        return Ok(None);
    }
    if let Some(claim) = committed(session, at)? {
        return Ok(Some(Status::Committed(claim.when)));
    }
    let Some(solved) = record.solved.as_ref().or(record.before_reset.as_ref()) else {
        return Ok(Some(Status::Locked));
    };
    let entry = session.catalogue.entry(at);
    let answer = session.workspace.exercise(&entry.folder).join(entry.file(at.step));
    let source = workbook::read_text(&answer).unwrap_or_default();
    Ok(Some(if migrate::pass_includes_claim(record, &source) {
        Status::Committed(solved.clone())
    } else {
        Status::Due
    }))
}

/// The step's entry in `claims.toml`.
pub(crate) fn committed(session: &Session, at: StepId) -> Result<Option<Committed>> {
    let claims = Claims::read(&session.workspace.exercise(&session.catalogue.entry(at).folder))?;
    Ok(claims.get(session.catalogue.kind(at)).cloned())
}

/// Whether the step is solved and its claim is still to be committed.
pub(crate) fn is_due(session: &Session, at: StepId) -> Result<bool> {
    let record = session.store.read()?.step(&session.catalogue.key(at));
    Ok(status(session, at, &record)? == Some(Status::Due))
}

/// The line that follows a pass while the step's claim is due.
pub(crate) fn invitation(session: &Session, at: StepId) -> Result<String> {
    if !is_due(session, at)? {
        return Ok(String::new());
    }
    let command = format!("cargo learn claim {}", session.catalogue.short(at));
    Ok(session
        .term
        .labelled_command("  Predict your result in one new scenario: ", &command))
}

/// `cargo learn claim`.
pub(crate) fn claim(session: &Session, target: Option<Target>, args: &Args) -> Result<Outcome> {
    if args.rerun {
        return rerun::command(session, target);
    }
    let Some(at) = choose_step(session, target)? else {
        let text = "No claim is due. A claim follows each choose or operate step that you solve.";
        say(&session.term.hang("", 0, text));
        return Ok(Outcome::Done);
    };
    let short = session.catalogue.short(at);
    let claim = declared(session, at)?;
    let first = committed(session, at)?;
    if first.is_none() && session.store.read()?.step(&session.catalogue.key(at)).solved.is_none() {
        say(&not_passing(session, at));
        return Ok(Outcome::Failed);
    }
    let rivals = scorecard::rivals(session, at)?;
    let stage = Stage::new(session, at, claim, &rivals)?;
    match (first, args.low.as_deref().zip(args.high.as_deref())) {
        (Some(first), typed) => {
            if typed.is_some() {
                let text = "this claim is already committed, and only the first commit counts";
                say(&session.term.hang(&format!("· {short}  "), 2, text));
            }
            say(&(stage.result(&first) + &stage.rerun_invitation(None)));
        }
        (None, None) => say(&(stage.question() + &stage.instructions())),
        (None, Some(_)) if !matches!(target, Some(Target::Step(_))) => {
            bail!("a commit is final, so name the step in full, as in: cargo learn claim {short} LOW HIGH")
        }
        (None, Some((low, high))) => match stage.commit(low, high, &|| false)? {
            Some(result) => say(&(result + &stage.rerun_invitation(None))),
            None => return Ok(Outcome::Failed),
        },
    }
    Ok(Outcome::Done)
}

/// The question and terms of a claim that is due.
pub(crate) fn question(session: &Session, at: StepId) -> Result<String> {
    with_stage(session, at, |stage| Ok(stage.question() + &stage.terms()))
}

/// Commits a claim that is due, and returns the result as text. If it cannot, it prints why and returns `None`.
///
/// Once `stop` returns true, it commits nothing and returns `None`. The result invites a rerun with `rerun_key`.
pub(crate) fn commit(
    session: &Session,
    at: StepId,
    low: &str,
    high: &str,
    rerun_key: &str,
    stop: &dyn Fn() -> bool,
) -> Result<Option<String>> {
    with_stage(session, at, |stage| {
        let result = stage.commit(low, high, stop)?;
        Ok(result.map(|result| result + &stage.rerun_invitation(Some(rerun_key))))
    })
}

fn with_stage<T>(session: &Session, at: StepId, action: impl FnOnce(&Stage) -> Result<T>) -> Result<T> {
    let claim = declared(session, at)?;
    action(&Stage::new(session, at, claim, &scorecard::rivals(session, at)?)?)
}

fn declared(session: &Session, at: StepId) -> Result<&Claim> {
    let (claim, short) = (session.catalogue.step(at).claim.as_ref(), session.catalogue.short(at));
    claim.with_context(|| format!("{short} has no claim; only choose and operate steps have one"))
}

/// The named step, or else the first one whose claim is due.
fn choose_step(session: &Session, target: Option<Target>) -> Result<Option<StepId>> {
    let steps: Vec<StepId> = match target {
        Some(Target::Step(at)) => return Ok(Some(at)),
        Some(Target::Design(design)) => session.catalogue.of_design(design).collect(),
        None => session.catalogue.all().collect(),
    };
    let progress = session.store.read()?;
    for at in steps {
        if status(session, at, &progress.step(&session.catalogue.key(at)))? == Some(Status::Due) {
            return Ok(Some(at));
        }
    }
    Ok(None)
}

fn not_passing(session: &Session, at: StepId) -> String {
    let short = session.catalogue.short(at);
    let text = format!("a claim is about a passing answer; first run `cargo learn check {short}`");
    session.term.hang(&format!("○ {short}  "), 2, &text)
}

/// One step's claim, with the results of the answers that it is compared with.
struct Stage<'a> {
    session: &'a Session,
    at: StepId,
    claim: &'a Claim,
    rivals: &'a [Compared],
    /// The rival whose result is part of the question.
    given: &'a Compared,
}

impl<'a> Stage<'a> {
    fn new(session: &'a Session, at: StepId, claim: &'a Claim, rivals: &'a [Compared]) -> Result<Self> {
        let short = session.catalogue.short(at);
        let given = rivals
            .iter()
            .find(|rival| rival.name == claim.against)
            .with_context(|| format!("the comparisons for {short} do not include {:?}", claim.against))?;
        Ok(Stage { session, at, claim, rivals, given })
    }

    fn question(&self) -> String {
        let term = &self.session.term;
        let title = format!("{}  claim", self.session.catalogue.short(self.at));
        let Compared { name, claim, .. } = self.given;
        let scorecard = self.session.catalogue.step(self.at).scorecard.as_ref();
        let about = scorecard.and_then(|scorecard| scorecard.about(name));
        let about = about.map_or_else(String::new, |about| format!(" ({about})"));
        let comparison = format!("For comparison, an answer called “{name}” gets {}.{about}", claim.text);
        let text = format!("{} {comparison}", self.claim.question);
        format!("{}\n\n{}\n", term.tone(Tone::Strong, &title), term.hang("", 2, &text))
    }

    fn terms(&self) -> String {
        let text = format!(
            "Commit a 90% interval{}. It earns {} points, right or wrong, and can't be changed. {}",
            in_unit(&self.given.claim.unit),
            Claim::MINUTES,
            self.claim.scale.width_rule()
        );
        self.session.term.hang("", 2, &text)
    }

    fn instructions(&self) -> String {
        let command = format!("cargo learn claim {} LOW HIGH", self.session.catalogue.short(self.at));
        self.terms() + &self.session.term.command("", 4, &command)
    }

    fn commit(&self, low: &str, high: &str, stop: &dyn Fn() -> bool) -> Result<Option<String>> {
        let (session, at) = (self.session, self.at);
        let unit = &self.given.claim.unit;
        let interval =
            parse_interval(low, high, unit, self.claim.scale).map_err(|why| anyhow!("nothing was committed: {why}"))?;
        let Some(program) = self.compile(stop)? else {
            return Ok(None);
        };
        let passed = Suite::read(session, at)?.passes(program.path(), stop)?;
        if stop() {
            return Ok(None);
        }
        if !passed {
            say(&not_passing(session, at));
            return Ok(None);
        }
        // The result invites an edit, and `check` may never have seen this text.
        if let Some(text) = &program.answer {
            passing::set_text(session, at, text);
        }
        let unmeasured = "Nothing was committed, because your answer could not be measured in the claim's scenario.";
        let Some(measured) = self
            .measure(program.path(), unmeasured, stop)
            .context("nothing was committed")?
        else {
            return Ok(None);
        };
        let claim = Committed {
            interval: [interval.low, interval.high],
            when: clock::now(),
            value: measured.value,
            text: measured.text,
            unit: measured.unit,
        };
        let exercise = session.workspace.exercise(&session.catalogue.entry(at).folder);
        let first = Claims::commit(&exercise, &session.workspace.records, session.catalogue.kind(at), claim)?;
        Ok(Some(self.result(&first)))
    }

    /// Returns `None` if stopped, or after printing the compile errors.
    fn compile(&self, stop: &dyn Fn() -> bool) -> Result<Option<Program>> {
        let notice = format!(
            "· {}  compiling and measuring …\n",
            self.session.catalogue.short(self.at)
        );
        say(&self.session.term.tone(Tone::Faint, &notice));
        Ok(match check::compile(self.session, self.at, stop)? {
            Compiled::Built(program) => Some(program),
            Compiled::Failed(_) | Compiled::Stopped => None,
        })
    }

    /// Runs the claim's scenario. Returns `None` if stopped, or after printing a failure and then `unmeasured`.
    fn measure(&self, program: &Path, unmeasured: &str, stop: &dyn Fn() -> bool) -> Result<Option<Measurement>> {
        let (session, at) = (self.session, self.at);
        let (entry, short) = (session.catalogue.entry(at), session.catalogue.short(at));
        let folder = session.workspace.exercise(&entry.folder);
        let arguments = [CLAIM_TEST, "--exact", "--ignored"];
        let ran = runner::run(program, &folder, &arguments, &[], runner::TIMEOUT, stop)?;
        if stop() {
            return Ok(None);
        }
        let finding = verdict::find_among(&ran, &entry.folder, &entry.test(at.step), &[CLAIM_TEST.into()]);
        if let Finding::Fails(failure) = finding {
            say(&verdict::render(&session.term, &short, &failure));
            say(&format!("\n{}", session.term.hang("", 2, unmeasured)));
            return Ok(None);
        }
        let measurement = ran.verdicts.into_iter().find_map(|report| report.measurement);
        let missing = || format!("{CLAIM_TEST} reported no value; restore the step's test file");
        measurement.with_context(missing).map(Some)
    }

    /// Follows a committed result. Without a `key`, it gives the command.
    fn rerun_invitation(&self, key: Option<&str>) -> String {
        let (term, short) = (&self.session.term, self.session.catalogue.short(self.at));
        let text = "To try for a different result, edit your answer and";
        if let Some(key) = key {
            return term.hang("", 2, &format!("{text} press {key}."));
        }
        let mut out = term.hang("", 2, &format!("{text} rerun this scenario:"))
            + &term.command("", 4, &format!("cargo learn claim {short} --rerun"));
        // The claim may have been committed in the page, or by an earlier release.
        if passing::text(self.session, self.at).is_none() {
            out += &term.hang(
                "",
                2,
                "Before you edit, check the step, which keeps a copy of a passing answer:",
            );
            out += &term.command("", 4, &format!("cargo learn check {short}"));
        }
        out
    }

    fn result(&self, claim: &Committed) -> String {
        let term = &self.session.term;
        let (side, detail) = outcome(claim.interval(), claim.value, &claim.text);
        let side = match side {
            Side::Inside => "inside",
            Side::Below => "below",
            Side::Above => "above",
        };
        let [low, high] = claim.interval;
        let gap = if ["", "%", "×"].contains(&claim.unit.as_str()) {
            ""
        } else {
            " "
        };
        let detail = detail.map_or_else(String::new, |value| format!(" ({value}{gap}{})", claim.unit));
        let outcome = format!(
            "Your answer gets {}{detail}, which is {side} your interval of {low} to {high}{gap}{}.",
            claim.text, claim.unit
        );
        let mut out = self.question() + &term.tone(Tone::Strong, &term.hang("", 2, &outcome)) + "\n";
        let width = self.rivals.iter().map(|r| r.name.chars().count()).max().unwrap_or(0);
        for rival in self.rivals {
            out += &term.annotated(&format!("{:<width$}", rival.name), &rival.claim.text);
        }
        let counts = "The claim is committed, and counts towards `cargo learn calibration`.";
        format!(
            "{out}\n{}\n{}",
            term.hang("", 2, &self.claim.explanation),
            term.hang("", 2, counts)
        )
    }
}
