//! Compares the authors' list of directives with the ones that the book accepts.

use crate::directives::scan::{BLOCK, INLINE};
use regex::Regex;
use std::collections::BTreeSet;

const MANUAL: &str = include_str!("../../../../../../docs/directives.md");

/// The directives in the first column of the page's tables.
fn listed() -> BTreeSet<&'static str> {
    let name = Regex::new(r"`\{\{([\w-]+)").unwrap();
    let rows = MANUAL.lines().filter_map(|line| line.strip_prefix("| "));
    let cells = rows.filter_map(|row| row.split(" | ").next());
    let found = cells.flat_map(|cell| name.captures_iter(cell));
    found.map(|found| found.get(1).unwrap().as_str()).collect()
}

#[test]
fn the_manual_lists_exactly_the_accepted_directives() {
    let accepted: BTreeSet<_> = INLINE.iter().chain(BLOCK).copied().collect();
    let listed = listed();
    let missing = accepted
        .difference(&listed)
        .map(|name| format!("add a row to the table that fits best: | `{{{{{name} ARGUMENTS}}}}` | What it shows |"));
    let unknown = listed
        .difference(&accepted)
        .map(|name| format!("remove `{{{{{name}}}}}`, which is in neither INLINE nor BLOCK in directives/scan.rs"));
    let fixes: Vec<_> = missing.chain(unknown).collect();
    assert!(fixes.is_empty(), "update docs/directives.md:\n{}", fixes.join("\n"));
}
