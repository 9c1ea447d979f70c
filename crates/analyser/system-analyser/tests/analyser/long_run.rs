//! Tests that verdicts describe the state that a system settles in, however slowly it gets there.

use super::advice::{assert_advises, edited, headline, precise_review, review, verdicts};
use super::verdicts::{assert_says, fixture, fixture_text};
use system_analyser::Outcome::{self, Inconclusive, Met, Missed};
use system_analyser::{Effort, Mark, Report, Verdict};

fn outcomes(verdicts: &[Verdict]) -> Vec<Outcome> {
    verdicts.iter().map(|verdict| verdict.outcome).collect()
}

#[test]
fn a_slight_overload_misses_the_slo_unless_a_full_queue_is_short_enough() {
    // 1,020 requests/s arrive and 1,000 are served, so the wait passes the SLO's 2 s after 100 s.
    for (shedding, outcome, on_time) in [
        ("queue_limit = 4096", Missed, 0.0),
        ("queue_timeout = '30 s'", Missed, 0.0),
        ("drop_expired = true", Missed, 0.0),
        ("queue_limit = 100", Met, 0.98),
    ] {
        let text = fixture_text("deep-queue-hides-overload").replace("queue_limit = 4096", shedding);
        let system = system_analyser::read(&text).unwrap();
        let verdict = Report::without_faults(&system, super::tiny_effort(&system))
            .verdicts()
            .remove(0);
        assert_eq!(verdict.outcome, outcome, "{shedding}");
        assert!((verdict.measured.unwrap() - on_time).abs() < 0.01, "{verdict:?}");
    }
}

#[test]
fn a_fault_that_starts_before_the_backlog_has_built_up_is_inconclusive() {
    // The overload is 0.1%, which looks like a level backlog for a long time.
    let components = "[component.api]\nreplicas = 1\nconcurrency = 1\nlatency = '100 ms'\nqueue_limit = 100000\n\
        [fault.blip]\ncomponent = 'api'\nkind = 'frozen'\nduration = '6 min'\nslo = '50% within 20 min'";
    let system = super::system("95% within 6 min", 10.01, components);
    let report = Report::of(&system, Effort::of(&system, 1).times(0.01));
    assert_eq!(
        Vec::from_iter(report.verdicts().iter().map(|one| one.outcome)),
        [Missed, Inconclusive]
    );
}

#[test]
fn a_backlog_that_outgrows_the_longest_run_is_inconclusive() {
    // Redeliveries make 101 deliveries/s for a capacity of 100, so the wait takes days to reach an hour.
    let components = "[component.jobs]\nkind = 'queue'\nconsumer = 'worker'\nslo = '99% within 1 h'\n\
        [component.worker]\nreplicas = 1\nconcurrency = 1\nlatency = '10 ms'\nerror_rate = '10%'";
    let system = super::system("99% within 1 s", 91.0, components);
    let report = Report::without_faults(&system, Effort::of(&system, 1).times(0.05));
    assert_eq!(
        Vec::from_iter(report.verdicts().iter().map(|one| one.outcome)),
        [Met, Inconclusive]
    );
    assert_says(&report.sections()[0], "The backlog at jobs had not settled");
}

#[test]
fn a_large_burst_does_not_hide_a_quota_that_retries_exceed() {
    // Of the 100 calls/s that the quota admits, 90 succeed.
    let review = precise_review(&fixture("burst-hides-exceeded-quota", ""));
    assert_eq!(outcomes(&review.verdicts), [Missed]);
    super::near(review.verdicts[0].measured.unwrap(), 90.0 / 95.0, 0.015);
    assert_says(&review.sections[0], "counting repeated calls, geo receives");
    assert_advises(&review, "misses an SLO", "Set `rate_limit");
}

#[test]
fn a_bucket_that_refills_at_peak_load_still_absorbs_a_spike() {
    let spike = "attempts = 3\n[fault.f]\nkind = 'spike'\nfactor = 3\nslo = true";
    let system = edited(
        "burst-hides-exceeded-quota",
        &[("95/s", "80/s"), ("attempts = 3", spike)],
    );
    assert_eq!(outcomes(&verdicts(&system)), [Met, Met]);
}

#[test]
#[ignore = "slow: simulates a growing backlog for each change"]
fn users_who_only_enqueue_are_not_blamed_for_the_backlog() {
    let review = precise_review(&fixture("queue-backlog-blamed-on-users", ""));
    assert_eq!(outcomes(&review.verdicts), [Met, Missed]);
    assert!(headline(&review, "Best change").starts_with("Set `rate_limit"));
}

#[test]
fn a_limit_in_front_of_a_queue_does_not_protect_its_consumer() {
    let edits = [
        ("10/s", "41/s"),
        ("replicas = 1", "replicas = 1\nqueue_limit = 100"),
        ("30 s", "30 min"),
    ];
    let system = edited("missed-queue-slo-is-not-the-risk", &edits);
    assert_eq!(outcomes(&verdicts(&system)), [Met, Missed, Met, Missed]);
}

#[test]
fn a_short_queue_passes_its_overload_on_to_its_users() {
    // The workers handle 40 of 50 items/s, and clear a full queue in 2.5 s.
    let edits = [
        ("10/s", "50/s"),
        ("consumer =", "queue_limit = 100\nconsumer ="),
        ("slo = true", ""),
    ];
    let system = edited("missed-queue-slo-is-not-the-risk", &edits);
    let report = Report::without_faults(&system, super::small_effort(&system));
    assert_eq!(outcomes(&report.verdicts()), [Missed, Met]);
}

#[test]
fn a_saturated_rate_limit_recovers_within_seconds() {
    let system = fixture("rate-limit-never-recovers", "");
    for seed in 1..=3 {
        let report = Report::of(&system, Effort::of(&system, seed).times(0.1));
        assert_eq!(report.verdicts()[0].outcome, Met);
        let [.., faults, _] = report.sections();
        assert!(
            faults
                .findings
                .iter()
                .all(|one| one.mark == Some(Mark::Good("RECOVERS"))),
            "{faults:?}"
        );
    }
    let frozen = fixture(
        "rate-limit-never-recovers",
        "[fault.f]\ncomponent = 'api'\nkind = 'frozen'",
    );
    assert!((1..=10).all(|seed| {
        super::verdicts::inject(&frozen, seed)
            .recovery
            .time()
            .is_some_and(|time| time < 10.0)
    }));
}

#[test]
fn a_deadlock_names_its_cycle_and_is_not_answered_with_capacity() {
    // It starts by chance, at once, and only after a fault.
    let reviews = ["concurrency = 8", "concurrency = 2", "concurrency = 16"].map(|workers| {
        review(&edited(
            "deadlock-reported-as-capacity",
            &[("concurrency = 8", workers)],
        ))
    });
    for review in &reviews {
        assert_advises(review, "app → app", "Set `async = true` on call.app.app");
        assert!(headline(review, "Worst risk").contains("deadlock"));
    }
    assert!(
        headline(&reviews[0], "Headroom").contains("13% utilisation"),
        "{:?}",
        reviews[0].summary
    );
}
