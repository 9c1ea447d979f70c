//! Reads crates' sources, and resolves paths to the items that they name.

use anyhow::{Context, Result};
use quote::ToTokens;
use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use syn::{Attribute, Item, ItemImpl, UseTree};

/// The path at which a module or item is defined, starting with its crate: `sim::time::Time`.
pub(super) type ItemPath = Vec<String>;

/// An item, and where it is defined.
#[derive(Clone)]
pub(super) struct Definition<'a> {
    pub(super) path: ItemPath,
    pub(super) item: &'a Item,
}

impl Definition<'_> {
    /// The module in which the item's own paths are resolved.
    pub(super) fn module(&self) -> &[String] {
        &self.path[..self.path.len() - 1]
    }
}

/// The items of each module, without tests. Glob imports and macros are not expanded.
#[derive(Default)]
pub(super) struct Sources {
    modules: BTreeMap<ItemPath, Vec<Item>>,
}

impl Sources {
    pub(super) fn add_crate(&mut self, name: &str, folder: &Path) -> Result<()> {
        let src = folder.join("src");
        println!("cargo::rerun-if-changed={}", src.display());
        self.add_module(vec![name.into()], parse(&src.join("lib.rs"))?, &src)
    }

    fn add_module(&mut self, path: ItemPath, mut items: Vec<Item>, folder: &Path) -> Result<()> {
        for item in &mut items {
            let Item::Mod(module) = item else { continue };
            if has_attribute(&module.attrs, "cfg(test)") {
                continue;
            }
            let name = module.ident.to_string();
            let folder = folder.join(&name);
            let items = match module.content.take() {
                Some((_, items)) => items,
                None if folder.join("mod.rs").is_file() => parse(&folder.join("mod.rs"))?,
                None => parse(&folder.with_extension("rs"))?,
            };
            self.add_module(child(&path, &name), items, &folder)?;
        }
        self.modules.insert(path, items);
        Ok(())
    }

    /// The documented public items at a crate's root, by the names under which they are exported.
    pub(super) fn exports(&self, name: &str) -> BTreeMap<String, Definition<'_>> {
        let root = [name.to_owned()];
        let mut names = Vec::new();
        for item in &self.modules[&root[..]] {
            match item {
                Item::Use(import) if is_documented(&import.vis, &import.attrs) => {
                    names.extend(imports(&import.tree).into_iter().map(|(name, _)| name));
                }
                _ => names.extend(header(item).map(|(ident, ..)| ident.to_string())),
            }
        }
        let export = |name: String| {
            let definition = self.item(&root, std::slice::from_ref(&name))?;
            let (_, vis, attrs) = header(definition.item)?;
            is_documented(vis, attrs).then_some((name, definition))
        };
        names.into_iter().filter_map(export).collect()
    }

    /// Every `impl` block that is not generic, with its module.
    pub(super) fn impls(&self) -> impl Iterator<Item = (&[String], &ItemImpl)> {
        self.modules.iter().flat_map(|(module, items)| {
            items.iter().filter_map(|item| match item {
                Item::Impl(block) if block.generics.params.is_empty() && !has_attribute(&block.attrs, "cfg(test)") => {
                    Some((&module[..], block))
                }
                _ => None,
            })
        })
    }

    /// The item that `path` names within `module`, ignoring generic arguments.
    pub(super) fn resolve(&self, module: &[String], path: &syn::Path) -> Option<Definition<'_>> {
        let segments: Vec<_> = path.segments.iter().map(|segment| segment.ident.to_string()).collect();
        self.item(module, &segments)
    }

    fn item(&self, from: &[String], path: &[String]) -> Option<Definition<'_>> {
        let (name, parents) = path.split_last()?;
        let module = self.module(from, parents)?;
        let mut items = self.modules.get(&module)?.iter();
        match items.find(|item| header(item).is_some_and(|(ident, ..)| ident == name)) {
            Some(item) => Some(Definition { path: child(&module, name), item }),
            None => self.item(&module, &self.import(&module, name)?),
        }
    }

    fn module(&self, from: &[String], path: &[String]) -> Option<ItemPath> {
        path.iter().try_fold(from.to_vec(), |module, name| match name.as_str() {
            "self" => Some(module),
            "crate" => Some(module[..1].to_vec()),
            "super" => Some(module.split_last()?.1.to_vec()),
            _ => [child(&module, name), vec![name.clone()]]
                .into_iter()
                .find(|candidate| self.modules.contains_key(candidate))
                // `use a::a` cannot have supplied its own first segment.
                .or_else(|| self.module(&module, &self.import(&module, name).filter(|path| path[0] != *name)?)),
        })
    }

    /// The path from which `module` imports `name`.
    fn import(&self, module: &[String], name: &str) -> Option<Vec<String>> {
        self.modules.get(module)?.iter().find_map(|item| {
            let Item::Use(import) = item else { return None };
            let found = imports(&import.tree).into_iter().find(|(bound, _)| bound == name);
            found.map(|(_, path)| path)
        })
    }
}

/// The items of a source file.
pub(super) fn parse(file: &Path) -> Result<Vec<Item>> {
    let text = fs::read_to_string(file).with_context(|| format!("cannot read {}", file.display()))?;
    let parsed = syn::parse_file(&text).with_context(|| format!("cannot parse {}", file.display()))?;
    Ok(parsed.items)
}

/// Each name that a `use` declaration binds, with the path that it stands for.
pub(super) fn imports(tree: &UseTree) -> Vec<(String, Vec<String>)> {
    match tree {
        UseTree::Name(leaf) => vec![(leaf.ident.to_string(), vec![leaf.ident.to_string()])],
        UseTree::Rename(leaf) => vec![(leaf.rename.to_string(), vec![leaf.ident.to_string()])],
        UseTree::Group(group) => group.items.iter().flat_map(imports).collect(),
        UseTree::Glob(_) => Vec::new(),
        UseTree::Path(parent) => {
            let mut found = imports(&parent.tree);
            for (name, path) in &mut found {
                if name == "self" {
                    *name = parent.ident.to_string();
                }
                path.insert(0, parent.ident.to_string());
            }
            found
        }
    }
}

pub(super) fn is_public(vis: &syn::Visibility) -> bool {
    matches!(vis, syn::Visibility::Public(_))
}

/// Hidden items are for the design's own tests, not for answers.
pub(super) fn is_documented(vis: &syn::Visibility, attrs: &[Attribute]) -> bool {
    is_public(vis) && !has_attribute(attrs, "doc(hidden)")
}

/// Whether one of the attributes reads `text`, ignoring spaces.
pub(super) fn has_attribute(attrs: &[Attribute], text: &str) -> bool {
    attrs
        .iter()
        .any(|attr| attr.meta.to_token_stream().to_string().replace(' ', "") == text)
}

fn header(item: &Item) -> Option<(&syn::Ident, &syn::Visibility, &[Attribute])> {
    match item {
        Item::Struct(item) => Some((&item.ident, &item.vis, &item.attrs)),
        Item::Enum(item) => Some((&item.ident, &item.vis, &item.attrs)),
        Item::Trait(item) => Some((&item.ident, &item.vis, &item.attrs)),
        Item::Type(item) => Some((&item.ident, &item.vis, &item.attrs)),
        Item::Const(item) => Some((&item.ident, &item.vis, &item.attrs)),
        Item::Fn(item) => Some((&item.sig.ident, &item.vis, &item.attrs)),
        _ => None,
    }
}

fn child(parent: &[String], name: &str) -> ItemPath {
    [parent, &[name.to_owned()]].concat()
}
