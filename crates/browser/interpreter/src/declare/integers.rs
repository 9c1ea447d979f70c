//! Evaluates integer constants early, because array lengths and patterns need their values before anything runs.

use super::{Declarer, Item, Resolver};
use crate::definitions::Implementation;
use crate::error::{Result, at, unsupported};
use crate::operators::Operator;
use crate::run::arithmetic;
use crate::types::IntType;

/// Each pass resolves one more level of constants that use later ones.
const PASSES: usize = 4;

impl Declarer<'_> {
    pub(super) fn note_integers<'s>(&mut self, items: impl Iterator<Item = &'s syn::Item>) {
        let mut constants = Vec::new();
        for item in items {
            if let syn::Item::Const(constant) = item {
                // It hides an outer constant of the same name, even while its own value is unknown.
                self.scope.integers.insert(constant.ident.to_string(), None);
                constants.push(constant);
            }
        }
        for constant in constants.repeat(PASSES) {
            self.note_integer(constant);
        }
    }

    pub(super) fn note_integer(&mut self, constant: &syn::ItemConst) {
        let resolver = self.resolver(None);
        let int = resolver.integer_type(&constant.ty);
        let value = int.and_then(|int| resolver.evaluate(&constant.expr, int));
        self.scope.integers.insert(constant.ident.to_string(), int.zip(value));
    }
}

impl Resolver<'_> {
    pub(crate) fn array_length(&self, length: &syn::Expr) -> Result<usize> {
        match self.evaluate(length, IntType::Usize).map(u32::try_from) {
            Some(Ok(value)) => Ok(value as usize),
            _ => unsupported(
                at(length),
                "this array length; use arithmetic on `usize` constants, or a `Vec`",
            ),
        }
    }

    /// The value of arithmetic on literals and constants, if it has type `int` and does not overflow.
    fn evaluate(&self, expr: &syn::Expr, int: IntType) -> Option<i128> {
        match expr {
            syn::Expr::Paren(inner) => self.evaluate(&inner.expr, int),
            syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Int(n), .. }) if ["", &int.name()].contains(&n.suffix()) => {
                n.base10_parse().ok().filter(|&value| int.contains(value))
            }
            syn::Expr::Path(path) => self
                .integer_constant(path)
                .and_then(|(ty, value)| (ty == int).then_some(value)),
            syn::Expr::Cast(cast) if self.integer_type(&cast.ty)? == int => {
                Some(int.wrap(self.evaluate(&cast.expr, self.evident_type(&cast.expr)?)?))
            }
            syn::Expr::Binary(binary) if let Some(Operator::Binary(op)) = Operator::from_syntax(&binary.op) => {
                let right = if op.is_shift() {
                    self.evident_type(&binary.right).unwrap_or(IntType::I32)
                } else {
                    int
                };
                arithmetic::integer(
                    op,
                    self.evaluate(&binary.left, int)?,
                    self.evaluate(&binary.right, right)?,
                    int,
                )
                .ok()
            }
            _ => None,
        }
    }

    /// The type that an expression has whatever its context.
    fn evident_type(&self, expr: &syn::Expr) -> Option<IntType> {
        match expr {
            syn::Expr::Paren(inner) => self.evident_type(&inner.expr),
            syn::Expr::Lit(literal) => IntType::named(literal.lit.suffix()),
            syn::Expr::Path(path) => self.integer_constant(path).map(|(int, _)| int),
            syn::Expr::Cast(cast) => self.integer_type(&cast.ty),
            syn::Expr::Binary(binary) if matches!(binary.op, syn::BinOp::Shl(_) | syn::BinOp::Shr(_)) => {
                self.evident_type(&binary.left)
            }
            syn::Expr::Binary(binary) => self
                .evident_type(&binary.left)
                .or_else(|| self.evident_type(&binary.right)),
            _ => None,
        }
    }

    fn integer_type(&self, syntax: &syn::Type) -> Option<IntType> {
        let syn::Type::Path(path) = syntax else { return None };
        path.path.get_ident().and_then(|_| self.ty(syntax).ok()?.int())
    }

    /// One of the program's constants, or one that it imports from the host.
    fn integer_constant(&self, path: &syn::ExprPath) -> Option<(IntType, i128)> {
        let name = path.path.get_ident()?.to_string();
        if let Some(&own) = self.scope.integers.get(&name) {
            return own;
        }
        let &Item::Function(id) = self.scope.get(&name)? else {
            return None;
        };
        let constant = &self.defs.functions[id];
        match constant.implementation {
            Implementation::Host(code) if constant.is_constant() => {
                Some((constant.signature.result.int()?, code(&[]).int()))
            }
            _ => None,
        }
    }
}
