//! A replica, which stores versions and returns them to reads.

use super::journal::{self, Arrival, Step};
use super::{Msg, Version};
use sim::parts::place;
use sim::{Cx, Id, Node, Time};

/// A replica's state for one key.
#[derive(Clone, Debug, Default)]
pub(super) struct KeyState {
    /// Concurrent versions: none descends from another.
    pub(super) versions: Vec<Version>,
    /// When the first of them arrived.
    pub(super) put_at: Option<Time>,
    /// When a read last arrived.
    pub(super) got_at: Time,
}

/// A replica of every key.
#[derive(Debug, Default)]
pub struct Replica {
    /// Indexed by key. Keys that have not been written or read yet may be missing.
    pub(super) keys: Vec<KeyState>,
}

impl Node for Replica {
    type Msg = Msg;

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        match msg {
            Msg::Put { op, key, version } => {
                journal::record(cx.now(), key, || {
                    Step::Arrived(Arrival { replica: cx.me(), version, is_repair: op.is_none() })
                });
                let state = place(&mut self.keys, key as usize);
                state.put_at.get_or_insert(cx.now());
                if !state.versions.iter().any(|v| v.has_seen(&version)) {
                    state.versions.retain(|v| !version.has_seen(v));
                    state.versions.push(version);
                }
                if let Some(op) = op {
                    cx.send(from, Msg::Stored { op });
                }
            }
            Msg::Get { op, key } => {
                let state = place(&mut self.keys, key as usize);
                state.got_at = cx.now();
                let versions = state.versions.clone();
                cx.send(from, Msg::Versions { op, versions });
            }
            _ => unreachable!("unexpected message for a replica"),
        }
    }
}
