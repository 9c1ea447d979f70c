//! Turns lab settings into the command that a verdict offers.

use crate::lab::LabSettings;

impl LabSettings {
    /// Finishes the settings for a replay. `note` describes any other way in which the lab differs.
    pub fn into_replay_lab(self, note: &str) -> judge::replay::Lab {
        let otherwise = [&[note.to_owned()], &*self.caveats].concat().join(" ");
        judge::replay::Lab { knobs: Some(self.arguments), otherwise }
    }
}
