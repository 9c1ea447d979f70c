//! Checks that the examples based on published incidents reproduce their outcome, with and without the real fix, across
//! the ranges of guessed inputs that the manual states.

use super::near;
use system_analyser::faults::FaultImpact;
use system_analyser::parameters::Tunable;
use system_analyser::recovery::Recovery;
use system_analyser::{EXAMPLES, Effort, System};

/// An example as shipped, and with the lines of its fix uncommented.
fn with_and_without_fix(name: &str) -> [System; 2] {
    let (_, text) = EXAMPLES.iter().find(|(known, _)| *known == name).unwrap();
    let lines = text.lines().map(|line| match line.strip_prefix("# ") {
        Some(setting) if setting.contains("# fix") => setting,
        _ => line,
    });
    let systems = [*text, &lines.collect::<Vec<_>>().join("\n")].map(|text| system_analyser::read(text).unwrap());
    assert_ne!(systems[0], systems[1]);
    systems
}

fn varied(system: &System, changes: &[(&str, f64)]) -> System {
    changes.iter().fold(system.clone(), |system, (key, value)| {
        assert!(
            system.parameters().iter().any(|parameter| parameter.key == *key),
            "{key}"
        );
        system.with(key, *value)
    })
}

fn impact(system: &System) -> FaultImpact {
    FaultImpact::of(system, &system.faults[0], Effort::of(system, 1).times(0.25))
}

#[track_caller]
fn recovery_time(impact: &FaultImpact) -> f64 {
    match impact.recovery {
        Recovery::After(seconds) | Recovery::Draining(seconds) => seconds,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_retry_storm_sustains_itself_until_retries_are_limited() {
    let [broken, fixed] = with_and_without_fix("retry-storm");
    for workers in [1.0, 12.0] {
        let guesses = [
            ("component.database.concurrency", workers),
            ("component.database.latency", workers / 3.0),
        ];
        assert!(impact(&varied(&broken, &guesses)).recovery.stays_down(), "{workers}");
        assert!(impact(&varied(&fixed, &guesses)).recovery.recovers(), "{workers}");
    }
}

#[test]
fn a_retry_storm_needs_more_than_half_of_the_capacity() {
    let [broken, _] = with_and_without_fix("retry-storm");
    assert!(impact(&broken.with("load.rate", 130.0)).recovery.recovers());
    assert!(impact(&broken.with("load.rate", 170.0)).recovery.stays_down());
}

#[test]
fn autoscaling_is_too_slow_for_a_herd_but_a_rate_limit_is_not() {
    let [broken, fixed] = with_and_without_fix("thundering-herd");
    for (replicas, startup_time) in [(230.0, 30.0), (230.0, 120.0), (330.0, 30.0), (330.0, 120.0)] {
        let guesses = [
            ("component.gateway.replicas", replicas),
            ("component.gateway.startup_time", startup_time),
        ];
        let (down, degraded) = (impact(&varied(&broken, &guesses)), impact(&varied(&fixed, &guesses)));
        assert!(
            down.during.share() < 0.1 && recovery_time(&down) > 20.0,
            "{guesses:?}: {:?}",
            down.recovery
        );
        near(degraded.during.share(), 0.7 / 1.5, 0.1);
        assert!(recovery_time(&degraded) < 10.0, "{guesses:?}");
    }
}

#[test]
fn a_hung_optional_dependency_takes_the_site_down_unless_calls_fail_fast() {
    let [broken, fixed] = with_and_without_fix("hung-redis");
    for (rate, timeout) in [(400.0, 0.2), (400.0, 2.0), (600.0, 0.2), (600.0, 2.0)] {
        let guesses = [("load.rate", rate), ("call.rails.redis.timeout", timeout)];
        let [down, up] = [&broken, &fixed].map(|system| impact(&varied(system, &guesses)).during.share());
        assert!(down < 0.15 && up > 0.95, "{guesses:?}: {down}, {up}");
    }
}

#[test]
fn a_half_hour_spike_takes_hours_to_drain_unless_it_is_throttled() {
    let [broken, fixed] = with_and_without_fix("queue-backlog");
    for rate in [1.0, 7.0] {
        let at_rate = |system: &System| {
            let mut system = system.with("load.rate", rate);
            system.faults[0].kind = system_analyser::description::FaultKind::Spike(100.0 / rate);
            impact(&system)
        };
        // The backlog grows at 90 messages/s for 30 minutes, then drains at the consumers' spare capacity.
        near(recovery_time(&at_rate(&broken)), 90.0 * 1_800.0 / (10.0 - rate), 0.15);
        assert!(recovery_time(&at_rate(&fixed)) < 300.0, "{rate}");
    }
}

#[test]
fn requests_fail_for_as_long_as_the_failover_takes() {
    let (_, text) = EXAMPLES.iter().find(|(name, _)| *name == "failover").unwrap();
    near(
        1.0 - impact(&system_analyser::read(text).unwrap()).during.share(),
        83.0 / 300.0,
        0.1,
    );
}
