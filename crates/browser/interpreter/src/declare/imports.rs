//! `use` declarations.

use super::{Declarer, Item};
use crate::error::{Result, at, unsupported};
use crate::spelling::suggestion;
use crate::types::Type;

impl Declarer<'_> {
    pub(super) fn imports<'s>(&mut self, items: impl Iterator<Item = &'s syn::Item>) -> Result<()> {
        for item in items {
            let syn::Item::Use(import) = item else { continue };
            if import.leading_colon.is_some() || !matches!(import.vis, syn::Visibility::Inherited) {
                return unsupported(at(&import.use_token), "`pub use`, or a path that starts with `::`");
            }
            self.import(&import.tree, None)?;
        }
        Ok(())
    }

    /// `parent` is the module or enum that the path has reached so far.
    fn import(&mut self, tree: &syn::UseTree, parent: Option<&Item>) -> Result<()> {
        let (name, alias) = match tree {
            syn::UseTree::Path(path) => return self.import_from(path, parent),
            syn::UseTree::Group(group) => return group.items.iter().try_for_each(|tree| self.import(tree, parent)),
            syn::UseTree::Glob(glob) => return self.import_all(glob, parent),
            syn::UseTree::Name(name) => (&name.ident, &name.ident),
            syn::UseTree::Rename(rename) => (&rename.ident, &rename.rename),
        };
        if parent.is_none() {
            return unsupported(at(name), "importing a name without a path");
        }
        let item = self.importable(parent, name)?;
        self.scope.define(&alias.to_string(), item, at(alias))
    }

    fn import_from(&mut self, path: &syn::UsePath, parent: Option<&Item>) -> Result<()> {
        let item = self.importable(parent, &path.ident)?;
        let (syn::UseTree::Group(group), Item::Module(_), Some(_)) = (&*path.tree, &item, parent) else {
            return self.import(&path.tree, Some(&item));
        };
        group.items.iter().try_for_each(|tree| match tree {
            syn::UseTree::Name(name) if name.ident == "self" => {
                self.scope.define(&path.ident.to_string(), item.clone(), at(name))
            }
            _ => self.import(tree, Some(&item)),
        })
    }

    fn importable(&self, parent: Option<&Item>, ident: &syn::Ident) -> Result<Item> {
        let name = ident.to_string();
        let found = match parent {
            None if name == "core" => return unsupported(at(ident), "`core`; write `std`"),
            None => self.scope.get(&name).cloned(),
            Some(Item::Module(module)) => return self.resolver(None).module_member(*module, ident),
            Some(Item::Type(ty)) => self
                .defs
                .variant_named(ty, &name)
                .map(|index| Item::Variant(ty.clone(), index)),
            Some(_) => None,
        };
        found.map_or_else(
            || {
                unsupported(
                    at(ident),
                    format!("importing `{name}`{}", suggestion(&name, self.scope.names())),
                )
            },
            Ok,
        )
    }

    fn import_all(&mut self, glob: &syn::UseGlob, parent: Option<&Item>) -> Result<()> {
        let items: Vec<(String, Item)> = match parent {
            Some(Item::Module(module)) => {
                self.scope.is_open = true;
                self.defs.modules[*module].clone().into_iter().collect()
            }
            Some(Item::Type(ty)) if self.defs.data_of(ty).is_some_and(|data| data.is_enum) => self.variants_of(ty),
            _ => return unsupported(at(glob), "importing `*` from anything but a module or enum"),
        };
        items
            .into_iter()
            .try_for_each(|(name, item)| self.scope.import_by_glob(&name, item, at(glob)))
    }

    fn variants_of(&self, ty: &Type) -> Vec<(String, Item)> {
        let variant = |index| (self.defs.variant(ty, index).name, Item::Variant(ty.clone(), index));
        (0..self.defs.variant_count(ty)).map(variant).collect()
    }
}
