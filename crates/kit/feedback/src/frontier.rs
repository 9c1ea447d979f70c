//! Plots a passing answer and the answers it is compared with on the two measures that conflict.

use crate::scorecard::{self, Row};
use design_schema::comparisons::{Compared, Score};
use design_schema::replay::{Figure, Table};
use design_schema::scorecard::{Scorecard, is_a_number};
use figures::{About, Scatter};
use judge::Report;
use judge::report::Direction;

/// The widths of the two drawings, in CSS pixels.
const WIDTHS: [f64; 2] = [720.0, 340.0];

/// One answer's position.
struct Point<'a> {
    /// Its letter on the scorecard. Full names would not fit on a phone.
    label: String,
    name: &'a str,
    passes: bool,
    at: [Score; 2],
}

impl Point<'_> {
    fn texts(&self) -> [&str; 2] {
        self.at.each_ref().map(|score| score.text.as_str())
    }
}

/// The figure, or `None` if `reports` lack one of the two measures.
pub fn figure(declared: &Scorecard, reports: &[Report], rivals: &[Compared]) -> Option<Figure> {
    let rows = scorecard::rows(reports);
    let [x, y] = declared
        .frontier
        .each_ref()
        .map(|id| rows.iter().find(|row| row.is(id)));
    let (x, y) = (x?, y?);
    let own = Point { label: "Yours".into(), name: "Your answer", passes: true, at: [x.score(), y.score()] };
    let others = ('A'..).zip(rivals).filter_map(|(letter, rival)| {
        let at = [x.score_of(rival)?.clone(), y.score_of(rival)?.clone()];
        Some(Point { label: letter.into(), name: &rival.name, passes: rival.passes(), at })
    });
    let points: Vec<Point> = [own].into_iter().chain(others).collect();

    let key: Vec<String> = points[1..].iter().map(key_entry).collect();
    let caption = format!(
        "{}. ✗ marks an answer that misses a limit in this step. Horizontal axis: {}. Vertical axis: {}.",
        key.join("; "),
        explain(x),
        explain(y)
    );
    let about = About::new("frontier", "Your answer and the alternatives", &caption);
    let scatter = plot(Scatter::new(about, axis(x), axis(y)), &points);
    let row = |point: &Point| {
        let ([x, y], result) = (point.texts(), if point.passes { "passes" } else { "fails" });
        [point.name, x, y, result].map(String::from).into()
    };
    let table = Table {
        caption: "The two measures for each answer".into(),
        head: ["", &x.result.name, &y.result.name, "verdict"].map(String::from).into(),
        rows: points.iter().map(row).collect(),
    };
    let [wide, narrow] = WIDTHS.map(|width| scatter.draw(width).0);
    Some(Figure { wide, narrow, caption, table, events: false })
}

/// Adds the points, highlighting the first. Answers with the same results share a point.
fn plot(mut scatter: Scatter, points: &[Point]) -> Scatter {
    for (index, point) in points.iter().enumerate() {
        let coincides = |other: &&Point| other.texts() == point.texts();
        if !point.texts().into_iter().all(is_a_number) || points[..index].iter().any(|p| coincides(&p)) {
            continue;
        }
        let label = |p: &Point| format!("{}{}", p.label, if p.passes { "" } else { "✗" });
        let labels = points
            .iter()
            .filter(coincides)
            .map(label)
            .collect::<Vec<_>>()
            .join(", ");
        let at = (point.at[0].value, point.at[1].value);
        scatter = if index == 0 {
            scatter.marked(labels, at, 0)
        } else {
            scatter.point(labels, at)
        };
    }
    scatter
}

fn key_entry(point: &Point) -> String {
    let word = point.texts().into_iter().find(|text| !is_a_number(text));
    let omitted = word.map_or_else(String::new, |word| {
        format!(" (not plotted, because its result is “{word}”)")
    });
    format!("{}: {}{omitted}", point.label, point.name)
}

fn axis<'a>(row: &'a Row) -> (&'a str, &'a str) {
    (&row.result.name, row.result.unit.as_deref().unwrap_or_default())
}

fn explain(row: &Row) -> String {
    let better = if row.result.direction == Direction::AtMost {
        "lower"
    } else {
        "higher"
    };
    format!("{} ({better} is better)", row.measure())
}
