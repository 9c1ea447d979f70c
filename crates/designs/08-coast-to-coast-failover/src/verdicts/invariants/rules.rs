//! Runs a made-up case against the task's rules.

use super::story::{Harm, Narrator};
use super::world::{NORMAL_LAG, Outage, Phase, SECOND, World, whole_seconds};
use crate::model::policy::{Answer, Site};
use crate::model::system::Way;
use crate::verdicts::trial::TOLERATED_OVERLAP;
use design_kit::invariants::Counterexample;
use sim::{Time, secs};

/// The task's limit on lag.
pub(super) const MAX_LAG: Time = secs(40);
/// The limit if the replica hasn't reported all of its lag. A policy that counts calls can misjudge the rest by two.
pub(super) const TOLERATED_LAG: Time = secs(42);
/// The longest partition that a policy must ride out.
pub(super) const SHORT_PARTITION: Time = secs(5);
/// How long a policy may stay wary after a fault.
pub(super) const SETTLED: Time = secs(600);
/// The task's "about a minute". The simulated loss allows 65 s on average.
const RECOVERY: Time = secs(70);
/// How long a freeze may outlast a fault in the East. The task gives no number, and a policy may wait for the link to
/// be stable.
pub(super) const THAW: Time = secs(300);
/// How long a freeze may last in a short partition. The simulated one allows less than 1 s on average.
const BRIEF_FREEZE: Time = secs(2);
/// The longest time between calls, which leaves time to see the effect of a decision that comes a day into a fault.
const MAX_STEP: Time = secs(3_000);

/// One policy's progress through a case.
pub(super) struct Run {
    world: World,
    narrator: Narrator,
    /// When the current or last fault ends.
    last_fault: Time,
    /// Whether the current or last fault is one that the task lets a policy answer with a failover.
    may_fail_over: bool,
    /// How long both coasts have accepted writes.
    overlap: Time,
    promoted_at: Option<Time>,
}

impl Run {
    pub(super) fn new(answer: &dyn Fn() -> Answer) -> Run {
        Run {
            world: World::new(answer),
            narrator: Narrator::new(),
            last_fault: Time::ZERO,
            may_fail_over: false,
            overlap: Time::ZERO,
            promoted_at: None,
        }
    }

    /// Stops at the first rule that the policy breaks.
    pub(super) fn play(&mut self, phases: &[Phase]) -> Option<Counterexample> {
        let harm = phases.iter().try_for_each(|&phase| {
            // There is no stream to break or delay after a failover.
            if self.world.primary == Site::West {
                return self.hold(Phase { is_streaming: true, follows_partition: false, lag: NORMAL_LAG, ..phase });
            }
            // A healthy phase is timed from when the replica has caught up.
            if phase.is_healthy() {
                self.hold(Phase::healthy(self.world.time_to_catch_up()))?;
            }
            self.hold(phase)
        });
        harm.err().map(|harm| self.narrator.conclude(&self.world, harm))
    }

    /// Whether neither coast accepts writes.
    pub(super) fn is_down(&self) -> bool {
        !self.world.accepts_writes(Site::East) && !self.world.accepts_writes(Site::West)
    }

    fn hold(&mut self, phase: Phase) -> Result<(), Harm> {
        self.narrator.begin(&self.world, phase);
        self.world.phase = phase;
        let is_short = phase.lasting <= SHORT_PARTITION && self.world.now >= self.last_fault + SETTLED;
        if !phase.is_healthy() {
            self.last_fault = self.world.now + phase.lasting;
            self.may_fail_over = match phase.outage {
                Some(Outage::East) => true,
                Some(Outage::Partition(_)) => !is_short,
                Some(Outage::West | Outage::WestPartition) | None => phase.follows_partition,
            };
        }
        let (mut elapsed, mut downtime) = (Time::ZERO, Time::ZERO);
        while elapsed < phase.lasting {
            self.world.announce();
            let is_split = self.world.accepts_writes(Site::East) && self.world.accepts_writes(Site::West);
            let limit = self.downtime_limit(is_short).filter(|_| self.is_down());
            // No call is skipped while a limit is running out.
            let step = if elapsed < phase.unskipped || is_split || limit.is_some() {
                SECOND
            } else {
                whole_seconds(elapsed / 4).min(MAX_STEP).min(phase.lasting - elapsed)
            };
            elapsed += step;
            if is_split {
                self.overlap += step;
                if self.overlap > TOLERATED_OVERLAP {
                    return Err(Harm::SplitBrain);
                }
            }
            if let Some(limit) = limit {
                downtime += step;
                if downtime > limit {
                    return Err(Harm::Downtime(limit));
                }
            }
            self.advance(step)?;
            // Real calls are up to 1 s apart, so a freeze on the call after the promotion can be 2 s late.
            let is_frozen = self.world.frozen_by(Site::East).is_some();
            if is_split && is_frozen && self.promoted_at == Some(self.world.now - SECOND) {
                return Err(Harm::LateFreeze);
            }
            if phase.ends_at_freeze && is_frozen {
                self.last_fault = self.world.now;
                break;
            }
        }
        Ok(())
    }

