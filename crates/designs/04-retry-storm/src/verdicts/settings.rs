//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::rules::{Settings, UNBOUNDED};
use crate::verdicts::trial::{Candidate, Measured};
use design_kit::experiment::Chosen;
use design_kit::trial::Setting;
use judge::percent;
use sim::{ms, secs};

pub(crate) static SETTINGS: &[Setting<Measured>] = &[
    Setting {
        name: "queue",
        blamed_by: &["one_setting_for_all", "longer_is_safer"],
        alternatives: |answer| vary(answer, [250, 20, UNBOUNDED], |old, queue| Settings { queue, ..old }),
    },
    Setting {
        name: "time_out",
        blamed_by: &["one_setting_for_all", "short_time_out"],
        alternatives: |answer| {
            vary(answer, [secs(1), ms(400), secs(30)], |old, time_out| Settings {
                time_out,
                ..old
            })
        },
    },
    Setting {
        name: "tries",
        blamed_by: &["one_setting_for_all"],
        alternatives: |answer| vary(answer, [1, 3], |old, tries| Settings { tries, ..old }),
    },
    Setting {
        name: "retry_limit",
        blamed_by: &["one_setting_for_all", "few_for_each"],
        alternatives: |answer| {
            vary(answer, [percent(10), percent(100)], |old, retry_limit| Settings {
                retry_limit,
                ..old
            })
        },
    },
    Setting {
        name: "calls",
        blamed_by: &["every_layer_retries"],
        alternatives: |answer| vary(answer, [1], |old, calls| Settings { calls, ..old }),
    },
];

pub(crate) fn candidate(settings: Settings, reused: bool) -> Candidate {
    Candidate { policy: settings.policy(), chosen: Some(Chosen { settings, reused }) }
}

/// The answer with each of `values` in turn, except the one that it already has.
fn vary<T, const N: usize>(answer: &Candidate, values: [T; N], set: fn(Settings, T) -> Settings) -> Vec<Candidate> {
    let Some(chosen) = answer.chosen else { return Vec::new() };
    let changed = values.into_iter().map(|value| set(chosen.settings, value));
    changed
        .filter(|settings| *settings != chosen.settings)
        .map(|settings| candidate(settings, false))
        .collect()
}
