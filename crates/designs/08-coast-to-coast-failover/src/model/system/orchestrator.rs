//! An orchestrator, which probes the databases, exchanges heartbeats, votes and carries out its policy's actions.

use super::journal::{self, Step};
use super::{
    CLOUD_ORCHESTRATOR, EAST_APPS, EAST_ORCHESTRATOR, EAST_STORE, Msg, Setup, Status, WEST_APPS, WEST_ORCHESTRATOR,
    WEST_STORE, store_of,
};
use crate::model::policy::{Action, Observation, Policy, Site, UPTIME_AT_START};
use sim::{Cx, Id, Node, NodeView, Time, ms, secs};

const TICK: u64 = 0;
const HEARTBEAT: u64 = 1;

/// How often it probes both databases and sends heartbeats.
const HEARTBEAT_INTERVAL: Time = ms(200);
/// It has lost its majority once it has heard from no other orchestrator for this long.
const PEER_TIMEOUT: Time = secs(1);

const ALL: [Id; 3] = [EAST_ORCHESTRATOR, CLOUD_ORCHESTRATOR, WEST_ORCHESTRATOR];

/// An orchestrator.
pub struct Orchestrator {
    here: Site,
    policy: Box<dyn Policy>,
    setup: Setup,
    /// The primary that it knows of, that primary's epoch, and when it learned of it.
    primary: Site,
    epoch: u32,
    known_since: Option<Time>,
    /// The highest epoch that it has voted for or begun.
    promised: u32,
    /// When it last voted for another orchestrator.
    granted: Option<Time>,
    /// The election that it has started, if any.
    election: Option<(u32, Site)>,
    /// When it last heard from another orchestrator, by its own clock.
    last_heard: Time,
    is_isolated: bool,
    /// When it last gained or lost its majority.
    changed: Option<Time>,
    /// When the primary last responded, and the replica's last status, by its own clock.
    last_response: Time,
    replica: (Time, Status),
    pub(super) promotions_without_majority: u64,
    pub(super) promotions_without_database: u64,
    /// When it won elections.
    pub won: Vec<Time>,
    /// Each change in its policy's action, with the time.
    pub actions: Vec<(Time, Action)>,
}

impl Orchestrator {
    pub(super) fn new(setup: &Setup, here: Site, policy: Box<dyn Policy>) -> Orchestrator {
        let fresh = Status { epoch: 0, leads: false, behind: (setup.lag, 0), stream_silent: Time::ZERO };
        Orchestrator {
            here,
            policy,
            setup: setup.clone(),
            primary: Site::East,
            epoch: 0,
            known_since: None,
            promised: 0,
            granted: None,
            election: None,
            last_heard: Time::ZERO,
            is_isolated: false,
            changed: None,
            last_response: Time::ZERO,
            replica: (Time::ZERO, fresh),
            promotions_without_majority: 0,
            promotions_without_database: 0,
            won: Vec::new(),
            actions: Vec::new(),
        }
    }

    /// Adopts a primary if its epoch is newer.
    fn adopt_primary(&mut self, epoch: u32, primary: Site, cx: &mut Cx<'_, Msg>) {
        if epoch <= self.epoch {
            return;
        }
        let now = cx.clock();
        (self.epoch, self.primary, self.known_since) = (epoch, primary, Some(now));
        self.promised = self.promised.max(epoch);
        // Neither the new primary nor its replica has had a chance to respond yet.
        self.last_response = now;
        self.replica.1.behind = (Time::MAX, u64::MAX);
    }

    fn heartbeat(&mut self, cx: &mut Cx<'_, Msg>) {
        for store in [EAST_STORE, WEST_STORE] {
            cx.send(store, Msg::Probe { epoch: self.epoch });
        }
        let news = Msg::Heartbeat { epoch: self.epoch, primary: self.primary };
        let me = cx.me();
        for other in ALL.into_iter().filter(|id| *id != me).chain([EAST_APPS, WEST_APPS]) {
            cx.send(other, news.clone());
        }
    }

    fn observe(&mut self, now: Time) -> Observation {
        let is_isolated = now - self.last_heard > PEER_TIMEOUT;
        if is_isolated != self.is_isolated {
            (self.is_isolated, self.changed) = (is_isolated, Some(self.last_heard));
        }
        let (at, replica) = self.replica;
        let unchanged_for = self.changed.map_or(UPTIME_AT_START + now, |at| now - at);
        Observation {
            here: self.here,
            primary: self.primary,
            with_majority: !is_isolated,
            majority_for: unchanged_for,
            primary_silent: now - self.last_response,
            stream_silent: replica.stream_silent + (now - at),
            replica_behind: replica.behind.0,
            writes_behind: replica.behind.1,
            since_promotion: self.known_since.map_or(Time::MAX, |at| now - at),
            now: UPTIME_AT_START + now,
        }
    }

