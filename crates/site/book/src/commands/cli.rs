//! Parses and dispatches the `cargo book` command line.

use crate::commands::{check, export, handouts, previews, serve, sync};
use crate::content::catalogue::Catalogue;
use crate::directives::Workbook;
use crate::directives::math::StrictKatex;
use crate::simulation::simulator::CacheMode;
use crate::simulation::{fingerprint, labs, simulator};
use crate::site::build;
use crate::support::site_url::SiteUrl;
use anyhow::{Context, Result, bail};
use clap::{Args, Parser, Subcommand};
use cli_support::text::plural;
use mdbook_preprocessor::{Preprocessor, parse_input};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Builds, serves and checks the book.
#[derive(Debug, Parser)]
#[command(
    name = "cargo book",
    bin_name = "cargo book",
    version,
    after_help = "With no command, `cargo book` serves the book. Example: cargo book --open\n\n\
        Environment:\n  \
        DSR_TRUST_CACHE=1  Make `build` and `check` use the committed results even if they are stale, as serving does\n  \
        DSR_LABS_DIR=DIR   Use the labs from `cargo xtask labs --out DIR` instead of the prebuilt ones\n  \
        DSR_NO_RELEASES=1  Leave out the links to downloads, because this repository publishes none"
)]
pub struct Cli {
    /// Folder that contains book.toml [default: the current folder or the nearest parent that has one]
    #[arg(long, value_name = "DIR", global = true)]
    root: Option<PathBuf>,
    #[command(flatten)]
    serve: ServeArgs,
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Args)]
struct ServeArgs {
    #[command(flatten)]
    server: dsr::server::Options,
    /// Open the book in the browser
    #[arg(long)]
    open: bool,
    /// Recompute the simulated results whose code has changed, instead of using the committed ones
    #[arg(long)]
    fresh: bool,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Build and serve the book, rebuilding on every change (the default command)
    #[command(after_help = "Example: cargo book serve --port 4000 --open")]
    Serve(ServeArgs),
    /// Build the book into a folder, unless the book there is up to date
    #[command(
        after_help = "Example: cargo book build --dest /tmp/book\n\nA successful build replaces the entire folder. If the folder is not empty and is not from an earlier build, nothing is written. To force a rebuild, delete the folder."
    )]
    Build {
        /// Output folder [default: build-dir in book.toml, which is target/book]
        #[arg(long, value_name = "DIR")]
        dest: Option<PathBuf>,
    },
    /// Build the book, check its links, anchors, titles, images, formulas and labs, and verify that it loads nothing
    /// from other hosts
    #[command(
        after_help = "Example: cargo book check\n\nEach error is printed as FILE:LINE: MESSAGE. The exit code is 1 if there are any errors."
    )]
    Check {
        /// Check the book in this folder instead of building it again
        #[arg(long, value_name = "DIR")]
        built: Option<PathBuf>,
    },
    /// Copy each design's text to its worksheets, slides, README and terminal pages, and check it without a build
    #[command(
        after_help = "Example: cargo book sync\n\nRun this after editing a question, a given, a brief, an essay or a Discuss page, or after `cargo book compute`, and commit the files that it updates. It keeps the answers in a worksheet. It also checks the data files and looks for retired terms; links, directives and formulas need `cargo book check`."
    )]
    Sync,
    /// Build the book, recomputing every simulated number and figure, and each lab's controls
    #[command(
        after_help = "Example: cargo book compute 04 ledger\n\nThis rewrites the committed results in crates/site/book/cache. `cargo xtask regenerate` calls it, and also rebuilds the labs."
    )]
    Compute {
        /// Update only the stale or missing results of these: a design's two-digit number, or `ledger`
        #[arg(value_name = "NAME")]
        names: Vec<String>,
        /// Leave the committed results alone, and fail if one is missing or differs from its recomputed value
        #[arg(long, conflicts_with = "names")]
        check: bool,
        /// Keep the committed results whose sources have not changed
        #[arg(long)]
        stale_only: bool,
        /// Output folder for the book [default: build-dir in book.toml, which is target/book]
        #[arg(long, value_name = "DIR")]
        dest: Option<PathBuf>,
    },
    /// Build the book and each agenda's booklet and slides with notes, as PDFs if Chromium is available
    #[command(
        after_help = "Example: cargo book handouts --dest ../handouts\n\nOpen handouts.html in that folder. To get PDFs, put Chromium or Chrome on your PATH, or set $CHROMIUM to its location. Otherwise, print the pages from any browser."
    )]
    Handouts {
        /// Output folder for the book and its handouts [default: target/handouts]
        #[arg(long, value_name = "DIR")]
        dest: Option<PathBuf>,
        /// Build the pages only, without PDFs
        #[arg(long)]
        no_pdf: bool,
    },
    /// Add preview images for shared links to a built book (needs Chromium)
    #[command(
        after_help = "Example: cargo book previews site --site-url https://example.org/book/\n\nPut Chromium or Chrome on your PATH, or set $CHROMIUM to its location. The next build into that folder removes the images."
    )]
    Previews {
        /// Folder written by `cargo book build`
        folder: PathBuf,
        /// Address at which the book will be published; sites that show previews need absolute URLs
        #[arg(long, value_name = "URL")]
        site_url: SiteUrl,
    },
    /// Make a PDF and an EPUB of the reader's book, without the pages for instructors
    #[command(
        after_help = "Example: cargo book export --only 05,glossary --site-url https://example.org/book/\n\nThis needs Node.js 26 or newer, and Chromium or Chrome on your PATH or in $CHROMIUM. Run `npm ci` first."
    )]
    Export(export::Options),
    /// Run a preprocessor for a plain `mdbook build` (called by mdBook; you do not need to run it yourself)
    #[command(
        after_help = "Example: cargo book preprocess workbook supports html\n\nWithout `supports`, the book is read as JSON from standard input and written to standard output."
    )]
    Preprocess {
        /// workbook or katex
        name: String,
        #[command(subcommand)]
        question: Option<Question>,
    },
    /// Print the name of each lab module and the hash of the sources that it is built from
    #[command(after_help = "Example: cargo book labs-hash")]
    LabsHash,
    /// Print the name of each lab module and its download size in KiB
    #[command(after_help = "Example: cargo book labs-size")]
    LabsSize,
    /// Fail if the committed labs or cached results are stale (only a release needs them to be fresh)
    #[command(after_help = "Example: cargo book check-generated")]
    CheckGenerated,
}

