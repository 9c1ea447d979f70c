//! A run as one can watch it, for any design: the engine's trace says what travels and how full each station is.

use crate::run::Run;
pub use design_schema::playback::{
    Component as Place, Delivery as Fate, Health, Length, Occupancy as Full, Segment as Stretch,
};
use sim::trace::Event;
use sim::{DeliveryFailure, Id, Node, Occupancy, Sim, Time, ms};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};

/// A run that can be watched.
pub trait Watched {
    /// Goes on to `until`, and tells what happened from `from` on. A run never goes back: what lies before its present is not told.
    fn stretch(&mut self, from: Time, until: Time) -> Stretch;

    /// Tells how far it has come.
    fn length(&self) -> Length;
}

/// For so long before a stretch the trace is on already: by then most stations have said how full they are, and most messages that arrive
/// in it have been sent.
const BEFORE: Time = ms(500);

/// So often in a stretch all nodes are looked at: as often as a screen shows a new picture.
const LOOKS: u64 = 60;

/// What is known of a run that is watched.
#[derive(Clone, Debug, Default)]
pub(crate) struct Known {
    places: Vec<Place>,
    full: Vec<Full>,
    /// Where in these lists a node's stations stand, by their numbers, or its members. A node without any has a place of its own.
    stations: BTreeMap<(Id, Option<u32>), usize>,
    /// Messages that have not ended yet, by number: when each was sent, from where and to where.
    under_way: BTreeMap<u32, (Time, Id, Id)>,
}

impl<N: Node, S> Watched for Run<N, S> {
    fn stretch(&mut self, from: Time, until: Time) -> Stretch {
        let Run { sim, known, .. } = self;
        if known.places.is_empty() {
            sim.run_until(from - BEFORE);
            sim.trace(true);
            known.meet(sim);
        }
        sim.run_until(from);
        known.take(sim, from, &mut Stretch::default());
        let mut told = Stretch {
            from: from.as_secs(),
            until: until.as_secs(),
            full: known.full.clone(),
            each: 1,
            ..Stretch::default()
        };
        for look in 1..=LOOKS {
            let at = from + (until - from) * look / LOOKS;
            told.over = !sim.run_until(at);
            known.take(sim, at, &mut told);
        }
        known.number();
        told.full.resize(known.places.len(), Full::default());
        told.places.clone_from(&known.places);
        told
    }

    fn length(&self) -> Length {
        let troubles = self.sim.scheduled_faults().iter().map(|fault| fault.from.as_secs());
        Length { end: self.now().as_secs(), trouble: troubles.min_by(f64::total_cmp) }
    }
}

impl Known {
    /// A place for each node, or for each machine that it stands for.
    fn meet<N: Node>(&mut self, sim: &Sim<N>) {
        for (id, node) in (0..).zip(sim.nodes()) {
            let look = node.look(sim.now());
            let members = (0..look.members.len() as u32).map(Some);
            let all: Vec<Option<u32>> = if members.len() > 0 {
                members.collect()
            } else {
                vec![None]
            };
            for station in all {
                self.stations.insert((id, station), self.places.len());
                let station = station.unwrap_or(0);
                self.places.push(Place {
                    kind: words(look.kind),
                    name: look.name.into(),
                    doing: look.doing.into(),
                    machine: id,
                    station,
                });
                self.full.push(Full::default());
            }
        }
    }

    /// Takes in what the trace has, and how the nodes look now, and tells it.
    fn take<N: Node>(&mut self, sim: &mut Sim<N>, now: Time, told: &mut Stretch) {
        let trace = sim.take_trace();
        let mut vain = trace.delivery_failures().iter().peekable();
        for (i, record) in trace.iter().enumerate() {
            let Some(number) = record.message else { continue };
            match record.what {
                Event::Sent { to } | Event::Doubled { to } => {
                    self.under_way.insert(number, (record.at, record.node, to));
                }
                Event::Received { .. } => {
                    let fate = match vain.next_if(|(record, _)| *record == i) {
                        None => Fate::Arrived,
                        Some((_, DeliveryFailure::Error)) => Fate::Error,
                        Some((_, DeliveryFailure::Late)) => Fate::Late,
                    };
                    self.end(number, record.at, fate, told);
                }
                Event::Lost { .. } | Event::Vanished { .. } => self.end(number, record.at, Fate::Lost, told),
                _ => {}
            }
        }
        for level in trace.occupancy() {
            let place = self.station(level);
            let full = Full { busy: level.busy, waiting: level.waiting, ..self.full[place] };
            self.change(level.at, place, full, told);
        }
        for (id, node) in (0..).zip(sim.nodes()) {
            let look = node.look(now);
            let own = match sim.slowdown(id) {
                _ if sim.is_halted(id) => sim::Health::Silent,
                s if s > 1.0 => sim::Health::Slow,
                _ => look.health,
            };
            for (i, place) in self.of(id).into_iter().enumerate() {
                let full = match look.members.get(i) {
                    Some((busy, health)) => Full { busy: *busy as u32, waiting: 0, health: shown(*health.max(&own)) },
                    None if self.stations.contains_key(&(id, None)) => {
                        Full { busy: look.busy as u32, waiting: look.waiting as u32, health: shown(own) }
                    }
                    None => Full { health: shown(own), ..self.full[place] },
                };
                self.change(now, place, full, told);
            }
        }
    }

