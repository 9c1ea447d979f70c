//! Simulating a fault's responses, and reporting on them.

use super::verdicts::fault_review;
use super::{near, small_effort, tiny_effort};
use serde_json::Value;
use system_analyser::{Depth, EXAMPLES, Effort, FaultReview, Review, System, read};

pub(super) fn example() -> &'static str {
    EXAMPLES.iter().find(|(name, _)| *name == "rollback").unwrap().1
}

/// The example without its responses.
pub(super) fn storm() -> &'static str {
    example().split_once("[[").unwrap().0
}

fn review(text: &str, effort: fn(&System) -> Effort) -> FaultReview {
    let system = read(text).unwrap();
    fault_review(&system, effort(&system))
}

/// The results, starting with doing nothing, and the text of all findings.
pub(super) fn results(text: &str) -> (Vec<Value>, String) {
    results_with(text, tiny_effort)
}

fn results_with(text: &str, effort: fn(&System) -> Effort) -> (Vec<Value>, String) {
    let json: Value = serde_json::from_str(&review(text, effort).json()).unwrap();
    let results = json["faults"][0]["responses"]["results"].as_array().cloned();
    (
        results.unwrap_or_default(),
        json["findings"].to_string().replace('\u{202f}', " "),
    )
}

fn outcomes(results: &[Value]) -> Vec<&str> {
    results.iter().map(|one| one["outcome"].as_str().unwrap()).collect()
}

pub(super) fn mean(result: &Value, key: &str) -> f64 {
    result[key]["mean"].as_f64().unwrap()
}

/// 100 requests/s, which all fail during the fault.
fn errors(duration: &str, more: &str) -> String {
    format!(
        "slo = '99% within 1 s'\nload.rate = '100/s'\n[component]\n\
         web = {{ replicas = 2, latency = '1 ms', calls = ['ads'] }}\nads = {{ replicas = 1, latency = '1 ms' }}\n\
         [fault.f]\ncomponent = 'ads'\nkind = 'failing'\nduration = '{duration}'\n{more}"
    )
}

#[test]
fn in_the_example_a_rollback_fails_and_a_throttle_works_unless_it_is_lifted_early() {
    let early = "[[fault.bad-release.response.early]]\nat = '60 s'\nend_fault = true\n\
        [[fault.bad-release.response.early]]\nname = 'limit'\nat = '60 s'\ncomponent.db.rate_limit = '100/s'\n\
        [[fault.bad-release.response.early]]\nat = '90 s'\nundo = 'limit'";
    let (all, _) = results(&format!("{}{early}", example()));
    assert_eq!(
        outcomes(&all),
        ["does_not_recover", "does_not_recover", "recovers", "does_not_recover"]
    );
    near(mean(&all[2], "recovery_time"), 180.0, 0.05);
    assert_eq!(all[2]["still_changed"], serde_json::json!([]));
}

#[test]
fn failures_and_recovery_times_count_from_the_start_of_the_fault() {
    let (all, text) = results(&errors(
        "50 s",
        "response.fix = { at = '10 s', end_fault = true }\n\
         response.relapse = [{ name = 'a', at = '10 s', end_fault = true }, { at = '30 s', undo = 'a' }]\n\
         response.off = { at = '20 s', call.web.ads.share = '0%' }",
    ));
    assert_eq!(outcomes(&all), ["recovers", "recovers", "recovers", "degraded"]);
    for (result, (time, down)) in all.iter().zip([(50.0, 50.0), (10.0, 10.0), (50.0, 30.0), (20.0, 20.0)]) {
        near(mean(result, "recovery_time"), time, 0.01);
        near(mean(result, "failed"), 100.0 * down, 0.06);
        assert_eq!(result["requests"], all[0]["requests"]);
    }
    assert!(text.contains("At the end, call.web.ads is still off."), "{text}");
}

#[test]
fn a_fault_that_outlasts_the_run_is_not_called_a_failure_to_recover() {
    let (all, text) = results(&errors(
        "1 h",
        "response.restart = { at = '10 s', restart = 'ads' }\n\
         response.relapse = [{ name = 'a', at = '10 s', end_fault = true }, { at = '30 s', undo = 'a' }]",
    ));
    assert_eq!(outcomes(&all), ["fault_continues"; 3]);
    assert_eq!(
        text.matches("It was healthy until the last action").count(),
        1,
        "{text}"
    );
}

