//! The root: takes queries, asks the leaves, lets its policy decide about second requests, answers by the deadline.

use super::measure::Totals;
use super::{Cell, Job, Key, Msg};
use crate::fan_out_search::policy::{Action, Policy, Seen};
use crate::slices::{SLICE, Slice};
use sim::parts::{self, Arrivals, InFlight, Phases, Window, slice_at};
use sim::{Cx, Id, Node, NodeView, Quantiles, Stream, Time, TimerId, ms, secs};

/// How many times a policy is asked about one request before its answer is taken as "wait".
const MOST_QUESTIONS: u8 = 50;
/// The shortest time after which a policy is asked again.
const SHORTEST_PAUSE: Time = ms(1);

#[derive(Default)]
struct Shard {
    primary: u8,
    hedged: bool,
    answered: bool,
    questions: u8,
    refused: u8,
    work: [Time; 2],
    check: Option<TimerId>,
}

impl Shard {
    /// Copies that were asked.
    fn copies(&self) -> usize {
        1 + usize::from(self.hedged)
    }

    fn all_refused(&self) -> bool {
        usize::from(self.refused) == self.copies()
    }
}

struct Query {
    began: Time,
    phase: usize,
    waiting: u32,
    refused: u64,
    deadline: Option<TimerId>,
    shards: Vec<Shard>,
}

/// Requests that left lately.
#[derive(Clone, Copy, Debug, Default)]
struct Recent {
    requests: u32,
    hedges: u32,
}

sim::merge!(Recent { requests, hedges });

/// Kinds of timers.
const ARRIVAL: u16 = 0;
const DEADLINE: u16 = 1;
/// And one a shard from here: the policy is asked again about its request.
const CHECK: u16 = 2;

/// The root: takes queries, asks the leaves, lets its policy decide about second requests, answers by the deadline.
pub struct Root {
    cell: Cell,
    policy: Box<dyn Policy>,
    workload: Stream,
    work: Quantiles,
    arrivals: Arrivals,
    fastest: Time,
    phases: Phases,
    queries: InFlight<Query>,
    /// In the last second.
    recent: Window<Recent, 10>,
    /// What was measured, one entry a phase and one for whatever comes after the last.
    pub(super) totals: Vec<Totals>,
    /// Kept only where pictures over time are wanted.
    pub(super) slices: Option<Vec<Slice>>,
}

/// The leaf machine that holds a copy of a shard. The root is node 0.
fn machine(shard: u16, copy: u8) -> Id {
    1 + 2 * Id::from(shard) + Id::from(copy)
}

/// The query of a leaf request that has no answer yet.
fn waiting(queries: &mut InFlight<Query>, key: Key) -> Option<&mut Query> {
    queries
        .get_mut(key.query)
        .filter(|query| !query.shards[usize::from(key.shard)].answered)
}

impl Root {
    /// The root of a cell.
    ///
    /// # Panics
    /// When the cell's table of work is not a table of quantiles; the built-in one is.
    pub(super) fn new(cell: &Cell, policy: Box<dyn Policy>, seed: u64) -> Root {
        let work = cell.leaf_times();
        Root {
            cell: cell.clone(),
            policy,
            workload: Stream::new(seed, u64::MAX),
            fastest: work.at(0.0),
            work,
            arrivals: Arrivals::Steady { per_s: cell.rate, until: cell.phases.last().copied().unwrap_or_default() },
            phases: Phases(cell.phases.clone()),
            queries: InFlight::default(),
            recent: Window::new(secs(1)),
            totals: vec![Totals::default(); cell.phases.len() + 1],
            slices: None,
        }
    }

    fn arrive(&mut self, cx: &mut Cx<Msg>) {
        let now = cx.now();
        let phase = self.phases.of(now);
        let shards = Vec::with_capacity(self.cell.leaves as usize);
        let query = Query { began: now, phase, waiting: self.cell.leaves, refused: 0, deadline: None, shards };
        let key = self.queries.open(query);
        let query = &mut self.queries[key];
        query.deadline = Some(cx.set_timer(self.cell.deadline, key.tag(DEADLINE)));
        for shard in 0..self.cell.leaves as u16 {
            // Always the same number of draws, whatever the policy does: see the module's head.
            let primary = (self.workload.below(0, 2)) as u8;
            let first = self.workload.unit();
            let other = self.workload.unit();
            let alike = self.workload.unit() < self.cell.shared;
            let work = [self.work.at(first), self.work.at(if alike { first } else { other })];
            query.shards.push(Shard { primary, work, ..Shard::default() });
            let key = Key { query: key, shard, copy: primary };
            cx.send(machine(shard, primary), Msg::Ask(Job { key, work: work[0] }));
        }
        let leaves = self.cell.leaves;
        self.totals[phase].requests += u64::from(leaves);
        self.recent.count(now, |recent| recent.requests += leaves);
        for shard in 0..leaves as u16 {
            self.consult(key, shard, cx);
        }
    }

