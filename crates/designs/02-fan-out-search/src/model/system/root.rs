//! The root, which fans queries out to the leaves, hedges as its policy decides, and responds by the deadline.

use super::journal::{Entry, Movement, Response, Stage, Step};
use super::measure::Totals;
use super::{Cell, Job, Key, Msg};
use crate::model::policy::{Action, Observation, Policy};
use design_kit::journal;
use design_kit::slices::{SLICE, Slice};
use sim::parts::{self, Arrivals, InFlight, Phases, Window, slice_at};
use sim::{Cx, Id, Node, NodeView, Quantiles, Stream, Time, TimerId, ms, secs};

/// The maximum number of calls to the policy for one request.
pub(crate) const MAX_POLICY_CALLS: u8 = 50;
/// The minimum interval between two calls to the policy for one request.
pub(crate) const MIN_CALL_INTERVAL: Time = ms(1);

#[derive(Default)]
struct Shard {
    primary: u8,
    hedged: bool,
    has_responded: bool,
    policy_calls: u8,
    rejections: u8,
    work: [Time; 2],
    /// Whether the policy has asked to be called again.
    awaits_call: bool,
    /// The timer for that call, unless an earlier shard's timer covers it.
    check: Option<TimerId>,
    /// The next shard that the same timer covers.
    next_to_call: Option<u16>,
}

impl Shard {
    /// The number of replicas that were called.
    fn replicas_called(&self) -> usize {
        1 + usize::from(self.hedged)
    }

    fn all_rejected(&self) -> bool {
        usize::from(self.rejections) == self.replicas_called()
    }
}

struct Query {
    began: Time,
    phase: usize,
    waiting: u32,
    rejections: u64,
    deadline: Option<TimerId>,
    shards: Vec<Shard>,
}

/// Counts of recently sent requests.
#[derive(Clone, Copy, Debug, Default)]
struct Recent {
    requests: u32,
    hedges: u32,
}

sim::merge!(Recent { requests, hedges });

/// Timer kinds.
const ARRIVAL: u16 = 0;
const DEADLINE: u16 = 1;
/// `CHECK + shard` calls the policy again for that shard's request, and for those that are chained to it.
const CHECK: u16 = 2;

/// The root of a cell.
pub struct Root {
    cell: Cell,
    policy: Box<dyn Policy>,
    workload: Stream,
    work: Quantiles,
    arrivals: Arrivals,
    fastest: Time,
    phases: Phases,
    queries: InFlight<Query>,
    /// Requests sent in the last second.
    recent: Window<Recent, 10>,
    /// The measurements of each phase, plus an entry for anything after the last.
    pub(super) totals: Vec<Totals>,
    /// Recorded only if a chart needs them.
    pub(super) slices: Option<Vec<Slice>>,
}

/// The leaf machine that holds one replica of a shard. The root is node 0.
fn machine(shard: u16, replica: u8) -> Id {
    1 + 2 * Id::from(shard) + Id::from(replica)
}

/// The query that a leaf request belongs to, if that request is still outstanding.
fn waiting(queries: &mut InFlight<Query>, key: Key) -> Option<&mut Query> {
    queries
        .get_mut(key.query)
        .filter(|query| !query.shards[usize::from(key.shard)].has_responded)
}