#[test]
fn a_throttle_that_stays_on_is_not_a_recovery() {
    let limit = |name: &str, rate: &str| {
        format!("response.{name} = {{ at = '10 s', end_fault = true, component.db.rate_limit = '{rate}' }}\n")
    };
    let (all, text) = results(&format!(
        "{}{}{}",
        storm(),
        limit("tight", "100/s"),
        limit("loose", "500/s")
    ));
    assert_eq!(outcomes(&all)[1..], ["throttled", "does_not_recover"]);
    assert!(text.contains("db is still rejecting requests"), "{text}");
}

#[test]
fn a_throttle_is_not_blamed_for_what_the_fault_or_another_setting_breaks() {
    let (all, text) = results(&errors(
        "1 h",
        "response.limit = { at = '5 s', component.web.rate_limit = '30/s' }\n\
         response.bypass = { at = '5 s', component.web.rate_limit = '30/s', call.web.ads.share = '0%' }\n\
         response.hasty = { at = '5 s', end_fault = true, call.web.ads.timeout = '1 ms' }",
    ));
    assert_eq!(outcomes(&all)[1..], ["fault_continues", "throttled", "misconfigured"]);
    assert!(
        text.contains("Still changed at the end: call.web.ads.timeout."),
        "{text}"
    );
}

#[test]
fn replicas_that_crash_again_while_starting_need_the_whole_startup_time() {
    let twice = "response.twice = [{ name = 'a', at = '5 s', end_fault = true }, { at = '8 s', undo = 'a' }, \
        { at = '15 s', end_fault = true }]";
    let text = errors("20 s", twice).replace("'failing'", "'down'");
    let (all, _) = results(&text.replace("replicas = 1,", "replicas = 1, startup_time = '20 s',"));
    near(mean(&all[1], "recovery_time"), 15.0 + 20.0, 0.05);
}

#[test]
fn raising_an_autoscalers_minimum_does_not_break_the_replicas_that_it_added() {
    let text = errors("1 h", "response.more = { at = '5 s', component.ads.replicas = 4 }");
    let (all, _) = results(&text.replace(
        "replicas = 1,",
        "replicas = 1, autoscale = { max = 8, target = '60%' },",
    ));
    let share = mean(&all[1], "failed") / mean(&all[1], "requests");
    assert!(share < 0.4, "only one of the four replicas fails: {share}");
}

#[test]
fn restarting_a_queue_reports_its_lost_items() {
    let (all, _) = results(
        "slo = '99% within 1 s'\nload.rate = '50/s'\n[component]\n\
         jobs = { kind = 'queue', consumer = 'worker', slo = '99% within 5 s' }\nworker = { replicas = 1, latency = '5 ms' }\n\
         [fault.f]\ncomponent = 'worker'\nkind = 'frozen'\nduration = '30 s'\n\
         response.purge = { at = '20 s', restart = 'jobs' }",
    );
    assert_eq!(mean(&all[0], "lost_items"), 0.0);
    near(mean(&all[1], "lost_items"), 20.0 * 50.0, 0.06);
}

#[test]
fn a_storm_that_stops_the_run_before_the_action_gives_no_verdict() {
    let retries = "[call.users.web]\nattempts = 20\nbackoff = '0 s'\n[call.web.ads]\nattempts = 20\nbackoff = '0 s'";
    let (all, text) = results(&errors(
        "2 min",
        &format!("response.fix = {{ at = '60 s', end_fault = true }}\n{retries}"),
    ));
    assert_eq!(outcomes(&all), ["stopped"; 2]);
    assert!(
        text.contains("before the action at 60 s, so the counts are too low"),
        "{text}"
    );
}

#[test]
fn a_response_says_where_it_differs_from_a_real_one() {
    let restarts = ["'ads'"; 50].join(",");
    let action =
        format!("response.'doing nothing' = {{ at = '1 s', restart = [{restarts}], component.ads.replicas = 2 }}");
    let review = review(
        &errors("5 s", &action).replace("ads = { ", "ads = { kind = 'store', "),
        small_effort,
    );
    let text = review.markdown();
    assert!(
        text.contains("Restarting ads doesn't end the fault") && text.contains("have all its data"),
        "{text}"
    );
    assert_eq!(text.matches("restart ads").count(), 1);
    assert!(text.contains("response “doing nothing”"), "{text}");
    let json: Value = serde_json::from_str(&review.json()).unwrap();
    near(json["faults"][0]["failed_requests"].as_f64().unwrap(), 500.0, 0.1);
}

#[test]
fn an_unhealthy_system_says_that_its_responses_were_not_run() {
    let (all, text) = results(&example().replace("200 per second", "900 per second"));
    assert!(all.is_empty() && text.contains("were not compared"), "{text}");
}

