//! Defines, validates and scores worksheets: a design's questions, each answered with a 90% interval.

mod backslashes;
mod commas;
mod diagnostics;
mod marking;
mod read;
#[cfg(test)]
mod tests;

use crate::text::plain_blanks;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use std::ops::Deref;

/// The three axes, always in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Axis {
    /// Machines, bytes stored and moved, people, money.
    Cost,
    /// Latency distribution, throughput, staleness.
    Performance,
    /// What breaks, how much, for how long, who notices, what is lost.
    Failure,
}

impl Axis {
    /// The display name.
    pub fn words(self) -> &'static str {
        match self {
            Axis::Cost => "Cost",
            Axis::Performance => "Performance",
            Axis::Failure => "Behaviour under failure",
        }
    }

    /// The display name for use within a sentence.
    pub fn in_a_sentence(self) -> &'static str {
        match self {
            Axis::Cost => "cost",
            Axis::Performance => "performance",
            Axis::Failure => "behaviour under failure",
        }
    }
}

/// A candidate explanation for a missed prediction. Each question has exactly one correct mechanism.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Mechanism {
    /// The key used in the worksheet.
    pub key: String,
    /// The display text.
    pub text: String,
    /// Whether this is the correct explanation.
    #[serde(default)]
    pub right: bool,
}

/// Why each wrong mechanism is wrong, by question id and then by mechanism key.
pub type Rebuttals = BTreeMap<String, BTreeMap<String, String>>;

/// How a question's number is scored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Scale {
    /// An amount, on a logarithmic scale; an interval may span a factor of ten, or 0 to [`WIDEST_FROM_ZERO`].
    #[default]
    Ratio,
    /// A percentage; an interval may span 40 percentage points.
    Share,
}

impl Scale {
    /// How wide an interval may be, as a sentence for the learner.
    pub fn width_rule(self) -> &'static str {
        match self {
            Scale::Ratio => "The high value can be at most 10 times the low value, or at most 5 if the low value is 0.",
            Scale::Share => "The two values can be at most 40 percentage points apart.",
        }
    }
}

/// One question of a worksheet.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    /// Key, `snake_case`.
    pub id: String,
    /// Axis.
    pub axis: Axis,
    /// The question, as one sentence.
    pub text: String,
    /// Unit of the answer.
    pub unit: String,
    /// How it is scored.
    #[serde(default)]
    pub scale: Scale,
    /// Key of the fact that answers it.
    pub fact: String,
    /// At least four mechanisms, exactly one right.
    pub mechanisms: Vec<Mechanism>,
}

/// A question and the earlier questions it replaced, which older worksheets may still answer.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Item {
    /// The current question.
    #[serde(flatten)]
    pub question: Question,
    /// The questions it replaced.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<Question>,
}

impl Deref for Item {
    type Target = Question;

    fn deref(&self) -> &Question {
        &self.question
    }
}

/// An entry in a question list: a [`Question`], or an [`Item`] with its history.
pub trait Asks {
    /// The current question.
    fn question(&self) -> &Question;
    /// The questions it replaced.
    fn former(&self) -> &[Question];
}

impl Asks for Question {
    fn question(&self) -> &Question {
        self
    }

    fn former(&self) -> &[Question] {
        &[]
    }
}

impl Asks for &Question {
    fn question(&self) -> &Question {
        self
    }

    fn former(&self) -> &[Question] {
        &[]
    }
}

impl Asks for Item {
    fn question(&self) -> &Question {
        &self.question
    }

    fn former(&self) -> &[Question] {
        &self.former
    }
}

/// Every current question, each followed by those it replaced.
pub fn ever<Q: Asks>(questions: &[Q]) -> impl Iterator<Item = &Question> {
    questions
        .iter()
        .flat_map(|q| std::iter::once(q.question()).chain(q.former()))
}

/// Selects the version of each question that a worksheet answers. A former question is used only if `has` accepts its
/// key and not the current one.
pub fn asked<Q: Asks>(questions: &[Q], has: impl Fn(&str) -> bool) -> Vec<&Question> {
    let of = |q| ever(std::slice::from_ref(q)).find(|q| has(&q.id));
    questions.iter().map(|q| of(q).unwrap_or(q.question())).collect()
}

