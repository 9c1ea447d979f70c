//! Decides, for one imported file, whether it replaces the folder's version. The other version goes to `kept/`.

use crate::archive::Files;
use crate::cli::Side;
use crate::folder::{self, Folder};
use crate::history::{self, Histories};
use crate::{records, release};
use anyhow::Result;
use std::cell::OnceCell;
use std::io::{self, IsTerminal};

/// What happened to a file. A path says where the version that lost was saved.
pub(crate) enum Merged {
    Same,
    Added,
    Replaced(String),
    Kept(String),
    /// Neither is newer, and nobody chose.
    Undecided(String),
}

/// Imports `name`, which is below the exercise or progress folder `home`.
pub(crate) fn merge(folder: &Folder, files: &Files, home: &str, name: &str, prefer: Option<Side>) -> Result<Merged> {
    let (file, theirs, ours) = (&name[home.len() + 1..], &files[name], folder.read(name)?);
    let our_hash = ours.as_deref().map(release::content_hash);
    let is_same = our_hash == Some(release::content_hash(theirs));
    let write = |name: &str, contents: &[u8]| folder::write_atomically(&folder.path(name), contents);
    let back_up = |contents: &[u8]| {
        let base_name = file.rsplit('/').next().unwrap_or(file);
        let kept = folder.numbered(&format!("{home}/kept"), base_name, contents)?;
        write(&kept, contents).map(|()| kept)
    };
    // Backups are numbered separately in each place, so a shared name is not a conflict.
    if file.starts_with("kept/") {
        return match ours {
            Some(_) if is_same => Ok(Merged::Same),
            Some(_) => back_up(theirs).map(|_| Merged::Added),
            None => write(name, theirs).map(|()| Merged::Added),
        };
    }

    let is_starter = our_hash == folder.content_hash(&format!("{home}/.starter/{file}"))?;
    let ours = ours.filter(|_| !is_starter);
    let history_file = format!("{home}/{}", history::FILE);
    let [mut histories, remote] = histories(folder, files, home)?;
    let local = histories.of(file, ours.as_deref());
    let remote = remote.of(file, Some(theirs));
    let has_diverged = !is_same && !remote.is_newer_than(&local) && !local.is_newer_than(&remote);
    let choice = OnceCell::new();
    let ask_once = || *choice.get_or_init(|| prefer.or_else(|| ask(name)));
    if let Some(ours) = ours.as_deref().filter(|_| has_diverged)
        && let Some(combined) = records::combine(file, ours, theirs, ask_once)
    {
        let backup = back_up(ours)?;
        if let Some(Some(Side::Local)) = choice.get() {
            back_up(theirs)?;
        }
        write(name, &combined)?;
        histories.set(file, &local.merge(&remote));
        write(&history_file, histories.to_text().as_bytes())?;
        return Ok(Merged::Replaced(backup));
    }
    let choose = || match (remote.is_newer_than(&local), local.is_newer_than(&remote)) {
        (true, _) => Some(Side::Imported),
        (_, true) => Some(Side::Local),
        _ => ask_once(),
    };
    let merged = match ours {
        _ if is_same => Merged::Same,
        None => Merged::Added,
        Some(ours) => match choose() {
            Some(Side::Imported) => Merged::Replaced(back_up(&ours)?),
            Some(Side::Local) => Merged::Kept(back_up(theirs)?),
            None => return Ok(Merged::Undecided(back_up(theirs)?)),
        },
    };
    if matches!(merged, Merged::Added | Merged::Replaced(_)) {
        write(name, theirs)?;
        histories.set(file, &remote.merge(&local));
    } else {
        histories.set(file, &local.merge(&remote));
    }
    write(&history_file, histories.to_text().as_bytes())?;
    Ok(merged)
}

/// The folder's and the import's histories of the files in `home`.
pub(crate) fn histories(folder: &Folder, files: &Files, home: &str) -> Result<[Histories; 2]> {
    let name = format!("{home}/{}", history::FILE);
    let local = folder.read_text(&name)?.unwrap_or_default();
    let imported = files.get(&name).map_or(&[][..], Vec::as_slice);
    let imported = folder::as_text(imported, format_args!("the imported {name}"))?;
    Ok([&local, imported].map(Histories::parse))
}

/// Asks which version to use, if there is a terminal to ask in.
fn ask(name: &str) -> Option<Side> {
    if !io::stdin().is_terminal() || !io::stderr().is_terminal() {
        return None;
    }
    eprint!("{name} differs, and neither version is known to be newer.\nUse the imported one? [y/n] ");
    match io::stdin().lines().next()?.ok()?.trim().to_lowercase().as_str() {
        "y" | "yes" => Some(Side::Imported),
        "n" | "no" => Some(Side::Local),
        _ => None,
    }
}
