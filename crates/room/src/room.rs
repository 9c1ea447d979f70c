//! The rules of the room: who may join, and what counts as a commit.

use crate::address::HERE;
use crate::rejections::{Reason, Rejections};
use crate::stage::{Order, Stage};
use crate::store::{Answer, Commit, Person, Store};
use anyhow::{Context, Result};
use board::live::{self, Truths};
use cli_support::text::visible;
use judge::worksheet::{self, Interval, Question, Sheet};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::net::IpAddr;
use workbook::steps::{Catalogue, Entry};
use workbook::workspace::Workspace;

/// People in a room, at most.
pub(crate) const MOST: usize = 1_000;
/// Characters of a name that are kept.
const NAME: usize = 30;
/// Characters of a reason, at most.
pub(crate) const REASON: usize = 1_000;

/// Why a request is not met.
#[derive(Debug)]
pub(crate) enum Refusal {
    /// Its key opens nothing of the kind.
    Unknown,
    /// It cannot be done, and why.
    Because(String),
    /// What is wrong with a sheet, by question.
    Sheet(BTreeMap<String, String>),
    /// Its address asks too much.
    TooMuch,
    /// The room itself has failed.
    Broken(anyhow::Error),
}

impl From<anyhow::Error> for Refusal {
    fn from(error: anyhow::Error) -> Refusal {
        Refusal::Broken(error)
    }
}

fn because<T>(why: &str) -> Result<T, Refusal> {
    Err(Refusal::Because(why.into()))
}

/// Whom a key stands for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Who {
    Lead,
    Wall,
    /// A person, by their place.
    Phone(usize),
}

/// An entry that the instructor removes or restores, by its index in the store.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum EntryId {
    Person(usize),
    Worksheet(usize),
}

/// A phone that wants in.
#[derive(Deserialize)]
pub(crate) struct Joining {
    /// The room's code, or a seat's.
    code: String,
    /// What it will be known by, where there are no seats. It makes that up itself, so that it may ask again when no answer came.
    key: String,
    name: String,
}

/// One answer as it was typed.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Typed {
    low: String,
    high: String,
    reason: String,
}

/// A sheet as a phone sends it.
#[derive(Deserialize)]
pub(crate) struct Sent {
    pub(crate) design: String,
    /// Is it the group's?
    pub(crate) groups: bool,
    answers: BTreeMap<String, Typed>,
}

/// A code as people type it.
pub(crate) fn plain(code: &str) -> String {
    code.chars()
        .filter_map(|c| match c {
            '０'..='ｚ' => char::from_u32(u32::from(c) - u32::from('０') + u32::from('0')),
            _ => Some(c),
        })
        .filter(char::is_ascii_alphanumeric)
        .map(|c| c.to_ascii_uppercase())
        .collect()
}

/// Are two keys alike? It takes as long wherever they differ.
fn same(a: &str, b: &str) -> bool {
    a.len() == b.len() && a.bytes().zip(b.bytes()).fold(0, |differ, (a, b)| differ | (a ^ b)) == 0
}

/// A name that fits a line, and moves nothing beside it.
fn called(name: &str) -> String {
    let name = name.trim();
    let kept: String = name.chars().take(NAME).collect();
    visible(&kept, NAME) + if kept.len() < name.len() { "…" } else { "" }
}

fn read(question: &Question, typed: &Typed) -> Result<Answer, String> {
    let number = |text: &str| match text.trim() {
        "" => Err("enter a number for both bounds".to_owned()),
        text if text.len() > 40 => Err("that number is too long".to_owned()),
        text => judge::number::typed(text.strip_suffix(&question.unit).unwrap_or(text).trim_end()),
    };
    let (low, high) = (number(&typed.low)?, number(&typed.high)?);
    Interval { low, high }.check(question.scale)?;
    if typed.reason.chars().count() > REASON {
        return Err(format!("shorten your reason to {REASON} characters or fewer"));
    }
    Ok(Answer { id: question.id.clone(), low, high, reason: typed.reason.trim().into() })
}

