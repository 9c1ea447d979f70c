//! Checks that design 15 behaves as its chapter says.

use super::scaled_down;
use designs::data_rollout::rules::{AlwaysAdvance, Staged};
use designs::data_rollout::system::{Fault, Outcome, System, SystemRun};
use designs::data_rollout::{
    Answer, Attack, DESIGN, Next, Observation, Policy, Where, attack, hours, minutes, operate,
};
use judge::{Verdict, at_most, percent};
use sim::Time;
use std::sync::{Arc, Mutex};

const CRASH: Fault = Fault { after: Time::ZERO, ramp: Time::ZERO, fails: 1.0, crashes: true, region: None };

fn with(fault: Fault) -> System {
    System { fault: Some(fault), end: hours(12), ..System::default() }
}

fn run(system: &System, policy: impl Policy + 'static, seed: u64) -> Outcome {
    SystemRun::new(system, Box::new(policy), seed)
        .finish()
        .outcome()
        .clone()
}

fn staged() -> Staged {
    Staged { bake: hours(4), margin: percent(3), by_region: true, reads: 10 }
}

/// Makes the same decision at every check.
struct Once(Next);

impl Policy for Once {
    fn next(&mut self, _: &Observation) -> Next {
        self.0
    }
}

/// A value that the brief gives.
fn given(key: &str) -> f64 {
    let givens = DESIGN.manifest().unwrap().given;
    let found = givens.iter().find(|given| given.key == key);
    found.unwrap_or_else(|| panic!("the brief has no value `{key}`")).value
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let system = System { spike_interval: hours(2), ..with(CRASH) };
    assert_eq!(run(&system, AlwaysAdvance, 3), run(&system, AlwaysAdvance, 3));
    assert_ne!(
        run(&system, AlwaysAdvance, 3).loads,
        run(&system, AlwaysAdvance, 4).loads
    );
}

#[test]
fn a_good_change_completes_without_harm() {
    let o = run(&System::default(), AlwaysAdvance, 1);
    assert_eq!(o.completed_at, Some(minutes(15)));
    assert_eq!((o.harm, o.manual_repairs, o.loads, o.reach), (0.0, 0, 0, 1.0));
    // 1% for 5 min, 10% for 5 min, 50% for 5 min, and 100% for the rest of 48 h.
    let expected = 48.0 - 0.25 + (0.01 + 0.1 + 0.5) / 12.0;
    assert!((o.exposure - expected).abs() < 1e-6, "{}", o.exposure);
}

#[test]
fn harm_is_exposed_share_times_duration() {
    // A tenth of the fleet fails every request for 5 min until the check, and for 30 min more during the rollback.
    let fault = Fault { crashes: false, ..CRASH };
    let system = System { stages: vec![0.1], paging_threshold: 1.0, ..with(fault) };
    let o = run(&system, Once(Next::Rollback), 1);
    assert!((o.harm - 0.1 * 35.0).abs() < 0.02, "{}", o.harm);
    assert!((o.exposure - 0.1 * 35.0 / 60.0).abs() < 0.001, "{}", o.exposure);
    assert_eq!(o.manual_repairs, 0);
}

#[test]
fn the_kill_switch_reverts_running_machines_immediately() {
    let fault = Fault { crashes: false, ..CRASH };
    let system = System { stages: vec![0.1], ..with(fault) };
    let o = run(&system, Once(Next::UseLastGood), 1);
    assert!((o.harm - 0.5).abs() < 0.01, "{}", o.harm);
    assert_eq!(o.frozen_for(), hours(8));
}

#[test]
fn a_rollback_does_not_reach_crashed_machines() {
    let system = with(CRASH);
    let back = run(&system, Once(Next::Rollback), 1);
    assert_eq!(back.manual_repairs, 20);
    let switched = run(&system, Once(Next::UseLastGood), 1);
    assert_eq!(switched.manual_repairs, 0);
    assert_eq!(switched.recovered, 20);
    assert!(back.harm > 5.0 * switched.harm, "{} {}", back.harm, switched.harm);
}

#[test]
fn machines_that_the_kill_switch_misses_are_repaired_by_hand() {
    let system = System { kill_switch_coverage: 0.0, ..with(CRASH) };
    let o = run(&system, Once(Next::UseLastGood), 1);
    assert_eq!((o.manual_repairs, o.recovered), (20, 20));
}

#[test]
fn a_fleet_that_restarts_in_lockstep_recovers_in_rounds() {
    let system = System { stages: Vec::new(), ..with(CRASH) };
    let in_step = run(&system, AlwaysAdvance, 1);
    let random = run(&System { jitter: 1.0, ..system }, AlwaysAdvance, 1);
    assert_eq!((in_step.recovered, random.recovered), (2_000, 2_000));
    // Every machine crashes in the first minute, and the on-call engineer then takes 20 min.
    assert_eq!(in_step.stopped, Some(minutes(21)));
    assert!(in_step.recovery() > random.recovery() * 3);
    assert!(in_step.loads > 2 * random.loads);
}