    /// Where a station stands. The first one of a node takes the node's own place.
    fn station(&mut self, level: &Occupancy) -> usize {
        let key = (level.node, Some(level.station));
        if let Some(place) = self.stations.get(&key) {
            return *place;
        }
        let own = self.stations.remove(&(level.node, None));
        let place = own.unwrap_or_else(|| {
            let first = self.of(level.node)[0];
            self.places.push(self.places[first].clone());
            self.full
                .push(Full { health: self.full[first].health, ..Full::default() });
            self.places.len() - 1
        });
        self.stations.insert(key, place);
        place
    }

    /// Counts each node's stations. Their own numbers depend on what else was run before.
    fn number(&mut self) {
        let mut next = (Id::MAX, 0);
        for ((node, _), place) in &self.stations {
            next = if next.0 == *node {
                (*node, next.1 + 1)
            } else {
                (*node, 0)
            };
            self.places[*place].station = next.1;
        }
    }

    /// All places of a node.
    fn of(&self, node: Id) -> Vec<usize> {
        let all = self.stations.range((node, None)..=(node, Some(u32::MAX)));
        all.map(|(_, place)| *place).collect()
    }

    fn change(&mut self, at: Time, place: usize, full: Full, told: &mut Stretch) {
        if self.full[place] != full {
            self.full[place] = full;
            told.changes.push((at.as_secs(), place, full));
        }
    }

    fn end(&mut self, number: u32, at: Time, fate: Fate, told: &mut Stretch) {
        if let Some((sent, from, to)) = self.under_way.remove(&number) {
            // Of many machines any will do: which one it was, only the node knows.
            let [from, to] = [from, to].map(|node| {
                let all = self.of(node);
                all[number as usize % all.len()]
            });
            told.ways.push((sent.as_secs(), at.as_secs(), from, to, fate));
        }
    }
}

fn shown(health: sim::Health) -> Health {
    match health {
        sim::Health::Well => Health::Well,
        sim::Health::Slow => Health::Slow,
        sim::Health::Failing => Health::Failing,
        sim::Health::Silent => Health::Silent,
    }
}

/// `LeafMachine` as a person writes it: "leaf machine".
fn words(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_uppercase() && !words.is_empty() {
            words.push(' ');
        }
        words.extend(letter.to_lowercase());
    }
    words
}

/// A recording has at most so many changes a side, and as many messages.
const MOST: usize = 12_000;

/// A recording ends where a message would stand for more than this.
const COARSEST: u32 = 64;

thread_local! {
    /// Whoever draws a run is to record it: from when on, if that is known, and what was recorded.
    static RECORDED: RefCell<Option<(Option<f64>, Vec<Stretch>)>> = const { RefCell::new(None) };
}

/// What both sides of the run that `draw` draws show: from a moment on, in seconds, or from their first fault.
pub(crate) fn recorded(from: Option<f64>, draw: impl FnOnce()) -> Vec<Stretch> {
    RECORDED.set(Some((from, Vec::new())));
    draw();
    RECORDED.take().map_or_else(Vec::new, |(_, sides)| sides)
}

/// Records two runs that are about to go on to their end, if that is wanted.
pub(crate) fn record(mut sides: Vec<&mut dyn Watched>) {
    let Some((marked, _)) = RECORDED.take() else { return };
    let fault = sides
        .iter()
        .filter_map(|side| side.length().trouble)
        .min_by(f64::total_cmp);
    let from = Time::from_ms_f64(1e3 * marked.or(fault).unwrap_or(1.0));
    RECORDED.set(Some((marked, to_the_end(&mut sides, from))));
}

