//! The command line.

use clap::{Arg, ArgAction, Command, crate_version, value_parser};
use std::path::PathBuf;

pub(crate) fn command() -> Command {
    let path = |name, shown, help| {
        let arg = Arg::new(name).value_name(shown).help(help);
        arg.value_parser(value_parser!(PathBuf))
    };
    let from = || {
        let help = "Take the release from a workbook.zip.xz or a bundle [default: the one that dsr carries]";
        path("from", "FILE", help).long("from")
    };
    let folder = || {
        path(
            "folder",
            "FOLDER",
            "The workbook's folder [default: the one that you are in]",
        )
    };
    let verb = |name, about, example: &str| {
        Command::new(name)
            .about(about)
            .after_help(format!("Example: {example}"))
    };
    let port = Arg::new("port").long("port").value_name("N");
    let port = port.help("Port on 127.0.0.1; 0 picks a free one [default: 3000, or the next free one]");
    let no_open = Arg::new("no-open").long("no-open").action(ArgAction::SetTrue);
    Command::new("dsr")
        .version(crate_version!())
        .about("Distributed Systems Reasoning: a workbook for engineers who want to judge distributed systems")
        .after_help("To begin: dsr new my-workbook")
        .subcommand_required(true)
        .arg_required_else_help(true)
        .subcommands([
            verb(
                "new",
                "Lay out the book and its exercises in a new folder",
                "dsr new my-workbook",
            )
            .args([path("folder", "FOLDER", "A new or empty folder").required(true), from()]),
            verb("read", "Show the book in the browser", "dsr read --port 4000").args([
                folder(),
                port.value_parser(dsr::server::port).allow_negative_numbers(true),
                no_open.help("Only say the address"),
            ]),
            verb(
                "update",
                "Bring this release into a folder; all that you wrote stays",
                "dsr update",
            )
            .args([folder(), from()]),
            verb(
                "import",
                "Take over your answers from elsewhere",
                "dsr import ../my-answers.zip",
            )
            .arg(
                path(
                    "answers",
                    "ANSWERS",
                    "A clone, another folder, or a zip of `cargo learn export`",
                )
                .required(true),
            ),
            verb(
                "bundle",
                "Pack a folder that needs no network, for a class",
                "dsr bundle day.zip",
            )
            .args([path("file", "FILE.zip", "The zip to write").required(true), from()]),
        ])
}
