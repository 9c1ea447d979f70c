//! Presents one run of a learner's answer next to a built-in one, for `cargo learn replay`.
//!
//! Only the exercise's test binary contains the answer, so it builds the replay and passes it on through
//! [`judge::replay`]. The design supplies the same [`View`] that its lab draws.

use crate::lab::{Chart, Fact, Table, View};
use crate::playback;

pub use design_schema::replay::{Figure, MinimalFailure, RunComparison as Replay, sentence};

/// The widths that figures are drawn for, in CSS pixels: a full page and a phone.
const WIDTHS: [f64; 2] = [720.0, 296.0];

/// The key of a chart whose rows are events in time order.
pub const EVENTS: &str = "decision";

/// Draws a chart at both widths.
pub fn figure(chart: &Chart) -> Figure {
    let [wide, narrow] = WIDTHS.map(|width| chart.drawing.draw(width).0);
    let (head, rows) = (chart.drawing.head(), chart.drawing.rows());
    let table = Table { caption: chart.caption.clone(), head, rows };
    Figure { caption: chart.caption.clone(), wide, narrow, table, events: chart.key == EVENTS }
}

/// Builds a replay from a view. `headings` name the two sides, and the labels of their facts end with `fact_names`.
pub fn from_view(view: &View, headings: [&str; 2], fact_names: [&str; 2]) -> Replay {
    Replay {
        sides: headings.map(String::from),
        summary: view.summary.clone(),
        figures: view.charts.iter().map(figure).collect(),
        facts: facts_table(&view.facts, headings, fact_names),
        table: view.table.clone(),
        marked: view.charts.iter().find_map(|chart| chart.drawing.marked()),
        watched: Vec::new(),
        least: None,
    }
}

/// Builds a replay, then runs it again to record an animation that starts at the marked period.
pub fn with_animation(build: impl Fn() -> Replay) -> Replay {
    let replay = build();
    let watched = playback::capture(replay.marked.map(|(from, _)| from), || drop(build()));
    Replay { watched, ..replay }
}

/// Puts the facts of both sides in one table. Facts whose labels differ only in the side's name share a row.
fn facts_table(facts: &[Fact], headings: [&str; 2], fact_names: [&str; 2]) -> Table {
    let mut rows: Vec<Vec<String>> = Vec::new();
    for fact in facts {
        let without_name = |name: &str| fact.label.strip_suffix(name)?.strip_suffix(", ");
        let Some((side, label)) = (0..2).find_map(|side| Some((side, without_name(fact_names[side])?))) else {
            continue;
        };
        let (label, note) = fact.place.as_ref().map_or((label, ""), |p| (&p.what, p.note));
        let row = rows.iter().position(|row| row[0] == label).unwrap_or_else(|| {
            rows.push(vec![label.into(), String::new(), String::new()]);
            rows.len() - 1
        });
        rows[row][side + 1] = format!("{note} {}", fact.text()).trim_start().into();
    }
    let head = std::iter::once("").chain(headings).map(String::from).collect();
    Table { caption: "Results of both runs".into(), head, rows }
}

#[cfg(test)]
mod tests {
    use super::*;
    use figures::{About, Bars};

    #[test]
    fn matching_facts_share_a_row() {
        let fact = |label: &str, value| Fact::new("k", label, value, "ms", 0);
        let facts = [
            fact("p50, your policy", 1.0),
            fact("p99, your policy", 2.0),
            fact("p50, waiting", 3.0),
            fact("only here", 4.0),
        ];
        let table = facts_table(&facts, ["yours", "wait"], ["your policy", "waiting"]);
        assert_eq!(table.head, ["", "yours", "wait"]);
        assert_eq!(
            table.rows,
            [["p50", "1\u{202f}ms", "3\u{202f}ms"], ["p99", "2\u{202f}ms", ""]]
        );
    }

    #[test]
    fn a_figure_has_two_widths_with_distinct_ids_and_a_table() {
        let bars = Bars::new(About::new("x", "t", "d"), "%").bar("yours", 3.0);
        let figure = figure(&Chart::new("extra", "A caption.", bars));
        assert!(figure.wide.contains("x-720-title") && figure.narrow.contains("x-296-title"));
        assert_eq!(figure.table.rows, [["yours", "3%"]]);
        assert!(!figure.events);
    }
}
