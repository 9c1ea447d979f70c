//! A coarse model of the partition, which runs one outage against the task's rules. It is cheap enough to cover a day.
//!
//! It follows the [simulator](crate::model::system), but:
//!
//! - Replication takes no time. A record still waits for a failed ISR member, until the fault is detected.
//! - Logs never diverge, as the task assumes, so a log is just its length. When a new leader takes a write, every
//!   replica drops the unacknowledged records that the leader lacks, even one that is down.
//! - There is no producer. Records arrive evenly, and a rejected one is never retried.
//! - Brokers only crash, lose power or are destroyed. None hangs, and no acknowledgement is lost.
//!
//! The `coarse_model` test compares the two models on crashes and power cuts.

use super::mistake::Mistake;
use crate::model::policy::{Answer, Elect, Replica};
use crate::model::system::schedules::{FaultKind, ScheduledFault};
use crate::model::system::{System, TICK, flushes_at};
use crate::verdicts::trial::example::story::{BROKERS, CONTROLLER, accepts_call, elect_call};
use crate::verdicts::variation::NUMBERINGS;
use design_kit::example::{Event, Story};
use design_kit::format::grouped;
use sim::{Time, secs};

/// How long a policy may keep the log unavailable when it is safe to carry on. That is twice the delivery timeout.
pub(super) const MAX_STALL: Time = secs(30);
/// The task's 100 records/s.
const RECORDS_PER_TICK: u64 = 10;

pub(super) struct Cluster {
    policy: Answer,
    crash_detection: Time,
    catch_up_time: Time,
    /// How long writes keep arriving once the leader is alone in the ISR.
    lone_writes_for: Time,
    /// What the controller knows.
    pub(super) replicas: [Replica; 3],
    /// Each log's length, which the controller can't see while its broker is down.
    pub(super) lengths: [u64; 3],
    /// How many records at the start of a log have been acknowledged, if it is that long.
    acknowledged: u64,
    flushed: [u64; 3],
    is_destroyed: [bool; 3],
    /// When each broker last failed or came back.
    changed: [Time; 3],
    /// It may be down, until its fault is detected.
    leader: Option<usize>,
    /// When the log last lost or gained a leader.
    pub(super) leader_changed: Time,
    /// When the ISR last lost a member, or the log gained a leader.
    pub(super) isr_shrank: Time,
    /// When the log last accepted a record, elected a leader, or had a good reason not to.
    last_progress: Time,
    pub(super) now: Time,
    /// The current outage so far.
    pub(super) story: Story,
}

impl Cluster {
    pub(super) fn new(policy: Answer, leader: usize, lone_writes_for: Time) -> Cluster {
        let healthy =
            |number| Replica { number, up: true, in_sync: true, eligible: true, lost_power: false, records: 0 };
        let System { crash_detection, catch_up_time, .. } = System::default();
        Cluster {
            policy,
            crash_detection,
            catch_up_time,
            lone_writes_for,
            replicas: [0, 1, 2].map(healthy),
            lengths: [0; 3],
            acknowledged: 0,
            flushed: [0; 3],
            is_destroyed: [false; 3],
            changed: [Time::ZERO; 3],
            leader: Some(leader),
            leader_changed: Time::ZERO,
            isr_shrank: Time::ZERO,
            last_progress: Time::ZERO,
            now: Time::ZERO,
            story: Story::default(),
        }
    }

    /// Runs until every fault has ended, and every broker that still exists has acknowledged a record.
    pub(super) fn run(&mut self, faults: &[ScheduledFault]) -> Result<(), Mistake> {
        let start = self.now;
        let end = faults.iter().fold(Time::ZERO, |end, fault| end.max(fault.until));
        self.story = Story::new(BROKERS.into_iter().chain([CONTROLLER])).starting_at(start);
        if let Some(leader) = self.leader {
            self.tell(Event::new, leader, "is the leader, and all three replicas are in sync");
        }
        loop {
            self.now += TICK;
            let elapsed = self.now - start;
            for fault in faults {
                if elapsed == fault.from {
                    self.fail(fault.broker, fault.kind);
                } else if elapsed == fault.until {
                    self.restart(fault.broker);
                }
            }
            for broker in 0..3 {
                if flushes_at(broker, elapsed) {
                    self.flushed[broker] = self.lengths[broker];
                }
            }
            self.detect_faults();
            let Some(leader) = self.leader else {
                self.elect()?;
                continue;
            };
            if !self.replicas[leader].up {
                continue;
            }
            self.catch_up(leader);
            if self.write(leader)? && elapsed >= end && self.replicas.iter().all(|r| r.in_sync == r.up) {
                return Ok(());
            }
        }
    }

