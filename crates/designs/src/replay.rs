//! Adapts `design_kit` for the designs that have not moved to their own crates yet.

pub use design_kit::replay::*;
pub(crate) use design_kit::replay::{
    MinimalFailure as Least, Replay as Shown, from_view as shown, with_animation as watched,
};

pub(crate) mod checks {
    pub(crate) use design_kit::testing::{assert_lab_accepts as the_lab_knows, assert_replay_is_complete as is_whole};
}
