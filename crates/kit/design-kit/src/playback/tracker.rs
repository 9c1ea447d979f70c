//! Follows a run's trace and turns it into animation segments.

use super::{Component, Delivery, Health, Occupancy, Segment};
use sim::trace::Event;
use sim::{DeliveryFailure, Id, Node, Sim, Time, ms};
use std::collections::BTreeMap;

/// Tracing starts this long before the first segment. By then, most stations have reported their occupancy, and most
/// messages that arrive during the segment have been sent.
const WARM_UP: Time = ms(500);

/// How many times the nodes are sampled per segment: once for each frame on a typical screen.
const SAMPLES: u64 = 60;

/// The state that carries over from one segment to the next.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tracker {
    components: Vec<Component>,
    occupancy: Vec<Occupancy>,
    /// Indices into the two lists, by node and station or member. A node that has neither is one component.
    indices: BTreeMap<(Id, Option<u32>), usize>,
    /// The send time, sender and recipient of each message in flight, by message number.
    in_flight: BTreeMap<u32, (Time, Id, Id)>,
}

impl Tracker {
    /// Runs `sim` until `until` and returns what happened since `from`.
    pub(crate) fn segment<N: Node>(&mut self, sim: &mut Sim<N>, from: Time, until: Time) -> Segment {
        if self.components.is_empty() {
            sim.run_until(from - WARM_UP);
            sim.trace(true);
            self.add_components(sim);
        }
        sim.run_until(from);
        self.sample(sim, from, &mut Segment::default());
        let mut segment = Segment {
            from: from.as_secs(),
            until: until.as_secs(),
            full: self.occupancy.clone(),
            each: 1,
            ..Segment::default()
        };
        for sample in 1..=SAMPLES {
            let at = from + (until - from) * sample / SAMPLES;
            segment.over = !sim.run_until(at);
            self.sample(sim, at, &mut segment);
        }
        self.renumber_stations();
        segment.full.resize(self.components.len(), Occupancy::default());
        segment.places.clone_from(&self.components);
        segment
    }

    /// Adds a component for each node, or for each machine that the node represents.
    fn add_components<N: Node>(&mut self, sim: &Sim<N>) {
        for (id, node) in (0..).zip(sim.nodes()) {
            let look = node.look(sim.now());
            let mut stations: Vec<Option<u32>> = (0..look.members.len() as u32).map(Some).collect();
            if stations.is_empty() {
                stations.push(None);
            }
            for station in stations {
                self.indices.insert((id, station), self.components.len());
                self.components.push(Component {
                    kind: lower_case_words(look.kind),
                    name: look.name.into(),
                    doing: look.doing.into(),
                    machine: id,
                    station: station.unwrap_or(0),
                });
                self.occupancy.push(Occupancy::default());
            }
        }
    }

    /// Adds the pending trace and the nodes' current state to `segment`.
    fn sample<N: Node>(&mut self, sim: &mut Sim<N>, now: Time, segment: &mut Segment) {
        let trace = sim.take_trace();
        let mut failures = trace.delivery_failures().iter().peekable();
        for (i, record) in trace.iter().enumerate() {
            let Some(message) = record.message else { continue };
            match record.what {
                Event::Sent { to } | Event::Doubled { to } => {
                    self.in_flight.insert(message, (record.at, record.node, to));
                }
                Event::Received { .. } => {
                    let delivery = match failures.next_if(|(record, _)| *record == i) {
                        None => Delivery::Arrived,
                        Some((_, DeliveryFailure::Error)) => Delivery::Error,
                        Some((_, DeliveryFailure::Late)) => Delivery::Late,
                    };
                    self.end_message(message, record.at, delivery, segment);
                }
                Event::Lost { .. } | Event::Vanished { .. } => {
                    self.end_message(message, record.at, Delivery::Lost, segment);
                }
                _ => {}
            }
        }
        for level in trace.occupancy() {
            let index = self.station_index(level);
            let occupancy = Occupancy { busy: level.busy, waiting: level.waiting, ..self.occupancy[index] };
            self.update(level.at, index, occupancy, segment);
        }
        for (id, node) in (0..).zip(sim.nodes()) {
            let look = node.look(now);
            let node_health = if sim.is_halted(id) {
                sim::Health::Silent
            } else if sim.slowdown(id) > 1.0 {
                sim::Health::Slow
            } else {
                look.health
            };
            let health = convert_health(node_health);
            for (member, index) in self.indices_of(id).into_iter().enumerate() {
                let occupancy = match look.members.get(member) {
                    Some((busy, own)) => {
                        Occupancy { busy: *busy as u32, waiting: 0, health: convert_health(*own.max(&node_health)) }
                    }
                    None if self.indices.contains_key(&(id, None)) => {
                        Occupancy { busy: look.busy as u32, waiting: look.waiting as u32, health }
                    }
                    None => Occupancy { health, ..self.occupancy[index] },
                };
                self.update(now, index, occupancy, segment);
            }
        }
    }

    /// Finds or adds the component for a station. A node's first station takes over the node's own component.
    fn station_index(&mut self, level: &sim::Occupancy) -> usize {
        let key = (level.node, Some(level.station));
        if let Some(index) = self.indices.get(&key) {
            return *index;
        }
        let index = self.indices.remove(&(level.node, None)).unwrap_or_else(|| {
            let first = self.indices_of(level.node)[0];
            let health = self.occupancy[first].health;
            self.components.push(self.components[first].clone());
            self.occupancy.push(Occupancy { health, ..Occupancy::default() });
            self.components.len() - 1
        });
        self.indices.insert(key, index);
        index
    }

    /// Numbers each node's stations from zero, because their own numbers depend on what else has been run.
    fn renumber_stations(&mut self) {
        let (mut current_node, mut station) = (Id::MAX, 0);
        for ((node, _), index) in &self.indices {
            station = if *node == current_node { station + 1 } else { 0 };
            current_node = *node;
            self.components[*index].station = station;
        }
    }

    fn indices_of(&self, node: Id) -> Vec<usize> {
        let stations = self.indices.range((node, None)..=(node, Some(u32::MAX)));
        stations.map(|(_, index)| *index).collect()
    }

    fn update(&mut self, at: Time, index: usize, occupancy: Occupancy, segment: &mut Segment) {
        if self.occupancy[index] != occupancy {
            self.occupancy[index] = occupancy;
            segment.changes.push((at.as_secs(), index, occupancy));
        }
    }

    fn end_message(&mut self, message: u32, at: Time, delivery: Delivery, segment: &mut Segment) {
        if let Some((sent, from, to)) = self.in_flight.remove(&message) {
            // The trace doesn't say which of a node's machines handled a message, so spread them evenly.
            let [from, to] = [from, to].map(|node| {
                let indices = self.indices_of(node);
                indices[message as usize % indices.len()]
            });
            segment.ways.push((sent.as_secs(), at.as_secs(), from, to, delivery));
        }
    }
}

fn convert_health(health: sim::Health) -> Health {
    match health {
        sim::Health::Well => Health::Well,
        sim::Health::Slow => Health::Slow,
        sim::Health::Failing => Health::Failing,
        sim::Health::Silent => Health::Silent,
    }
}

/// Turns `LeafMachine` into "leaf machine".
fn lower_case_words(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}
