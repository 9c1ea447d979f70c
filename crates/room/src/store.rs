//! Who is there and what they committed. Each change is on the disk before it is made in memory, and so before anybody hears of it.

use crate::stage::Stage;
use anyhow::{Context, Result, bail, ensure};
use rusqlite::{Connection, ErrorCode, params};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::path::Path;

/// Version of the file's format.
const SCHEMA: u32 = 1;

pub(crate) const ROOM_CODE_LEN: usize = 6;
pub(crate) const SEAT_CODE_LEN: usize = 8;
pub(crate) const PERSONAL_CODE_LEN: usize = 10;

/// A code that nobody guesses, of signs that nobody mistakes for each other: five bits each.
pub(crate) fn code(signs: usize) -> String {
    let mut bytes = vec![0; signs];
    getrandom::fill(&mut bytes).expect("the operating system should provide random numbers");
    bytes
        .iter()
        .map(|byte| char::from(b"ABCDEFGHJKLMNPQRSTUVWXYZ23456789"[usize::from(byte % 32)]))
        .collect()
}

/// What opens the room's pages.
#[derive(Deserialize, Serialize)]
pub(crate) struct Keys {
    pub(crate) lead: String,
    pub(crate) wall: String,
    /// What a phone needs to get in, where there are no seats.
    pub(crate) room: String,
}

/// A phone, or a seat.
#[derive(Clone, Deserialize, Serialize)]
pub(crate) struct Person {
    /// Whoever shows it is this person: the code of a seat, or what a phone has made up.
    pub(crate) key: String,
    /// Counted from 1.
    pub(crate) seat: Option<usize>,
    /// None for a seat that nobody has taken.
    pub(crate) name: Option<String>,
    /// The code of the group that they would begin.
    pub(crate) own_group: String,
    /// Who began the group that they are in, by their place among the people.
    pub(crate) group: Option<usize>,
    /// Set by the instructor. Rows are only flagged, so that indices stay valid and removal can be undone.
    #[serde(default)]
    pub(crate) removed: bool,
}

impl Person {
    pub(crate) fn new(key: String, seat: Option<usize>) -> Person {
        Person { key, seat, name: None, own_group: code(6), group: None, removed: false }
    }

    /// The code that lets this person rejoin from another browser: a seat's code, or the end of a phone's key.
    pub(crate) fn personal_code(&self) -> &str {
        &self.key[self.key.len().saturating_sub(PERSONAL_CODE_LEN)..]
    }
}

/// The answer to one question.
#[derive(Clone, Deserialize, Serialize)]
pub(crate) struct Answer {
    pub(crate) id: String,
    pub(crate) low: f64,
    pub(crate) high: f64,
    pub(crate) reason: String,
}

/// A sheet that is frozen.
#[derive(Clone, Deserialize, Serialize)]
pub(crate) struct Commit {
    /// The design's folder.
    pub(crate) design: String,
    /// Who sent it, by their place among the people.
    pub(crate) by: usize,
    /// The group that it is for, if any.
    pub(crate) group: Option<usize>,
    /// Whose it is: the sender's, and theirs who were in that group while the room was at this design.
    pub(crate) owners: Vec<usize>,
    /// Did it come after an answer was shown? Then it goes home, and on the wall only if the instructor says so.
    pub(crate) late: bool,
    /// See [`Person::removed`].
    #[serde(default)]
    pub(crate) removed: bool,
    pub(crate) answers: Vec<Answer>,
}

/// The room's file, and all that it says. It is changed through the methods alone.
pub(crate) struct Store {
    file: Connection,
    pub(crate) keys: Keys,
    pub(crate) stage: Stage,
    pub(crate) people: Vec<Person>,
    pub(crate) commits: Vec<Commit>,
}

/// Each thing is a row: its kind, its place among those, and what it is as JSON.
fn put(file: &Connection, kind: &str, place: usize, thing: &impl Serialize) -> Result<()> {
    let row = params![kind, i64::try_from(place)?, serde_json::to_string(thing)?];
    file.execute("INSERT OR REPLACE INTO things VALUES (?1, ?2, ?3)", row)
        .context("cannot write to the room file; check whether the disk is full")?;
    Ok(())
}

