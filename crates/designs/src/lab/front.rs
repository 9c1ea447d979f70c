//! What a lab shows at first sight: what is compared, how it went, and the few knobs and situations that decide it. All else is folded.

use super::{Fact, Knob, Lab, read_knobs};
use serde::Serialize;

/// What a lab shows first.
pub struct Front {
    /// The result in large print: the key of the first side's fact. The other side's stands in the same row.
    pub result: &'static str,
    /// What is read after the number: `of the users are served`.
    pub says: fn(&Seen<'_>) -> &'static str,
    /// Key of the figure beside it.
    pub figure: &'static str,
    /// What the two sides are called, where the heads of the table do not say enough.
    pub sides: fn(&Seen<'_>) -> Option<[String; 2]>,
    /// How it went, in one sentence.
    pub how: fn(&Seen<'_>) -> String,
    /// The knobs that choose the rules: one for each side, or none where these are fixed.
    pub rules: &'static [&'static str],
    /// The other knobs that decide the lesson.
    pub knobs: &'static [&'static str],
    /// Knobs that do something only at times, and whether they do while the others stand as they do.
    pub used: fn(&Seen<'_>) -> Vec<(&'static str, bool)>,
    /// Situations by name.
    pub scenes: &'static [Scene],
}

impl Front {
    /// A lab that says nothing of its own: the first row of its results, its first figure and settings.
    pub const PLAIN: Front = Front {
        result: "",
        says: |_| "",
        figure: "",
        sides: |_| None,
        how: |_| String::new(),
        rules: &[],
        knobs: &[],
        used: |_| Vec::new(),
        scenes: &[],
    };
}

/// A situation by name.
pub struct Scene {
    /// A few words that give no lesson away: `every leaf slow`.
    pub name: &'static str,
    /// The knobs that differ from how the lab opens, as typed.
    pub knobs: &'static [(&'static str, &'static str)],
    /// Questions of the worksheet that it answers nearly as well as the longer run that they rest on: `(result, key of the question)`.
    pub nearly: &'static [(&'static str, &'static str)],
    /// The key it had in an earlier release, which `cargo learn lab --scenario` still accepts.
    pub former_key: Option<&'static str>,
}

impl Scene {
    /// A situation that answers what it answers exactly.
    pub const fn new(name: &'static str, knobs: &'static [(&'static str, &'static str)]) -> Scene {
        Scene { name, knobs, nearly: &[], former_key: None }
    }

    /// Keeps the key of a renamed scenario working: `Scene::new("steady state", …).formerly("an-ordinary-day")`.
    pub const fn formerly(mut self, key: &'static str) -> Scene {
        self.former_key = Some(key);
        self
    }

    /// The same, which answers these questions nearly as well as the longer run that they rest on: `(result, key of the question)`.
    pub const fn nearly(mut self, answers: &'static [(&'static str, &'static str)]) -> Scene {
        self.nearly = answers;
        self
    }

    /// What is typed, and stands in addresses: `every-leaf-slow`.
    pub fn key(&self) -> String {
        self.name.to_lowercase().replace(' ', "-")
    }

    /// One value a knob.
    fn values(&self, lab: &dyn Lab) -> Vec<f64> {
        read_knobs(lab, self.knobs.iter().copied()).unwrap_or_else(|e| panic!("scenario “{}”: {e}", self.name))
    }
}

/// A run as it is seen: where the knobs stand, and what came of it so far.
#[derive(Clone, Copy)]
pub struct Seen<'a> {
    /// The knobs.
    pub knobs: &'static [Knob],
    /// One value a knob.
    pub values: &'a [f64],
    /// The numbers.
    pub facts: &'a [Fact],
}

impl Seen<'_> {
    /// Where a knob stands.
    ///
    /// # Panics
    /// When the lab has no such knob.
    pub fn at(&self, knob: &str) -> f64 {
        let place = self.knobs.iter().position(|k| k.name == knob);
        self.values[place.unwrap_or_else(|| panic!("the lab has no parameter {knob}"))]
    }

    /// Does one of these knobs stand at one of these values?
    pub fn any(&self, knobs: &[&str], at: &[f64]) -> bool {
        knobs.iter().any(|k| at.contains(&self.at(k)))
    }

    fn fact(&self, key: &str) -> Option<&Fact> {
        self.facts.iter().find(|f| f.key == key)
    }

    /// A result; not a number where there is none.
    pub fn value(&self, key: &str) -> f64 {
        self.fact(key).map_or(f64::NAN, |f| f.value)
    }

    /// A result as a sentence has it: with the words that stand before it, and three digits that count.
    pub fn text(&self, key: &str) -> String {
        let Some(fact) = self.fact(key) else {
            return "–".into();
        };
        let few = |digits: &usize| {
            let shift = libm::pow(10.0, *digits as f64);
            ((fact.value * shift).round() / shift - fact.value).abs() < 0.005 * fact.value.abs()
        };
        let digits = (0..fact.digits).find(few).unwrap_or(fact.digits);
        let long = if fact.value >= 10_000.0 { 100.0 } else { 1.0 };
        let text = figures::number((fact.value / long).round() * long, 0, fact.unit);
        let text = if digits == 0 {
            text
        } else {
            figures::number(fact.value, digits, fact.unit)
        };
        match fact.place.as_ref().map_or("", |p| p.note) {
            "" => text,
            note => format!("{note} {text}"),
        }
    }

    /// A result under another name.
    pub fn named(&self, key: &str, name: &str) -> Option<Fact> {
        Some(Fact { key: name.into(), ..self.fact(key)?.clone() })
    }
}

