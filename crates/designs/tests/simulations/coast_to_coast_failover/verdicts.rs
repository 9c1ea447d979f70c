//! Checks the feedback for design 08's choose step.

use crate::reports::without_diagnosis;
use designs::coast_to_coast_failover::{Configuration, Settings, at_most, choose, hours};
use sim::secs;

fn settings(promote_s: u64, freeze_s: u64, max_lag_s: u64) -> Settings {
    Settings { promote_after: secs(promote_s), freeze_after: secs(freeze_s), max_lag: secs(max_lag_s) }
}

fn plan(promote_s: u64, freeze_s: u64, max_lag_s: u64) -> Configuration {
    Configuration { ledger: settings(promote_s, freeze_s, max_lag_s), chat: settings(11, 8, 5) }
}

#[test]
fn a_replay_of_settings_stays_within_the_labs_knobs() {
    let lab = choose::ledger_after_a_loss().run(|| plan(200, 190, 0)).lab().unwrap();
    let knobs = lab.knobs.unwrap();
    assert!(
        knobs.ends_with(" promote_after=180 freeze_after=180 max_lag=1"),
        "{knobs}"
    );
    assert!(
        lab.otherwise.contains("cannot match your settings"),
        "{}",
        lab.otherwise
    );
}

#[test]
fn a_needless_freeze_and_a_needless_promotion_get_different_feedback() {
    let early = choose::ledger_in_a_long_partition()
        .run(|| plan(120, 5, 5))
        .write_downtime(at_most(secs(25)))
        .verdict();
    assert_eq!(early.misconception.as_deref(), Some("to_stop_is_safe"));
    let promoted = choose::ledger_in_a_long_partition()
        .run(|| plan(60, 5, 5))
        .stranded(at_most(50))
        .verdict();
    assert_eq!(promoted.misconception, None);
    assert!(promoted.ask.starts_with("which event"), "{}", promoted.ask);
}

#[test]
fn the_ledger_scenarios_detect_an_early_freeze_and_any_split_brain() {
    let freezes = |plan: fn() -> Configuration| {
        let trial = choose::ledger_in_a_long_partition().run(plan);
        without_diagnosis(|| trial.freezes(at_most(0.5)).verdict())
    };
    assert!(!freezes(|| plan(115, 83, 5)).passed && freezes(|| plan(115, 105, 5)).passed);
    let both = |plan: fn() -> Configuration| {
        let trial = choose::ledger_in_a_very_long_partition().run(plan);
        without_diagnosis(|| trial.both_coasts(at_most(secs(0))).verdict())
    };
    assert!(!both(|| plan(115, 115, 5)).passed && !both(|| plan(115, 111, 5)).passed);
    assert!(both(|| plan(115, 110, 5)).passed);
}

#[test]
fn reused_settings_are_blamed_only_if_they_suit_the_other_service() {
    let verdict_for = |plan: fn() -> Configuration| {
        choose::ledger_in_a_long_partition()
            .run(plan)
            .stranded(at_most(50))
            .verdict()
    };
    let v = verdict_for(|| Configuration { chat: plan(11, 8, 5).ledger, ..plan(11, 8, 5) });
    assert_eq!(v.misconception.as_deref(), Some("one_setting_for_both"), "{v}");
    let v = verdict_for(|| Configuration { chat: plan(60, 50, 5).ledger, ..plan(60, 50, 5) });
    assert_eq!(v.misconception, None, "{v}");
}

fn with_chat(chat: Settings) -> Configuration {
    Configuration { ledger: settings(115, 105, 5), chat }
}

#[test]
fn a_failed_configuration_is_told_which_setting_is_the_cause() {
    let after_a_loss = |answer: fn() -> Configuration| {
        let trial = choose::chat_after_a_loss().run(answer);
        trial.write_downtime(at_most(secs(15))).report().evidence.settings
    };
    assert_eq!(after_a_loss(|| with_chat(settings(25, 8, 5))), ["chat.promote_after"]);
    assert_eq!(after_a_loss(|| with_chat(settings(11, 8, 0))), ["chat.max_lag"]);
}

#[test]
fn events_are_timed_from_the_first_direction_that_fails() {
    let trial = choose::ledger_in_a_very_long_partition().run(|| plan(115, 114, 5));
    let v = without_diagnosis(|| trial.both_coasts(at_most(secs(0))).verdict());
    assert!(v.instead.contains("the West was promoted 115."), "{v}");
}

#[test]
fn staying_down_after_a_loss_is_not_called_a_trade() {
    let trial = choose::chat_after_a_loss().run(|| with_chat(settings(11, 8, 0)));
    let v = trial
        .write_downtime(at_most(secs(15)))
        .repair(at_most(hours(6)))
        .verdict();
    assert!(!v.passed && v.assumes.is_empty(), "{v}");
}