#[derive(Debug, Subcommand)]
enum Question {
    /// Exit with code 0 if the preprocessor supports the renderer
    Supports {
        /// Name of the renderer
        renderer: String,
    },
}

/// Runs the command.
///
/// # Errors
/// Returns an error to pass to [`report`].
pub fn run(cli: Cli) -> Result<ExitCode> {
    let root = || find_root(cli.root.as_deref());
    if cli.command.is_some() && (cli.serve.open || cli.serve.fresh || cli.serve.server != Default::default()) {
        bail!(
            "--allow-host, --fresh, --port and --open only apply when serving; put them after `serve`, or omit the command"
        );
    }
    match cli.command.unwrap_or(Command::Serve(cli.serve)) {
        Command::Serve(args) => {
            on_interrupt("\nStopped.", 0)?;
            let cache = if args.fresh {
                CacheMode::Checked
            } else {
                CacheMode::Trusted
            };
            serve::serve(&root()?, &args.server, args.open, &cache)?;
        }
        Command::Build { dest } => {
            on_interrupt("\nStopped; the previous build is unchanged.", 130)?;
            build_if_changed(&root()?, dest)?;
        }
        Command::Check { built } => {
            on_interrupt("\nStopped; the previous build is unchanged.", 130)?;
            return run_check(&root()?, built);
        }
        Command::Sync => run_sync(&root()?)?,
        Command::Compute { names, check, stale_only, dest } => {
            on_interrupt("\nStopped; the next build will compute whatever is missing.", 130)?;
            let mode = if check {
                CacheMode::Compared
            } else if !names.is_empty() {
                check_result_names(&root()?, &names)?;
                CacheMode::UpdateOnly(names)
            } else if stale_only {
                CacheMode::Update
            } else {
                CacheMode::Refresh
            };
            build_to(&root()?, dest, mode)?;
        }
        Command::Handouts { dest, no_pdf } => {
            on_interrupt("\nStopped.", 130)?;
            write_handouts(&root()?, dest, no_pdf)?;
        }
        Command::Previews { folder, site_url } => {
            let images = previews::add(&root()?, &folder, &site_url)?;
            println!("Added {} to {}.", plural(images, "preview image"), folder.display());
        }
        Command::Export(options) => {
            on_interrupt("\nStopped.", 130)?;
            let root = root()?;
            export::export(&root, &options, || build_if_changed(&root, None))?;
        }
        Command::Preprocess { name, question } => return preprocess(&name, question),
        Command::LabsHash => {
            for (module, fingerprint) in fingerprint::labs(&root()?)? {
                println!("{module} {fingerprint}");
            }
        }
        Command::LabsSize => {
            let scripts = labs::Scripts::load(&root()?, labs::Effort::Thorough)?;
            for (module, kib) in scripts.iter().flat_map(labs::Scripts::download_kib) {
                println!("{module} {kib}");
            }
        }
        Command::CheckGenerated => check_generated(&root()?)?,
    }
    Ok(ExitCode::SUCCESS)
}