impl Commit {
    /// As the board and a learner's folder know it.
    pub(crate) fn sheet(&self) -> Sheet {
        let answer = |Answer { id, low, high, reason }: &Answer| {
            let first = Some(Interval { low: *low, high: *high });
            worksheet::Answer { id: id.clone(), answer: first, first, reason: reason.clone(), mechanism: String::new() }
        };
        Sheet {
            design: self.design.clone(),
            answers: self.answers.iter().map(answer).collect(),
            verdict: Default::default(),
        }
    }
}

/// The room.
pub(crate) struct Room {
    pub(crate) place: Workspace,
    pub(crate) catalogue: Catalogue,
    pub(crate) store: Store,
    /// Where phones find it.
    pub(crate) address: String,
    pub(crate) phones_per_address: u16,
    pub(crate) rejections: Rejections,
    /// The people who joined from each address since startup. Addresses are never written to the file.
    joined_from: BTreeMap<IpAddr, Vec<usize>>,
}

impl Room {
    pub(crate) fn new(
        place: Workspace,
        catalogue: Catalogue,
        mut store: Store,
        address: String,
        phones_per_address: u16,
    ) -> Result<Room> {
        if catalogue.design(&store.stage.design).is_err() {
            let design = catalogue
                .entries
                .first()
                .context("the workbook contains no designs")?
                .folder
                .clone();
            store.stage(Stage { design, shown: store.stage.shown.clone(), ..Stage::default() })?;
        }
        Ok(Room {
            place,
            catalogue,
            store,
            address,
            phones_per_address,
            rejections: Rejections::default(),
            joined_from: BTreeMap::new(),
        })
    }

    /// The address that lets a phone in; with seats, each has its own.
    pub(crate) fn invitation(&self) -> String {
        match self.store.seats() {
            0 => format!("{}#{}", self.address, self.store.keys.room),
            _ => self.address.clone(),
        }
    }

    pub(crate) fn design(&self, folder: &str) -> Result<&Entry, Refusal> {
        let entry = self.catalogue.entries.iter().find(|entry| entry.folder == folder);
        entry.map_or_else(|| because("That design is not available in this room."), Ok)
    }

    /// The design that the room is at.
    pub(crate) fn entry(&self) -> &Entry {
        self.design(&self.store.stage.design)
            .expect("the stage has a design of the catalogue")
    }

    pub(crate) fn who(&self, key: &str) -> Result<Who, Refusal> {
        let Store { keys, people, .. } = &self.store;
        let pages = [(&keys.lead, Who::Lead), (&keys.wall, Who::Wall)];
        let page = pages.into_iter().find(|(own, _)| same(own, key)).map(|(_, who)| who);
        let phone = || {
            people
                .iter()
                .position(|person| person.name.is_some() && same(&person.key, key))
                .map(Who::Phone)
        };
        page.or_else(phone).ok_or(Refusal::Unknown)
    }

    /// Lets a phone in, and gives its key.
    pub(crate) fn join(&mut self, Joining { code, key, name }: Joining, from: IpAddr) -> Result<String, Refusal> {
        // No code contains the letter O, so it must be a mistyped zero.
        let (code, seated) = (plain(&code).replace('O', "0"), self.store.seats() > 0);
        let people = &self.store.people;
        let reject = |reason, message: &str| {
            self.rejections.record(reason, from);
            because(message)
        };
        let existing = match people.iter().position(|person| same(person.personal_code(), &code)) {
            Some(place) => Some(place),
            None if seated => {
                return reject(
                    Reason::WrongCode,
                    "That seat code is not valid. Check the slip at your seat.",
                );
            }
            None if same(&code, &self.store.keys.room) => people.iter().position(|person| same(&person.key, &key)),
            None => {
                return reject(
                    Reason::WrongCode,
                    "That code is not valid. Check the code on the projector.",
                );
            }
        };
        let at_address = self
            .joined_from
            .get(&from)
            .into_iter()
            .flatten()
            .filter(|place| !people[**place].removed)
            .count();
        let (place, mut person) = match existing {
            Some(place) => (place, people[place].clone()),
            None if key.len() != 32 || key != plain(&key) => {
                return because("This page is out of date. Please reload it.");
            }
            None if people.len() >= MOST => {
                return reject(
                    Reason::RoomFull,
                    &format!("This room is full. The limit is {MOST} people."),
                );
            }
            None if from != HERE && at_address >= self.phones_per_address.into() => {
                return reject(
                    Reason::AddressFull,
                    "Too many phones have joined from your network address. Please tell the instructor.",
                );
            }
            None => (people.len(), Person::new(key, None)),
        };
        let key = person.key.clone();
        // Whoever comes back with another phone need not say their name again.
        person.name = Some(called(&name))
            .filter(|name| !name.is_empty())
            .or(person.name)
            .or(Some(String::new()));
        self.store.person(place, person)?;
        if existing.is_none() {
            self.joined_from.entry(from).or_default().push(place);
        }
        Ok(key)
    }

