//! Extracts the documented declarations of what a starter file imports.
//!
//! Whole source files would not do, because they also contain the formulas and diagnoses that give the answer away.

use crate::support::memo::Memo;
use anyhow::{Context, Result};
use proc_macro2::{TokenStream, TokenTree};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use syn::spanned::Spanned;
use syn::{Attribute, ImplItem, Item, UseTree, Visibility};

/// The files that define the unit types, which designs re-export.
const UNITS: [&str; 3] = [
    "crates/sim/src/time.rs",
    "crates/judge/src/units.rs",
    "crates/kit/design-kit/src/units.rs",
];

/// Source text by path.
type Sources = BTreeMap<PathBuf, String>;

/// A public item, without its hidden parts and function bodies.
#[derive(Clone, Default)]
struct Declaration {
    text: String,
    methods: Vec<String>,
}

/// Looks up declarations, parsing each file at most once.
pub(super) struct Api {
    units: Sources,
    parsed: BTreeMap<PathBuf, BTreeMap<String, Declaration>>,
}

impl Api {
    pub(super) fn new(root: &Path) -> Self {
        let read = |file: &&str| Some((root.join(file), fs::read_to_string(root.join(file)).ok()?));
        Self { units: UNITS.iter().filter_map(read).collect(), parsed: BTreeMap::new() }
    }

    /// The items that `starter` imports from the design in `src`, followed by the exported types that they mention.
    pub(super) fn imported_by(&mut self, starter: &str, src: &Path, sources: &Sources) -> Result<String> {
        static LISTINGS: Memo = Memo::new();
        let inputs: String = sources
            .values()
            .chain(self.units.values())
            .map(String::as_str)
            .collect();
        LISTINGS.try_get(starter, inputs.into_bytes(), |_| self.list(starter, src, sources))
    }

    fn list(&mut self, starter: &str, src: &Path, sources: &Sources) -> Result<String> {
        let library = sources.get(&src.join("lib.rs")).context("the design has no lib.rs")?;
        let exports = imports(library)?;
        let mut queue: VecDeque<String> = imports(starter)?.into_keys().collect();
        let mut seen: BTreeSet<String> = queue.iter().cloned().collect();
        let mut sections = Vec::new();
        while let Some(name) = queue.pop_front() {
            let module = exports.get(&name).map(|path| src.join(path).with_extension("rs"));
            let Some(Declaration { text, methods }) = self.find(&name, &module.unwrap_or_default(), sources)? else {
                continue;
            };
            let mentioned = type_names(text.parse().unwrap_or_default()).into_iter();
            queue.extend(mentioned.filter(|name| exports.contains_key(name) && seen.insert(name.clone())));
            sections.push(text);
            if !methods.is_empty() {
                sections.push(format!("impl {name} {{\n    {}\n}}", methods.join("\n    ")));
            }
        }
        Ok(sections.join("\n\n"))
    }

    /// Looks in the module that exports `name`, and then wherever that module may have imported it from.
    fn find(&mut self, name: &str, module: &Path, sources: &Sources) -> Result<Option<Declaration>> {
        // Follow `pub use Original as name;`.
        let alias = sources
            .get(module)
            .and_then(|source| source.split_once(&format!(" as {name};")));
        if let Some((_, original)) = alias.and_then(|(before, _)| before.rsplit_once("::")) {
            let renamed = |found: Declaration| Declaration { text: found.text.replace(original, name), ..found };
            return Ok(self.find(original, Path::new(""), sources)?.map(renamed));
        }
        let files = sources
            .get_key_value(module)
            .into_iter()
            .chain(&self.units)
            .chain(sources);
        // Parsing is slow, so skip the files that cannot declare it.
        let heads = ["struct", "enum", "trait", "type", "const", "fn"].map(|keyword| format!("{keyword} {name}"));
        for (path, source) in files.filter(|(_, source)| heads.iter().any(|head| source.contains(head))) {
            if !self.parsed.contains_key(path) {
                let found = declarations(source).with_context(|| format!("cannot parse {}", path.display()))?;
                self.parsed.insert(path.clone(), found);
            }
            if let Some(declaration) = self.parsed[path].get(name) {
                return Ok(Some(declaration.clone()));
            }
        }
        Ok(None)
    }
}

/// Each name in a file's `use` items, with the path of its module.
fn imports(source: &str) -> Result<BTreeMap<String, PathBuf>> {
    fn leaves(tree: &UseTree, module: &Path) -> Vec<(String, PathBuf)> {
        match tree {
            UseTree::Path(path) => leaves(&path.tree, &module.join(path.ident.to_string())),
            UseTree::Group(group) => group.items.iter().flat_map(|tree| leaves(tree, module)).collect(),
            UseTree::Name(name) => vec![(name.ident.to_string(), module.to_owned())],
            _ => Vec::new(),
        }
    }
    let names = |item: &Item| match item {
        Item::Use(item) if !is_hidden(&item.attrs) => leaves(&item.tree, Path::new("")),
        _ => Vec::new(),
    };
    Ok(syn::parse_file(source)?.items.iter().flat_map(names).collect())
}

fn type_names(tokens: TokenStream) -> Vec<String> {
    let names = |token| match token {
        TokenTree::Group(group) => type_names(group.stream()),
        TokenTree::Ident(name) if name.to_string().starts_with(char::is_uppercase) => vec![name.to_string()],
        _ => Vec::new(),
    };
    tokens.into_iter().flat_map(names).collect()
}

