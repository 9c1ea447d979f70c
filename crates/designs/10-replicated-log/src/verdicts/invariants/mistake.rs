//! The ways in which a policy can break its task in a made-up outage, and how each is explained.

use super::Outage;
use super::cluster::{Cluster, MAX_STALL};
use crate::model::system::schedules::FaultKind;
use crate::verdicts::trial::example::story::{BROKERS, CONTROLLER};
use design_kit::example::{Draft, Event, duration};
use design_kit::format::{counted, grouped};
use design_kit::invariants::{Counterexample, Violation};
use sim::Time;

#[derive(Clone, Copy)]
pub(super) enum Mistake {
    ElectedShorterLog { leader: usize, longest: usize },
    ElectedNobody,
    AcceptedAlone { leader: usize },
    RejectedWrites { leader: usize },
}

impl Mistake {
    /// Ends the story of the outage in which the mistake was made, which followed the `earlier` ones.
    pub(super) fn explain(self, cluster: &Cluster, earlier: &[Outage]) -> Counterexample {
        let Cluster { replicas, lengths, now, .. } = *cluster;
        let after = |since: Time| match now - since {
            Time::ZERO => "immediately".into(),
            waited => duration(waited),
        };
        let stall = duration(MAX_STALL);
        let (title, lane, harm, mut violation) = match self {
            Mistake::ElectedShorterLog { leader, longest } => (
                "An election discarded acknowledged records",
                BROKERS[longest],
                format!(
                    "{} {} {} acknowledged records, because the new leader lacks them",
                    BROKERS[longest],
                    if replicas[longest].up {
                        "discards"
                    } else {
                        "will come back and discard"
                    },
                    grouped(cluster.acknowledged_on(longest) - lengths[leader])
                ),
                Violation {
                    observed: format!(
                        "{} after the leader's failure was detected, this policy elected a replica with {} records, \
                         although a replica that was {} had more acknowledged records",
                        after(cluster.leader_changed),
                        grouped(lengths[leader]),
                        if replicas[longest].up { "up" } else { "down" }
                    ),
                    wanted: "an election must keep every acknowledged record that some broker still has",
                    ask: "what happens to the records that only another replica has?",
                },
            ),
            Mistake::ElectedNobody => (
                "The log got no leader",
                CONTROLLER,
                "there is still no leader, so records keep timing out".into(),
                Violation {
                    observed: format!("this policy elected no leader for {stall}, although an election was safe"),
                    wanted: "the log must get a leader once no better replica can appear",
                    ask: "what could this policy still learn by waiting?",
                },
            ),
            Mistake::AcceptedAlone { leader } => (
                "An acknowledged record was on only one broker",
                BROKERS[leader],
                format!(
                    "{} acknowledges a record that is lost if this one broker is destroyed",
                    BROKERS[leader]
                ),
                Violation {
                    observed: format!(
                        "this policy accepted writes with only the leader in the ISR, {} after it was left alone",
                        after(cluster.isr_shrank)
                    ),
                    wanted: "an acknowledged record must survive the destruction of one broker",
                    ask: "how many replicas have a record that was acknowledged by an ISR of one?",
                },
            ),
            Mistake::RejectedWrites { leader } => (
                "Writes didn't resume",
                BROKERS[leader],
                format!(
                    "{} has rejected every write for {stall}, so records keep timing out",
                    BROKERS[leader]
                ),
                Violation {
                    observed: format!("this policy rejected every write for {stall}, although a follower was in sync"),
                    wanted: "the log must accept writes whenever they can survive the destruction of one broker",
                    ask: "what would have to happen for this policy to accept writes again?",
                },
            ),
        };

        let mut story = cluster.story.clone();
        story.push(Event::failure(now, harm).on(lane));
        let context = match earlier.len() {
            0 => "in a made-up outage".into(),
            count => {
                let lost_power = earlier
                    .iter()
                    .flatten()
                    .any(|fault| fault.kind == FaultKind::LosesPower);
                format!(
                    "in a made-up outage that followed {} {} a power cut",
                    counted(count as u64, "earlier outage"),
                    if lost_power { "with" } else { "without" }
                )
            }
        };
        violation.observed = format!("{context}, {}", violation.observed);
        Counterexample::new(violation, Draft::story(title, story))
    }
}