#[test]
fn rows_that_nobody_reads_do_nothing() {
    let system = System { read_from: hours(6), ..with(CRASH) };
    let o = run(&system, Once(Next::Hold), 1);
    let hit = o.first_failure.unwrap();
    assert!(hit >= hours(6) && hit <= hours(6) + minutes(1), "{hit}");
    assert_eq!(o.peak_down, 20);
}

#[test]
fn a_read_gated_plan_delays_a_good_change_until_it_is_read() {
    let good = System { read_from: hours(30), ..System::default() };
    let o = run(&good, staged(), 1);
    let done = o.completed_at.unwrap();
    // Twenty machines read ten rows in an hour; then two more stages of four hours.
    assert!(done > hours(38) && done < hours(41), "{done}");
    let o = run(&good, Staged { reads: 0, ..staged() }, 1);
    assert_eq!(o.completed_at, Some(hours(12)));
}

#[test]
fn a_regional_fault_affects_only_its_region() {
    let fault = Fault { crashes: false, fails: 0.05, region: Some(4), ..CRASH };
    let o = run(
        &System { end: hours(1), stages: Vec::new(), ..with(fault) },
        AlwaysAdvance,
        1,
    );
    // 5% of the machines fail 5% of their requests for an hour.
    assert!((o.harm - 60.0 / 400.0).abs() < 0.001, "{}", o.harm);
    assert_eq!(o.paged_at, None);
}

/// Records its observations.
struct Watching(Arc<Mutex<Vec<Observation>>>);

impl Policy for Watching {
    fn next(&mut self, observation: &Observation) -> Next {
        self.0.lock().unwrap().push(*observation);
        Next::Hold
    }
}

fn watched(system: &System) -> Vec<Observation> {
    let observation = Arc::new(Mutex::new(Vec::new()));
    run(system, Watching(observation.clone()), 5);
    observation.lock().unwrap().clone()
}

#[test]
fn a_policy_sees_counts_that_add_up() {
    let observation = watched(&System { end: hours(24), ..System::default() });
    assert_eq!(observation.len(), 24 * 12);
    for s in &observation {
        assert_eq!(s.changed.machines + s.unchanged.machines, 2_000);
        assert_eq!(s.regions.map(|r| r.machines), [8, 6, 3, 2, 1]);
        assert_eq!(s.regions.iter().map(|r| r.down).sum::<u32>(), s.changed.down);
    }
    let mean = observation.iter().map(|s| s.unchanged.errors.0).sum::<f64>() / observation.len() as f64;
    assert!((mean - 0.5).abs() < 0.01, "{mean}");
    // 20 machines, half a read an hour, a day.
    let reads = f64::from(observation.last().unwrap().reads);
    assert!((reads / 240.0 - 1.0).abs() < 0.3, "{reads}");
}

#[test]
fn machines_that_are_down_report_no_errors() {
    let observation = watched(&with(CRASH));
    let last = observation[3];
    assert_eq!((last.changed.down, last.changed.errors), (20, percent(0)));
    assert_eq!(last.reads, 0);
}

#[test]
fn a_staged_plan_tells_the_faults_apart() {
    let leak = Fault { after: hours(3), ramp: minutes(30), crashes: false, ..CRASH };
    let o = run(&with(leak), staged(), 2);
    assert!(o.stopped_by_policy && o.frozen_at.is_none() && o.harm < 0.5, "{o:?}");
    let o = run(&with(CRASH), staged(), 2);
    assert!(o.stopped_by_policy && o.frozen_at.is_some() && o.manual_repairs == 0);
}

#[test]
fn the_defaults_match_the_brief() {
    let s = System::default();
    let minutes = |t: Time| t.as_secs() / 60.0;
    assert_eq!(f64::from(s.machines), given("machines"));
    let stages = ["first", "second", "third"].map(|stage| given(stage) / 100.0);
    assert_eq!(s.stages, stages);
    assert_eq!(minutes(s.check_interval), given("look"));
    assert_eq!(s.sample_size, given("sample"));
    assert_eq!(100.0 * s.errors, given("usual"));
    assert_eq!(minutes(s.unrelated_restart_interval), 24.0 * 60.0 * given("breaks"));
    assert_eq!(s.reads, given("reads"));
    assert_eq!(minutes(s.rollback_time), given("rollback"));
    assert_eq!(f64::from(s.repairs_per_hour), given("hands"));
    assert_eq!(100.0 * s.paging_threshold, given("notices"));
    assert_eq!(minutes(s.on_call_response_time), given("person"));
    assert_eq!(minutes(s.restart_interval), given("period"));
    assert_eq!(s.load_timeout.as_secs(), given("patience"));
    assert_eq!(s.store_concurrency as f64, given("slots"));
    assert_eq!(s.mean_load_time.as_secs(), given("work"));
    let knobs = DESIGN.lab.knobs();
    let leak = knobs.iter().find(|k| k.name == "shows_after").unwrap();
    assert_eq!(leak.default, given("leak"));
}

