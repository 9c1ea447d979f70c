//! Checks that every page and anchor of an earlier release still exists, so that readers' links keep working.

use super::BuiltBook;
use crate::support::data;
use crate::support::finding::{Finding, Findings};
use std::path::Path;

/// One line per page: its address, then its anchors, separated by spaces. Lines starting with `#` are comments.
const FILE: &str = "released-anchors.txt";

pub(super) fn check(root: &Path, book: &BuiltBook, all: &mut Findings) -> Result<(), Findings> {
    let list = data::load(root, FILE, |text| Ok(text.to_owned()))?;
    for line in list.lines().filter(|line| !line.starts_with('#')) {
        let mut words = line.split_whitespace();
        let Some(address) = words.next() else { continue };
        let Some(page) = book.pages.get(address) else {
            let what = "this page was released and no longer exists; restore it or add a redirect in book.toml";
            all.push(Finding::of(address, what));
            continue;
        };
        for id in words.filter(|id| !page.ids.contains(*id)) {
            let what = format!(
                "the released anchor #{id} no longer exists; add {{#{id}}} to the heading that had it, or put \
                 <a id=\"{id}\"></a> where it was"
            );
            all.push(page.finding(None, what));
        }
    }
    Ok(())
}
