//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::growth::{Choice, Key, Watch};
use crate::model::system::Totals;
use design_kit::trial::Setting;
use judge::percent;

pub(crate) static SETTINGS: &[Setting<Totals>] = &[
    Setting {
        name: "key",
        // The mean misleads only while the shards are unbalanced, so balancing them also confirms that misconception.
        blamed_by: &[
            "the_mean_speaks_for_all",
            "a_full_shard_is_a_full_site",
            "a_hash_is_always_better",
        ],
        alternatives: |old| other_than(old, [Key::Range, Key::Hash].map(|key| Choice { key, ..*old })),
    },
    Setting {
        name: "watch",
        blamed_by: &["the_mean_speaks_for_all", "a_hash_makes_all_alike"],
        alternatives: |old| other_than(old, [Watch::Mean, Watch::Fullest].map(|watch| Choice { watch, ..*old })),
    },
    Setting {
        name: "at",
        blamed_by: &["a_new_shard_helps_at_once", "a_move_takes_no_time", "sooner_is_safer"],
        alternatives: |old| other_than(old, [90, 75].map(|at| Choice { at: percent(at), ..*old })),
    },
];

fn other_than(old: &Choice, candidates: [Choice; 2]) -> Vec<Choice> {
    candidates.into_iter().filter(|choice| choice != old).collect()
}
