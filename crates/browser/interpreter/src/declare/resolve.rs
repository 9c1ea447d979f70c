//! Resolves paths and types.

use super::{Item, Scope};
use crate::definitions::{Definitions, ModuleId};
use crate::error::{Position, Result, at, doubtful, invalid, unsupported};
use crate::gaps;
use crate::spelling::{look_up, slip, suggestion};
use crate::types::{FLOAT, Head, Type, UNIT};

/// Names that Rust provides without an import, and that the subset lacks.
const MISSING_FROM_PRELUDE: &str = "crate super self f16 f128 drop size_of \
    align_of size_of_val align_of_val From Into TryFrom TryInto Iterator IntoIterator FromIterator DoubleEndedIterator \
    ExactSizeIterator Clone Copy Ord PartialOrd Eq PartialEq Drop Send Sync Sized Unpin Fn FnMut FnOnce AsyncFn \
    AsyncFnMut AsyncFnOnce AsRef AsMut Extend ToString ToOwned Future IntoFuture";

/// Names that learners expect from other languages, or forget to import.
const HABITS: [(&str, &str); 13] = [
    ("True False", "write `true` or `false`"),
    ("null nil", "write `None`"),
    ("this", "write `self`"),
    (
        "int long int32 int64 uint Integer",
        "use a type such as `u32` or `i64`, and convert with `as`",
    ),
    ("float double float64 Double", "use `f64`, and convert with `as f64`"),
    ("boolean", "write `bool`"),
    ("len", "write `list.len()`"),
    ("sum", "to add up a list, write `list.iter().sum::<f64>()`"),
    ("range", "write `0..n`"),
    ("min max", "write `a.min(b)` or `a.max(b)`"),
    (
        "abs sqrt pow exp ln log ceil floor round math Math",
        "maths uses methods, as in `x.sqrt()` and `x.powf(y)`",
    ),
    (
        "print println printf fmt System console",
        "print with `println!(\"{}\", value)`",
    ),
    (
        "vec todo panic assert matches dbg",
        "a macro needs a `!` after its name",
    ),
];

/// The library declares this module first.
const STD: ModuleId = 0;

/// Aliases could otherwise double a type's size on every line.
const MAX_TYPE_SIZE: usize = 64;

/// Which lifetimes the references in a type may have.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Lifetimes {
    Elided,
    Static,
    ElidedOrStatic,
}

#[derive(Clone, Copy)]
pub(crate) struct Resolver<'a> {
    pub(super) defs: &'a Definitions,
    pub(super) scope: &'a Scope,
    /// The meaning of `Self`.
    pub(super) owner: Option<&'a Type>,
    lifetimes: Lifetimes,
    /// Whether to accept the generic signatures of the library.
    pub(super) in_library: bool,
}

impl<'a> Resolver<'a> {
    pub(crate) fn new(defs: &'a Definitions, scope: &'a Scope, owner: Option<&'a Type>) -> Resolver<'a> {
        Resolver { defs, scope, owner, lifetimes: Lifetimes::Elided, in_library: false }
    }

    pub(crate) fn for_library(self) -> Resolver<'a> {
        Resolver { in_library: true, ..self }
    }

