//! Checks that a recording shows the same run as the lab measures.

use crate::grids::recording;
use design_kit::lab::SEED;
use design_kit::recording::{Attempt, Queue, Recording};
use designs::retry_storm::internal::{lab_system, record};
use designs::retry_storm::lab::LAB;
use designs::retry_storm::rules::RetryUpTo;
use designs::retry_storm::system::SystemRun;
use sim::{Time, secs};

const SMALL: &str = "workers=1 requests_per_second=6 time_out=2000 processes=1 stall_lasts=8";

fn recorded(settings: &str, until: f64) -> Result<Queue, String> {
    match recording(&LAB, record, settings, until)? {
        Recording::Queue(queue) => Ok(queue),
        other => panic!("expected a queue, not {other:?}"),
    }
}

#[test]
fn a_recording_has_the_attempts_that_an_unrecorded_run_counts() {
    for limit in [15, 60] {
        let settings = format!("{SMALL} queue={limit}");
        let attempts = recorded(&settings, 40.0).unwrap().attempts;
        let run = SystemRun::new(
            &lab_system(&settings),
            &mut || Box::new(RetryUpTo::without_backoff(4)),
            SEED,
        );
        let measured = run.finish().totals().span(Time::ZERO, secs(40));
        let count = |test: fn(&Attempt) -> bool| attempts.iter().filter(|attempt| test(attempt)).count() as u64;
        assert_eq!(count(|a| a.backoff.is_none()), measured.first_attempts);
        assert_eq!(count(|a| a.backoff.is_some()), measured.retries);
        assert_eq!(count(|a| a.is_rejected), measured.queue_full);
        assert_eq!(count(|a| a.finished.is_some()), measured.completed);
        assert_eq!(
            count(|a| a.finished.is_some() && a.timed_out.is_none()),
            measured.goodput
        );
    }
}

#[test]
fn a_recording_keeps_the_retries_that_are_still_backing_off() {
    let queue = recorded(&format!("{SMALL} policy=pauses pause=10000"), 30.0).unwrap();
    assert_eq!((queue.capacity, queue.timeout, queue.limit), (10.0, 2.0, None));
    assert_eq!(queue.stall, Some((10.0, 18.0)));
    let pending: Vec<_> = queue.attempts.iter().filter(|attempt| attempt.sent > 3_000).collect();
    assert!(pending.len() > 20, "{}", pending.len());
    for attempt in pending {
        assert!(attempt.sent - attempt.backoff.unwrap() <= 3_000);
        assert_eq!((attempt.started, attempt.timed_out), (None, None));
    }
}

#[test]
fn a_run_that_the_drawing_would_misrepresent_is_refused() {
    for (settings, until, reason) in [
        ("workers=2", 30.0, "more than one worker"),
        ("workers=1 requests_per_second=6 newest_first=yes", 30.0, "a LIFO queue"),
        (
            "workers=1 requests_per_second=6 withdraw=yes",
            30.0,
            "cancelled attempts",
        ),
        ("workers=1 requests_per_second=6", 200.0, "raise run_lasts"),
        ("workers=1 run_lasts=30", 30.0, "lower requests_per_second"),
    ] {
        let error = recorded(settings, until).unwrap_err();
        assert!(error.contains(reason), "{settings}: {error}");
    }
}

#[test]
fn each_shard_with_its_own_queue_gets_whole_workers() {
    assert_eq!(lab_system("workers=25").capacity(), 250.0);
    assert_eq!(lab_system("workers=25 own_queues=yes").capacity(), 300.0);
    assert_eq!(lab_system("own_queues=yes").capacity(), 500.0);
}