    fn tick(&mut self, cx: &mut Cx<'_, Msg>) {
        let observation = self.observe(cx.clock());
        let action = self.policy.tick(&observation);
        journal::record(cx.now(), cx.me(), || Step::Ticked(observation, action));
        if self.actions.last().map(|(_, last)| *last) != Some(action) {
            self.actions.push((cx.now(), action));
        }
        if let Some(store) = store_of(self.primary) {
            let on = action == Action::Freeze;
            if on {
                cx.note(|| "freeze");
            }
            cx.send(store, Msg::Freeze { epoch: self.epoch, on });
        }
        if let Action::Promote(site) = action {
            self.promote(site, cx);
        }
    }

    fn promote(&mut self, site: Site, cx: &mut Cx<'_, Msg>) {
        let now = cx.clock();
        if store_of(site).is_none() {
            self.promotions_without_database += 1;
        } else if site == self.primary {
            // That site is already the primary.
        } else if self.is_isolated {
            self.promotions_without_majority += 1;
        } else if self.granted.is_none_or(|at| now - at >= PEER_TIMEOUT) {
            // After voting, it gives the candidate time to win. Epochs never collide, because each orchestrator uses a
            // different remainder modulo 3.
            let own = cx.me() % 3;
            let next = self.promised.max(self.epoch) + 1;
            let epoch = next + (own + 3 - next % 3) % 3;
            self.promised = epoch;
            self.election = Some((epoch, site));
            let me = cx.me();
            for other in ALL.into_iter().filter(|id| *id != me) {
                cx.note(|| "request vote");
                cx.send(other, Msg::RequestVote { epoch });
            }
        }
    }
}

impl Node for Orchestrator {
    type Msg = Msg;

    fn look(&self, _: Time) -> NodeView {
        let name = match self.here {
            Site::East => "East",
            Site::Cloud => "Cloud",
            Site::West => "West",
        };
        NodeView { name, ..NodeView::of::<Orchestrator>() }
    }

    fn start(&mut self, cx: &mut Cx<'_, Msg>) {
        for (every, tag) in [(self.setup.tick, TICK), (HEARTBEAT_INTERVAL, HEARTBEAT)] {
            let first = cx.rng().below(0, every.as_ns());
            cx.set_timer_by_clock(sim::ns(first), tag);
        }
    }

    fn message(&mut self, from: Id, msg: Msg, cx: &mut Cx<'_, Msg>) {
        if ALL.contains(&from) {
            self.last_heard = cx.clock();
        }
        match msg {
            Msg::Status(status) => {
                if store_of(self.primary) == Some(from) {
                    if status.epoch == self.epoch && status.leads {
                        self.last_response = cx.clock();
                    } else if status.epoch <= self.epoch {
                        cx.send(from, Msg::Lead { epoch: self.epoch });
                    }
                } else {
                    self.replica = (cx.clock(), status);
                }
            }
            Msg::Heartbeat { epoch, primary } => self.adopt_primary(epoch, primary, cx),
            Msg::RequestVote { epoch } if epoch > self.promised => {
                self.promised = epoch;
                self.granted = Some(cx.clock());
                cx.note(|| "grant vote");
                cx.send(from, Msg::Vote { epoch });
            }
            Msg::Vote { epoch } => {
                if let Some((election, site)) = self.election.filter(|(election, _)| *election == epoch) {
                    self.election = None;
                    self.adopt_primary(election, site, cx);
                    self.won.push(cx.now());
                    journal::record(cx.now(), cx.me(), || Step::Won(site));
                    if let Some(store) = store_of(site) {
                        cx.note(|| "promote");
                        cx.send(store, Msg::Lead { epoch: election });
                    }
                }
            }
            _ => {}
        }
    }

    fn timer(&mut self, tag: u64, cx: &mut Cx<'_, Msg>) {
        if tag == HEARTBEAT {
            self.heartbeat(cx);
            cx.set_timer_by_clock(HEARTBEAT_INTERVAL, HEARTBEAT);
        } else {
            self.tick(cx);
            cx.set_timer_by_clock(self.setup.tick, TICK);
        }
    }
}
