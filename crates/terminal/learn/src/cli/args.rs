//! The command-line grammar. Doc comments here become the `--help` text.

use crate::{board, check, claim, customers, drill, lab, list, reading, replay, report};
use clap::{Parser, Subcommand};
use command_args::{grade, system, verify};
use std::path::PathBuf;

const AFTER_HELP: &str = "\
Examples:
  cargo learn                    show the next task and, in a terminal, check it on every save
  cargo learn check 02/operate   check one step once
  cargo learn check --help       show help for one command

Name a step by design and kind, as in 02/operate. 02/4, fan-out-search/operate and its file's path also work.
Symbols: ✓ passes, ✗ fails, ○ not checked yet.
Exit codes: 0 on success, 1 if a step does not pass yet, 2 for a usage error or any other error.
Plain `cargo test -p fan-out-search` runs the same checks without recording your progress.";

/// Guides you through the exercises. With no command, shows the next task and checks it on every save.
#[derive(Debug, Parser)]
#[command(name = "cargo learn", bin_name = "cargo learn", version, after_help = AFTER_HELP)]
pub(super) struct Cli {
    /// Show the task, check it once and exit
    #[arg(long)]
    pub(super) once: bool,
    #[command(subcommand)]
    pub(super) command: Option<Command>,
}

#[derive(Debug, Subcommand)]
pub(super) enum Command {
    /// List the designs and their steps, with time estimates and your progress
    #[command(after_help = "Examples:
  cargo learn list
  cargo learn list 06
  cargo learn list --out progress.json")]
    List {
        /// List only this design's steps
        #[arg(value_name = "NN")]
        target: Option<String>,
        /// Output format
        #[arg(long, value_enum, default_value_t)]
        format: list::Format,
        /// Write the list to a JSON file, which you can import on the book's “Your data” page
        #[arg(long, value_name = "FILE")]
        out: Option<PathBuf>,
    },

    /// Show the next task: what to do, which file to open and how to check it
    #[command(after_help = "Examples:
  cargo learn next")]
    Next,

    /// Check a step and show its verdict, or check a design's steps in order until one fails
    #[command(after_help = "Examples:
  cargo learn check
  cargo learn check 02/operate
  cargo learn check 02/operate --scorecard
  cargo learn check 02
  cargo learn check --all --format junit

Checking a complete worksheet commits it for good. In a terminal, it asks first.
If the input or the output is redirected, it doesn't ask.")]
    Check {
        /// A design, or one of its steps (default: the next step)
        #[arg(value_name = "NN[/step]")]
        target: Option<String>,
        /// Check every step of the design (or of all designs) and print one line per step; does not commit worksheets
        #[arg(long)]
        all: bool,
        /// After a pass, show every result, and compare it with other answers and your earlier passes
        #[arg(long, conflicts_with = "all")]
        scorecard: bool,
        /// Output format
        #[arg(long, value_enum, default_value_t)]
        format: check::Format,
    },

    /// After a choose or operate step passes, predict how your answer does in one new scenario
    #[command(after_help = "Examples:
  cargo learn claim 02/operate           show the question
  cargo learn claim 02/operate 40 80     commit a 90% interval, and see the result
  cargo learn claim 02/operate --rerun   after that, measure your current code in the same scenario")]
    Claim(claim::Args),

    /// Check a step, and see which of its two optional customers your answer satisfies
    #[command(after_help = "Examples:
  cargo learn customers 06/operate
  cargo learn customers 06/operate --view   which one we would serve, and why")]
    Customers(customers::Args),

    /// Show the next hint: first a question, then the idea, then the solution in words (asks before that one)
    #[command(after_help = "Examples:
  cargo learn hint
  cargo learn hint 02/operate")]
    Hint {
        /// A design, or one of its steps (default: the next step)
        #[arg(value_name = "NN[/step]")]
        target: Option<String>,
    },

    /// Check a step on every save, and show its verdict on one screen
    #[command(after_help = "Examples:
  cargo learn watch
  cargo learn watch 02/operate

Press ? for the keys, or q to quit. To commit a worksheet, press c.
If the output is redirected, verdicts are printed one after another.
If the input is redirected, each key also needs Enter, and saving a complete worksheet commits it.")]
    Watch {
        /// A design, or one of its steps (default: the next step)
        #[arg(value_name = "NN[/step]")]
        target: Option<String>,
    },

    /// Practise on a 15-minute incident or proposal, without writing Rust
    #[command(after_help = "Examples:
  cargo learn drill
  cargo learn drill show 01 --open
  cargo learn drill check 01")]
    Drill {
        #[command(subcommand)]
        command: Option<drill::Command>,
    },

    /// Run a design's lab in the terminal, with the same parameters, seed and results as in the book
    #[command(after_help = "Examples:
  cargo learn lab 02
  cargo learn lab 02 --parameters
  cargo learn lab 02 --scenario every-leaf-slow
  cargo learn lab 02 hedge_after=30 --seed 8")]
    Lab(lab::Args),

