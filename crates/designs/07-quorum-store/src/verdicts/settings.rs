//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::system::{Repair, Settings};
use crate::verdicts::trial::quorums::Measured;
use design_kit::experiment::Chosen;
use design_kit::trial::Setting;

pub(crate) static SETTINGS: &[Setting<Measured>] = &[
    Setting {
        name: "copies",
        blamed_by: &["one_setting_for_all", "a_third_copy_is_a_habit"],
        alternatives: |answer| vary(answer, &[3, 2], |old, copies| Settings { copies, ..old }),
    },
    Setting {
        name: "read",
        // Adding replicas is a mistake because it is done instead of raising a quorum.
        blamed_by: &[
            "one_setting_for_all",
            "a_zone_is_only_a_zone",
            "more_copies_are_fresher",
            "eventually_is_at_once",
        ],
        alternatives: |answer| vary(answer, &[2, 1], |old, read| Settings { read, ..old }),
    },
    Setting {
        name: "write",
        blamed_by: &[
            "one_setting_for_all",
            "every_replica_acknowledges",
            "more_copies_are_fresher",
            "eventually_is_at_once",
            "overlap_is_free",
        ],
        alternatives: |answer| {
            vary(answer, &[1, answer.settings.copies], |old, write| Settings {
                write,
                ..old
            })
        },
    },
    Setting {
        name: "repair",
        blamed_by: &["one_setting_for_all", "reads_mend_everything", "copies_catch_up_alone"],
        alternatives: |answer| vary(answer, &[Repair::Hints], |old, repair| Settings { repair, ..old }),
    },
];

/// The answer with each of `values` in turn, except those that change nothing or make it invalid.
fn vary<T: Copy>(answer: &Chosen<Settings>, values: &[T], set: fn(Settings, T) -> Settings) -> Vec<Chosen<Settings>> {
    let changed = values.iter().map(|value| set(answer.settings, *value));
    changed
        .filter(|settings| *settings != answer.settings && *settings == settings.possible())
        .map(|settings| Chosen { settings, reused: false })
        .collect()
}
