//! Finds methods and associated items, in the same order as rustc.

use super::Checker;
use super::calls::{Argument, Instance};
use crate::definitions::Function;
use crate::error::{Position, Result, at, unsupported};
use crate::ir::{Expr, ExprKind};
use crate::library::RETURN_U128;
use crate::types::{Head, Type};

impl Checker<'_> {
    pub(super) fn method_call(&mut self, call: &syn::ExprMethodCall, expected: Option<&Type>) -> Result<Expr> {
        let expr = self.method_call_in_cast(call, expected)?;
        if let ExprKind::Call(id, _) = expr.kind
            && self.defs.functions[id].is_from_library()
            && RETURN_U128.iter().any(|name| call.method == name)
        {
            return unsupported(expr.position, format!("`u128`; write `{}() as u64`", call.method));
        }
        Ok(expr)
    }

    /// Also allows the methods that return a `u128`.
    pub(super) fn method_call_in_cast(&mut self, call: &syn::ExprMethodCall, expected: Option<&Type>) -> Result<Expr> {
        let (name, position) = (call.method.to_string(), at(&call.method));
        self.reject_dotted_variant(&call.receiver, &name)?;
        let receiver = self.infer(&call.receiver)?;
        let (instance, receiver) = self.find_method(receiver, &name, position)?;
        let args = call.args.iter().map(Argument::Syntax).collect();
        let is_append = name == "append" && self.defs.functions[instance.function].is_from_library();
        let expr = self
            .call(instance, Some(receiver), args, expected, position)
            .map_err(|mut error| {
                if is_append && error.message.starts_with("expected `&mut") && !error.message.contains(';') {
                    error.message += "; `append` takes another list, so add one item with `push` or `push_back`";
                }
                error
            })?;
        if let Some(turbofish) = &call.turbofish {
            // The only type parameter of these methods is their result.
            match (turbofish.args.first(), turbofish.args.len(), name.as_str()) {
                (Some(syn::GenericArgument::Type(ty)), 1, "sum" | "product" | "collect")
                    if self.takes_iterator(&expr) =>
                {
                    let ty = self.annotation(ty)?;
                    self.unify(&ty, &expr.ty, position)?;
                }
                _ => return unsupported(position, format!("generic arguments on `{name}`")),
            }
        }
        Ok(expr)
    }

    fn takes_iterator(&self, call: &Expr) -> bool {
        matches!(call.kind, ExprKind::Call(id, _) if is_iterator_method(&self.defs.functions[id]))
    }

    /// Dereferences the receiver until a method accepts it, as it is or borrowed. Returns the adjusted receiver.
    pub(super) fn find_method(
        &mut self,
        mut receiver: Expr,
        name: &str,
        position: Position,
    ) -> Result<(Instance, Expr)> {
        loop {
            receiver.ty = self.known(&receiver.ty, position)?;
            let ty = receiver.ty.clone();
            if let Some(instance) = self.probe(name, &ty) {
                // Passing a reference on reborrows it.
                let receiver = if ty.is_reference() {
                    borrow(receiver.dereferenced(), &ty)
                } else {
                    receiver
                };
                return self.accept_receiver(instance, receiver, position);
            }
            let slice = matches!(ty.head, Head::Vec | Head::Array(_)).then(|| Head::Slice.of(ty.inner().clone()));
            for pointee in [Some(ty.clone()), slice].into_iter().flatten() {
                for reference in [Head::Ref.of(pointee.clone()), Head::RefMut.of(pointee)] {
                    if let Some(instance) = self.probe(name, &reference) {
                        return self.accept_receiver(instance, borrow(receiver, &reference), position);
                    }
                }
            }
            if !ty.is_reference() {
                return self.missing_member(&ty, name, position);
            }
            receiver = receiver.dereferenced();
        }
    }

    fn accept_receiver(&mut self, instance: Instance, receiver: Expr, position: Position) -> Result<(Instance, Expr)> {
        let function = &self.defs.functions[instance.function];
        if is_iterator_method(function)
            || function.signature.name == "into_iter"
                && function.owner.as_ref().is_some_and(|owner| !owner.is_reference())
                && function.is_from_library()
        {
            let iterator = match &receiver.kind {
                ExprKind::BorrowMut { place, .. } if !place.is_place() => place,
                // A stored iterator does not remember how far it has come.
                ExprKind::BorrowMut { .. } => {
                    return unsupported(
                        position,
                        format!(
                            "`{}` on an iterator in a variable; use one chain of calls",
                            function.signature.name
                        ),
                    );
                }
                ExprKind::Deref(_) => {
                    return unsupported(
                        position,
                        "using an iterator through a reference; call `iter()` or `clone()`",
                    );
                }
                _ => &receiver,
            };
            self.item_type(&iterator.ty, position)?;
        }
        Ok((instance, receiver))
    }

    /// The method whose `self` parameter has this type.
    fn probe(&mut self, name: &str, receiver: &Type) -> Option<Instance> {
        self.select(name, |function| {
            let (owner, parameter) = (
                function.owner.as_ref()?,
                function
                    .signature
                    .params
                    .first()
                    .filter(|_| function.signature.has_self)?,
            );
            if parameter == owner {
                Some(receiver)
            } else {
                (parameter.head == receiver.head).then(|| receiver.inner())
            }
        })
    }

    pub(super) fn associated_item(&mut self, owner: &Type, name: &str, position: Position) -> Result<Instance> {
        match self.select(name, |_| Some(owner)) {
            Some(instance)
                if self.defs.functions[instance.function].is_from_library()
                    && (matches!(owner.head, Head::Range { .. }) || RETURN_U128.contains(&name)) =>
            {
                unsupported(position, format!("`{name}` in a path; call it as a method"))
            }
            Some(instance) => Ok(instance),
            None => self.missing_member(owner, name, position),
        }
    }

    /// The first member that belongs to the type that `owner_for` gives. A type's own members precede blanket ones.
    fn select<'t>(&mut self, name: &str, owner_for: impl Fn(&Function) -> Option<&'t Type>) -> Option<Instance> {
        let (blanket, own): (Vec<_>, Vec<_>) = self
            .defs
            .members_named(name)
            .partition(|(_, function)| function.is_blanket());
        own.into_iter().chain(blanket).find_map(|(id, function)| {
            let generics = self.match_owner(function, owner_for(function)?)?;
            Some(Instance { function: id, generics })
        })
    }

    /// The type arguments with which a function is a member of `actual`, if it is.
    fn match_owner(&mut self, function: &Function, actual: &Type) -> Option<Vec<Type>> {
        let declared = function.owner.as_ref()?;
        // rustc does not infer a reference from a call to `copied`, which also exists for `&mut`.
        if declared
            .args
            .iter()
            .zip(&actual.args)
            .any(|(wanted, found)| !wanted.args.is_empty() && found.is_unknown())
        {
            return None;
        }
        let head = match (declared.head, actual.head) {
            (Head::Param(_), _) => {
                let mut bounds = function
                    .bounds
                    .iter()
                    .filter(|bound| bound.subject == *declared && bound.argument.is_none());
                return bounds
                    .all(|bound| self.defs.implements(actual, bound.required))
                    .then(|| vec![actual.clone()]);
            }
            (Head::Iter { reversible: true, .. }, Head::Iter { reversible: false, .. }) => return None,
            (Head::Array(_), Head::Array(_))
            | (Head::Iter { .. }, Head::Iter { .. })
            | (Head::Iter { .. } | Head::Range { inclusive: false }, Head::Range { .. }) => actual.head,
            (declared, actual) => Some(declared).filter(|&declared| declared == actual)?,
        };
        let mut generics = Vec::new();
        let declared = Type { head, ..self.inference.instantiate(declared, &mut generics) };
        self.inference.unify(&declared, actual).then_some(generics)
    }
}

pub(super) fn is_iterator_method(function: &Function) -> bool {
    function
        .owner
        .as_ref()
        .is_some_and(|owner| matches!(owner.head, Head::Iter { .. }))
}

/// Borrows a method's receiver. Borrowing a `Vec` or array as a slice is never two-phase.
fn borrow(place: Expr, reference: &Type) -> Expr {
    let two_phase = place.ty.head == reference.inner().head;
    match reference.head {
        Head::RefMut => place.wrap(|place| ExprKind::BorrowMut { place, two_phase }, reference.clone()),
        _ => place.wrap(ExprKind::Borrow, reference.clone()),
    }
}
