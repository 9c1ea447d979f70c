//! Says what a passing answer pays, beside the figures of a passing answer that pays differently.

use crate::after_pass::{ObjectiveId, Price};
use crate::report::Report;
use crate::score::{Score, Standing};
use crate::text;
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

/// The alternative that improves most on one of `own`, and gives up least for it. Otherwise, the one that pays most.
///
/// Preferring an improvement means that a price is never left looking unavoidable when a stored answer avoids it.
fn most_different<'a>(own: &[Score], alternatives: &'a [Alternative]) -> Option<&'a Alternative> {
    let largest = |standing| {
        let gaps = alternatives
            .iter()
            .flat_map(|other| gaps(own, other, standing).map(move |(score, gap)| (other, score, gap)));
        gaps.max_by(|a, b| a.2.total_cmp(&b.2))
    };
    let Some((_, best, _)) = largest(Standing::Better) else {
        return largest(Standing::Worse).map(|(other, ..)| other);
    };
    let matches_best = |other: &&Alternative| {
        gaps(own, other, Standing::Better)
            .any(|(score, _)| score.has_same_objective(best) && score.standing(best) != Standing::Worse)
    };
    let total = |other, standing| gaps(own, other, standing).map(|(_, gap)| gap).sum::<f64>();
    let net_loss = |other| total(other, Standing::Worse) - total(other, Standing::Better);
    let candidates = alternatives.iter().filter(matches_best);
    candidates.min_by(|a, b| net_loss(a).total_cmp(&net_loss(b)))
}

/// The scores of `other` that have this standing against `own`, each with the difference as a share of the larger value.
fn gaps<'a>(own: &[Score], other: &'a Alternative, standing: Standing) -> impl Iterator<Item = (&'a Score, f64)> {
    other.scores.iter().filter_map(move |score| {
        let own = own.iter().find(|own| own.has_same_objective(score))?;
        // `min` also turns the NaN of an infinite value into the largest gap.
        let gap = ((score.value - own.value).abs() / score.value.abs().max(own.value.abs())).min(1.0);
        (score.standing(own) == standing).then_some((score, gap))
    })
}
