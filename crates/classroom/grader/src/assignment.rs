//! Grades one submission, a step at a time, with the points of `cargo learn report`.

use crate::attachment::{self, SetAside};
use crate::cache::{Cache, Computed, Key};
use crate::candidate::{self, Candidate, Decision};
use crate::compiled::Compiler;
use crate::deadline::{Deadline, OutOfTime};
use crate::drill::AssignedDrill;
use crate::grade::{Grade, Item, Row, SelfReported, State, StepResult, Task};
use crate::roster::Student;
use crate::selection::{self, Selection};
use crate::signature::Signature;
use crate::submission::Submission;
use crate::{drill, files, interpreted, notes, scratch};
use anyhow::{Context, Result, ensure};
use command_args::grade::SelectionFlags;
use design_schema::manifest::{Manifest, StepKind};
use design_schema::scorecard::Claim;
use designs::Design;
use judge::verdict::TestId;
use judge::watchdog::Watchdog;
use judge::worksheet::{Question, ever};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::OnceLock;
use std::time::Duration;
use tempfile::TempDir;
use workbook::claims::{self, Claims};
use workbook::progress::{Progress, StepRecord};
use workbook::steps::{Catalogue, Entry, StepId};
use workbook::workspace::Workspace;

const NEEDS_COMPILER: &str = "The interpreter cannot judge it. Grade again with --compile, on a disposable machine.";
const OUT_OF_TIME: &str =
    "The submission ran out of time. Look for a slow answer, or grade again with a longer --time-limit.";

pub(crate) struct Assignment {
    pub(crate) catalogue: Catalogue,
    /// What earns points.
    pub(crate) items: Vec<Item>,
    /// Those, and the catalogue's other steps and claims, whose answers must not be mistaken for assigned ones.
    pub(crate) known_items: Vec<Item>,
    /// How to add the designs that the default assignment leaves out.
    pub(crate) opt_in_notice: Option<String>,
    /// For each student.
    pub(crate) time_limit: Duration,
    pub(crate) cache: Cache,
    drills: Vec<AssignedDrill>,
    workspace: Workspace,
    compiler: Option<Compiler>,
    ignore_attachments: bool,
    /// Each design with its built-in manifest, found once for the class because that parses the others' too.
    designs: Vec<OnceLock<Option<(&'static Design, Manifest)>>>,
}

impl Assignment {
    pub(crate) fn load(
        flags: &SelectionFlags,
        compile: bool,
        ignore_attachments: bool,
        time_limit: Duration,
    ) -> Result<Assignment> {
        let workspace = Workspace::find()?;
        let Selection { catalogue, names, opt_in_notice } = Selection::new(&workspace.root, flags)?;
        let mut known_items = Vec::new();
        for at in catalogue.all() {
            let (name, step) = (catalogue.short(at), catalogue.step(at));
            let folder = catalogue.entry(at).folder.clone();
            let file = cli_support::files::with_slashes(&catalogue.entry(at).file(at.step));
            let signature = match catalogue.kind(at) {
                StepKind::Predict => Signature::default(),
                _ => Signature::of(&workbook::read_text(&workspace.pristine(&folder).join(&file))?),
            };
            known_items.push(Item {
                task: Task::Step(at),
                folder: folder.clone(),
                file,
                name,
                points: step.minutes,
                signature,
            });
            if let Some(name) = selection::claim_name(&catalogue, at) {
                known_items.push(Item {
                    task: Task::Claim(at),
                    folder,
                    file: claims::FILE.into(),
                    name,
                    points: Claim::MINUTES,
                    signature: Signature::default(),
                });
            }
        }
        let mut items = known_items.clone();
        items.retain(|item| names.contains(&item.name));
        let drills = drill::load(&workspace.root, &selection::drills(flags)?)?;
        items.extend(drill::items(&drills));
        known_items.extend(drill::items(&drills));
        let compiler = compile.then(|| Compiler::prepare(&workspace.root)).transpose()?;
        let designs = catalogue.entries.iter().map(|_| OnceLock::new()).collect();
        Ok(Assignment {
            catalogue,
            items,
            known_items,
            opt_in_notice,
            time_limit,
            cache: Cache::default(),
            drills,
            workspace,
            compiler,
            ignore_attachments,
            designs,
        })
    }

