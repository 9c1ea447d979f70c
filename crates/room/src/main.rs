//! `cargo room`: a room's answers, from its phones to the wall.
//!
//! | module | holds |
//! |---|---|
//! | [`store`] | who is there and what they committed, on disk before anybody is told so |
//! | [`stage`] | what the room is doing, and how the instructor changes it |
//! | [`room`] | the rules: who may join, and what counts as a commit |
//! | [`views`] | what a phone, the wall and the instructor each get to see |
//! | [`routes`], [`door`] | the same over HTTP; connections, and how much one address may ask |
//! | [`address`] | where it listens |
//! | [`trial`] | many phones on this machine, and a server that is killed |

mod address;
mod door;
mod room;
mod routes;
mod stage;
mod store;
mod trial;
mod views;

use anyhow::{Context, Result, ensure};
use clap::{Args, Parser, Subcommand};
use std::net::IpAddr;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::sync::Arc;
use workbook::steps::Catalogue;
use workbook::workspace::Workspace;

/// Collect a class's answers from their phones and show them on the projector
#[derive(Parser)]
#[command(name = "cargo room", bin_name = "cargo room", args_conflicts_with_subcommands = true)]
struct Line {
    #[command(subcommand)]
    other: Option<Other>,
    #[command(flatten)]
    open: Open,
}

#[derive(Args)]
struct Open {
    /// Accept connections from phones on ADDRESS, or on this machine's private network address if ADDRESS is omitted
    #[arg(long, value_name = "ADDRESS")]
    listen: Option<Option<IpAddr>>,
    /// Port to listen on
    #[arg(long, default_value_t = 4000)]
    port: u16,
    /// Issue N join codes, one per seat, so that nobody can answer twice
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=room::MOST as i64))]
    seats: Option<u16>,
    /// File in which to save the room's participants and answers; use a different file for each class [default: .learn/room.sqlite]
    #[arg(long)]
    file: Option<PathBuf>,
    /// Folder containing the built book [default: build the book at startup]
    #[arg(long, value_name = "FOLDER")]
    book: Option<PathBuf>,
    /// Run the simulator only when an answer is revealed
    #[arg(long, hide = true)]
    lazy: bool,
}

#[derive(Subcommand)]
enum Other {
    /// Load-test a temporary room with simulated phones, on this machine only
    Trial(trial::Wish),
}

#[tokio::main]
async fn main() -> ExitCode {
    let line = Line::parse();
    let done = async {
        rlimit::increase_nofile_limit(16_384)
            .context("cannot raise the limit on open files, which caps the number of connections")?;
        match line.other {
            Some(Other::Trial(wish)) => trial::run(wish).await,
            None => open(line.open).await,
        }
    };
    match done.await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Formats a count with its noun: `1 phone`, `2 phones`.
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}

/// The book, as it is today.
fn built(place: &Workspace) -> Result<PathBuf> {
    let cargo = std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into());
    let book = place.root.join("target/book");
    let done = Command::new(cargo)
        .args(["book", "build", "--dest"])
        .arg(&book)
        .current_dir(&place.root)
        .status();
    ensure!(
        done.is_ok_and(|done| done.success()),
        "cannot build the book; see the errors above, or pass an already built book with --book"
    );
    Ok(book)
}

async fn open(wish: Open) -> Result<()> {
    let place = Workspace::find()?;
    let catalogue = Catalogue::load(&place.root)?;
    let listeners = address::listen(wish.listen, wish.port).await?;
    let file = wish.file.unwrap_or_else(|| place.records.join("room.sqlite"));
    let mut store =
        store::Store::open(&file).with_context(|| format!("cannot open the room file {}", file.display()))?;
    store.seat(wish.seats.unwrap_or(0).into())?;
    let book = wish.book.map_or_else(|| built(&place), Ok)?;
    ensure!(
        book.is_dir(),
        "no book found in {}; run `cargo book build` and pass its output folder to --book",
        book.display()
    );

    let (here, there) = (listeners[0].local_addr()?, listeners[listeners.len() - 1].local_addr()?);
    println!(
        "The room is saved in {}. So far it has {} and {}.\n",
        file.display(),
        counted(store.joined(), "participant"),
        counted(store.commits.len(), "worksheet")
    );
    println!("  instructor   http://{here}/lead#{}", store.keys.lead);
    println!("  projector    http://{here}/wall#{}", store.keys.wall);
    let room = room::Room::new(place, catalogue, store, format!("http://{there}/"))?;
    println!("  phones       {}\n", room.invitation());
    match there.ip().is_loopback() {
        true => println!("Only this machine can reach the room. To let phones connect, restart with --listen."),
        false => println!("Listening on {there}. Anyone on that network can reach the room."),
    }
    println!("Ctrl-C stops the server. Run the same command again to resume where you left off.");

    let shared = Arc::new(routes::Shared::new(room, wish.lazy));
    Arc::clone(&shared).prepare();
    let app = routes::app(shared, &book);
    tokio::task::JoinSet::from_iter(listeners.into_iter().map(|listener| door::serve(listener, app.clone())))
        .join_all()
        .await;
    Ok(())
}