    /// Generate a page with the charts and results of one run of your answer
    #[command(after_help = "Examples:
  cargo learn replay 02/operate --open
  cargo learn replay 02/operate --test keeps_extra_work_within_the_limit_in_a_storm --seed 7")]
    Replay(replay::Args),

    /// Show our solution as a diff against your answer, with the reasoning (asks for confirmation if the step is
    /// unsolved)
    #[command(after_help = "Examples:
  cargo learn solution 02/operate
  cargo learn solution races/leases_1")]
    Solution {
        /// A design, one of its steps, or a race
        #[arg(value_name = "NN[/step]")]
        target: String,
        /// Show the solution even if the step is unsolved
        #[arg(long)]
        anyway: bool,
    },

    /// Read a design's debate and discussion prompts, with our answers hidden until you ask for them
    #[command(after_help = "Examples:
  cargo learn discuss 02
  cargo learn discuss 02 --show cases   the case for each side of the debate
  cargo learn discuss 02 --show 3       our answer to prompt 3")]
    Discuss(reading::Args),

    /// Read a design's essay (the capstone's debrief), which gives away its results and steps
    #[command(after_help = "Examples:
  cargo learn debrief 02
  cargo learn debrief 02 --show a       the answer to the first figure's question
  cargo learn debrief 02 --show 1       the first section of further detail
  cargo learn debrief 02 --answers | less")]
    Debrief(reading::Args),

    /// Restore the starter files; your version is saved in the exercise's kept/ folder
    #[command(after_help = "Examples:
  cargo learn reset 02/operate
  cargo learn reset 02
  cargo learn reset races/leases_1")]
    Reset {
        /// A design, one of its steps, or a race
        #[arg(value_name = "NN[/step]")]
        target: String,
    },

    /// Put back a step's latest passing answer, or a version from kept/; the version that it replaces is saved there
    #[command(after_help = "Examples:
  cargo learn restore 02/operate
  cargo learn restore exercises/02-fan-out-search/kept/worksheet.1.toml
  cargo learn restore exercises/races/kept/leases_1.1.rs")]
    Restore {
        /// A step, or a numbered file in an exercise's kept/ folder
        #[arg(value_name = "NN/step|FILE")]
        version: PathBuf,
    },

    /// Show the status of a design's worksheet, or import one exported from the book
    #[command(after_help = "Examples:
  cargo learn worksheet 02
  cargo learn worksheet 02 --import worksheet-02.toml")]
    Worksheet {
        /// A design
        #[arg(value_name = "NN")]
        target: String,
        /// Import this worksheet; if you have already committed predictions, those are still the ones scored
        #[arg(long, value_name = "FILE")]
        import: Option<PathBuf>,
    },

    /// Show how often your 90% intervals contained the result, and your interval score (lower is better), across all
    /// designs
    #[command(after_help = "Examples:
  cargo learn calibration
  cargo learn calibration --svg calibration.svg")]
    Calibration {
        /// Also write a chart to this file
        #[arg(long, value_name = "FILE")]
        svg: Option<PathBuf>,
    },

    /// Build a page that compares a group's worksheets, with the most disputed questions first
    #[command(after_help = "Examples:
  cargo learn board worksheets/
  cargo learn board a.toml b.toml --out board.html
  cargo learn board worksheets/ --reveal")]
    Board(board::Args),

    /// Show your course points; a solved step earns one point per minute of its time estimate
    #[command(after_help = "Examples:
  cargo learn report
  cargo learn report --format csv > points.csv")]
    Report {
        /// Output format
        #[arg(long, value_enum, default_value_t)]
        format: report::Format,
    },

    /// Draft a bug report about a verdict you think is wrong, including your answer and tool versions
    #[command(after_help = "Examples:
  cargo learn dispute 02/operate")]
    Dispute {
        /// A design, or one of its steps
        #[arg(value_name = "NN[/step]")]
        target: String,
    },

    /// Export your answers, worksheets and progress as a zip file
    #[command(after_help = "Examples:
  cargo learn export
  cargo learn export my-answers.zip")]
    Export {
        /// The zip file to create; an existing file is never overwritten
        #[arg(default_value = "my-answers.zip")]
        file: PathBuf,
    },

    /// Check your setup (Rust, disk space, editor) and suggest fixes
    #[command(after_help = "Examples:
  cargo learn doctor
  cargo learn doctor --branch my-answers")]
    Doctor {
        /// Also create a git branch with this name for your answers, or switch to it
        #[arg(long, value_name = "NAME")]
        branch: Option<String>,
    },

    // Other programs run these three, and `command-args` has their help.
    System(system::Args),
    Grade(grade::Args),
    #[command(after_help = verify::examples("cargo learn"))]
    Verify(verify::Args),
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn the_command_line_is_consistent_and_every_command_has_an_example() {
        Cli::command().debug_assert();
        for command in Cli::command().get_subcommands() {
            let help = command.get_after_help().map(ToString::to_string).unwrap_or_default();
            assert!(
                help.contains(&format!("cargo learn {}", command.get_name())),
                "{}",
                command.get_name()
            );
        }
    }
}