    /// The acknowledged records in a broker's log.
    pub(super) fn acknowledged_on(&self, broker: usize) -> u64 {
        self.lengths[broker].min(self.acknowledged)
    }

    fn fail(&mut self, broker: usize, kind: FaultKind) {
        if self.is_destroyed[broker] {
            return;
        }
        let (records, flushed) = (self.lengths[broker], self.flushed[broker]);
        let mut text = match kind {
            FaultKind::Destroyed => {
                (self.is_destroyed[broker], self.lengths[broker]) = (true, 0);
                "is destroyed".into()
            }
            FaultKind::LosesPower => {
                (self.replicas[broker].lost_power, self.lengths[broker]) = (true, flushed);
                let kept = if flushed == records {
                    "all".into()
                } else {
                    grouped(flushed)
                };
                format!("loses power; it had flushed {kept} of its {} records", grouped(records))
            }
            _ => format!("crashes; it keeps its {} records", grouped(records)),
        };
        if kind != FaultKind::Destroyed && records > self.acknowledged {
            text += &format!(" ({} not yet acknowledged)", grouped(records - self.acknowledged));
        }
        self.tell(Event::fault, broker, &text);
        (self.replicas[broker].up, self.changed[broker]) = (false, self.now);
    }

    fn restart(&mut self, broker: usize) {
        if !self.replicas[broker].up && !self.is_destroyed[broker] {
            (self.replicas[broker].up, self.changed[broker]) = (true, self.now);
            self.tell(Event::new, broker, "comes back");
            self.remove(broker, "registers again");
        }
    }

    /// The leader is last, so that it stays in the ISR if several brokers fail at once.
    fn detect_faults(&mut self) {
        let leader = self.leader;
        for broker in (0..3).filter(|&broker| Some(broker) != leader).chain(leader) {
            let Replica { up, in_sync, .. } = self.replicas[broker];
            if !up && in_sync && self.now >= self.changed[broker] + self.crash_detection {
                self.remove(broker, "is detected as down");
            }
        }
    }

    /// Removes a broker from the ISR, unless it is the last member, and from the leadership.
    fn remove(&mut self, broker: usize, cause: &str) {
        let leaves = self.replicas[broker].in_sync && self.isr_size() > 1;
        let led = self.leader == Some(broker);
        let effect = match (leaves, led) {
            (true, true) => "leaves the ISR; the log has no leader",
            (true, false) => "leaves the ISR",
            (false, true) => "stays in the ISR as its last member; the log has no leader",
            (false, false) => return,
        };
        self.tell(Event::new, broker, &format!("{cause}, and {effect}"));
        if leaves {
            (self.replicas[broker].in_sync, self.isr_shrank) = (false, self.now);
        }
        if led {
            (self.leader, self.leader_changed, self.last_progress) = (None, self.now, self.now);
        }
    }

    fn catch_up(&mut self, leader: usize) {
        for broker in 0..3 {
            let replica = &mut self.replicas[broker];
            if replica.up
                && !replica.in_sync
                && self.now >= self.changed[broker].max(self.leader_changed) + self.catch_up_time
            {
                (replica.in_sync, replica.eligible, replica.lost_power) = (true, true, false);
                self.truncate(broker, leader);
                self.lengths[broker] = self.lengths[leader];
                self.tell(Event::new, broker, "catches up, and joins the ISR");
            }
        }
    }

    /// Drops the records that the leader lacks. Its election has shown that none of them was acknowledged.
    fn truncate(&mut self, broker: usize, leader: usize) {
        let length = self.lengths[leader];
        if self.lengths[broker] > length {
            let dropped = grouped(self.lengths[broker] - length);
            let text = format!("drops {dropped} unacknowledged records that the leader lacks");
            self.tell(Event::new, broker, &text);
            (self.lengths[broker], self.flushed[broker]) = (length, self.flushed[broker].min(length));
        }
    }

