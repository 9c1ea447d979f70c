//! A coarse model of the system, which steps in whole seconds, so that it can cover days.
//!
//! The orchestrators get the same inputs as in the [simulator](crate::model::system), but:
//!
//! - They are called at the same moment, their clocks don't drift, and messages take no time. When a fault ends, each
//!   hears from every reachable node before its next call.
//! - Late in a long phase, calls are skipped, and can be up to 50 minutes apart.
//! - An orchestrator that can reach another wins its vote at once. There are no epochs, and no failback.
//! - There are no applications, logs or disks, so no write is counted as failed, stranded or lost in a crash.
//! - Replication is a single lag, which grows once too many writes are unacknowledged. The East never replicates from
//!   the West.
//! - The West can be partitioned, which the simulator has no fault for.
//!
//! The `coarse_model` test compares the two models on partitions of the East.

use crate::model::policy::{Action, Answer, Observation, Site, UPTIME_AT_START};
use crate::model::system::Way;
use crate::verdicts::probes::HEALTHY;
use sim::{Time, ms, secs};

pub(super) const SECOND: Time = secs(1);
pub(super) const NORMAL_LAG: Time = HEALTHY.replica_behind;
/// How many seconds of writes a replica can catch up on in one second.
const CATCH_UP_RATE: u64 = 100;
/// How far the stream gets without an acknowledgement. The simulated primary sends 21 messages of 500 batches, and then
/// starts again from the last acknowledged one. The East's applications send 50 batches a second.
const UNACKNOWLEDGED_LIMIT: Time = secs(210);
/// The time between writes, at 500 writes/s.
const WRITE_INTERVAL: Time = ms(2);
/// In the order of their discriminants, which index the arrays below.
const SITES: [Site; 3] = [Site::East, Site::Cloud, Site::West];

/// A fault that separates sites.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Outage {
    /// The East's database and orchestrator are down.
    East,
    /// The West's are.
    West,
    /// The East is partitioned from the other two sites.
    Partition(Way),
    /// The West is, in both directions.
    WestPartition,
}

/// A period in which no fault begins or ends.
#[derive(Clone, Copy)]
pub(super) struct Phase {
    pub(super) outage: Option<Outage>,
    /// Whether replication works, if the two databases are in contact.
    pub(super) is_streaming: bool,
    /// Whether this is the rest of a break in replication, after a partition has ended.
    pub(super) follows_partition: bool,
    /// How long a write takes to reach the replica.
    pub(super) lag: Time,
    /// A whole number of seconds.
    pub(super) lasting: Time,
    /// Whether it ends early, as soon as the East is frozen.
    pub(super) ends_at_freeze: bool,
    /// How long the policy is called every second. After that, the calls get further and further apart.
    pub(super) unskipped: Time,
}

impl Phase {
    pub(super) fn healthy(lasting: Time) -> Phase {
        // That outlasts the longest timeout that the simulated tests allow.
        Phase {
            outage: None,
            is_streaming: true,
            follows_partition: false,
            lag: NORMAL_LAG,
            lasting,
            ends_at_freeze: false,
            unskipped: secs(70),
        }
    }

    pub(super) fn outage(outage: Outage, lasting: Time) -> Phase {
        Phase { outage: Some(outage), ..Phase::healthy(lasting) }
    }

    pub(super) fn broken_stream(lasting: Time) -> Phase {
        Phase { is_streaming: false, ..Phase::healthy(lasting) }
    }

    /// Lasts until just after the lag has built up, which it can't do faster than time passes.
    pub(super) fn lag_spike(lag: Time) -> Phase {
        Phase { lag, ..Phase::healthy(whole_seconds(lag) + secs(10)) }
    }

    pub(super) fn replicates_normally(&self) -> bool {
        self.is_streaming && self.lag == NORMAL_LAG
    }

    pub(super) fn is_healthy(&self) -> bool {
        self.outage.is_none() && self.replicates_normally()
    }

    fn is_up(&self, site: Site) -> bool {
        !matches!(
            (self.outage, site),
            (Some(Outage::East), Site::East) | (Some(Outage::West), Site::West)
        )
    }