    /// Removes an entry from the counts and charts, or restores it.
    pub(crate) fn set_removed(&mut self, id: EntryId, removed: bool) -> Result<(), Refusal> {
        let missing = || Refusal::Because("That entry does not exist. Please reload the page.".into());
        match id {
            EntryId::Person(place) => {
                let person = self.store.people.get(place).ok_or_else(missing)?.clone();
                self.store.person(place, Person { removed, ..person })?;
            }
            EntryId::Worksheet(place) => {
                let commit = self.store.commits.get(place).ok_or_else(missing)?.clone();
                let replaces = |other: &Commit| {
                    let same_round = other.design == commit.design && other.group.is_some() == commit.group.is_some();
                    let same_group = commit.group.is_some() && other.group == commit.group;
                    let same_owner = other.owners.iter().any(|owner| commit.owners.contains(owner));
                    !other.removed && same_round && (same_group || same_owner)
                };
                if commit.removed && !removed && self.store.commits.iter().any(replaces) {
                    return because("Another worksheet has replaced this one. Remove the replacement first.");
                }
                self.store.commit(place, Commit { removed, ..commit })?;
            }
        }
        // Anyone's letter may have changed. Saving the stage gives every view a new version.
        Ok(self.store.stage(self.store.stage.clone())?)
    }

    fn ensure_not_removed(&self, me: usize) -> Result<(), Refusal> {
        if self.store.people[me].removed {
            return because("The instructor removed this phone from the room. Ask them to restore it.");
        }
        Ok(())
    }

    /// Puts somebody into the group of a code; without one, into a group of their own.
    pub(crate) fn group(&mut self, me: usize, code: &str) -> Result<(), Refusal> {
        self.ensure_not_removed(me)?;
        let (people, code) = (&self.store.people, plain(code));
        let mut groups = people.iter().filter_map(|person| person.group);
        let group = match groups.find(|group| same(&people[*group].own_group, &code)) {
            _ if code.is_empty() => me,
            Some(group) => group,
            None => {
                return because("That group code is not valid. Anyone in the group can see the code on their phone.");
            }
        };
        self.store
            .person(me, Person { group: Some(group), ..people[me].clone() })?;
        self.share(me, &self.store.stage.design.clone())
    }

    /// Gives somebody who has no group's sheet for a design that of their group, if it has one.
    fn share(&mut self, me: usize, design: &str) -> Result<(), Refusal> {
        let group = self.store.people[me].group;
        let is_it = |c: &Commit| !c.removed && c.group.is_some() && c.group == group && c.design == design;
        if let (None, Some(place)) = (
            self.commit_of(me, design, true),
            self.store.commits.iter().position(is_it),
        ) {
            let mut commit = self.store.commits[place].clone();
            commit.owners.push(me);
            self.store.commit(place, commit)?;
        }
        Ok(())
    }

    /// What somebody has committed for a design: alone, or for or with a group.
    pub(crate) fn commit_of(&self, me: usize, design: &str, groups: bool) -> Option<&Commit> {
        let is_it =
            |c: &&Commit| !c.removed && c.group.is_some() == groups && c.owners.contains(&me) && c.design == design;
        self.store.commits.iter().find(is_it)
    }

