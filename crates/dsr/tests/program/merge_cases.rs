//! The cases that the page's import also passes, in `tests/browser/specs/merging.spec.mjs`.

use crate::fixture::{Fixture, LEARNER_DIR, run};
use serde_json::Value;

/// Whether `found` has every field of `expected`. A flag that is false may be left out.
fn includes(found: &Value, expected: &Value) -> bool {
    match expected {
        Value::Object(fields) => fields.iter().all(|(key, value)| includes(&found[key], value)),
        Value::Bool(flag) => found.as_bool().unwrap_or(false) == *flag,
        _ => found == expected,
    }
}

#[test]
fn imports_merge_as_they_do_in_the_page() {
    let cases: Vec<Value> = serde_json::from_str(include_str!("../merge-cases.json")).unwrap();
    for case in cases {
        let fixture = Fixture::new();
        fixture.succeeds(&["new", LEARNER_DIR, "--from", "3.zip"]);
        for exercise in ["01-photo-store", "04-retry-storm"] {
            fixture.write(&format!("exercises/{exercise}/Cargo.toml"), "");
        }
        let import = |side: &str| {
            fixture.zip("work.zip", &serde_json::from_value(case[side].clone()).unwrap());
            let run = run(fixture
                .command(&["import", "../work.zip"])
                .current_dir(fixture.learner_path("")));
            assert_eq!(run.code, 0, "{}", run.output);
            run.output.contains("--prefer")
        };
        import("local");
        // Repeating an import changes nothing.
        for _ in 0..2 {
            assert_eq!(import("imported"), case["asks"], "{}", case["name"]);
            for (name, expected) in case["expected"].as_object().unwrap() {
                let text = &fixture.files()[name];
                let found = if expected.is_string() {
                    text.as_str().into()
                } else {
                    toml::from_str(text).unwrap()
                };
                assert!(includes(&found, expected), "{}: {text}", case["name"]);
            }
        }
    }
}
