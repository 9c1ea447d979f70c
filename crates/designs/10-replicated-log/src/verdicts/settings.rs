//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::policy::{Acks, Election, Settings, rejects_every_write};
use crate::verdicts::trial::{Log, Measured};
use design_kit::trial::Setting;

pub(crate) static SETTINGS: &[Setting<Measured>] = &[
    Setting {
        name: "replicas",
        blamed_by: &["one_setting_for_all"],
        alternatives: |log| vary(log, [3, 2], |old, replicas| Settings { replicas, ..old }),
    },
    Setting {
        name: "acks",
        blamed_by: &["the_minimum_always_counts", "waiting_is_free", "one_setting_for_all"],
        alternatives: |log| vary(log, [Acks::All, Acks::Leader], |old, acks| Settings { acks, ..old }),
    },
    Setting {
        name: "min_in_sync",
        blamed_by: &["all_means_all", "more_is_safer"],
        alternatives: |log| vary(log, [2, 1], |old, min_in_sync| Settings { min_in_sync, ..old }),
    },
    Setting {
        name: "flush",
        blamed_by: &["copies_replace_the_disk", "one_setting_for_all"],
        alternatives: |log| vary(log, [true, false], |old, flush| Settings { flush, ..old }),
    },
    Setting {
        name: "election",
        blamed_by: &["every_copy_is_whole", "unclean_is_free", "waiting_is_safe"],
        alternatives: |log| {
            vary(log, [Election::InSync, Election::Unclean], |old, election| Settings {
                election,
                ..old
            })
        },
    },
    Setting {
        name: "idempotent",
        blamed_by: &["a_retry_is_harmless"],
        alternatives: |log| vary(log, [true], |old, idempotent| Settings { idempotent, ..old }),
    },
];

/// The log with each of `values` in turn, except the one that it already has. A log that rejects every write loses
/// nothing, but is no fix.
fn vary<T, const N: usize>(log: &Log, values: [T; N], set: fn(Settings, T) -> Settings) -> Vec<Log> {
    let changed = values.into_iter().map(|value| set(log.settings, value));
    changed
        .filter(|settings| *settings != log.settings && !rejects_every_write(*settings))
        .map(Log::with_settings)
        .collect()
}
