//! `cargo learn verify`, which is also `cargo xtask verify`.

use clap::value_parser;

/// The end of the help, for a `program` such as `cargo learn`.
pub fn examples(program: &str) -> String {
    format!(
        "This command needs a clone of the repository. A folder from `dsr new` doesn't include the authoring tools.

Examples:
  {program} verify
  {program} verify 02 --pools 50
  {program} verify --shard 2/4
  {program} verify 02 --accept-starters"
    )
}

/// For authors: verify starters, solutions, misconceptions, alternative solutions, hints and text
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Design number [default: all designs]
    #[arg(value_name = "NN")]
    pub design: Option<String>,
    /// Number of independent sets of seeds to test solutions and wrong answers on
    #[arg(long, value_name = "N", default_value_t = 1)]
    #[arg(value_parser = value_parser!(u64).range(1..=1000))]
    pub pools: u64,
    /// Run only shard I of N, to split the work across machines
    #[arg(long, value_name = "I/N")]
    pub shard: Option<String>,
    /// Run only the static checks, without compiling
    #[arg(long)]
    pub texts: bool,
    /// Save the current files in exercises/ as the pristine starters
    #[arg(long)]
    pub accept_starters: bool,
    /// Record the best results that correct answers achieve, which the checker uses to recognise real trade-offs
    #[arg(long)]
    pub accept_reached: bool,
    /// Regenerate the table of wrong answers in solutions/*/misconceptions/README.md
    #[arg(long)]
    pub accept_matrix: bool,
}