    pub(super) fn with_lifetimes(self, lifetimes: Lifetimes) -> Resolver<'a> {
        Resolver { lifetimes, ..self }
    }

    /// The item that a path names, and the final segment if that names a member of the item.
    pub(crate) fn path<'p>(&self, path: &'p syn::Path) -> Result<(Item, Option<&'p syn::Ident>)> {
        let idents: Vec<_> = path.segments.iter().map(|segment| &segment.ident).collect();
        let (mut item, length) = match self.qualified_root(path.leading_colon.is_some(), &idents)? {
            Some(root) => root,
            None => (self.first_segment(idents[0], idents.len() > 1)?, 1),
        };
        let mut segments = path.segments.iter();
        if segments
            .by_ref()
            .take(length - 1)
            .any(|module| !module.arguments.is_none())
        {
            return unsupported(at(path), "this kind of path");
        }
        let mut segment = segments.next().expect("a path has a segment");
        // After `use std::f64;`, the name stands for both the module and the type.
        if segment.ident == "f64"
            && length == 1
            && matches!(item, Item::Module(module) if self.defs.modules[module].contains_key("consts"))
            && segments.clone().next().is_none_or(|next| next.ident != "consts")
        {
            item = Item::Type(FLOAT);
        }
        while let Item::Module(module) = item
            && segment.arguments.is_none()
            && let Some(next) = segments.next()
        {
            item = self.module_member(module, &next.ident)?;
            segment = next;
        }
        let item = self.apply_arguments(item, segment)?;
        match (segments.next(), segments.next()) {
            (None, _) => Ok((item, None)),
            (Some(member), None) if member.arguments.is_none() => Ok((item, Some(&member.ident))),
            _ => unsupported(at(path), "this kind of path"),
        }
    }

    /// How many of a path's first segments name the file itself, as in `self::Kind` or `crate::step3_operate::Kind`.
    pub(super) fn own_module_prefix(&self, path: &[&syn::Ident]) -> usize {
        let is_own = |module: &syn::Ident| self.scope.module_name.as_ref().is_some_and(|name| module == name);
        match path {
            [root, _, ..] if *root == "self" => 1,
            [root, module, _, ..] if (*root == "crate" || *root == "super") && is_own(module) => 2,
            _ => 0,
        }
    }

    /// The first item on a path that starts with `::` or with the file itself, and how many segments name that item.
    pub(super) fn qualified_root(&self, is_global: bool, path: &[&syn::Ident]) -> Result<Option<(Item, usize)>> {
        let prefix = if is_global { 0 } else { self.own_module_prefix(path) };
        let name = path[prefix].to_string();
        let (found, kind) = match (is_global, prefix) {
            (false, 0) => return Ok(None),
            (false, _) => (self.scope.in_module(&name), "this file's"),
            (true, _) => (self.scope.external_crate(&name), "the crate"),
        };
        match found {
            Some(item) => Ok(Some((item.clone(), prefix + 1))),
            None => unsupported(
                at(path[prefix]),
                format!("this path to {kind} `{name}`; use the name by itself"),
            ),
        }
    }

    fn first_segment(&self, ident: &syn::Ident, has_more: bool) -> Result<Item> {
        let name = ident.to_string();
        match (self.scope.get(&name), self.owner) {
            (Some(item), _) => Ok(item.clone()),
            (None, Some(owner)) if name == "Self" => Ok(Item::Type(owner.clone())),
            (None, _) if name == "Self" => unsupported(at(ident), "`Self` outside an `impl`"),
            (None, _) if has_more && name == "alloc" => unsupported(at(ident), "`alloc`; write `std`"),
            (None, _) if look_up(&gaps::TYPES, &name).is_some() || self.standard_path(&name).is_some() => {
                self.unknown_name(&name, [], at(ident))
            }
            // This could be any crate that the program's package depends on.
            (None, _) if has_more && name.starts_with(char::is_lowercase) => {
                match suggestion(&name, self.scope.names()).as_str() {
                    "" => unsupported(at(ident), format!("paths that start with `{name}`")),
                    advice => doubtful(at(ident), format!("cannot find `{name}`{advice}")),
                }
            }
            (None, _) => self.unknown_name(&name, [], at(ident)),
        }
    }

    /// The error for a name that is not in scope. `variables` are further candidates for a suggestion.
    pub(crate) fn unknown_name<T>(
        &self,
        name: &str,
        variables: impl IntoIterator<Item = &'a str>,
        position: Position,
    ) -> Result<T> {
        if look_up(&gaps::TYPES, name).is_some()
            || MISSING_FROM_PRELUDE.split_whitespace().any(|missing| missing == name)
        {
            return unsupported(position, gaps::item(name));
        }
        let mut enums = self
            .defs
            .data
            .iter()
            .filter(|data| data.is_enum && self.scope.get(&data.name).is_some());
        let advice = if self.defs.modules[self.defs.host_module].contains_key(name) {
            "; add it to the `use` line".into()
        } else if let Some(owner) = enums.find(|data| data.variants.iter().any(|variant| variant.name == name)) {
            format!("; did you mean `{}::{name}`?", owner.name)
        } else if let Some(advice) = look_up(&HABITS, name) {
            format!("; {advice}")
        } else if let Some(path) = self.standard_path(name) {
            format!("; add `use {path};`")
        } else {
            suggestion(name, variables.into_iter().chain(self.scope.names()))
        };
        let message = format!("cannot find `{name}`{advice}");
        if self.scope.is_open {
            doubtful(position, message)
        } else {
            invalid(position, message)
        }
    }

    /// The modules of `std`, by name.
    fn standard_modules(&self) -> impl Iterator<Item = (&String, ModuleId)> {
        self.defs.modules[STD].iter().filter_map(|(name, item)| match item {
            Item::Module(id) => Some((name, *id)),
            _ => None,
        })
    }

    /// The path from which a standard type or module can be imported.
    fn standard_path(&self, name: &str) -> Option<String> {
        if ["mem", "cmp"].contains(&name) {
            return Some(format!("std::{name}"));
        }
        let (module, _) = self
            .standard_modules()
            .find(|(_, id)| matches!(self.defs.modules[*id].get(name), Some(Item::Type(_))))?;
        Some(format!("std::{module}::{name}"))
    }

    pub(super) fn module_member(&self, module: ModuleId, ident: &syn::Ident) -> Result<Item> {
        let (members, name) = (&self.defs.modules[module], ident.to_string());
        if let Some(item) = members.get(&name) {
            return Ok(item.clone());
        }
        if module < self.defs.library_modules {
            return match slip(&name, members.keys().map(String::as_str)).as_str() {
                "" => unsupported(at(ident), gaps::item(&name)),
                advice => doubtful(at(ident), format!("cannot find `{name}`{advice}")),
            };
        }
        // The real module may have more than is declared here.
        match suggestion(&name, members.keys().map(String::as_str)).as_str() {
            "" => doubtful(
                at(ident),
                format!("`{name}` is misspelt or outside the supported subset"),
            ),
            advice => doubtful(at(ident), format!("cannot find `{name}`{advice}")),
        }
    }

    fn apply_arguments(&self, item: Item, segment: &syn::PathSegment) -> Result<Item> {
        let list = match &segment.arguments {
            syn::PathArguments::None => return Ok(item),
            syn::PathArguments::AngleBracketed(list) => list,
            syn::PathArguments::Parenthesized(_) => return unsupported(at(segment), "this kind of path"),
        };
        let mismatch = || unsupported(at(list), format!("these generic arguments on `{}`", segment.ident));
        let head = match item {
            Item::Type(generic) if is_generic(&generic) && generic.args.len() == list.args.len() => generic.head,
            _ => return mismatch(),
        };
        let mut args = Vec::new();
        for argument in &list.args {
            args.push(match argument {
                syn::GenericArgument::Type(syn::Type::TraitObject(object)) if head == Head::Box => {
                    self.host_trait_object(object)?
                }
                syn::GenericArgument::Type(ty) => self.annotation(ty)?,
                _ => return mismatch(),
            });
        }
        Ok(Item::Type(Type { head, args }))
    }

    /// A type in a declaration, which must be complete.
    pub(crate) fn ty(&self, syntax: &syn::Type) -> Result<Type> {
        let ty = self.annotation(syntax)?;
        if ty.contains(|part| part.head == Head::Infer) {
            return invalid(at(syntax), "`_` is not allowed here; write the type out");
        }
        Ok(ty)
    }

    pub(super) fn field_type(&self, syntax: &syn::Type) -> Result<Type> {
        self.with_lifetimes(Lifetimes::Static).storable_type(syntax)
    }

    pub(crate) fn constant_type(&self, syntax: &syn::Type) -> Result<Type> {
        self.with_lifetimes(Lifetimes::ElidedOrStatic).storable_type(syntax)
    }

    /// A type whose values can outlive the function that made them.
    pub(super) fn storable_type(&self, syntax: &syn::Type) -> Result<Type> {
        let ty = self.ty(syntax)?;
        if !self.in_library && ty.contains(|part| matches!(part.head, Head::RefMut | Head::DynFn)) {
            return unsupported(
                at(syntax),
                "storing a `&mut` reference or a closure; pass it as an argument",
            );
        }
        Ok(ty)
    }

    /// A type inside a function, which may contain `_`.
    pub(crate) fn annotation(&self, syntax: &syn::Type) -> Result<Type> {
        let ty = match syntax {
            syn::Type::Infer(_) => Head::Infer.plain(),
            syn::Type::Paren(paren) => self.annotation(&paren.elem)?,
            syn::Type::Reference(reference) => self.reference(reference)?,
            syn::Type::Tuple(tuple) => Type::tuple(
                tuple
                    .elems
                    .iter()
                    .map(|ty| self.annotation(ty))
                    .collect::<Result<_>>()?,
            ),
            syn::Type::Array(array) => Head::Array(self.array_length(&array.len)?).of(self.annotation(&array.elem)?),
            syn::Type::Path(path) if path.qself.is_none() => self.named_type(&path.path)?,
            syn::Type::Slice(_) if self.in_library => self.pointee(syntax)?,
            syn::Type::ImplTrait(ty) if self.in_library => self.callable(Head::ImplFn, &ty.bounds[0])?,
            syn::Type::ImplTrait(_) => return unsupported(at(syntax), gaps::IMPL_TRAIT),
            syn::Type::FnPtr(_) => return unsupported(at(syntax), gaps::FUNCTION_POINTER),
            syn::Type::Slice(_) => return unsupported(at(syntax), "a slice without `&`; use a `Vec`"),
            _ => return unsupported(at(syntax), "this kind of type"),
        };
        if ty.count(|_| true) > MAX_TYPE_SIZE {
            return unsupported(at(syntax), "a very large type");
        }
        Ok(ty)
    }

    fn named_type(&self, path: &syn::Path) -> Result<Type> {
        let has_arguments = path.segments.iter().any(|segment| !segment.arguments.is_none());
        match self.path(path)? {
            (Item::Type(ty), None) if is_generic(&ty) && !has_arguments => invalid(
                at(path),
                format!("this type needs an argument, as in `{}`", self.defs.show(&ty)),
            ),
            (Item::Type(ty), None) if ty.head == Head::Str => unsupported(at(path), "`str` without `&`"),
            (Item::Type(ty) | Item::Alias(ty), None) => Ok(ty),
            _ => doubtful(at(path), "expected a type"),
        }
    }

    fn reference(&self, reference: &syn::TypeReference) -> Result<Type> {
        let is_allowed = match &reference.lifetime {
            None => self.lifetimes != Lifetimes::Static,
            Some(lifetime) => lifetime.ident == "static" && self.lifetimes != Lifetimes::Elided,
        };
        if !is_allowed {
            return unsupported(
                at(reference),
                "a reference with this lifetime here; use `&'static` in a field, and a plain `&` elsewhere",
            );
        }
        let head = if reference.mutability.is_some() {
            Head::RefMut
        } else {
            Head::Ref
        };
        Ok(head.of(self.pointee(&reference.elem)?))
    }

    /// A type behind a reference, which need not have a fixed size.
    fn pointee(&self, syntax: &syn::Type) -> Result<Type> {
        match syntax {
            syn::Type::Slice(slice) => Ok(Head::Slice.of(self.annotation(&slice.elem)?)),
            syn::Type::Path(path)
                if path.path.is_ident("str") && self.scope.get("str") == Some(&Item::Type(Head::Str.plain())) =>
            {
                Ok(Head::Str.plain())
            }
            syn::Type::TraitObject(object) => {
                let ty = self.callable(Head::DynFn, only_bound(object)?)?;
                let (params, result) = ty.as_callable().expect("`dyn Fn` is callable");
                if result.borrows()
                    || params
                        .iter()
                        .any(|param| param.contains(|part| part.head == Head::DynFn))
                {
                    return unsupported(at(object), "a `dyn Fn` that returns a reference or takes a closure");
                }
                Ok(ty)
            }
            _ => self.annotation(syntax),
        }
    }

    fn host_trait_object(&self, object: &syn::TypeTraitObject) -> Result<Type> {
        if let syn::TypeParamBound::Trait(bound) = only_bound(object)?
            && is_plain(bound)
            && let (Item::Trait(id), None) = self.path(&bound.path)?
        {
            return Ok(Head::Dyn(id).plain());
        }
        unsupported(at(object), "this trait object; use an enum and `match`")
    }

    /// The type for a bound such as `Fn(u32) -> bool`.
    fn callable(&self, head: Head, bound: &syn::TypeParamBound) -> Result<Type> {
        if let syn::TypeParamBound::Trait(bound) = bound
            && is_plain(bound)
            && bound.path.leading_colon.is_none()
            && bound.path.segments.len() == 1
            && bound.path.segments[0].ident == "Fn"
            && let syn::PathArguments::Parenthesized(signature) = &bound.path.segments[0].arguments
            && signature.inputs.iter().all(|input| input.name.is_none())
        {
            let mut args: Vec<_> = signature
                .inputs
                .iter()
                .map(|input| self.ty(&input.ty))
                .collect::<Result<_>>()?;
            args.push(match &signature.output {
                syn::ReturnType::Default => UNIT,
                syn::ReturnType::Type(_, ty) => self.ty(ty)?,
            });
            return Ok(Type { head, args });
        }
        unsupported(at(bound), "this trait object; use an enum and `match`")
    }
}

/// Whether this is a type such as `Vec` whose argument has not been given.
fn is_generic(ty: &Type) -> bool {
    ty.args.first() == Some(&Head::Infer.plain())
}

fn is_plain(bound: &syn::TraitBound) -> bool {
    bound.lifetimes.is_none() && bound.maybe.is_none()
}

fn only_bound(object: &syn::TypeTraitObject) -> Result<&syn::TypeParamBound> {
    match object.bounds.first() {
        Some(bound) if object.bounds.len() == 1 && !object.bounds.trailing_punct() && object.dyn_token.is_some() => {
            Ok(bound)
        }
        _ => unsupported(at(object), "this trait object; use an enum and `match`"),
    }
}
