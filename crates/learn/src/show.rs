//! Formats the step list, tasks, hints and next-step messages.

use crate::check::Session;
use crate::claim::{self, Status};
use anyhow::Result;
use cli_support::Outcome;
use cli_support::files;
use cli_support::term::{Tone, display_width, say};
use design_schema::manifest::StepKind;
use std::path::PathBuf;
use workbook::progress::StepRecord;
use workbook::steps::{StepId, Target};
use workbook::verdict::Failure;
use workbook::worksheet::WorksheetFile;

/// `cargo learn list`.
pub(crate) fn list(session: &Session) -> Result<Outcome> {
    let progress = session.store.read()?;
    let current = session.current(None)?;
    let mut out = String::new();
    for (design, entry) in session.catalogue.entries.iter().enumerate() {
        let m = &entry.manifest;
        let minutes: u32 = m.steps.iter().map(|s| s.minutes).sum();
        out += &format!(
            "{}  {}\n",
            session
                .term
                .tone(Tone::Strong, &format!("{}  {}", entry.number(), m.title)),
            session.term.tone(Tone::Faint, &format!("{minutes} min"))
        );
        for at in session.catalogue.of_design(design) {
            let record = progress.step(&session.catalogue.key(at));
            let step = session.catalogue.step(at);
            let is_claim_due =
                record.solved.is_some() && matches!(claim::status(session, at, &record), Ok(Some(Status::Due)));
            let state = state(&record, is_claim_due);
            let mark = mark(session, &record, current == Some(at));
            let day = if step.kind == m.day_step { "in class" } else { "" };
            let head = format!(
                "  {mark} {:<14} {:>3} min  {day:<9} ",
                session.catalogue.short(at),
                step.minutes
            );
            out += &if session.term.fits(display_width(&head) + display_width(&state)) {
                format!("{head}{state}\n")
            } else {
                format!("{}\n{}", head.trim_end(), session.term.hang("", 6, &state))
            };
        }
    }
    say(&out);
    Ok(Outcome::Done)
}

/// Describes the progress on a step or drill.
pub(crate) fn state(record: &StepRecord, is_claim_due: bool) -> String {
    let mut state = match &record.solved {
        Some(when) => {
            let day = when.split('T').next().unwrap_or(when);
            format!("solved {day}{}", if record.fallen { ", now failing" } else { "" })
        }
        None if record.tries > 0 => "in progress".to_owned(),
        None => "not started".to_owned(),
    };
    if is_claim_due {
        state += ", claim due";
    }
    for (count, noun) in [(record.tries, "attempt"), (record.hints, "hint")] {
        if count > 0 {
            state += &format!(", {}", cli_support::text::plural(count as usize, noun));
        }
    }
    state
}

