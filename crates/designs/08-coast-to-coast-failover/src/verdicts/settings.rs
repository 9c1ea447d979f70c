//! The settings of the choose step, and the alternatives that are tried when one of them may have caused a failure.
//!
//! Each service's alternatives suit that service, so that "never promote" is not offered as the fix for a partition.

use crate::model::rules::Timed as Settings;
use crate::verdicts::trial::{Candidate, Measured};
use design_kit::experiment::Chosen;
use design_kit::trial::Setting;
use sim::{Time, secs};

const BLAMES_PROMOTION: &[&str] = &["one_setting_for_both", "freeze_comes_second"];
const BLAMES_FREEZE: &[&str] = &["promotion_is_enough", "freeze_comes_second", "to_stop_is_safe"];
const BLAMES_LAG: &[&str] = &["any_replica_will_do"];

pub(crate) static LEDGER: &[Setting<Measured>] = &[
    Setting {
        name: "ledger.promote_after",
        blamed_by: BLAMES_PROMOTION,
        alternatives: |answer| vary(answer, |s| &mut s.promote_after, &[120, 140]),
    },
    Setting {
        name: "ledger.freeze_after",
        blamed_by: BLAMES_FREEZE,
        alternatives: |answer| vary(answer, |s| &mut s.freeze_after, &[100, 92]),
    },
    Setting {
        name: "ledger.max_lag",
        blamed_by: BLAMES_LAG,
        alternatives: |answer| vary(answer, |s| &mut s.max_lag, &[5]),
    },
];

pub(crate) static CHAT: &[Setting<Measured>] = &[
    Setting {
        name: "chat.promote_after",
        blamed_by: BLAMES_PROMOTION,
        alternatives: |answer| vary(answer, |s| &mut s.promote_after, &[12]),
    },
    Setting {
        name: "chat.freeze_after",
        blamed_by: BLAMES_FREEZE,
        alternatives: |answer| vary(answer, |s| &mut s.freeze_after, &[7]),
    },
    Setting {
        name: "chat.max_lag",
        blamed_by: BLAMES_LAG,
        alternatives: |answer| vary(answer, |s| &mut s.max_lag, &[5]),
    },
];

pub(crate) fn candidate(settings: Settings, reused: bool) -> Candidate {
    Candidate { policy: Box::new(settings), chosen: Some(Chosen { settings, reused }) }
}

/// The answer with one field set to each of `seconds` in turn, except the value that it already has.
fn vary(answer: &Candidate, field: fn(&mut Settings) -> &mut Time, seconds: &[u64]) -> Vec<Candidate> {
    let Some(chosen) = answer.chosen else { return Vec::new() };
    let changed = seconds.iter().map(|&value| {
        let mut settings = chosen.settings;
        *field(&mut settings) = secs(value);
        settings
    });
    changed
        .filter(|settings| *settings != chosen.settings)
        .map(|settings| candidate(settings, false))
        .collect()
}
