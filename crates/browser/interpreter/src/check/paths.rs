//! Paths that name a variable, constant, function or constructor.

use super::Checker;
use super::calls::{Argument, Instance};
use crate::declare::Item;
use crate::definitions::Shape;
use crate::error::{Error, Position, Result, at, doubtful, invalid, unsupported};
use crate::ir::{Expr, ExprKind, LocalId};
use crate::types::{Head, Type};

/// What a path in an expression refers to.
enum Target {
    Variable(LocalId),
    /// A struct or an enum's variant, with its index.
    Constructor(Type, usize),
    Function(Instance),
}

impl Checker<'_> {
    /// A path that is not being called.
    pub(super) fn path(&mut self, path: &syn::Path, expected: Option<&Type>) -> Result<Expr> {
        let position = at(path);
        match self.target(path)? {
            Target::Variable(local) => return Ok(self.variable(local, position)),
            Target::Constructor(ty, index) => match self.defs.variant(&ty, index).shape {
                Shape::Unit => return Ok(Expr::record(index, Vec::new(), ty, position)),
                Shape::Named => return invalid(position, format!("`{}` needs its fields in braces", last_name(path))),
                Shape::Tuple => {}
            },
            Target::Function(instance) if self.defs.functions[instance.function].is_constant() => {
                return self.call(instance, None, Vec::new(), None, position);
            }
            Target::Function(_) => {}
        }
        match expected {
            Some(callable) if callable.head == Head::ImplFn => self.function_as_closure(path, callable),
            None => unsupported(
                position,
                format!("the function `{}` as a value; call it with `(…)`", last_name(path)),
            ),
            _ => doubtful(
                position,
                format!("`{}` is a function; call it with `(…)`", last_name(path)),
            ),
        }
    }

    pub(super) fn call_path(&mut self, path: &syn::Path, args: Vec<Argument>, expected: Option<&Type>) -> Result<Expr> {
        let position = at(path);
        match self.target(path)? {
            Target::Variable(local) => self.call_variable(self.variable(local, position), args),
            Target::Constructor(ty, index) => {
                let variant = self.defs.variant(&ty, index);
                if variant.shape != Shape::Tuple || variant.has_private_fields() {
                    let name = &variant.name;
                    let advice = match variant.shape {
                        Shape::Named if !variant.has_private_fields() => format!("; write `{name} {{ field: value }}`"),
                        Shape::Unit => "; remove the parentheses".into(),
                        _ => String::new(),
                    };
                    return invalid(position, format!("`{name}` cannot be constructed with `(…)`{advice}"));
                }
                if let Some(expected) = expected {
                    self.inference.unify(&ty, expected);
                }
                let fields = self.arguments(args, &variant.field_types(), position)?;
                Ok(Expr::record(index, fields, ty, position))
            }
            Target::Function(instance) if self.defs.functions[instance.function].is_constant() => {
                invalid(position, format!("`{}` is a constant, not a function", last_name(path)))
            }
            Target::Function(instance) => self.call(instance, None, args, expected, position),
        }
    }

    /// Rejects `Kind.Read`, which is how other languages name a variant.
    pub(super) fn reject_dotted_variant(&self, base: &syn::Expr, member: &str) -> Result<()> {
        if let syn::Expr::Path(path) = base
            && let Some(name) = path.path.get_ident().map(ToString::to_string)
            && self.find_variable(&name).is_none()
            && let Some(Item::Type(ty)) = self.scope.get(&name)
            && self.defs.variant_named(ty, member).is_some()
        {
            return invalid(at(base), format!("write `{name}::{member}`, with `::` instead of `.`"));
        }
        Ok(())
    }

    fn call_variable(&mut self, variable: Expr, args: Vec<Argument>) -> Result<Expr> {
        let callee = self.peel(variable)?;
        let (ty, position) = (callee.ty.clone(), callee.position);
        let Some((params, result)) = ty.as_callable() else {
            return doubtful(
                position,
                format!("this variable is a `{}`, which cannot be called", self.show(&ty)),
            );
        };
        let args = self.arguments(args, params, position)?;
        Ok(callee
            .borrowed()
            .wrap(|closure| ExprKind::CallClosure(closure, args), result.clone()))
    }

    /// The struct or variant in a struct literal or pattern.
    pub(super) fn constructor(&mut self, path: &syn::Path) -> Result<(Type, usize)> {
        let (item, member) = self.resolver.path(path)?;
        match self.variant_of(&item, member) {
            Some(found) => Ok(found),
            None => match (item, member) {
                (Item::Type(owner) | Item::Alias(owner), Some(name))
                    if self.defs.members_named(&name.to_string()).next().is_none() =>
                {
                    self.missing_member(&owner, &name.to_string(), at(name))
                }
                _ => unsupported(
                    at(path),
                    format!("`{}` here, which is not a struct or variant", last_name(path)),
                ),
            },
        }
    }

    fn variant_of(&mut self, item: &Item, member: Option<&syn::Ident>) -> Option<(Type, usize)> {
        let (ty, index) = match (item, member) {
            (Item::Variant(ty, index), None) => (ty, *index),
            (Item::Type(ty), None) if ty.head == Head::Reverse => (ty, 0),
            (Item::Type(ty) | Item::Alias(ty), None) if self.defs.data_of(ty).is_some_and(|data| !data.is_enum) => {
                (ty, 0)
            }
            (Item::Type(ty) | Item::Alias(ty), Some(name)) => (ty, self.defs.variant_named(ty, &name.to_string())?),
            _ => return None,
        };
        Some((self.inference.instantiate(ty, &mut Vec::new()), index))
    }

    /// The constant that a path names, if it names one.
    pub(super) fn constant_named(&mut self, path: &syn::Path) -> Option<Instance> {
        match self.target(path) {
            Ok(Target::Function(instance)) if self.defs.functions[instance.function].is_constant() => Some(instance),
            _ => None,
        }
    }

    fn target(&mut self, path: &syn::Path) -> Result<Target> {
        let position = at(path);
        if let Some(name) = path.get_ident().map(ToString::to_string) {
            if let Some(local) = self.find_variable(&name) {
                return Ok(Target::Variable(local));
            }
            if name != "Self" && self.scope.get(&name).is_none() {
                return self.unknown_value(&name, position);
            }
        }
        let (item, member) = self.resolver.path(path)?;
        if !matches!((&item, member), (Item::Alias(_), None))
            && let Some((ty, index)) = self.variant_of(&item, member)
        {
            return Ok(Target::Constructor(ty, index));
        }
        let (owner, name) = match (item, member) {
            (Item::Function(function), None) => {
                return Ok(Target::Function(Instance { function, generics: Vec::new() }));
            }
            (Item::Type(owner) | Item::Alias(owner), Some(name)) => {
                (self.inference.instantiate(&owner, &mut Vec::new()), name)
            }
            (Item::DefaultTrait, Some(name)) if name == "default" => (self.inference.fresh(), name),
            _ => {
                return doubtful(
                    position,
                    format!("`{0}` is not a value; for its members, write `{0}::…`", last_name(path)),
                );
            }
        };
        self.associated_item(&owner, &name.to_string(), at(name))
            .map(Target::Function)
    }

    fn unknown_value<T>(&self, name: &str, position: Position) -> Result<T> {
        if name == "self" {
            return invalid(
                position,
                "`self` exists only in a method whose first parameter is `&self` or `&mut self`",
            );
        }
        let variables = self.visible.iter().map(|&local| &self.locals[local]);
        let error = self
            .resolver
            .unknown_name(name, variables.clone().map(|local| local.name.as_str()), position);
        let is_importable = self.defs.modules[self.defs.host_module].contains_key(name);
        match variables
            .rev()
            .find(|local| !is_importable && self.has_member(self.resolve(&local.ty).peeled(), name))
        {
            Some(owner) => {
                let message = format!("cannot find `{name}`; did you mean `{}.{name}`?", owner.name);
                error.map_err(|error| Error { message, ..error })
            }
            None => error,
        }
    }

    /// Whether a type is a struct with this field or method.
    fn has_member(&self, ty: &Type, name: &str) -> bool {
        self.defs.data_of(ty).filter(|data| !data.is_enum).is_some_and(|data| {
            let mut methods = self
                .defs
                .members_named(name)
                .filter(|(_, member)| member.signature.has_self);
            data.variants[0]
                .fields
                .iter()
                .any(|field| field.name == name && !field.is_private)
                || methods.any(|(_, method)| method.owner.as_ref() == Some(ty))
        })
    }
}

fn last_name(path: &syn::Path) -> String {
    path.segments
        .last()
        .map(|segment| segment.ident.to_string())
        .unwrap_or_default()
}
