//! Embeds the design template with `include_str!`.
//!
//! The files in `template/` end in `.in`, so that cargo and rustfmt ignore them.

macro_rules! files {
    ($($path:literal)*) => {
        &[$(($path, include_str!(concat!("../../template/", $path, ".in")))),*]
    };
}

/// Each file's path within `template/`, and its text with placeholders.
pub(super) const FILES: &[(&str, &str)] = files! {
    "chapter/README.md"
    "chapter/debrief.md"
    "chapter/discuss.md"
    "chapter/evaluate.md"
    "chapter/exercise.md"
    "chapter/facilitate.md"
    "design/Cargo.toml"
    "design/deck.toml"
    "design/design.toml"
    "design/pictures.toml"
    "design/predictions.toml"
    "design/reached.toml"
    "design/src/internal.rs"
    "design/src/lab/comparison.rs"
    "design/src/lab/facts.rs"
    "design/src/lab/knobs.rs"
    "design/src/lab/mod.rs"
    "design/src/lab/overview.rs"
    "design/src/lib.rs"
    "design/src/model/mod.rs"
    "design/src/model/policy.rs"
    "design/src/model/rules.rs"
    "design/src/model/system.rs"
    "design/src/model/system/journal.rs"
    "design/src/verdicts/calculate.rs"
    "design/src/verdicts/misconceptions.rs"
    "design/src/verdicts/mod.rs"
    "design/src/verdicts/operate.rs"
    "design/src/verdicts/predict.rs"
    "design/src/verdicts/trial.rs"
    "design/src/verdicts/trial/example.rs"
    "exercise/Cargo.toml"
    "exercise/README.md"
    "exercise/src/lib.rs"
    "exercise/src/step2_calculate.rs"
    "exercise/src/step3_operate.rs"
    "exercise/tests/step1_predict.rs"
    "exercise/tests/step2_calculate.rs"
    "exercise/tests/step3_operate.rs"
    "exercise/worksheet.toml"
    "solution/Cargo.toml"
    "solution/misconceptions/step2_calculate/one_at_a_time.rs"
    "solution/misconceptions/step3_operate/take_everything.rs"
    "solution/requirements.md"
    "solution/src/lib.rs"
    "solution/src/step2_calculate.rs"
    "solution/src/step3_operate.rs"
    "solution/steps.rs"
    "solution/styles/step3_operate/expected_wait.rs"
    "solution/worksheet.toml"
    "tests/mod.rs"
    "tests/model.rs"
};
