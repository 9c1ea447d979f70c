//! The state that nodes expose for animated playback.

/// A snapshot of a node for playback. Stations report their occupancy separately.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeView {
    /// The node's type: `LeafMachine` is displayed as "leaf machine".
    pub kind: &'static str,
    /// An optional instance name, such as "East".
    pub name: &'static str,
    /// The label for jobs in service.
    pub doing: &'static str,
    /// Jobs in service, other than those in [stations](crate::Station).
    pub busy: usize,
    /// Requests waiting in the node.
    pub waiting: usize,
    /// The node's health. Injected [faults](crate::Fault) are shown automatically.
    pub health: Health,
    /// Jobs in service and health of each machine, if the node represents several.
    pub members: Vec<(usize, Health)>,
}

/// A machine's health.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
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

/// Why a delivered message was not a useful response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryFailure {
    /// It reported an [error](crate::Node::is_error).
    Error,
    /// Its request was no longer [in flight](crate::parts::InFlight).
    Late,
}

impl NodeView {
    /// A healthy, idle node labelled with the name of `T`.
    pub fn of<T: ?Sized>() -> NodeView {
        let name = std::any::type_name::<T>();
        let kind = name.rsplit("::").next().unwrap_or(name);
        NodeView {
            kind,
            name: "",
            doing: "in progress",
            busy: 0,
            waiting: 0,
            health: Health::Well,
            members: Vec::new(),
        }
    }
}
