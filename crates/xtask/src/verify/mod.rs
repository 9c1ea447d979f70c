//! Verifies a design's starters, solutions and wrong answers, with static checks and by running them as fixtures.
//!
//! Every message says what is wrong, where, and how to fix it.

mod alternatives;
mod binaries;
mod comparisons;
mod customers;
mod feedback;
mod folders;
mod hints;
mod library_results;
mod manifest;
mod margins;
mod matrix;
mod matrix_page;
mod prices;
mod reached;
pub(crate) mod released;
mod requirements;
mod rust_level;
mod sandbox;
mod shard;
mod starters;
mod static_checks;
mod tasks;
mod verdicts;

use crate::Outcome;
use crate::Session;
use crate::steps::Entry;
use crate::term::{Tone, say};
use crate::workspace::Workspace;
use anyhow::Result;
use shard::Shard;
use std::time::Instant;

/// Options for [`verify`].
pub(crate) struct Options {
    /// The number of independent seed sets. Tests read the current index from `DSR_POOL`.
    pub(crate) pools: u64,
    /// Run only the static checks.
    pub(crate) texts: bool,
    /// `i/n`: run every n-th work item.
    pub(crate) shard: Option<String>,
    /// Copy exercises/ over the pristine starters first.
    pub(crate) accept_starters: bool,
    /// Record the results of the correct answers and the rivals, in `reached.toml`, `comparisons.toml` and `prices.toml`.
    pub(crate) accept_reached: bool,
    /// Write the table of wrong answers, misconceptions/README.md, first.
    pub(crate) accept_matrix: bool,
}

/// Saves an exercise's current files as its pristine starter.
pub(crate) fn accept_starters(workspace: &Workspace, folder: &str) -> Result<()> {
    starters::accept(workspace, folder).map(drop)
}

/// A description of a problem and its fix.
type Problem = String;

/// The result of one check.
#[derive(Default)]
struct CheckResult {
    problems: Vec<Problem>,
    /// Printed whether or not there are problems.
    report: String,
}

impl From<Vec<Problem>> for CheckResult {
    fn from(problems: Vec<Problem>) -> CheckResult {
        CheckResult { problems, report: String::new() }
    }
}

/// `cargo xtask verify`.
pub(crate) fn verify(session: &Session, design: Option<usize>, options: &Options) -> Result<Outcome> {
    let shard = Shard::read(options.shard.as_deref())?;
    let mut wrong = 0;
    for (i, entry) in session.catalogue.entries.iter().enumerate() {
        if design.is_some_and(|d| d != i) {
            continue;
        }
        if options.accept_starters {
            let copied = starters::accept(&session.place, &entry.folder)?;
            say(&format!(
                "{}: saved {copied} files as the pristine starters\n",
                entry.folder
            ));
        }
        if options.accept_matrix {
            matrix_page::accept(&session.place, entry)?;
        }
        say(&format!("{}\n", session.term.tone(Tone::Strong, &entry.folder)));
        if shard.mine() {
            wrong += part(session, "static checks", || {
                Ok(static_checks::check(&session.place, entry)?.into())
            })?;
        }
        if shard.mine() {
            wrong += part(session, "starters are pristine", || {
                Ok(starters::check(&session.place, entry)?.into())
            })?;
        }
        if !options.texts {
            wrong += compiled(session, entry, options, &shard)?;
        }
    }
    if let Some(summary) = shard.summary() {
        say(&format!("\n{summary}\n"));
    }
    if wrong == 0 {
        return Ok(Outcome::Done);
    }
    let noun = if wrong == 1 { "problem" } else { "problems" };
    say(&format!("\n{wrong} {noun} to fix\n"));
    Ok(Outcome::Failed)
}

