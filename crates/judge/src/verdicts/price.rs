//! Says what a passing answer pays, beside the figures of a passing answer that pays differently.

use crate::after_pass::{ObjectiveId, Price};
use crate::report::{Direction, Report};
use crate::score::{Score, Standing};
use crate::{stats, text};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, ErrorKind};
use std::path::Path;

#[cfg(test)]
mod tests;

/// The generated file, next to `design.toml`, that lists each step's [`Alternative`]s by step kind (`operate`).
pub const PRICES_FILE: &str = "prices.toml";

/// What one stored passing answer gets on the measures of its step's price.
#[derive(Clone, Debug, PartialEq, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub struct Alternative {
    /// The stem of its file. It isn't shown, because it would give away the method.
    pub answer: String,
    /// One score for each measure.
    pub scores: Vec<Score>,
}

/// Reads a step's alternatives from a design's folder. A design that has no such file has none.
///
/// # Errors
/// The file can't be read, or is damaged.
pub fn read_alternatives(design: &Path, kind: &str) -> io::Result<Vec<Alternative>> {
    let source = match text::read(&design.join(PRICES_FILE)) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
        source => source?,
    };
    let mut by_step: BTreeMap<String, Vec<Alternative>> =
        toml::from_str(&source).map_err(|error| io::Error::new(ErrorKind::InvalidData, error))?;
    Ok(by_step.remove(kind).unwrap_or_default())
}

/// The measures that a sentence names.
pub fn measures(sentence: &str) -> BTreeSet<ObjectiveId> {
    let fields = pieces(sentence).filter_map(|(_, field)| field);
    fields.map(|field| id_of(field.trim_end_matches(NAME))).collect()
}

/// The results that a price is made of, or `None` if the reports lack one.
pub fn scores(price: &Price, reports: &[Report]) -> Option<Vec<Score>> {
    let score = |id: &ObjectiveId| {
        let report = reports.iter().find(|report| report.test == id.test)?;
        let result = report.objectives.iter().find(|result| result.key == id.objective)?;
        Some(Score::of(&id.test, result))
    };
    measures(&price.yours).iter().map(score).collect()
}

/// The price of the answer that passed with these reports, or `None` if its tests no longer measure that.
pub fn text(price: &Price, reports: &[Report], alternatives: &[Alternative]) -> Option<String> {
    let own = scores(price, reports)?;
    let yours = fill(&price.yours, &own, reports)?;
    let other = most_different(&own, alternatives).and_then(|other| fill(&price.other, &other.scores, reports));
    Some(format!("{yours} {}", other.unwrap_or_default()).trim_end().into())
}

/// Ends a field that stands for a measure's name and scenario, instead of its value.
const NAME: &str = ".name";

/// Splits a sentence into runs of text, each with the `{field}` that follows it.
fn pieces(sentence: &str) -> impl Iterator<Item = (&str, Option<&str>)> {
    sentence.split_inclusive('}').map(|piece| {
        let split = piece.strip_suffix('}').and_then(|piece| piece.split_once('{'));
        split.map_or((piece, None), |(words, field)| (words, Some(field)))
    })
}

fn id_of(field: &str) -> ObjectiveId {
    let (test, objective) = field.split_once('.').unwrap_or((field, ""));
    ObjectiveId { test: test.into(), objective: objective.into() }
}

fn fill(sentence: &str, scores: &[Score], reports: &[Report]) -> Option<String> {
    let value = |field: &str| {
        let ObjectiveId { test, objective } = id_of(field.trim_end_matches(NAME));
        if field.ends_with(NAME) {
            let report = reports.iter().find(|report| report.test == test)?;
            return Some(report.measure(report.objectives.iter().find(|result| result.key == objective)?));
        }
        let is_named = |score: &&Score| score.test == test && score.objective == objective;
        Some(scores.iter().find(is_named)?.unbroken_text())
    };
    let piece =
        |(words, field): (&str, Option<&str>)| Some(words.to_owned() + &field.map_or(Some(String::new()), value)?);
    pieces(sentence).map(piece).collect()
}

/// A smaller gain at no cost is less worth showing than a real choice.
const CLEAR_GAIN: f64 = 0.3;
/// A gain that is this share of another counts as equal to it.
const NEARLY: f64 = 0.9;

/// The alternative to show beside `own`.
///
/// One that is clearly better at little or no cost comes first, or the price would look unavoidable when it isn't. Next is the
/// one that gains most, with the smallest loss for that gain. Failing those, it is the one that pays most.
fn most_different<'a>(own: &[Score], alternatives: &'a [Alternative]) -> Option<&'a Alternative> {
    let gain = |other: &Alternative| gap(own, other, Standing::Better);
    let loss = |other: &Alternative| gap(own, other, Standing::Worse);
    let most = |measure: &dyn Fn(&Alternative) -> f64, is_eligible: &dyn Fn(&Alternative) -> bool| {
        let eligible = alternatives.iter().filter(|other| is_eligible(other));
        eligible.max_by(|a, b| measure(a).total_cmp(&measure(b)))
    };
    let largest_gain = alternatives.iter().map(gain).fold(0.0, f64::max);
    let gains_about_most = |other: &Alternative| gain(other) > largest_gain * NEARLY;
    most(&gain, &|other| {
        loss(other) <= gain(other) * (1.0 - NEARLY) && gain(other) >= CLEAR_GAIN
    })
    .or_else(|| most(&|other| gain(other) - loss(other), &gains_about_most))
    .or_else(|| most(&loss, &|other| loss(other) > 0.0))
}

/// How much better, or worse, `other` is: the sum of those differences, each as a share of the larger value.
fn gap(own: &[Score], other: &Alternative, standing: Standing) -> f64 {
    let gap = |score: &Score| {
        let own = own.iter().find(|own| own.has_same_objective(score))?;
        // `min` also turns the NaN of an infinite value into the largest gap.
        let gap = ((score.value - own.value).abs() / size(score).max(size(own))).min(1.0);
        (score.standing(own) == standing).then_some(gap)
    };
    other.scores.iter().filter_map(gap).sum()
}

/// A success rate is sized by its failures, or the step from 87% to 99% would look smaller than one from 10 s to 8 s.
fn size(score: &Score) -> f64 {
    let is_success_rate = score.direction == Direction::AtLeast && score.text.ends_with('%');
    stats::margin_scale(score.value, is_success_rate).abs()
}
