//! `cargo learn solution`: shows the reference solution as a diff, with its reasoning.

use crate::check::Session;
use crate::packed;
use anyhow::{Result, bail};
use cli_support::Outcome;
use cli_support::files;
use cli_support::term::{self, Term, Tone, say};
use design_schema::manifest::StepKind;
use similar::{ChangeTag, TextDiff};
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use workbook::steps::StepId;
use workbook::{answers, drills};

/// Unchanged lines to show around each change.
const CONTEXT_LINES: usize = 3;

/// `cargo learn solution`.
pub(crate) fn solution(session: &Session, at: StepId, anyway: bool) -> Result<Outcome> {
    let entry = session.catalogue.entry(at);
    if session.catalogue.kind(at) == StepKind::Predict {
        let text = format!(
            "A prediction has no solution: what counts is what you expected before seeing the results. Commit it with `cargo learn check {0}/predict`, then read the {1}, which explains the results: `cargo learn debrief {0}`.",
            entry.number(),
            entry.debrief_name
        );
        say(&session.term.hang("", 0, &text));
        return Ok(Outcome::Done);
    }
    let file = entry.file(at.step);
    let folder = session.workspace.root.join("solutions").join(&entry.folder);
    let path = folder.join(&file);
    // Load it before prompting, so that a missing solution is not recorded as viewed.
    let packed = packed::of_step(&session.workspace, entry, at.step)?;
    let solution = read(session, &packed, &path)?;
    let own = session.workspace.exercise(&entry.folder).join(&file);
    let yours = workbook::read_text_or_empty(&own)?;
    if !confirm_spoiler(session, at, anyway)? {
        return Ok(Outcome::Failed);
    }
    packed::extract(&session.workspace.exercise(&entry.folder), &packed)?;
    let starter = workbook::read_text_or_empty(&session.workspace.pristine(&entry.folder).join(&file))?;

    let short = session.catalogue.short(at);
    let mut out = format!("{}  reference solution\n\n", session.term.tone(Tone::Strong, &short));
    for paragraph in module_comment(&solution) {
        out += &(session.term.hang("", 2, &paragraph) + "\n");
    }
    let names = (
        session.workspace.display_path(&own),
        session.workspace.display_path(&path),
    );
    out += &unified_diff(
        &session.term,
        (&names.0, &names.1),
        &without_comments_of(&starter, &yours),
        &solution,
    );
    out.push('\n');
    out += &session
        .term
        .labelled("  full file    ", &session.term.file(&path, &names.1));
    for (kind, heading) in [
        ("styles", "alternative solutions"),
        ("libraries", "models of real libraries"),
    ] {
        out += &other_answers(session, &folder.join(kind).join(entry.test(at.step)), heading)?;
    }
    out += &further_reading(session, at)?;
    say(&out);
    Ok(Outcome::Done)
}

/// Whether this copy has the step's solution. A course may have removed it.
pub(crate) fn is_available(session: &Session, at: StepId) -> bool {
    let entry = session.catalogue.entry(at);
    let folder = session.workspace.root.join("solutions").join(&entry.folder);
    let path = folder.join(entry.file(at.step));
    session.catalogue.kind(at) != StepKind::Predict
        && (path.is_file() || packed::of_step(&session.workspace, entry, at.step).is_ok_and(|p| p.contains_key(&path)))
}

/// Asks for confirmation, once, before showing the solution to an unsolved step.
fn confirm_spoiler(session: &Session, at: StepId, anyway: bool) -> Result<bool> {
    let key = session.catalogue.key(at);
    let record = session.store.read()?.step(&key);
    if record.solved.is_some() || record.solution_shown {
        return Ok(true);
    }
    let short = session.catalogue.short(at);
    if !anyway && !confirm_unsolved(&short, &format!("cargo learn hint {short}"))? {
        return Ok(false);
    }
    session.store.update(|p| p.step_mut(&key).solution_shown = true)?;
    Ok(true)
}

/// Asks whether to show the solution to `name`, and suggests the command `hint` instead.
pub(crate) fn confirm_unsolved(name: &str, hint: &str) -> Result<bool> {
    if !term::is_interactive() {
        bail!("this would show the solution, but {name} is not solved yet; run `{hint}` for a hint, or add --anyway");
    }
    let confirmed = term::confirm(&format!("{name} is not solved yet. Show the solution anyway?"));
    if !confirmed {
        say(&format!("No solution shown. For a hint, run `{hint}`.\n"));
    }
    Ok(confirmed)
}

/// The text of a drill's solution.
pub(crate) fn of_drill(session: &Session, number: &str) -> Result<String> {
    text(session, drills::FOLDER, Path::new(&drills::file(number)))
}

/// The solution to one of an exercise's files, without extracting it.
pub(crate) fn text(session: &Session, folder: &str, file: &Path) -> Result<String> {
    let file = Path::new("solutions").join(folder).join(file);
    let packed = packed::matching(&session.workspace, |name| name == file)?;
    read(session, &packed, &session.workspace.root.join(file))
}

fn read(session: &Session, packed: &packed::Packed, path: &Path) -> Result<String> {
    let Some(solution) = packed.get(path).cloned().or(files::read_if_exists(path)?) else {
        bail!(
            "this copy of the project is missing {}; restore the solutions/ folder from a complete copy",
            session.workspace.display_path(path)
        );
    };
    judge::text::decode(solution)
        .map_err(|why| anyhow::anyhow!("cannot read {}: {why}", session.workspace.display_path(path)))
}

