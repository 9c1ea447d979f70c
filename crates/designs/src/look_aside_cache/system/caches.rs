//! The cache nodes, and the web servers that look into them before they ask the database.

use super::database::DATABASE;
use super::measure::{SLICE, Slice, Totals};
use super::{Msg, System};
use crate::look_aside_cache::policy::{OnError, OnMiss, Policy, Seen};
use sim::parts::{Arrivals, InFlight, Key, slice_at};
use sim::{Cx, Health, Id, Node, NodeView, Stream, Time, ms, secs};

/// A value, and what the cache has of it.
#[derive(Clone, Debug, Default)]
struct Value {
    /// The copy is fresh until then; `None` without a copy.
    copy: Option<Time>,
    /// When the last query for it left, unless an answer came since.
    under_way: Option<Time>,
    /// Queries for it that are under way.
    queries: u32,
    /// When those asked who wait for it.
    waiting: Vec<Time>,
}

/// What a timer is for; a query's has its key.
const ARRIVAL: u16 = 0;
const CHANGE: u16 = 1;
const EMPTY: u16 = 2;
const END: u16 = 3;
const TIME_OUT: u16 = 4;

/// So many of the values that are asked for most are changed at once.
const CHANGED: usize = 10;

/// A copy that has not been fresh for longer than this counts as old.
const OLD: Time = secs(10);
/// Time that a user waits whose value is in the cache.
const HIT: Time = ms(1);

/// Cache nodes and web servers.
pub struct Caches {
    system: System,
    policy: Box<dyn Policy>,
    arrivals: Arrivals,
    gaps: Stream,
    /// Who asks for what.
    wishes: Stream,
    /// Up to each value, how often one of these is asked for, beside how often the first one is.
    popular: Vec<f64>,
    values: Vec<Value>,
    /// The value that each query is for.
    queries: InFlight<u32>,
    /// What was measured.
    pub(super) totals: Totals,
}

impl Caches {
    /// Caches as they are after a long while: each value is there as often as it should be.
    pub(super) fn new(system: &System, policy: Box<dyn Policy>, seed: u64) -> Caches {
        let mut sum = 0.0;
        let popular: Vec<f64> = (1..=system.values)
            .map(|k| {
                sum += 1.0 / f64::from(k);
                sum
            })
            .collect();
        let mut luck = Stream::new(seed, u64::MAX - 2);
        let lifetime = system.lifetime.as_secs();
        let value = |k: u32| {
            // It is fetched when it is asked for, and fresh for its lifetime from then on.
            let asked = system.rate / f64::from(k) / sum;
            let [there, left] = [luck.unit(), luck.unit()];
            let fresh = there < asked * lifetime / (1.0 + asked * lifetime);
            // A copy that is not fresh any more stays until something else needs its place.
            let until = if fresh { system.lifetime.scale(left) } else { Time::ZERO };
            Value { copy: Some(until), ..Value::default() }
        };
        Caches {
            values: (1..=system.values).map(value).collect(),
            popular,
            policy,
            arrivals: Arrivals::Steady { per_s: system.rate, until: system.end },
            gaps: Stream::new(seed, u64::MAX),
            wishes: Stream::new(seed, u64::MAX - 1),
            queries: InFlight::default(),
            totals: Totals { runs: 1, ..Totals::default() },
            system: system.clone(),
        }
    }

    fn slice(&mut self, at: Time) -> &mut Slice {
        slice_at(&mut self.totals.slices, SLICE, at)
    }

    /// The node that has a value's copy.
    fn node(&self, value: usize) -> u32 {
        value as u32 % self.system.nodes
    }