impl Question {
    /// Validates the question's mechanisms.
    ///
    /// # Errors
    /// There are too few mechanisms, or not exactly one is correct.
    pub fn check(&self) -> Result<(), String> {
        if self.mechanisms.len() < 4 {
            return Err(format!(
                "question {} has {} mechanisms; it needs at least four",
                self.id,
                self.mechanisms.len()
            ));
        }
        let right = self.mechanisms.iter().filter(|m| m.right).count();
        if right != 1 {
            return Err(format!(
                "question {}: {right} mechanisms are marked right; exactly one must be",
                self.id
            ));
        }
        Ok(())
    }
}

/// The maximum ratio of high to low on a ratio scale.
pub const WIDEST_FACTOR: f64 = 10.0;
/// The maximum high end of an interval from zero on a ratio scale, in the question's unit. It is the same for every
/// question, so it says nothing about the result.
pub const WIDEST_FROM_ZERO: f64 = 5.0;
/// The part of the width rule that a worksheet's own header leaves out.
pub const ZERO_RULE: &str = "To predict none or almost none, use anything from [0, 0] to [0, 5].";
/// The maximum width of a percentage interval, in percentage points.
pub const WIDEST_POINTS: f64 = 40.0;
/// An interval exactly at a limit, such as 0.09 to 0.9, can exceed it in floating point.
pub(crate) const ROUNDING: f64 = 1e-9;
/// Version of the file format.
pub const SCHEMA: u32 = 1;

/// A 90% interval, in the question's unit. In the file it is `[low, high]`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    /// Low end.
    pub low: f64,
    /// High end.
    pub high: f64,
}

/// The position of the true value relative to an interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// Below the low end.
    Below,
    /// Inside.
    Inside,
    /// Above the high end.
    Above,
}

impl Interval {
    /// Checks that the interval is valid and narrow enough to be informative.
    ///
    /// # Errors
    /// One sentence: what is wrong with it.
    pub fn check(&self, scale: Scale) -> Result<(), String> {
        let Interval { low, high } = *self;
        if !(low.is_finite() && high.is_finite()) {
            return Err("low and high must be numbers".into());
        }
        match scale {
            Scale::Ratio if low.min(high) < 0.0 => return Err("a value cannot be negative".into()),
            Scale::Share if low < 0.0 => return Err("a percentage cannot be negative".into()),
            _ => {}
        }
        if low > high {
            return Err(format!(
                "low is greater than high; put the smaller number first: [{high}, {low}]"
            ));
        }
        match scale {
            Scale::Ratio if low == 0.0 && high > WIDEST_FROM_ZERO => Err(format!(
                "an interval from 0 can go up to {WIDEST_FROM_ZERO}; to go higher, make the low value at least a tenth of the high value"
            )),
            Scale::Ratio if low > 0.0 && high / low > WIDEST_FACTOR + ROUNDING => {
                Err("wider than a factor of ten; the high value can be at most 10 times the low value".into())
            }
            Scale::Share if high > 100.0 => Err("a percentage cannot exceed 100%".into()),
            Scale::Share if high - low > WIDEST_POINTS + ROUNDING => {
                Err("wider than 40 percentage points; narrow the interval".into())
            }
            _ => Ok(()),
        }
    }
}

/// One answer in a worksheet.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// The question's key.
    pub id: String,
    /// The 90% interval, when there is one.
    pub answer: Option<Interval>,
    /// Why, in the reader's words.
    pub reason: String,
    /// After a miss: the key of the mechanism that explains it.
    pub mechanism: String,
    /// The first commit, which is the one that is scored.
    pub first: Option<Interval>,
}

impl Answer {
    /// The interval to judge: the first commit if there is one, otherwise the current answer.
    pub fn judged(&self) -> Option<Interval> {
        self.first.or(self.answer)
    }
}

/// A worksheet as read from `worksheet.toml`.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheet {
    /// Folder of the design.
    pub design: String,
    /// One answer per question, in order.
    pub answers: Vec<Answer>,
    /// The free text: strongest and weakest point, swap, decision, when it reverses.
    pub verdict: FreeText,
}

