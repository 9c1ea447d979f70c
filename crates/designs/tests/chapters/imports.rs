//! The modules within each design have no import cycles, and only tests use `internal`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use walkdir::WalkDir;

/// The top-level modules that each top-level module refers to.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// The identifiers that follow `crate::` in some code, including all those in a `{…}` list.
fn crate_references(code: &str) -> Vec<&str> {
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    let mut names = Vec::new();
    for rest in code.split("crate::").skip(1) {
        if rest.starts_with('{') {
            let list = rest.split(';').next().unwrap_or_default();
            names.extend(list.split(is_separator).filter(|name| !name.is_empty()));
        } else {
            names.extend(rest.split(is_separator).next());
        }
    }
    names
}

fn import_graph(src: &Path) -> Graph {
    let mut graph = Graph::new();
    for entry in WalkDir::new(src) {
        let path = entry.unwrap().into_path();
        if path.extension().is_none_or(|extension| extension != "rs") || path.ends_with("lib.rs") {
            continue;
        }
        let relative = path.strip_prefix(src).unwrap().with_extension("");
        let module = relative.iter().next().unwrap().to_str().unwrap();
        let text = fs::read_to_string(&path).unwrap();
        // Unit tests may import anything.
        let without_tests = text.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
        let code = without_tests
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"));
        let code = code.collect::<Vec<_>>().join("\n");
        let others = crate_references(&code).into_iter().filter(|name| *name != module);
        graph.entry(module.into()).or_default().extend(others.map(String::from));
    }
    graph
}

/// Repeatedly removes the modules that import none of the others. Any that remain are on a cycle or lead to one.
fn without_leaves(mut graph: Graph) -> Graph {
    loop {
        let modules: BTreeSet<String> = graph.keys().cloned().collect();
        graph.retain(|_, imports| !imports.is_disjoint(&modules));
        if graph.len() == modules.len() {
            return graph;
        }
    }
}

#[test]
fn no_design_has_an_import_cycle() {
    for design in designs::DESIGNS {
        let folder = design.manifest().unwrap().folder();
        let graph = import_graph(&Path::new(env!("CARGO_MANIFEST_DIR")).join(&folder).join("src"));
        assert!(graph["lab"].contains("knobs"), "{folder}: the imports were not read");
        let cycles = without_leaves(graph);
        assert!(cycles.is_empty(), "{folder}: {cycles:#?}");
    }
}

#[test]
fn only_tests_use_internal() {
    for design in designs::DESIGNS {
        let folder = design.manifest().unwrap().folder();
        let src = Path::new(env!("CARGO_MANIFEST_DIR")).join(&folder).join("src");
        for (module, imports) in import_graph(&src) {
            assert!(!imports.contains("internal"), "{folder}: `{module}` imports `internal`");
        }
    }
}

#[test]
fn a_cycle_is_detected() {
    let graph = |edges: &[(&str, &str)]| -> Graph {
        let entry = |&(from, to): &(&str, &str)| (from.into(), [to.into()].into());
        edges.iter().map(entry).collect()
    };
    assert!(without_leaves(graph(&[("lab", "rules"), ("rules", "FOLDER")])).is_empty());
    assert_eq!(without_leaves(graph(&[("lab", "facts"), ("facts", "lab")])).len(), 2);
    assert_eq!(
        crate_references("use crate::{facts, lab};\nuse crate::trial::Evidence;"),
        ["facts", "lab", "trial"]
    );
}
