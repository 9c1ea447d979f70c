//! `cargo learn system`, which `system-analyser` runs.

use clap::{Subcommand, ValueEnum};
use std::path::PathBuf;

/// The names of the analyser's examples, in its order. It doesn't compile if they differ.
pub const EXAMPLE_NAMES: [&str; 12] = [
    "checkout",
    "feed",
    "upload",
    "login",
    "telemetry",
    "retry-storm",
    "thundering-herd",
    "hung-redis",
    "queue-backlog",
    "rollback",
    "failover",
    "boutique",
];

const USAGE_EXAMPLES: &str = "Examples:
  cargo learn system --new
  cargo learn system import traces.json
  cargo learn system
  cargo learn system today.toml --against proposal.toml
  cargo learn system --fault db:frozen
  cargo learn system --format markdown > review.md
  cargo learn system --quick --check";

const IMPORT_EXAMPLES: &str = "Examples:
  cargo learn system import traces.json
  cargo learn system import traces/ --output shop.toml";

/// Evaluate your own system, described in a file, with the method's seven questions
#[derive(Debug, clap::Args)]
#[command(args_conflicts_with_subcommands = true, disable_help_subcommand = true, after_help = USAGE_EXAMPLES)]
pub struct Args {
    #[command(subcommand)]
    pub command: Option<Command>,
    /// The system description, in TOML
    #[arg(default_value = "my-system.toml")]
    pub file: PathBuf,
    /// Compare with another description, using the load, SLOs and faults of FILE
    #[arg(long, value_name = "OTHER")]
    pub against: Option<PathBuf>,
    /// Write an example description to FILE (never overwrites an existing file)
    #[arg(long, conflicts_with_all = ["against", "assumed", "seed"])]
    pub new: bool,
    /// The example that --new writes (default: checkout)
    #[arg(long, requires = "new", value_name = "EXAMPLE", value_parser = EXAMPLE_NAMES)]
    pub like: Option<String>,
    /// List the defaults used for omitted keys, without running the simulation
    #[arg(long, conflicts_with = "against")]
    pub assumed: bool,
    /// The random seed for the simulation
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub seed: u64,
    /// How to print the results
    #[arg(long, value_enum, default_value = "text", conflicts_with_all = ["new", "assumed"])]
    pub format: Format,
    /// Skip the best change and the sensitivity analysis, which take most of the time
    #[arg(long, conflicts_with_all = ["new", "assumed"])]
    pub quick: bool,
    /// Confirm and compare up to three changes, even with --quick
    #[arg(long, conflicts_with_all = ["new", "assumed", "against", "fault", "link"])]
    pub alternatives: bool,
    /// Run only this fault: a custom one, or an automatic one such as db:frozen (a wrong NAME lists them all)
    #[arg(long, value_name = "NAME", conflicts_with_all = ["new", "assumed", "against"])]
    pub fault: Option<String>,
    /// Exit with 1 if an SLO is missed or cannot be verified, or the system doesn't recover; with --against, checks OTHER
    #[arg(long, conflicts_with_all = ["new", "assumed"])]
    pub check: bool,
    /// Print a link that opens the description in the book at URL (default: the book on this machine)
    #[arg(
        long,
        value_name = "URL",
        num_args = 0..=1,
        require_equals = true,
        conflicts_with_all = ["new", "assumed", "against", "seed", "format", "quick", "fault", "check"]
    )]
    pub link: Option<Option<String>>,
}

#[derive(Clone, Copy, Debug, PartialEq, ValueEnum)]
pub enum Format {
    Text,
    Markdown,
    Json,
}

#[derive(Debug, Subcommand)]
pub enum Command {
    /// Draft a description from OTLP, Jaeger or Zipkin traces
    #[command(after_help = IMPORT_EXAMPLES)]
    Import(ImportArgs),
}

#[derive(Debug, clap::Args)]
pub struct ImportArgs {
    /// Traces in OTLP JSON or JSON Lines, Jaeger JSON or Zipkin v2 JSON, or a log from Java's logging-otlp exporter, up
    /// to 200 MB in total. A folder stands for the .json, .jsonl and .ndjson files in it and its subfolders
    #[arg(required = true, value_name = "FILE")]
    pub files: Vec<PathBuf>,
    /// Where to write the draft; never overwrites a file (default: imported.toml, or imported-2.toml and so on)
    #[arg(long, short, value_name = "DRAFT")]
    pub output: Option<PathBuf>,
}
