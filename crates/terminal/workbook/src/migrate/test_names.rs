//! Updates the test names in `progress.toml`, where each best result is keyed by `TEST/OBJECTIVE`.

use design_schema::comparisons::Best;
use std::collections::BTreeMap;
use std::sync::LazyLock;

/// Current names by design and former name.
static RENAMED_TESTS: LazyLock<BTreeMap<String, BTreeMap<String, String>>> =
    LazyLock::new(|| toml::from_str(include_str!("renamed-tests.toml")).expect("the embedded table is valid"));

/// A design's former test names, each with its current name.
pub fn renamed_tests(design: &str) -> BTreeMap<String, String> {
    RENAMED_TESTS.get(design).cloned().unwrap_or_default()
}

/// Moves the best results of `step`, such as `02-fan-out-search/operate`, to their tests' current names.
pub(crate) fn rename_best_results(step: &str, results: &mut BTreeMap<String, Best>) {
    let design = step.split('/').next().unwrap_or_default();
    let Some(names) = RENAMED_TESTS.get(design) else {
        return;
    };
    for (mut key, best) in std::mem::take(results) {
        if let Some((test, objective)) = key.split_once('/')
            && let Some(current) = names.get(test)
        {
            key = format!("{current}/{objective}");
        }
        results.insert(key, best);
    }
}
