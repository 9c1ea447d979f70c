//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::rules::{Hedge, Settings};
use crate::verdicts::trial::{Candidate, Measured};
use design_kit::experiment::Chosen;
use design_kit::trial::Setting;
use judge::{Percent, percent};
use sim::{Time, ms};

/// The policy that the settings describe.
pub fn candidate(settings: Settings, reused: bool) -> Candidate {
    (settings.policy(), Some(Chosen { settings, reused }))
}

/// A delay and a budget for a service with little capacity to spare, and for one with little time.
const HEDGING: [(Time, Percent); 2] = [(ms(20), Percent(6.0)), (ms(10), Percent(100.0))];

pub(crate) static SETTINGS: &[Setting<Measured>] = &[
    Setting {
        name: "hedge",
        blamed_by: &["one_setting_for_all", "copies_fail_apart"],
        alternatives: |answer| {
            let Some(Chosen { settings, reused }) = answer.1 else {
                return Vec::new();
            };
            let mut hedges = vec![Hedge::Never];
            // The delay and the budget have their own entries, but another service's may both be wrong.
            if settings.hedge == Hedge::Never || reused {
                hedges.extend(HEDGING.map(|(delay, budget)| Hedge::After { delay, budget }));
            }
            vary(answer, hedges, |old, hedge| Settings { hedge, ..old })
        },
    },
    Setting {
        name: "delay",
        blamed_by: &["late_is_soon_enough", "limit_pays_for_haste"],
        alternatives: |answer| {
            vary(answer, HEDGING.map(|(delay, _)| delay), |old, delay| match old.hedge {
                Hedge::After { budget, .. } => Settings { hedge: Hedge::After { delay, budget }, ..old },
                Hedge::Never => old,
            })
        },
    },
    Setting {
        name: "budget",
        blamed_by: &[],
        alternatives: |answer| {
            vary(answer, [percent(6), percent(70)], |old, budget| match old.hedge {
                Hedge::After { delay, .. } => Settings { hedge: Hedge::After { delay, budget }, ..old },
                Hedge::Never => old,
            })
        },
    },
    Setting {
        name: "deadline",
        blamed_by: &["early_is_complete", "one_setting_for_all"],
        alternatives: |answer| {
            vary(answer, [ms(1_000), ms(330)], |old, deadline| Settings {
                deadline,
                ..old
            })
        },
    },
];

/// The answer with each of `values` in turn, except those that leave it unchanged.
fn vary<T>(
    answer: &Candidate,
    values: impl IntoIterator<Item = T>,
    set: fn(Settings, T) -> Settings,
) -> Vec<Candidate> {
    let Some(chosen) = answer.1 else { return Vec::new() };
    let changed = values.into_iter().map(|value| set(chosen.settings, value));
    changed
        .filter(|settings| *settings != chosen.settings)
        .map(|settings| candidate(settings, false))
        .collect()
}
