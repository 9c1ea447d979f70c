//! The operate step's verdicts, examples and replays say only what the run shows.

use crate::reports::{assert_shows, failure};
use design_kit::experiment::Experiment;
use design_kit::testing::assert_scenarios_replay;
use designs::live_migration::lab::{LAB, system_with};
use designs::live_migration::trial::Measured;
use designs::live_migration::trial::Trial;
use designs::live_migration::{DESIGN, Runbook, Side::*, Step::*, Time, at_most, minutes, operate, secs, system};
use judge::example::{Kind, Mark};

#[rustfmt::skip]
#[allow(unused, unreachable_pub, reason = "a starter is unfinished, and belongs to another crate")]
#[path = "../../../../../exercises/19-live-migration/.starter/src/step3_operate.rs"]
mod starter;

#[rustfmt::skip]
#[allow(unreachable_pub, reason = "the solution belongs to another crate")]
#[path = "../../../../../solutions/19-live-migration/src/step3_operate.rs"]
mod solution;

fn round_trip(answer: fn() -> Runbook) -> Trial {
    let trial = operate::rollback().run(answer).completes_cutover().no_missing_writes();
    trial.failed_writes(at_most(500)).rollback_time(at_most(minutes(15)))
}

#[test]
fn a_verdict_speaks_of_a_runbook_and_of_one_run() {
    let report = round_trip(starter::answer).report();
    assert!(report.to_string().contains("\nyour runbook acts as if "), "{report}");
    assert!(report.replay.ends_with("(every run is the same)"), "{report}");

    let report = round_trip(|| edited(|runbook| runbook.rollback.clear())).report();
    assert!(
        report.observed.contains("the run never completed the rollback"),
        "{report}"
    );
}

fn edited(edit: fn(&mut Runbook)) -> Runbook {
    let mut runbook = solution::answer();
    edit(&mut runbook);
    runbook
}

#[track_caller]
fn assert_explains(answer: fn() -> Runbook, words: &str) -> Kind {
    let (report, example) = failure(|| round_trip(answer).assert_passes());
    assert!(report.instead.contains(words), "{report}");
    assert!(
        !report.observed.contains("never to") && !report.replay.contains("pooled"),
        "{report}"
    );
    assert_eq!(example.events.last().unwrap().mark, Mark::Failure, "{report}");
    example.kind
}

#[test]
fn the_starter_matches_the_labs_default_so_its_replays_show_one_side() {
    let scenarios = [
        operate::steady_state(),
        operate::replication_stall(),
        operate::brief_stall(),
        operate::rollback(),
    ];
    for (scenario, replay) in assert_scenarios_replay(scenarios, &LAB, &starter::answer) {
        assert_eq!(replay.only, Some(0), "{}", scenario.key);
    }
}

#[test]
fn missing_writes_have_a_story_and_failed_writes_a_chart() {
    assert_eq!(
        assert_explains(
            starter::answer,
            "never blocked the old database, so both databases took writes, starting with 59 servers on the old one"
        ),
        Kind::Story
    );
    let stranded = || edited(|runbook| runbook.rollback.retain(|step| *step != Disconnect(Source)));
    assert_eq!(assert_explains(stranded, "on the new database (blocked)"), Kind::Chart);
}

#[test]
fn a_story_separates_the_cutovers_missing_writes_from_the_rollbacks() {
    let (_, example) = failure(|| round_trip(starter::answer).assert_passes());
    assert_shows(
        &example,
        &[],
        "a rollback is ordered, with 885,250 writes missing so far",
    );
}

#[test]
fn every_ending_is_explained() {
    assert_explains(
        || edited(|runbook| runbook.cutover.clear()),
        "`cutover` ended with 60 servers on the old",
    );
    assert_explains(
        || edited(|runbook| runbook.rollback.clear()),
        "`rollback` ended with 60 servers on the new",
    );
    assert_explains(
        || edited(|runbook| runbook.timeout = Time::ZERO),
        "the last at `Drain` in `cutover`",
    );
    assert_explains(
        || edited(|runbook| runbook.keep_old = secs(0)),
        "the old database was deleted",
    );
    assert_explains(
        || edited(|runbook| runbook.rollback[0] = WaitForBacklog(249)),
        "while writes keep arriving",
    );
}

