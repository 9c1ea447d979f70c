//! One result of one answer, and how it compares with another answer's.

use crate::report::{Direction, ObjectiveResult};
use serde::{Deserialize, Serialize};

/// One answer's result on one objective of one test.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Score {
    /// The test's name.
    pub test: String,
    /// The objective's key.
    pub objective: String,
    /// Which side of the limit is good. A test may bound one objective on both sides.
    pub direction: Direction,
    /// The measured value.
    pub value: f64,
    /// Its standard error, or 0 if that is unknown.
    pub error: f64,
    /// The value as it is printed.
    pub text: String,
    /// Whether it meets the limit.
    pub met: bool,
}

/// How one score compares with another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Standing {
    /// Better by more than the sampling noise.
    Better,
    /// Worse by more than the sampling noise.
    Worse,
    /// Within the sampling noise, or equal as printed.
    Indistinguishable,
}

/// How many standard errors apart two scores must be to differ. Trials pool few runs, so two would be too few.
const SIGNIFICANT_ERRORS: f64 = 3.0;

impl Score {
    /// The score for an objective of `test`.
    pub fn of(test: &str, result: &ObjectiveResult) -> Score {
        Score {
            test: test.into(),
            objective: result.key.clone(),
            direction: result.direction,
            value: result.value,
            error: result.uncertainty.map_or(0.0, |noise| noise.standard_error),
            text: result.value_text.clone(),
            met: result.met,
        }
    }

    /// The printed value, which a line break won't separate from its unit.
    pub fn unbroken_text(&self) -> String {
        self.text.replacen(' ', "\u{a0}", 1)
    }

    /// Whether both scores measure the same thing.
    pub fn has_same_objective(&self, other: &Score) -> bool {
        (&self.test, &self.objective, self.direction) == (&other.test, &other.objective, other.direction)
    }

    /// How this score compares with another for the same objective.
    pub fn standing(&self, other: &Score) -> Standing {
        let noise = SIGNIFICANT_ERRORS * (self.error * self.error + other.error * other.error).sqrt();
        let is_close = self.text == other.text || (self.value - other.value).abs() <= noise;
        // A value that stands for "never" has a huge error, but missing the limit still counts as worse.
        if is_close && self.met == other.met {
            Standing::Indistinguishable
        } else if (self.value < other.value) == (self.direction == Direction::AtMost) {
            Standing::Better
        } else {
            Standing::Worse
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn score(direction: Direction, value: f64, error: f64) -> Score {
        let (test, objective) = ("t".into(), "o".into());
        Score { test, objective, direction, value, error, text: format!("{value:.1}"), met: true }
    }

    #[test]
    fn the_direction_decides_which_value_is_better() {
        let standing = |direction| score(direction, 1.0, 0.0).standing(&score(direction, 2.0, 0.0));
        assert_eq!(standing(Direction::AtMost), Standing::Better);
        assert_eq!(standing(Direction::AtLeast), Standing::Worse);
    }

    #[test]
    fn differences_within_noise_or_rounding_are_indistinguishable() {
        let standing =
            |value, error| score(Direction::AtMost, value, error).standing(&score(Direction::AtMost, 10.0, 0.0));
        assert_eq!(standing(12.9, 1.0), Standing::Indistinguishable);
        assert_eq!(standing(13.1, 1.0), Standing::Worse);
        assert_eq!(standing(10.01, 0.0), Standing::Indistinguishable);
    }

    #[test]
    fn a_missed_limit_is_worse_however_noisy() {
        let never = Score { met: false, ..score(Direction::AtMost, 1e10, 1e10) };
        assert_eq!(never.standing(&score(Direction::AtMost, 70.0, 2.0)), Standing::Worse);
    }
}