    fn delivers(&self, from: Site, to: Site) -> bool {
        let is_dropped = match self.outage {
            Some(Outage::Partition(way)) if from != to => {
                (from == Site::East && way != Way::ToEast) || (to == Site::East && way != Way::FromEast)
            }
            Some(Outage::WestPartition) => (from == Site::West) != (to == Site::West),
            _ => false,
        };
        self.is_up(from) && self.is_up(to) && !is_dropped
    }

    fn connects(&self, a: Site, b: Site) -> bool {
        self.delivers(a, b) && self.delivers(b, a)
    }
}

pub(super) fn whole_seconds(time: Time) -> Time {
    secs(time.as_ns() / SECOND.as_ns())
}

/// What the replica reports: when it last heard from the primary, and its lag at that moment.
#[derive(Clone, Copy)]
struct Status {
    streamed_at: Time,
    lag: Time,
}

struct Orchestrator {
    policy: Answer,
    /// Its last call.
    seen: Observation,
    action: Action,
    /// When it learned of the promotion.
    known_since: Option<Time>,
    last_heard: Time,
    majority_changed: Time,
    last_response: Time,
    replica: Status,
    /// Whether its last order to reach each site's database was a freeze.
    freezes: [bool; 3],
}

/// The two databases and the three orchestrators.
pub(super) struct World {
    pub(super) now: Time,
    pub(super) phase: Phase,
    pub(super) primary: Site,
    /// Whether the East's database believes that it is the primary.
    east_leads: bool,
    /// The writes that the East has accepted and the West lacks, as the time that they took to arrive.
    pub(super) unreplicated: Time,
    /// The same, when the East last responded to the other sites.
    pub(super) unreplicated_when_last_seen: Time,
    /// The writes that the East has accepted, and doesn't know that the West has.
    unacknowledged: Time,
    replica: Status,
    orchestrators: [Orchestrator; 3],
}

impl World {
    pub(super) fn new(answer: &dyn Fn() -> Answer) -> World {
        let now = UPTIME_AT_START;
        let replica = Status { streamed_at: now, lag: NORMAL_LAG };
        World {
            now,
            phase: Phase::healthy(Time::ZERO),
            primary: Site::East,
            east_leads: true,
            unreplicated: NORMAL_LAG,
            unreplicated_when_last_seen: NORMAL_LAG,
            unacknowledged: NORMAL_LAG,
            replica,
            orchestrators: SITES.map(|here| Orchestrator {
                policy: answer(),
                seen: Observation { here, ..HEALTHY },
                action: Action::Wait,
                known_since: None,
                last_heard: now,
                majority_changed: Time::ZERO,
                last_response: now,
                replica,
                freezes: [false; 3],
            }),
        }
    }

    /// The lag that the West last reported.
    pub(super) fn reported_lag(&self) -> Time {
        self.replica.lag
    }

    /// How long the replica needs to catch up, to within a second.
    pub(super) fn time_to_catch_up(&self) -> Time {
        whole_seconds(self.unreplicated / CATCH_UP_RATE)
    }

    pub(super) fn last_call(&self, site: Site) -> (Observation, Action) {
        let orchestrator = &self.orchestrators[site as usize];
        (orchestrator.seen, orchestrator.action)
    }

    /// Whether this site's database is running, and believes that it is the primary.
    fn leads(&self, site: Site) -> bool {
        self.phase.is_up(site) && (site == self.primary || site == Site::East && self.east_leads)
    }

    /// An orchestrator that has frozen this site's database.
    pub(super) fn frozen_by(&self, site: Site) -> Option<Site> {
        let freezes = |by: &Site| self.orchestrators[*by as usize].freezes[site as usize];
        SITES.into_iter().find(freezes).filter(|_| self.leads(site))
    }

    pub(super) fn accepts_writes(&self, site: Site) -> bool {
        self.leads(site) && self.frozen_by(site).is_none()
    }

