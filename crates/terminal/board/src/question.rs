//! Summarises the answers to one question. Disagreement is the fraction of interval pairs that do not overlap.

use cli_support::text;
use figures::{About, Intervals};
use judge::calibration::ends_on_scale;
use judge::worksheet::{Interval, Question, Scale, Sheet, Side};
use workbook::steps::Entry;

/// Maximum characters shown of a learner's text.
const MAX_CHARS: usize = 1000;
/// Maximum rows per figure, so that each fits on a printed page.
const ROWS: usize = 40;

/// One question with everybody's answers.
pub(crate) struct Responses<'a> {
    /// The question.
    pub(crate) question: &'a Question,
    /// Labelled intervals, from low to high.
    pub(crate) intervals: Vec<(String, Interval)>,
    /// People who were asked another version of this question.
    pub(crate) others: Vec<String>,
    /// People who did not answer.
    pub(crate) unanswered: Vec<String>,
    /// People whose interval is invalid, with the reason.
    pub(crate) invalid: Vec<(String, String)>,
    /// The reasons given, in the same order as the intervals.
    pub(crate) reasons: Vec<Quote>,
    /// The number of disjoint pairs of intervals, and the total number of pairs.
    pub(crate) disjoint_pairs: (usize, usize),
    /// Mean distance between interval midpoints, on the question's scale.
    pub(crate) spread: f64,
    /// The simulated result, once revealed.
    pub(crate) truth: Option<f64>,
    id: String,
}

/// A learner's text, sanitised and truncated but not yet escaped.
pub(crate) struct Quote {
    /// The author's label.
    pub(crate) who: String,
    /// The text.
    pub(crate) words: String,
}

/// Collects the answers to a question.
pub(crate) fn summarise<'a>(entry: &Entry, question: &'a Question, sheets: &[(&str, &Sheet)]) -> Responses<'a> {
    let (mut submitted, mut unanswered, mut invalid, mut others) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for (who, sheet) in sheets {
        let Some(answer) = sheet.answer(&question.id) else {
            others.push((*who).to_owned());
            continue;
        };
        match answer.judged() {
            None => unanswered.push((*who, answer)),
            Some(interval) => match interval.check(question.scale) {
                Ok(()) => submitted.push((*who, interval, answer)),
                Err(why) => invalid.push((*who, why, answer)),
            },
        }
    }
    let middle = |i: &Interval| middle(*i, question.scale);
    submitted.sort_by(|a, b| middle(&a.1).total_cmp(&middle(&b.1)));
    let spread = spread(&submitted.iter().map(|g| middle(&g.1)).collect::<Vec<_>>());
    // "None" is the lowest answer, whichever midpoint stands in for it.
    submitted.sort_by_key(|g| g.1.high > 0.0);
    let in_order = submitted.iter().map(|g| (g.0, g.2));
    let in_order = in_order
        .chain(invalid.iter().map(|r| (r.0, r.2)))
        .chain(unanswered.iter().copied());
    let reasons = in_order
        .filter_map(|(who, answer)| quote(who, &answer.reason))
        .collect();
    let intervals: Vec<Interval> = submitted.iter().map(|g| g.1).collect();
    let id = format!("board-{}-{}", entry.folder, question.id).to_ascii_lowercase();
    Responses {
        question,
        disjoint_pairs: disjoint_pairs(&intervals),
        spread,
        intervals: submitted.into_iter().map(|g| (g.0.to_owned(), g.1)).collect(),
        unanswered: unanswered.into_iter().map(|s| s.0.to_owned()).collect(),
        invalid: invalid.into_iter().map(|r| (r.0.to_owned(), r.1)).collect(),
        reasons,
        others,
        truth: None,
        id: id.replace(|c: char| !c.is_ascii_alphanumeric(), "-"),
    }
}

/// Builds a quote, unless the text is blank.
pub(crate) fn quote(who: &str, text: &str) -> Option<Quote> {
    let text = text.trim();
    (!text.is_empty()).then(|| Quote { who: who.to_owned(), words: text::visible(text, MAX_CHARS) })
}

fn middle(interval: Interval, scale: Scale) -> f64 {
    let [low, high] = ends_on_scale(interval, scale);
    (low + high) / 2.0
}

/// Counts disjoint pairs of intervals, and all pairs.
fn disjoint_pairs(intervals: &[Interval]) -> (usize, usize) {
    let n = intervals.len();
    let mut lows: Vec<f64> = intervals.iter().map(|i| i.low).collect();
    lows.sort_by(f64::total_cmp);
    // In a disjoint pair, exactly one interval starts after the other ends.
    let above = |i: &Interval| n - lows.partition_point(|low| *low <= i.high);
    (intervals.iter().map(above).sum(), n * n.saturating_sub(1) / 2)
}

/// Mean pairwise distance between sorted midpoints.
fn spread(midpoints: &[f64]) -> f64 {
    let n = midpoints.len() as f64;
    let sum: f64 = midpoints
        .iter()
        .enumerate()
        .map(|(i, m)| m * (2.0 * i as f64 + 1.0 - n))
        .sum();
    if n > 1.0 { sum / (n * (n - 1.0) / 2.0) } else { 0.0 }
}

