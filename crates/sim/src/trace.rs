//! An ordered event log of a run, for debugging, playback and determinism hashes.

mod rows;

use crate::occupancy::Occupancy;
use crate::{DeliveryFailure, Id, Time};
use rows::{Row, Rows};
use std::collections::BTreeMap;
use std::fmt;

/// The record of a run, from [`Sim::take_trace`](crate::Sim::take_trace).
///
/// `Display` prints one line per record, with its time, node and event.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Trace {
    rows: Rows,
    texts: Vec<String>,
    /// (New, original) sequence numbers of messages requeued after a pause.
    renumbered: Vec<(u32, u32)>,
    pub(crate) occupancy: Vec<Occupancy>,
    pub(crate) delivery_failures: Vec<(usize, DeliveryFailure)>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
#[repr(u8)]
pub(crate) enum Kind {
    Sent,
    Received,
    Vanished,
    Fired,
    Down,
    Up,
    Slow,
    Number,
    Text,
    // Discriminants are part of the trace hash, so add new variants at the end.
    Lost,
    Crashed,
    Doubled,
    Paused,
    Resumed,
    DiskLost,
    Clock,
}

impl Kind {
    /// Indexed by discriminant.
    const ALL: [Kind; 16] = [
        Kind::Sent,
        Kind::Received,
        Kind::Vanished,
        Kind::Fired,
        Kind::Down,
        Kind::Up,
        Kind::Slow,
        Kind::Number,
        Kind::Text,
        Kind::Lost,
        Kind::Crashed,
        Kind::Doubled,
        Kind::Paused,
        Kind::Resumed,
        Kind::DiskLost,
        Kind::Clock,
    ];

    /// Whether the row includes a message id.
    #[inline]
    fn numbered(self) -> bool {
        matches!(
            self,
            Kind::Sent | Kind::Doubled | Kind::Received | Kind::Vanished | Kind::Lost
        )
    }
}

/// One traced event.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Record<'a> {
    /// The time of the event.
    pub at: Time,
    /// The node at which it happened.
    pub node: Id,
    /// The event.
    pub what: Event<'a>,
    /// The message id, which pairs a send with its outcome. See [`Trace::messages`].
    pub message: Option<u32>,
}

/// One message and its outcome, from [`Trace::messages`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message {
    /// Its sender.
    pub from: Id,
    /// Its receiver.
    pub to: Id,
    /// When it was sent.
    pub sent_at: Time,
    /// When it was received, or `None` if it was lost or is still in flight.
    pub received_at: Option<Time>,
    /// Whether the network dropped it or its receiver was down.
    pub lost: bool,
}

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Event<'a> {
    /// The node sent a message.
    Sent {
        /// The receiver.
        to: Id,
    },
    /// The node received a message.
    Received {
        /// The sender.
        from: Id,
    },
    /// The network duplicated the message just sent. The duplicate has its own id.
    Doubled {
        /// The receiver.
        to: Id,
    },
    /// The message just sent was dropped by a partition or random loss.
    Lost {
        /// The receiver.
        to: Id,
    },
    /// An incoming message was dropped because the node was down.
    Vanished {
        /// The sender.
        from: Id,
    },
    /// A timer fired.
    Fired {
        /// The tag it was set with.
        tag: u64,
    },
    /// The node went down.
    Down,
    /// The node lost its memory and timers, and went down if it wasn't already.
    Crashed,
    /// The node came back up.
    Up,
    /// The process paused.
    Paused,
    /// The process resumed. Its held events follow.
    Resumed,
    /// The disk was wiped.
    DiskLost,
    /// The clock jumped.
    Clock {
        /// The new reading.
        reading: Time,
    },
    /// The slowdown factor changed.
    Slow {
        /// The slowdown from now on; 1 is full speed.
        slowdown: f64,
    },
    /// The node logged a number.
    Number(u64),
    /// The node logged a string.
    Text(&'a str),
}

/// A value logged with [`Cx::note`](crate::Cx::note).
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// A number; costs 8 bytes up to 65,535, and 24 above.
    Number(u64),
    /// A string.
    Text(String),
}

impl From<u64> for Note {
    fn from(n: u64) -> Note {
        Note::Number(n)
    }
}