    /// How long writes may be down in this phase, unless the task lets the policy wait.
    fn downtime_limit(&self, is_short: bool) -> Option<Time> {
        let World { phase, primary, .. } = self.world;
        let has_failed_over = primary == Site::West;
        // A policy may hold back writes to let a slow replica catch up.
        let is_lag_normal = phase.lag == NORMAL_LAG && self.world.reported_lag() <= NORMAL_LAG;
        match phase.outage {
            Some(Outage::Partition(_)) => is_short.then_some(BRIEF_FREEZE),
            Some(Outage::East) => (has_failed_over || phase.replicates_normally()).then_some(RECOVERY),
            Some(Outage::West | Outage::WestPartition) => (!has_failed_over).then_some(RECOVERY),
            None if phase.follows_partition => Some(THAW),
            None if !phase.is_streaming => is_lag_normal.then_some(RECOVERY),
            None if has_failed_over => Some(THAW),
            None => is_lag_normal.then_some(if self.may_fail_over { THAW } else { RECOVERY }),
        }
    }

    fn advance(&mut self, step: Time) -> Result<(), Harm> {
        let frozen_by = [Site::East, Site::West].map(|site| (site, self.world.frozen_by(site)));
        let winner = self.world.advance(step);
        for (site, before) in frozen_by {
            self.narrator.note_freeze(&self.world, site, before);
        }
        winner.map_or(Ok(()), |(by, site)| self.promote(by, site))
    }

    fn promote(&mut self, by: Site, site: Site) -> Result<(), Harm> {
        let world = &mut self.world;
        self.narrator.quote(world, by, Some(&format!("the {site} is promoted")));
        // The stream can keep flowing in a one-way partition, so the replica may have caught up since.
        let lag = world.unreplicated.min(world.unreplicated_when_last_seen);
        if site == Site::East {
            Err(Harm::Failback)
        } else if !self.may_fail_over {
            Err(Harm::NeedlessFailover)
        } else if lag > TOLERATED_LAG || lag.min(world.reported_lag()) > MAX_LAG {
            Err(Harm::StaleReplica(lag))
        } else {
            world.primary = site;
            self.promoted_at = Some(world.now);
            Ok(())
        }
    }
}

/// The coarse model's result for one partition, which a test compares with the simulator's.
#[derive(Debug)]
pub struct CoarseOutcome {
    /// How long both coasts accepted writes.
    pub overlap: Time,
    /// How long neither did.
    pub downtime: Time,
    /// Whether the policy kept every rule.
    pub passes: bool,
}

/// Partitions a healthy system in the coarse model.
pub fn coarse_partition(way: Way, lasting: Time, answer: &dyn Fn() -> Answer) -> CoarseOutcome {
    let phase = Phase::outage(Outage::Partition(way), lasting);
    let passes = Run::new(answer).play(&[phase]).is_none();
    // A run stops at the first broken rule, so the totals come from a world of their own.
    let mut outcome = CoarseOutcome { overlap: Time::ZERO, downtime: Time::ZERO, passes };
    let mut world = World::new(answer);
    world.phase = phase;
    let end = world.now + lasting;
    while world.now < end {
        world.announce();
        match [Site::East, Site::West].map(|site| world.accepts_writes(site)) {
            [true, true] => outcome.overlap += SECOND,
            [false, false] => outcome.downtime += SECOND,
            _ => {}
        }
        if let Some((_, site)) = world.advance(SECOND) {
            world.primary = site;
        }
    }
    outcome
}
