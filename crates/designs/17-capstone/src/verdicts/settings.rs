//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::sizing::{Choice, Proposal, UTILISATION_LIMIT, World};
use crate::model::system::Totals;
use design_kit::trial::Setting;

/// The highest utilisation at which the machines reliably keep up.
const KEEPS_UP: f64 = 0.85;

pub(crate) static SETTINGS: &[Setting<Totals>] = &[
    Setting {
        name: "proposal",
        blamed_by: &["zones_are_far_enough", "a_view_is_the_truth"],
        alternatives: |old| except(old, Proposal::BOTH.map(|proposal| Choice { proposal, ..*old })),
    },
    Setting {
        name: "partitions",
        blamed_by: &["every_machine_is_there", "a_cache_is_a_luxury", "more_is_safer"],
        alternatives: |old| {
            let world = World::default();
            let with_warm_caches = world.smallest_sizing(old.proposal).partitions;
            let with_own_caches =
                libm::ceil(world.min_partitions(old.proposal, old.cache_copies) * UTILISATION_LIMIT / KEEPS_UP) as u32;
            let counts = [with_warm_caches, with_own_caches.max(with_warm_caches)];
            except(old, counts.map(|partitions| Choice { partitions, ..*old }))
        },
    },
    Setting {
        name: "cache_copies",
        blamed_by: &["one_cache_is_enough"],
        alternatives: |old| except(old, [1, 2].map(|cache_copies| Choice { cache_copies, ..*old })),
    },
];

/// The distinct choices, without the learner's own.
fn except(old: &Choice, choices: [Choice; 2]) -> Vec<Choice> {
    let mut others: Vec<Choice> = choices.into_iter().filter(|choice| choice != old).collect();
    others.dedup();
    others
}
