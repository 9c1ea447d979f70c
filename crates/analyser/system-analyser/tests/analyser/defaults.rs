//! Tests that the summary names the defaults that it depends on, and states the headroom accurately.

use super::advice::{edited, headline, review, without_advice};
use super::system;
use super::verdicts::{assert_says, fixture};

#[test]
fn a_miss_that_rests_on_a_default_says_so() {
    const NAME: &str = "default-workers-on-a-load-balancer";
    let by_default = without_advice(&fixture(NAME, ""));
    let said = headline(&by_default, "Latency");
    assert!(
        said.ends_with("assumes the default for component.lb.concurrency (32)."),
        "{said}"
    );
    assert!(headline(&by_default, "Headroom").contains("lb is saturated"));
    let given = review(&edited(NAME, &[("replicas = 2", "replicas = 2\nconcurrency = 32")]));
    assert!(given.summary.iter().all(|line| !line.finding.text.contains("default")));
}

#[test]
fn a_price_that_default_replicas_multiply_says_so_and_a_busy_worker_is_not_saturated() {
    let components = "[component.jobs]\nkind = 'queue'\nconsumer = 'worker'\nprice = '$30 a month'\n\
        [component.worker]\nreplicas = 2\nconcurrency = 4\nlatency = { p50 = '100 ms', p99 = '101 ms' }";
    let review = without_advice(&system("99% within 1 s", 79.0, components));
    let why = "That assumes the default for component.jobs.replicas (3). A `price` is per replica.";
    assert_eq!(headline(&review, "Cost"), format!("$90 a month. {why}"));
    assert_says(&review.sections[2], why);
    let headroom = headline(&review, "Headroom");
    assert!(headroom.starts_with("Almost none: worker is at 9"), "{headroom}");
    assert_says(&review.sections[2], "almost no headroom");
}

#[test]
fn a_recovery_that_rests_on_the_default_working_set_says_so() {
    let cached = |working_set: &str| {
        let components = format!(
            "[component]\napi = {{ replicas = 2, latency = '5 ms', calls = 'redis' }}\n\
             redis = {{ kind = 'cache', hit_rate = '95%', backend = 'db' {working_set} }}\n\
             db = {{ kind = 'store', replicas = 1, concurrency = 4, latency = {{ p50 = '30 ms', p99 = '150 ms' }} }}"
        );
        system("99% within 500 ms", 200.0, &components)
    };
    let (by_default, named) = (
        without_advice(&cached("")),
        "the default for component.redis.working_set (2000).",
    );
    let mut faults = by_default.sections[4].findings.iter();
    let recovery = faults.find(|one| one.text.starts_with("Recovery:")).unwrap();
    assert_eq!(recovery.mark.unwrap().label(), "RECOVERS");
    for said in [&recovery.text, &headline(&by_default, "Worst risk")] {
        assert_eq!(said.matches(named).count(), 1, "{said}");
    }
    let given = review(&cached(", working_set = 2000"));
    assert!(!format!("{:?}", (given.summary, given.sections)).contains("working_set"));
}