/// The rest of both runs, in no more detail than there is room for.
fn to_the_end(sides: &mut [&mut dyn Watched], from: Time) -> Vec<Stretch> {
    let mut until = from + ms(1);
    let mut all: Vec<Stretch> = sides.iter_mut().map(|side| side.stretch(from, until)).collect();
    while !all.iter().any(|told| told.over || told.each > COARSEST) {
        let next = until + (until - from) / 4;
        for (side, told) in sides.iter_mut().zip(&mut all) {
            extend(told, side.stretch(until, next));
        }
        until = next;
    }
    all
}

/// Adds what came next, and leaves out what there is no room for.
fn extend(told: &mut Stretch, more: Stretch) {
    told.changes.extend(more.changes);
    told.ways.extend(more.ways.into_iter().step_by(told.each as usize));
    told.full.resize(more.places.len(), Full::default());
    (told.until, told.over, told.places) = (more.until, more.over, more.places);
    while told.ways.len() > MOST {
        told.ways = told.ways.drain(..).step_by(2).collect();
        told.each *= 2;
    }
    let mut span = (told.until - told.from) / MOST as f64;
    while told.changes.len() > MOST {
        span *= 2.0;
        last_of_each(&mut told.changes, span);
    }
}

/// Keeps the last change of each place in each span of time.
fn last_of_each(changes: &mut Vec<(f64, usize, Full)>, span: f64) {
    let mut seen = BTreeSet::new();
    let mut kept: Vec<_> = changes
        .drain(..)
        .rev()
        .filter(|(at, place, _)| seen.insert(((at / span) as u64, *place)))
        .collect();
    kept.reverse();
    *changes = kept;
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fan_out_search::rules::NeverHedge;
    use crate::fan_out_search::system::{Cell, CellRun};
    use sim::secs;

    #[test]
    fn a_stretch_begins_as_the_one_before_ended() {
        let cell = Cell { slow_machine: Some(10.0), ..Cell::default() };
        let mut run = CellRun::new(&cell, Box::new(NeverHedge), 7);
        let first = run.stretch(secs(2), ms(2_050));
        let second = run.stretch(ms(2_050), ms(2_100));
        assert_eq!(first.places.len(), 201);
        assert_eq!(
            (first.places[0].kind.as_str(), first.places[1].kind.as_str()),
            ("root", "leaf")
        );
        assert_eq!(first.full[1].health, Health::Slow);
        let mut full = first.full.clone();
        first.changes.iter().for_each(|(_, place, now)| full[*place] = *now);
        assert_eq!(full, second.full);
        // 200 queries a second ask 100 leaves each, and each leaf answers.
        let ways = first.ways.len() + second.ways.len();
        assert!((2_000..7_000).contains(&ways), "{ways}");
        assert!(
            second
                .ways
                .iter()
                .all(|(sent, ended, ..)| sent <= ended && (2.05..=2.1).contains(ended))
        );
    }

    #[test]
    fn every_lab_can_be_watched() {
        for design in crate::DESIGNS {
            let values: Vec<f64> = design.lab.knobs().iter().map(|knob| knob.default).collect();
            let mut run = design.lab.start(&values, 7);
            let shown = |side: &Stretch| side.places.len() > 1 && !side.changes.is_empty() | !side.ways.is_empty();
            let mut sides = run.stretch(6.0, 6.2);
            if !sides.iter().all(shown) {
                // In design 15 hours pass until something happens.
                sides = run.stretch(6.2, 36_000.0);
            }
            assert!(sides.len() == 2 && sides.iter().all(shown), "{}", design.lab.title());
            assert!(run.length().is_some_and(|length| length.end >= 6.0));
        }
    }

    #[test]
    fn a_recording_goes_on_to_the_end_within_its_room() {
        let mut run = CellRun::new(&Cell::default(), Box::new(NeverHedge), 7);
        let mut other = CellRun::new(&Cell { rate: 20.0, ..Cell::default() }, Box::new(NeverHedge), 7);
        let both = to_the_end(&mut [&mut run, &mut other], secs(1));
        assert!(both[0].until > 3.0 && both[0].until == both[1].until && both[0].each > both[1].each);
        for told in &both {
            assert!(told.ways.len() <= MOST && told.changes.len() <= MOST);
            assert!(told.changes.is_sorted_by_key(|(at, ..)| *at));
        }
    }

    #[test]
    fn to_watch_a_run_changes_nothing_of_it() {
        let run = || CellRun::new(&Cell::default(), Box::new(NeverHedge), 7);
        let mut watched = run();
        watched.stretch(secs(1), ms(1_100));
        let (watched, plain) = (watched.finish().totals(), run().finish().totals());
        assert_eq!(watched[1].users.quantile(0.99), plain[1].users.quantile(0.99));
        assert_eq!(watched[1].queries, plain[1].queries);
    }
}
