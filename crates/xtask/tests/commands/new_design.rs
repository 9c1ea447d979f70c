//! Tests for `new-design`.

use crate::fixture::Fixture;
use std::fs;

const REGISTRY: &str = include_str!("../../../designs/src/lib.rs");
const FACADE_MANIFEST: &str = include_str!("../../../designs/Cargo.toml");
const CONFIG: &str = include_str!("../../../../.cargo/config.toml");

const SUMMARY: &str = "# Designs\n\n- [02 Fan-out](designs/02-fan-out-search/README.md)\n\n# Teach\n\n- [Teaching 02](designs/02-fan-out-search/facilitate.md)\n";

const MEMBERS: &str = "[workspace]\nmembers = [\n    \"crates/terminal/learn\",\n    \"exercises/02-fan-out-search\",\n]\ndefault-members = []\n\
                       [profile.dev.package]\n[profile.wasm.package]\n";

fn clone() -> Fixture {
    let clone = Fixture::new();
    fs::create_dir_all(clone.path("crates/designs/src")).unwrap();
    fs::create_dir_all(clone.path("src")).unwrap();
    fs::write(clone.path("crates/designs/src/lib.rs"), REGISTRY).unwrap();
    fs::write(clone.path("crates/designs/Cargo.toml"), FACADE_MANIFEST).unwrap();
    fs::create_dir_all(clone.path("crates/designs/tests/simulations")).unwrap();
    fs::write(clone.path("crates/designs/tests/simulations/main.rs"), "").unwrap();
    fs::write(clone.path("src/SUMMARY.md"), SUMMARY).unwrap();
    fs::write(clone.path("Cargo.toml"), MEMBERS).unwrap();
    fs::create_dir_all(clone.path(".cargo")).unwrap();
    fs::write(clone.path(".cargo/config.toml"), CONFIG).unwrap();
    clone
}

#[test]
fn creates_and_registers_a_design() {
    let clone = clone();
    let did = clone.learn(&["new-design", "99-some-store"]);
    assert_eq!(did.code, 0, "{}{}", did.out, did.err);
    assert!(did.out.contains("cargo xtask verify 99"), "{}", did.out);
    for (file, expected) in [
        ("crates/designs/99-some-store/design.toml", "slug = \"some-store\""),
        (
            "exercises/99-some-store/tests/step3_operate.rs",
            "use some_store::step3_operate::answer;",
        ),
        ("exercises/99-some-store/.starter/src/step2_calculate.rs", "todo!("),
        ("solutions/99-some-store/Cargo.toml", "name = \"some_store\""),
        (
            "solutions/99-some-store/misconceptions/step3_operate/take_everything.rs",
            "//! Believes:",
        ),
        ("src/designs/99-some-store/evaluate.md", "{{worksheet 99}}"),
        (
            "Cargo.toml",
            "search\",\n    \"exercises/99-some-store\",\n    \"solutions/99-some-store\",\n]",
        ),
        (".cargo/config.toml", "\",\n    \"--exclude=some-store\",\n]"),
        ("src/SUMMARY.md", "- [99 Some store](designs/99-some-store/README.md)"),
        ("crates/designs/tests/simulations/main.rs", "mod some_store;"),
        (
            "crates/designs/tests/simulations/some_store/mod.rs",
            "use designs::some_store::lab::LAB;",
        ),
        ("crates/designs/src/lib.rs", "&some_store::DESIGN"),
        ("crates/designs/Cargo.toml", "some-store = [\"dep:some-store-design\"]"),
    ] {
        let text = fs::read_to_string(clone.path(file)).unwrap_or_else(|e| panic!("{file}: {e}"));
        assert!(text.contains(expected), "{file}: {text}");
    }
}

#[test]
fn rejects_existing_folders_and_taken_names() {
    let clone = clone();
    fs::create_dir_all(clone.path("solutions/99-some-store")).unwrap();
    for (name, expected) in [
        ("99-some-store", "solutions/99-some-store already exists"),
        ("02-other", "number 02 is already used by 02-fan-out-search"),
        (
            "99-retry-storm",
            "the slug retry-storm is already used by 04-retry-storm",
        ),
        ("99-type", "clashes with an existing crate, module or Rust keyword"),
        ("99-learn", "clashes with an existing crate, module or Rust keyword"),
        ("some-store", "two digits"),
    ] {
        let did = clone.learn(&["new-design", name]);
        assert!(
            did.code == 2 && did.err.contains(expected),
            "{name}: {}{}",
            did.out,
            did.err
        );
    }
    assert_eq!(
        fs::read_to_string(clone.path("crates/designs/src/lib.rs")).unwrap(),
        REGISTRY
    );
    assert_eq!(fs::read_to_string(clone.path("src/SUMMARY.md")).unwrap(), SUMMARY);
    assert!(!clone.path("exercises/99-some-store").exists());
}

#[test]
fn prints_instructions_for_unrecognised_files() {
    let clone = clone();
    fs::write(clone.path("crates/designs/src/lib.rs"), "mod designs;\n").unwrap();
    fs::write(clone.path("src/SUMMARY.md"), "# Summary\n").unwrap();
    fs::write(clone.path("Cargo.toml"), "[workspace]\n").unwrap();
    fs::write(clone.path(".cargo/config.toml"), "[alias]\n").unwrap();
    let did = clone.learn(&["new-design", "99-some-store"]);
    assert_eq!(did.code, 0, "{}", did.err);
    for line in [
        "pub use some_store_design as some_store;",
        "&some_store::DESIGN",
        "\"exercises/99-some-store\",",
        "In test-all: \"--exclude=some-store\",",
        "- [99 Some store](designs/99-some-store/README.md)",
        "- [Teaching 99 Some store]",
    ] {
        assert!(did.out.contains(line), "{line}: {}", did.out);
    }
    assert_eq!(fs::read_to_string(clone.path("src/SUMMARY.md")).unwrap(), "# Summary\n");
}
