//! Shows each committed interval beside its simulated value, once the predict step passes.

use crate::check::{self, Session};
use crate::worksheet::with_unit;
use anyhow::{Context, Result};
use cli_support::term::{Term, Tone, display_width};
use judge::worksheet::{Interval, Side};
use workbook::simulator::Simulator;
use workbook::steps::Entry;
use workbook::worksheet::WorksheetFile;

/// One question's first commit and result.
#[derive(Clone, Debug)]
pub(crate) struct Row {
    id: String,
    unit: String,
    interval: Interval,
    simulated: f64,
}

/// Simulates and formats the results. A problem becomes a note, because the verdict stands without them.
///
/// Empty if the output is redirected, so that scripts don't wait for the simulator to build.
pub(crate) fn section(session: &Session, entry: &Entry, stop: &dyn Fn() -> bool) -> String {
    if !session.term.terminal {
        return String::new();
    }
    match simulate(session, entry, stop) {
        Ok(rows) => format!("\n{}\n{}", table(&session.term, &rows), debrief(session, entry)),
        Err(_) if stop() => String::new(),
        Err(error) => check::note(session, &error),
    }
}

/// Runs the simulator for each committed question.
pub(crate) fn simulate(session: &Session, entry: &Entry, stop: &dyn Fn() -> bool) -> Result<Vec<Row>> {
    let sheet = WorksheetFile::read(&session.workspace, entry)?.sheet;
    let questions = sheet.asked(&entry.manifest.questions);
    let truths = Simulator::ready_until(&session.workspace, [entry], stop)
        .and_then(|simulator| simulator.truths(entry, questions.iter().copied()))
        .context("the simulated values cannot be shown")?;
    let rows = questions.iter().zip(truths).filter_map(|(question, simulated)| {
        let interval = sheet.answer(&question.id)?.first?;
        Some(Row { id: question.id.clone(), unit: question.unit.clone(), interval, simulated })
    });
    Ok(rows.collect())
}

/// Says what the debrief is for, and how to open it.
pub(crate) fn debrief(session: &Session, entry: &Entry) -> String {
    let name = entry.debrief_name;
    let text = format!("The {name} explains these values. It also gives away the later steps, so solve those first.");
    let command = format!("cargo learn debrief {}", entry.number());
    session.term.hang("", 2, &text) + &session.term.labelled_command("  To read it: ", &command)
}

/// One line per question, or a short paragraph if the lines would not fit.
pub(crate) fn table(term: &Term, rows: &[Row]) -> String {
    let header = ["question", "your interval", "simulated", "the value is"].map(String::from);
    let cells: Vec<[String; 4]> = rows.iter().map(|row| row.cells(term)).collect();
    let all = || std::iter::once(&header).chain(&cells);
    let widths = [0, 1, 2, 3].map(|column| all().map(|line| display_width(&line[column])).max().unwrap_or(0));
    if !term.fits(widths.iter().map(|width| 2 + width).sum()) {
        let paragraph = |[id, interval, value, side]: &[String; 4]| {
            format!("  {id}\n{}", term.hang("", 4, &format!("{value} is {side} {interval}")))
        };
        return cells.iter().map(paragraph).collect();
    }
    let line = |cells: &[String; 4]| {
        let pad = |(cell, width): (&String, usize)| format!("  {cell}{}", " ".repeat(width - display_width(cell)));
        cells
            .iter()
            .zip(widths)
            .map(pad)
            .collect::<String>()
            .trim_end()
            .to_owned()
    };
    let body: String = cells.iter().map(|cells| line(cells) + "\n").collect();
    format!("{}\n{body}", term.tone(Tone::Faint, &line(&header)))
}

impl Row {
    fn cells(&self, term: &Term) -> [String; 4] {
        let side = match self.interval.side(self.simulated) {
            Side::Inside => term.tone(Tone::Good, "inside"),
            Side::Below => term.tone(Tone::Bad, "below"),
            Side::Above => term.tone(Tone::Bad, "above"),
        };
        [
            self.id.clone(),
            with_unit(self.interval, &self.unit),
            self.value(),
            side,
        ]
    }

    /// The value to three significant digits, unless that would contradict its mark.
    fn value(&self) -> String {
        let value = self.simulated;
        if !value.is_finite() {
            return "no finite value".to_owned();
        }
        let least = (0..6).find(|digits| value == 0.0 || value.abs() * 10f64.powi(*digits) >= 99.95);
        let least = least.map_or(6, i32::unsigned_abs) as usize;
        let shown = self.interval.shown(value, least);
        let needed = shown
            .to_string()
            .split_once('.')
            .map_or(0, |(_, decimals)| decimals.len());
        // Keep only the trailing zeros that are true: 2.016 is 2.0, but not 2.00.
        let is_true = |digits: &usize| format!("{value:.digits$}").parse() == Ok(shown);
        let digits = (needed..=least).rfind(is_true).unwrap_or(needed);
        if figures::is_prefix_unit(&self.unit) {
            format!("{} {}", self.unit, figures::number(shown, digits, ""))
        } else {
            figures::number(shown, digits, &self.unit)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn row(simulated: f64) -> Row {
        Row {
            id: "p99".into(),
            unit: "ms".into(),
            interval: Interval { low: 50.0, high: 100.0 },
            simulated,
        }
    }

    fn plain_spaces(text: &str) -> String {
        text.replace(['\u{a0}', '\u{202f}'], " ")
    }

    #[test]
    fn a_printed_value_agrees_with_its_mark() {
        for (value, shown) in [
            (1_310.4, "1,310 ms"),
            (7.254, "7.25 ms"),
            (0.0, "0 ms"),
            (100.04, "100 ms"),
            (100.6, "101 ms"),
            (49.99, "50.0 ms"),
            (49.6, "50 ms"),
            (49.4, "49.4 ms"),
        ] {
            assert_eq!(plain_spaces(&row(value).value()), shown);
        }
    }

    #[test]
    fn odds_start_with_their_unit() {
        let odds = Row { unit: "1 in".into(), ..row(20.66) };
        assert_eq!(odds.cells(&Term::PLAIN)[1..3], ["1 in [50, 100]", "1 in 20.7"]);
    }

    #[test]
    fn a_narrow_table_becomes_sentences() {
        let at = |width| plain_spaces(&table(&Term { terminal: true, width, ..Term::PLAIN }, &[row(120.0)]));
        assert_eq!(
            at(60),
            "  question  your interval  simulated  the value is\n  p99       [50, 100] ms   120 ms     above\n"
        );
        assert_eq!(at(40), "  p99\n    120 ms is above [50, 100] ms\n");
    }
}
