//! The worksheet: one list of questions a design, answered by 90 % intervals.

mod read;
mod slips;
#[cfg(test)]
mod tests;

use crate::text::plain_blanks;
use serde::{Deserialize, Serialize};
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
    /// The axis in words.
    pub fn words(self) -> &'static str {
        match self {
            Axis::Cost => "Cost",
            Axis::Performance => "Performance",
            Axis::Failure => "Behaviour under failure",
        }
    }

    /// The axis in words, within a sentence.
    pub fn in_a_sentence(self) -> &'static str {
        match self {
            Axis::Cost => "cost",
            Axis::Performance => "performance",
            Axis::Failure => "behaviour under failure",
        }
    }
}

/// One way in which a prediction can go wrong; exactly one of a question's is right.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Mechanism {
    /// Key that the worksheet names.
    pub key: String,
    /// What a person reads.
    pub text: String,
    /// Is it the one that explains the number?
    #[serde(default)]
    pub right: bool,
}

/// How a question's number is scored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Scale {
    /// A positive number, on a logarithmic scale; an interval may span a factor of ten.
    #[default]
    Ratio,
    /// A share in percent; an interval may span 40 points.
    Share,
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

/// A place in a worksheet: the question that stands there, and those that stood there before. A sheet that has one of them was asked that
/// one.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Item {
    /// What is asked today.
    #[serde(flatten)]
    pub question: Question,
    /// What was asked before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<Question>,
}

impl Deref for Item {
    type Target = Question;

    fn deref(&self) -> &Question {
        &self.question
    }
}

/// What a list of questions is made of: [`Question`]s that never changed, or [`Item`]s.
pub trait Asks {
    /// What is asked today.
    fn question(&self) -> &Question;
    /// What was asked in its place before.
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

/// Every question that a design asks or asked, each before those that stood in its place.
pub fn ever<Q: Asks>(questions: &[Q]) -> impl Iterator<Item = &Question> {
    questions
        .iter()
        .flat_map(|q| std::iter::once(q.question()).chain(q.former()))
}

/// The list that somebody was asked who `has` something under these keys: a former question stands where what took its place does not.
pub fn asked<Q: Asks>(questions: &[Q], has: impl Fn(&str) -> bool) -> Vec<&Question> {
    let of = |q| ever(std::slice::from_ref(q)).find(|q| has(&q.id));
    questions.iter().map(|q| of(q).unwrap_or(q.question())).collect()
}

impl Question {
    /// Checks that the question can be asked.
    ///
    /// # Errors
    /// Says what is missing.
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

/// Largest factor from low to high of an answer on a ratio scale.
pub const WIDEST_FACTOR: f64 = 10.0;
/// Most points from low to high of an answer that is a share.
pub const WIDEST_POINTS: f64 = 40.0;
/// Version of the file format.
pub const SCHEMA: u32 = 1;

/// A 90 % interval, in the question's unit. In the file it is `[low, high]`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    /// Low end.
    pub low: f64,
    /// High end.
    pub high: f64,
}

/// Where the truth lies, seen from an interval.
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
    /// Where `truth` lies.
    pub fn side(&self, truth: f64) -> Side {
        if truth < self.low {
            Side::Below
        } else if truth > self.high {
            Side::Above
        } else {
            Side::Inside
        }
    }

    /// Checks that an answer says something that could be wrong.
    ///
    /// # Errors
    /// One sentence: what is wrong with it.
    pub fn check(&self, scale: Scale) -> Result<(), String> {
        let Interval { low, high } = *self;
        if !(low.is_finite() && high.is_finite()) {
            return Err("low and high must be numbers".into());
        }
        match scale {
            Scale::Ratio if low <= 0.0 => return Err("low must be greater than 0".into()),
            Scale::Share if low < 0.0 => return Err("a percentage cannot be negative".into()),
            _ => {}
        }
        if low > high {
            return Err(format!(
                "low is greater than high; put the smaller number first: [{high}, {low}]"
            ));
        }
        match scale {
            Scale::Ratio if high > low * WIDEST_FACTOR => {
                Err("wider than a factor of ten; narrow the interval so that high is at most 10× low".into())
            }
            Scale::Share if high > 100.0 => Err("a percentage cannot exceed 100%".into()),
            Scale::Share if high - low > WIDEST_POINTS => {
                Err("wider than 40 percentage points; narrow the interval".into())
            }
            _ => Ok(()),
        }
    }
}

