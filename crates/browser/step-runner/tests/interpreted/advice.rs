//! What a beginner is told about the designs' own types and formulas.

use crate::{step, stored};
use serde_json::{Value, json};

/// Design 09's formulas, with this body on line 3.
fn formulas(may_fail: &str) -> String {
    format!(
        "use designs::lease_service::{{Percent, exactly_down, ms, percent, secs}};
        pub fn may_fail(members: u32) -> u32 {{
            {may_fail}
        }}
        pub fn without_majority(members: u32, down: Percent) -> Percent {{
            let mut total = percent(0);
            total += (may_fail(members)..=members).map(|k| exactly_down(k, members, down)).sum::<Percent>();
            total -= exactly_down(may_fail(members), members, down);
            total
        }}
        pub fn shortest_term(deadline: f64, drift: Percent, max_delay: f64) -> f64 {{
            deadline * (1.0 + drift.fraction()) + max_delay
        }}"
    )
}

fn judge(name: &str, test: usize, source: &str) -> Value {
    let step = step(name);
    let test = step.tests[test].name;
    let request = json!({ "op": "judge", "design": step.design, "step": step.step, "source": source, "test": test });
    serde_json::from_str(&step_runner::handle(&request.to_string())).unwrap()
}

#[test]
fn percentages_accumulate_and_adding_the_drift_is_recognised() {
    let verdict = |test| judge("09/calculate", test, &formulas("(members - 1) / 2"))["verdict"].take();
    assert_eq!(verdict(1)["passed"], true);
    assert_eq!(verdict(2)["belief"], "drift_is_added");
}

#[test]
fn advice_on_a_fractional_duration_keeps_its_value() {
    for (written, advised) in [
        ("secs(3.5)", "ms(3500)"),
        ("secs(1.001)", "ms(1001)"),
        ("secs(3.0)", "secs(3)"),
        ("ms(0.0000005)", "ms(1).scale(5e-7)"),
        ("secs(members as f64)", "secs(1).scale(…)"),
    ] {
        let error = step("09/calculate").check(&formulas(written)).err().unwrap();
        assert!(error.message.ends_with(&format!("write `{advised}`")), "{error}");
    }
}

#[test]
fn a_time_has_the_common_methods_of_a_duration() {
    let body = "let wait = secs(2).mul_f64(1.5).saturating_sub(secs(1)).saturating_mul(members - 1);
        (wait.as_secs_f64() * 1000.0 / secs(4).as_millis() as f64) as _";
    assert_eq!(judge("09/calculate", 0, &formulas(body))["verdict"]["passed"], true);
}

#[test]
fn advice_on_a_duration_lists_each_conversion_once() {
    let error = step("09/calculate").check(&formulas("ms(1) as u32")).err().unwrap();
    assert!(error.message.contains("`.as_secs()` gives 0.001"), "{error}");
    assert!(
        !error.message.contains("as_secs_f64") && !error.message.contains("as_nanos"),
        "{error}"
    );
}

#[test]
fn advice_on_scaling_a_duration_names_both_kinds_of_factor() {
    let error = step("09/calculate")
        .check(&formulas("ms(100) * members"))
        .err()
        .unwrap();
    assert!(error.message.contains("must be `u64` or `f64`"), "{error}");
}

#[test]
fn a_failure_points_out_a_lost_division_or_fraction() {
    let commented = judge("09/calculate", 0, &formulas("return (members - 1) // 2"));
    assert!(
        commented["lines"][1]
            .to_string()
            .contains("line 3, `//` starts a comment"),
        "{commented}"
    );
    let starter = include_str!("../../../../../exercises/11-sharded-check-ins/.starter/src/step2_calculate.rs");
    let source = starter.replace(
        r#"todo!("step 2: the share of keys that move")"#,
        "Percent::of((shards / (shards + 1)) as f64)",
    );
    let rounded = judge("11/calculate", 1, &source);
    assert!(
        rounded["lines"][1].to_string().contains("convert before you divide"),
        "{rounded}"
    );
    // A terminal shows only the verdict.
    assert!(
        rounded["verdict"]["instead"].to_string().contains("`3 / 4` is 0"),
        "{rounded}"
    );
}

#[test]
fn starters_and_solutions_have_no_warnings() {
    for answer in stored::all() {
        if matches!(answer.role, stored::Role::Starter | stored::Role::Solution) {
            assert_eq!(
                answer.step.check(&answer.source).unwrap().warnings(),
                [""; 0],
                "{}",
                answer.path
            );
        }
    }
}