    /// The sheets of the round that the room is at, in the order of their coming.
    pub(crate) fn round(&self) -> impl Iterator<Item = &Commit> {
        self.store.commits.iter().filter(|c| !c.removed && self.is_in_round(c))
    }

    /// Whether a worksheet is for the current design and mode. Removing a person leaves their group's worksheet in.
    pub(crate) fn is_in_round(&self, commit: &Commit) -> bool {
        let stage = &self.store.stage;
        commit.design == stage.design
            && commit.group.is_some() == stage.groups
            && (stage.groups || !self.store.people[commit.by].removed)
    }

    /// Those of them that the wall counts.
    pub(crate) fn counted(&self) -> impl Iterator<Item = &Commit> {
        self.round().filter(|c| !c.late || self.store.stage.late)
    }

    /// Reads a sheet as it would be committed.
    pub(crate) fn read(&self, sent: &Sent) -> Result<Vec<Answer>, Refusal> {
        let (mut answers, mut wrong) = (Vec::new(), BTreeMap::new());
        for question in &self.design(&sent.design)?.manifest.questions {
            match read(question, sent.answers.get(&question.id).unwrap_or(&Typed::default())) {
                Ok(answer) => answers.push(answer),
                Err(why) => _ = wrong.insert(question.id.clone(), why),
            }
        }
        if wrong.is_empty() {
            Ok(answers)
        } else {
            Err(Refusal::Sheet(wrong))
        }
    }

    /// Freezes a sheet, unless there is one already: so a phone may send it again. It may also come after the room has gone on.
    pub(crate) fn commit(&mut self, me: usize, sent: &Sent) -> Result<(), Refusal> {
        self.ensure_not_removed(me)?;
        let answers = self.read(sent)?;
        if sent.groups {
            self.share(me, &sent.design)?;
        }
        if self.commit_of(me, &sent.design, sent.groups).is_some() {
            return Ok(());
        }
        let group = match self.store.people[me].group {
            None if sent.groups => return because("Start or join a group before you commit a group worksheet."),
            group => group.filter(|_| sent.groups),
        };
        let late = self.store.stage.shown.contains_key(&sent.design);
        let is_with_me = |other: &usize| {
            group.is_some()
                && self.store.people[*other].group == group
                && self.commit_of(*other, &sent.design, true).is_none()
        };
        let owners = (0..self.store.people.len())
            .filter(|other| *other == me || is_with_me(other))
            .collect();
        let commit = Commit { design: sent.design.clone(), by: me, group, owners, late, removed: false, answers };
        Ok(self.store.commit(self.store.commits.len(), commit)?)
    }

    /// Does what the instructor says. `truths` are those of the design that the room is at.
    pub(crate) fn obey(&mut self, order: Order, truths: &Truths) -> Result<(), Refusal> {
        let entry = if let Order::Design(folder) = &order {
            self.design(folder)?
        } else {
            self.entry()
        };
        let stage = self
            .store
            .stage
            .clone()
            .after(order, entry, truths)
            .map_err(Refusal::Because)?;
        Ok(self.store.stage(stage)?)
    }

    /// What somebody is called: their name, or else their seat, or else their place in the order of coming.
    pub(crate) fn name(&self, person: usize) -> String {
        match &self.store.people[person] {
            Person { name: Some(name), .. } if !name.is_empty() => name.clone(),
            Person { seat: Some(seat), .. } => format!("seat {seat}"),
            _ => format!("phone {}", person + 1),
        }
    }

    /// Whose a sheet is.
    pub(crate) fn owner(&self, commit: &Commit) -> String {
        commit
            .group
            .map_or_else(|| self.name(commit.by), |group| format!("{}’s group", self.name(group)))
    }

    /// What goes home.
    pub(crate) fn worksheet(&self, me: usize, design: &str, groups: bool) -> Result<String, Refusal> {
        let Some(commit) = self.commit_of(me, design, groups) else {
            return because("You have not committed that worksheet.");
        };
        let text = live::worksheet(&self.place, self.design(design)?, &commit.sheet())?;
        Ok(format!("# Committed in the room: {}\n{text}", self.owner(commit)))
    }
}
