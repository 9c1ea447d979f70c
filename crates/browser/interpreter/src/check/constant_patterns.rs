//! Constants and strings in patterns.

use super::Checker;
use crate::error::{Error, Result, at, unsupported};
use crate::ir::Pattern;
use crate::operators::{Comparison, Operator};
use crate::traits::Trait;
use crate::types::{Head, Type};

impl Checker<'_> {
    /// `None` if this is another kind of pattern. `ty` is resolved.
    pub(super) fn constant_pattern(&mut self, syntax: &syn::Pat, ty: &Type) -> Result<Option<Pattern>> {
        let position = at(syntax);
        let path = match syntax {
            syn::Pat::Lit(syn::ExprLit { lit: syn::Lit::Str(text), .. }) if text.suffix().is_empty() => {
                self.unify(&Head::Ref.of(Head::Str.plain()), ty, position)?;
                return Ok(Some(Pattern::Text(text.value())));
            }
            syn::Pat::Ident(name) => &name.ident.clone().into(),
            syn::Pat::Path(path) if path.qself.is_none() => &path.path,
            _ => return Ok(None),
        };
        if let Some(n) = self.integer_constant(path, ty)? {
            return Ok(Some(Pattern::Range(n, n)));
        }
        let Some(constant) = self.constant_named(path) else {
            return Ok(None);
        };
        let found = &self.defs.functions[constant.function].signature.result;
        if !self.is_structural(found) {
            return unsupported(position, "a constant of this type in a pattern; compare it with `if`");
        }
        self.unify(found, ty, position).map_err(Error::uncertain)?;
        self.matched_constants.push(constant.function);
        Ok(Some(Pattern::Constant(constant.function)))
    }

    /// The value of an integer's `MIN` or `MAX`, or of a constant that is a plain literal.
    pub(super) fn integer_constant(&mut self, path: &syn::Path, ty: &Type) -> Result<Option<i128>> {
        let known = match path.get_ident() {
            Some(name) => self.scope.integers.get(&name.to_string()).copied().flatten(),
            None => self.constant_named(path).and_then(|constant| {
                let int = constant.generics.first()?.int()?;
                match self.defs.functions[constant.function].signature.name.as_str() {
                    "MIN" => Some((int, int.min())),
                    "MAX" => Some((int, int.max())),
                    _ => None,
                }
            }),
        };
        let Some((int, value)) = known else { return Ok(None) };
        self.unify(&Head::Int(int).plain(), ty, at(path))
            .map_err(Error::uncertain)?;
        Ok(Some(value))
    }

    /// Whether rustc accepts every constant of this type as a pattern.
    fn is_structural(&self, ty: &Type) -> bool {
        let has_derived_equality = self.defs.implements(ty, Trait::PartialEq)
            && self
                .defs
                .host_operator(Operator::Compare(Comparison::Eq), ty, ty)
                .is_none();
        has_derived_equality
            && match ty.head {
                Head::Bool | Head::Int(_) | Head::Str => true,
                Head::Ref | Head::Tuple | Head::Option => ty.args.iter().all(|part| self.is_structural(part)),
                Head::Data(id) => {
                    let mut fields = self.defs.data[id].variants.iter().flat_map(|variant| &variant.fields);
                    // A private field may stand for anything, unless it is an integer.
                    fields.all(|field| field.ty.is_integer() || (!field.is_private && self.is_structural(&field.ty)))
                }
                _ => false,
            }
    }
}