#[test]
fn uncopied_rows_are_not_counted_as_writes() {
    let uncopied = || edited(|runbook| runbook.prepare.retain(|step| *step != CopyRows));
    assert_explains(uncopied, "existing rows");
    operate::steady_state()
        .run(uncopied)
        .no_missing_writes()
        .assert_passes();
}

#[test]
fn a_rollback_fails_if_the_servers_drift_away_again() {
    let drifts = || edited(|runbook| runbook.rollback.extend([Open(Source), PointDns(Source)]));
    assert_explains(drifts, "DNS pointed at the new database");
}

#[test]
fn leaving_an_outdated_database_does_not_hide_its_missing_writes() {
    let returns = || {
        edited(|runbook| {
            runbook.cutover.retain(|step| *step != ReplicateFrom(Target));
            runbook.rollback.extend([Open(Source), PointDns(Source)]);
        })
    };
    assert_explains(returns, "while nothing was replicating");
}

#[test]
fn an_oversized_runbook_is_not_run() {
    let verdict = round_trip(|| edited(|runbook| runbook.prepare = vec![Drain; 1_000])).verdict();
    assert!(
        !verdict.passed && verdict.instead.contains("at most 16 steps"),
        "{verdict}"
    );
}

#[test]
fn a_rehearsal_does_not_use_up_the_fault() {
    for rehearsal in [[Block(Source), Open(Source)], [PointDns(Target), PointDns(Source)]] {
        for fault in ["fault=stall", "fault=transaction"] {
            let mut runbook = Runbook { timeout: Time::MAX, ..solution::answer() };
            runbook.prepare.extend(rehearsal);
            let failed = system::run(&system_with(fault), runbook.into()).latest().failed;
            assert!(failed > 100_000.0, "{rehearsal:?} with {fault}");
        }
    }
}

#[test]
fn the_backlog_is_not_blamed_for_a_drain_that_times_out() {
    let hasty = || edited(|runbook| (runbook.cutover[0], runbook.timeout) = (Sleep(secs(1)), secs(2)));
    let verdict = round_trip(hasty).verdict();
    assert!(
        verdict.ask.contains("`timeout`") && verdict.instead.contains("`Drain`"),
        "{verdict}"
    );
}

#[test]
fn a_story_of_aborted_writes_continues_until_the_last_of_them() {
    let aborts = || edited(|runbook| runbook.cutover.extend([Disconnect(Target); 2]));
    let (_, example) = failure(|| {
        operate::steady_state()
            .run(aborts)
            .failed_writes(at_most(0))
            .assert_passes()
    });
    assert_shows(&example, &[], "Disconnect(Target)");
}

fn time_of(answer: fn() -> Runbook, words: &str) -> Option<String> {
    let (_, example) = failure(|| round_trip(answer).assert_passes());
    let event = example.events.iter().find(|event| event.text.contains(words))?;
    Some(event.time.replace('\u{202f}', " "))
}

#[test]
fn a_story_times_the_preparation_only_if_it_is_to_blame() {
    assert_eq!(time_of(starter::answer, "CopyRows"), None);
    assert_eq!(time_of(starter::answer, "WaitForBacklog"), None);
    let stuck = || edited(|runbook| runbook.cutover[0] = WaitForBacklog(0));
    assert_eq!(time_of(stuck, "WaitForBacklog").unwrap(), "0 s");
    let copies_first = || edited(|runbook| runbook.prepare.reverse());
    assert_eq!(time_of(copies_first, "CopyRows").unwrap(), "−10 h");
}

#[test]
fn a_late_reversal_is_timed_from_the_cutover() {
    let late = || edited(|runbook| runbook.cutover[4..].rotate_left(1));
    assert_eq!(time_of(late, "ReplicateFrom(Target)").unwrap(), "12 s");
    assert!(time_of(late, "nothing replicates").is_some());
    assert_explains(late, "reverse replication began too late");
}

