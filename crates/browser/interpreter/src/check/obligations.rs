//! Requirements on types that may not be known yet.

use super::operators::Operation;
use super::{Checker, unknown_type};
use crate::definitions::Origin;
use crate::error::{Error, Position, Result, doubtful, invalid, unsupported};
use crate::traits::{Bound, Trait, converts_losslessly};
use crate::types::{Head, Type, USIZE};

/// Every pending goal is retried often, so their number must stay small.
const MAX_PENDING: usize = 100;

/// A requirement that can determine other types once its own are known.
pub(super) enum Goal {
    /// `result: required<item>`, for a trait such as `Sum`, `FromIterator` or `Borrow`.
    Consumes {
        item: Type,
        result: Type,
        required: Trait,
    },
    Operation(Operation),
}

/// A requirement that is checked once inference is complete.
pub(super) enum Condition {
    Implements(Type, Trait),
    /// `target: From<source>`. `was_known` says whether the source's type was known at the time.
    Converts {
        source: Type,
        target: Type,
        was_known: bool,
    },
    /// `target: TryFrom<source>`, for integers where it can fail.
    Narrows {
        source: Type,
        target: Type,
    },
    Casts {
        source: Type,
        target: Type,
    },
    /// The type can represent this integer.
    Holds(Type, i128),
    CanBeNegative(Type),
    /// The type of a closure's unannotated parameter is not a reference.
    Owned(Type),
}

#[derive(Default)]
pub(super) struct Obligations {
    pending: Vec<(Goal, Position)>,
    conditions: Vec<(Condition, Position)>,
    /// Whether anything was left for later, from which rustc might already have inferred more.
    pub(super) has_deferred: bool,
}

