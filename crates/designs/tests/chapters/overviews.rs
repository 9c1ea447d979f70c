//! Every lab's overview is consistent with its knobs, facts and worksheet answers.

use designs::DESIGNS;
use designs::lab::{Headline, Lab, LabScenario, Picture, final_picture, glance, read_knobs};
use std::collections::BTreeSet;

fn glance_at(lab: &dyn Lab, values: &[f64], picture: &Picture) -> Headline {
    glance(lab, values, &picture.facts, &picture.table.head[1..])
}

#[test]
fn overviews_refer_to_existing_knobs() {
    for design in DESIGNS {
        let (lab, front) = (design.lab, design.lab.front());
        let has = |name: &&str| lab.knobs().iter().any(|k| k.name == *name);
        let chosen: BTreeSet<_> = front.policy_knobs.iter().chain(front.main_knobs).collect();
        assert!(chosen.iter().all(|name| has(name)), "{}", lab.title());
        assert!((2..=5).contains(&chosen.len()), "{}: two to five controls", lab.title());
        assert!(
            [0, 2].contains(&front.policy_knobs.len()),
            "{}: one policy knob per side",
            lab.title()
        );
        assert!(
            (3..=5).contains(&front.scenes.len()),
            "{}: three to five scenarios",
            lab.title()
        );
        let keys: BTreeSet<String> = front.scenes.iter().map(LabScenario::key).collect();
        assert_eq!(
            keys.len(),
            front.scenes.len(),
            "{}: a name for each scenario",
            lab.title()
        );
        let opens = front
            .scenes
            .iter()
            .any(|s| s.values(lab) == read_knobs(lab, []).unwrap());
        assert!(opens, "{}: the lab opens in one of its scenarios", lab.title());
    }
}

#[test]
#[ignore = "slow: simulates every design"]
fn every_scenario_has_a_summary_and_agrees_with_the_worksheet() {
    for design in DESIGNS {
        let (lab, front) = (design.lab, design.lab.front());
        let truths = (design.answers)();
        for scene in front.scenes {
            let values = scene.values(lab);
            let picture = final_picture(lab, &values);
            let glance = glance_at(lab, &values, &picture);
            let context = format!("{}, {}: {glance:?}", lab.title(), scene.name);
            assert!(
                glance.summary.ends_with('.')
                    && !glance.summary.contains(['–', '\n'])
                    && !glance.summary.contains("NaN"),
                "{context}"
            );
            assert!(
                glance.summary.chars().count() <= 180 && glance.summary.matches(". ").count() == 0,
                "one sentence: {context}"
            );
            assert!(picture.facts.iter().any(|f| f.key == front.headline_fact), "{context}");
            assert!(picture.figures.iter().any(|f| f.key == front.chart), "{context}");
            for answer in glance.answers {
                // A question may be answered from a longer run than the lab's.
                let truth = truths
                    .iter()
                    .find(|t| t.key == answer.key)
                    .expect("a question's fact")
                    .value;
                assert!((answer.value - truth).abs() <= 0.05 * truth, "{truth}; {context}");
            }
        }
    }
}

#[test]
#[ignore = "slow: simulates every design"]
fn inactive_knobs_have_no_effect() {
    for design in DESIGNS {
        let (lab, front) = (design.lab, design.lab.front());
        let place = |name: &str| lab.knobs().iter().position(|k| k.name == name).expect("a knob");
        for scene in front.scenes {
            let values = scene.values(lab);
            let picture = final_picture(lab, &values);
            for idle in glance_at(lab, &values, &picture).inactive_knobs {
                assert!(!front.policy_knobs.contains(&idle), "{idle}");
                let knob = &lab.knobs()[place(idle)];
                for end in [knob.min, knob.max] {
                    let mut turned = values.clone();
                    turned[place(idle)] = end;
                    assert_eq!(
                        final_picture(lab, &turned).facts,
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
