//! Spells types and signatures with the names that a design exports. `None` means that something cannot be bound.

use super::model::{INTO_F64, Signature};
use super::sources::{ItemPath, Sources};
use quote::ToTokens;
use std::collections::BTreeMap;
use syn::{Expr, FnArg, GenericArgument, Item, Lit, Pat, PathArguments, ReceiverKind, ReturnType, Type};

const PRIMITIVES: [&str; 11] = [
    "bool", "f64", "u8", "u16", "u32", "u64", "usize", "i8", "i16", "i32", "i64",
];

/// The place in which a type is written.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    pub(super) sources: &'a Sources,
    /// The exported name of each type that is bound.
    pub(super) names: &'a BTreeMap<ItemPath, String>,
    pub(super) module: &'a [String],
    /// What `Self` stands for.
    pub(super) owner: Option<&'a str>,
}

impl Scope<'_> {
    /// The type of a field, constant or result.
    pub(super) fn ty(self, ty: &Type) -> Option<String> {
        match ty {
            Type::Path(path) if path.qself.is_none() => self.path(&path.path),
            Type::Array(array) => Some(format!("[{}; {}]", self.ty(&array.elem)?, self.length(&array.len)?)),
            Type::Reference(reference) if reference.lifetime.as_ref()?.ident == "static" => {
                let Type::Slice(slice) = &*reference.elem else {
                    return None;
                };
                Some(format!("&'static [{}]", self.ty(&slice.elem)?))
            }
            _ => None,
        }
    }

    fn path(self, path: &syn::Path) -> Option<String> {
        if let Some(definition) = self.sources.resolve(self.module, path) {
            return match (self.names.get(&definition.path), definition.item) {
                (Some(name), _) => Some(name.clone()),
                (None, Item::Type(alias)) => Scope { module: definition.module(), ..self }.ty(&alias.ty),
                (None, _) => None,
            };
        }
        let name = path.segments.first()?.ident.to_string();
        match name.as_str() {
            "Self" if path.segments.len() == 1 => self.owner.map(String::from),
            "Option" | "Vec" => Some(format!("{name}<{}>", self.ty(type_argument(path)?)?)),
            _ => PRIMITIVES.contains(&name.as_str()).then_some(name),
        }
    }

    fn length(self, length: &Expr) -> Option<usize> {
        match length {
            Expr::Lit(syn::ExprLit { lit: Lit::Int(number), .. }) => number.base10_parse().ok(),
            Expr::Path(path) => {
                let definition = self.sources.resolve(self.module, &path.path)?;
                let Item::Const(constant) = definition.item else {
                    return None;
                };
                Scope { module: definition.module(), ..self }.length(&constant.expr)
            }
            _ => None,
        }
    }

    fn parameter(self, ty: &Type) -> Option<String> {
        match ty {
            Type::Reference(reference) if reference.mutability.is_none() => match &*reference.elem {
                Type::Slice(slice) => Some(format!("&[{}]", self.ty(&slice.elem)?)),
                target => Some(format!("&{}", self.ty(target)?)),
            },
            Type::ImplTrait(bounds) => {
                let text = bounds.to_token_stream().to_string();
                (text.replace(' ', "") == INTO_F64.replace(' ', "")).then(|| INTO_F64.into())
            }
            _ => self.ty(ty),
        }
    }

    pub(super) fn signature(self, syntax: &syn::Signature) -> Option<Signature> {
        if !syntax.generics.params.is_empty() {
            return None;
        }
        let mut receiver = None;
        let mut params = Vec::new();
        for (index, input) in syntax.inputs.iter().enumerate() {
            match input {
                FnArg::Receiver(input) => {
                    receiver = Some(match input.kind {
                        ReceiverKind::Value => "self",
                        ReceiverKind::Reference(_, _, None) => "&self",
                        ReceiverKind::Reference(_, _, Some(_)) => "&mut self",
                        _ => return None,
                    });
                }
                FnArg::Typed(input) => {
                    let name = match &*input.pat {
                        Pat::Ident(pattern) => pattern.ident.to_string(),
                        _ => format!("argument_{index}"),
                    };
                    params.push((name, self.parameter(&input.ty)?));
                }
            }
        }
        let result = match &syntax.output {
            ReturnType::Default => None,
            // The interpreter's functions cannot return references.
            ReturnType::Type(_, ty) => Some(self.ty(ty).filter(|ty| !ty.contains('&'))?),
        };
        let (name, is_const) = (syntax.ident.to_string(), syntax.constness.is_some());
        Some(Signature { name, is_const, receiver, params, result })
    }

    /// The trait in `Box<dyn Trait>`.
    pub(super) fn boxed_trait(self, ty: &Type) -> Option<ItemPath> {
        let Type::Path(path) = ty else { return None };
        let Type::TraitObject(object) = type_argument(&path.path)? else {
            return None;
        };
        let syn::TypeParamBound::Trait(bound) = object.bounds.first()? else {
            return None;
        };
        let definition = self.sources.resolve(self.module, &bound.path)?;
        (path.path.segments.last()?.ident == "Box").then_some(definition.path)
    }
}

/// The `T` in `Name<T>`.
pub(super) fn type_argument(path: &syn::Path) -> Option<&Type> {
    let PathArguments::AngleBracketed(arguments) = &path.segments.last()?.arguments else {
        return None;
    };
    match arguments.args.first()? {
        GenericArgument::Type(ty) => Some(ty),
        _ => None,
    }
}