/// Runs the checks that need compiling. Each solution step, wrong answer and alternative is one work item that covers
/// all seed sets, because margins are averaged across them.
fn compiled(session: &Session, entry: &Entry, options: &Options, shard: &Shard) -> Result<usize> {
    let (workspace, pools) = (&session.place, options.pools);
    let sandbox = sandbox::Sandbox::write(workspace, entry)?;
    // Recording the best values needs only the correct answers.
    let all = !options.accept_reached;
    if !all {
        say("  · skipping the starters and wrong answers; to check them, run again without --accept-reached\n");
    }
    let starters_are_ours = shard.mine() && all;
    let steps: Vec<usize> = (0..entry.manifest.steps.len()).filter(|_| shard.mine()).collect();
    let answers = shard.ours(&sandbox.answers);
    let alternatives = shard.ours(&sandbox.alternatives);
    let on = |what: &str| {
        if pools > 1 {
            format!("{what}, on {pools} sets of seeds")
        } else {
            what.to_owned()
        }
    };
    let mut wrong = 0;
    let mut reached = reached::Reached::default();
    let mut passing = Vec::new();
    if starters_are_ours {
        let name = "starters compile without warnings and fail as intended";
        wrong += part(session, name, || starters::run(workspace, entry, &sandbox))?;
    }
    if !steps.is_empty() {
        wrong += part(session, &on("solutions pass with enough margin"), || {
            starters::solutions(workspace, entry, &steps, pools, &mut reached)
        })?;
    }
    if !answers.is_empty() && all {
        wrong += part(
            session,
            &on("each wrong answer is rejected with the right diagnosis"),
            || matrix::check(entry, &sandbox, &answers, pools),
        )?;
    }
    if !alternatives.is_empty() {
        wrong += part(session, &on("alternative solutions pass"), || {
            alternatives::check(&sandbox, &alternatives, pools, &mut reached, &mut passing)
        })?;
    }
    // A single shard doesn't see every correct answer.
    if !shard.is_part() {
        wrong += part(session, "comparisons.toml is up to date", || {
            comparisons::check(
                workspace,
                entry,
                &sandbox,
                &mut reached,
                &mut passing,
                options.accept_reached,
            )
        })?;
        wrong += part(session, "reached.toml is up to date", || {
            reached.check(workspace, entry, options.accept_reached)
        })?;
        wrong += part(session, "prices.toml is up to date", || {
            prices::check(workspace, entry, &passing, options.accept_reached)
        })?;
        if !sandbox.libraries.is_empty() {
            wrong += part(session, "library-results.toml is up to date", || {
                library_results::check(workspace, entry, &sandbox, options.accept_reached)
            })?;
        }
    }
    for step in (0..entry.manifest.steps.len()).filter(|&i| entry.manifest.steps[i].customers.is_some() && shard.mine())
    {
        wrong += part(session, "each customer has a winner, and no answer wins both", || {
            customers::check(workspace, entry, step, &sandbox, pools)
        })?;
    }
    Ok(wrong)
}

/// Runs one check, prints its result and returns the number of problems.
fn part(session: &Session, name: &str, work: impl FnOnce() -> Result<CheckResult>) -> Result<usize> {
    let begun = Instant::now();
    if session.term.escapes {
        // Some checks take minutes, so show a progress line for the result to overwrite.
        say(&format!("  · {name} …\r"));
    }
    let found = work()?;
    let seconds = begun.elapsed().as_secs_f64();
    let mark = if found.problems.is_empty() {
        session.term.tone(Tone::Good, "✓")
    } else {
        session.term.tone(Tone::Bad, "✗")
    };
    let mut out = format!(
        "  {mark} {name}   {}\n",
        session.term.tone(Tone::Faint, &format!("{seconds:.1} s"))
    );
    for problem in &found.problems {
        for (i, line) in problem.lines().enumerate() {
            out += if i == 0 { "      - " } else { "        " };
            out += line;
            out.push('\n');
        }
    }
    out += &found.report;
    say(&out);
    Ok(found.problems.len())
}
