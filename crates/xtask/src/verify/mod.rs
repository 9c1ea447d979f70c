//! For authors: proves that a design's starters, solutions, misconceptions and texts are what they should be.
//!
//! Every message says what is wrong, where, and how to mend it.

mod confusion;
mod folders;
mod generated;
mod hints;
mod limits;
mod manifest;
mod margins;
mod matrix;
mod programs;
mod reached;
mod rust_level;
mod shard;
mod starters;
mod styles;
mod texts;

use crate::Outcome;
use crate::Session;
use crate::steps::Entry;
use crate::term::{Tone, say};
use crate::workspace::Workspace;
use anyhow::Result;
use shard::Shard;
use std::time::Instant;

/// What is asked for.
pub(crate) struct Wanted {
    /// Independent pools of seeds, one after another; the tests read the number of theirs from `DSR_POOL`.
    pub(crate) pools: u64,
    /// Only the parts that compile nothing.
    pub(crate) texts: bool,
    /// `i/n`: only every n-th part of the work.
    pub(crate) shard: Option<String>,
    /// Nothing but what each limit can tell.
    pub(crate) only_limits: bool,
    /// Copy exercises/ over the pristine starters first.
    pub(crate) accept_starters: bool,
    /// Keep what right answers reach.
    pub(crate) accept_reached: bool,
    /// Write the table of wrong answers, misconceptions/README.md, first.
    pub(crate) accept_matrix: bool,
}

/// Makes what stands in an exercise's folder its pristine starter.
pub(crate) fn accept_starters(place: &Workspace, folder: &str) -> Result<()> {
    starters::accept(place, folder).map(drop)
}

/// One thing that is wrong, and how to mend it.
type Problem = String;

/// What one part found, with what it wants to say besides.
#[derive(Default)]
struct Part {
    problems: Vec<Problem>,
    /// Printed whether or not there are problems.
    report: String,
}

impl From<Vec<Problem>> for Part {
    fn from(problems: Vec<Problem>) -> Part {
        Part { problems, report: String::new() }
    }
}

/// `cargo learn verify`.
pub(crate) fn verify(session: &Session, design: Option<usize>, wanted: &Wanted) -> Result<Outcome> {
    let shard = Shard::read(wanted.shard.as_deref())?;
    let mut wrong = 0;
    for (i, entry) in session.catalogue.entries.iter().enumerate() {
        if design.is_some_and(|d| d != i) {
            continue;
        }
        if wanted.accept_starters {
            let copied = starters::accept(&session.place, &entry.folder)?;
            say(&format!(
                "{}: saved {copied} files as the pristine starters\n",
                entry.folder
            ));
        }
        if wanted.accept_matrix {
            confusion::accept(&session.place, entry)?;
        }
        say(&format!("{}\n", session.term.tone(Tone::Strong, &entry.folder)));
        if shard.mine() {
            wrong += part(session, "static checks", || {
                Ok(texts::check(&session.place, entry)?.into())
            })?;
        }
        if shard.mine() {
            wrong += part(session, "starters are pristine", || {
                Ok(starters::check(&session.place, entry)?.into())
            })?;
        }
        if !wanted.texts {
            wrong += compiled(session, entry, wanted, &shard)?;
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
    Ok(Outcome::NotYet)
}

/// The parts that compile and run. A step of the solution, a wrong answer and a style are a piece of work each, on all pools:
/// margins are means over the pools.
fn compiled(session: &Session, entry: &Entry, wanted: &Wanted, shard: &Shard) -> Result<usize> {
    let (place, pools) = (&session.place, wanted.pools);
    let made = generated::Sandbox::write(place, entry)?;
    if wanted.only_limits {
        return part(session, "each margin is larger than the noise", || {
            limits::check(place, entry, &made)
        });
    }
    // Right answers are all that this asks for.
    let all = !wanted.accept_reached;
    let starters_are_ours = shard.mine() && all;
    let steps: Vec<usize> = (0..entry.manifest.steps.len()).filter(|_| shard.mine()).collect();
    let answers = shard.ours(&made.answers);
    let styles = shard.ours(&made.styles);
    let on = |what: &str| {
        if pools > 1 {
            format!("{what}, on {pools} sets of seeds")
        } else {
            what.to_owned()
        }
    };
    let mut wrong = 0;
    let mut reached = reached::Reached::default();
    if starters_are_ours {
        let name = "starters compile without warnings and fail with their own todo!";
        wrong += part(session, name, || Ok(starters::run(place, entry, &made)?.into()))?;
    }
    if !steps.is_empty() {
        wrong += part(session, &on("solutions pass with enough margin"), || {
            starters::solutions(place, entry, &steps, pools, &mut reached)
        })?;
    }
    if !answers.is_empty() && all {
        wrong += part(
            session,
            &on("each wrong answer is rejected with the right diagnosis"),
            || matrix::check(entry, &made, &answers, pools),
        )?;
    }
    if !styles.is_empty() {
        wrong += part(session, &on("alternative solutions pass"), || {
            styles::check(&made, &styles, pools, &mut reached)
        })?;
    }
    // A shard does not see all of them.
    if !shard.is_part() {
        wrong += part(session, "reached.toml is up to date", || {
            reached.check(place, entry, wanted.accept_reached)
        })?;
    }
    Ok(wrong)
}

/// Runs one part and prints what it found; returns how many problems there are.
fn part(session: &Session, name: &str, work: impl FnOnce() -> Result<Part>) -> Result<usize> {
    let begun = Instant::now();
    if session.term.escapes {
        // Some parts take minutes; the line is written over when there is a result.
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
