//! Verifies comparisons in the prose against many seeds.
//!
//! `{{holds 02 p50_hedge < p50_wait storm_factor=2 "the best of the three"}}` asserts a ranking. A range, such as
//! `storm_factor=3..3.5`, asserts a crossover between its ends.

use super::{Cx, Page, inline};
use crate::content::catalogue::Entry;
use crate::simulation::simulator::Simulator;
use crate::support::html::escape;
use design_schema::page::Compared;

/// Renders the quoted text, if any, as a link to the lab run. Fails if the comparison is false on any seed.
pub(super) fn holds(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (rest, words) = inline::split_quoted_text("holds", args)?;
    let asked: Vec<&str> = rest.split_whitespace().collect();
    let [number, one, sign @ ("<" | ">"), other, knobs @ ..] = &asked[..] else {
        return Err(format!(
            "{{{{holds {args}}}}} contains no comparison; write, for example, {{{{holds 02 p99_hedge < p99_wait storm_factor=2}}}}"
        ));
    };
    let design = cx.catalogue.design(number)?;
    if !page.allows_spoilers(cx) {
        return Err("a comparison of runs would give the answer away here; move it to the essay".into());
    }
    // Settings after `with` apply only to the second result.
    let both = knobs.split(|word| *word == "with").next().unwrap_or_default();
    let mut comparisons = vec![(*sign, 0)];
    if ends(knobs, 0) != ends(knobs, 1) {
        comparisons.push((if *sign == "<" { ">" } else { "<" }, 1));
    }
    for (sign, end) in comparisons {
        let comparison = format!("{one} {sign} {other} {}", ends(knobs, end));
        verify(cx.simulator, design, comparison.trim_end(), &ends(both, end))?;
    }
    Ok(words.map_or_else(String::new, |words| {
        inline::link_to_run(
            cx,
            page,
            number,
            &ends(both, 0),
            "Open this run in the lab",
            escape(words),
        )
    }))
}

/// Fails if a comparison is false on any seed. `settings` are those of the runs to look at if it is.
pub(super) fn verify(simulator: &Simulator, design: &Entry, comparison: &str, settings: &str) -> Result<(), String> {
    let Compared { runs, held } = simulator.compare(design, comparison)?;
    if held == runs {
        return Ok(());
    }
    Err(format!(
        "the text claims {comparison}, but that is true for only {held} of {runs} seeds; fix the sentence. To see the runs: `cargo run -p lab-runner -- sweep {} {runs} {settings}`",
        design.number()
    ))
}

/// Replaces a range in the settings with one of its ends. The comparison must be true at the first end and reversed at
/// the second.
fn ends(knobs: &[&str], end: usize) -> String {
    let one = |word: &&str| match word.split_once('=').map(|(name, range)| (name, range.split_once(".."))) {
        Some((name, Some((first, second)))) => format!("{name}={}", [first, second][end]),
        _ => (*word).to_owned(),
    };
    knobs.iter().map(one).collect::<Vec<_>>().join(" ")
}
