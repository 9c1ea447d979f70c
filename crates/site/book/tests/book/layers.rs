//! Checks that imports between this crate's layers point one way.

use regex::Regex;
use std::path::Path;
use std::sync::LazyLock;

/// Lowest first.
const LAYERS: [&str; 6] = ["support", "content", "simulation", "directives", "site", "commands"];

/// Matches `crate::module` and `crate::{…}`.
static CRATE_PATH: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\bcrate::(\w+|\{)").unwrap());

/// The paths in `source` that name neither `layer` nor one below it. Unit tests may use any layer.
fn forbidden_paths<'a>(layer: &str, source: &'a str) -> Vec<&'a str> {
    let rank = LAYERS.iter().position(|name| *name == layer);
    let rank = rank.unwrap_or_else(|| panic!("move src/{layer} into one of the layers {LAYERS:?}"));
    let code = source.split_once("mod tests {").map_or(source, |(code, _)| code);
    CRATE_PATH
        .captures_iter(code)
        .filter(|path| !LAYERS[..=rank].contains(&&path[1]))
        .map(|path| path.get(0).unwrap().as_str())
        .collect()
}

#[test]
fn a_layer_imports_only_from_those_below_it() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for entry in walkdir::WalkDir::new(&src) {
        let file = entry.unwrap().into_path();
        if file.extension().is_none_or(|extension| extension != "rs") {
            continue;
        }
        let module = file.strip_prefix(&src).unwrap().with_extension("");
        let names: Vec<_> = module.iter().map(|name| name.to_str().unwrap()).collect();
        if matches!(names[..], ["lib" | "main" | "fixture"]) || names.contains(&"tests") {
            continue;
        }
        let source = std::fs::read_to_string(&file).unwrap();
        let forbidden = forbidden_paths(names[0], &source);
        assert!(
            forbidden.is_empty(),
            "{} uses {forbidden:?}. Import from its own layer or an earlier one in {LAYERS:?}, one layer per `use`",
            file.display()
        );
    }
}

#[test]
fn an_upward_or_grouped_import_is_found() {
    let source = "use crate::support::html;\nuse crate::content::deck;\nuse crate::site::build;\n\
                  use crate::{commands, support};\nmod tests { use crate::commands::cli; }";
    assert_eq!(forbidden_paths("content", source), ["crate::site", "crate::{"]);
}