    /// Tells every site that can be reached about the promotion, if there has been one.
    pub(super) fn announce(&mut self) {
        if self.primary == Site::East {
            return;
        }
        self.east_leads &= !self.phase.delivers(Site::Cloud, Site::East);
        for orchestrator in &mut self.orchestrators {
            if orchestrator.known_since.is_none() && self.phase.delivers(Site::Cloud, orchestrator.seen.here) {
                orchestrator.known_since = Some(self.now);
                orchestrator.last_response = self.now;
            }
        }
    }

    /// Lets time pass, and then calls each running orchestrator. Returns one that won a vote, and the site it chose.
    pub(super) fn advance(&mut self, step: Time) -> Option<(Site, Site)> {
        self.now += step;
        if self.primary == Site::East {
            self.replicate(step);
        }
        let (phase, mut winner) = (self.phase, None);
        for here in SITES.into_iter().filter(|site| phase.is_up(*site)) {
            let seen = self.observe(here);
            let orchestrator = &mut self.orchestrators[here as usize];
            let action = orchestrator.policy.tick(&seen);
            (orchestrator.seen, orchestrator.action) = (seen, action);
            if phase.delivers(here, seen.primary) {
                orchestrator.freezes[seen.primary as usize] = action == Action::Freeze;
            }
            let gets_a_vote = others(here).any(|other| phase.connects(here, other));
            match action {
                Action::Promote(site) if gets_a_vote && site != Site::Cloud && site != seen.primary => {
                    winner = Some((here, site));
                }
                _ => {}
            }
        }
        winner
    }

    fn replicate(&mut self, step: Time) {
        let (phase, before) = (self.phase, self.unreplicated);
        let is_writing = self.accepts_writes(Site::East);
        if is_writing {
            self.unreplicated += step;
            self.unacknowledged += step;
        }
        if phase.is_streaming && phase.delivers(Site::East, Site::West) {
            let in_flight = if is_writing {
                phase.lag
            } else {
                before.min(phase.lag) - step
            };
            self.unreplicated = self.unreplicated.min(in_flight.max(before - step * CATCH_UP_RATE));
            if phase.delivers(Site::West, Site::East) {
                self.unacknowledged = self.unreplicated;
            }
            self.unreplicated = self.unreplicated.max(self.unacknowledged - UNACKNOWLEDGED_LIMIT);
            self.replica = Status { streamed_at: self.now - HEALTHY.stream_silent, lag: self.unreplicated };
        }
        if phase.connects(Site::Cloud, Site::East) {
            self.unreplicated_when_last_seen = self.unreplicated;
        }
    }

    fn observe(&mut self, here: Site) -> Observation {
        let (now, phase) = (self.now, self.phase);
        let recently = now - HEALTHY.primary_silent;
        let orchestrator = &mut self.orchestrators[here as usize];
        let with_majority = others(here).any(|other| phase.delivers(other, here));
        if with_majority {
            orchestrator.last_heard = recently;
        }
        if with_majority != orchestrator.seen.with_majority {
            orchestrator.majority_changed = orchestrator.last_heard;
        }
        let primary = orchestrator.known_since.map_or(Site::East, |_| Site::West);
        if phase.connects(here, primary) {
            orchestrator.last_response = recently;
        }
        if phase.connects(here, Site::West) {
            orchestrator.replica = self.replica;
        }
        let lag = orchestrator.replica.lag;
        // The East's history has diverged after a promotion, so it never replicates from the West.
        let (replica_behind, writes_behind) = match primary {
            Site::East => (lag, lag.as_ns() / WRITE_INTERVAL.as_ns()),
            _ => (Time::MAX, u64::MAX),
        };
        Observation {
            here,
            primary,
            with_majority,
            majority_for: now - orchestrator.majority_changed,
            primary_silent: now - orchestrator.last_response,
            stream_silent: now - orchestrator.replica.streamed_at,
            replica_behind,
            writes_behind,
            since_promotion: orchestrator.known_since.map_or(Time::MAX, |at| now - at),
            now,
        }
    }
}

fn others(here: Site) -> impl Iterator<Item = Site> {
    SITES.into_iter().filter(move |site| *site != here)
}