    pub(crate) fn title(&self) -> String {
        let assigned = self.catalogue.entries.iter().filter(|entry| self.covers(&entry.folder));
        let designs: Vec<String> = assigned.map(Entry::number).collect();
        let drills: Vec<String> = self.drills.iter().map(|one| one.drill.number.clone()).collect();
        let list = |noun: &str, numbers: &[String]| match numbers {
            [only] => format!("{noun} {only}"),
            _ => format!("{noun}s {}", numbers.join(", ")),
        };
        match (designs.is_empty(), drills.is_empty()) {
            (_, true) => list("Design", &designs),
            (true, _) => list("Drill", &drills),
            _ => format!("{} and {}", list("Design", &designs), list("drill", &drills)),
        }
    }

    pub(crate) fn points(&self) -> u32 {
        self.items.iter().map(|item| item.points).sum()
    }

    /// Whether anything in this folder of `exercises/` is assigned.
    pub(crate) fn covers(&self, folder: &str) -> bool {
        self.items.iter().any(|item| item.folder == folder)
    }

    /// The items in the folders that it covers, assigned or not.
    pub(crate) fn covered_items(&self) -> impl Iterator<Item = &Item> {
        self.known_items.iter().filter(|item| self.covers(&item.folder))
    }

    pub(crate) fn has_part_of_a_design(&self) -> bool {
        self.covered_items().count() > self.items.len()
    }

    /// Whether this is the name of a folder in `exercises/`, assigned or not.
    pub(crate) fn is_exercise(&self, name: &str) -> bool {
        cli_support::unzip::is_safe_path(name) && self.workspace.exercise(name).is_dir()
    }

    /// Fails only if the disk is full, which says nothing about the student.
    pub(crate) fn grade<'a>(&'a self, student: &'a Student) -> Result<Grade<'a>> {
        let (mut notes, deadline) = (Vec::new(), Deadline::after(self.time_limit));
        let set_aside = SetAside::decide(&student.submission, self.ignore_attachments);
        let rows = match self.rows(&student.submission, set_aside, deadline, &mut notes) {
            Ok(rows) => rows,
            Err(error) if files::is_out_of_space(&error) => {
                return Err(error.context(cli_support::files::temporary_advice("cannot judge the answers")));
            }
            Err(error) => {
                notes.push(format!("{error:#}"));
                Vec::new()
            }
        };
        notes.extend(notes::problems(&rows));
        let left_out = self.left_out_designs(&student.submission, deadline);
        let mut grade = Grade { student, rows, notes, set_aside, left_out, student_notes: Vec::new() };
        notes::complete(&mut grade);
        Ok(grade)
    }

    /// The designs that the student has started, but the default assignment leaves out.
    fn left_out_designs(&self, submission: &Submission, deadline: Deadline) -> BTreeSet<String> {
        let is_started = |item: &Item| {
            let answers = self.answers(item, submission, deadline);
            answers.is_ok_and(|answers| answers.iter().any(|one| one.is_placed))
        };
        let left_out = self.known_items.iter().filter(|item| !self.covers(&item.folder));
        let number = |item: &Item| match item.task {
            Task::Step(at) if is_started(item) => Some(self.catalogue.entry(at).number()),
            _ => None,
        };
        left_out.filter_map(number).collect()
    }

