//! A verdict names the chosen mechanisms that never acted, and no others.

use crate::{answer, drill, scaled_down};
use drills::Drill;

/// Asserts that a repair doesn't pass, and that its paragraphs about idle mechanisms contain these words, one each.
#[track_caller]
fn assert_idle(drill: &Drill, changes: &[&str], expected: &[&str]) {
    let verdict = drills::judge(drill, &answer(drill, changes)).unwrap();
    let idle = Vec::from_iter(verdict.paragraphs.iter().filter(|text| text.contains(": your ")));
    assert!(
        !verdict.passed() && idle.len() == expected.len(),
        "{:#?}",
        verdict.paragraphs
    );
    for (text, words) in idle.iter().zip(expected) {
        assert!(text.replace(char::is_whitespace, " ").contains(words), "{text}");
    }
}

#[test]
fn a_breaker_that_never_opened_is_compared_with_its_threshold() {
    let words = "your circuit breaker on calls from `app` to `events` never opened. It opens when 50% of a replica's \
        calls fail within 10 s (out of at least 20), and the most that it saw was 43%";
    assert_idle(&drill("01"), &["breaker"], &[words]);
}

#[test]
fn each_mechanism_in_a_combination_is_judged_separately() {
    assert_idle(
        &drill("01"),
        &["breaker", "pool = 24", "shed = 3000"],
        &["never opened", "your pool"],
    );
    assert_idle(
        &drill("03"),
        &["miss-limit = 200", "rate-limit = 200", "retry"],
        &["never retried", "concurrent misses", "your rate limit"],
    );
    assert_idle(
        &drill("09"),
        &["shed = 100", "queue = 10", "retry"],
        &["your queue limit", "your queue timeout"],
    );
}

#[test]
fn a_mechanism_that_acted_or_was_removed_is_not_reported() {
    // A breaker needs a minimum number of calls, which doesn't scale.
    assert_idle(&drill("01"), &["breaker", "timeout = 2000"], &[]);
    assert_idle(&scaled_down("01"), &["hedge", "bulkhead = 1"], &[]);
    assert_idle(&scaled_down("03"), &["miss-limit = 1", "rate-limit = 1"], &[]);
    assert_idle(&scaled_down("05"), &["retry-budget = 100"], &[]);
    assert_idle(&scaled_down("05"), &["queue = 4096"], &[]);
    assert_idle(&scaled_down("09"), &["no-limit"], &[]);
}

#[test]
fn only_the_scenarios_that_failed_count() {
    assert_idle(
        &scaled_down("09"),
        &["rate-limit = 2000"],
        &["A surge to 900 requests/s: your rate limit"],
    );
}

#[test]
fn a_routes_own_setting_is_followed_through_a_deployment() {
    assert_idle(
        &scaled_down("07"),
        &["timeout = 10000"],
        &["your timeout on `news` calls"],
    );
    assert_idle(&scaled_down("07"), &["timeout = 500"], &[]);
}
