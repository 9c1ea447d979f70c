//! Patterns, and the variables that they declare.

use super::Checker;
use super::expressions::member_name;
use super::obligations::Condition;
use crate::declare::Item;
use crate::definitions::{Shape, Variant};
use crate::error::{Position, Result, at, doubtful, invalid, unsupported};
use crate::ir::Pattern;
use crate::types::{BOOL, Head, IntType, Type};
use syn::punctuated::Punctuated;

/// What a subpattern inherits from the patterns around it.
#[derive(Clone, Copy)]
struct Surroundings {
    /// The kind of reference that was matched implicitly, which makes variables references too.
    reference: Option<Head>,
    /// Where the whole pattern's variables start in `visible`.
    first_visible: usize,
}

const MAX_ARRAY_PATTERN: usize = 32;

type Elements = Punctuated<syn::Pat, syn::Token![,]>;

impl Checker<'_> {
    /// Checks a whole pattern. It must not bind any name twice, counting the visible variables from `first_visible` on.
    pub(super) fn pattern(&mut self, syntax: &syn::Pat, ty: &Type, first_visible: usize) -> Result<Pattern> {
        self.subpattern(syntax, ty, Surroundings { reference: None, first_visible })
    }

    fn subpattern(&mut self, syntax: &syn::Pat, ty: &Type, around: Surroundings) -> Result<Pattern> {
        let position = at(syntax);
        match syntax {
            syn::Pat::Wild(_) => return Ok(Pattern::Wildcard),
            syn::Pat::Paren(paren) => return self.subpattern(&paren.pat, ty, around),
            syn::Pat::Ident(binding) if !self.names_item(binding) => return self.binding(binding, ty, around),
            syn::Pat::Or(or) => return self.alternatives(or, ty, around),
            _ => {}
        }
        self.solve_pending()?;
        let ty = self.resolve(ty);
        if let Some(pattern) = self.constant_pattern(syntax, &ty)? {
            return Ok(pattern);
        }
        match syntax {
            syn::Pat::Reference(reference) => self.reference_pattern(reference, &ty, around),
            _ if ty.is_reference() => {
                let reference = Some(if around.reference == Some(Head::Ref) {
                    Head::Ref
                } else {
                    ty.head
                });
                Ok(Pattern::Deref(
                    self.subpattern(syntax, ty.inner(), Surroundings { reference, ..around })?
                        .into(),
                    ty.head,
                ))
            }
            syn::Pat::Lit(syn::ExprLit { lit: syn::Lit::Bool(value), .. }) => {
                self.unify(&BOOL, &ty, position).map(|()| Pattern::Bool(value.value))
            }
            syn::Pat::Lit(literal) => self.integer_literal(&literal.lit, &ty).map(|n| Pattern::Range(n, n)),
            syn::Pat::Range(range) => self.range_pattern(range, &ty),
            syn::Pat::Tuple(tuple) => self.tuple_pattern(tuple, &ty, around),
            syn::Pat::Slice(array) if matches!(ty.head, Head::Array(..=MAX_ARRAY_PATTERN)) => {
                if let Some(range) = array.elems.iter().find(|element| has_bare_range(element)) {
                    return unsupported(at(range), "`@` or an open range in an array pattern; use indices");
                }
                let types = self.defs.variant(&ty, 0).field_types();
                Ok(Pattern::Variant(
                    0,
                    self.elements(&array.elems, &types, around, position)?,
                ))
            }
            syn::Pat::Slice(_) => unsupported(position, "a slice pattern; use `first()`, `last()` or indices"),
            syn::Pat::Ident(name) => self.positional_pattern(&name.ident.clone().into(), None, &ty, around),
            syn::Pat::Path(path) if path.qself.is_none() => self.positional_pattern(&path.path, None, &ty, around),
            syn::Pat::TupleStruct(tuple) if tuple.qself.is_none() => {
                self.positional_pattern(&tuple.path, Some(&tuple.elems), &ty, around)
            }
            syn::Pat::Struct(fields) if fields.qself.is_none() => self.struct_pattern(fields, &ty, around),
            _ => unsupported(position, "this kind of pattern; test the value with `if`"),
        }
    }

    /// Whether a bare name refers to a constant or constructor instead of declaring a variable.
    fn names_item(&self, binding: &syn::PatIdent) -> bool {
        let is_bare = binding.by_ref.is_none() && binding.mutability.is_none() && binding.subpat.is_none();
        is_bare && self.is_pattern_item(&binding.ident.to_string())
    }

    fn is_pattern_item(&self, name: &str) -> bool {
        match self.scope.get(name) {
            Some(Item::Variant(..)) => true,
            Some(Item::Function(id)) => self.defs.functions[*id].is_constant(),
            Some(Item::Type(ty)) => self
                .defs
                .data_of(ty)
                .is_some_and(|data| !data.is_enum && data.variants[0].shape != Shape::Named),
            _ => false,
        }
    }

    fn binding(&mut self, binding: &syn::PatIdent, ty: &Type, around: Surroundings) -> Result<Pattern> {
        let (name, position) = (binding.ident.to_string(), at(&binding.ident));
        self.check_variable_name(&name, ty, position)?;
        if binding.by_ref.is_some() {
            return unsupported(position, "`ref`; match on `&value` or `&mut value`");
        }
        let by_ref = around.reference.is_some();
        if by_ref && binding.mutability.is_some() {
            return invalid(
                position,
                "`mut` is not allowed in a pattern that matches through a reference",
            );
        }
        if self.visible[around.first_visible..]
            .iter()
            .any(|&local| self.locals[local].name == name)
        {
            return invalid(position, format!("`{name}` is bound twice"));
        }
        let test = binding
            .subpat
            .as_ref()
            .map(|(_, test)| self.without_variables(test, ty, around))
            .transpose()?;
        let ty = around
            .reference
            .map_or_else(|| ty.clone(), |reference| reference.of(ty.clone()));
        let local = self.declare(&name, &ty, binding.mutability.is_some(), position);
        let binding = if around.reference == Some(Head::RefMut) {
            Pattern::BindMut(local)
        } else {
            Pattern::Bind { local, by_ref }
        };
        Ok(match test {
            Some(test) => Pattern::At { binding: binding.into(), test: test.into() },
            None => binding,
        })
    }

    fn check_variable_name(&self, name: &str, ty: &Type, position: Position) -> Result<()> {
        if name == "self" || self.is_pattern_item(name) {
            return doubtful(position, format!("`{name}` is already in use; choose another name"));
        }
        if name.starts_with(char::is_uppercase) {
            let ty = self.resolve(ty);
            if let Some(data) = self.defs.data_of(ty.peeled()).filter(|data| data.is_enum) {
                let advice = format!("for a variant, write `{}::{name}`", data.name);
                return doubtful(position, format!("`{name}` would declare a variable here; {advice}"));
            }
            // It could be a variant of a type that has yet to be inferred, an unbound constant or a type's name.
            if ty.peeled().is_unknown() || self.scope.is_open || self.scope.get(name).is_some() {
                return doubtful(position, format!("write the variable `{name}` in lower case"));
            }
        }
        // The function's own items would take precedence over such a variable in places.
        if self.scope.is_nested && matches!(self.scope.get(name), Some(Item::Function(_))) {
            return doubtful(position, format!("`{name}` is also a function; choose another name"));
        }
        Ok(())
    }

    fn alternatives(&mut self, or: &syn::PatOr, ty: &Type, around: Surroundings) -> Result<Pattern> {
        or.cases
            .iter()
            .map(|case| self.without_variables(case, ty, around))
            .collect::<Result<_>>()
            .map(Pattern::Or)
    }

    fn without_variables(&mut self, syntax: &syn::Pat, ty: &Type, around: Surroundings) -> Result<Pattern> {
        let declared = self.locals.len();
        let pattern = self.subpattern(syntax, ty, around)?;
        if self.locals.len() > declared {
            return unsupported(
                at(syntax),
                "a variable inside a `|` or `@` pattern; write separate arms",
            );
        }
        Ok(pattern)
    }

    fn reference_pattern(&mut self, syntax: &syn::PatReference, ty: &Type, around: Surroundings) -> Result<Pattern> {
        let position = at(&syntax.and_token);
        if syntax.mutability.is_some() != (ty.head == Head::RefMut)
            || ty.is_unknown()
            || matches!(*syntax.pat, syn::Pat::Range(_))
        {
            return unsupported(position, "this kind of reference pattern; use a variable and `*`");
        }
        if !ty.is_reference() {
            return invalid(
                position,
                format!("this pattern has a `&`, but the value is a `{}`", self.show(ty)),
            );
        }
        if around.reference.is_some() {
            return invalid(
                position,
                "`&` is not allowed here unless the whole pattern starts with `&` too",
            );
        }
        Ok(Pattern::Deref(
            self.subpattern(&syntax.pat, ty.inner(), around)?.into(),
            ty.head,
        ))
    }

    fn integer_literal(&mut self, literal: &syn::Lit, ty: &Type) -> Result<i128> {
        let position = at(&literal.span());
        let (n, literal_type) = match (literal, IntType::named(literal.suffix())) {
            (syn::Lit::Int(n), Some(int)) => (n, Head::Int(int).plain()),
            (syn::Lit::Int(n), None) if n.suffix().is_empty() => (n, self.inference.fresh_integer()),
            _ => return unsupported(position, "this literal in a pattern; compare it with `if`"),
        };
        self.unify(&literal_type, ty, position)?;
        if n.base10_digits().starts_with('-') {
            self.require(Condition::CanBeNegative(ty.clone()), position);
        }
        let value = n.base10_parse()?;
        self.require(Condition::Holds(ty.clone(), value), position);
        Ok(value)
    }

    fn range_pattern(&mut self, range: &syn::PatRange, ty: &Type) -> Result<Pattern> {
        let position = at(&range.limits);
        // syn reads the obsolete `...` as `..=`.
        if syn::spanned::Spanned::span(&range.limits)
            .source_text()
            .is_some_and(|text| text == "...")
        {
            return invalid(position, "write `..=` instead of `...`");
        }
        let low = range
            .start
            .as_ref()
            .map(|start| self.range_bound(start, ty))
            .transpose()?;
        let mut high = range.end.as_ref().map(|end| self.range_bound(end, ty)).transpose()?;
        if let (Some(high), syn::RangeLimits::HalfOpen(_)) = (&mut high, range.limits) {
            *high -= 1;
            self.require(Condition::Holds(ty.clone(), *high), position);
        }
        let (low, high) = (low.unwrap_or(i128::MIN), high.unwrap_or(i128::MAX));
        if low > high {
            invalid(position, "this range is empty")
        } else {
            Ok(Pattern::Range(low, high))
        }
    }

    fn range_bound(&mut self, bound: &syn::Expr, ty: &Type) -> Result<i128> {
        match bound {
            syn::Expr::Lit(literal) => self.integer_literal(&literal.lit, ty),
            syn::Expr::Path(path)
                if path.qself.is_none()
                    && let Some(n) = self.integer_constant(&path.path, ty)? =>
            {
                Ok(n)
            }
            _ => unsupported(at(bound), "this bound in a pattern; compare it with `if`"),
        }
    }

    fn tuple_pattern(&mut self, tuple: &syn::PatTuple, ty: &Type, around: Surroundings) -> Result<Pattern> {
        let position = at(&tuple.paren_token.span.open());
        let ty = if tuple.elems.iter().any(|element| matches!(element, syn::Pat::Rest(_))) {
            self.known(ty, position)?
        } else {
            let shape = Type::tuple(tuple.elems.iter().map(|_| self.inference.fresh()).collect());
            self.unify(&shape, ty, position).map(|()| shape)?
        };
        if ty.head != Head::Tuple {
            return invalid(position, format!("expected `{}`, found a tuple", self.show(&ty)));
        }
        Ok(Pattern::Variant(
            0,
            self.elements(&tuple.elems, &ty.args, around, position)?,
        ))
    }

    /// A unit variant, or a tuple variant with its elements.
    fn positional_pattern(
        &mut self,
        path: &syn::Path,
        elements: Option<&Elements>,
        ty: &Type,
        around: Surroundings,
    ) -> Result<Pattern> {
        if matches!(self.resolver.path(path)?, (Item::Alias(_), None)) {
            return unsupported(at(path), "a type alias in this pattern");
        }
        let (index, variant) = self.matched_variant(path, ty)?;
        let fields = match (variant.shape, elements) {
            (Shape::Unit, None) => Vec::new(),
            (Shape::Tuple, Some(elements)) if !variant.has_private_fields() => {
                self.elements(elements, &variant.field_types(), around, at(path))?
            }
            _ => {
                return invalid(
                    at(path),
                    format!("this pattern does not match the fields of `{}`", variant.name),
                );
            }
        };
        Ok(Pattern::Variant(index, fields))
    }

    fn struct_pattern(&mut self, syntax: &syn::PatStruct, ty: &Type, around: Surroundings) -> Result<Pattern> {
        let (index, variant) = self.matched_variant(&syntax.path, ty)?;
        if self
            .defs
            .data_of(&self.resolve(ty))
            .is_some_and(|data| data.is_transparent())
        {
            return unsupported(at(&syntax.path), format!("a pattern for `{}`", variant.name));
        }
        let mut fields: Vec<Option<Pattern>> = vec![None; variant.fields.len()];
        for field in &syntax.fields {
            let (name, position) = (member_name(&field.member), at(&field.member));
            let Some(slot) = variant
                .fields
                .iter()
                .position(|known| known.name == name && !known.is_private)
            else {
                return self.missing_field(ty, &name, &variant.fields, position);
            };
            if fields[slot]
                .replace(self.subpattern(&field.pat, &variant.fields[slot].ty, around)?)
                .is_some()
            {
                return invalid(position, format!("`{name}` is matched twice"));
            }
        }
        if let (Some(slot), None) = (fields.iter().position(Option::is_none), &syntax.rest) {
            return invalid(
                at(&syntax.path),
                format!(
                    "this pattern lacks the field `{}`; add it or `..`",
                    variant.fields[slot].name
                ),
            );
        }
        Ok(Pattern::Variant(
            index,
            fields
                .into_iter()
                .map(|field| field.unwrap_or(Pattern::Wildcard))
                .collect(),
        ))
    }

    fn matched_variant(&mut self, path: &syn::Path, ty: &Type) -> Result<(usize, Variant)> {
        let (owner, index) = self.constructor(path)?;
        self.unify(&owner, ty, at(path))?;
        Ok((index, self.defs.variant(&owner, index)))
    }

    /// Matches elements to types. One `..` stands for any number of them.
    fn elements(
        &mut self,
        elements: &Elements,
        types: &[Type],
        around: Surroundings,
        position: Position,
    ) -> Result<Vec<Pattern>> {
        let rests = elements
            .iter()
            .filter(|element| matches!(element, syn::Pat::Rest(_)))
            .count();
        let skipped = match (rests, types.len().checked_sub(elements.len() - rests)) {
            (0, Some(0)) => 0,
            (1, Some(skipped)) => skipped,
            _ => {
                return invalid(
                    position,
                    format!("this pattern must have the fields ({})", self.defs.show_all(types)),
                );
            }
        };
        let mut patterns = Vec::new();
        for element in elements {
            match element {
                syn::Pat::Rest(_) => patterns.extend(vec![Pattern::Wildcard; skipped]),
                _ => patterns.push(self.subpattern(element, &types[patterns.len()], around)?),
            }
        }
        Ok(patterns)
    }
}

fn has_bare_range(element: &syn::Pat) -> bool {
    match element {
        syn::Pat::Ident(binding) => binding.subpat.is_some(),
        syn::Pat::Or(or) => or.cases.iter().any(has_bare_range),
        _ => matches!(element, syn::Pat::Range(range) if range.end.is_none()),
    }
}