/// Prints an error to the terminal.
pub fn report(e: &anyhow::Error) {
    eprintln!("{}", serve::error_text(e));
}

/// Builds the book unless it is up to date, and returns its folder.
fn build_if_changed(root: &Path, dest: Option<PathBuf>) -> Result<PathBuf> {
    let dest = build::absolute(&dest.map_or_else(|| build::default_folder(root), Ok)?)?;
    let cache = CacheMode::from_env();
    let Some(notices) = build::reuse(root, &dest, &cache, labs::Effort::Thorough) else {
        return Ok(build_to(root, Some(dest), cache)?.folder);
    };
    for notice in notices {
        eprintln!("{notice}");
    }
    println!("The book is up to date. Output: {}", dest.display());
    Ok(dest)
}

fn build_to(root: &Path, dest: Option<PathBuf>, cache: CacheMode) -> Result<build::BuildOutput> {
    let dest = dest.map_or_else(|| build::default_folder(root), Ok)?;
    println!("Building the book …");
    let built = build::build_with(root, &dest, cache, labs::Effort::Thorough, |swap| swap())
        .inspect_err(|_| eprintln!("The book was not built:"))?;
    println!("{} Output: {}", serve::summary(&built), built.folder.display());
    Ok(built)
}

fn write_handouts(root: &Path, dest: Option<PathBuf>, no_pdf: bool) -> Result<()> {
    let dest = dest.unwrap_or_else(|| root.join("target/handouts"));
    let chromium = if no_pdf { None } else { handouts::find_chromium() };
    println!("Building the book …");
    let list = handouts::write(root, &dest, chromium.as_deref())?;
    let pdfs = match (chromium, no_pdf) {
        (Some(_), _) => " Each one is also available as a PDF.",
        (None, true) => "",
        (None, false) => {
            " Chromium was not found, so there are no PDFs. Print the pages from any browser, or set CHROMIUM."
        }
    };
    println!(
        "Built {}. Open {} for the list.{pdfs}",
        plural(list, "handout"),
        dest.join(handouts::LIST).display()
    );
    Ok(())
}

fn check_result_names(root: &Path, names: &[String]) -> Result<()> {
    let known: Vec<_> = simulator::file_names(&Catalogue::load(root)?.designs).collect();
    match names.iter().find(|name| !known.contains(name)) {
        Some(name) => bail!("there are no results called “{name}”; available: {}", known.join(", ")),
        None => Ok(()),
    }
}

