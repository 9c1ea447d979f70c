//! Renders `{{measured R8 Redis}}`: one product's rows from a reality check, for a page that asks for no prediction.

use super::{Cx, Page, outcomes};
use crate::content::outcomes::FOLDER;
use cli_support::suggest;
use std::collections::BTreeSet;

/// Renders the check's table with only that product's cases, and the versions of the product and its client.
pub(super) fn table(cx: &Cx<'_>, page: &mut Page, args: &str) -> Result<String, String> {
    let (check, product) = args.split_once(' ').ok_or("write it like {{measured R8 Redis}}")?;
    let whole = outcomes::report(cx, check).ok_or_else(|| format!("{FOLDER} has no report for “{check}”"))?;
    let mut report = whole.clone();
    report.cases.retain(|case| case.product == product);
    if report.cases.is_empty() {
        let known: BTreeSet<_> = whole.cases.iter().map(|case| case.product.as_str()).collect();
        return Err(format!(
            "{check} did not measure “{product}”; {}",
            suggest::available(product, known)
        ));
    }
    let is_client = |name: &str| report.cases.iter().any(|case| case.client.contains(name));
    report.versions.retain(|name, _| name == product || is_client(name));
    outcomes::measured(cx, page, &report, check)
}