/// What a run shows at first sight, beside its picture.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Glance {
    /// What the two sides are called.
    pub sides: Vec<String>,
    /// What is read after the number in large print.
    pub says: &'static str,
    /// How it went, in one sentence.
    pub how: String,
    /// Knobs that do nothing while the others stand as they do.
    pub idle: Vec<&'static str>,
    /// What it answers of the worksheet.
    pub answers: Vec<Fact>,
}

/// A glance at a run of a lab: at its numbers, and at the heads of its two columns.
pub fn glance(lab: &dyn Lab, values: &[f64], facts: &[Fact], heads: &[String]) -> Glance {
    let front = lab.front();
    let seen = Seen { knobs: lab.knobs(), values, facts };
    let scene = front.scenes.iter().find(|s| s.values(lab) == values);
    let answers = scene.into_iter().flat_map(|scene| {
        let own = lab.answers().iter().filter(|a| a.values(lab) == values);
        let nearly = scene.nearly.iter().filter_map(|(key, name)| seen.named(key, name));
        own.filter_map(|a| a.read(&seen)).chain(nearly)
    });
    let idle = (front.used)(&seen).into_iter().filter(|(_, used)| !used);
    Glance {
        sides: (front.sides)(&seen).map_or_else(|| heads.to_vec(), Into::into),
        says: (front.says)(&seen),
        how: (front.how)(&seen),
        idle: idle.map(|(name, _)| name).collect(),
        // Early in a run a ratio may have nothing below its line yet.
        answers: answers.filter(|f| f.value.is_finite()).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::DESIGNS;
    use crate::lab::{Picture, SEED};
    use std::collections::BTreeSet;

    fn run(lab: &dyn Lab, values: &[f64]) -> Picture {
        let mut run = lab.start(values, SEED);
        while run.advance(1 << 22) {}
        run.picture(720.0)
    }

    fn glance_at(lab: &dyn Lab, values: &[f64], picture: &Picture) -> Glance {
        glance(lab, values, &picture.facts, &picture.table.head[1..])
    }

    #[test]
    fn a_front_names_what_the_lab_has() {
        for design in DESIGNS {
            let (lab, front) = (design.lab, design.lab.front());
            let has = |name: &&str| lab.knobs().iter().any(|k| k.name == *name);
            let chosen: BTreeSet<_> = front.rules.iter().chain(front.knobs).collect();
            assert!(chosen.iter().all(|name| has(name)), "{}", lab.title());
            assert!((2..=5).contains(&chosen.len()), "{}: two to five controls", lab.title());
            assert!([0, 2].contains(&front.rules.len()), "{}: a rule a side", lab.title());
            assert!(
                (3..=5).contains(&front.scenes.len()),
                "{}: three to five scenes",
                lab.title()
            );
            let keys: BTreeSet<String> = front.scenes.iter().map(Scene::key).collect();
            assert_eq!(keys.len(), front.scenes.len(), "{}: a name for each scene", lab.title());
            let opens = front
                .scenes
                .iter()
                .any(|s| s.values(lab) == read_knobs(lab, []).unwrap());
            assert!(opens, "{}: the lab opens in one of its scenes", lab.title());
        }
    }

    #[test]
    #[ignore = "slow: simulates every design"]
    fn every_scene_says_how_it_went_and_answers_what_the_worksheet_asks() {
        for design in DESIGNS {
            let (lab, front) = (design.lab, design.lab.front());
            let truths = (design.answers)();
            for scene in front.scenes {
                let values = scene.values(lab);
                let picture = run(lab, &values);
                let glance = glance_at(lab, &values, &picture);
                let said = format!("{}, {}: {glance:?}", lab.title(), scene.name);
                assert!(
                    glance.how.ends_with('.') && !glance.how.contains(['–', '\n']) && !glance.how.contains("NaN"),
                    "{said}"
                );
                assert!(
                    glance.how.chars().count() <= 180 && glance.how.matches(". ").count() == 0,
                    "one sentence: {said}"
                );
                assert!(picture.facts.iter().any(|f| f.key == front.result), "{said}");
                assert!(picture.figures.iter().any(|f| f.key == front.figure), "{said}");
                for answer in glance.answers {
                    // A question may rest on a longer run than the lab's.
                    let truth = truths
                        .iter()
                        .find(|t| t.key == answer.key)
                        .expect("a question's fact")
                        .value;
                    assert!((answer.value - truth).abs() <= 0.05 * truth, "{truth}; {said}");
                }
            }
        }
    }

    /// A knob that is not shown changes nothing, and one that stands in front is always there.
    #[test]
    #[ignore = "slow: simulates every design"]
    fn what_is_idle_does_nothing() {
        for design in DESIGNS {
            let (lab, front) = (design.lab, design.lab.front());
            let place = |name: &str| lab.knobs().iter().position(|k| k.name == name).expect("a knob");
            for scene in front.scenes {
                let values = scene.values(lab);
                let picture = run(lab, &values);
                for idle in glance_at(lab, &values, &picture).idle {
                    assert!(!front.rules.contains(&idle), "{idle}");
                    let knob = &lab.knobs()[place(idle)];
                    for end in [knob.min, knob.max] {
                        let mut turned = values.clone();
                        turned[place(idle)] = end;
                        assert_eq!(
                            run(lab, &turned).facts,
                            picture.facts,
                            "{}, {}: {idle} = {end}",
                            lab.title(),
                            scene.name
                        );
                    }
                }
            }
        }
    }
}
