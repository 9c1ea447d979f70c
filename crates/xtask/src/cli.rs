//! The command-line interface. `cargo learn` forwards `verify` here unchanged.

use crate::{ci, mutants, pack};
use clap::{Parser, Subcommand};
use command_args::verify;

/// Maintainers' tools: CI, releases and checks for authors.
#[derive(Parser)]
#[command(bin_name = "cargo xtask", version)]
pub(crate) struct Cli {
    #[command(subcommand)]
    pub(crate) task: Task,
}

#[derive(Subcommand)]
pub(crate) enum Task {
    /// Run the checks that every commit must pass
    #[command(after_help = "Examples:
  cargo xtask ci --quick
  cargo xtask ci lint test
  cargo xtask ci --no-deps book/check")]
    Ci {
        #[command(flatten)]
        args: ci::Args,
        /// Run only the Rust lints, the static checks and `cargo test-all`
        #[arg(long, conflicts_with = "parts")]
        quick: bool,
    },
    /// Run the checks that are too slow for every commit
    Nightly(ci::Args),
    #[command(after_help = verify::examples("cargo xtask"))]
    Verify(verify::Args),
    /// Compile the labs to WebAssembly
    #[command(
        after_help = "Example:\n  cargo xtask labs --out target/labs --reuse\n  DSR_LABS_DIR=target/labs cargo book"
    )]
    Labs(crate::labs::Args),
    /// Refresh the committed WebAssembly modules and cached results
    #[command(after_help = "Example:\n  cargo xtask regenerate 04 steps")]
    Regenerate {
        /// A design's two-digit number, `calculators`, `ledger`, `steps` or `system` [default: all that are stale]
        #[arg(value_name = "NAME")]
        names: Vec<String>,
        /// Refresh everything, to pick up a new compiler or release number
        #[arg(long, conflicts_with = "names")]
        all: bool,
    },
    /// Create a design's chapter, exercise, solution and model from a working template
    #[command(after_help = "Examples:\n  cargo xtask new-design 50-job-scheduler")]
    NewDesign {
        /// Design number and slug; neither can be changed later
        #[arg(value_name = "NN-slug")]
        folder: String,
    },
    /// Build the archive from which `dsr new` creates a learner's folder
    Pack(pack::Args),
    /// Remove solutions/ from this clone, to make a copy for a course
    RemoveSolutions,
    /// Check that the everyday commands share their compiled dependencies
    Features,
    /// Check that released answers still compile
    ReleasedAnswers {
        /// Design numbers [default: all]
        #[arg(value_name = "NN")]
        designs: Vec<String>,
        /// Instead, check that the released solutions, alternatives and worksheets pass the current tests
        #[arg(long)]
        run: bool,
    },
    /// Run mutation tests on the solutions or the engine
    Mutants(mutants::Args),
    /// Compare the simulator's instructions per event with the baseline
    Speed {
        /// Save the current counts as the new baseline
        #[arg(long)]
        accept: bool,
    },
    /// Time a cold build of the book against plain mdBook
    Compare {
        /// Reuse what the previous run compiled
        #[arg(long)]
        again: bool,
    },
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    #[test]
    fn definition_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn zero_seed_pools_are_rejected() {
        assert!(Cli::try_parse_from(["xtask", "verify", "--pools", "1"]).is_ok());
        assert!(Cli::try_parse_from(["xtask", "verify", "--pools", "0"]).is_err());
    }
}
