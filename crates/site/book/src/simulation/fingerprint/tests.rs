//! Tests which edits change a fingerprint and which do not.

mod verdicts;

use super::normalise::{TEST_MODULES, rust};
use super::*;
use crate::fixture::{MANIFEST, Workspace};
use std::fs;
use walkdir::WalkDir;

#[test]
fn comments_and_formatting_are_ignored() {
    let plain = rust("fn f(a: i8) { let x = -g(a, [1, 2]); }").unwrap();
    for same in [
        "//! Header.\n/// Docs.\nfn f(a: i8) { // why\n let x = /* a /* nested */ note */ -g(a, [1, 2]); }",
        "/** Docs. */ fn f(\n    a: i8,\n) {\n    let x=-g(\n a,\n [1, 2,],\n );\n}\n",
        "fn f(a: i8) { let x = -g(a, [1, 2]); }\n#[cfg(test)]\nmod tests { fn t() {} }",
        "#[cfg(test)]\nmod tests;\nfn f(a: i8) { let x = -g(a, [1, 2]); }",
    ] {
        assert_eq!(rust(same).unwrap(), plain, "{same}");
    }
}

#[test]
fn code_that_only_resembles_a_comment_or_formatting_counts() {
    for (one, other) in [
        (r#""a // b""#, r#""a // c""#),
        (r##"r#"a " /* b */"#"##, r##"r#"a " /* c */"#"##),
        (r#""a b""#, r#""a  b""#),
        ("a && b", "a & &b"),
        ("x = (1,)", "x = (1)"),
        ("return (1,)", "return (1)"),
        ("(a + b) * c", "a + (b * c)"),
        (r#"#[path = "a"] mod m;"#, r#"#[path = "b"] mod m;"#),
        ("#[cfg(not(test))] mod m { 1 }", "#[cfg(not(test))] mod m { 2 }"),
    ] {
        assert_ne!(rust(one).unwrap(), rust(other).unwrap(), "{one}");
    }
}

/// The generated files that `edit` makes stale.
fn stale_after(edit: impl FnOnce(&Workspace)) -> String {
    stale_in(&Workspace::new(), edit)
}

fn stale_in(workspace: &Workspace, edit: impl FnOnce(&Workspace)) -> String {
    let fingerprints = || {
        let Snapshot { designs, ledger } = Snapshot::read(workspace.root()).unwrap();
        let results = designs.into_iter().chain([("ledger".into(), ledger)]);
        let modules = labs(workspace.root()).unwrap().into_iter();
        let results = results.map(|(name, fingerprint)| (name + ".tsv", fingerprint));
        Vec::from_iter(results.chain(modules.map(|(name, fingerprint)| (name + ".wasm", fingerprint))))
    };
    let before = fingerprints();
    edit(workspace);
    let changed = fingerprints().into_iter().filter(|file| !before.contains(file));
    Vec::from_iter(changed.map(|(name, _)| name)).join(" ")
}

#[test]
fn an_edit_changes_only_the_fingerprints_that_depend_on_it() {
    const MODULES: &str = "02.wasm 09.wasm calculators.wasm system.wasm";
    let all = "02.tsv 09.tsv ledger.tsv 02.wasm 09.wasm calculators.wasm steps.wasm system.wasm";
    let other_hint = format!("# A comment.\n{}", MANIFEST.replace(r#"["a", "#, r#"["another", "#));
    let other_given = MANIFEST.replacen("value = ", "value = 1", 1);
    let code = "fn f() {}";
    for (file, text, expected) in [
        ("crates/sim/src/lib.rs", "pub const N: u8 = 2;", all),
        ("crates/sim/src/lib.rs", "/// Docs.\r\npub const N: u8 = 1;\r\n", ""),
        ("crates/sim/src/lib.rs", "pub const N: u8 = 1; \"unclosed", all),
        ("crates/sim/src/.lib.rs.swp", "x", ""),
        ("crates/sim/src/tests.rs", code, ""),
        ("crates/sim/src/proptests.rs", code, ""),
        ("crates/sim/src/tests/queue.rs", code, ""),
        ("crates/support/quantity/src/lib.rs", code, all),
        ("crates/support/test-support/src/lib.rs", code, ""),
        ("crates/designs/src/lib.rs", code, all),
        ("crates/designs/02-search/design.toml", &other_hint, ""),
        (
            "crates/designs/02-search/design.toml",
            &other_given,
            "02.tsv 02.wasm steps.wasm",
        ),
        ("crates/designs/02-search/reached.toml", "a = 1", "steps.wasm"),
        ("crates/browser/step-runner/build/main.rs", code, "steps.wasm"),
        ("exercises/02-search/tests/step2_operate.rs", code, "steps.wasm"),
        ("exercises/02-search/.starter/src/step2_operate.rs", code, "steps.wasm"),
        ("exercises/02-search/src/step2_operate.rs", code, ""),
        ("crates/designs/02-search/pictures.toml", "a = 1", ""),
        ("crates/designs/02-search/tests/lab.rs", code, ""),
        (
            "crates/designs/02-search/src/lab/grid.rs",
            code,
            "02.tsv 02.wasm steps.wasm",
        ),
        (
            "crates/designs/09-lease/src/lib.rs",
            code,
            "09.tsv ledger.tsv 09.wasm steps.wasm",
        ),
        ("crates/analyser/system-analyser/src/lib.rs", code, "system.wasm"),
        ("crates/kit/feedback/src/lib.rs", code, "calculators.wasm steps.wasm"),
        ("crates/terminal/lab-runner/src/lib.rs", code, "02.tsv 09.tsv"),
        ("crates/evidence/ledger/src/lib.rs", code, "ledger.tsv"),
        ("crates/browser/labs/src/lib.rs", code, MODULES),
        ("crates/browser/labs/src/worker.js", "changed", ""),
        ("data/ledger/x.toml", "a = 2", "ledger.tsv"),
        ("data/ledger/x.toml", "a = 1 # why", ""),
    ] {
        assert_eq!(
            stale_after(|workspace| workspace.write(file, text)),
            expected,
            "{file}: {text}"
        );
    }
}

#[test]
fn locked_versions_and_profiles_affect_only_the_modules_that_use_them() {
    const LOCK: &str = "package = [
        { name = 'system-analyser', version = '0.1.0', dependencies = ['heap', 'parser', 'tester'] },
        { name = 'heap', version = '5.0.0', source = 'registry' },
        { name = 'parser', version = '1.0.0', source = 'registry', dependencies = ['lexer 2.0.0'] },
        { name = 'lexer', version = '3.0.0', source = 'registry' },
        { name = 'lexer', version = '2.0.0', source = 'registry' },
        { name = 'tester', version = '4.0.0', source = 'registry' },
    ]";
    const PROFILES: &str = "[profile]
        dev.debug = 10
        release.debug = 11
        steps.debug = 12
        wasm = { inherits = 'release', package = { lexer.debug = 13, lease-design.debug = 14 } }";
    for (file, old, expected) in [
        ("Cargo.lock", "0.1.0", ""),
        ("Cargo.lock", "1.0.0", "system.wasm"),
        ("Cargo.lock", "2.0.0", "system.wasm"),
        ("Cargo.lock", "3.0.0", ""),
        ("Cargo.lock", "4.0.0", ""),
        ("Cargo.lock", "5.0.0", "system.wasm"),
        ("Cargo.toml", "10", ""),
        ("Cargo.toml", "11", "02.wasm 09.wasm calculators.wasm system.wasm"),
        ("Cargo.toml", "12", "steps.wasm"),
        ("Cargo.toml", "13", "system.wasm"),
        ("Cargo.toml", "14", "09.wasm"),
    ] {
        let workspace = Workspace::new();
        let append = |file, text| workspace.write(file, &(workspace.read(file) + text));
        append(
            "crates/analyser/system-analyser/Cargo.toml",
            "parser = '1'\n[dev-dependencies]\ntester = '4'\n[target.'cfg(target_arch = \"wasm32\")'.dependencies]\nheap = '5'",
        );
        append("Cargo.toml", PROFILES);
        workspace.write("Cargo.lock", LOCK);
        let edited = workspace.read(file).replace(old, &format!("9{old}"));
        assert_eq!(
            stale_in(&workspace, |workspace| workspace.write(file, &edited)),
            expected,
            "{file}: {old}"
        );
    }
}

#[test]
fn registering_a_design_leaves_the_other_designs_fresh() {
    let stale = stale_after(|workspace| workspace.register(&["02-search", "09-lease", "18-queue"]));
    assert_eq!(stale, "18.tsv 18.wasm steps.wasm");
}

/// Anything in that file which is not recognised as a registration counts as shared code.
#[test]
fn the_real_registrations_are_recognised() {
    let registry = include_str!("../../../../../designs/src/lib.rs");
    let shared = rust(&normalise::REGISTRY_ENTRY.replace_all(registry, "")).unwrap();
    assert!(!shared.contains("feature"), "{shared}");
}

#[test]
fn a_missing_crate_is_an_error() {
    let workspace = Workspace::new();
    fs::remove_dir_all(workspace.root().join("crates/support/quantity")).unwrap();
    assert!(labs(workspace.root()).unwrap_err().to_string().contains("quantity"));
}

/// Ignoring doc comments is only sound while they never reach a result.
#[test]
fn no_macro_turns_doc_comments_into_data() {
    let capture = regex::Regex::new(r"\[\s*doc\s*=\s*\$\w+\s*:|stringify!\([$(]*\$(doc|meta|attr)").unwrap();
    assert!(capture.is_match("$(#[doc = $text:literal])*") && capture.is_match("stringify!($($doc)*)"));
    // Every match contains a dollar sign, and an unoptimised regex takes seconds to scan all the files.
    for (path, text) in real_sources().filter(|(_, text)| text.contains('$')) {
        assert!(
            !capture.is_match(&text),
            "{path} captures doc comments; use a string literal"
        );
    }
}

/// Fingerprints recognise test files by name.
#[test]
fn test_modules_and_no_others_have_the_reserved_names() {
    let declaration = regex::Regex::new(r"(?m)^(#\[cfg\(test\)\]\s+)?(?:pub\S* )?mod (\w+);").unwrap();
    for (path, text) in real_sources() {
        for found in declaration.captures_iter(&text) {
            let (is_test, name) = (found.get(1).is_some(), &found[2]);
            assert_eq!(
                is_test,
                TEST_MODULES.contains(&name),
                "{path}: rename `{name}`; test modules, and no others, must be called one of {TEST_MODULES:?}"
            );
        }
    }
}

/// The path and text of each file in the crates behind this repository's labs and cached results.
fn real_sources() -> impl Iterator<Item = (String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let crates = crate_folders(&root).unwrap();
    let has = |name: &str| crates.contains(&format!("crates/{name}"));
    assert!(!has("dsr") && has("sim") && has("designs/01-photo-store"));
    assert!(has("analyser/system-analyser") && has("analyser/system-sim"));
    let folders = crates.into_iter().map(move |folder| root.join(folder).join("src"));
    folders.flat_map(WalkDir::new).map(|entry| {
        let path = entry.unwrap().into_path();
        let text = fs::read_to_string(&path).unwrap_or_default();
        (path.display().to_string(), text)
    })
}