    fn rows<'a>(
        &'a self,
        submission: &'a Submission,
        set_aside: SetAside,
        deadline: Deadline,
        notes: &mut Vec<String>,
    ) -> Result<Vec<Row<'a>>> {
        submission.check()?;
        let exports = submission.exports();
        let records = || exports.iter().filter_map(|(_, export)| export.progress.as_ref());
        let (mut rows, mut has_answers) = (Vec::<Row>::new(), false);
        for item in &self.items {
            let mut grade_item = || {
                let (attachments, answers): (Vec<_>, Vec<_>) = self
                    .answers(item, submission, deadline)?
                    .into_iter()
                    .partition(|one| one.attachment.is_some_and(|kind| set_aside.includes(kind)));
                has_answers |= !answers.is_empty();
                let mut decision = candidate::decide(item, &answers, |one| self.judge(item, one, deadline))?;
                if let Task::Claim(at) = item.task
                    && !decision.result.state.earns_points()
                    && self.claim_came_with_pass(at, submission, deadline)?
                {
                    decision = Decision::without_answer(State::Committed, "");
                }
                if decision.caveat.is_none() {
                    decision.caveat = attachment::caveat(&decision, &attachments);
                }
                if let Some(answer) = decision.answer
                    && let Some(other) = answers
                        .iter()
                        .find(|other| other.contents.is_ok() && other.contents != answer.contents)
                {
                    notes.push(format!("{}: graded {}, not {}", item.name, answer.name, other.name));
                }
                let progress = decision
                    .answer
                    .and_then(|answer| answer.export?.progress.as_ref())
                    .or(records().next());
                anyhow::Ok(self.row(item, decision, progress))
            };
            rows.push(match grade_item() {
                Err(error) if error.is::<OutOfTime>() => {
                    has_answers = true;
                    self.row(item, Decision::without_answer(State::NotGraded, OUT_OF_TIME), None)
                }
                row => row?,
            });
        }
        if !has_answers {
            let mut folders = exports.iter().flat_map(|(_, export)| &export.folders);
            ensure!(
                folders.any(|folder| self.is_exercise(folder)),
                "the export contains none of this clone's exercises. Ask for a new export"
            );
            notes.push("the export has no answers for this assignment".into());
        }
        Ok(rows)
    }

    /// Whether a step's recorded pass also earned its claim's points.
    fn claim_came_with_pass(&self, at: StepId, submission: &Submission, deadline: Deadline) -> Result<bool> {
        let name = self.catalogue.short(at);
        let step = self.known_items.iter().find(|item| item.name == name);
        let step = step.context("a claim has no step")?;
        let mut answers = self.answers(step, submission, deadline)?;
        answers.retain(|one| one.is_placed);
        let source = Vec::from_iter(answers.iter().filter_map(Candidate::text)).join("\n");
        let (exports, key) = (submission.exports(), self.catalogue.key(at));
        let mut records = exports.iter().filter_map(|(_, export)| export.progress.as_ref());
        Ok(records.any(|all| workbook::migrate::pass_includes_claim(&all.step(&key), &source)))
    }

    /// Adds what the student's own records say to a result.
    fn row<'a>(&self, item: &'a Item, decision: Decision<'_, 'a>, progress: Option<&Progress>) -> Row<'a> {
        let Decision { result, answer, caveat } = decision;
        let record = progress.map(|all| match item.task {
            Task::Step(at) => all.step(&self.catalogue.key(at)),
            Task::Claim(_) => StepRecord::default(),
            Task::Drill(_) => all.step(&item.name),
        });
        let when = match item.task {
            _ if !result.state.earns_points() => None,
            _ if self.is_worksheet(item) => progress.and_then(|all| all.design(&item.folder).committed),
            Task::Claim(at) => answer.and_then(|answer| {
                let claims: Claims = toml::from_str(&answer.text()?).ok()?;
                Some(claims.get(self.catalogue.kind(at))?.when.clone())
            }),
            Task::Step(_) | Task::Drill(_) => record.as_ref().and_then(|record| record.solved.clone()),
        };
        Row {
            item,
            result,
            source: answer.map(|answer| (answer.upload, answer.name.clone())),
            when: when.map(|when| cli_support::text::visible(&when, 40)),
            reported: record.map(|record| SelfReported {
                attempts: record.attempts,
                hints: record.hints,
                solution_first: record.solution_shown,
            }),
            caveat,
        }
    }

    fn is_worksheet(&self, item: &Item) -> bool {
        matches!(item.task, Task::Step(at) if self.catalogue.kind(at) == StepKind::Predict)
    }

    /// The candidates for an item, without starters and blank forms.
    fn answers<'a>(&self, item: &Item, submission: &'a Submission, deadline: Deadline) -> Result<Vec<Candidate<'a>>> {
        let mut answers = Vec::new();
        for candidate in submission.candidates(item) {
            deadline.check()?;
            if !self.is_untouched(item, &candidate, deadline)? {
                answers.push(candidate);
            }
        }
        Ok(answers)
    }

    fn is_untouched(&self, item: &Item, candidate: &Candidate, deadline: Deadline) -> Result<bool> {
        let Some(text) = candidate.text() else { return Ok(false) };
        Ok(match item.task {
            Task::Claim(_) => self.judge(item, candidate, deadline)?.state == State::NotStarted,
            Task::Step(at) if !self.is_worksheet(item) => {
                let step = self.catalogue.entry(at).test(at.step);
                let hash = cli_support::hash::fnv64(text.replace("\r\n", "\n").as_bytes());
                text.trim().is_empty()
                    || workbook::migrate::released_starters(&item.folder, &step).contains(&hash)
                    || judge::starter::is_untouched(self.stage_with_starter(item, candidate)?.path(), &step)
            }
            Task::Step(_) | Task::Drill(_) => {
                cli_support::form::is_blank(text.as_bytes()) && text.parse::<toml::Table>().is_ok()
            }
        })
    }

    /// A temporary exercise folder with only an answer and its step's starter.
    fn stage_with_starter(&self, item: &Item, answer: &Candidate) -> Result<TempDir> {
        let exercise = stage(item, answer)?;
        let starter = fs::read(self.workspace.pristine(&item.folder).join(&item.file))?;
        files::write(&exercise.path().join(".starter").join(&item.file), &starter)?;
        Ok(exercise)
    }

    /// A temporary `exercises/` folder with the starters, an answer and its helper modules.
    fn stage_crate(&self, item: &Item, answer: &Candidate) -> Result<TempDir> {
        let scratch = scratch::folder()?;
        let (starter, exercise) = (self.workspace.pristine(&item.folder), scratch.path().join(&item.folder));
        files::copy(&starter, &exercise)?;
        files::copy(&starter, &exercise.join(".starter"))?;
        if let Some(export) = answer.export {
            export.copy_sources(&item.folder, scratch.path())?;
        }
        files::copy(stage(item, answer)?.path(), &exercise)?;
        Ok(scratch)
    }

    fn judge(&self, item: &Item, answer: &Candidate, deadline: Deadline) -> Result<StepResult> {
        deadline.check()?;
        match item.task {
            Task::Step(at) if self.is_worksheet(item) => self.worksheet(at, stage(item, answer)?.path(), deadline),
            Task::Step(at) => {
                let result = self.code(at, item, answer, deadline)?;
                let has_modules = answer.export.is_some_and(|export| export.has_whole_crate(&item.folder));
                if matches!(result.state, State::Fails | State::DoesNotCompile)
                    && !has_modules
                    && answer.uses_modules(item)
                {
                    let why = format!(
                        "{} uses modules that may be missing. Ask for the whole src/ folder in one export.",
                        answer.name
                    );
                    return Ok(StepResult::new(State::NotGraded, why));
                }
                Ok(result)
            }
            Task::Claim(at) => Ok(self.claim(at, stage(item, answer)?.path())),
            Task::Drill(index) => {
                let drill = &self.drills[index];
                self.judge_once(item, answer.key(item).and(drill.key), deadline, || {
                    Ok(drill.grade(&answer.text().context("the answer is not text")?))
                })
            }
        }
    }

    /// Calls `judge`, unless there is a verdict for this key already.
    fn judge_once(
        &self,
        item: &Item,
        key: Key,
        deadline: Deadline,
        judge: impl FnOnce() -> Result<StepResult>,
    ) -> Result<StepResult> {
        self.cache.get_or_compute(key, deadline, || {
            let timeout = Watchdog::for_current_process(Duration::from_secs(judge::guard::TIMEOUT_S));
            let result = judge()?;
            // A timeout while the judge looks for a failure's cause changes the feedback, but not the verdict's kind.
            let seeks_cause = match item.task {
                Task::Step(at) => matches!(self.catalogue.kind(at), StepKind::Calculate | StepKind::Choose),
                Task::Claim(_) | Task::Drill(_) => false,
            };
            Ok(Computed { is_reusable: result.is_reusable(seeks_cause && timeout.has_expired()), value: result })
        })
    }

    fn code(&self, at: StepId, item: &Item, answer: &Candidate, deadline: Deadline) -> Result<StepResult> {
        let (entry, key) = (self.catalogue.entry(at), answer.key(item));
        let result = self.judge_once(item, key, deadline, || {
            interpreted::judge(
                &entry.folder,
                &entry.test(at.step),
                stage(item, answer)?.path(),
                deadline,
            )
        })?;
        match (&self.compiler, result.state) {
            (Some(compiler), State::NotGraded | State::DoesNotCompile) => {
                // The compiler reads the whole crate, whatever the answer uses.
                let key = Key::of("compiled").and(key).and(answer.sources_key(item));
                self.judge_once(item, key, deadline, || {
                    let exercises = self.stage_crate(item, answer)?;
                    compiler.judge(entry, at.step, &exercises.path().join(&item.folder), deadline)
                })
            }
            (None, State::NotGraded) => Ok(StepResult::new(
                State::NotGraded,
                format!("{NEEDS_COMPILER}\n{}", result.feedback),
            )),
            _ => Ok(result),
        }
    }

    fn worksheet(&self, at: StepId, exercise: &Path, deadline: Deadline) -> Result<StepResult> {
        let entry = self.catalogue.entry(at);
        let read = || {
            let text = judge::text::read(&exercise.join(entry.file(at.step)))?;
            let text = judge::text::plain_blanks(&text).into_owned();
            anyhow::Ok((workbook::worksheet::parse(&text, entry)?, text))
        };
        let (worksheet, text) = match read() {
            Ok((worksheet, text)) if worksheet.answered() > 0 => (worksheet, text),
            Ok(_) => return Ok(StepResult::new(State::NotStarted, "The worksheet is not committed.")),
            Err(error) => return Ok(StepResult::new(State::Unreadable, format!("{error:#}"))),
        };
        let (design, manifest) = self.designs[at.design]
            .get_or_init(|| designs::find(&entry.number()))
            .as_ref()
            .with_context(|| format!("{} is not registered in crates/designs", entry.folder))?;
        // As bits, because JSON has no infinity or NaN, and its parser may round.
        let truths = self
            .cache
            .get_or_compute(Key::of("truths").and(&entry.folder), deadline, || {
                let questions: Vec<&Question> = ever(&manifest.questions).collect();
                let ids = questions.iter().map(|question| question.id.clone());
                let bits = design.truths(&questions).into_iter().map(f64::to_bits);
                Ok(Computed { value: BTreeMap::from_iter(ids.zip(bits)), is_reusable: true })
            })?;
        let values = |asked: &[&Question]| {
            asked
                .iter()
                .map(|question| f64::from_bits(truths[&question.id]))
                .collect()
        };
        let id = TestId { step: entry.test(at.step), test: "worksheet".into() };
        let verdict = judge::predict::from_text(
            &entry.folder,
            &id,
            &text,
            &manifest.questions,
            &manifest.why_wrong,
            values,
        );
        // Plain `cargo test` records no commit, so passing its test is enough.
        if !verdict.passed && !worksheet.committed() {
            let why = "The worksheet is not committed, and has an unanswered question or an unexplained miss.";
            return Ok(StepResult::new(State::NotStarted, why));
        }
        let state = if verdict.passed {
            State::Solved
        } else if worksheet.refusals(&manifest.questions).is_empty() {
            State::Committed
        } else {
            // Its `first` was typed by hand, because nothing commits such an interval.
            State::NotStarted
        };
        let note = worksheet.backslash_note().map(|note| format!("\nNote: {note}"));
        Ok(StepResult::new(state, verdict.observed + &note.unwrap_or_default()))
    }

    fn claim(&self, at: StepId, exercise: &Path) -> StepResult {
        match Claims::read(exercise) {
            Ok(claims) if claims.get(self.catalogue.kind(at)).is_some() => StepResult::new(State::Committed, ""),
            Ok(_) => StepResult::new(State::NotStarted, ""),
            Err(_) => StepResult::new(
                State::Unreadable,
                "claims.toml is damaged, or comes from a newer release.",
            ),
        }
    }
}

/// A temporary exercise folder with only an answer.
fn stage(item: &Item, answer: &Candidate) -> Result<TempDir> {
    let exercise = scratch::folder()?;
    if let Ok(contents) = &answer.contents {
        files::write(&exercise.path().join(&item.file), contents)?;
    }
    Ok(exercise)
}
