//! `dsr`: lays out the workbook in a learner's folder, shows its book, and brings newer releases into it.
//!
//! It carries one release, packed by `.ci/pack`, and asks no server for anything. See `docs/releasing.md`.

mod archive;
mod bundle;
mod change;
mod cli;
mod folder;
mod import;
mod news;
mod release;

use anyhow::{Result, bail};
use clap::Parser;
use cli::Command;
use folder::{Folder, OWN};
use release::{LIST, Release};
use std::fs;
use std::io::{IsTerminal, Write};
use std::path::Path;
use std::process::ExitCode;

fn main() -> ExitCode {
    match run() {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::from(2)
        }
    }
}

fn run() -> Result<()> {
    if std::env::args_os().nth(1).is_some_and(|word| word == "learn") {
        bail!("to start the exercises, run `cargo learn` in your workbook folder");
    }
    match Command::parse() {
        Command::New { folder, source } => say(&new(&folder, &Release::open(source.from.as_deref())?)?),
        Command::Update { folder, source } => update(&Folder::find(&folder)?, source.from.as_deref())?,
        Command::Bundle { file, source } => say(&bundle::bundle(Release::open(source.from.as_deref())?, &file)?),
        Command::Import { answers } => {
            let folder = Folder::above(Path::new("."))?;
            settle(&folder)?;
            say(&import::import(&folder, &answers)?);
        }
        Command::Read { folder, server, no_open } => {
            let folder = Folder::find(&folder)?;
            settle(&folder)?;
            let open = !no_open && std::io::stdout().is_terminal();
            dsr::read::read(&folder.0, &server, open)?;
        }
    }
    Ok(())
}

/// Whoever has stopped listening stops nothing.
fn say(text: &str) {
    let _ = std::io::stdout().write_all(text.as_bytes());
}

fn new(place: &Path, release: &Release) -> Result<String> {
    let (folder, shown) = (Folder(place.to_owned()), place.display());
    if folder.path(LIST).is_file() {
        bail!("{shown} is already a workbook folder; run `dsr update` there to update it to this release");
    }
    let around = std::path::absolute(place)
        .ok()
        .and_then(|p| Folder::find(p.parent()?).ok());
    if let Some(around) = around {
        bail!(
            "{} is a workbook folder; create the new one outside it",
            around.0.display()
        );
    }
    // One that was interrupted goes on. A repository without files, and what the Finder leaves, are in nobody's way.
    let harmless = |entry: fs::DirEntry| {
        [OWN, change::PROBE, ".git", ".DS_Store"]
            .iter()
            .any(|n| entry.file_name() == *n)
    };
    let empty = fs::read_dir(place).is_ok_and(|entries| entries.flatten().all(harmless));
    let was_there = place.exists();
    if was_there && !empty && !change::is_unfinished(&folder) {
        bail!("{shown} already exists and is not an empty folder; choose another name");
    }
    let lay_out = || {
        fs::create_dir_all(folder.path(OWN)).map_err(|e| folder::not_written(place, &e))?;
        let _lock = folder.lock()?;
        change::finish(&folder)?;
        change::bring(&folder, release).inspect_err(|_| {
            if !folder.path(LIST).is_file() && !change::is_unfinished(&folder) {
                let _ = fs::remove_dir_all(folder.path(OWN));
            }
        })
    };
    lay_out().inspect_err(|_| drop((!was_there).then(|| fs::remove_dir(place))))?;
    let cd = match shown.to_string() {
        here if here == "." => String::new(),
        plain if plain.chars().all(|c| c.is_alphanumeric() || "-_./".contains(c)) => format!("  cd {plain}\n"),
        other if cfg!(windows) => format!("  cd \"{other}\"\n"),
        other => format!("  cd '{}'\n", other.replace('\'', r"'\''")),
    };
    Ok(format!(
        "Your workbook is ready (release {}). Next steps:\n\n{cd}  dsr read       # open the book and start with design 01\n  cargo learn    # run the exercises (in a second terminal)\n",
        release.version
    ))
}

fn update(folder: &Folder, from: Option<&Path>) -> Result<()> {
    let release = &Release::open(from)?;
    let _lock = folder
        .lock()
        .map_err(|e| anyhow::anyhow!("{e:#}. Nothing was changed"))?;
    let finished = finish(folder)?;
    let list = folder.list()?;
    let (has, offered) = (list.version, release.version);
    // What a course or a bundle has added is not taken away in passing.
    let is_other = from.is_none() && has == offered && list != release.list();
    if finished && (has > offered || is_other) {
        return Ok(());
    } else if has > offered {
        bail!(
            "this folder is on release {has}, which is newer than {offered}; nothing was changed. Stop `dsr read` if it is running, then install the latest dsr"
        );
    } else if is_other {
        bail!(
            "this folder is on a course or bundle edition of release {has}, and this dsr has no newer release; nothing was changed. \
             To update from the course or bundle, or to restore missing files, run `dsr update --from FILE`"
        );
    }
    let (change, count) = change::bring(folder, release)?;
    if change.old != change.new {
        say(&news::of_update(folder, &change)?);
    } else if count > 0 {
        say(&format!(
            "Restored {} missing from this folder (release {has}).\n",
            news::files(count)
        ));
    } else if !finished {
        say(&format!(
            "This folder is already on release {has}. To get a newer release, stop `dsr read` if it is running, install the latest dsr the same way you installed this one, then run `dsr update` again.\n"
        ));
    }
    Ok(())
}

/// Brings an interrupted update to its end, and says what it changed. False when there was none.
fn finish(folder: &Folder) -> Result<bool> {
    let Some(change) = change::finish(folder)? else {
        return Ok(false);
    };
    say("Finished an update that had been interrupted.\n");
    if change.old != change.new {
        say(&news::of_update(folder, &change)?);
    }
    Ok(true)
}

/// The same for a command that otherwise needs no lock, and so works in a folder that cannot be written.
fn settle(folder: &Folder) -> Result<()> {
    if change::is_unfinished(folder) {
        let _lock = folder.lock()?;
        finish(folder)?;
    }
    Ok(())
}
