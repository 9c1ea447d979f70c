//! Tells what happened in a made-up case, and which rule the policy broke.

use super::rules::THAW;
use super::world::{Outage, Phase, World};
use crate::model::policy::{Observation, Site, UPTIME_AT_START};
use crate::model::system::Way;
use crate::verdicts::trial::example::{call, lane};
use design_kit::example::{Draft, Event, Story, duration};
use design_kit::invariants::{Counterexample, Violation};
use sim::Time;

/// A broken rule.
#[derive(Clone, Copy)]
pub(super) enum Harm {
    SplitBrain,
    /// The East froze on the call after the promotion.
    LateFreeze,
    /// Writes were down for longer than this limit.
    Downtime(Time),
    /// The West was promoted with this lag.
    StaleReplica(Time),
    /// The West was promoted, although the primary was responding or the partition was short.
    NeedlessFailover,
    Failback,
}

/// Collects a case's story as it runs.
pub(super) struct Narrator {
    story: Story,
    /// When a fault last began or ended.
    changed_at: Time,
    /// How many faults have ended.
    ended: u32,
    last_quoted: Option<Observation>,
}

impl Narrator {
    pub(super) fn new() -> Narrator {
        let story = Story::new([Site::East, Site::Cloud, Site::West].map(lane)).starting_at(UPTIME_AT_START);
        Narrator { story, changed_at: UPTIME_AT_START, ended: 0, last_quoted: None }
    }

    /// Notes the fault that begins or ends when the world enters this phase.
    pub(super) fn begin(&mut self, world: &World, next: Phase) {
        let (now, previous) = (world.now, world.phase);
        let fault = |site, text: &str| Event::fault(now, text).on(lane(site));
        let event = match next.outage {
            Some(Outage::East) => fault(Site::East, "the East's database and orchestrator go down"),
            Some(Outage::West) => fault(Site::West, "the West's database and orchestrator go down"),
            Some(Outage::WestPartition) => fault(Site::West, "the West is partitioned"),
            Some(Outage::Partition(Way::Both)) => fault(Site::East, "the East is partitioned"),
            Some(Outage::Partition(Way::FromEast)) => fault(Site::East, "a partition drops the traffic from the East"),
            Some(Outage::Partition(Way::ToEast)) => fault(Site::East, "a partition drops the traffic to the East"),
            None if next.follows_partition => {
                Event::new(now, "the partition ends, but replication is still stopped").on(lane(Site::East))
            }
            None if !next.is_streaming => fault(Site::West, "replication stops, but the primary keeps responding"),
            None if !next.is_healthy() => fault(
                Site::West,
                &format!(
                    "replication slows, so a write takes {} to reach the replica",
                    duration(next.lag)
                ),
            ),
            None if previous.is_healthy() => return,
            None => {
                self.ended += 1;
                recovery(world)
            }
        };
        self.story.push(event);
        self.changed_at = now;
    }

    /// Quotes the call that has just frozen this site's database or lifted its freeze, if one has.
    pub(super) fn note_freeze(&mut self, world: &World, site: Site, frozen_by: Option<Site>) {
        match (frozen_by, world.frozen_by(site)) {
            (None, Some(by)) => self.quote(world, by, Some(&format!("the {site} stops accepting writes"))),
            (Some(by), None) => self.quote(world, by, Some(&format!("the {site} accepts writes again"))),
            _ => {}
        }
    }

    /// Quotes an orchestrator's last call.
    pub(super) fn quote(&mut self, world: &World, by: Site, consequence: Option<&str>) {
        let (seen, action) = world.last_call(by);
        if self.last_quoted.replace(seen) != Some(seen) || consequence.is_some() {
            let event = Event::decision(seen.now, call(&seen, action)).on(lane(by));
            self.story.push(consequence.into_iter().fold(event, Event::then));
        }
    }