    /// Asks the policy about one request that has no answer yet.
    fn consult(&mut self, key: parts::Key, shard: u16, cx: &mut Cx<Msg>) {
        let Recent { requests, hedges } = self.recent.sum(cx.now());
        let query = &mut self.queries[key];
        let state = &mut query.shards[usize::from(shard)];
        if state.answered || state.hedged || state.questions >= MOST_QUESTIONS {
            return;
        }
        state.questions += 1;
        let seen = Seen {
            waited: cx.now() - query.began,
            leaves: self.cell.leaves,
            still_waiting: query.waiting,
            requests_last_second: requests,
            hedges_last_second: hedges,
        };
        match self.policy.decide(&seen) {
            Action::Wait => state.questions = MOST_QUESTIONS,
            Action::AskAgain(after) => {
                state.check = Some(cx.set_timer(after.max(SHORTEST_PAUSE), key.tag(CHECK + shard)));
            }
            Action::Hedge => self.hedge(key, shard, seen, cx),
        }
    }

    fn hedge(&mut self, key: parts::Key, shard: u16, seen: Seen, cx: &mut Cx<Msg>) {
        let query = &mut self.queries[key];
        let state = &mut query.shards[usize::from(shard)];
        state.hedged = true;
        let copy = 1 - state.primary;
        let key = Key { query: key, shard, copy };
        cx.send(machine(shard, copy), Msg::Ask(Job { key, work: state.work[1] }));
        // Where it is sent and not where its query arrived: so a limit on any second is one on each phase.
        let totals = &mut self.totals[self.phases.of(cx.now())];
        totals.hedges += 1;
        totals.hedges_at_once += u64::from(seen.waited < self.fastest);
        totals.hedges_in_crowd += u64::from(2 * seen.still_waiting >= seen.leaves);
        totals.hedge_waits.record(seen.waited);
        self.recent.count(cx.now(), |recent| recent.hedges += 1);
    }

    fn answered(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let Some(query) = waiting(&mut self.queries, key) else {
            return;
        };
        let state = &mut query.shards[usize::from(key.shard)];
        state.answered = true;
        if let Some(check) = state.check.take() {
            cx.cancel(check);
        }
        if state.hedged && self.cell.withdraw {
            let other = 1 - key.copy;
            cx.send(machine(key.shard, other), Msg::Withdraw(Key { copy: other, ..key }));
        }
        query.waiting -= 1;
        if query.waiting == 0 {
            self.finish(key.query, cx);
        }
    }

    /// A leaf refused: nothing more comes from it. The root learns it at once; what remains is the other copy, if one was sent.
    fn refused(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let Some(query) = waiting(&mut self.queries, key) else {
            return;
        };
        query.refused += 1;
        let state = &mut query.shards[usize::from(key.shard)];
        state.refused += 1;
        // The shard is lost for this query when no copy is under way and the policy has nothing more to say.
        if state.all_refused() && (state.hedged || state.check.is_none()) {
            state.answered = true;
            query.waiting -= 1;
            // Counted as missing: `complete` below looks at refusals.
            if query.waiting == 0 {
                self.finish(key.query, cx);
            }
        }
    }

    fn finish(&mut self, key: parts::Key, cx: &mut Cx<Msg>) {
        let Some(query) = self.queries.close(key) else { return };
        let complete = query.waiting == 0 && !query.shards.iter().any(Shard::all_refused);
        let timers = query.shards.iter().map(|shard| shard.check);
        timers
            .chain([query.deadline])
            .flatten()
            .for_each(|timer| cx.cancel(timer));
        for (shard, state) in (0..).zip(&query.shards) {
            if !state.answered && self.cell.withdraw {
                for copy in [state.primary, 1 - state.primary].into_iter().take(state.copies()) {
                    cx.send(machine(shard, copy), Msg::Withdraw(Key { query: key, shard, copy }));
                }
            }
        }
        let took = cx.now() - query.began;
        let totals = &mut self.totals[query.phase];
        totals.users.record(took);
        totals.queries += 1;
        totals.complete += u64::from(complete);
        totals.refused += query.refused;
        if let Some(slices) = &mut self.slices {
            slice_at(slices, SLICE, query.began).record(took);
        }
    }
}

impl Node for Root {
    type Msg = Msg;

    fn start(&mut self, cx: &mut Cx<Msg>) {
        self.arrivals
            .schedule(&mut self.workload, parts::Key::NONE.tag(ARRIVAL), cx);
    }

    fn message(&mut self, _: Id, msg: Msg, cx: &mut Cx<Msg>) {
        match msg {
            Msg::Answer(key) => self.answered(key, cx),
            Msg::Refused(key) => self.refused(key, cx),
            Msg::Ask(_) | Msg::Withdraw(_) => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<Msg>) {
        match parts::Key::of(tag) {
            (ARRIVAL, _) => {
                self.arrive(cx);
                self.arrivals
                    .schedule(&mut self.workload, parts::Key::NONE.tag(ARRIVAL), cx);
            }
            (DEADLINE, query) => self.finish(query, cx),
            (check, query) => {
                let shard = check - CHECK;
                self.queries[query].shards[usize::from(shard)].check = None;
                self.consult(query, shard, cx);
            }
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Refused(_))
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView { waiting: self.queries.len(), ..NodeView::of::<Root>() }
    }
}