impl Root {
    /// Creates the root.
    ///
    /// # Panics
    /// If [`Cell::processing_time`] is not a valid table of quantiles.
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
        let query = Query { began: now, phase, waiting: self.cell.leaves, rejections: 0, deadline: None, shards };
        let key = self.queries.open(query);
        let query = &mut self.queries[key];
        query.deadline = Some(cx.set_timer(self.cell.deadline, key.tag(DEADLINE)));
        for shard in 0..self.cell.leaves as u16 {
            // Make the same draws whatever the policy does, so that policies see the same workload.
            let primary = (self.workload.below(0, 2)) as u8;
            let first = self.workload.unit();
            let other = self.workload.unit();
            let correlated = self.workload.unit() < self.cell.correlated_share;
            let work = [
                self.work.at(first),
                self.work.at(if correlated { first } else { other }),
            ];
            let next_to_call = Some(shard + 1).filter(|next| u32::from(*next) < self.cell.leaves);
            query
                .shards
                .push(Shard { primary, work, next_to_call, ..Shard::default() });
            let key = Key { query: key, shard, replica: primary };
            journal::record(now, || Movement {
                key,
                stage: Stage::Sent { began: now, is_hedge: false },
            });
            cx.send(machine(shard, primary), Msg::Request(Job { key, work: work[0] }));
        }
        let leaves = self.cell.leaves;
        self.totals[phase].requests += u64::from(leaves);
        self.recent.count(now, |recent| recent.requests += leaves);
        self.consult_chain(key, 0, cx);
    }

    /// Calls the policy for each outstanding request in the chain that starts at the shard `first`.
    ///
    /// Most policies ask for the same delay for all of a query's requests, and a timer for each would be a quarter of
    /// the run's events. Consecutive requests with the same delay therefore form a new chain, with one timer. Separate
    /// timers would fire back to back, so the calls come in the same order.
    fn consult_chain(&mut self, key: parts::Key, first: u16, cx: &mut Cx<Msg>) {
        let mut next = Some(first);
        let mut chain_end: Option<(u16, Time)> = None;
        while let Some(shard) = next {
            let state = &mut self.queries[key].shards[usize::from(shard)];
            next = state.next_to_call.take();
            if state.has_responded {
                continue;
            }
            let delay = self.consult(key, shard, cx);
            let shards = &mut self.queries[key].shards;
            shards[usize::from(shard)].awaits_call = delay.is_some();
            match (delay, chain_end) {
                (Some(delay), Some((last, chain_delay))) if delay == chain_delay => {
                    shards[usize::from(last)].next_to_call = Some(shard);
                }
                (Some(delay), _) => {
                    shards[usize::from(shard)].check = Some(cx.set_timer(delay, key.tag(CHECK + shard)))
                }
                (None, _) => {}
            }
            chain_end = delay.map(|delay| (shard, delay));
        }
    }

    /// Calls the policy for one outstanding request. Returns the delay after which it wants another call.
    fn consult(&mut self, key: parts::Key, shard: u16, cx: &mut Cx<Msg>) -> Option<Time> {
        let Recent { requests, hedges } = self.recent.sum(cx.now());
        let query = &mut self.queries[key];
        let state = &mut query.shards[usize::from(shard)];
        if state.policy_calls >= MAX_POLICY_CALLS {
            return None;
        }
        state.policy_calls += 1;
        let observation = Observation {
            waited: cx.now() - query.began,
            leaves: self.cell.leaves,
            still_waiting: query.waiting,
            requests_last_second: requests,
            hedges_last_second: hedges,
        };
        let action = self.policy.decide(&observation);
        journal::record(cx.now(), || {
            let machine = 2 * u32::from(shard) + u32::from(state.primary);
            Entry::Request { began: query.began, shard, step: Step::Decided { observation, action, machine } }
        });
        match action {
            Action::Wait => None,
            Action::AskAgain(after) => Some(after.max(MIN_CALL_INTERVAL)),
            Action::Hedge => {
                self.hedge(key, shard, observation, cx);
                None
            }
        }
    }

    fn hedge(&mut self, key: parts::Key, shard: u16, observation: Observation, cx: &mut Cx<Msg>) {
        let query = &mut self.queries[key];
        let state = &mut query.shards[usize::from(shard)];
        state.hedged = true;
        let replica = 1 - state.primary;
        let key = Key { query: key, shard, replica };
        journal::record(cx.now(), || Movement {
            key,
            stage: Stage::Sent { began: query.began, is_hedge: true },
        });
        cx.send(machine(shard, replica), Msg::Request(Job { key, work: state.work[1] }));
        // Count it in the phase in which it is sent, so that a per-second budget also bounds each phase.
        let totals = &mut self.totals[self.phases.of(cx.now())];
        totals.hedges += 1;
        totals.immediate_hedges += u64::from(observation.waited < self.fastest);
        totals.mass_hedges += u64::from(2 * observation.still_waiting >= observation.leaves);
        totals.hedge_delays.record(observation.waited);
        self.recent.count(cx.now(), |recent| recent.hedges += 1);
    }

    fn answered(&mut self, key: Key, cx: &mut Cx<Msg>) {
        journal::record(cx.now(), || Movement { key, stage: Stage::Responded });
        let Some(query) = waiting(&mut self.queries, key) else {
            return;
        };
        let state = &mut query.shards[usize::from(key.shard)];
        state.has_responded = true;
        journal::record(cx.now(), || {
            let step = Step::Responded { is_hedge: key.replica != state.primary };
            Entry::Request { began: query.began, shard: key.shard, step }
        });
        if state.hedged && self.cell.cancels_queued {
            let other = 1 - key.replica;
            cx.send(machine(key.shard, other), Msg::Cancel(Key { replica: other, ..key }));
        }
        query.waiting -= 1;
        if query.waiting == 0 {
            self.finish(key.query, cx);
        }
    }

    /// Handles a rejection by a leaf. The other replica may still respond, if it was called.
    fn rejected(&mut self, key: Key, cx: &mut Cx<Msg>) {
        let Some(query) = waiting(&mut self.queries, key) else {
            return;
        };
        query.rejections += 1;
        let state = &mut query.shards[usize::from(key.shard)];
        state.rejections += 1;
        journal::record(cx.now(), || {
            let step = Step::Rejected { is_hedge: key.replica != state.primary };
            Entry::Request { began: query.began, shard: key.shard, step }
        });
        // The query loses this shard if no request is in flight and the policy won't be called again.
        if state.all_rejected() && !state.awaits_call {
            state.has_responded = true;
            query.waiting -= 1;
            // `finish` checks for rejections, and counts the response as partial.
            if query.waiting == 0 {
                self.finish(key.query, cx);
            }
        }
    }

    fn finish(&mut self, key: parts::Key, cx: &mut Cx<Msg>) {
        let Some(query) = self.queries.close(key) else { return };
        let complete = query.waiting == 0 && !query.shards.iter().any(Shard::all_rejected);
        let timers = query.shards.iter().map(|shard| shard.check);
        timers
            .chain([query.deadline])
            .flatten()
            .for_each(|timer| cx.cancel(timer));
        for (shard, state) in (0..).zip(&query.shards) {
            if state.has_responded {
                continue;
            }
            journal::record(cx.now(), || {
                let key = Key { query: key, shard, replica: state.primary };
                Movement { key, stage: Stage::MissedDeadline }
            });
            if self.cell.cancels_queued {
                for replica in [state.primary, 1 - state.primary]
                    .into_iter()
                    .take(state.replicas_called())
                {
                    cx.send(machine(shard, replica), Msg::Cancel(Key { query: key, shard, replica }));
                }
            }
        }
        let took = cx.now() - query.began;
        journal::record(cx.now(), || {
            let faster_replicas = query.shards.iter().map(|shard| shard.work[0].min(shard.work[1]));
            Entry::Finished(Response {
                began: query.began,
                latency: took,
                is_complete: complete,
                hedges: query.shards.iter().filter(|shard| shard.hedged).count(),
                least_work: faster_replicas.max().unwrap_or_default(),
            })
        });
        let totals = &mut self.totals[query.phase];
        totals.latencies.record(took);
        totals.queries += 1;
        totals.complete += u64::from(complete);
        totals.rejected += query.rejections;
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
            Msg::Response(key) => self.answered(key, cx),
            Msg::Rejected(key) => self.rejected(key, cx),
            Msg::Request(_) | Msg::Cancel(_) => {}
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
            (check, query) => self.consult_chain(query, check - CHECK, cx),
        }
    }

    fn is_error(msg: &Msg) -> bool {
        matches!(msg, Msg::Rejected(_))
    }

    fn look(&self, _: Time) -> NodeView {
        NodeView { waiting: self.queries.len(), ..NodeView::of::<Root>() }
    }
}
