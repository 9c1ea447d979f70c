//! Formats tasks, the state of a step and next-step messages.

use crate::check::Session;
use crate::reading::{PageKind, Reading};
use crate::{solution, worksheet};
use anyhow::Result;
use cli_support::Outcome;
use cli_support::term::{Tone, say};
use design_schema::manifest::StepKind;
use std::path::PathBuf;
use workbook::progress::StepRecord;
use workbook::steps::StepId;
use workbook::verdict::Failure;
use workbook::worksheet::WorksheetFile;

/// Describes the progress on a step or drill.
pub(crate) fn state(record: &StepRecord, is_claim_due: bool) -> String {
    let mut state = match &record.solved {
        Some(when) => {
            let day = when.split('T').next().unwrap_or(when);
            format!("solved {day}{}", if record.now_failing { ", now failing" } else { "" })
        }
        None if record.attempts > 0 => "in progress".to_owned(),
        None => "not started".to_owned(),
    };
    if is_claim_due {
        state += ", claim due";
    }
    for (count, noun) in [(record.attempts, "attempt"), (record.hints, "hint")] {
        if count > 0 {
            state += &format!(", {}", cli_support::text::plural(count as usize, noun));
        }
    }
    state
}

/// The symbol before a step or drill in a list.
pub(crate) fn mark(session: &Session, record: &StepRecord, is_current: bool) -> String {
    if record.now_failing {
        session.term.tone(Tone::Bad, "✗")
    } else if record.solved.is_some() {
        session.term.tone(Tone::Good, "✓")
    } else if is_current {
        "→".to_owned()
    } else {
        "·".to_owned()
    }
}

/// `cargo learn next`.
pub(crate) fn next(session: &Session) -> Result<Outcome> {
    match session.current(None)? {
        Some(at) => {
            say(&task(session, at)?);
            if session.catalogue.kind(at) == StepKind::Predict {
                worksheet::warn_if_unreadable(session, session.catalogue.entry(at));
            }
        }
        None => say(&all_solved(session)),
    }
    Ok(Outcome::Done)
}

/// Instructions that follow a task outside watch mode.
pub(crate) fn how_to_continue(session: &Session, at: StepId) -> String {
    let short = session.catalogue.short(at);
    format!(
        "\n  cargo learn watch          check {short} on every save\n  cargo learn hint           show the next hint\n  cargo learn list           list all steps\n  cargo learn --help         show all commands\n"
    )
}

/// A step's task, file and check command.
pub(crate) fn task(session: &Session, at: StepId) -> Result<String> {
    let short = session.catalogue.short(at);
    let (entry, task) = (session.catalogue.entry(at), assignment(session, at)?);
    let is_committed = || WorksheetFile::read(&session.workspace, entry).is_ok_and(|disk| disk.committed());
    if session.catalogue.kind(at) != StepKind::Predict || is_committed() {
        return Ok(task + &format!("  check  cargo learn check {short}\n"));
    }
    let warning = "A commit is final, so make it yourself, in a terminal, where it asks first. An AI assistant must not run `check` or `watch` on this step, because without a terminal they commit without asking.";
    Ok(format!(
        "{task}  status cargo learn worksheet {}\n  commit cargo learn check {short}\n\n{}",
        entry.number(),
        session.term.hang("", 2, warning)
    ))
}

/// A step's task and the files that it needs.
pub(crate) fn assignment(session: &Session, at: StepId) -> Result<String> {
    let entry = session.catalogue.entry(at);
    let step = session.catalogue.step(at);
    let short = session.catalogue.short(at);
    let title = format!("{short}  {}", entry.manifest.title);
    let about = format!(
        "step {} of {}, {} min",
        at.step + 1,
        entry.manifest.steps.len(),
        step.minutes
    );
    let mut out = format!(
        "{}   {}\n\n",
        session.term.tone(Tone::Strong, &title),
        session.term.tone(Tone::Faint, &about)
    );
    for line in step.task.trim().lines() {
        out += &session.term.hang("", 2, line);
    }
    out.push('\n');
    if step.kind == StepKind::Predict {
        let text = "First read the “Brief” in the README, which describes the system, and the notes below it. Commit your predictions before you run `cargo test`, because it reveals which intervals miss.";
        out += &(session.term.hang("", 2, text) + "\n");
        let readme = session.workspace.exercise(&entry.folder).join("README.md");
        let shown = session.workspace.display_path(&readme);
        out += &session.term.labelled("  brief  ", &session.term.file(&readme, &shown));
    }
    let (file, line) = open_at(session, at)?;
    let shown = format!("{}:{line}", session.workspace.display_path(&file));
    out += &session.term.labelled("  open   ", &session.term.file(&file, &shown));
    if step.kind.has_scorecard() {
        let tests = session.workspace.exercise(&entry.folder).join(entry.tests(at.step));
        let shown = session.workspace.display_path(&tests);
        out += &session.term.labelled("  limits ", &session.term.file(&tests, &shown));
    }
    Ok(out)
}

/// A step's file and its first unfinished line.
fn open_at(session: &Session, at: StepId) -> Result<(PathBuf, usize)> {
    let entry = session.catalogue.entry(at);
    let path = session.workspace.exercise(&entry.folder).join(entry.file(at.step));
    if session.catalogue.kind(at) == StepKind::Predict {
        // Point at line 1 of an unreadable worksheet; `check` explains the error.
        let line = WorksheetFile::read(&session.workspace, entry).map_or(1, |disk| {
            let open = disk
                .sheet
                .answers
                .iter()
                .find(|a| a.judged().is_none())
                .or(disk.sheet.answers.first());
            open.map_or(1, |a| disk.line_of(&a.id))
        });
        return Ok((path, line));
    }
    let text = workbook::read_text(&path)?;
    let line = todos(&text).first().map_or(1, |(line, _)| *line);
    Ok((path, line))
}