impl From<String> for Note {
    fn from(text: String) -> Note {
        Note::Text(text)
    }
}

impl From<&str> for Note {
    fn from(text: &str) -> Note {
        Note::Text(text.into())
    }
}

impl Trace {
    #[inline]
    pub(crate) fn push(&mut self, at: Time, node: Id, kind: Kind, value: u64) {
        self.rows.push(Row { at, node, kind, value, number: 0 });
    }

    /// Records a message event. The low 32 bits of its sequence number are enough to distinguish in-flight messages.
    #[inline]
    pub(crate) fn message(&mut self, at: Time, node: Id, kind: Kind, other: Id, number: u64) {
        let mut number = number as u32;
        if !self.renumbered.is_empty() {
            number = self.first_number(number);
        }
        self.rows.push(Row { at, node, kind, value: other.into(), number });
    }

    /// Maps a requeued message's new sequence number to its original id.
    #[cold]
    pub(crate) fn renumber(&mut self, number: u64, before: u64) {
        let first = self.first_number(before as u32);
        self.renumbered.push((number as u32, first));
    }

    #[cold]
    fn first_number(&mut self, number: u32) -> u32 {
        let place = self.renumbered.iter().position(|(new, _)| *new == number);
        place.map_or(number, |place| self.renumbered.remove(place).1)
    }

    pub(crate) fn note(&mut self, at: Time, node: Id, note: Note) {
        match note {
            Note::Number(n) => self.push(at, node, Kind::Number, n),
            Note::Text(text) => {
                self.push(at, node, Kind::Text, self.texts.len() as u64);
                self.texts.push(text);
            }
        }
    }

    /// Every change in station occupancy. These are derived data and don't count as records.
    ///
    /// ```
    /// # use sim::{Arrival, Cx, Discipline, Dist, Id, Node, Sim, Station, Time, ms};
    /// struct Desk(Station<()>);
    /// impl Node for Desk {
    ///     type Msg = ();
    ///     fn start(&mut self, cx: &mut Cx<'_, ()>) { (1..=3).for_each(|i| _ = cx.set_timer(ms(i), 0)) }
    ///     fn message(&mut self, _: Id, (): (), _: &mut Cx<'_, ()>) {}
    ///     fn timer(&mut self, _: u64, _: &mut Cx<'_, ()>) { let _ = self.0.arrive(()); }
    /// }
    /// let mut sim = Sim::new(1, Dist::Constant(ms(1)));
    /// sim.add(Desk(Station::new(1, 9, Discipline::Fifo)));
    /// sim.trace(true);
    /// sim.run_until(Time::MAX);
    /// let occupancy: Vec<_> = sim.take_trace().occupancy().iter().map(|l| (l.at, l.busy, l.waiting)).collect();
    /// assert_eq!(occupancy, [(ms(1), 1, 0), (ms(2), 1, 1), (ms(3), 1, 2)]);
    /// ```
    pub fn occupancy(&self) -> &[Occupancy] {
        &self.occupancy
    }

    /// Delivered messages that were late or errors, each with the index of its arrival record.
    pub fn delivery_failures(&self) -> &[(usize, DeliveryFailure)] {
        &self.delivery_failures
    }

    /// Number of records.
    pub fn len(&self) -> usize {
        self.rows.len()
    }

