//! Tuples, lists, ranges and struct literals.

use super::Checker;
use super::expressions::member_name;
use super::obligations::Condition;
use crate::error::{Position, Result, at, invalid, unsupported};
use crate::ir::{Expr, ExprKind};
use crate::run::RangeKind;
use crate::traits::Trait;
use crate::types::{Head, Type, USIZE};

impl Checker<'_> {
    pub(super) fn tuple(&mut self, tuple: &syn::ExprTuple, expected: Option<&Type>) -> Result<Expr> {
        let expected = expected.filter(|ty| ty.head == Head::Tuple && ty.args.len() == tuple.elems.len());
        let mut fields = Vec::new();
        let mut types = Vec::new();
        for (index, element) in tuple.elems.iter().enumerate() {
            let field = match expected {
                Some(ty) => self.check(element, &ty.args[index])?,
                None => self.infer(element)?,
            };
            types.push(field.ty.clone());
            fields.push(field);
        }
        Ok(Expr::record(
            0,
            fields,
            Type::tuple(types),
            at(&tuple.paren_token.span.open()),
        ))
    }

    pub(super) fn array(&mut self, array: &syn::ExprArray, expected: Option<&Type>) -> Result<Expr> {
        let item = match expected {
            Some(ty) if matches!(ty.head, Head::Array(_) | Head::Slice) => ty.inner().clone(),
            _ => self.inference.fresh(),
        };
        self.list(
            &array.elems,
            Head::Array(array.elems.len()).of(item),
            at(&array.bracket_token.span.open()),
        )
    }

    /// An array or `vec![…]` of the given type.
    pub(super) fn list<'s>(
        &mut self,
        elements: impl IntoIterator<Item = &'s syn::Expr>,
        ty: Type,
        position: Position,
    ) -> Result<Expr> {
        let items = elements
            .into_iter()
            .map(|element| self.check(element, ty.inner()))
            .collect::<Result<_>>()?;
        Ok(Expr::new(ExprKind::List(items), ty, position))
    }

    pub(super) fn repeated_array(&mut self, repeat: &syn::ExprRepeat) -> Result<Expr> {
        let head = Head::Array(self.resolver.array_length(&repeat.len)?);
        let array = self.repeat(&repeat.expr, &repeat.len, head, Trait::Copy)?;
        // rustc also allows constants and lengths below 2.
        if !self.defs.implements(self.resolve(&array.ty).inner(), Trait::Copy) {
            return unsupported(array.position, "repeating a value that is not `Copy`");
        }
        Ok(array)
    }

    /// `[item; length]` or `vec![item; length]`.
    pub(super) fn repeat(&mut self, item: &syn::Expr, length: &syn::Expr, head: Head, required: Trait) -> Result<Expr> {
        let item = self.infer(item)?;
        let length = self.check(length, &USIZE)?.into();
        self.require(Condition::Implements(item.ty.clone(), required), item.position);
        let ty = head.of(item.ty.clone());
        Ok(item.wrap(|item| ExprKind::Repeat { item, length }, ty))
    }

    pub(super) fn range(&mut self, range: &syn::ExprRange) -> Result<Expr> {
        let position = at(&range.limits);
        let (Some(start), Some(end)) = (&range.start, &range.end) else {
            return unsupported(position, "an open range here; give it both ends, as in `1..1_000`");
        };
        let item = self.inference.fresh();
        let bounds = vec![self.check(start, &item)?, self.check(end, &item)?];
        let inclusive = matches!(range.limits, syn::RangeLimits::Closed(_));
        let kind = if inclusive {
            RangeKind::Inclusive
        } else {
            RangeKind::Exclusive
        };
        Ok(Expr::record(
            kind as usize,
            bounds,
            Head::Range { inclusive }.of(item),
            position,
        ))
    }

    pub(super) fn struct_literal(&mut self, literal: &syn::ExprStruct) -> Result<Expr> {
        let position = at(&literal.path);
        let (ty, index) = self.constructor(&literal.path)?;
        let variant = self.defs.variant(&ty, index);
        if variant.has_private_fields() {
            return invalid(
                position,
                format!("`{}` has private fields, so you cannot construct it", variant.name),
            );
        }
        let mut fields: Vec<(usize, Expr)> = Vec::new();
        for field in &literal.fields {
            let name = member_name(&field.member);
            let Some(slot) = variant.fields.iter().position(|known| known.name == name) else {
                return self.missing_field(&ty, &name, &variant.fields, at(&field.member));
            };
            if fields.iter().any(|(set, _)| *set == slot) {
                return invalid(at(&field.member), format!("`{name}` is set twice"));
            }
            fields.push((slot, self.check(&field.expr, &variant.fields[slot].ty)?));
        }
        let is_struct = self.defs.data_of(&ty).is_some_and(|data| !data.is_enum);
        let base = match (&literal.dot2_token, &literal.rest) {
            (_, Some(base)) if is_struct => Some(self.check(base, &ty)?.into()),
            (Some(dots), _) => return invalid(at(dots), "`..` needs a struct to take the other fields from"),
            (None, _) => None,
        };
        let missing = (0..variant.fields.len()).find(|slot| fields.iter().all(|(set, _)| set != slot));
        if let (Some(slot), None) = (missing, &base) {
            return invalid(
                position,
                format!(
                    "`{}` is missing the field `{}`",
                    variant.name, variant.fields[slot].name
                ),
            );
        }
        Ok(Expr::new(
            ExprKind::Record { variant: index, fields, base },
            ty,
            position,
        ))
    }
}