/// The symbol before a step or drill in a list.
pub(crate) fn mark(session: &Session, record: &StepRecord, is_current: bool) -> String {
    if record.fallen {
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
        Some(at) => say(&task(session, at)?),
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
    let (file, line) = open_at(session, at)?;
    let shown = format!("{}:{line}", session.workspace.display_path(&file));
    out.push('\n');
    out += &session.term.labelled("  open   ", &session.term.file(&file, &shown));
    if step.kind.has_scorecard() {
        let tests = session.workspace.exercise(&entry.folder).join(entry.tests(at.step));
        let shown = session.workspace.display_path(&tests);
        out += &session.term.labelled("  limits ", &session.term.file(&tests, &shown));
    }
    out += &format!("  check  cargo learn check {short}\n");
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
    let said = |line: &str| {
        let code = line.split("//").next()?;
        let rest = code.split_once("todo!")?.1;
        Some(rest.split('"').nth(1).unwrap_or_default().to_owned())
    };
    text.lines()
        .enumerate()
        .filter_map(|(i, l)| said(l).map(|what| (i + 1, what)))
        .collect()
}

/// Lists the remaining `todo!`s of an unwritten step.
pub(crate) fn not_written(session: &Session, at: StepId, failure: &Failure) -> Result<String> {
    let entry = session.catalogue.entry(at);
    let path = session.workspace.exercise(&entry.folder).join(entry.file(at.step));
    let shown = session.workspace.display_path(&path);
    let text = files::read_if_exists(&path)?.unwrap_or_default();
    let state = if failure.passing > 0 {
        format!(
            "partly written ({} of {} tests pass); still to do:",
            failure.passing, failure.tests
        )
    } else {
        "not written yet".to_owned()
    };
    let mut out = format!(
        "○ {}  {state}\n\n",
        session.term.tone(Tone::Strong, &session.catalogue.short(at))
    );
    let places = todos(&String::from_utf8_lossy(&text));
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

/// `cargo learn hint`: the next hint of a step, below those shown before.
pub(crate) fn hint(session: &Session, target: Option<Target>) -> Result<Outcome> {
    let at = match target {
        Some(Target::Step(at)) => Some(at),
        Some(Target::Design(design)) => session.current(Some(design))?,
        None => session.current(None)?,
    };
    let Some(at) = at else {
        let text = "Every step is solved; to see a step's hints, name it, for example `cargo learn hint 02/operate`.";
        say(&session.term.hang("", 0, text));
        return Ok(Outcome::Done);
    };
    let hints = &session.catalogue.step(at).hints;
    let most = u32::try_from(hints.len()).unwrap_or(u32::MAX);
    let key = session.catalogue.key(at);
    let (before, level) = session.store.update(|p| {
        let step = p.step_mut(&key);
        let before = step.hints.min(most);
        step.hints = (before + 1).min(most);
        (before, step.hints)
    })?;
    let mut out = format!(
        "{}  hint {level} of {most}\n\n",
        session.term.tone(Tone::Strong, &session.catalogue.short(at))
    );
    for (n, text) in (1..=level).zip(hints) {
        for (i, line) in text.trim().lines().enumerate() {
            let head = if i == 0 { format!("  {n}.") } else { String::new() };
            let line = session.term.hang(&head, 5, line);
            out += &if n <= before && level > before {
                session.term.tone(Tone::Faint, &line)
            } else {
                line
            };
        }
    }
    if before == most {
        out.push('\n');
        let text =
            "That was the last hint. Try reading the test: it describes what is checked and links to the code it uses.";
        out += &session.term.hang("", 2, text);
    }
    say(&out);
    Ok(Outcome::Done)
}

/// Suggests further reading for a newly solved step.
pub(crate) fn just_solved(session: &Session, at: StepId) -> String {
    let short = session.catalogue.short(at);
    let entry = session.catalogue.entry(at);
    let line = match session.catalogue.kind(at) {
        // A prediction has no solution, so point to the lab.
        StepKind::Predict => format!(
            "Now explore the lab at designs/{}/evaluate.html (`cargo book`), or in the terminal: cargo learn lab {}",
            entry.folder,
            entry.number()
        ),
        _ => format!("Compare your answer with our solution and its reasoning: cargo learn solution {short}"),
    };
    session.term.hang("  ", 2, &line)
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
    let entry = &session.catalogue.entries[design];
    let (number, folder) = (entry.number(), &entry.folder);
    let lines = [
        format!(
            "Design {number} is solved. Now take a side in the debate: designs/{folder}/discuss.html (`cargo book`)."
        ),
        format!("Then read the debrief: designs/{folder}/debrief.html."),
    ];
    lines.map(|line| session.term.hang("", 0, &line)).concat()
}

/// The message for a completed workbook.
pub(crate) fn all_solved(session: &Session) -> String {
    let steps = session.catalogue.all().count();
    let text = format!(
        "Every step is solved ({steps} of {steps}). Use `cargo learn check 02` to recheck a design, or `cargo book` to read the debriefs."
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