fn set<T>(things: &mut Vec<T>, place: usize, thing: T) {
    match things.get_mut(place) {
        Some(known) => *known = thing,
        None => things.push(thing),
    }
}

fn all<T: DeserializeOwned>(file: &Connection, kind: &str) -> Result<Vec<T>> {
    let mut query = file.prepare("SELECT json FROM things WHERE kind = ?1 ORDER BY place")?;
    let rows = query.query_map([kind], |row| row.get::<_, String>(0))?;
    rows.map(|json| Ok(serde_json::from_str(&json?)?)).collect()
}

impl Store {
    /// Opens a room, or begins one.
    pub(crate) fn open(path: &Path) -> Result<Store> {
        std::fs::create_dir_all(path.parent().unwrap_or(path))?;
        let file = Connection::open(path)?;
        // The lock is kept until the program ends; each write waits for the disk, also on macOS.
        // Without TRUNCATE, exclusive mode would leave old pages, and the names in them, in the journal.
        let begun = file.execute_batch(
            "PRAGMA locking_mode = EXCLUSIVE; PRAGMA synchronous = FULL; PRAGMA fullfsync = ON;
             PRAGMA journal_mode = TRUNCATE; BEGIN EXCLUSIVE",
        );
        match begun.as_ref().err().and_then(rusqlite::Error::sqlite_error_code) {
            Some(ErrorCode::DatabaseBusy) => {
                bail!("it is already open in another terminal; stop that `cargo room` first")
            }
            Some(ErrorCode::NotADatabase) => bail!("it is not a room file; choose another file with --file"),
            _ => begun?,
        }
        let number = |query: &str| file.query_row(query, [], |row| row.get::<_, u32>(0));
        if number("SELECT count(*) FROM sqlite_schema")? == 0 {
            file.execute_batch(&format!(
                "CREATE TABLE things (kind TEXT, place INTEGER, json TEXT NOT NULL, PRIMARY KEY (kind, place)); PRAGMA user_version = {SCHEMA}"
            ))?;
            put(
                &file,
                "keys",
                0,
                &Keys { lead: code(26), wall: code(26), room: code(ROOM_CODE_LEN) },
            )?;
        }
        let schema = number("PRAGMA user_version")?;
        ensure!(
            schema == SCHEMA,
            "it uses schema {schema}, but this version only reads schema {SCHEMA}; choose another file with --file"
        );
        file.execute_batch("COMMIT")?;
        Ok(Store {
            keys: all(&file, "keys")?.pop().context("it contains no access keys")?,
            stage: all(&file, "stage")?.pop().unwrap_or_default(),
            people: all(&file, "person")?,
            commits: all(&file, "commit")?,
            file,
        })
    }

    /// People who have joined.
    pub(crate) fn joined(&self) -> usize {
        self.people
            .iter()
            .filter(|person| person.name.is_some() && !person.removed)
            .count()
    }

    /// Seats with a code.
    pub(crate) fn seats(&self) -> usize {
        self.people.iter().filter(|person| person.seat.is_some()).count()
    }

    /// Sees to it that there are at least so many seats.
    pub(crate) fn seat(&mut self, seats: usize) -> Result<()> {
        let has = self.seats();
        ensure!(
            seats == 0 || has == self.people.len(),
            "cannot use --seats because people have already joined this room without seat codes; start a new room with --file"
        );
        (has..seats).try_for_each(|place| self.person(place, Person::new(code(SEAT_CODE_LEN), Some(place + 1))))
    }

    /// Changes a person; at the next free place, adds one.
    pub(crate) fn person(&mut self, place: usize, person: Person) -> Result<()> {
        put(&self.file, "person", place, &person)?;
        set(&mut self.people, place, person);
        Ok(())
    }

    /// The same for a sheet.
    pub(crate) fn commit(&mut self, place: usize, commit: Commit) -> Result<()> {
        put(&self.file, "commit", place, &commit)?;
        set(&mut self.commits, place, commit);
        Ok(())
    }

    pub(crate) fn stage(&mut self, mut stage: Stage) -> Result<()> {
        stage.changes = self.stage.changes + 1;
        put(&self.file, "stage", 0, &stage)?;
        self.stage = stage;
        Ok(())
    }
}