fn declarations(source: &str) -> Result<BTreeMap<String, Declaration>> {
    let mut found = BTreeMap::<String, Declaration>::new();
    for item in &syn::parse_file(source)?.items {
        let (name, text) = match item {
            Item::Struct(item) if is_public(&item.vis, &item.attrs) => {
                let hidden = item.fields.iter().filter(|field| !is_public(&field.vis, &field.attrs));
                (&item.ident, without(source, range(item), hidden.map(range)))
            }
            Item::Enum(item) if is_public(&item.vis, &item.attrs) => {
                let hidden = item.variants.iter().filter(|variant| is_hidden(&variant.attrs));
                (&item.ident, without(source, range(item), hidden.map(range)))
            }
            Item::Trait(item) if is_public(&item.vis, &item.attrs) => {
                let hidden = item
                    .items
                    .iter()
                    .filter(|m| matches!(m, syn::TraitItem::Fn(m) if is_hidden(&m.attrs)));
                (&item.ident, without(source, range(item), hidden.map(range)))
            }
            Item::Type(item) if is_public(&item.vis, &item.attrs) => (&item.ident, source[range(item)].into()),
            Item::Const(item) if is_public(&item.vis, &item.attrs) => (&item.ident, source[range(item)].into()),
            Item::Fn(item) if is_public(&item.vis, &item.attrs) => (&item.sig.ident, up_to(source, item, &item.sig)),
            Item::Impl(block) if block.trait_.is_none() && !is_hidden(&block.attrs) => {
                if let Some(declaration) = found.get_mut(&source[range(&block.self_ty)]) {
                    declaration
                        .methods
                        .extend(block.items.iter().filter_map(|item| member(source, item)));
                }
                continue;
            }
            _ => continue,
        };
        found.entry(name.to_string()).or_default().text = text;
    }
    Ok(found)
}

fn member(source: &str, item: &ImplItem) -> Option<String> {
    match item {
        ImplItem::Fn(item) if is_public(&item.vis, &item.attrs) => Some(up_to(source, item, &item.sig)),
        ImplItem::Const(item) if is_public(&item.vis, &item.attrs) => Some(up_to(source, item, &item.ty)),
        _ => None,
    }
}

/// An item's comments and its text up to the end of `last`, which leaves out its body or value.
fn up_to(source: &str, item: &impl Spanned, last: &impl Spanned) -> String {
    let lines = source[range(item).start..range(last).end].split_inclusive('\n');
    lines
        .filter(|line| !line.trim_start().starts_with("#["))
        .chain([";"])
        .collect()
}

/// An item's text without some of its members.
fn without(source: &str, item: Range<usize>, members: impl Iterator<Item = Range<usize>>) -> String {
    let (mut text, mut start) = (String::new(), item.start);
    for member in members {
        text += source[start..member.start].trim_end();
        if text.ends_with('(') {
            text += "/* private */";
        }
        start = member.end + usize::from(source[member.end..].starts_with(','));
    }
    text + &source[start..item.end]
}

fn range(node: &impl Spanned) -> Range<usize> {
    node.span().byte_range()
}

fn is_public(visibility: &Visibility, attributes: &[Attribute]) -> bool {
    matches!(visibility, Visibility::Public(_)) && !is_hidden(attributes)
}

fn is_hidden(attributes: &[Attribute]) -> bool {
    let mut lists = attributes
        .iter()
        .filter_map(|attribute| attribute.meta.require_list().ok());
    lists.any(|list| list.path.is_ident("doc") && list.tokens.to_string() == "hidden")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_renamed_export_appears_under_its_new_name() {
        let files = [
            ("lib.rs", "pub use choose::Settings;"),
            ("choose.rs", "pub use crate::rules::Timed as Settings;"),
            ("rules.rs", "pub struct Timed;"),
        ];
        let (sources, src) = (
            files.map(|(path, text)| (path.into(), text.into())).into(),
            Path::new(""),
        );
        let listed = Api::new(src).imported_by("use designs::a::Settings;", src, &sources);
        assert_eq!(listed.unwrap(), "pub struct Settings;");
    }

    #[test]
    fn lists_imports_and_their_types_without_bodies_or_hidden_parts() {
        let policy = "/// 3× the load.\npub struct Load { pub kind: Kind, secret: u32 }\n\
                      impl Load { pub fn peak(&self) -> u32 { 42 } fn private() {} }\n\
                      pub enum Kind { Read, #[doc(hidden)] Old, Write }\npub struct Unused;";
        let files = [
            ("lib.rs", "pub use policy::{Kind, Load, Unused};"),
            ("other.rs", "pub struct Load;"),
            ("policy.rs", policy),
        ];
        let (sources, src) = (
            files.map(|(path, text)| (path.into(), text.into())).into(),
            Path::new(""),
        );
        assert_eq!(
            Api::new(src)
                .imported_by("use designs::a::Load;", src, &sources)
                .unwrap(),
            "/// 3× the load.\npub struct Load { pub kind: Kind, }\n\n\
             impl Load {\n    pub fn peak(&self) -> u32;\n}\n\npub enum Kind { Read, Write }"
        );
    }
}