    fn elect(&mut self) -> Result<(), Mistake> {
        for (replica, length) in self.replicas.iter_mut().zip(self.lengths) {
            replica.records = if replica.up { length } else { 0 };
        }
        let replicas = self.replicas;
        let choice = self.policy.elect(&replicas);
        let decision = |now| Event::decision(now, elect_call(&replicas, choice, NUMBERINGS[0])).on(CONTROLLER);
        let Some(leader) = replicas.iter().position(|r| r.up && choice == Elect::Broker(r.number)) else {
            let is_safe = replicas.iter().all(|r| r.up) || replicas.iter().any(|r| r.up && r.eligible && !r.lost_power);
            if !is_safe {
                self.last_progress = self.now;
            } else if self.now > self.last_progress + MAX_STALL {
                self.story.push(decision(self.now));
                return Err(Mistake::ElectedNobody);
            }
            return Ok(());
        };

        let name = BROKERS[leader];
        let elected = decision(self.now).message(CONTROLLER, name);
        self.story.push(elected.then(&format!("{name} becomes the leader")));
        let longest = (0..3).max_by_key(|&broker| self.lengths[broker]).unwrap_or(leader);
        if self.acknowledged_on(longest) > self.lengths[leader] {
            return Err(Mistake::ElectedShorterLog { leader, longest });
        }
        self.acknowledged = self.acknowledged_on(leader);
        for replica in &mut self.replicas {
            replica.in_sync &= replicas[leader].in_sync;
        }
        self.replicas[leader] = Replica { in_sync: true, eligible: true, lost_power: false, ..replicas[leader] };
        self.leader = Some(leader);
        (self.leader_changed, self.isr_shrank, self.last_progress) = (self.now, self.now, self.now);
        Ok(())
    }

    /// Offers the leader this tick's records, and returns whether it accepted them. To save calls, the first record that
    /// it accepts stands for them all.
    fn write(&mut self, leader: usize) -> Result<bool, Mistake> {
        let isr_size = self.isr_size();
        let has_writes = isr_size > 1 || self.now - self.isr_shrank <= self.lone_writes_for;
        let accepts = has_writes && (0..RECORDS_PER_TICK).any(|_| self.policy.accepts(isr_size));
        let mistake = match (accepts, isr_size) {
            (true, 1) => Mistake::AcceptedAlone { leader },
            (false, 2..) if self.now > self.last_progress + MAX_STALL => Mistake::RejectedWrites { leader },
            (false, 2..) => return Ok(false),
            _ => {
                self.last_progress = self.now;
                if accepts {
                    self.append(leader);
                }
                return Ok(accepts);
            }
        };
        let decision = Event::decision(self.now, accepts_call(isr_size, accepts));
        self.story.push(decision.on(BROKERS[leader]));
        Err(mistake)
    }

    /// Adds this tick's records to the running ISR members, and acknowledges those that every member has.
    fn append(&mut self, leader: usize) {
        for broker in 0..3 {
            self.truncate(broker, leader);
        }
        for (replica, length) in self.replicas.iter().zip(&mut self.lengths) {
            if replica.in_sync && replica.up {
                *length += RECORDS_PER_TICK;
            }
        }
        let members = (0..3).filter(|&broker| self.replicas[broker].in_sync);
        let replicated = members.map(|broker| self.lengths[broker]).min().unwrap_or(0);
        if replicated > self.acknowledged {
            self.acknowledged = replicated;
            self.replicas.iter_mut().for_each(|r| r.eligible = r.in_sync);
        }
    }

    fn isr_size(&self) -> u32 {
        self.replicas.iter().filter(|r| r.in_sync).count() as u32
    }

    fn tell(&mut self, event: fn(Time, String) -> Event, broker: usize, predicate: &str) {
        let name = BROKERS[broker];
        self.story.push(event(self.now, format!("{name} {predicate}")).on(name));
    }
}

/// The coarse model's result for one outage, which a test compares with the simulator's.
#[derive(Debug)]
pub struct CoarseOutcome {
    /// When the policy broke a rule, or else when it last elected a leader.
    pub decided_at: Time,
    /// The acknowledged records that its election discarded.
    pub discarded: u64,
    /// Whether it kept every rule.
    pub passes: bool,
}

/// Runs one outage in the coarse model. Broker 0 is the first leader, as in the simulator.
pub fn coarse_outage(faults: &[ScheduledFault], policy: Answer) -> CoarseOutcome {
    let mut cluster = Cluster::new(policy, 0, Time::MAX);
    let result = cluster.run(faults);
    let discarded = match result {
        Err(Mistake::ElectedShorterLog { leader, longest }) => {
            cluster.acknowledged_on(longest) - cluster.lengths[leader]
        }
        _ => 0,
    };
    let decided_at = result.map_or(cluster.now, |()| cluster.leader_changed);
    CoarseOutcome { decided_at, discarded, passes: result.is_ok() }
}
