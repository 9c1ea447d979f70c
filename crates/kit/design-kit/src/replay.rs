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

/// How a replay arranges a [`View`]: which chart comes first, and what remains if only one side is shown.
///
/// The learner's side is the one whose name starts with "your". If the other side has the same results, a comparison
/// would show everything twice, so the other is left out. An attack has no such side, and always shows both.
#[derive(Clone, Debug)]
pub struct Layout {
    summaries: [String; 2],
    lead: Option<&'static str>,
    own_charts: [&'static [&'static str]; 2],
}

impl Layout {
    /// Takes a summary of each side that doesn't mention the other.
    pub fn new(summaries: [String; 2]) -> Layout {
        Layout { summaries, lead: None, own_charts: [&[], &[]] }
    }

    /// Moves the chart that best explains a failure to the top. By default, the charts keep the lab's order.
    #[must_use]
    pub fn lead_with(self, key: &'static str) -> Layout {
        Layout { lead: Some(key), ..self }
    }

    /// Lists the keys of the charts that show only one side. Any other chart with series must have one for each side,
    /// in order.
    #[must_use]
    pub fn own_charts(mut self, side: usize, keys: &'static [&'static str]) -> Layout {
        self.own_charts[side] = keys;
        self
    }

    /// Builds the replay. The names are as for [`from_view`].
    pub fn apply(&self, mut view: View, headings: [&str; 2], fact_names: [&str; 2]) -> Replay {
        view.charts.sort_by_key(|chart| Some(chart.key) != self.lead);
        let facts = facts_table(&view.facts, headings, fact_names);
        let learner = headings.iter().position(|name| name.starts_with("your"));
        let Some(side) = learner.filter(|&side| is_redundant(&facts, 1 - side) && is_redundant(&view.table, 1 - side))
        else {
            return from_view(&view, headings, fact_names);
        };
        self.keep_only(side, &mut view);
        let replay = from_view(&view, headings, fact_names);
        Replay {
            only: Some(side),
            facts: Table { caption: "Results".into(), ..without_side(facts, 1 - side) },
            table: without_side(view.table, 1 - side),
            ..replay
        }
    }

    /// Removes the other side from a view's summary and charts.
    fn keep_only(&self, side: usize, view: &mut View) {
        let other = 1 - side;
        view.summary.clone_from(&self.summaries[side]);
        view.charts.retain(|chart| !self.own_charts[other].contains(&chart.key));
        for chart in &mut view.charts {
            if !self.own_charts[side].contains(&chart.key) && chart.drawing.remove_series(other) {
                // The lab's text for screen readers describes both sides.
                chart.drawing.redescribe(&chart.caption, &view.summary);
            }
        }
    }
}

/// Whether a side's column adds nothing to a table: each of its cells is empty or repeats the other side's.
fn is_redundant(table: &Table, side: usize) -> bool {
    let mut rows = table.rows.iter();
    rows.all(|row| row[side + 1].is_empty() || row[1] == row[2])
}

fn without_side(mut table: Table, side: usize) -> Table {
    for row in std::iter::once(&mut table.head).chain(&mut table.rows) {
        row.remove(side + 1);
    }
    table
}

/// Draws a chart at both widths.
pub fn figure(chart: &Chart) -> Figure {
    let [wide, narrow] = WIDTHS.map(|width| chart.drawing.draw(width).0);
    let (head, rows) = (chart.drawing.head(), chart.drawing.rows());
    let table = Table { caption: chart.caption.clone(), head, rows };
    Figure { caption: chart.caption.clone(), wide, narrow, table, events: chart.key == EVENTS }
}

/// Builds a replay of a whole view. `headings` name the two sides, and the labels of their facts end with `fact_names`.
pub fn from_view(view: &View, headings: [&str; 2], fact_names: [&str; 2]) -> Replay {
    Replay {
        sides: headings.map(String::from),
        only: None,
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
    let mut watched = playback::capture(replay.marked.map(|(from, _)| from), || drop(build()));
    if let Some(side) = replay.only {
        watched = watched.into_iter().nth(side).into_iter().collect();
    }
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
    use crate::comparison::results_table;
    use figures::{About, Bars};

    const NAMES: [&str; 2] = ["built-in", "your policy"];

    /// A replay with a chart of both sides, and one of each side.
    fn replay(names: [&str; 2], p99: [f64; 2], requests: [&str; 2]) -> Replay {
        let bars = |id: &str, title: &str| Bars::new(About::new(id, title, title), "ms");
        let own = |key, i: usize| Chart::new(key, key, bars(key, names[i]).bar(names[i], p99[i]));
        let both = bars("both", &names.join(" and "));
        let both = both.bar(names[0], p99[0]).bar(names[1], p99[1]);
        let fact = |i: usize| Fact::new("p99", &format!("p99, {}", names[i]), p99[i], "ms", 0);
        let view = View {
            summary: names.join(" and "),
            charts: vec![own("first", 0), own("second", 1), Chart::new("both", "both", both)],
            facts: vec![fact(0), fact(1)],
            table: results_table("Totals", names, &requests, &[("requests", &|n| (*n).to_owned())]),
        };
        let layout = Layout::new(names.map(String::from)).lead_with("both");
        let layout = layout.own_charts(0, &["first"]).own_charts(1, &["second"]);
        layout.apply(view, names, names)
    }

    fn captions(replay: &Replay) -> Vec<&str> {
        replay.figures.iter().map(|figure| figure.caption.as_str()).collect()
    }

    #[test]
    fn a_run_with_the_same_results_is_left_out() {
        let replay = replay(NAMES, [5.0, 5.0], ["9", "9"]);
        assert_eq!(replay.shown_sides(), ["your policy"]);
        assert_eq!(replay.summary, "your policy");
        assert_eq!(captions(&replay), ["both", "second"]);
        for figure in &replay.figures {
            assert_eq!(figure.table.rows, [["your policy", "5\u{202f}ms"]]);
            assert!(!figure.wide.contains("built-in") && !figure.narrow.contains("built-in"));
        }
        assert_eq!(replay.table.head, ["", "your policy"]);
        assert_eq!(replay.table.rows, [["requests", "9"]]);
        assert_eq!(replay.facts.rows, [["p99", "5\u{202f}ms"]]);
    }

    #[test]
    fn both_runs_are_shown_if_a_result_differs_or_neither_is_the_learners() {
        for replay in [
            replay(NAMES, [5.0, 6.0], ["9", "9"]),
            replay(NAMES, [5.0, 5.0], ["9", "8"]),
            replay(["lean", "roomy"], [5.0, 5.0], ["9", "9"]),
        ] {
            assert_eq!(replay.shown_sides().len(), 2);
            assert_eq!(captions(&replay), ["both", "first", "second"]);
        }
    }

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