fn check_generated(root: &Path) -> Result<()> {
    let mut stale = simulator::stale_files(root, &Catalogue::load(root)?.designs)?;
    let modules = labs::stale_modules(root, &root.join(labs::PREBUILT))?;
    stale.extend(
        modules
            .iter()
            .map(|name| Path::new(labs::PREBUILT).join(format!("{name}.wasm"))),
    );
    if !stale.is_empty() {
        let list: String = stale.iter().map(|file| format!("  {}\n", file.display())).collect();
        bail!(
            "These generated files are stale:\n{list}`cargo xtask regenerate` refreshes them. CONTRIBUTING.md says which to commit."
        );
    }
    println!("The committed labs and cached results match the sources.");
    Ok(())
}

fn run_check(root: &Path, built: Option<PathBuf>) -> Result<ExitCode> {
    let folder = match built {
        Some(folder) if folder.join("index.html").is_file() => folder,
        Some(folder) => bail!(
            "there is no built book in {}; omit --built to build one",
            folder.display()
        ),
        None => build_to(root, None, CacheMode::from_env())?.folder,
    };
    let report = check::check(root, &folder)?;
    for finding in report.findings.iter() {
        eprintln!("{finding}");
    }
    let looked = format!("{} and {}", plural(report.pages, "page"), plural(report.links, "link"));
    if report.findings.is_empty() {
        println!("Checked {looked}: no errors.");
        return Ok(ExitCode::SUCCESS);
    }
    eprintln!("Checked {looked}: {}.", plural(report.findings.len(), "error"));
    Ok(ExitCode::FAILURE)
}

fn run_sync(root: &Path) -> Result<()> {
    let plan = sync::Plan::new(root)?;
    plan.apply(root)?;
    for (file, _) in &plan.updates {
        println!("Updated {}", file.display());
    }
    if plan.updates.is_empty() {
        println!("The worksheets, READMEs and terminal pages are up to date.");
    }
    for reminder in &plan.reminders {
        println!("{reminder}");
    }
    check::check_sources(root)?;
    println!("Checked the data files and the wording: no errors.");
    Ok(())
}

/// Implements mdBook's preprocessor protocol: an exit code for `supports RENDERER`, otherwise JSON in and out.
fn preprocess(name: &str, question: Option<Question>) -> Result<ExitCode> {
    let preprocessor: &dyn Preprocessor = match name {
        "workbook" => &Workbook(CacheMode::from_env()),
        "katex" => &StrictKatex,
        _ => bail!("unknown preprocessor “{name}”; use workbook or katex"),
    };
    if let Some(Question::Supports { renderer }) = question {
        return Ok(if renderer == "html" {
            ExitCode::SUCCESS
        } else {
            ExitCode::FAILURE
        });
    }
    let (ctx, book) = parse_input(std::io::stdin().lock()).context(
        "standard input is not valid mdBook 0.5 preprocessor input; upgrade mdBook, or build with `cargo book`",
    )?;
    let ours = mdbook_preprocessor::MDBOOK_VERSION;
    let line = |v: &str| v.split('.').take(2).map(str::to_string).collect::<Vec<_>>();
    if line(&ctx.mdbook_version) != line(ours) {
        bail!(
            "this is mdBook {}, but the book needs {ours}; build it with `cargo book`",
            ctx.mdbook_version
        );
    }
    // mdBook clears its output folder after preprocessing, so the scripts go into a git-ignored folder that it copies.
    if name == "workbook"
        && let Some(scripts) = labs::Scripts::load(&ctx.root, labs::Effort::Thorough)?
    {
        scripts.write(&ctx.root.join(&ctx.config.book.src))?;
    }
    let book = preprocessor.run(&ctx, book)?;
    if name == "workbook" {
        let src = ctx.root.join(&ctx.config.book.src);
        crate::simulation::exercises::Scripts::load(&ctx.root, CacheMode::from_env(), crate::directives::debate_sides)?
            .write(&src)?;
        crate::site::play_pages::write(&src, ctx.config.book.title.as_deref().unwrap_or_default())?;
    }
    serde_json::to_writer(std::io::stdout().lock(), &book)?;
    Ok(ExitCode::SUCCESS)
}