/// A policy that counts consecutive healthy checks.
struct By(fn(&Observation, u32) -> Next, u32);

impl Policy for By {
    fn next(&mut self, observation: &Observation) -> Next {
        let usual = observation.unchanged.errors < percent(1) && observation.changed.errors < percent(1);
        self.1 = if usual { self.1 + 1 } else { 0 };
        (self.0)(observation, self.1)
    }
}

fn by(next: fn(&Observation, u32) -> Next) -> Answer {
    Box::new(By(next, 0))
}

/// The verdict for a good change on a noisy day, in a quarter of the fleet.
fn noisy_day(answer: fn() -> Answer) -> Verdict {
    scaled_down(operate::good_change_on_a_noisy_day())
        .run(answer)
        .rollout_time(at_most(hours(24)))
        .good_changes_stopped(at_most(percent(10)))
        .verdict()
}

/// The verdict for rows that crash machines.
fn crash(answer: fn() -> Answer) -> Verdict {
    let trial = operate::crash_loop().run(answer);
    trial.harm(at_most(0.25)).manual_repairs(at_most(4.0)).verdict()
}

/// The verdict for a slow leak.
fn leak(answer: fn() -> Answer) -> Verdict {
    let trial = operate::slow_leak().run(answer);
    trial.harm(at_most(0.5)).data_freeze(at_most(hours(1))).verdict()
}

fn after(bake: Time, observation: &Observation) -> Next {
    if observation.in_stage >= bake {
        Next::Advance
    } else {
        Next::Hold
    }
}

fn watch_errors(observation: &Observation) -> Next {
    if observation.changed.errors > percent(5) {
        Next::Rollback
    } else {
        after(hours(4), observation)
    }
}

#[test]
fn stopping_good_changes_prompts_a_question_about_the_control_group() {
    // A fixed threshold, with no control group.
    let v = noisy_day(|| {
        by(|observation, _| {
            if observation.regions.iter().any(|r| r.errors > percent(3)) {
                Next::Rollback
            } else {
                after(hours(4), observation)
            }
        })
    });
    assert!(!v.passed && v.ask.contains("without"), "{v:?}");
}

#[test]
fn waiting_for_quiet_hours_is_not_diagnosed_as_holding_forever() {
    // It advances after ten hours without a spike, which is rare on a noisy day.
    let v = noisy_day(|| by(|_, quiet| if quiet >= 120 { Next::Advance } else { Next::Hold }));
    assert!(!v.passed && v.misconception.is_none(), "{v:?}");
    let v = noisy_day(|| by(|_, _| Next::Hold));
    assert_eq!(v.misconception.as_deref(), Some("holding_is_safe"));
}

#[test]
fn only_a_policy_that_monitors_nothing_is_diagnosed_as_trusting_data() {
    let v = leak(|| {
        by(|observation, _| {
            if observation.changed.down * 2 > observation.changed.machines {
                Next::UseLastGood
            } else {
                after(minutes(10), observation)
            }
        })
    });
    assert!(!v.passed && v.misconception.is_none(), "{v:?}");
    assert_eq!(
        leak(|| by(|_, _| Next::Advance)).misconception.as_deref(),
        Some("data_is_not_code")
    );
}

#[test]
fn holding_while_machines_are_down_is_not_diagnosed_as_ignoring_them() {
    let holds_while_down = || {
        by(|observation, _| {
            if observation.changed.down > 2 {
                Next::Hold
            } else {
                watch_errors(observation)
            }
        })
    };
    let v = crash(holds_while_down);
    assert!(!v.passed && v.misconception.is_none(), "{v:?}");
    let ignores_down = || by(|observation, _| watch_errors(observation));
    assert_eq!(
        crash(ignores_down).misconception.as_deref(),
        Some("no_news_is_good_news")
    );
}

#[test]
fn attack_feedback_matches_the_runs() {
    let verdict_on = |answer: fn() -> Attack| attack::run(answer).verdict();
    let v = verdict_on(|| Attack {
        read_from: hours(48),
        shows_after: hours(48),
        fails: percent(50),
        machines: Where::Everywhere,
    });
    assert!(v.instead.contains("nothing failed within 96 h"), "{v:?}");
    // The rows are read late and fail later still, so the verdict must not say that they were read early.
    let v = verdict_on(|| Attack {
        read_from: hours(30),
        shows_after: hours(14),
        fails: percent(50),
        machines: Where::Everywhere,
    });
    assert!(!v.passed && !v.instead.contains("early"), "{v:?}");
    // Neither plan notices this fault, so the verdict must not ask for more harm.
    let v = verdict_on(|| Attack {
        read_from: hours(0),
        shows_after: hours(0),
        fails: percent(0.5),
        machines: Where::Region(5),
    });
    assert!(
        v.ask.contains("first stage") && v.instead.contains("% of the harm that you need"),
        "{v:?}"
    );
}