    /// Ends the story with its harm.
    pub(super) fn conclude(&mut self, world: &World, harm: Harm) -> Counterexample {
        let primary = world.primary;
        let (title, damage, observed, wanted, ask) = match harm {
            Harm::SplitBrain => {
                self.quote(world, Site::East, None);
                (
                    "Both coasts accepted writes",
                    "the East and the West are both accepting writes, and the East's will be stranded".into(),
                    "both coasts had accepted writes at once for 1 s, and this policy let them continue".into(),
                    "both coasts may accept writes at once for at most 1 s, however long a partition lasts",
                    "what had the other two orchestrators done by then, and what kept the East from being frozen?",
                )
            }
            Harm::LateFreeze => (
                "The East froze after the promotion",
                "both coasts have accepted writes for 1 s, and the East's are stranded".into(),
                "this policy froze the East one call after it promoted the West. Orchestrators can be called up to \
                 1 s apart, so both coasts can accept writes for over 1 s"
                    .into(),
                "both coasts may accept writes at once for at most 1 s, whenever each orchestrator is called",
                "how much margin does the freeze need before the promotion?",
            ),
            Harm::Downtime(limit) => {
                let down = format!("writes had been down for {}", duration(limit));
                let damage = "neither coast is accepting writes".into();
                if let Some(by) = world.frozen_by(primary) {
                    self.quote(world, by, None);
                    let (wanted, ask) = why_not_frozen(world, limit);
                    let observed = format!("{down}, and this policy still had the {primary} frozen");
                    ("The primary stayed frozen", damage, observed, wanted, ask)
                } else {
                    self.quote(world, Site::Cloud, None);
                    self.quote(world, Site::West, None);
                    (
                        "An up-to-date replica wasn't promoted",
                        damage,
                        format!("{down}, and this policy still hadn't promoted the West"),
                        "writes must resume within about a minute if the East is lost at the normal lag",
                        "which condition held up the promotion, and does it depend on anything that happened earlier?",
                    )
                }
            }
            Harm::StaleReplica(lag) => {
                let report = match world.reported_lag() {
                    reported if reported < lag => format!(", although `replica_behind` read {}", duration(reported)),
                    _ => String::new(),
                };
                (
                    "A stale replica was promoted",
                    missing_writes(world),
                    format!(
                        "this policy promoted a replica that was {} behind{report}",
                        duration(lag)
                    ),
                    "a replica that is more than 40 s behind must not be promoted, however long the outage lasts",
                    "which acknowledged writes is that replica missing, and which inputs show that?",
                )
            }
            Harm::NeedlessFailover => {
                let (wanted, ask) = if matches!(world.phase.outage, Some(Outage::Partition(_))) {
                    (SHORT_PARTITIONS, "what made this partition look longer than it was?")
                } else {
                    (
                        "a 5 s partition, or losing only the West or replication, must not cause a failover",
                        "which input made the primary look dead, and what else can change that input?",
                    )
                };
                let observed = "this policy failed over from a healthy primary".into();
                (
                    "A healthy primary was replaced",
                    missing_writes(world),
                    observed,
                    wanted,
                    ask,
                )
            }
            Harm::Failback => (
                "The old primary was promoted again",
                "the East is the primary, without any write that the West accepted after the failover".into(),
                "this policy promoted the East, which had replicated nothing since the failover".into(),
                "the East must not be promoted while it is not replicating from the West",
                "which writes would the East be missing, and does time alone change that?",
            ),
        };
        let mut story = std::mem::take(&mut self.story);
        story.push(Event::failure(world.now, damage));
        let violation = Violation { observed: format!("{}, {observed}", self.situation(world)), wanted, ask };
        Counterexample::new(violation, Draft::story(title, story))
    }

    /// When the rule was broken: "12 s into a partition that followed an earlier fault".
    fn situation(&self, world: &World) -> String {
        let elapsed = duration(world.now - self.changed_at);
        let fault = match world.phase.outage {
            Some(Outage::East) => "an outage of the East",
            Some(Outage::West) => "an outage of the West",
            Some(Outage::Partition(_)) => "a partition",
            Some(Outage::WestPartition) => "a partition of the West",
            None if world.phase.follows_partition => {
                return format!("{elapsed} after a partition ended, with replication still stopped");
            }
            None if !world.phase.is_streaming => "a break in replication",
            None if !world.phase.is_healthy() => "a spike in lag",
            None if self.ended == 0 => return format!("after {elapsed} without a fault"),
            None => return format!("{elapsed} after the last fault ended"),
        };
        match self.ended {
            0 => format!("{elapsed} into {fault}"),
            1 => format!("{elapsed} into {fault} that followed an earlier fault"),
            ended => format!("{elapsed} into {fault} that followed {ended} earlier faults"),
        }
    }
}

const SHORT_PARTITIONS: &str = "a partition of up to 5 s must be ridden out, whatever happened before it";

/// The end of the current phase's faults.
fn recovery(world: &World) -> Event {
    let phase = world.phase;
    let (site, text) = match phase.outage {
        Some(Outage::East) => (Site::East, "the East's database and orchestrator come back"),
        Some(Outage::West) => (Site::West, "the West's database and orchestrator come back"),
        Some(Outage::Partition(_)) => (Site::East, "the partition ends"),
        Some(Outage::WestPartition) => (Site::West, "the partition ends"),
        None => (Site::West, "replication returns to normal"),
    };
    let event = Event::new(world.now, text).on(lane(site));
    if phase.outage.is_some() && !phase.replicates_normally() && world.primary == Site::East {
        event.then("replication returns to normal")
    } else {
        event
    }
}

/// The rule that a lasting freeze breaks in this phase, and a question about it.
fn why_not_frozen(world: &World, limit: Time) -> (&'static str, &'static str) {
    match world.phase.outage {
        Some(Outage::Partition(_)) => (SHORT_PARTITIONS, "what made this partition look longer than it was?"),
        _ if world.primary == Site::West => (
            "writes must resume after a failover, and continue while the East is rebuilt",
            "what do your policy's inputs look like while the primary has no replica?",
        ),
        _ if world.phase.follows_partition => (
            "writes must resume within 5 min of a partition's end, even if the West or replication is still down",
            "what ends your policy's freeze, and can another fault hold that up?",
        ),
        _ if world.phase.is_healthy() => (
            if limit == THAW {
                "writes must resume within 5 min of a fault's end"
            } else {
                "only an outage or a long partition of the East may stop writes for over a minute"
            },
            "what starts your policy's freeze, and what ends it?",
        ),
        _ => (
            "if only the West or replication fails, writes may stop for at most a minute",
            "what does a freeze protect against, and could that still happen while the primary responds to a majority?",
        ),
    }
}

fn missing_writes(world: &World) -> String {
    format!(
        "the West is the primary, without {} of acknowledged writes",
        duration(world.unreplicated)
    )
}
