//! A sentence that compares, held against many runs: `{{holds 02 p50_hedge < p50_wait storm_factor=2 "the best of the three"}}`, and where two
//! rules change places: `{{holds 02 complete_hedge > complete_wait storm_factor=3..3.5 "between 3 and 3.5"}}`.

use super::{Cx, Page, inline};
use crate::html::escape;

/// The words, linked to the run in the lab; without words, nothing. The build stops where the comparison fails on any seed.
pub(super) fn holds(cx: &Cx<'_>, page: &Page, args: &str) -> Result<String, String> {
    let (rest, words) = inline::with_words("holds", args)?;
    let asked: Vec<&str> = rest.split_whitespace().collect();
    let [number, one, sign @ ("<" | ">"), other, knobs @ ..] = &asked[..] else {
        return Err(format!(
            "{{{{holds {args}}}}} contains no comparison; write, for example, {{{{holds 02 p99_hedge < p99_wait storm_factor=2}}}}"
        ));
    };
    let design = cx.catalogue.design(number)?;
    if !cx.site.pages[page.index()].left_out() {
        return Err("a comparison of runs would give the answer away here; move it to the debrief".into());
    }
    // What is turned after `with` is so for the second result alone.
    let both = knobs.split(|word| *word == "with").next().unwrap_or_default();
    let mut tries = vec![(*sign, 0)];
    if ends(knobs, 0) != ends(knobs, 1) {
        tries.push((if *sign == "<" { ">" } else { "<" }, 1));
    }
    for (sign, end) in tries {
        let comparison = format!("{one} {sign} {other} {}", ends(knobs, end));
        let comparison = comparison.trim_end();
        let found = cx.simulator.compare(design, comparison)?;
        let runs = found.runs;
        if found.held < runs {
            return Err(format!(
                "the text claims {comparison}, but that is true for only {} of {runs} seeds; fix the sentence. To see the runs: `cargo run -p lab-runner -- sweep {number} {runs} {}`",
                found.held,
                ends(both, end)
            ));
        }
    }
    Ok(words.map_or_else(String::new, |words| {
        inline::to_run(
            cx,
            page,
            number,
            &ends(both, 0),
            "Open this run in the lab",
            escape(words),
        )
    }))
}

/// Knobs as typed, and of a range `storm_factor=3..3.5` one end: the first value, where a comparison holds, or the second, where the opposite does.
fn ends(knobs: &[&str], end: usize) -> String {
    let one = |word: &&str| match word.split_once('=').map(|(name, range)| (name, range.split_once(".."))) {
        Some((name, Some((first, second)))) => format!("{name}={}", [first, second][end]),
        _ => (*word).to_owned(),
    };
    knobs.iter().map(one).collect::<Vec<_>>().join(" ")
}