/// Installs a Ctrl-C handler that removes partial builds, prints a message and exits.
fn on_interrupt(say: &'static str, code: i32) -> Result<()> {
    ctrlc::set_handler(move || {
        build::clean_up();
        println!("{say}");
        cli_support::exit::now(code);
    })
    .context("cannot install the Ctrl-C handler")
}

/// The folder with `book.toml`: `--root`, the nearest ancestor, or the workspace this program was compiled in.
fn find_root(named: Option<&Path>) -> Result<PathBuf> {
    let has_book = |folder: &Path| folder.join("book.toml").is_file();
    if let Some(named) = named {
        if !has_book(named) {
            bail!("there is no book.toml in {}", named.display());
        }
        return Ok(dunce::canonicalize(named)?);
    }
    cli_support::root::find_containing(&["book.toml"])
        .context("there is no book.toml in the current folder or any parent folder")
}

#[cfg(test)]
mod tests {
    use super::*;
    use clap::CommandFactory;

    fn parse(args: &[&str]) -> Result<Cli, String> {
        Cli::try_parse_from(std::iter::once(&"cargo book").chain(args)).map_err(|e| e.to_string())
    }

    #[test]
    fn the_command_line_is_consistent() {
        Cli::command().debug_assert();
    }

    #[test]
    fn every_command_has_an_example() {
        for command in Cli::command().get_subcommands() {
            let help = command.get_after_help().map(ToString::to_string).unwrap_or_default();
            assert!(help.starts_with("Example: cargo book "), "{}", command.get_name());
        }
    }

    #[test]
    fn a_port_out_of_range_is_explained() {
        assert_eq!(parse(&["--port", "65535"]).unwrap().serve.server.port, Some(65535));
        assert_eq!(parse(&["--port", "0"]).unwrap().serve.server.port, Some(0));
        assert!(
            parse(&["--port", "-5"])
                .unwrap_err()
                .contains("port -5 is out of range")
        );
        for bad in ["65536", "70000", "--1", "http"] {
            let e = parse(&[&format!("--port={bad}")]).unwrap_err();
            assert!(e.contains("a number from 0 to 65535"), "{e}");
        }
    }

    #[test]
    fn serve_is_the_default_command() {
        assert!(parse(&["--open"]).unwrap().serve.open);
        assert!(
            matches!(parse(&["serve", "--port", "1"]).unwrap().command, Some(Command::Serve(a)) if a.server.port == Some(1))
        );
        assert!(parse(&["build", "--port", "1"]).is_err());
        let e = run(parse(&["--port", "1", "build"]).unwrap()).unwrap_err().to_string();
        assert!(e.contains("only apply when serving"), "{e}");
    }

    #[test]
    fn an_unknown_preprocessor_is_named() {
        assert!(
            preprocess("mermaid", None)
                .unwrap_err()
                .to_string()
                .contains("workbook or katex")
        );
        let supports = |r: &str| {
            format!(
                "{:?}",
                preprocess("katex", Some(Question::Supports { renderer: r.into() })).unwrap()
            )
        };
        assert_eq!(supports("html"), format!("{:?}", ExitCode::SUCCESS));
        assert_eq!(supports("epub"), format!("{:?}", ExitCode::FAILURE));
    }

    #[test]
    fn a_folder_without_a_book_is_named() {
        let dir = tempfile::tempdir().unwrap();
        let e = find_root(Some(dir.path())).unwrap_err().to_string();
        assert!(e.starts_with("there is no book.toml in "), "{e}");
    }
}
