//! The requests that a page sends.

use serde_json::{Value, json};

fn response(request: &Value) -> Value {
    serde_json::from_str(&step_runner::handle(&request.to_string())).unwrap()
}

/// A request about design 11's formulas, of which the first has this body on line 3.
fn request(op: &str, body: &str) -> Value {
    let source = format!(
        "use designs::sharded_check_ins::Percent;
pub fn days_left(used: f64, growth: f64, memory: f64, move_days: f64) -> f64 {{
    {body}
}}
pub fn moved_by_modulo(shards: u32) -> Percent {{ todo!() }}
pub fn pages_freed(moved: Percent, records_on_a_page: u32) -> Percent {{ todo!() }}"
    );
    let step = crate::step("11/calculate");
    json!({ "op": op, "design": step.design, "step": step.step, "source": source, "test": step.tests[0].name })
}

#[test]
fn steps_lists_the_tests_that_compile_returns() {
    let tests = &response(&request("compile", "0.0"))["tests"];
    let listed = json!({ "design": "11-sharded-check-ins", "step": "step2_calculate", "tests": tests });
    assert_eq!(tests[0]["ignored"], false);
    assert!(
        response(&json!({ "op": "steps" }))["steps"]
            .as_array()
            .unwrap()
            .contains(&listed)
    );
}

#[test]
fn only_claims_and_customers_are_ignored() {
    let tests = step_runner::steps().flat_map(|step| step.tests);
    for test in tests {
        let is_customer = test.name.starts_with(judge::customers::PREFIX);
        assert_eq!(
            test.ignored,
            is_customer || test.name == design_schema::scorecard::CLAIM_TEST
        );
    }
}

#[test]
fn judge_returns_the_verdict_and_the_output() {
    let request = request("judge", r#"println!("called"); -1.0"#);
    let response = response(&request);
    assert_eq!(response["verdict"]["test"], request["test"]);
    assert_eq!(response["verdict"]["passed"], false);
    assert!(response["output"].as_str().unwrap().starts_with("called\n"));
    assert_eq!(response["fault"], Value::Null);
}

#[test]
fn a_starters_failure_does_not_blame_the_learner() {
    let [own, starter] = [false, true].map(|is_starter| {
        let request = json!({
            "op": "judge",
            "design": "15-data-rollout",
            "step": "step3_operate",
            "test": "contains_a_slow_leak",
            "source": include_str!("../../../../../exercises/15-data-rollout/.starter/src/step3_operate.rs"),
            "isStarter": is_starter,
        });
        response(&request)["lines"].to_string()
    });
    for blame in ["your policy acts as if", "your policy"] {
        assert!(own.contains(blame) && !starter.contains(blame), "{own}\n{starter}");
    }
    assert!(starter.contains("this policy acts as if"), "{starter}");
}

#[test]
fn a_fault_has_a_position() {
    let response = response(&request("judge", r#"panic!("no")"#));
    assert_eq!(response["verdict"]["kind"], "crash");
    assert_eq!(
        response["fault"],
        json!({ "kind": "panic", "line": 3, "column": 5, "message": "no" })
    );
}

#[test]
fn rejected_source_has_a_kind_and_a_position() {
    for op in ["compile", "judge"] {
        for (body, kind) in [("true", "invalid"), ("async { used }", "unsupported")] {
            let rejected = &response(&request(op, body))["rejected"];
            assert_eq!(
                [&rejected["kind"], &rejected["line"], &rejected["column"]],
                [&json!(kind), &json!(3), &json!(5)]
            );
        }
    }
}

#[test]
fn invalid_requests_return_errors() {
    for (field, value, message) in [
        (
            "step",
            "step1_predict",
            "cannot interpret 11-sharded-check-ins/step1_predict",
        ),
        ("test", "absent", "has no test absent"),
        ("op", "recover", "no request has trapped"),
    ] {
        let mut request = request("judge", "0.0");
        request[field] = value.into();
        let response = response(&request);
        assert!(response["error"].as_str().unwrap().contains(message), "{response}");
    }
}

/// "none" beside a number of failed writes would read as a limit of zero.
#[test]
fn a_cost_on_a_scorecard_says_that_it_has_no_limit() {
    let request = json!({
        "op": "judge",
        "design": "19-live-migration",
        "step": "step3_operate",
        "test": "migrates_in_steady_state",
        "source": include_str!("../../../../../exercises/19-live-migration/.starter/src/step3_operate.rs"),
    });
    let reports = [serde_json::from_value(response(&request)["verdict"].take()).unwrap()];
    let rows = feedback::scorecard::rows(&reports);
    let cost = rows.iter().find(|row| row.result.key == "slow_dns_failures").unwrap();
    assert_eq!(cost.limit(), "no limit");
}
