//! Tests replays. They are requested through environment variables, so the test binary runs itself as a subprocess.

use judge::attack::Attempt;
use judge::replay::{Lab, Replay, file};
use judge::trial::{Evidence, Objective, Trial};
use judge::verdict::TestId;
use judge::worksheet::Axis;
use judge::{at_least, at_most};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

fn attempt(test: &str, result: Result<u64, String>) {
    let place = TestId { step: "step5_attack".into(), test: test.into() };
    let lab = |load: &u64| Lab { knobs: Some(format!("load={load}")), otherwise: String::new() };
    Attempt::by("99-x", 3, place, || result).replay(lab, |load, seed| vec![*load, seed]);
}

/// A minimal implementation of `Evidence`.
struct Load(f64);

impl Evidence for Load {
    const FOLDER: &'static str = "99-x";
    const POOL: u64 = 3;
    fn words(&self) -> &str {
        "in a test"
    }
    fn lab(&self) -> Lab {
        Lab { knobs: Some(format!("load={}", self.0)), otherwise: String::new() }
    }
    fn did(&self) -> String {
        format!("a load of {}", self.0)
    }
}

fn trial(test: &str, load: f64) -> Trial<Load> {
    let place = TestId { step: "step5_attack".into(), test: test.into() };
    Trial::run(place, &[], move || Load(load))
}

static SPENT: Objective = Objective { key: "spent", axis: Axis::Cost, name: "work", success_share: false, ask: "?" };
static GOOD: Objective =
    Objective { key: "good", axis: Axis::Performance, name: "good", success_share: true, ask: "?" };

pub(super) fn overspent_trial() -> Trial<impl Evidence> {
    trial("unmet", 9.0).look(&SPENT, at_most(8.0), |e| e.0, |v| v, |v| v.to_string(), "spent")
}

#[test]
#[should_panic(expected = "✗ work: 9 (required: at most 8)")]
fn an_unmet_objective_fails_its_test() {
    overspent_trial().assert_passes();
}

#[test]
fn trial_reports_both_sides_of_a_trade_off() {
    let trial = trial("bought", 9.0);
    assert_eq!(trial.evidence().map(|e| e.0), Some(9.0));
    let print = |v: f64| v.to_string();
    let verdict = trial
        .look(&SPENT, at_most(8.0), |e| e.0, |v| v, print, "spent")
        .look(&GOOD, at_least(8.0), |e| e.0, |v| v, print, "good")
        .verdict();
    assert_eq!(verdict.assumes, "cost (work) for performance (good)");
}

fn read(folder: &Path, test: &str) -> Replay<Vec<u64>> {
    let file = file(folder, "step5_attack", test);
    let text = fs::read_to_string(&file).unwrap_or_else(|e| panic!("{}: {e}", file.display()));
    serde_json::from_str(&text).unwrap()
}

/// Runs two attacks and a policy. Writes nothing unless a replay is requested.
#[test]
fn attempts() {
    attempt("works", Ok(7));
    attempt("out_of_bounds", Err("load: 9; it is 1 to 8".into()));
    trial("policy", 2.0).replay(|seed| vec![2, seed]);
}

/// Runs [`attempts`] with replays enabled and one extra variable. Returns the output directory.
fn asked(variable: &str, value: &str) -> PathBuf {
    let folder = env::temp_dir().join(format!("judge-{variable}-{}", std::process::id()));
    fs::create_dir_all(&folder).unwrap();
    let done = Command::new(env::current_exe().unwrap())
        .args(["--exact", "replay::attempts"])
        .env("DSR_REPLAY", &folder)
        .env(variable, value)
        .output()
        .unwrap();
    assert!(done.status.success());
    folder
}

#[test]
fn replays_valid_attacks_and_explains_invalid_ones() {
    let folder = asked("DSR_SEED", "5");
    let (works, out) = (read(&folder, "works"), read(&folder, "out_of_bounds"));
    let policy = read(&folder, "policy");
    fs::remove_dir_all(&folder).unwrap();
    assert_eq!((works.shown, works.seed), (Some(vec![7, 5]), 5));
    assert_eq!(works.lab.knobs.as_deref(), Some("load=7"));
    assert_eq!(
        (policy.shown, policy.lab.knobs.as_deref()),
        (Some(vec![2, 5]), Some("load=2"))
    );
    assert_eq!(works.pool, [1, 2, 3]);
    assert_eq!(out.shown, None);
    assert!(out.fault.unwrap().observed.contains("load: 9"));
}

#[test]
fn another_pool_uses_different_seeds() {
    let folder = asked("DSR_POOL", "2");
    let works = read(&folder, "works");
    fs::remove_dir_all(&folder).unwrap();
    assert_eq!((works.seed, works.pool), (20_001, vec![20_001, 20_002, 20_003]));
}
