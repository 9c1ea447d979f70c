//! The default settings, and the losses that each one prevents.

use designs::replicated_log::internal::{is_reused, schedules, system_with};
use designs::replicated_log::system::schedules::ScheduledFault;
use designs::replicated_log::system::{Fate, System, SystemRun};
use designs::replicated_log::{Configuration, Election, Settings, choose};

#[test]
fn the_defaults_match_the_brief() {
    assert_eq!(system_with("schedule=none"), System::default());
}

/// The schedules that lose acknowledged records.
fn losing(settings: Settings) -> Vec<&'static str> {
    let loses = |faults: &[ScheduledFault]| {
        let system = System { settings, faults: faults.into(), rate: 10.0, ..System::default() };
        SystemRun::new(&system, None, 1).finish().totals().per_run(Fate::Lost) > 0.0
    };
    let losing = schedules().into_iter().filter(|(_, faults)| loses(faults));
    losing.map(|(word, _)| word).collect()
}

#[test]
fn each_setting_prevents_a_different_kind_of_loss() {
    let recommended = Settings::RECOMMENDED;
    assert_eq!(
        losing(Settings { min_in_sync: 1, ..recommended }),
        ["last-burns", "last-power", "two-burn", "power"]
    );
    assert_eq!(losing(recommended), ["last-power", "two-burn", "power"]);
    assert_eq!(
        losing(Settings { election: Election::Eligible, ..recommended }),
        ["two-burn", "power"]
    );
    assert_eq!(losing(Settings { flush: true, ..recommended }), ["two-burn"]);
    assert_eq!(losing(Settings { flush: true, min_in_sync: 3, ..recommended }), [""; 0]);
}

#[test]
fn reusing_the_audit_logs_settings_is_detected() {
    let same = Settings::RECOMMENDED;
    let other = Settings { election: Election::Unclean, ..same };
    let [clicks, ticker] = [choose::clicks_leader_crash(), choose::ticker_steady_state()].map(|c| c.scenario.select);
    let reused = Configuration { audit: same, clicks: same, ticker: same };
    assert!(is_reused(&clicks(reused)) && is_reused(&ticker(reused)));
    let distinct = Configuration { audit: other, ..reused };
    assert!(!is_reused(&clicks(distinct)) && !is_reused(&ticker(distinct)));
}
