//! Formats the calibration report for the terminal.

use super::DesignScore;
use cli_support::term::{Term, Tone};
use feedback::calibration::{ScoredInterval, assessment};
use judge::calibration::{Calibration, Reading, SURE, score};
use judge::worksheet::{Interval, Scale, Side};
use workbook::steps::Entry;

/// Width of a bar in characters.
const BAR_WIDTH: usize = 40;

/// The message shown before any worksheet is committed.
pub(super) fn no_commit(term: &Term, entry: Option<&Entry>) -> String {
    let number = entry.map_or_else(|| "02".into(), Entry::number);
    let text =
        format!("Answer every question on a worksheet, then run `cargo learn check {number}/predict` to commit it.");
    format!("No committed worksheets to score yet.\n\n{}", term.hang("", 0, &text))
}

/// The complete report.
pub(super) fn report(term: &Term, parts: &[DesignScore], all: &Calibration) -> String {
    let mut out = table(term, parts, all);
    out += "\n";
    out += &bars(parts, all);
    let missed: Vec<String> = parts.iter().flat_map(|p| &p.scored).filter_map(miss).collect();
    if !missed.is_empty() {
        out += "\n";
        out += &term.hang("  missed  ", 10, &missed.join(", "));
    }
    out += "\n";
    out += &term.hang("", 0, &meaning(all));
    out += &term.hang("", 0, &next(parts, all));
    out
}

/// One row per design, plus a total.
fn table(term: &Term, parts: &[DesignScore], all: &Calibration) -> String {
    let together = "all designs";
    let column_width = parts
        .iter()
        .map(|p| p.entry.manifest.title.chars().count())
        .max()
        .unwrap_or(0);
    let column_width = column_width.max(together.len());
    let mut out = String::new();
    for p in parts {
        let (number, title) = (p.entry.number(), &p.entry.manifest.title);
        let mut line = match counts(&p.counted) {
            Some(counts) => counts,
            None => format!("not committed: cargo learn check {number}/predict"),
        };
        let (n, questions) = (p.predictions(), p.entry.manifest.questions.len());
        if n > 0 && n < questions {
            line += &format!("   {n} of {questions} scored");
        }
        match p.claims {
            0 => {}
            1 => line += "   includes 1 claim",
            claims => line += &format!("   includes {claims} claims"),
        }
        out += &term.annotated(&format!("{number}  {title:<column_width$}"), &line);
    }
    let counts = counts(all).unwrap_or_else(|| "nothing to score".into());
    let line = term.annotated(&format!("    {together:<column_width$}"), &counts);
    out += &format!("{}\n", term.tone(Tone::Strong, line.trim_end()));
    out + "\n  Target: 90% inside. A lower score is better.\n"
}

fn counts(c: &Calibration) -> Option<String> {
    let score = c.score()?;
    let inside = format!("{} of {} inside", c.inside(), c.count);
    Some(format!("{inside:<15}  score {score:>5.2}"))
}

/// A bar chart of each design's hit rate.
fn bars(parts: &[DesignScore], all: &Calibration) -> String {
    let mut out = String::from("  results inside your intervals\n");
    let bar = |name: &str, share: f64| {
        let full = (share * BAR_WIDTH as f64).round() as usize;
        format!(
            "  {name:<3}  {}{}  {:.0}%\n",
            "#".repeat(full),
            ".".repeat(BAR_WIDTH - full),
            share * 100.0
        )
    };
    for p in parts {
        if let Some(share) = p.counted.share() {
            out += &bar(&p.entry.number(), share);
        }
    }
    if let Some(share) = all.share() {
        out += &bar("all", share);
    }
    let aim = (SURE * BAR_WIDTH as f64).round() as usize;
    out + &format!("       {}^ 90%\n", " ".repeat(aim - 1))
}

fn miss(scored: &ScoredInterval) -> Option<String> {
    match scored.side {
        Side::Inside => None,
        Side::Below => Some(format!("{} (result was lower)", scored.name)),
        Side::Above => Some(format!("{} (result was higher)", scored.name)),
    }
}

/// Interprets the scores.
fn meaning(all: &Calibration) -> String {
    let inside = format!(
        "Your intervals contained {} of {} simulated results.",
        all.inside(),
        all.count
    );
    let judged = assessment(all);
    let sides = match (all.below, all.above) {
        (0, 0) => String::new(),
        (below, above) => format!(
            " Of the results you missed, {} below your interval and {} above it.",
            were(below),
            were(above)
        ),
    };
    let cost = |truth: f64| score(Interval { low: 5.0, high: 10.0 }, truth, Scale::Ratio);
    format!(
        "{inside} {judged}{sides} The score penalises both width and misses: an interval from 5 to 10 scores {:.2} if it contains the result, and {:.2} if the result is 20.",
        cost(7.0),
        cost(20.0)
    )
}

fn were(n: usize) -> String {
    match n {
        0 => "none were".into(),
        1 => "1 was".into(),
        n => format!("{n} were"),
    }
}

/// Suggests what to do next.
fn next(parts: &[DesignScore], all: &Calibration) -> String {
    let how = match all.reading() {
        Reading::TooSure => "Next time, widen each interval until a miss would surprise you",
        Reading::TooWide => "Next time, narrow each interval until you would expect to miss 10% of the time",
        Reading::Fits => "Keep going",
    };
    match parts.iter().find(|p| p.predictions() == 0) {
        Some(open) => format!(
            "{how}. Commit your next worksheet with `cargo learn check {}/predict`.",
            open.entry.number()
        ),
        None => format!(
            "{how}. A design's essay (`cargo learn debrief NN`) explains where its numbers come from, which will improve your next estimate."
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(inside: usize, below: usize, above: usize) -> Calibration {
        let mut c = Calibration::default();
        let truths = [(1.5, inside), (0.5, below), (4.0, above)];
        for truth in truths.iter().flat_map(|(t, n)| std::iter::repeat_n(*t, *n)) {
            c.add(Interval { low: 1.0, high: 2.0 }, truth, Scale::Ratio).unwrap();
        }
        c
    }

    #[test]
    fn reports_small_samples_and_overconfidence() {
        assert!(
            meaning(&of(5, 0, 1)).contains("get 4 to 6 of 6 in 95% of cases"),
            "{}",
            meaning(&of(5, 0, 1))
        );
        assert!(meaning(&of(5, 0, 1)).contains("too few"));
        assert!(meaning(&of(1, 2, 3)).contains("overconfident"));
        assert!(meaning(&of(1, 2, 3)).contains("2 were below your interval and 3 were above it"));
        assert!(meaning(&of(45, 2, 1)).contains("consistent with good calibration"));
        assert!(meaning(&of(60, 0, 0)).contains("underconfident"));
    }

    #[test]
    fn bars_show_the_hit_rate_above_the_target() {
        let text = bars(&[], &of(3, 1, 0));
        let lines: Vec<&str> = text.lines().collect();
        assert_eq!(lines[1], format!("  all  {}{}  75%", "#".repeat(30), ".".repeat(10)));
        assert_eq!(
            lines[2].find('^'),
            Some(7 + 35),
            "below the last character of nine tenths"
        );
    }
}
