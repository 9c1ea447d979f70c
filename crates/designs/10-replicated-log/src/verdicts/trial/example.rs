//! Chooses the record that illustrates a failure.

pub(crate) mod story;

use crate::model::system::journal::Entry;
use crate::model::system::{Fate, System, TICK};
use crate::verdicts::trial::{LOST, Measured, TIMED_OUT};
use crate::verdicts::variation;
use design_kit::example::{Draft, FailedRun};
use design_kit::format::grouped;
use sim::Time;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use story::Narrator;

type Journal = [(Time, Entry)];

/// The story of one record whose loss or timeout the policy could have avoided.
///
/// There is none for duplicates: the producer is idempotent in every operate scenario, so no policy causes any.
pub(crate) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let journal = run.entries(|_, _: &Entry| true)?;
    let (end, Entry::Ended(records)) = journal.last()? else {
        return None;
    };
    let with_fate = |wanted| -> Vec<(u32, Time)> {
        let records = (0..).zip(records).filter(|(_, (_, fate, _))| *fate == wanted);
        records.map(|(record, (written, ..))| (record, *written)).collect()
    };
    let scenario = &run.evidence.scenario;
    let narrator = Narrator { journal: &journal, numbers: variation::numbering(run.seed) };

    if *run.unmet == LOST {
        let lost = with_fate(Fate::Lost);
        let record = avoidable_loss(&journal, &lost, run.misconception == Some("one_copy_is_a_copy"))?;
        let title = format!("Record {} was acknowledged, and then lost", grouped(record.into()));
        let draft = Draft::story(title, narrator.loss(record, *end)?).among(lost.len(), "records");
        // The worksheet asks what these schedules lose.
        let is_spoiler = ["last-burns", "power", "one-by-one"].contains(&scenario.key);
        Some(if is_spoiler { draft.spoiler() } else { draft })
    } else if *run.unmet == TIMED_OUT {
        let timed_out = with_fate(Fate::TimedOut);
        let (record, written) = avoidable_timeout(&journal, &timed_out, &scenario.system)?;
        let story = narrator.timeout(record, written, scenario.system.delivery_timeout);
        Some(
            Draft::story(format!("Record {} timed out", grouped(record.into())), story)
                .among(timed_out.len(), "records"),
        )
    } else {
        None
    }
}

/// A lost record that survived the faults on some broker, or else one that the leader acknowledged alone. Every policy
/// loses the others, such as those that no broker had flushed before a power cut.
pub fn avoidable_loss(journal: &Journal, lost: &[(u32, Time)], prefers_alone: bool) -> Option<u32> {
    let mut replicas = vec![0; lost.last()?.0 as usize + 1];
    let mut erasures = replicas.clone();
    let mut isr_size = 0;
    for (_, entry) in journal {
        match entry {
            Entry::Members { isr, .. } => isr_size = isr.len(),
            &Entry::Acknowledged { record } if (record as usize) < replicas.len() => {
                replicas[record as usize] = isr_size
            }
            Entry::Failed { erased, .. } => {
                for &record in erased.iter().filter(|record| (**record as usize) < replicas.len()) {
                    erasures[record as usize] += 1;
                }
            }
            _ => {}
        }
    }
    let middle = |is_wanted: &dyn Fn(usize) -> bool| {
        let records: Vec<u32> = lost
            .iter()
            .map(|(record, _)| *record)
            .filter(|r| is_wanted(*r as usize))
            .collect();
        records.get(records.len() / 2).copied()
    };
    let survived = middle(&|record| replicas[record] > erasures[record]);
    let alone = middle(&|record| replicas[record] == 1);
    if prefers_alone {
        alone.or(survived)
    } else {
        survived.or(alone)
    }
}

/// The first record that spent the longest waiting for something that a policy could have avoided.
pub fn avoidable_timeout(journal: &Journal, timed_out: &[(u32, Time)], system: &System) -> Option<(u32, Time)> {
    let tick = |at: Time| at.as_ns() / TICK.as_ns();
    let needless = journal.iter().filter(|(_, entry)| is_needless_wait(entry));
    let ticks = Vec::from_iter(needless.map(|(at, _)| tick(*at)).collect::<BTreeSet<u64>>());
    let ticks_before = |at: Time| ticks.partition_point(|needless| *needless < tick(at));
    let waited = |written: Time| ticks_before(written + system.delivery_timeout) - ticks_before(written);
    let victims = timed_out.iter().copied().filter(|(_, written)| waited(*written) > 0);
    victims.min_by_key(|(_, written)| Reverse(waited(*written)))
}

fn is_needless_wait(entry: &Entry) -> bool {
    match entry {
        Entry::Accepts { isr_size, accepted } => !accepted && *isr_size > 1,
        Entry::Elects { replicas, .. } if entry.elected().is_none() => {
            let has_complete = replicas.iter().any(|r| r.up && r.eligible && !r.lost_power);
            // This wait is necessary now, but only because the policy let a leader acknowledge records alone.
            let awaits_lone_leader =
                replicas.iter().filter(|r| r.eligible).count() == 1 && replicas.iter().all(|r| r.up != r.eligible);
            has_complete || awaits_lone_leader || replicas.iter().all(|r| r.up)
        }
        _ => false,
    }
}
