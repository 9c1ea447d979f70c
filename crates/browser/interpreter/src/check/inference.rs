//! Type variables and unification.

use crate::types::{FLOAT, Head, IntType, NEVER, Type, VarKind};

/// No real program needs a larger type, and repeated pairing would double the size each time.
const MAX_TYPE_SIZE: usize = 64;

pub(super) fn is_too_large(ty: &Type) -> bool {
    ty.count(|_| true) > MAX_TYPE_SIZE
}

#[derive(Default)]
pub(super) struct Inference {
    variables: Vec<Variable>,
    /// The variables in the order in which they got their values, so that a failed attempt can be undone.
    trail: Vec<usize>,
    identities: usize,
}

struct Variable {
    value: Option<Type>,
    /// The type to use if nothing else determines it.
    default: Option<Type>,
}

/// A point that inference can return to.
#[derive(Clone, Copy)]
pub(super) struct Snapshot(usize);

impl Inference {
    pub(super) fn fresh(&mut self) -> Type {
        self.variable(VarKind::Any, None)
    }

    pub(super) fn fresh_integer(&mut self) -> Type {
        self.variable(VarKind::Integer, Some(Head::Int(IntType::I32).plain()))
    }

    pub(super) fn fresh_float(&mut self) -> Type {
        self.variable(VarKind::Float, Some(FLOAT))
    }

    /// The type of an expression that never has a value, and can therefore be given any one type.
    pub(super) fn fresh_diverging(&mut self) -> Type {
        self.variable(VarKind::Any, Some(NEVER))
    }

    fn variable(&mut self, kind: VarKind, default: Option<Type>) -> Type {
        self.variables.push(Variable { value: None, default });
        Head::Var(self.variables.len() - 1, kind).plain()
    }

    /// A number that no other closure, iterator or loop has.
    pub(super) fn identity(&mut self) -> usize {
        self.identities += 1;
        self.identities
    }

    /// Replaces `_` with variables, and type parameters with `generics`, which grows as needed.
    pub(super) fn instantiate(&mut self, ty: &Type, generics: &mut Vec<Type>) -> Type {
        match ty.head {
            Head::Infer => self.fresh(),
            Head::Param(index) => {
                while generics.len() <= index {
                    generics.push(self.fresh());
                }
                generics[index].clone()
            }
            head => Type { head, args: ty.args.iter().map(|arg| self.instantiate(arg, generics)).collect() },
        }
    }

    /// Substitutes what is known. It stops early in a type that is too large, which is reported later.
    pub(super) fn resolve(&self, ty: &Type) -> Type {
        self.resolve_within(ty, &mut (2 * MAX_TYPE_SIZE))
    }

    fn resolve_within(&self, ty: &Type, budget: &mut usize) -> Type {
        *budget = budget.saturating_sub(1);
        let ty = if *budget > 0 { self.shallow(ty) } else { ty };
        Type { head: ty.head, args: ty.args.iter().map(|arg| self.resolve_within(arg, budget)).collect() }
    }

    /// Substitutes only the outermost variable.
    fn shallow<'t>(&'t self, mut ty: &'t Type) -> &'t Type {
        while let Head::Var(id, _) = ty.head
            && let Some(value) = &self.variables[id].value
        {
            ty = value;
        }
        ty
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot(self.trail.len())
    }

    pub(super) fn roll_back(&mut self, snapshot: Snapshot) {
        for id in self.trail.drain(snapshot.0..) {
            self.variables[id].value = None;
        }
    }

    /// Makes two types equal if that is possible, and changes nothing otherwise.
    pub(super) fn unify(&mut self, a: &Type, b: &Type) -> bool {
        let snapshot = self.snapshot();
        let unified = self.unify_within(a, b, &mut (2 * MAX_TYPE_SIZE));
        if !unified {
            self.roll_back(snapshot);
        }
        unified
    }

    fn unify_within(&mut self, a: &Type, b: &Type, budget: &mut usize) -> bool {
        let Some(remaining) = budget.checked_sub(1) else {
            return false;
        };
        *budget = remaining;
        let (a, b) = (self.shallow(a).clone(), self.shallow(b).clone());
        if a == b || self.bind(&a, &b) || self.bind(&b, &a) {
            return true;
        }
        a.head == b.head
            && a.args.len() == b.args.len()
            && a.args.iter().zip(&b.args).all(|(a, b)| self.unify_within(a, b, budget))
    }

    fn bind(&mut self, variable: &Type, ty: &Type) -> bool {
        let Head::Var(id, kind) = variable.head else {
            return false;
        };
        let fits = match kind {
            VarKind::Any => !self.resolve(ty).contains(|part| part == variable),
            VarKind::Integer => ty.is_integer(),
            VarKind::Float => ty.is_float(),
        };
        if fits {
            self.variables[id].value = Some(ty.clone());
            self.trail.push(id);
        }
        fits
    }

    pub(super) fn apply_defaults(&mut self) {
        for variable in self.variables.iter_mut().filter(|variable| variable.value.is_none()) {
            variable.value = variable.default.take();
        }
    }
}