    fn seen(&self, value: usize, now: Time) -> Seen {
        let v = &self.values[value];
        Seen {
            queries: self.queries.len() as u32,
            asked: v.under_way.map_or(Time::MAX, |since| now - since),
            has_copy: v.copy.is_some(),
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let all = self.popular[self.popular.len() - 1];
        let wish = self.wishes.unit() * all;
        let value = self
            .popular
            .partition_point(|up_to| *up_to <= wish)
            .min(self.values.len() - 1);
        self.slice(now).requests += 1;
        if self.values[value].copy.is_some_and(|until| now < until) {
            return self.serve(now, HIT);
        }
        self.slice(now).missed += 1;
        match self.policy.on_miss(&self.seen(value, now)) {
            OnMiss::Fetch => {
                self.values[value].waiting.push(now);
                self.fetch(value, cx);
            }
            OnMiss::Wait => self.values[value].waiting.push(now),
            OnMiss::ServeStale if self.values[value].copy.is_some() => self.serve_old(value, now, HIT),
            OnMiss::ServeStale | OnMiss::Reject => {}
        }
    }

    /// A user who asked at this moment has an answer after so long.
    fn serve(&mut self, asked: Time, took: Time) {
        self.slice(asked).served += 1;
        if (self.system.judged.0..self.system.judged.1).contains(&asked) {
            self.totals.users.record(took);
        }
    }

    /// The same, with a copy that is not fresh any more.
    fn serve_old(&mut self, value: usize, asked: Time, took: Time) {
        let too_old = self.values[value].copy.is_some_and(|until| asked - until > OLD);
        self.slice(asked).old += u64::from(too_old);
        self.serve(asked, took);
    }

    /// Those who wait for a value and have not gone yet, each with the time that they waited. They wait no more.
    fn waiting(&mut self, value: usize, now: Time) -> Vec<(Time, Time)> {
        let all = std::mem::take(&mut self.values[value].waiting).into_iter();
        all.map(|asked| (asked, now - asked))
            .filter(|(_, waited)| *waited <= self.system.patience)
            .collect()
    }

    fn fetch(&mut self, value: usize, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let v = &mut self.values[value];
        v.under_way = Some(now);
        v.queries += 1;
        let alike = v.queries;
        self.totals.most_alike = self.totals.most_alike.max(alike);
        self.slice(now).queries += 1;
        let key = self.queries.open(value as u32);
        cx.set_timer(self.system.patience, key.tag(TIME_OUT));
        cx.send(DATABASE, Msg::Query(key, value as u32));
    }

    /// A query is over; gives the value that it was for, unless it was over before.
    fn over(&mut self, query: Key) -> Option<usize> {
        let value = self.queries.close(query)? as usize;
        self.values[value].queries -= 1;
        Some(value)
    }

    fn failed(&mut self, value: usize, cx: &mut Cx<Msg>) {
        let now = cx.now();
        match self.policy.on_error(&self.seen(value, now)) {
            // Who waits for another query for the same value goes on waiting.
            OnError::GiveUp if self.values[value].queries > 0 => {}
            OnError::GiveUp => self.values[value].waiting.clear(),
            OnError::ServeStale => {
                let waiting = self.waiting(value, now);
                if self.values[value].copy.is_some() {
                    waiting
                        .into_iter()
                        .for_each(|(asked, waited)| self.serve_old(value, asked, waited));
                }
            }
            OnError::Delete => {
                self.values[value].copy = None;
                self.values[value].waiting.clear();
            }
            OnError::Retry => {
                let patience = self.system.patience;
                self.values[value].waiting.retain(|asked| now - *asked < patience);
                if !self.values[value].waiting.is_empty() {
                    self.fetch(value, cx);
                }
            }
        }
    }
}

impl Node for Caches {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        cx.set_timer(self.system.end + self.system.patience, Key::NONE.tag(END));
        self.arrivals.schedule(&mut self.gaps, Key::NONE.tag(ARRIVAL), cx);
        if self.system.emptied > 0 {
            cx.set_timer(self.system.at, Key::NONE.tag(EMPTY));
        }
        if self.system.changes > 0.0 {
            cx.set_timer(self.system.at, Key::NONE.tag(CHANGE));
        }
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Answer(query, value) => {
                let (in_time, value) = (self.over(query).is_some(), value as usize);
                if in_time || self.system.late_stored {
                    let v = &mut self.values[value];
                    (v.copy, v.under_way) = (Some(cx.now() + self.system.lifetime), None);
                    let waiting = self.waiting(value, cx.now());
                    waiting
                        .into_iter()
                        .for_each(|(asked, waited)| self.serve(asked, waited));
                }
            }
            Msg::Error(query) => {
                if let Some(value) = self.over(query) {
                    self.failed(value, cx);
                }
            }
            Msg::Query(..) => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match Key::of(tag) {
            (TIME_OUT, query) => {
                if let Some(value) = self.over(query) {
                    self.failed(value, cx);
                }
            }
            (EMPTY, _) => {
                for value in 0..self.values.len() {
                    if self.node(value) + self.system.emptied >= self.system.nodes {
                        self.values[value].copy = None;
                    }
                }
            }
            (CHANGE, _) => {
                let now = cx.now();
                for value in self.values.iter_mut().take(CHANGED) {
                    value.copy = value.copy.map(|until| until.min(now));
                }
                cx.set_timer(Time::from_ms_f64(1e3 / self.system.changes), tag);
            }
            (END, _) => cx.stop(),
            _ => {
                self.arrive(cx);
                self.arrivals.schedule(&mut self.gaps, tag, cx);
            }
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Error(_))
    }

    /// Its nodes, each as full as it is of fresh copies.
    fn look(&self, now: Time) -> NodeView {
        let mut members = vec![(0, Health::Well); self.system.nodes as usize];
        for (value, _) in self
            .values
            .iter()
            .enumerate()
            .filter(|(_, v)| v.copy.is_some_and(|until| now < until))
        {
            members[self.node(value) as usize].0 += 1;
        }
        NodeView { kind: "cache", doing: "cached", members, ..NodeView::of::<Caches>() }
    }
}
