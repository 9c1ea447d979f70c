//! The authors' commands, with their help and examples.

use clap::{Arg, ArgAction, Command, value_parser};

/// The command line, as `cargo learn` hands it over.
pub(crate) fn command() -> Command {
    Command::new("cargo learn")
        .bin_name("cargo learn")
        .version(env!("CARGO_PKG_VERSION"))
        .subcommand_required(true)
        .subcommand(
            verb(
                "verify",
                "For authors: check starters, solutions, misconceptions, alternative solutions, hints and text",
                "cargo learn verify\n  cargo learn verify 02 --pools 50\n  cargo learn verify --shard 2/4\n  cargo learn verify 02 --accept-starters",
            )
            .arg(Arg::new("design").value_name("NN").help("Design number [default: all designs]"))
            .arg(
                Arg::new("pools")
                    .long("pools")
                    .value_name("N")
                    .value_parser(value_parser!(u64).range(1..=1000))
                    .default_value("1")
                    .visible_alias("seeds")
                    .help("Number of independent sets of seeds to test solutions and wrong answers on"),
            )
            .arg(
                Arg::new("shard")
                    .long("shard")
                    .value_name("I/N")
                    .help("Run only shard I of N, to split the work across machines"),
            )
            // Retired, but still parsed so that the error can say what to use instead.
            .arg(Arg::new("random").long("random").hide(true))
            .arg(
                Arg::new("limits")
                    .long("limits")
                    .action(ArgAction::SetTrue)
                    .help("Only measure how far a result must be from each limit to pass or fail reliably, and write the margins to solutions/*/limits.md"),
            )
            .arg(
                Arg::new("texts")
                    .long("texts")
                    .action(ArgAction::SetTrue)
                    .help("Run only the static checks, without compiling"),
            )
            .arg(
                Arg::new("accept")
                    .long("accept-starters")
                    .action(ArgAction::SetTrue)
                    .help("Save the current files in exercises/ as the pristine starters"),
            )
            .arg(
                Arg::new("reached")
                    .long("accept-reached")
                    .action(ArgAction::SetTrue)
                    .help("Record the best results that correct answers achieve, which the checker uses to recognise real trade-offs"),
            )
            .arg(
                Arg::new("matrix")
                    .long("accept-matrix")
                    .action(ArgAction::SetTrue)
                    .help("Regenerate the table of wrong answers in solutions/*/misconceptions/README.md"),
            ),
        )
        .subcommand(
            verb(
                "new-design",
                "For authors: create a design's chapter, exercise, solution and model from a working template",
                "cargo learn new-design 09-quorum-store",
            )
            .arg(
                Arg::new("folder")
                    .value_name("NN-slug")
                    .required(true)
                    .help("Design number and slug; neither can be changed later"),
            ),
        )
}

fn verb(name: &'static str, about: &'static str, examples: &'static str) -> Command {
    Command::new(name)
        .about(about)
        .after_help(format!("Examples:\n  {examples}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_command_line_is_consistent_and_no_pool_is_none() {
        command().debug_assert();
        assert!(
            command()
                .try_get_matches_from(["cargo learn", "verify", "--pools", "0"])
                .is_err()
        );
    }
}
