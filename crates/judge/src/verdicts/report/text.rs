//! The wording that every rendering of a report shares.

use super::{Direction, ObjectiveResult, Report};
use std::fmt;

/// A standard error above this comes from a value that stands for "never", such as the longest possible time.
const UNBOUNDED_ERROR: f64 = 1e9;
/// A standard error below this fraction of the value is floating-point rounding.
const ROUNDING_ERROR: f64 = 1e-9;

/// The units that durations are shown in, with their lengths in seconds.
const TIME_UNITS: [(&str, f64); 5] = [
    ("ms", 0.001),
    ("s", 1.0),
    ("min", 60.0),
    ("h", 3_600.0),
    ("days", 86_400.0),
];

impl Report {
    /// The test's name and, for a failure, its scenario: `recovers fails in the stall scenario`.
    pub fn title(&self) -> String {
        let headline = self.scenario.as_ref().and_then(|scenario| scenario.headline.as_deref());
        match headline.or(self.description()) {
            Some(description) if !self.passed => format!("{} fails {description}", self.test),
            _ => self.test.clone(),
        }
    }

    /// The verdict's five lines with their labels. A starter's behaviour is not attributed to the learner.
    pub fn lines(&self) -> [(&'static str, &str); 5] {
        let mut lines = self.verdict.lines();
        if self.unmet().is_some_and(ObjectiveResult::is_rule) {
            lines[2].0 = "requirement";
        } else if self.unmet().is_some() && self.assumes.is_empty() {
            // "Instead" would follow nothing.
            lines[2].0 = "what happened";
        }
        lines[1].0 = self.diagnosis_label(self.answer_name, self.is_starter);
        lines
    }

    /// Lists the objectives of a failed trial, one a line, followed by their basis. It is empty for a pass.
    pub fn objective_list(&self) -> String {
        if self.unmet().is_none_or(ObjectiveResult::is_rule) {
            return String::new();
        }
        let mut lines: Vec<String> = self.objectives.iter().map(ToString::to_string).collect();
        lines.push(self.basis());
        lines.join("\n")
    }

    /// Says what the measurements are based on: `pooled over 12 runs; ± is one standard error`.
    pub fn basis(&self) -> String {
        let has_error = self.objectives.iter().any(|o| o.error_text().is_some());
        match self.runs {
            0 => "calculated without simulation".into(),
            1 => "measured in one run".into(),
            runs if has_error => format!("pooled over {runs} runs; ± is one standard error"),
            runs => format!("pooled over {runs} runs"),
        }
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.verdict.write(
            f,
            &self.title(),
            self.lines(),
            self.example.as_ref(),
            &self.objective_list(),
        )
    }
}

impl ObjectiveResult {
    /// The value with its standard error, as in `45.2% ± 0.41%`, or else with the runs that never finished.
    pub fn measurement(&self) -> String {
        if let Some(unfinished) = &self.unfinished {
            return format!("{}; {unfinished}", self.value_text);
        }
        match (self.error_text(), self.uncertainty) {
            (Some(error), _) => format!("{} ± {error}", self.value_text),
            (None, Some(noise)) if noise.standard_error > UNBOUNDED_ERROR => {
                format!("{}, varying widely between runs", self.value_text)
            }
            (None, _) => self.value_text.clone(),
        }
    }

    /// Whether any value could miss it. A measure without a limit only shows what an answer costs.
    pub fn has_limit(&self) -> bool {
        (self.direction, self.limit) != (Direction::AtMost, f64::INFINITY)
    }

    /// The limit with its direction: `at least 99.5%`.
    pub fn requirement(&self) -> String {
        match self.direction {
            _ if !self.has_limit() => "no limit".into(),
            Direction::AtMost => format!("at most {}", self.limit_text),
            Direction::AtLeast => format!("at least {}", self.limit_text),
        }
    }

    /// Whether the value misses its limit, but by so little that it passes.
    pub fn is_within_noise(&self) -> bool {
        self.met
            && match self.direction {
                Direction::AtMost => self.value > self.limit,
                Direction::AtLeast => self.value < self.limit,
            }
    }

    /// `✓` if the limit is met, `✗` if it is missed, and `≈` if it is missed [within noise](Self::is_within_noise).
    pub fn symbol(&self) -> &'static str {
        match (self.met, self.is_within_noise()) {
            (false, _) => "✗",
            (true, true) => "≈",
            (true, false) => "✓",
        }
    }

    /// The standard error with its unit, if both are known and it is worth printing.
    fn error_text(&self) -> Option<String> {
        let (error, unit) = (self.uncertainty?.standard_error, self.unit.as_deref()?);
        if self.unfinished.is_some() || error <= ROUNDING_ERROR * self.value.abs() || error > UNBOUNDED_ERROR {
            return None;
        }
        let (error, unit) = self.in_displayed_unit(error, unit).unwrap_or((error, unit));
        // Two significant figures, or every digit before the decimal point.
        let decimals = (1.0 - libm::floor(libm::log10(error))).max(0.0) as usize;
        Some(match unit {
            "" | "%" => format!("{error:.decimals$}{unit}"),
            "$" => format!("${error:.decimals$}"),
            _ => format!("{error:.decimals$} {unit}"),
        })
    }

    /// Converts a duration to the unit that the value is shown in, to avoid `46.5 h ± 3778 s`. Returns `None` for a
    /// duration that is small in that unit, since `1.25 s ± 30 ms` reads well.
    fn in_displayed_unit(&self, duration: f64, unit: &str) -> Option<(f64, &'static str)> {
        let find = |name: &str| TIME_UNITS.into_iter().find(|(unit, _)| *unit == name);
        let (_, from_seconds) = find(unit)?;
        let (displayed, to_seconds) = find(self.value_text.rsplit(' ').next()?)?;
        let converted = duration * from_seconds / to_seconds;
        (converted >= 0.1).then_some((converted, displayed))
    }
}

impl fmt::Display for ObjectiveResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mark = self.symbol();
        let note = if self.is_within_noise() {
            "; too close to call"
        } else {
            ""
        };
        let label = if self.has_limit() { "required: " } else { "" };
        write!(
            f,
            "{mark} {}: {} ({label}{}{note})",
            self.name,
            self.measurement(),
            self.requirement()
        )
    }
}
