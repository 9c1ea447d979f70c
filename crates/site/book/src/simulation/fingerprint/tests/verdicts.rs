//! The fingerprints of labs and cached results skip verdict code, so nothing that they cover may use it.

mod uses;

use super::*;
use std::path::PathBuf;
use uses::{File, uses_of_verdict_code};

fn repository() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

#[test]
#[ignore = "slow: copies and hashes the real crates"]
fn rewording_a_verdict_makes_no_lab_or_cached_result_stale() {
    let (root, copy) = (repository(), Workspace::new());
    let files = ["Cargo.toml", "Cargo.lock", "crates"].map(|top| WalkDir::new(root.join(top)));
    for file in files.into_iter().flatten().map(|entry| entry.unwrap().into_path()) {
        if file
            .extension()
            .is_some_and(|extension| ["rs", "toml", "lock"].map(Some).contains(&extension.to_str()))
        {
            let name = file.strip_prefix(&root).unwrap().to_str().unwrap();
            copy.write(name, &fs::read_to_string(&file).unwrap());
        }
    }
    let reword = |file: &str, words: &str| {
        let reworded = copy.read(file).replace(words, "other words");
        stale_in(&copy, |copy| copy.write(file, &reworded))
    };
    let misconceptions = "crates/designs/07-quorum-store/src/verdicts/misconceptions.rs";
    assert_eq!(reword(misconceptions, "replica"), "steps.wasm");

    let stale = reword("crates/judge/src/verdicts/verdict.rs", "acts as if");
    let designs = Crates::new(&root).unwrap().designs().unwrap();
    // A course may have added designs without layers, which the next test covers.
    if designs.iter().all(|design| design.is_layered) {
        assert_eq!(stale, "calculators.wasm steps.wasm system.wasm");
    }
}

#[test]
fn only_a_design_with_all_three_layers_skips_verdict_code() {
    let stale = |layers: &[&str], file: &str| {
        let workspace = Workspace::new();
        for layer in layers {
            workspace.write(&format!("crates/designs/09-lease/src/{layer}/mod.rs"), "");
        }
        stale_in(&workspace, |workspace| workspace.write(file, "fn f() {}"))
    };
    let all = &["model", "lab", "verdicts"];
    let own = "crates/designs/09-lease/src/verdicts/trial.rs";
    let everything_of_09 = "09.tsv ledger.tsv 09.wasm steps.wasm";
    assert_eq!(stale(all, own), "steps.wasm");
    assert_eq!(stale(&["verdicts"], own), everything_of_09);
    for other in ["model/system.rs", "lab/knobs.rs", "lab/verdicts/a.rs", "verdicts.rs"] {
        let file = format!("crates/designs/09-lease/src/{other}");
        assert_eq!(stale(all, &file), everything_of_09, "{other}");
    }
    // Design 02 has no layers, and depends on this crate too.
    assert_eq!(
        stale(all, "crates/sim/src/verdicts/mod.rs"),
        "02.tsv 02.wasm calculators.wasm steps.wasm system.wasm"
    );
}

#[test]
fn labs_and_cached_results_use_no_verdict_code() {
    let root = repository();
    let mut crates = Crates::new(&root).unwrap();
    let designs = crates.designs().unwrap();
    let layered = designs.iter().filter(|design| design.is_layered);
    let programs = layered.map(|design| &*design.folder).chain([LABS, LAB_RUNNER, LEDGER]);
    let mut files = Vec::new();
    for folder in crates.closure(programs).unwrap() {
        for name in normalise::source_files(&root, &format!("{folder}/src")).unwrap() {
            if name.ends_with(".rs") {
                files.push(File::new(&name, &fs::read_to_string(root.join(&name)).unwrap()));
            }
        }
    }
    assert!(files.iter().any(|file| file.package == "judge" && file.is_verdict));
    let uses = uses_of_verdict_code(&files);
    assert!(uses.is_empty(), "move what these need out of verdicts/: {uses:#?}");
}

#[test]
fn each_way_to_reach_verdict_code_is_found() {
    let library = [
        ("crates/designs/01-a-b/src/verdicts/attack.rs", "pub struct Attack;"),
        (
            "crates/judge/src/lib.rs",
            "mod verdicts;\npub use units::Percent;\npub use verdicts::{report, trial};",
        ),
        (
            "crates/judge/src/verdicts/trial.rs",
            "pub trait Judged {}\nimpl Judged for Percent {}",
        ),
        (
            "crates/judge/src/verdicts/report.rs",
            "impl Percent {\n    pub fn explain(self) {}\n}",
        ),
        (
            "crates/designs/01-a-b/src/lib.rs",
            "pub use judge::{Percent, trial};\npub use verdicts::attack::Attack;",
        ),
        (
            "crates/designs/01-a-b/src/internal.rs",
            "pub use crate::lab::sample;\npub use crate::verdicts::Probes;",
        ),
    ];
    let found = |name: &str, code: &str| {
        let files = library.iter().copied().chain([(name, code)]);
        uses_of_verdict_code(&Vec::from_iter(files.map(|(name, code)| File::new(name, code)))).len()
    };
    let lab = "crates/designs/01-a-b/src/lab/facts.rs";
    assert_eq!(found(lab, "use judge::Percent; // Not judge::trial."), 0);
    for code in [
        "use crate::verdicts::attack;",
        "use crate::Attack;",
        "use crate::trial;",
        "use super::super::verdicts;",
        "use judge::{Percent, trial::Judged};",
        "use judge::*;",
        "format!(\"{}\", judge::report::TEXT)",
        "Percent(1.0).explain()",
    ] {
        assert_eq!(found(lab, code), 1, "{code}");
    }
    let ledger = "crates/ledger/src/main.rs";
    assert_eq!(found(ledger, "designs::a_b::internal::sample()"), 0);
    assert_eq!(found(ledger, "designs::a_b::internal::Probes"), 1);
    assert_eq!(found(ledger, "designs::a_b::Attack"), 1);
    let verdict = "crates/designs/01-a-b/src/verdicts/trial.rs";
    assert_eq!(found(verdict, "struct Own;\nimpl Display for Own {}"), 0);
    assert_eq!(found(verdict, "impl Display for Totals {}"), 1);
    assert_eq!(found(verdict, "sim::merge!(Totals { count });"), 1);
}