#[test]
fn a_pause_that_differs_between_servers_is_called_a_mean() {
    let hasty = || edited(|runbook| runbook.cutover.retain(|step| !matches!(step, Sleep(_))));
    assert!(time_of(hasty, "mean across servers").is_some());
}

#[test]
fn going_ahead_during_a_stall_has_its_missing_writes_explained() {
    let forces: fn() -> Runbook = || edited(|runbook| runbook.on_timeout = runbook.cutover[4..].into());
    let sleeps = || edited(|runbook| runbook.cutover[3] = Sleep(secs(2)));
    for (answer, misconception) in [(forces, "has timed out"), (sleeps, "always lags so little")] {
        let trial = operate::replication_stall().run(answer).completes_cutover();
        let (report, example) = failure(|| trial.no_missing_writes().assert_passes());
        assert!(report.assumes.contains(misconception), "{report}");
        assert_shows(&example, &[], "770 writes discarded");
    }
}

#[test]
fn a_late_reversal_loses_the_writes_that_the_pause_held_up() {
    let late = || {
        edited(|runbook| {
            runbook.prepare.push(DeployProxy);
            runbook.cutover[4..7].rotate_left(1);
        })
    };
    assert_explains(
        late,
        "reverse replication began too late, 1\u{202f}s after the new database",
    );
    assert_explains(late, "1,000 new writes, plus 5,000 writes that had been held up");
    assert_explains(
        late,
        "the old database began to take writes again while it lacked 6,000 writes",
    );
}

#[test]
fn a_copy_misses_half_of_the_writes_that_are_made_during_it() {
    let copies_first = || edited(|runbook| runbook.prepare.reverse());
    assert_explains(copies_first, "took 36,000,000 writes during the copy");
    assert_explains(copies_first, "lacked 18,000,000 writes that the copy missed");
    assert_eq!(time_of(copies_first, "cutover runs"), None);
}

#[test]
fn a_rollback_without_a_pause_is_told_that_it_never_blocked() {
    let hurries = || edited(|runbook| runbook.rollback = runbook.cutover[5..].into());
    assert_explains(
        hurries,
        "the rollback never blocked the new database, so both databases were open",
    );
    assert_eq!(time_of(hurries, "cutover runs"), None);
    let splits = || edited(|runbook| runbook.rollback = vec![Open(Target), PointDns(Target), Disconnect(Source)]);
    assert_explains(splits, "never blocked the new database, so both databases took writes");
}

#[test]
fn a_story_of_a_failed_rollback_leaves_out_the_cutover() {
    let stranded: fn() -> Runbook = || edited(|runbook| runbook.rollback.truncate(8));
    let stuck = || edited(|runbook| runbook.rollback[0] = WaitForBacklog(0));
    for answer in [stranded, stuck] {
        assert_eq!(time_of(answer, "cutover runs"), None);
        assert!(time_of(answer, "rollback runs").is_some());
    }
}

#[test]
fn a_step_in_the_wrong_place_is_not_mistaken_for_an_absent_one() {
    let checks_early = || edited(|runbook| runbook.cutover.swap(2, 3));
    assert_explains(
        checks_early,
        "still open on the old database when `WaitForBacklog(0)` ended went on to commit 20 writes",
    );
    let reverses_early = round_trip(|| edited(|runbook| runbook.cutover.swap(3, 4))).verdict();
    assert!(
        reverses_early.assumes.contains("first stream keeps running"),
        "{reverses_early}"
    );
    let backwards = || edited(|runbook| runbook.prepare[0] = ReplicateFrom(Target));
    assert_explains(backwards, "replication ran from the new database to the old one");
    assert_eq!(round_trip(backwards).verdict().assumes, "");
}

#[test]
fn a_timeout_after_the_move_is_blamed_for_reopening_the_source() {
    let waits_late = || edited(|runbook| runbook.cutover[3..7].rotate_left(2));
    let verdict = operate::replication_stall()
        .run(waits_late)
        .no_missing_writes()
        .verdict();
    let cause = "`on_timeout` reopened the old database, so both databases took writes";
    assert!(
        verdict.instead.contains(cause) && verdict.assumes.is_empty(),
        "{verdict}"
    );
}