    /// Whether there are no records.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The records in the order in which they happened.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = Record<'_>> {
        self.rows.iter().map(|row| {
            let what = match row.kind {
                Kind::Sent => Event::Sent { to: row.value as Id },
                Kind::Received => Event::Received { from: row.value as Id },
                Kind::Lost => Event::Lost { to: row.value as Id },
                Kind::Doubled => Event::Doubled { to: row.value as Id },
                Kind::Vanished => Event::Vanished { from: row.value as Id },
                Kind::Fired => Event::Fired { tag: row.value },
                Kind::Down => Event::Down,
                Kind::Crashed => Event::Crashed,
                Kind::Up => Event::Up,
                Kind::Paused => Event::Paused,
                Kind::Resumed => Event::Resumed,
                Kind::DiskLost => Event::DiskLost,
                Kind::Clock => Event::Clock { reading: crate::ns(row.value) },
                Kind::Slow => Event::Slow { slowdown: f64::from_bits(row.value) },
                Kind::Number => Event::Number(row.value),
                Kind::Text => Event::Text(&self.texts[row.value as usize]),
            };
            let message = row.kind.numbered().then_some(row.number);
            Record { at: row.at, node: row.node, what, message }
        })
    }

    /// All messages in send order, with their outcomes. A duplicated message appears twice.
    ///
    /// ```
    /// # use sim::{Cx, Dist, Id, Node, Sim, Time, ms};
    /// # struct Peer;
    /// # impl Node for Peer {
    /// #     type Msg = ();
    /// #     fn start(&mut self, cx: &mut Cx<'_, ()>) { if cx.me() == 0 { cx.send(1, ()) } }
    /// #     fn message(&mut self, _: Id, (): (), _: &mut Cx<'_, ()>) {}
    /// # }
    /// let mut sim = Sim::new(1, Dist::Constant(ms(4)));
    /// sim.add(Peer);
    /// sim.add(Peer);
    /// sim.trace(true);
    /// sim.run_until(Time::MAX); // node 0 sends one message to node 1 as it starts
    /// let [only] = sim.take_trace().messages()[..] else { panic!("one message") };
    /// assert_eq!((only.from, only.to, only.sent_at, only.received_at), (0, 1, Time::ZERO, Some(ms(4))));
    /// ```
    pub fn messages(&self) -> Vec<Message> {
        let mut messages: Vec<Message> = Vec::new();
        // Maps in-flight message ids to indices in `messages`. Ids may wrap in a very long run.
        let mut in_flight: BTreeMap<u32, usize> = BTreeMap::new();
        for row in self.rows.iter().filter(|row| row.kind.numbered()) {
            if matches!(row.kind, Kind::Sent | Kind::Doubled) {
                in_flight.insert(row.number, messages.len());
                let (from, to) = (row.node, row.value as Id);
                messages.push(Message { from, to, sent_at: row.at, received_at: None, lost: false });
            } else if let Some(place) = in_flight.remove(&row.number) {
                // Messages sent before tracing began have no entry.
                messages[place].received_at = (row.kind == Kind::Received).then_some(row.at);
                messages[place].lost = row.kind != Kind::Received;
            }
        }
        messages
    }

    /// A platform-independent fingerprint of the trace: FNV-1a over 64-bit words.
    pub fn hash(&self) -> u64 {
        let mix = |h: u64, word: u64| (h ^ word).wrapping_mul(0x0000_0100_0000_01b3);
        // Multiplication carries upwards only, so each row's result is folded down again.
        let rows = self.rows.iter().fold(0xcbf2_9ce4_8422_2325, |h, r| {
            // Message ids are excluded: they are derived data, and would change the published hashes.
            let h = mix(
                mix(mix(h, r.at.as_ns()), u64::from(r.node) << 8 | r.kind as u64),
                r.value,
            );
            h ^ (h >> 32)
        });
        self.texts
            .iter()
            .flat_map(|text| text.bytes().chain([0]))
            .fold(rows, |h, byte| mix(h, byte.into()))
    }
}

impl fmt::Display for Trace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.iter().try_for_each(|record| writeln!(f, "{record}"))
    }
}

impl fmt::Display for Record<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}  node {}  ", self.at, self.node)?;
        match self.what {
            Event::Sent { to } => write!(f, "sent to {to}"),
            Event::Received { from } => write!(f, "received from {from}"),
            Event::Lost { to } => write!(f, "message to {to} lost"),
            Event::Vanished { from } => write!(f, "message from {from} dropped: node is down"),
            Event::Fired { tag } => write!(f, "timer {tag} fired"),
            Event::Down => write!(f, "went down"),
            Event::Crashed => write!(f, "crashed"),
            Event::Up => write!(f, "recovered"),
            Event::Doubled { to } => write!(f, "message to {to} duplicated"),
            Event::Paused => write!(f, "paused"),
            Event::Resumed => write!(f, "went on"),
            Event::DiskLost => write!(f, "lost its disk"),
            Event::Clock { reading } => write!(f, "clock stepped to {reading}"),
            Event::Slow { slowdown } => write!(f, "slowdown {slowdown}"),
            Event::Number(n) => write!(f, "noted {n}"),
            Event::Text(text) => f.write_str(text),
        }
    }
}
