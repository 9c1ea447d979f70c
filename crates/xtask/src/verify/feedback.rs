//! Checks the parts of `design.toml` that learners see after a verdict: prices, scorecards, claims and rebuttals.

use super::Problem;
use crate::steps::Entry;
use design_schema::manifest::{Manifest, Step, ever};
use design_schema::scorecard::{Claim, Role};
use judge::after_pass::Price;
use judge::price::measures;

pub(super) fn check(entry: &Entry, out: &mut Vec<Problem>) {
    for step in &entry.manifest.steps {
        let kind = step.kind.word();
        out.extend(
            step_problems(step)
                .into_iter()
                .map(|why| format!("design.toml, step {kind}: {why}")),
        );
    }
    out.extend(rebuttal_problems(&entry.manifest));
}

fn step_problems(step: &Step) -> Vec<String> {
    let (scorecard, claim) = match (&step.scorecard, &step.claim, step.kind.has_scorecard()) {
        (None, None, false) => return Vec::new(),
        (Some(scorecard), Some(claim), true) => (scorecard, claim),
        (_, _, true) => return vec!["add [steps.scorecard] and [steps.claim]; see docs/authoring.md".into()],
        (_, _, false) => return vec!["only choose and operate steps have a scorecard and a claim".into()],
    };
    let mut problems = Vec::new();
    match step.price() {
        None => problems.push("add [steps.price]; see docs/authoring.md".into()),
        Some(Price { yours, .. }) if measures(&yours).len() < 2 => {
            problems.push(
                "the price must name what the answer achieves and what it costs, each as {test.objective}".into(),
            );
        }
        Some(Price { yours, other }) if !other.is_empty() && measures(&yours) != measures(&other) => {
            problems.push("the price's `other` must name the same measures as `yours`, or it would hide a cost".into());
        }
        Some(_) => {}
    }
    let count = |role| scorecard.compare.iter().filter(|rival| rival.role == role).count();
    if count(Role::Naive) != 1 || !(2..=3).contains(&count(Role::Production)) || count(Role::Reference) != 0 {
        problems.push("`compare` must list one naive answer and two or three production answers".into());
    }
    if !scorecard.compare.iter().any(|rival| rival.name == claim.against) {
        problems.push(format!(
            "the claim is against {:?}, which is not a name in `compare`",
            claim.against
        ));
    }
    let length = claim.question.chars().count();
    if length > Claim::MAX_QUESTION_CHARS {
        problems.push(format!(
            "the claim's question has {length} characters; shorten it to {} so that the claim fits on six lines",
            Claim::MAX_QUESTION_CHARS
        ));
    }
    problems
}

/// Every wrong mechanism needs a rebuttal, and nothing else may have one.
fn rebuttal_problems(manifest: &Manifest) -> Vec<Problem> {
    let wrong: Vec<(&String, &String)> = ever(&manifest.questions)
        .flat_map(|question| {
            question
                .mechanisms
                .iter()
                .filter(|m| !m.right)
                .map(|m| (&question.id, &m.key))
        })
        .collect();
    let rebutted: Vec<(&String, &String)> = manifest
        .why_wrong
        .iter()
        .flat_map(|(id, by_key)| by_key.keys().map(move |key| (id, key)))
        .collect();
    let missing = wrong
        .iter()
        .filter(|pair| !rebutted.contains(pair))
        .map(|(id, key)| format!("design.toml: under [why-wrong.{id}], add a sentence on why `{key}` is wrong"));
    let stray = rebutted.iter().filter(|pair| !wrong.contains(pair)).map(|(id, key)| {
        format!("design.toml: [why-wrong.{id}] has `{key}`, which is not a wrong mechanism; remove it")
    });
    missing.chain(stray).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use design_schema::manifest::StepKind;

    fn manifest() -> Manifest {
        Manifest::parse(include_str!("../../../designs/04-retry-storm/design.toml")).unwrap()
    }

    #[test]
    fn an_incomplete_scorecard_or_claim_is_reported() {
        let mut step = manifest()
            .steps
            .into_iter()
            .find(|step| step.kind == StepKind::Operate)
            .unwrap();
        assert_eq!(step_problems(&step), [""; 0]);
        step.scorecard.as_mut().unwrap().compare.clear();
        step.claim.as_mut().unwrap().question = "?".repeat(Claim::MAX_QUESTION_CHARS + 1);
        assert_eq!(step_problems(&step).len(), 3);
        step.claim = None;
        assert!(step_problems(&step)[0].starts_with("add [steps.scorecard]"));
    }

    #[test]
    fn rebuttals_must_match_the_wrong_mechanisms() {
        let mut manifest = manifest();
        assert_eq!(rebuttal_problems(&manifest), [""; 0]);
        let rebuttals = manifest.why_wrong.values_mut().next().unwrap();
        let (key, text) = rebuttals.pop_first().unwrap();
        rebuttals.insert("typo".into(), text);
        let problems = rebuttal_problems(&manifest);
        assert!(
            problems[0].contains(&key) && problems[1].contains("`typo`"),
            "{problems:?}"
        );
    }
}
