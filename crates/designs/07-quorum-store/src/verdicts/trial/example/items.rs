//! Tells how a merge undid an update: it dropped an added item, or brought back a removed one.

use super::basket::{Basket, REPLICAS, new_story, repair_row, replicas, untouched};
use super::{Case, is_during_fault};
use crate::model::policy::Version;
use crate::model::system::Setup;
use crate::model::system::journal::{Comparison, Merge, Write};
use design_kit::example::Event;
use sim::Time;

/// A row is as hard to follow as this many items in the merged versions.
const ITEMS_PER_ROW: usize = 4;
/// The same for a version that no row explains, because it came from an earlier merge.
const ITEMS_PER_UNEXPLAINED_VERSION: usize = 100;

pub(super) fn lost(basket: &Basket, setup: &Setup) -> Vec<Case> {
    let writes = || basket.writes.iter().map(|(_, write)| write);
    let adds = writes().filter(|add| !writes().any(|other| other.removes && other.item == add.item));
    adds.filter_map(|add| tell(basket, add, setup)).collect()
}

pub(super) fn resurrected(basket: &Basket, setup: &Setup) -> Vec<Case> {
    let removals = basket.writes.iter().filter(|(_, write)| write.removes);
    removals
        .filter_map(|(_, removal)| tell(basket, removal, setup))
        .collect()
}

/// Whether a version descends from an update, but has lost its effect.
fn undoes(version: &Version, update: &Write) -> bool {
    version.has_seen(&update.version) && (version.items & update.item != 0) == update.removes
}

/// Whether this merge undid an update, and didn't just pass on the result of an earlier one.
///
/// No policy can tell a removal from a concurrent addition, so a resurrection counts only if one version descends
/// from the other.
pub fn is_cause(Merge { first, second, keep, .. }: &Merge, update: &Write) -> bool {
    let is_avoidable = !update.removes || first.has_seen(second) || second.has_seen(first);
    is_avoidable && undoes(&first.merged(second, *keep), update) && !undoes(first, update) && !undoes(second, update)
}

/// How a merge's result was sent to the replicas.
enum Sequel<'a> {
    Write(&'a Write),
    Repair(&'a Comparison),
}

fn sequel<'a>(basket: &'a Basket, at: Time, merge: &Merge) -> Option<(Version, Sequel<'a>)> {
    let is_same_read = |then: Time, coordinator| then == at && Some(coordinator) == merge.coordinator;
    if let Some((_, write)) = basket
        .writes
        .iter()
        .find(|(then, write)| is_same_read(*then, write.coordinator))
    {
        return Some((write.version, Sequel::Write(write)));
    }
    let (_, repair) = basket
        .comparisons
        .iter()
        .find(|(then, each)| each.repairs && is_same_read(*then, each.coordinator))?;
    Some((repair.version, Sequel::Repair(repair)))
}

/// Tells an update's story, if it was undone by one merge and stayed that way.
///
/// 1. Find a merge that undid it, and whose result lasted: it was the final merge, or it replaced every intact version.
/// 2. Show the writes that set the two versions apart, the merge, and how its result reached the replicas.
fn tell(basket: &Basket, update: &Write, setup: &Setup) -> Option<Case> {
    if !update.succeeded || !undoes(&basket.ending.merged, update) {
        return None;
    }
    let is_intact = |version: &Version| version.has_seen(&update.version) && !undoes(version, update);
    let survives = basket
        .ending
        .replicas
        .iter()
        .flat_map(|(_, versions)| versions)
        .any(is_intact);
    let last_intact_write = basket.writes.iter().rfind(|(_, write)| is_intact(&write.version))?.0;
    let mut causes = basket
        .merges
        .iter()
        .filter(|(at, merge)| *at > last_intact_write && is_cause(merge, update));
    let (at, merge, sequel) = causes.find_map(|(at, merge)| match merge.coordinator {
        None => Some((*at, merge, None)),
        Some(_) if survives => None,
        Some(_) => {
            let sequel = sequel(basket, *at, merge).filter(|(version, _)| undoes(version, update))?;
            Some((*at, merge, Some(sequel)))
        }
    })?;

    let inputs = [merge.first, merge.second];
    let is_input = |write: &Write| inputs.contains(&write.version);
    let differs = |write: &Write| merge.first.has_seen(&write.version) != merge.second.has_seen(&write.version);
    let is_shown = |write: &Write| is_input(write) || differs(write) || write.version == update.version;
    let writes = Vec::from_iter(basket.writes.iter().filter(|(_, write)| is_shown(write)));
    let kept = match &sequel {
        Some((_, Sequel::Write(write))) => untouched(write),
        _ => u128::MAX,
    };
    let common = writes
        .iter()
        .fold(kept & merge.first.items & merge.second.items, |all, (_, write)| {
            all & untouched(write)
        });
    let mut story = new_story();
    for (then, write) in &writes {
        story.push(basket.write_row(*then, write, common));
    }
    story.push(basket.merge_row(at, merge, common));
    if let Some((version, sequel)) = sequel {
        story.push(match sequel {
            Sequel::Write(write) => basket.write_row(at, write, common),
            Sequel::Repair(repair) => repair_row(at, repair),
        });
        story.push(replacement(basket, at, &version, common)?);
    }
    let item = basket.names(update.item);
    let (title, text) = match update.removes {
        true => (
            format!("Item {item} came back to basket {}", basket.key),
            "is back, although it was removed",
        ),
        false => (
            format!("Basket {} lost item {item}", basket.key),
            "is missing, and nobody removed it",
        ),
    };
    story.push(Event::failure(basket.end, format!("at the end, {item} {text}")).on(REPLICAS));

    let is_skewed = writes
        .windows(2)
        .any(|pair| pair[0].1.version.clock > pair[1].1.version.clock);
    let unexplained = inputs.len() - writes.iter().filter(|(_, write)| is_input(write)).count();
    let items = (merge.first.items() + merge.second.items()) as usize;
    Some(Case {
        title,
        from: writes.first()?.0,
        to: at,
        meets_fault: is_skewed
            || writes
                .iter()
                .any(|(then, _)| is_during_fault(setup, *then) && !is_during_fault(setup, at)),
        complexity: ITEMS_PER_ROW * story.rows() + ITEMS_PER_UNEXPLAINED_VERSION * unexplained + items,
        story,
    })
}

/// The row in which a version that was sent at time `sent` has reached the replicas.
fn replacement(basket: &Basket, sent: Time, version: &Version, common: u128) -> Option<Event> {
    let mut reached = 0;
    let mut last = None;
    for (at, arrival) in basket
        .arrivals
        .iter()
        .filter(|(at, arrival)| *at >= sent && arrival.version == *version)
    {
        if reached & 1 << arrival.replica == 0 {
            reached |= 1 << arrival.replica;
            last = Some(*at);
        }
    }
    let text = format!(
        "{} replaces its ancestors on {}",
        basket.contents(version.items, common),
        replicas(reached)
    );
    Some(Event::new(last?, text).on(REPLICAS))
}
