//! Tells the story of one record. Brokers have the numbers that the policy saw.

use super::Journal;
use crate::model::policy::{Elect, Replica};
use crate::model::system::journal::Entry;
use crate::model::system::schedules::{FaultKind, ScheduledFault};
use design_kit::example::{Call, Event, Story, duration};
use design_kit::format::grouped;
use sim::Time;

const PRODUCER: &str = "producer";
pub(crate) const BROKERS: [&str; 3] = ["broker 0", "broker 1", "broker 2"];
pub(crate) const CONTROLLER: &str = "controller";

pub(super) struct Narrator<'a> {
    pub(super) journal: &'a Journal,
    /// The policy's number for each of the model's brokers.
    pub(super) numbers: [usize; 3],
}

impl Narrator<'_> {
    /// Tells how a record was acknowledged, and how each replica of it disappeared.
    pub(super) fn loss(&self, record: u32, run_ends: Time) -> Option<Story> {
        let name = format!("record {}", grouped(record.into()));
        let acknowledged = self
            .journal
            .iter()
            .position(|(_, entry)| *entry == Entry::Acknowledged { record })?;
        let (_, isr) = self.members_before(acknowledged)?;
        let removals = self.journal.iter().enumerate().filter(|(_, (_, entry))| match entry {
            Entry::Failed { erased: records, .. } | Entry::Discarded { records, .. } => records.contains(&record),
            _ => false,
        });
        let removals: Vec<usize> = removals.map(|(index, _)| index).collect();
        let last = removals.last().filter(|_| removals.len() >= isr.len());
        let (steps, at, text) = match last {
            Some(&last) => (last + 1, self.journal[last].0, format!("no broker has {name} any more")),
            None => (
                self.journal.len(),
                run_ends,
                format!("the run ends, and the leader doesn't have {name}"),
            ),
        };

        let mut story = self.background(steps, record);
        story.push(self.acknowledgement(acknowledged)?);
        story.push(Event::failure(at, text));
        Some(story)
    }

    /// The row for an acknowledgement in the journal, with the decision that allowed it.
    fn acknowledgement(&self, index: usize) -> Option<Event> {
        let Entry::Acknowledged { record } = self.journal[index].1 else {
            return None;
        };
        let (leader, isr) = self.members_before(index)?;
        let mut before = self.journal[..index].iter();
        let (called, accepts) = before.rfind(|(_, entry)| matches!(entry, Entry::Accepts { .. }))?;
        let leader = self.lane(leader?);
        let replicas = if isr.len() == 1 {
            "no other broker".into()
        } else {
            self.list(isr)
        };
        let text = format!(
            "{leader} acknowledges record {}, which is on {replicas}",
            grouped(record.into())
        );
        Some(
            self.decision(*called, accepts)?
                .on(leader)
                .message(leader, PRODUCER)
                .then(&text),
        )
    }

    /// Tells what a record waited for until its timeout.
    pub(super) fn timeout(&self, record: u32, written: Time, timeout: Time) -> Story {
        let name = format!("record {}", grouped(record.into()));
        let expires = written + timeout;
        let steps = self.journal.partition_point(|(at, _)| *at < expires);
        let mut story = self.background(steps, record);
        // If the leader acknowledged the last record alone, that explains why the others aren't eligible.
        let last_ack = self.journal[..steps]
            .iter()
            .rposition(|(_, entry)| matches!(entry, Entry::Acknowledged { .. }));
        let lone_ack = last_ack.filter(|index| self.members_before(*index).is_some_and(|(_, isr)| isr.len() == 1));
        if let Some(event) = lone_ack.and_then(|index| self.acknowledgement(index)) {
            story.push(event);
        }
        story.push(Event::new(written, format!("the producer starts trying to write {name}")).on(PRODUCER));

        let waits = self.journal[..steps].iter().enumerate().filter(|(_, (at, entry))| {
            let is_wait = match entry {
                Entry::Accepts { accepted, .. } => !accepted,
                Entry::Elects { .. } => entry.elected().is_none(),
                _ => false,
            };
            *at >= written && is_wait
        });
        let waits: Vec<_> = waits.collect();
        for same in waits.chunk_by(|(_, (_, earlier)), (_, (_, later))| earlier == later) {
            let (index, (at, entry)) = same[0];
            let Some(mut event) = self.decision(*at, entry) else {
                continue;
            };
            event = match (entry, self.members_before(index)) {
                (Entry::Accepts { .. }, Some((Some(leader), _))) => {
                    let leader = self.lane(leader);
                    event
                        .on(leader)
                        .message(PRODUCER, leader)
                        .then(&format!("{leader} rejects the write"))
                }
                (Entry::Elects { choice: Elect::Broker(_), .. }, _) => event.then("that broker isn't up"),
                _ => event.then("there is still no leader"),
            };
            if let [_, .., (_, (last, _))] = same {
                event = event.then(&format!("this call repeats for {}", duration(*last - *at)));
            }
            story.push(event);
        }
        let text = format!("{name} times out after {} of retries", duration(timeout));
        story.push(Event::failure(expires, text).on(PRODUCER));
        story
    }

    /// Starts a story with the faults, changes to the ISR and elections in the journal's first `steps` entries, and
    /// what they did to the record.
    fn background(&self, steps: usize, record: u32) -> Story {
        let mut story = Story::new([PRODUCER].into_iter().chain(BROKERS).chain([CONTROLLER])).in_seconds(1);
        let name = format!("record {}", grouped(record.into()));
        let mut members: (Option<usize>, &[usize]) = (Some(0), &[0, 1, 2]);
        // The brokers that had the record when it was acknowledged, and whether a leader has been elected since.
        let mut holders: &[usize] = &[];
        let mut is_reelected = false;
        for &(at, ref entry) in &self.journal[..steps] {
            let event = match entry {
                Entry::Failed { fault, erased } => {
                    let event = self.fault(at, fault, members.0);
                    match fault.kind {
                        FaultKind::LosesPower if erased.contains(&record) => {
                            Some(event.then(&format!("it hadn't flushed {name}")))
                        }
                        FaultKind::LosesPower if holders.contains(&fault.broker) => {
                            Some(event.then(&format!("it had flushed {name}")))
                        }
                        _ => Some(event),
                    }
                }
                Entry::Acknowledged { record: acknowledged } if *acknowledged == record => {
                    holders = members.1;
                    None
                }
                &Entry::Returned { broker } => {
                    let broker = self.lane(broker);
                    Some(Event::new(at, format!("{broker} comes back")).on(broker))
                }
                Entry::Members { leader, isr } => {
                    let (old_leader, old_isr) = std::mem::replace(&mut members, (*leader, isr));
                    let text = match (old_leader, leader) {
                        (Some(old), None) => Some(format!(
                            "{} is no longer the leader; the ISR is {}",
                            self.lane(old),
                            self.list(isr)
                        )),
                        _ if old_isr != isr && !is_reelected => Some(format!("the ISR is now {}", self.list(isr))),
                        _ => None,
                    };
                    text.map(|text| Event::new(at, text).on(CONTROLLER))
                }
                Entry::Discarded { broker, records } if records.contains(&record) => {
                    let broker = self.lane(*broker);
                    Some(
                        Event::new(at, format!("{broker} discards {name}, because the new leader lacks it")).on(broker),
                    )
                }
                _ => entry.elected().and_then(|leader| {
                    is_reelected = !holders.is_empty();
                    let leader = self.lane(leader);
                    let event = self.decision(at, entry)?.message(CONTROLLER, leader);
                    Some(event.then(&format!("{leader} becomes the leader")))
                }),
            };
            if let Some(event) = event {
                story.push(event);
            }
        }
        story
    }

    fn fault(&self, at: Time, fault: &ScheduledFault, leader: Option<usize>) -> Event {
        let broker = self.lane(fault.broker);
        let role = if leader == Some(fault.broker) {
            ", the leader,"
        } else {
            ""
        };
        let what = match fault.kind {
            FaultKind::LosesPower => "loses power",
            FaultKind::Destroyed => "is destroyed, along with its disk",
            FaultKind::Hangs => "hangs",
            FaultKind::Crashes | FaultKind::AcksLost | FaultKind::Restarts => "crashes, but keeps its log",
        };
        Event::fault(at, format!("{broker}{role} {what}"))
            .on(broker)
            .until(fault.until)
    }

    /// The row for an entry that called the policy.
    fn decision(&self, at: Time, entry: &Entry) -> Option<Event> {
        let call = match entry {
            Entry::Accepts { isr_size, accepted } => accepts_call(*isr_size, *accepted),
            Entry::Elects { replicas, choice } => elect_call(replicas, *choice, self.numbers),
            _ => return None,
        };
        Some(Event::decision(at, call).on(CONTROLLER))
    }

    /// The leader and the ISR at the time of an entry.
    fn members_before(&self, index: usize) -> Option<(Option<usize>, &[usize])> {
        self.journal[..index].iter().rev().find_map(|(_, entry)| match entry {
            Entry::Members { leader, isr } => Some((*leader, &isr[..])),
            _ => None,
        })
    }

    fn lane(&self, broker: usize) -> &'static str {
        BROKERS[self.numbers[broker]]
    }

    fn list(&self, brokers: &[usize]) -> String {
        let mut numbers: Vec<usize> = brokers.iter().map(|broker| self.numbers[*broker]).collect();
        numbers.sort_unstable();
        match numbers[..] {
            [only] => format!("only broker {only}"),
            [first, second] => format!("brokers {first} and {second}"),
            _ => "all three brokers".into(),
        }
    }
}