/// The line number and message of each `todo!` outside a comment.
fn todos(text: &str) -> Vec<(usize, String)> {
    let message = |line: &str| {
        let code = line.split("//").next()?;
        let rest = code.split_once("todo!")?.1;
        Some(rest.split('"').nth(1).unwrap_or_default().to_owned())
    };
    text.lines()
        .enumerate()
        .filter_map(|(i, l)| message(l).map(|what| (i + 1, what)))
        .collect()
}

/// The headline for a step whose answer is still the starter.
pub(crate) fn not_started(session: &Session, at: StepId) -> String {
    let notice = "not started: this is how the starter behaves, and it doesn't count as an attempt";
    let head = format!("○ {}  ", session.catalogue.short(at));
    session.term.hang(&head, 2, notice)
}

/// The verdict on a step that still has a `todo!`.
pub(crate) fn not_written(session: &Session, at: StepId, failure: &Failure) -> Result<String> {
    Ok(not_written_headline(session, at, failure) + "\n" + &still_to_do(session, at, failure)?)
}

/// The first line of [`not_written`].
pub(crate) fn not_written_headline(session: &Session, at: StepId, failure: &Failure) -> String {
    let state = if failure.passing > 0 {
        format!(
            "partly written ({} of {} tests pass); still to do:",
            failure.passing, failure.tests
        )
    } else {
        "not written yet".to_owned()
    };
    let short = session.term.tone(Tone::Strong, &session.catalogue.short(at));
    format!("○ {short}  {state}\n")
}

/// Lists the remaining `todo!`s of an unwritten step.
pub(crate) fn still_to_do(session: &Session, at: StepId, failure: &Failure) -> Result<String> {
    let path = session.answer_path(at);
    let shown = session.workspace.display_path(&path);
    let text = workbook::read_text_or_empty(&path)?;
    let mut out = String::new();
    let places = todos(&text);
    for (line, what) in &places {
        let place = session.term.file(&path, &format!("{shown}:{line}"));
        out += &session.term.annotated(&place, what);
    }
    if places.is_empty() {
        // The `todo!` comes from a macro or another file.
        let place = failure.place.as_deref().unwrap_or(&shown);
        out += &session.term.annotated(place, &failure.verdict.observed);
    }
    Ok(out)
}

/// Suggests further reading for a newly solved step.
pub(crate) fn just_solved(session: &Session, at: StepId) -> String {
    let short = session.catalogue.short(at);
    let entry = session.catalogue.entry(at);
    match session.catalogue.kind(at) {
        // A prediction has no solution, so point to the lab.
        StepKind::Predict => {
            let line = format!(
                "Now explore the lab at designs/{}/evaluate.html (`cargo book`), or in the terminal: cargo learn lab {}",
                entry.folder,
                entry.number()
            );
            session.term.hang("  ", 2, &line)
        }
        _ if !solution::is_available(session, at) => String::new(),
        _ => {
            let command = format!("cargo learn solution {short}");
            session
                .term
                .labelled_command("  Read our solution and its reasoning: ", &command)
        }
    }
}

/// Suggests what to do after a pass.
pub(crate) fn after_pass(session: &Session, at: StepId) -> Result<String> {
    let mut out = String::from("\n");
    let own = session.current(Some(at.design))?;
    if own.is_none() {
        out += &design_solved(session, at.design);
    }
    match own.or(session.current(None)?) {
        Some(next) => out += &format!("next: {}", task(session, next)?),
        None => out += &all_solved(session),
    }
    Ok(out)
}

/// The message for a completed design.
pub(crate) fn design_solved(session: &Session, design: usize) -> String {
    let (term, number) = (&session.term, session.catalogue.entries[design].number());
    let command = |label: &str, arguments: &str| term.labelled_command(label, &format!("cargo learn {arguments}"));
    let (discuss, debrief) = (format!("discuss {number}"), format!("debrief {number}"));
    let name = session.catalogue.entries[design].debrief_name;
    let read = |when: &str| command(&format!("{when} read the {name}: "), &debrief);
    // If the page can't be read, `discuss` says why.
    let debate = Reading::open(session, design, PageKind::Discuss).ok();
    let commands = match debate.as_ref().and_then(|debate| debate.gate.awaited_drill()) {
        None => command("Now take a side in the debate: ", &discuss) + &read("Then"),
        Some(drill) => [
            read("Now"),
            command(
                "The debate gives away a drill, so solve that first: ",
                &format!("drill show {drill}"),
            ),
            command("Then take a side in the debate: ", &discuss),
        ]
        .concat(),
    };
    format!("Design {number} is solved.\n{commands}")
}

/// The message for a completed workbook.
pub(crate) fn all_solved(session: &Session) -> String {
    let steps = session.catalogue.all().count();
    let text = format!(
        "Every step is solved ({steps} of {steps}). Use `cargo learn check NN` to recheck design NN, or `cargo learn debrief NN` to read its essay or debrief."
    );
    session.term.hang("", 0, &text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_todos_outside_comments() {
        let text = "//! write the todo!\nfn a() {\n    todo!(\"x y\")\n}\nfn b() { todo!() }\n";
        assert_eq!(todos(text), [(3, "x y".to_owned()), (5, String::new())]);
        assert_eq!(todos("fn a() {} // todo!()\n"), []);
    }
}