fn blocks_after_moving() -> Runbook {
    edited(|runbook| {
        runbook.prepare.push(DeployProxy);
        runbook.cutover[1..7].rotate_right(2);
    })
}

#[test]
fn a_forgotten_worker_is_not_blamed_for_the_servers_writes() {
    let reopens: fn() -> Runbook = || edited(|runbook| runbook.cutover[8] = Open(Source));
    for (answer, words) in [
        (reopens, "59 servers (plus a forgotten worker)"),
        (blocks_after_moving, "466 writes still in the backlog"),
    ] {
        let verdict = operate::forgotten_worker().run(answer).no_missing_writes().verdict();
        assert!(
            verdict.instead.contains(words) && verdict.assumes.is_empty(),
            "{verdict}"
        );
    }
}

#[test]
fn a_sound_rollback_is_not_blamed_for_the_cutovers_second_mistake() {
    assert_explains(
        blocks_after_moving,
        "didn't block the old database until 1\u{202f}s after",
    );
    assert_explains(
        blocks_after_moving,
        "rose to 2,250 writes in the rollback; reverse replication began too late, 2\u{202f}s after",
    );
}

#[test]
fn a_stream_that_begins_in_the_rollback_is_shown_and_only_retries_count_as_held_up() {
    let late = || {
        edited(|runbook| {
            runbook.cutover.retain(|step| *step != ReplicateFrom(Target));
            runbook.rollback.insert(3, ReplicateFrom(Source));
        })
    };
    assert_explains(late, "86,401,020 new writes, plus 11,000 writes that had been held up");
    assert!(time_of(late, "replication from the new database begins").is_some());
}

#[test]
fn a_pause_without_a_block_is_told_why_it_never_timed_out() {
    let unblocked: fn() -> Runbook = || {
        edited(|runbook| {
            runbook.cutover[1..].rotate_right(3);
            runbook.cutover.retain(|step| *step != Block(Source));
        })
    };
    let patient = || edited(|runbook| runbook.timeout = minutes(5));
    for (answer, is_told) in [(unblocked, true), (patient, false)] {
        let verdict = operate::replication_stall()
            .run(answer)
            .failed_writes(at_most(500))
            .verdict();
        assert!(verdict.instead.contains("during `WaitForBacklog(0)`"), "{verdict}");
        assert_eq!(
            verdict.instead.contains("`timeout` wasn't running"),
            is_told,
            "{verdict}"
        );
    }
}

#[test]
fn writes_left_on_the_target_are_not_called_commits_on_the_source() {
    let goes_back = || {
        edited(|runbook| {
            runbook.prepare.push(DeployProxy);
            runbook.cutover[2..7].rotate_right(2);
            runbook.on_timeout = vec![Block(Target), Open(Source), PointDns(Source)];
        })
    };
    for (scenario, words) in [
        // The 8 s until the timeout, and the transactions that were open then.
        (
            operate::replication_stall(),
            "without 8,020 writes committed on the new database",
        ),
        (operate::steady_state(), "later commits on the old database"),
    ] {
        let verdict = scenario.run(goes_back).no_missing_writes().verdict();
        assert!(verdict.instead.contains(words), "{verdict}");
    }
}

/// If this changes, put the design back into the seed sweeps: see `nightly.yml` and `UNSEEDED_LAB`.
#[test]
fn the_seed_has_no_effect() {
    let facts = |seed| {
        let mut run = DESIGN
            .lab
            .start(&designs::lab::read_knobs(DESIGN.lab, []).unwrap(), seed);
        while run.advance(1 << 22) {}
        run.picture(320.0).facts
    };
    assert_eq!(facts(1), facts(2));
    let trial = |seed| format!("{:?}", Measured::run(&system_with(""), &solution::answer, seed));
    assert_eq!(trial(1), trial(2));
}
