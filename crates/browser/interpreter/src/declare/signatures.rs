//! Resolves function signatures.

use super::reject_generics;
use super::resolve::{Lifetimes, Resolver};
use crate::definitions::Signature;
use crate::error::{Result, at, invalid, unsupported};
use crate::types::{Head, Type, UNIT};

impl Resolver<'_> {
    pub(crate) fn signature(&self, syntax: &syn::Signature) -> Result<Signature> {
        let is_special = syntax.asyncness.is_some() || syntax.abi.is_some() || syntax.variadic.is_some();
        if is_special || !matches!(syntax.safety, syn::Safety::Default) {
            return unsupported(at(&syntax.ident), "an `async`, `unsafe` or `extern` function");
        }
        if !self.in_library {
            reject_generics(&syntax.generics, &syntax.ident)?;
        }
        let params = syntax
            .inputs
            .iter()
            .enumerate()
            .map(|(index, input)| self.parameter(index, input));
        let mut signature = Signature {
            name: syntax.ident.to_string(),
            has_self: matches!(syntax.inputs.first(), Some(syn::FnArg::Receiver(_))),
            params: params.collect::<Result<_>>()?,
            result: UNIT,
            lender: None,
        };
        if let syn::ReturnType::Type(_, result) = &syntax.output {
            self.resolve_result(&mut signature, result)?;
        }
        Ok(signature)
    }

    fn parameter(&self, index: usize, input: &syn::FnArg) -> Result<Type> {
        let ty = match (input, self.owner) {
            // syn invents a name and a colon for a parameter such as `Vec<u32>`.
            (syn::FnArg::Typed(typed), _) if at(&typed.colon_token) == at(&typed.pat) => {
                return invalid(at(&typed.pat), "write a parameter as `name: Type`");
            }
            (syn::FnArg::Typed(typed), _) => self.ty(&typed.ty)?,
            (syn::FnArg::Receiver(receiver), Some(owner)) if index == 0 => match &receiver.kind {
                syn::ReceiverKind::Value => owner.clone(),
                syn::ReceiverKind::Reference(_, None, None) => Head::Ref.of(owner.clone()),
                syn::ReceiverKind::Reference(_, None, Some(_)) => Head::RefMut.of(owner.clone()),
                _ => return unsupported(at(input), "this form of `self`"),
            },
            _ => {
                return invalid(
                    at(input),
                    "`self` must be the first parameter of a function in an `impl`",
                );
            }
        };
        // The function could store one of its other borrows there.
        if !self.in_library && ty.head == Head::RefMut && ty.inner().borrows() {
            return unsupported(at(input), "a `&mut` parameter that contains references");
        }
        Ok(ty)
    }

    fn resolve_result(&self, signature: &mut Signature, syntax: &syn::Type) -> Result<()> {
        if let Ok(result) = self.with_lifetimes(Lifetimes::Static).storable_type(syntax) {
            signature.result = result;
            return Ok(());
        }
        signature.result = self.ty(syntax)?;
        if signature.result.contains(|part| part.head == Head::DynFn) {
            return unsupported(at(syntax), "returning a closure; return its result");
        }
        signature.lender = lender(signature);
        if signature.lender.is_none() && !self.in_library {
            return unsupported(
                at(syntax),
                "returning a reference, unless it comes from `&self` or the only `&` parameter",
            );
        }
        Ok(())
    }
}

/// The parameter whose lifetime an elided lifetime in the result stands for.
fn lender(signature: &Signature) -> Option<usize> {
    let params = &signature.params;
    let references: usize = params.iter().map(|param| param.count(Type::is_reference)).sum();
    if signature.has_self && params[0].is_reference() {
        Some(0)
    } else {
        params.iter().position(Type::borrows).filter(|_| references == 1)
    }
}
