//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.

use crate::model::sizing::{Choice, Layout};
use crate::model::system::Totals;
use design_kit::trial::Setting;
use design_kit::units::gb;

pub(crate) static SETTINGS: &[Setting<Totals>] = &[
    Setting {
        name: "layout",
        blamed_by: &["own_software_pays_everywhere"],
        alternatives: |old| {
            changes(
                old,
                [Layout::Files, Layout::Needles].map(|layout| Choice { layout, ..*old }),
            )
        },
    },
    Setting {
        name: "machines",
        // A replica has no price of its own, so its cost shows only in the machines that store it.
        blamed_by: &[
            "a_store_is_its_bytes",
            "ten_points_are_ten_per_cent",
            "one_thing_at_a_time",
            "every_terabyte_is_as_hot",
            "a_third_copy_is_free",
        ],
        alternatives: |old| {
            // The first three sizes suit the three services.
            let sizes = [6, 16, 3, old.machines.saturating_add(1), old.machines.saturating_sub(1)];
            changes(old, sizes.map(|machines| Choice { machines, ..*old }))
        },
    },
    Setting {
        name: "copies",
        blamed_by: &["a_machine_is_safe_by_itself"],
        alternatives: |old| changes(old, [2, 3].map(|copies| Choice { copies, ..*old })),
    },
    Setting {
        name: "memory",
        blamed_by: &["memory_is_speed"],
        alternatives: |old| changes(old, [8, 4, 128].map(|size| Choice { memory: gb(size), ..*old })),
    },
];

/// The choices that differ from `old` and have a machine for each replica, without duplicates.
fn changes(old: &Choice, choices: impl IntoIterator<Item = Choice>) -> Vec<Choice> {
    let mut kept = Vec::new();
    for choice in choices {
        if choice != *old && choice.copies <= choice.machines && !kept.contains(&choice) {
            kept.push(choice);
        }
    }
    kept
}
