//! The standard traits that the checker knows, and which types implement them.

use crate::definitions::Definitions;
use crate::types::{Head, IntType, Type};

/// The longest tuple for which the standard library implements traits.
const MAX_TUPLE: usize = 12;
/// The longest array that implements `Default`.
const MAX_DEFAULT_ARRAY: usize = 32;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Trait {
    Clone,
    Copy,
    Debug,
    Default,
    Display,
    Eq,
    Hash,
    Ord,
    PartialEq,
    PartialOrd,
    Sized,
    // These relate two types.
    Borrow,
    Extend,
    /// `T: Element<U>` stands for `Vec<T>: Extend<U>`, where `U` is `T` or a reference to it.
    Element,
    IntoIterator,
    TryFrom,
    From,
    FromIterator,
    Product,
    Sum,
    // These stand for the groups of integer types that share a method.
    Integer,
    Signed,
    Unsigned,
    /// The index of a slice, which in the subset must be a `usize`.
    Index,
}

impl Trait {
    const DERIVABLE: [Trait; 9] = [
        Self::Clone,
        Self::Copy,
        Self::Debug,
        Self::Default,
        Self::Eq,
        Self::Hash,
        Self::Ord,
        Self::PartialEq,
        Self::PartialOrd,
    ];
    const LIBRARY_ONLY: [Trait; 14] = [
        Self::Sized,
        Self::Borrow,
        Self::Extend,
        Self::Element,
        Self::IntoIterator,
        Self::TryFrom,
        Self::From,
        Self::FromIterator,
        Self::Product,
        Self::Sum,
        Self::Integer,
        Self::Signed,
        Self::Unsigned,
        Self::Index,
    ];

    pub(crate) fn derivable(name: &str) -> Option<Trait> {
        Self::DERIVABLE.into_iter().find(|known| format!("{known:?}") == name)
    }

    /// A trait that a library signature may use as a bound.
    pub(crate) fn named(name: &str) -> Option<Trait> {
        Self::DERIVABLE
            .into_iter()
            .chain(Self::LIBRARY_ONLY)
            .find(|known| format!("{known:?}") == name)
    }

    pub(crate) fn supertraits(self) -> &'static [Trait] {
        match self {
            Self::Copy => &[Self::Clone],
            Self::Eq | Self::PartialOrd => &[Self::PartialEq],
            Self::Ord => &[Self::Eq, Self::PartialOrd],
            _ => &[],
        }
    }
}

/// The requirement `subject: required<argument>`.
#[derive(Clone)]
pub(crate) struct Bound {
    pub(crate) subject: Type,
    pub(crate) required: Trait,
    pub(crate) argument: Option<Type>,
}

impl Definitions {
    /// Whether a type implements a trait that has no argument. An unknown type is assumed to.
    ///
    /// The answer is exact, except that iterators, closures and ranges implement more than is modelled here.
    pub(crate) fn implements(&self, ty: &Type, required: Trait) -> bool {
        use Trait::{Clone, Copy, Debug, Default, Display, Eq, Hash, Integer, Ord, Signed, Unsigned};
        let arguments_do = || ty.args.iter().all(|arg| self.implements(arg, required));
        match (ty.head, required) {
            _ if ty.is_unknown() => true,
            (head, Trait::Sized) => !matches!(head, Head::Slice | Head::Str | Head::DynFn),
            (_, Integer) => ty.int().is_some(),
            (_, Signed) => ty.int().is_some_and(IntType::is_signed),
            (_, Unsigned) => ty.int().is_some_and(|int| !int.is_signed()),
            _ if ty.is_float() => !matches!(required, Eq | Ord | Hash),
            _ if ty.is_scalar() => true,
            (Head::Data(id), _) => self.data[id].traits.contains(&required),
            (Head::Ref | Head::Closure(_), Copy | Clone) | (Head::Vec | Head::Deque | Head::Option, Default) => true,
            (Head::Ref | Head::RefMut | Head::Str | Head::Slice, Copy | Clone | Default) => false,
            (Head::Vec | Head::Deque | Head::Box, Copy) | (Head::Never, Default) => false,
            (Head::Ref | Head::RefMut | Head::Box | Head::Str | Head::Never, _) => arguments_do(),
            (_, Display) | (Head::Result, Default) => false,
            (_, Copy | Default) if ty.is_keyed() => required == Default,
            (_, Hash | Ord | Trait::PartialOrd) if ty.is_hashed() => false,
            (_, Eq | Trait::PartialEq) if ty.is_hashed() => {
                arguments_do() && self.implements(ty.inner(), Eq) && self.implements(ty.inner(), Hash)
            }
            (Head::Map { .. } | Head::Set { .. } | Head::Result | Head::Reverse, _) => arguments_do(),
            (Head::Tuple, _) => arguments_do() && (ty.args.len() <= MAX_TUPLE || matches!(required, Copy | Clone)),
            (Head::Array(length), Default) => length <= MAX_DEFAULT_ARRAY && arguments_do(),
            (Head::Array(_) | Head::Slice | Head::Vec | Head::Deque | Head::Option, _) => arguments_do(),
            (Head::Range { .. }, Clone | Debug) => arguments_do(),
            _ => false,
        }
    }
}

/// Whether `target: From<source>` holds, for scalars. It does where no platform loses information.
pub(crate) fn converts_losslessly(source: &Type, target: &Type) -> bool {
    match (source.head, target.head) {
        _ if source == target => true,
        (Head::Bool, Head::Int(_) | Head::Float) => true,
        (Head::Int(from), Head::Float) => from.bits() <= 32,
        (Head::Int(from), Head::Int(to)) => {
            // The standard library assumes only that a pointer has at least 16 bits.
            let to = match to {
                IntType::Usize => IntType::U16,
                IntType::Isize => IntType::I16,
                fixed => fixed,
            };
            !from.is_pointer_sized() && to.contains(from.min()) && to.contains(from.max())
        }
        _ => false,
    }
}