/// The worksheet's free-text fields.
#[derive(Clone, Debug, Default, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields, default)]
pub struct FreeText {
    /// Strongest point, with axis and number.
    pub strongest: String,
    /// Weakest point, with axis and number.
    pub weakest: String,
    /// Answer to the swap question.
    pub swap: String,
    /// The verdict.
    pub decision: String,
    /// The condition that would reverse it.
    pub reverses_when: String,
}

impl Sheet {
    /// Parses a worksheet and validates it against the design's questions.
    ///
    /// # Errors
    /// One line per problem, with its line number and a suggested fix.
    pub fn parse(text: &str, design: &str, questions: &[Question]) -> Result<Sheet, String> {
        Sheet::read(text, design, questions)
    }

    /// Like [`Sheet::parse`], but also accepts answers to replaced questions.
    ///
    /// # Errors
    /// As for [`Sheet::parse`].
    pub fn read(text: &str, design: &str, questions: &[impl Asks]) -> Result<Sheet, String> {
        read::sheet(&plain_blanks(text), design, questions)
    }

    /// The question that corresponds to each answer.
    pub fn asked<'q>(&self, questions: &'q [impl Asks]) -> Vec<&'q Question> {
        asked(questions, |id| self.answer(id).is_some())
    }

    /// Looks up an answer by its question's key.
    pub fn answer(&self, id: &str) -> Option<&Answer> {
        self.answers.iter().find(|a| a.id == id)
    }

    /// Whether every answer is committed.
    pub fn committed(&self) -> bool {
        !self.answers.is_empty() && self.answers.iter().all(|a| a.first.is_some())
    }

    /// The number of questions that have an interval.
    pub fn answered(&self) -> usize {
        self.answers.iter().filter(|a| a.judged().is_some()).count()
    }

    /// The problems that block a commit, at most one per question, in order.
    pub fn refusals(&self, questions: &[impl Asks]) -> Vec<String> {
        self.refusals_in("", questions)
    }

    /// Like [`Sheet::refusals`], but also rejects ambiguous numbers in the source `text`, since a first commit is
    /// final.
    pub fn refusals_in(&self, text: &str, questions: &[impl Asks]) -> Vec<String> {
        let mut out = Vec::new();
        for (a, q) in self.answers.iter().zip(self.asked(questions)) {
            if a.first.is_none()
                && let Some(why) = read::ambiguity(text, q)
            {
                out.push(format!("{}: {why}", q.id));
                continue;
            }
            match a.judged() {
                None => out.push(format!("{}: no answer yet", q.id)),
                Some(i) => {
                    if let Err(why) = i.check(q.scale) {
                        let or_else = a.first.is_none().then(|| read::as_one_number(text, q)).flatten();
                        out.push(format!("{}: {why}{}", q.id, or_else.unwrap_or_default()));
                    }
                }
            }
        }
        out
    }
}

/// Describes TOML syntax errors as [`Sheet::parse`] does, or returns `None` if there are none.
pub fn no_toml(text: &str) -> Option<String> {
    let text = plain_blanks(text);
    let error = toml::de::DeTable::parse(&text).err()?;
    Some(diagnostics::render(&text, diagnostics::syntax(&text, &error).0))
}

/// The result of a committed worksheet, without the true values.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The position of the true value for each question, in order.
    pub sides: Vec<(String, Side)>,
    /// The number of misses.
    pub missed: usize,
    /// The number of misses for which the correct mechanism was chosen.
    pub explained: usize,
}

impl Outcome {
    /// Compares a worksheet with the true values, one per question and in that question's unit.
    pub fn of(sheet: &Sheet, questions: &[impl Asks], truths: &[f64]) -> Outcome {
        let mut outcome = Outcome { sides: Vec::new(), missed: 0, explained: 0 };
        for ((a, q), truth) in sheet.answers.iter().zip(sheet.asked(questions)).zip(truths) {
            let Some(interval) = a.judged() else { continue };
            let side = interval.side(*truth);
            if side != Side::Inside {
                outcome.missed += 1;
                let right = q.mechanisms.iter().any(|m| m.right && m.key == a.mechanism);
                outcome.explained += usize::from(right);
            }
            outcome.sides.push((a.id.clone(), side));
        }
        outcome
    }

    /// Whether every miss is explained.
    pub fn passes(&self) -> bool {
        self.explained == self.missed
    }
}
