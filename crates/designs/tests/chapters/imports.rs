//! Each design's layers import only from earlier ones, its modules have no cycles, and only tests use `internal`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use walkdir::WalkDir;

/// A design's folders, each of which may import from those before it.
const LAYERS: [&str; 3] = ["model", "lab", "verdicts"];
/// The items that `lib.rs` defines. Its re-exports would hide which layer an import comes from.
const ROOT_ITEMS: [&str; 2] = ["DESIGN", "FOLDER"];

/// The modules that each module refers to, such as `lab::knobs`. Deeper modules count as part of their parents.
type Graph = BTreeMap<String, BTreeSet<String>>;

/// The folder and the `src` path of each design.
fn designs() -> impl Iterator<Item = (String, PathBuf)> {
    designs::DESIGNS.iter().map(|design| {
        let folder = design.manifest().unwrap().folder();
        let src = Path::new(env!("CARGO_MANIFEST_DIR")).join(&folder).join("src");
        (folder, src)
    })
}

/// A course's own design need not have the layers.
fn is_layered(src: &Path) -> bool {
    LAYERS.iter().all(|layer| src.join(layer).is_dir())
}

/// The identifiers that start a path, which are all those in a `{…}` list.
fn heads(path: &str) -> Vec<&str> {
    let is_separator = |c: char| !c.is_alphanumeric() && c != '_';
    if path.starts_with('{') {
        let list = path.split(';').next().unwrap_or_default();
        list.split(is_separator).filter(|name| !name.is_empty()).collect()
    } else {
        path.split(is_separator).take(1).collect()
    }
}

/// What follows each `crate::` in some code: one identifier, or two if the first is a layer.
fn crate_references(code: &str) -> Vec<String> {
    let mut names = Vec::new();
    for path in code.split("crate::").skip(1) {
        match path.split_once("::").filter(|(layer, _)| LAYERS.contains(layer)) {
            Some((layer, rest)) => names.extend(heads(rest).iter().map(|name| format!("{layer}::{name}"))),
            None => names.extend(heads(path).into_iter().map(String::from)),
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
        let names = relative.iter().map(|name| name.to_str().unwrap());
        let names = Vec::from_iter(names.filter(|name| *name != "mod"));
        let depth = if LAYERS.contains(&names[0]) { 2 } else { 1 };
        let module = names[..depth.min(names.len())].join("::");
        let text = fs::read_to_string(&path).unwrap();
        // Unit tests may import anything.
        let without_tests = text.split("#[cfg(test)]\nmod tests").next().unwrap_or_default();
        let code = without_tests
            .lines()
            .filter(|line| !line.trim_start().starts_with("//"));
        let code = code.collect::<Vec<_>>().join("\n");
        // A relative path can reach the crate's root too.
        let code = code.replace(&"super::".repeat(names.len()), "crate::");
        let others = crate_references(&code).into_iter().filter(|name| *name != module);
        graph.entry(module.clone()).or_default().extend(others);
    }
    graph
}

/// Whether a module of a layered design may import this.
fn is_allowed(module: &str, import: &str) -> bool {
    let rank = |path: &str| LAYERS.iter().position(|layer| path.split("::").next() == Some(layer));
    match (rank(module), rank(import)) {
        (Some(own), Some(other)) => other <= own,
        (Some(own), None) => own > 0 && ROOT_ITEMS.contains(&import),
        (None, _) => module == "internal",
    }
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
fn a_layer_imports_only_from_those_before_it() {
    let layered = Vec::from_iter(designs().filter(|(_, src)| is_layered(src)));
    assert!(!layered.is_empty());
    for (folder, src) in layered {
        for (module, imports) in import_graph(&src) {
            let forbidden = Vec::from_iter(imports.iter().filter(|import| !is_allowed(&module, import)));
            assert!(
                forbidden.is_empty(),
                "{folder}: `{module}` imports {forbidden:?}. Keep it in one of {LAYERS:?}, and import from that \
                 layer or an earlier one by its name, as in `crate::model::policy`"
            );
        }
    }
}

#[test]
fn an_import_from_a_later_layer_or_through_the_root_is_forbidden() {
    assert!(is_allowed("lab::facts", "model::system") && is_allowed("verdicts::trial", "FOLDER"));
    for (module, import) in [
        ("model::system", "lab::knobs"),
        ("model::system", "DESIGN"),
        ("lab", "verdicts::trial"),
        ("lab::facts", "trial"),
        ("stray", "model::system"),
    ] {
        assert!(!is_allowed(module, import), "{module} imports {import}");
    }
}

#[test]
fn no_design_has_an_import_cycle() {
    for (folder, src) in designs() {
        let graph = import_graph(&src);
        let uses_knobs = |imports: &BTreeSet<String>| imports.iter().any(|name| name.ends_with("knobs"));
        assert!(graph.values().any(uses_knobs), "{folder}: the imports were not read");
        let cycles = without_leaves(graph);
        assert!(cycles.is_empty(), "{folder}: {cycles:#?}");
    }
}

#[test]
fn only_tests_use_internal() {
    for (folder, src) in designs() {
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
        crate_references("use crate::{facts, lab};\nuse crate::trial::Evidence;\nuse crate::model::{a, b::C};"),
        ["facts", "lab", "trial", "model::a", "model::b", "model::C"]
    );
}