pub(crate) fn accepts_call(isr_size: u32, accepted: bool) -> Call {
    Call::new("accepts").input("isr_size", isr_size).returns(accepted)
}

/// Lists each field of `replicas` in order of the `numbers` that the policy saw.
pub(crate) fn elect_call(replicas: &[Replica], choice: Elect, numbers: [usize; 3]) -> Call {
    let mut shown: Vec<Replica> = replicas
        .iter()
        .map(|r| Replica { number: numbers[r.number], ..*r })
        .collect();
    shown.sort_by_key(|replica| replica.number);
    let each = |field: fn(&Replica) -> String| format!("[{}]", Vec::from_iter(shown.iter().map(field)).join(", "));
    let choice = match choice {
        Elect::Broker(broker) => Elect::Broker(numbers.get(broker).copied().unwrap_or(broker)),
        Elect::Nobody => Elect::Nobody,
    };
    Call::new("elect")
        .input("number", each(|r| r.number.to_string()))
        .input("up", each(|r| r.up.to_string()))
        .input("in_sync", each(|r| r.in_sync.to_string()))
        .input("eligible", each(|r| r.eligible.to_string()))
        .input("lost_power", each(|r| r.lost_power.to_string()))
        .input("records", each(|r| r.records.to_string()))
        .returns(format_args!("{choice:?}"))
}