#[test]
fn responses_change_no_other_result_and_follow_their_own_fault() {
    let run = |responses: &str| {
        let other = "[fault.g]\ncomponent = 'web'\nkind = 'failing'";
        let system = read(&errors("5 s", &format!("slo = true\n{responses}\n{other}"))).unwrap();
        Review::of(&system, small_effort(&system).times(0.1), Depth::Quick, |_| {}, |_| {})
    };
    let reviews = [
        run(""),
        run("response.'<b>*' = { at = '1 s', component.ads.replicas = 3 }"),
    ];
    let [mut without, mut with] = reviews
        .each_ref()
        .map(|one| serde_json::from_str::<Value>(&one.json()).unwrap());
    for json in [&mut without, &mut with] {
        json["findings"].as_array_mut().unwrap().retain(|one| {
            let text = one["text"].as_str().unwrap();
            !text.starts_with("Response") && !text.starts_with("Doing nothing")
        });
        for fault in json["faults"].as_array_mut().unwrap() {
            fault["responses"].take();
        }
    }
    assert_eq!(with, without);
    let (section, order) = reviews[1].custom_faults().unwrap();
    let starts = Vec::from_iter(
        order
            .iter()
            .map(|i| section.findings[*i].text.split(' ').next().unwrap()),
    );
    assert_eq!(starts, ["Your", "Target", "Responses", "Doing", "Response", "Your"]);
    assert_eq!(reviews[1].sparklines(section, order[2]).unwrap().0[1].label, "<b>*");
    let markdown = reviews[1].markdown();
    assert!(markdown.contains(r"doing nothing (blue) and \<b\>\* (orange)") && !markdown.contains("<b>"));
}

#[test]
fn a_failed_response_says_where_the_backlog_is_and_whether_the_fault_came_back() {
    let system = format!(
        "{}response.relapse = [{{ name = 'a', at = '10 s', end_fault = true }}, {{ at = '20 s', undo = 'a' }}]",
        storm().replace("5 min", "30 s")
    );
    let (_, text) = results_with(&system, small_effort);
    let (_, relapse) = text.split_once("Response “relapse”").unwrap();
    for expected in [
        "The fault comes back, and the system does not recover",
        "db has a backlog of about",
        "that is still growing, and traffic to db is 3× its normal level.",
    ] {
        assert!(relapse.contains(expected), "{relapse}");
    }
}

#[test]
fn a_storm_with_a_bounded_backlog_has_the_same_verdict_as_in_the_faults_own_report() {
    let (all, text) = results_with(
        "slo = '99% within 1 s'\nload.rate = '20/s'\n\
         call.users.web = { timeout = '30 s', attempts = 3, backoff = '0 s' }\n\
         call.web.db = { timeout = '1 s', attempts = 20, backoff = '0 s' }\n[component]\n\
         web = { replicas = 1, concurrency = 5000, latency = '1 ms', calls = ['db'] }\n\
         db = { replicas = 1, concurrency = 4, queue_limit = 200, latency = { mean = '50 ms' } }\n\
         [fault.f]\ncomponent = 'db'\nkind = 'slow'\nfactor = 10\nduration = '5 min'\n\
         response.fix = { at = '30 s', end_fault = true }",
        small_effort,
    );
    assert_eq!(outcomes(&all), ["retry_storm"; 2], "{text}");
    assert_eq!(text.matches("etries keep the system overloaded").count(), 3, "{text}");
    assert!(
        text.contains("about 200 requests that is not clearly growing or draining"),
        "{text}"
    );
    assert!(!text.contains("pile up"), "{text}");
}

#[test]
fn a_range_of_failures_does_not_exceed_the_total() {
    let (all, text) = results_with(
        &errors("1 h", "response.restart = { at = '10 s', restart = 'ads' }"),
        small_effort,
    );
    let (counts, _) = text.split_once(". Of ").unwrap().1.split_once(" fail").unwrap();
    let counts = counts.replace(',', "");
    let numbers = Vec::from_iter(
        counts
            .split([' ', '(', ')'])
            .filter_map(|word| word.parse::<f64>().ok()),
    );
    let most = system_analyser::format::rounded(all[0]["failed"]["max"].as_f64().unwrap(), 2);
    assert!(
        most > numbers[0],
        "one run must fail more requests than the mean total: {most}, {counts}"
    );
    assert!(numbers.iter().all(|count| *count <= numbers[0]), "{counts}");
}
