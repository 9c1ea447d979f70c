//! The test names and starter files of earlier releases.

use serde::de::DeserializeOwned;
use std::collections::BTreeMap;
use std::sync::LazyLock;

type ByDesign<T> = BTreeMap<String, BTreeMap<String, T>>;

static RENAMED_TESTS: LazyLock<ByDesign<String>> = LazyLock::new(|| parse(include_str!("compat/renamed-tests.toml")));
static STARTERS: LazyLock<ByDesign<Vec<String>>> =
    LazyLock::new(|| parse(include_str!("compat/released-starters.toml")));

fn parse<T: DeserializeOwned>(text: &str) -> ByDesign<T> {
    toml::from_str(text).expect("the embedded table is valid")
}

/// A design's former test names, each with its current name.
pub fn renamed_tests(design: &str) -> BTreeMap<String, String> {
    RENAMED_TESTS.get(design).cloned().unwrap_or_default()
}

/// The current name of a test that may have been renamed.
pub fn current_test_name<'a>(design: &str, test: &'a str) -> &'a str {
    RENAMED_TESTS
        .get(design)
        .and_then(|tests| tests.get(test))
        .map_or(test, String::as_str)
}

/// The hashes of a step's released starter files.
pub fn released_starters(design: &str, step: &str) -> &'static [String] {
    STARTERS
        .get(design)
        .and_then(|steps| steps.get(step))
        .map_or(&[], Vec::as_slice)
}
