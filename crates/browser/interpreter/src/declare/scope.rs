//! The names that are visible in a module or function.

use crate::definitions::{Definitions, FunctionId, ModuleId, TraitId};
use crate::error::{Position, Result, invalid, unsupported};
use crate::types::{IntType, Type};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::mem::discriminant;
use std::sync::Arc;

/// What a name refers to.
#[derive(Clone, PartialEq)]
pub(crate) enum Item {
    /// A type. If it is generic, its arguments are `_`.
    Type(Type),
    Alias(Type),
    /// A function or constant.
    Function(FunctionId),
    Variant(Type, usize),
    Trait(TraitId),
    DefaultTrait,
    Module(ModuleId),
}

/// How a name came into scope. A later kind shadows an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Precedence {
    Outer,
    Glob,
    Explicit,
}

type Names = BTreeMap<String, (Item, Precedence)>;

/// Types and values share one namespace, and programs that rely on their being separate are outside the subset.
#[derive(Clone, Default)]
pub(crate) struct Scope {
    names: Names,
    /// The program's constants, with the values of those integers that are known before anything runs.
    pub(crate) integers: BTreeMap<String, Option<(IntType, i128)>>,
    /// Whether a glob import may have brought in names that the interpreter does not know.
    pub(crate) is_open: bool,
    /// Whether this is the scope of a function that declares items.
    pub(crate) is_nested: bool,
    /// The names at the top level of the file, if this is a function's scope.
    file_names: Option<Arc<Names>>,
    crates: BTreeMap<String, Item>,
    /// The items that were imported `as _`.
    pub(super) unnamed: Vec<Item>,
    /// The file's name as a module of its crate.
    pub(crate) module_name: Option<String>,
}

impl Scope {
    pub(crate) fn get(&self, name: &str) -> Option<&Item> {
        self.names.get(name).map(|(item, _)| item)
    }

    /// What `self::name` refers to.
    pub(super) fn in_module(&self, name: &str) -> Option<&Item> {
        match self.file_names.as_deref().unwrap_or(&self.names).get(name)? {
            (_, Precedence::Outer) => None,
            (item, _) => Some(item),
        }
    }

    /// Whether a trait's methods can be called.
    pub(super) fn has_trait(&self, item: &Item) -> bool {
        self.unnamed.contains(item) || self.names.values().any(|(known, _)| known == item)
    }

    /// What `::name` refers to.
    pub(super) fn external_crate(&self, name: &str) -> Option<&Item> {
        self.crates.get(name).filter(|_| name != "crate")
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.names.keys().map(String::as_str)
    }

    /// The items that were defined or imported by name in this scope.
    pub(crate) fn own_items(&self) -> impl Iterator<Item = (&str, &Item)> {
        let own = self
            .names
            .iter()
            .filter(|(_, (_, precedence))| *precedence == Precedence::Explicit);
        own.map(|(name, (item, _))| (name.as_str(), item))
    }

    /// A scope with only the names that this one inherited.
    pub(crate) fn prelude(&self) -> Scope {
        let mut names = self.names.clone();
        names.retain(|_, (_, precedence)| *precedence == Precedence::Outer);
        Scope { names, crates: self.crates.clone(), ..Scope::default() }
    }

    /// A scope in which any of this one's names can be shadowed.
    pub(super) fn nested(&self) -> Scope {
        let mut scope = Scope { is_nested: true, file_names: Some(self.names.clone().into()), ..self.clone() };
        for (_, precedence) in scope.names.values_mut() {
            *precedence = Precedence::Outer;
        }
        scope
    }

    /// Adds a name that the scope's own items can shadow.
    pub(crate) fn inherit(&mut self, name: &str, item: Item) {
        self.names.insert(name.into(), (item, Precedence::Outer));
    }

    pub(super) fn define(&mut self, name: &str, item: Item, position: Position) -> Result<()> {
        if name == "_" {
            return unsupported(position, "an item named `_`");
        }
        self.insert(name, item, Precedence::Explicit, position)
    }

    pub(super) fn import_by_glob(&mut self, name: &str, item: Item, position: Position) -> Result<()> {
        self.insert(name, item, Precedence::Glob, position)
    }

    fn insert(&mut self, name: &str, item: Item, precedence: Precedence, position: Position) -> Result<()> {
        if let Some((existing, existing_precedence)) = self.names.get(name) {
            match precedence.cmp(existing_precedence) {
                Ordering::Less => return Ok(()),
                Ordering::Equal if precedence == Precedence::Glob && *existing == item => return Ok(()),
                Ordering::Equal
                    if precedence == Precedence::Explicit && discriminant(existing) == discriminant(&item) =>
                {
                    return invalid(position, format!("`{name}` is defined or imported twice"));
                }
                Ordering::Equal => return unsupported(position, format!("two items named `{name}`")),
                Ordering::Greater => {}
            }
        }
        if self.is_nested {
            self.integers.remove(name);
        }
        self.names.insert(name.into(), (item, precedence));
        Ok(())
    }
}

impl Definitions {
    /// Finds or creates the module with a path such as `std::cmp`, and makes its crate visible in `scope`.
    pub(crate) fn add_module(&mut self, scope: &mut Scope, path: &str) -> ModuleId {
        let mut parent: Option<ModuleId> = None;
        for name in path.split("::") {
            let existing = parent.map_or_else(|| scope.get(name), |parent| self.modules[parent].get(name));
            if let Some(&Item::Module(id)) = existing {
                parent = Some(id);
                continue;
            }
            let id = self.modules.len();
            self.modules.push(BTreeMap::new());
            if let Some(parent) = parent {
                self.modules[parent].insert(name.into(), Item::Module(id));
            } else {
                scope.inherit(name, Item::Module(id));
                scope.crates.insert(name.into(), Item::Module(id));
            }
            parent = Some(id);
        }
        parent.expect("a path has at least one segment")
    }
}
