//! A stretch of a run as one can watch it: who is there, how full each is, and what travels between them.

use serde::{Deserialize, Serialize};

/// What happened between two moments of a run. Times are seconds of the run, places are numbers in [`Stretch::places`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Stretch {
    /// Its begin.
    pub from: f64,
    /// Its end.
    pub until: f64,
    /// Does nothing happen after it?
    pub over: bool,
    /// Everything that has a place in the picture; a longer stretch, or a later one, may know more of them.
    pub places: Vec<Place>,
    /// How full each place was at the begin.
    pub full: Vec<Full>,
    /// … and each time that this changed: when, where, how full.
    pub changes: Vec<(f64, usize, Full)>,
    /// Messages that ended: when it was sent and when it ended, from where to where, and what became of it.
    pub ways: Vec<(f64, f64, usize, usize, Fate)>,
    /// So many messages of the run stand behind each of them.
    pub each: u32,
}

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Fate {
    /// It arrived.
    Arrived,
    /// It told of an error.
    Error,
    /// It was an answer that nobody waited for any more.
    Late,
    /// It never arrived.
    Lost,
}

/// How long a run is, in its seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Length {
    /// How far it has come: it ends there when it is over.
    pub end: f64,
    /// When the first of its faults begins, if the engine has any.
    pub trouble: Option<f64>,
}

/// A machine, or a station of one that has several: a disk, a pool of slots.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Place {
    /// What it is, in the model's word: "leaf".
    pub kind: String,
    /// Which of its kind it is, if it has a name.
    pub name: String,
    /// What those of its jobs do that do not wait: "in work".
    pub doing: String,
    /// The number of the machine in the run.
    pub machine: u32,
    /// Which of its stations, counted from 0.
    pub station: u32,
}

/// How a place is doing.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Full {
    /// Jobs that are worked on.
    pub busy: u32,
    /// Jobs that wait.
    pub waiting: u32,
    /// How well it works.
    pub health: Health,
}

/// How well a machine works.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Health {
    /// As usual.
    #[default]
    Well,
    /// More slowly.
    Slow,
    /// It answers with errors.
    Failing,
    /// Nothing is heard of it: it is down, or stands still.
    Silent,
}
