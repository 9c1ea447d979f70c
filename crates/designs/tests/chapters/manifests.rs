//! Every manifest is complete, and everything derived from it agrees with it.

use design_schema::manifest::StepKind;
use designs::DESIGNS;
use judge::worksheet::Sheet;
use std::path::{Path, PathBuf};

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

#[test]
fn every_manifest_is_valid_and_numbers_are_unique() {
    let mut numbers: Vec<u32> = DESIGNS
        .iter()
        .map(|d| d.manifest().expect("a valid manifest").number)
        .collect();
    let all = numbers.len();
    numbers.dedup();
    assert_eq!(
        numbers.len(),
        all,
        "two designs have one number, or they are not in order"
    );
}

#[test]
fn day_blocks_and_study_minutes_add_up() {
    for design in DESIGNS {
        let m = design.manifest().unwrap();
        let steps: u32 = m.steps.iter().map(|s| s.minutes).sum();
        assert!(
            m.self_study_minutes >= steps,
            "{}: the steps alone take {steps} minutes",
            m.folder()
        );
        let day = m.steps.iter().find(|s| s.kind == m.day_step).unwrap();
        assert!(
            day.minutes <= 15,
            "{}: the day step takes {} minutes",
            m.folder(),
            day.minutes
        );
    }
}

#[test]
fn worksheets_ask_the_manifests_questions_in_the_manifests_words() {
    for design in DESIGNS {
        let m = design.manifest().unwrap();
        for room in ["exercises", "solutions"] {
            let path = workspace().join(room).join(m.folder()).join("worksheet.toml");
            let text = std::fs::read_to_string(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
            Sheet::read(&text, &m.folder(), &m.questions).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
            // The comments are wrapped; compare them as running text.
            let comments: Vec<&str> = text
                .lines()
                .filter_map(|l| l.strip_prefix('#'))
                .flat_map(str::split_whitespace)
                .collect();
            let running = comments.join(" ").to_lowercase();
            for q in &m.questions {
                assert!(
                    running.contains(&q.text.to_lowercase()),
                    "{}: the worksheet does not ask {:?}",
                    q.id,
                    q.text
                );
                // Listing the mechanisms before the commit would give away half of the answer.
                for x in &q.mechanisms {
                    assert!(
                        !running.contains(&x.text.to_lowercase()),
                        "{}: the worksheet tells {:?}",
                        q.id,
                        x.text
                    );
                }
            }
        }
    }
}

#[test]
fn every_step_has_its_file_and_its_test() {
    for design in DESIGNS {
        let m = design.manifest().unwrap();
        for step in &m.steps {
            let name = m.step_name(step.kind).unwrap();
            let folder = workspace().join("exercises").join(m.folder());
            assert!(
                folder.join("tests").join(format!("{name}.rs")).is_file(),
                "no test of {name}"
            );
            if step.kind != StepKind::Predict {
                assert!(
                    folder.join("src").join(format!("{name}.rs")).is_file(),
                    "no starter of {name}"
                );
            }
            assert!(step.hints.iter().all(|h| h.len() > 20), "{name}: a hint is empty");
        }
    }
}

/// A learner's verdict must not wait for unoptimised code, and `"*"` in a profile does not reach workspace members.
#[test]
fn the_simulators_crates_are_optimised_in_every_profile() {
    let text = std::fs::read_to_string(workspace().join("Cargo.toml")).unwrap();
    let manifest: toml::Table = text.parse().unwrap();
    let designs = DESIGNS.iter().map(|d| format!("{}-design", d.manifest().unwrap().slug));
    for name in designs.chain(["sim", "models", "design-kit", "system-sim"].map(String::from)) {
        for profile in ["dev", "wasm"] {
            let package = manifest["profile"][profile]["package"].get(&name);
            let level = package.and_then(|package| package.get("opt-level"));
            let may_favour_size = profile == "dev" && (name.ends_with("-design") || name == "design-kit");
            let is_optimised =
                |level: &toml::Value| level.as_integer() == Some(3) || (may_favour_size && level.as_str() == Some("s"));
            // Formulas are a negligible part of a lab's run time.
            let is_exempt = (profile, name.as_str()) == ("wasm", "models");
            assert!(
                is_exempt || level.is_some_and(is_optimised),
                "set `opt-level = 3` for {name} in [profile.{profile}.package]"
            );
        }
    }
}

#[test]
fn prediction_hints_contain_no_formulas() {
    // The next step asks the learner to write the formulas.
    for design in DESIGNS {
        let m = design.manifest().unwrap();
        let predict = m.steps.iter().find(|s| s.kind == StepKind::Predict);
        for hint in predict.iter().flat_map(|s| &s.hints) {
            let signs: Vec<char> = hint.chars().filter(|c| "×÷^=*/−+".contains(*c)).collect();
            // A unit may contain a slash: MB/s.
            assert!(
                signs.iter().all(|c| *c == '/') && !hint.contains(" / "),
                "{}: {hint:?} has the signs {signs:?}",
                m.folder()
            );
        }
    }
}
