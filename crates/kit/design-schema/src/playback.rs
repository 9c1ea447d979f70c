//! Animation data for a run: components, their occupancy over time, and the messages between them.

use serde::{Deserialize, Serialize};

/// An interval of a run. Times are simulated seconds, and components are indices into [`Segment::places`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Segment {
    /// The start time.
    pub from: f64,
    /// The end time.
    pub until: f64,
    /// Whether the run ends with this segment.
    pub over: bool,
    /// The components seen so far. Later segments may add more.
    pub places: Vec<Component>,
    /// Each component's initial occupancy.
    pub full: Vec<Occupancy>,
    /// Changes as (time, component, occupancy).
    pub changes: Vec<(f64, usize, Occupancy)>,
    /// Completed messages as (send time, end time, sender, receiver, outcome).
    pub ways: Vec<(f64, f64, usize, usize, Delivery)>,
    /// The sampling factor: how many messages each entry of `ways` represents.
    pub each: u32,
}

/// The outcome of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Delivery {
    /// It arrived.
    Arrived,
    /// It reported an error.
    Error,
    /// It arrived after the caller had stopped waiting.
    Late,
    /// It never arrived.
    Lost,
}

/// The duration of a run, in simulated seconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Length {
    /// The time reached so far, which is final once the run ends.
    pub end: f64,
    /// The start of the first injected fault, if any.
    pub fault_start: Option<f64>,
}

/// A machine, or one of its stations, such as a disk or worker pool.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Component {
    /// The component type, such as "leaf".
    pub kind: String,
    /// The instance name, if any.
    pub name: String,
    /// The label for jobs in service.
    pub doing: String,
    /// The machine's node id.
    pub machine: u32,
    /// The station's index within the machine.
    pub station: u32,
}

/// A component's load and health.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Occupancy {
    /// Jobs in service.
    pub busy: u32,
    /// Jobs in the queue.
    pub waiting: u32,
    /// The machine's health.
    pub health: Health,
}

/// The machine's health.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Health {
    /// Healthy.
    #[default]
    Well,
    /// Slower than normal.
    Slow,
    /// Returning errors.
    Failing,
    /// Unresponsive: down or paused.
    Silent,
}
