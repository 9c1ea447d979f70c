//! Chooses the basket that illustrates a failure.

mod basket;
pub(crate) mod items;
mod repairs;

use crate::model::system::journal::Entry;
use crate::model::system::{Setup, StoreFaultKind};
use crate::verdicts::trial::behaviour::fails_without_fault;
use crate::verdicts::trial::merging::{ITEMS_LOST, ITEMS_RESURRECTED, Measured, OUT_OF_DATE};
use crate::verdicts::trial::variation::Variation;
use basket::{Basket, COORDINATORS, REPLICAS};
use design_kit::example::{Draft, Event, FailedRun, Story, duration};
use sim::Time;
use sim::parts::place;

/// One victim's story, without the scenario's faults.
struct Case {
    title: String,
    story: Story,
    /// When the story begins, and when its last decision is made.
    from: Time,
    to: Time,
    /// Whether the fault or the clock skew plays a part.
    meets_fault: bool,
    /// How hard the story is to follow.
    complexity: usize,
}

/// The simplest story of a victim of the unmet objective, preferably one that met the fault if the headline blames it.
pub(crate) fn of(run: &FailedRun<'_, Measured>) -> Option<Draft> {
    let mut baskets = run.fold(|baskets: &mut Vec<Basket>, at, entry: &Entry| {
        place(baskets, entry.key as usize).read(at, entry);
    })?;
    let variation = Variation::of(run.seed);
    let setup = variation.apply(&run.evidence.scenario.system);
    for basket in &mut baskets {
        basket.clock_start = variation.epoch + setup.clock_ahead;
    }
    let counts = &run.evidence.merged;
    let (cases, among): (fn(&Basket, &Setup) -> Vec<Case>, _) = match run.unmet {
        unmet if *unmet == ITEMS_LOST => (items::lost, Some((counts.lost, "items"))),
        unmet if *unmet == ITEMS_RESURRECTED => (items::resurrected, Some((counts.resurrected, "removals"))),
        unmet if *unmet == OUT_OF_DATE => (repairs::missed, Some((counts.out_of_date, "replicas"))),
        _ => (repairs::duplicated, None),
    };
    let cases = baskets.iter().flat_map(|basket| cases(basket, &setup));
    let blames_fault = !fails_without_fault(run.pooled, run.unmet, run.limit);
    let mut case = cases.min_by_key(|case| (case.meets_fault != blames_fault, case.complexity))?;
    add_faults(&mut case, &setup, variation.zone);
    let draft = Draft::story(case.title, case.story);
    Some(match among {
        Some((count, plural)) => draft.among(count as usize, plural),
        None => draft,
    })
}

fn is_during_fault(setup: &Setup, at: Time) -> bool {
    setup
        .faults
        .iter()
        .any(|fault| (fault.from..fault.from + fault.lasting).contains(&at))
}

fn add_faults(case: &mut Case, setup: &Setup, zone: u32) {
    let coordinator = COORDINATORS[zone as usize];
    if setup.clock_ahead > Time::ZERO {
        let text = format!(
            "{coordinator}'s clock is {} behind the others, and behind these rows' times",
            duration(setup.clock_ahead)
        );
        // The skew explains the timestamps, even where it isn't to blame.
        let row = if case.meets_fault { Event::fault } else { Event::new };
        case.story.push(row(Time::ZERO, text).on(coordinator));
    }
    for fault in &setup.faults {
        let end = fault.from + fault.lasting;
        if case.to < fault.from || end < case.from {
            continue;
        }
        let (begins, ends) = match fault.kind {
            StoreFaultKind::ZonePartitioned(_) => (
                format!("{coordinator} and replica {zone} are partitioned from the rest"),
                "the partition heals".into(),
            ),
            _ => (
                format!("replica {zone} goes down"),
                format!("replica {zone} recovers, with the data it had"),
            ),
        };
        case.story
            .push(Event::fault(fault.from, begins).on(REPLICAS).until(end));
        if end < case.to {
            case.story.push(Event::new(end, ends).on(REPLICAS));
        }
    }
}