/// One answer of a sheet.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    /// The question's key.
    pub id: String,
    /// The 90 % interval, when there is one.
    pub answer: Option<Interval>,
    /// Why, in the reader's words.
    pub reason: String,
    /// After a miss: the key of the mechanism that explains it.
    pub mechanism: String,
    /// The first commit, which is the one that is scored.
    pub first: Option<Interval>,
}

impl Answer {
    /// What is judged: the first commit where there is one, the answer otherwise.
    pub fn judged(&self) -> Option<Interval> {
        self.first.or(self.answer)
    }
}

/// A worksheet as read from `worksheet.toml`.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheet {
    /// Folder of the design.
    pub design: String,
    /// One answer a question that it was asked, in their order.
    pub answers: Vec<Answer>,
    /// The free text: strongest and weakest point, swap, decision, when it reverses.
    pub verdict: FreeText,
}

/// The sheet's free text.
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
    /// Reads a sheet and holds it against the design's questions.
    ///
    /// # Errors
    /// Everything that is wrong, a line each: the line of the file, what it is, and what it should look like.
    pub fn parse(text: &str, design: &str, questions: &[Question]) -> Result<Sheet, String> {
        Sheet::read(text, design, questions)
    }

    /// The same, against the former questions where it was asked these.
    ///
    /// # Errors
    /// As for [`Sheet::parse`].
    pub fn read(text: &str, design: &str, questions: &[impl Asks]) -> Result<Sheet, String> {
        read::sheet(&plain_blanks(text), design, questions)
    }

    /// Those of a design's questions that this sheet answers: one for each of its answers.
    pub fn asked<'q>(&self, questions: &'q [impl Asks]) -> Vec<&'q Question> {
        asked(questions, |id| self.answer(id).is_some())
    }

    /// The answer to a question, if the sheet was asked it.
    pub fn answer(&self, id: &str) -> Option<&Answer> {
        self.answers.iter().find(|a| a.id == id)
    }

    /// Is every question committed?
    pub fn committed(&self) -> bool {
        !self.answers.is_empty() && self.answers.iter().all(|a| a.first.is_some())
    }

    /// How many questions have something to judge.
    pub fn answered(&self) -> usize {
        self.answers.iter().filter(|a| a.judged().is_some()).count()
    }

    /// Why the sheet cannot be committed yet: one sentence a question, in order. Empty when it can.
    pub fn refusals(&self, questions: &[impl Asks]) -> Vec<String> {
        self.refusals_in("", questions)
    }

    /// The same for a sheet that was read from this text: an answer whose digits have two readings is refused, too, since a first
    /// commit is never changed.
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
                        out.push(format!("{}: {why}", q.id));
                    }
                }
            }
        }
        out
    }
}

/// What is wrong with a text that is no TOML, as [`Sheet::parse`] says it; `None` when it is TOML.
pub fn no_toml(text: &str) -> Option<String> {
    let text = plain_blanks(text);
    let error = toml::de::DeTable::parse(&text).err()?;
    Some(slips::told(slips::syntax(&text, &error).0))
}

/// How a committed sheet compares with the truth, without telling it.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// For each question, in order: where the truth lies.
    pub sides: Vec<(String, Side)>,
    /// Misses.
    pub missed: usize,
    /// Misses whose right mechanism is picked.
    pub explained: usize,
}

impl Outcome {
    /// Holds a sheet against the truths, one for each question that it was asked, in the question's unit.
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

    /// Is every miss explained?
    pub fn passes(&self) -> bool {
        self.explained == self.missed
    }
}