impl Responses<'_> {
    /// Share of the pairs of intervals that do not overlap.
    pub(crate) fn disagreement(&self) -> f64 {
        if self.disjoint_pairs.1 == 0 {
            0.0
        } else {
            self.disjoint_pairs.0 as f64 / self.disjoint_pairs.1 as f64
        }
    }

    /// Describes the disagreement.
    pub(crate) fn describe_disagreement(&self) -> String {
        match self.disjoint_pairs {
            (_, 0) => "fewer than two intervals".into(),
            (0, _) => "all intervals overlap".into(),
            (1, 1) => "the two intervals do not overlap".into(),
            (disjoint_pairs, pairs) => format!(
                "no overlap in {} of {} interval pairs ({:.0}%)",
                figures::number(disjoint_pairs as f64, 0, ""),
                figures::number(pairs as f64, 0, ""),
                100.0 * self.disagreement()
            ),
        }
    }

    /// Describes the simulated result and how many intervals contain it.
    pub(crate) fn revealed(&self) -> Option<String> {
        let truth = self.truth?;
        let held = self
            .intervals
            .iter()
            .filter(|(_, i)| i.side(truth) == Side::Inside)
            .count();
        let gave = self.figure(0, &[]).amount(truth);
        let of = self.intervals.len();
        Some(format!(
            "The simulated result is {gave}, which is inside {held} of {}.",
            super::plural(of, "interval")
        ))
    }

    /// All intervals as one figure.
    pub(crate) fn whole(&self) -> Intervals {
        self.figure(0, &self.intervals)
    }

    /// The figures: one, or several on the same axis.
    pub(crate) fn figures(&self) -> Vec<Intervals> {
        let (low, high) = self.whole().shown();
        let chunks = self.intervals.chunks(ROWS).enumerate();
        chunks.map(|(i, rows)| self.figure(i, rows).range(low, high)).collect()
    }

    fn figure(&self, place: usize, rows: &[(String, Interval)]) -> Intervals {
        let title = format!("Intervals for {}", self.question.id);
        let revealed = if self.truth.is_some() {
            " A line marks the simulated result."
        } else {
            ""
        };
        let description = format!(
            "{}, sorted from low to high, in {}; {}.{revealed} The values are in the table below.",
            super::plural(rows.len(), "interval"),
            self.question.unit,
            self.describe_disagreement()
        );
        let mut figure = Intervals::new(
            About::new(format!("{}-{place}", self.id), title, description),
            &self.question.unit,
        );
        if self.question.scale == Scale::Share || self.truth == Some(0.0) {
            figure = figure.linear();
        }
        if let Some(truth) = self.truth {
            figure = figure.truth("result", truth);
        }
        rows.iter().fold(figure, |f, (who, i)| match self.truth {
            Some(truth) if i.side(truth) != i.exact_side(truth) => f.rounded_hit(who, i.low, i.high),
            _ => f.row(who, i.low, i.high),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn intervals(pairs: &[(f64, f64)]) -> Vec<Interval> {
        pairs
            .iter()
            .map(|(low, high)| Interval { low: *low, high: *high })
            .collect()
    }

    #[test]
    fn pairs_that_do_not_overlap_are_counted() {
        assert_eq!(disjoint_pairs(&intervals(&[])), (0, 0));
        assert_eq!(disjoint_pairs(&intervals(&[(1.0, 2.0)])), (0, 0));
        assert_eq!(
            disjoint_pairs(&intervals(&[(1.0, 2.0), (2.0, 3.0)])),
            (0, 1),
            "touching is overlapping"
        );
        assert_eq!(
            disjoint_pairs(&intervals(&[(1.0, 2.0), (3.0, 4.0), (1.5, 3.5)])),
            (1, 3)
        );
        let mixed = intervals(&[
            (1.0, 9.0),
            (2.0, 3.0),
            (4.0, 5.0),
            (8.0, 12.0),
            (11.0, 11.0),
            (20.0, 30.0),
        ]);
        let slow = (0..mixed.len())
            .flat_map(|i| (0..i).map(move |j| (i, j)))
            .filter(|(i, j)| mixed[*i].low > mixed[*j].high || mixed[*j].low > mixed[*i].high)
            .count();
        assert_eq!(disjoint_pairs(&mixed), (slow, 15));
    }

    #[test]
    fn the_spread_is_the_mean_pairwise_distance() {
        assert_eq!(spread(&[]), 0.0);
        assert_eq!(spread(&[5.0]), 0.0);
        assert!((spread(&[1.0, 3.0]) - 2.0).abs() < 1e-12);
        assert!((spread(&[0.0, 1.0, 5.0]) - 10.0 / 3.0).abs() < 1e-12);
    }

    #[test]
    fn an_interval_from_zero_has_a_finite_midpoint() {
        for interval in intervals(&[(0.0, 0.0), (0.0, 1.0)]) {
            assert_eq!(middle(interval, Scale::Ratio), -0.5);
        }
    }
}
