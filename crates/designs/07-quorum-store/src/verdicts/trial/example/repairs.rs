//! Tells how a replica was left out of date, or was sent a version that it already had.

use super::Case;
use super::basket::{Basket, COORDINATORS, REPLICAS, new_story, repair_row, replicas, untouched};
use crate::model::policy::Version;
use crate::model::system::Setup;
use crate::model::system::journal::Comparison;
use design_kit::example::Event;
use sim::{Id, Time};

/// A few calls show a pattern, and more only add rows.
const IDEAL_CALLS: usize = 3;

pub(super) fn missed(basket: &Basket, _: &Setup) -> Vec<Case> {
    let replicas = basket.ending.replicas.iter();
    replicas
        .filter_map(|(replica, versions)| out_of_date(basket, *replica, versions))
        .collect()
}

pub(super) fn duplicated(basket: &Basket, setup: &Setup) -> Vec<Case> {
    let repairs = basket.comparisons.iter().filter(|(_, comparison)| comparison.repairs);
    repairs
        .filter_map(|(at, repair)| duplicate(basket, *at, repair, setup))
        .collect()
}

/// Tells a replica's story, if it lacks a write and a read has noticed since. No policy can repair an unread basket.
fn out_of_date(basket: &Basket, replica: Id, versions: &[Version]) -> Option<Case> {
    let is_missing = |version: &Version| !versions.iter().any(|stored| stored.has_seen(version));
    let missed = Vec::from_iter(
        basket
            .writes
            .iter()
            .filter(|(_, write)| write.acks != 0 && is_missing(&write.version)),
    );
    let (written, write) = missed.last()?;
    let noticed = |(at, comparison): &&(Time, Comparison)| at > written && comparison.lacking & 1 << replica != 0;
    let calls = Vec::from_iter(basket.comparisons.iter().filter(noticed));
    let (last_call, _) = calls.last()?;

    let mut story = new_story();
    story.push(basket.write_row(*written, write, untouched(write)));
    for (at, comparison) in &calls {
        let row = repair_row(*at, comparison).message(REPLICAS, COORDINATORS[comparison.coordinator as usize]);
        story.push(row.then(&format!("this read finds {} out of date", replicas(comparison.lacking))));
    }
    let update = format!(
        "the {} of {}",
        if write.removes { "removal" } else { "addition" },
        basket.names(write.item)
    );
    let lacks = match missed.len() {
        1 => update,
        count => format!("{count} updates, including {update}"),
    };
    story.push(Event::failure(basket.end, format!("at the end, replica {replica} still lacks {lacks}")).on(REPLICAS));
    let others_behind = calls.iter().any(|(_, comparison)| comparison.seen.lacking > 1);
    Some(Case {
        title: format!("Replica {replica} of basket {} stayed out of date", basket.key),
        story,
        from: *written,
        to: *last_call,
        meets_fault: true,
        complexity: 10 * (calls.len().abs_diff(IDEAL_CALLS) + usize::from(others_behind))
            + write.version.items() as usize,
    })
}

/// Tells a repair's story, if the write that it repeated was still in flight, and reached every replica before it.
fn duplicate(basket: &Basket, at: Time, repair: &Comparison, setup: &Setup) -> Option<Case> {
    let (written, write) = basket
        .writes
        .iter()
        .find(|(_, write)| write.version == repair.version)?;
    let arrivals = || {
        basket
            .arrivals
            .iter()
            .filter(|(_, arrival)| arrival.version == repair.version)
    };
    let (repaired, duplicate) = arrivals().find(|(_, arrival)| arrival.is_repair)?;
    let originals = Vec::from_iter(arrivals().filter(|(then, arrival)| !arrival.is_repair && then < repaired));
    let is_only_repair = arrivals().filter(|(_, arrival)| arrival.is_repair).count() == repair.seen.lacking as usize;
    if originals.len() < repair.seen.copies as usize || originals.last()?.0 <= at || !is_only_repair {
        return None;
    }

    let mut story = new_story().in_seconds(4);
    story.push(basket.write_row(*written, write, untouched(write)));
    for (then, arrival) in originals {
        story.push(Event::new(*then, format!("the write reaches replica {}", arrival.replica)).on(REPLICAS));
    }
    let text = format!(
        "{} replied to this read before the write arrived",
        replicas(repair.lacking)
    );
    story.push(repair_row(at, repair).then(&text));
    let text = format!(
        "the repair reaches replica {}, which already has the write",
        duplicate.replica
    );
    story.push(Event::failure(*repaired, text).on(REPLICAS));
    Some(Case {
        title: format!("A repair of basket {} changed nothing", basket.key),
        story,
        from: *written,
        to: at,
        meets_fault: repair.seen.age >= setup.clock_ahead,
        complexity: 10 * repair.seen.lacking as usize + write.version.items() as usize,
    })
}