/// The paragraphs of a file's module comment, each on one line.
fn module_comment(source: &str) -> Vec<String> {
    let (comment, _) = workbook::task::split(source);
    let lines: Vec<&str> = comment.lines().map(str::trim).collect();
    let paragraphs = lines.split(|line| line.is_empty()).filter(|lines| !lines.is_empty());
    paragraphs.map(|lines| lines.join(" ")).collect()
}

/// The learner's numbered lines, minus the starter's comments, which would clutter the diff.
fn without_comments_of<'a>(starter: &str, yours: &'a str) -> Vec<(usize, &'a str)> {
    let comment = |l: &str| l.trim_start().starts_with("//");
    let given: HashSet<&str> = starter.lines().filter(|l| comment(l)).collect();
    let lines = yours.lines().enumerate().map(|(i, l)| (i + 1, l));
    lines.filter(|(_, l)| !given.contains(l)).collect()
}

/// A unified diff from the answer to the solution.
fn unified_diff(term: &Term, names: (&str, &str), yours: &[(usize, &str)], solution: &str) -> String {
    let old: Vec<&str> = yours.iter().map(|(_, l)| *l).collect();
    let new: Vec<&str> = solution.lines().collect();
    let diff = TextDiff::from_slices(&old, &new);
    let groups = diff.grouped_ops(CONTEXT_LINES);
    if groups.iter().flatten().all(|op| op.tag() == similar::DiffTag::Equal) {
        return "Your answer is identical to the solution.\n".into();
    }
    let mut out = term.tone(Tone::Bad, &format!("--- {}", names.0)) + "   (starter comments omitted)\n";
    out += &(term.tone(Tone::Good, &format!("+++ {}", names.1)) + "\n");
    for group in groups {
        let (from, to) = group
            .first()
            .map_or((0, 0), |op| (op.old_range().start, op.new_range().start));
        let from = yours.get(from).or(yours.last()).map_or(0, |(line, _)| *line);
        out += &term.tone(
            Tone::Faint,
            &format!("@@ line {from} of your answer, line {} of the solution @@", to + 1),
        );
        out.push('\n');
        for change in group.iter().flat_map(|op| diff.iter_changes(op)) {
            let line = change.value().trim_end();
            out += &match change.tag() {
                ChangeTag::Delete => term.tone(Tone::Bad, &format!("-{line}")),
                ChangeTag::Insert => term.tone(Tone::Good, &format!("+{line}")),
                ChangeTag::Equal => format!(" {line}"),
            };
            out.push('\n');
        }
    }
    out
}

/// Lists a folder's answers with their summaries.
fn other_answers(session: &Session, folder: &Path, heading: &str) -> Result<String> {
    let mut ways: Vec<PathBuf> = answers::rust_files(folder);
    ways.retain(|file| !design_schema::misconception::is_borderline(file));
    let mut out = String::new();
    for (i, path) in ways.iter().enumerate() {
        let text = workbook::read_text(path)?;
        let says = module_comment(&text).into_iter().next().unwrap_or_default();
        if i == 0 {
            out += &format!("  {heading}\n");
        }
        out += &format!(
            "    {}\n",
            session.term.file(path, &session.workspace.display_path(path))
        );
        out += &session.term.hang("", 6, &says);
    }
    Ok(out)
}

/// Points to the design's debrief.
fn further_reading(session: &Session, at: StepId) -> Result<String> {
    let entry = session.catalogue.entry(at);
    let name = entry.debrief_name;
    let text = match session.current(Some(at.design))? {
        None => format!("the {name}: `cargo learn debrief {}`", entry.number()),
        Some(next) => format!(
            "the {name}, once the design is solved; the next step is {}",
            session.catalogue.short(next)
        ),
    };
    Ok(session.term.hang("  read next    ", 15, &text))
}

#[cfg(test)]
mod tests {
    use super::*;

    const STARTER: &str = "//! The task.\n//! More.\n\nuse a;\n\n/// What to do.\nfn f() {\n    todo!()\n}\n";
    const YOURS: &str = "//! The task.\n//! More.\n\nuse a;\n\n/// What to do.\nfn f() {\n    // mine\n    1\n}\n";
    const SOLUTION: &str = "//! The idea.\n\nuse a;\n\nfn f() {\n    // Since two is more.\n    2\n}\n";

    #[test]
    fn the_diff_omits_only_starter_comments() {
        let yours = without_comments_of(STARTER, YOURS);
        assert_eq!(yours[0], (3, ""));
        let text = unified_diff(&Term::PLAIN, ("a.rs", "b.rs"), &yours, SOLUTION);
        assert_eq!(
            text,
            "--- a.rs   (starter comments omitted)\n+++ b.rs\n@@ line 3 of your answer, line 1 of the solution @@\n+//! The idea.\n \n use a;\n \n fn f() {\n-    // mine\n-    1\n+    // Since two is more.\n+    2\n }\n"
        );
        let same = without_comments_of("", SOLUTION);
        assert!(unified_diff(&Term::PLAIN, ("a", "b"), &same, SOLUTION).starts_with("Your answer is identical"));
        let nothing = unified_diff(&Term::PLAIN, ("a", "b"), &[], SOLUTION);
        assert!(nothing.contains("+fn f() {"), "{nothing}");
    }

    #[test]
    fn reads_the_leading_module_comment() {
        assert_eq!(
            module_comment("//! One,\n//! continued.\n//!\n//! Two.\nfn f() {}\n//! not this\n"),
            ["One, continued.", "Two."]
        );
    }
}
