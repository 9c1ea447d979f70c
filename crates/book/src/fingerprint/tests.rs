//! Tests which edits change a fingerprint and which do not.

use super::normalise::rust;
use super::*;
use crate::fixture::{MANIFEST, Workspace};

#[test]
fn comments_and_formatting_are_ignored() {
    let plain = rust("fn f(a: i8) { let x = -g(a, [1, 2]); }").unwrap();
    for same in [
        "//! Header.\n/// Docs.\nfn f(a: i8) { // why\n let x = /* a /* nested */ note */ -g(a, [1, 2]); }",
        "/** Docs. */ fn f(\n    a: i8,\n) {\n    let x=-g(\n a,\n [1, 2,],\n );\n}\n",
        "fn f(a: i8) { let x = -g(a, [1, 2]); }\n#[cfg(test)]\nmod tests { fn t() {} }",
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

#[test]
fn an_edit_changes_only_the_fingerprints_that_depend_on_it() {
    let commented = format!("# A comment.\n{MANIFEST}");
    let other_given = MANIFEST.replacen("value = ", "value = 1", 1);
    let longer_registry = "pub mod a;\npub mod c;\nstatic D: L = &[\n    &c::DESIGN,\n];\n";
    // The columns are design `a`, the ledger and the labs.
    for (file, text, expected) in [
        ("crates/sim/src/lib.rs", "pub const N: u8 = 2;", [true, true, true]),
        (
            "crates/sim/src/lib.rs",
            "/// Docs.\r\npub const N: u8 = 1;\r\n",
            [false; 3],
        ),
        ("crates/sim/src/lib.rs", "pub const N: u8 = 1; \"unclosed", [true; 3]),
        ("crates/sim/src/.lib.rs.swp", "x", [false; 3]),
        ("crates/quantity/src/lib.rs", "fn f() {}", [true; 3]),
        ("crates/test-support/src/lib.rs", "fn f() {}", [false; 3]),
        ("crates/designs/src/lib.rs", longer_registry, [false; 3]),
        ("crates/designs/src/a/design.toml", &commented, [false; 3]),
        ("crates/designs/src/a/design.toml", &other_given, [true; 3]),
        ("crates/designs/src/a/mod.rs", "fn f() {}", [true; 3]),
        ("crates/designs/src/b/mod.rs", "fn f() {}", [false, false, true]),
        ("crates/designs/src/lab/grid.rs", "fn f() {}", [true; 3]),
        ("crates/lab-runner/src/lib.rs", "fn f() {}", [true, false, false]),
        ("crates/ledger/src/lib.rs", "fn f() {}", [false, true, false]),
        ("crates/labs/src/worker.js", "changed", [false; 3]),
        ("data/ledger/x.toml", "a = 2", [false, true, false]),
        ("data/ledger/x.toml", "a = 1 # why", [false; 3]),
    ] {
        let workspace = Workspace::new();
        workspace.write("crates/designs/src/lib.rs", "pub mod a;\nstatic D: L = &[\n];\n");
        workspace.write("crates/designs/src/a/design.toml", MANIFEST);
        workspace.write("crates/designs/src/a/experiments.rs", "");
        workspace.write("crates/designs/src/b/design.toml", MANIFEST);
        let fingerprints = || {
            let snapshot = Snapshot::read(workspace.root()).unwrap();
            [snapshot.design("a"), snapshot.ledger(), labs(workspace.root()).unwrap()]
        };
        let before = fingerprints();
        workspace.write(file, text);
        let after = fingerprints();
        assert_eq!([0, 1, 2].map(|i| before[i] != after[i]), expected, "{file}: {text}");
    }
}

#[test]
fn a_missing_crate_is_an_error() {
    let workspace = Workspace::new();
    fs::remove_dir_all(workspace.root().join("crates/quantity")).unwrap();
    assert!(labs(workspace.root()).unwrap_err().to_string().contains("quantity"));
}

/// Ignoring doc comments is only sound while they never reach a result.
#[test]
fn no_macro_turns_doc_comments_into_data() {
    let capture = regex::Regex::new(r"\[\s*doc\s*=\s*\$\w+\s*:|stringify!\([$(]*\$(doc|meta|attr)").unwrap();
    assert!(capture.is_match("$(#[doc = $text:literal])*") && capture.is_match("stringify!($($doc)*)"));
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let crates = ["labs", LAB_RUNNER, LEDGER].map(|package| dependency_closure(&root, package).unwrap());
    let crates: BTreeMap<_, _> = crates.into_iter().flatten().collect();
    assert!(!crates.contains_key("dsr") && crates.contains_key("sim") && crates.contains_key("system-analyser"));
    for entry in crates
        .keys()
        .flat_map(|name| WalkDir::new(root.join("crates").join(name).join("src")))
    {
        let path = entry.unwrap().into_path();
        let text = fs::read_to_string(&path).unwrap_or_default();
        assert!(
            !capture.is_match(&text),
            "{} captures doc comments; use a string literal",
            path.display()
        );
    }
}
