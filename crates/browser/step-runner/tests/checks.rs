//! Tests the default build, whose answers are the reference solutions.

use design_schema::manifest::StepKind;
use judge::test_file;
use serde_json::json;
use std::fs;
use std::path::Path;
use workbook::steps::Catalogue;

/// The expected list comes from the manifests and from `cargo learn`'s own reading of the test files.
#[test]
fn the_checks_are_exactly_the_tests_of_every_step_except_the_worksheet() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let mut designs = Catalogue::all_in(&root).unwrap().entries;
    // A course copy has no solutions.
    designs.retain(|design| root.join("solutions").join(&design.folder).exists());
    let mut expected = Vec::new();
    for design in designs {
        let exercise = root.join("exercises").join(&design.folder);
        let steps = design.manifest.steps.iter().enumerate();
        for (index, _) in steps.filter(|(_, step)| step.kind != StepKind::Predict) {
            let source = fs::read_to_string(exercise.join(design.tests(index))).unwrap();
            expected.extend(test_file::tests(&source).into_iter().map(
                |test| json!({ "design": design.folder, "step": design.test(index), "answer": "solution", "test": test.name }),
            ));
        }
    }
    assert_eq!(json!(step_runner::checks().collect::<Vec<_>>()), json!(expected));
}