impl Checker<'_> {
    pub(super) fn require(&mut self, condition: Condition, position: Position) {
        self.obligations.conditions.push((condition, position));
    }

    /// Requires a bound from the signature of a library or host function.
    pub(super) fn require_bound(&mut self, bound: Bound, position: Position) -> Result<()> {
        let Bound { subject, required, argument } = bound;
        match (required, argument) {
            (Trait::From, Some(source)) if self.collects_array(&source, &subject) => {
                let item = self.resolve(&source).inner().clone();
                self.defer(
                    Goal::Consumes { item, result: subject, required: Trait::FromIterator },
                    position,
                )?;
            }
            (Trait::From, Some(source)) => {
                let was_known = !self.resolve(&source).is_variable();
                self.obligations.has_deferred |= !was_known && !self.resolve(&subject).is_float();
                self.require(Condition::Converts { source, target: subject, was_known }, position);
            }
            (Trait::TryFrom, Some(source)) => self.require(Condition::Narrows { source, target: subject }, position),
            // rustc also accepts ranges.
            (Trait::Index, _) => self.unify(&subject, &USIZE, position).map_err(Error::uncertain)?,
            (_, Some(item)) => self.defer(Goal::Consumes { item, result: subject, required }, position)?,
            (_, None) => self.require(Condition::Implements(subject, required), position),
        }
        Ok(())
    }

    /// Whether a conversion is one such as `HashMap::from([…])`.
    fn collects_array(&self, source: &Type, target: &Type) -> bool {
        let target = self.resolve(target);
        matches!(self.resolve(source).head, Head::Array(_))
            && (target.is_keyed() || matches!(target.head, Head::Vec | Head::Deque))
    }

    pub(super) fn refers_to_copy(&self, ty: &Type) -> bool {
        ty.head == Head::Ref && self.defs.implements(ty.inner(), Trait::Copy)
    }

    pub(super) fn defer(&mut self, goal: Goal, position: Position) -> Result<()> {
        self.solve_pending()?;
        if self.obligations.pending.len() >= MAX_PENDING {
            return unknown_type(position);
        }
        self.obligations.has_deferred = true;
        self.obligations.pending.push((goal, position));
        Ok(())
    }

    /// Solves every goal whose types have become known.
    pub(super) fn solve_pending(&mut self) -> Result<()> {
        while let Some(index) = self
            .obligations
            .pending
            .iter()
            .position(|(goal, _)| self.is_ready(goal))
        {
            let (goal, position) = self.obligations.pending.remove(index);
            match goal {
                Goal::Consumes { item, result, required } => self.solve_consumer(&item, &result, required, position)?,
                // rustc may have solved this earlier, and made different choices as a result.
                Goal::Operation(operation) => self.solve_operation(&operation, position).map_err(Error::uncertain)?,
            }
        }
        Ok(())
    }

    /// Solves the goals that were waiting for default types, and fails if any are left.
    pub(super) fn solve_remaining(&mut self) -> Result<()> {
        self.solve_pending()?;
        self.obligations
            .pending
            .first()
            .map_or(Ok(()), |(_, position)| self.undetermined(*position))
    }

    /// The error for a type that is not known. A call such as `sum()` is the usual cause.
    pub(super) fn undetermined<T>(&self, position: Position) -> Result<T> {
        let Some((Goal::Consumes { required, .. }, call)) = self.obligations.pending.first() else {
            return unknown_type(position);
        };
        let example = match required {
            Trait::Sum => "sum::<f64>()",
            Trait::Product => "product::<f64>()",
            Trait::FromIterator => "collect::<Vec<_>>()",
            Trait::Extend => "let (a, b): (Vec<u32>, Vec<u32>) = …",
            _ => return unknown_type(position),
        };
        unsupported(
            *call,
            format!("inferring the type of this result; name it, as in `{example}`"),
        )
    }

    fn is_ready(&self, goal: &Goal) -> bool {
        match goal {
            Goal::Consumes { result, required: Trait::IntoIterator, .. } => !self.resolve(result).peeled().is_unknown(),
            // A `Vec` can be collected from only one type of item.
            Goal::Consumes { result, required: Trait::FromIterator, .. } if self.resolve(result).head == Head::Vec => {
                true
            }
            Goal::Consumes { item, result, required: Trait::Borrow } => {
                [item, result].iter().all(|ty| !self.resolve(ty).peeled().is_unknown())
            }
            // A collection can take either such references or copies of their targets.
            Goal::Consumes { item, result, required: Trait::Element } => {
                !self.refers_to_copy(&self.resolve(item)) || !self.resolve(result).peeled().is_unknown()
            }
            Goal::Consumes { item, result, .. } => {
                !self.resolve(result).is_variable() && !self.resolve(item).peeled().is_unknown()
            }
            Goal::Operation(operation) => self.is_ready_late(operation),
        }
    }

    fn solve_consumer(&mut self, item: &Type, result: &Type, required: Trait, position: Position) -> Result<()> {
        let (item, result) = (self.resolve(item), self.resolve(result));
        let fits = match required {
            Trait::IntoIterator => {
                let found = self.item_type(&result, position)?;
                return self.unify(&found, &item, position);
            }
            Trait::Borrow if result.head == Head::Ref && self.inference.unify(&item, result.inner()) => true,
            Trait::Borrow => return self.unify(&item, &result, position).map_err(Error::uncertain),
            Trait::Extend if matches!(result.head, Head::Vec | Head::Deque) => {
                let result = result.inner().clone();
                return self.defer(Goal::Consumes { item, result, required: Trait::Element }, position);
            }
            Trait::Extend => {
                return unsupported(
                    position,
                    format!("partitioning into `{}`; use a `Vec`", self.show(&result)),
                );
            }
            Trait::Element if self.refers_to_copy(&item) && self.inference.unify(item.inner(), &result) => {
                self.require(Condition::Implements(result.clone(), Trait::Copy), position);
                true
            }
            Trait::Element => return self.unify(&item, &result, position).map_err(Error::uncertain),
            Trait::FromIterator if result.is_keyed() => {
                let bounds: &[Trait] = if result.is_hashed() {
                    &[Trait::Eq, Trait::Hash]
                } else {
                    &[Trait::Ord]
                };
                for &bound in bounds {
                    self.require(Condition::Implements(result.inner().clone(), bound), position);
                }
                match &result.args[..] {
                    [key] => self.inference.unify(&item, key),
                    pair => self.inference.unify(&item, &Type::tuple(pair.to_vec())),
                }
            }
            _ if matches!(result.head, Head::Option | Head::Result | Head::Tuple | Head::Box) => {
                return unsupported(
                    position,
                    format!("making `{}` from an iterator; use a loop", self.show(&result)),
                );
            }
            Trait::FromIterator if result.head == Head::Deque => self.inference.unify(&item, result.inner()),
            Trait::FromIterator => self.inference.unify(&Head::Vec.of(item.clone()), &result),
            _ if result.is_number() => self
                .inference
                .unify(if item.head == Head::Ref { item.inner() } else { &item }, &result),
            _ => {
                self.defs
                    .data_of(&result)
                    .is_some_and(|data| data.traits.contains(&required))
                    && (item == result
                        || (self.defs.is_from(&result, Origin::Library) && item == Head::Ref.of(result.clone())))
            }
        };
        if fits {
            return Ok(());
        }
        let message = format!(
            "cannot make `{}` from items of type `{}`",
            self.show(&result),
            self.show(&item)
        );
        if result.is_number() && item.is_number() {
            invalid(position, message)
        } else {
            doubtful(position, message)
        }
    }

    pub(super) fn verify_obligations(&self) -> Result<()> {
        self.obligations
            .conditions
            .iter()
            .try_for_each(|(condition, position)| self.verify(condition, *position))
    }

    fn verify(&self, condition: &Condition, position: Position) -> Result<()> {
        match condition {
            Condition::Implements(ty, required) => self.verify_trait(&self.resolve(ty), *required, position),
            Condition::Converts { source, target, was_known } => {
                let converts = self.verify_conversion(&self.resolve(source), &self.resolve(target), position);
                if *was_known {
                    converts
                } else {
                    converts.map_err(Error::uncertain)
                }
            }
            Condition::Narrows { source, target } => {
                let (source, target) = (self.resolve(source), self.resolve(target));
                if source.is_integer() && target.is_integer() && !converts_losslessly(&source, &target) {
                    return Ok(());
                }
                unsupported(
                    position,
                    format!(
                        "trying to convert `{}` to `{}`; use `from` or `as`",
                        self.show(&source),
                        self.show(&target)
                    ),
                )
            }
            Condition::Casts { source, target } => {
                self.verify_cast(&self.resolve(source), &self.resolve(target), position)
            }
            Condition::Holds(ty, n) => match self.resolve(ty).int() {
                Some(int) if !int.contains(*n) => {
                    invalid(position, format!("{n} is out of range for `{}`", int.name()))
                }
                _ => Ok(()),
            },
            Condition::CanBeNegative(ty) => match self.resolve(ty).int() {
                Some(int) if !int.is_signed() => invalid(position, format!("`{}` cannot be negative", int.name())),
                _ => Ok(()),
            },
            Condition::Owned(ty) if self.resolve(ty).borrows() => unsupported(
                position,
                format!("inferring that a parameter is a reference; add `: {}`", self.show(ty)),
            ),
            Condition::Owned(_) => Ok(()),
        }
    }

    fn verify_trait(&self, ty: &Type, required: Trait, position: Position) -> Result<()> {
        // At run time, this would compare or print the pointer instead of its target.
        if ty.borrows_mutably() {
            return unsupported(
                position,
                format!(
                    "`{required:?}` for `{}`; dereference the `&mut` with `*`",
                    self.show(ty)
                ),
            );
        }
        if self.defs.implements(ty, required) {
            return Ok(());
        }
        let shown = self.show(ty);
        let is_inexact = ty.contains(|part| {
            part.head.is_lazy()
                || matches!(
                    part.head,
                    Head::Range { .. } | Head::Entry { .. } | Head::Array(0) | Head::Dyn(_) | Head::Never
                )
        });
        let advice = match required {
            Trait::Integer => return unsupported(position, format!("iterating over a range of `{shown}`")),
            _ if is_inexact || (required == Trait::Default && ty.borrows()) => {
                return unsupported(position, format!("`{required:?}` for `{shown}`"));
            }
            Trait::Display => "; print it with `{:?}`".into(),
            Trait::Ord if ty.contains(Type::is_float) => {
                "; compare floats with `total_cmp`, in `sort_by(|a, b| a.total_cmp(b))` or `max_by`, or \
                 write `a.max(b)`"
                    .into()
            }
            _ if self.defs.is_from(ty.peeled(), Origin::Program) => {
                format!("; add `#[derive({required:?})]` to it")
            }
            _ => String::new(),
        };
        invalid(position, format!("`{shown}` does not implement `{required:?}`{advice}"))
    }

    fn verify_conversion(&self, source: &Type, target: &Type, position: Position) -> Result<()> {
        let (from, to) = (self.show(source), self.show(target));
        if converts_losslessly(source, target) {
            Ok(())
        } else if source.is_number() && target.is_number() {
            invalid(
                position,
                format!(
                    "`{from}` does not convert to `{to}` without loss{}",
                    self.number_advice(source, target)
                ),
            )
        } else if source.is_reference() && target.is_number() {
            invalid(
                position,
                format!("`{from}` does not convert to `{to}`; dereference it with `*`"),
            )
        } else {
            unsupported(
                position,
                format!("converting `{from}` to `{to}`; construct it directly, or use `collect`"),
            )
        }
    }
}
