//! What the analysis knows about variables and the places that they borrow.

use crate::error::Position;
use crate::ir::LocalId;
use crate::types::Type;
use std::collections::BTreeSet;

/// A variable, or a field within one.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Path {
    pub(super) local: LocalId,
    pub(super) fields: Vec<usize>,
}

impl Path {
    pub(super) fn of(local: LocalId) -> Path {
        Path { local, fields: Vec::new() }
    }

    pub(super) fn is_within(&self, other: &Path) -> bool {
        self.local == other.local && self.fields.starts_with(&other.fields)
    }

    pub(super) fn overlaps(&self, other: &Path) -> bool {
        self.is_within(other) || other.is_within(self)
    }
}

/// What a reference may point to.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Source {
    Place(Path),
    /// A value that is dropped at the end of its statement.
    Temporary,
    /// Whatever the caller lent to this parameter of the function.
    Parameter(LocalId),
    /// Whatever the caller lent to the closure with this identity.
    Argument(usize),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Loan {
    pub(super) source: Source,
    /// Whether only a closure needs the loan. It then ends with the closure, and does not pass to its results.
    pub(super) is_captured: bool,
    /// Whether it comes from a `&mut` reference.
    pub(super) is_exclusive: bool,
    /// Whether the place is behind a `&mut` reference, and so outlives the variable that holds that reference.
    pub(super) is_reborrow: bool,
}

pub(super) type Loans = BTreeSet<Loan>;

impl Loan {
    pub(super) fn direct(source: Source) -> Loan {
        Loan { source, is_captured: false, is_exclusive: false, is_reborrow: false }
    }

    pub(super) fn captured(self) -> Loan {
        Loan { is_captured: true, ..self }
    }

    pub(super) fn path(&self) -> Option<&Path> {
        match &self.source {
            Source::Place(path) => Some(path),
            _ => None,
        }
    }

    pub(super) fn overlaps(&self, other: &Path) -> bool {
        self.path().is_some_and(|path| path.overlaps(other))
    }

    /// Whether the loan forbids reading a place.
    pub(super) fn excludes(&self, read: &Path) -> bool {
        self.is_exclusive && self.overlaps(read)
    }

    pub(super) fn is_temporary(&self) -> bool {
        self.source == Source::Temporary
    }
}

/// The loans that a value of this type can keep.
pub(super) fn retained_by(mut loans: Loans, ty: &Type) -> Loans {
    if !ty.borrows() {
        loans.clear();
    } else if !ty.contains(|part| part.head.is_lazy()) {
        loans.retain(|loan| !loan.is_captured);
    }
    loans
}

/// Something that has happened on at least one path to the current point.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fact {
    Moved(Path),
    /// The variable was declared without a value, and has not been given one.
    Unassigned(LocalId),
    /// The variable is immutable, and has its value.
    Assigned(LocalId),
    /// What `borrower` borrows from `owner` was changed, moved or dropped at this position.
    Stale {
        borrower: LocalId,
        owner: LocalId,
        position: Position,
    },
}

impl Fact {
    pub(super) fn subject(&self) -> LocalId {
        match self {
            Fact::Moved(Path { local, .. })
            | Fact::Unassigned(local)
            | Fact::Assigned(local)
            | Fact::Stale { borrower: local, .. } => *local,
        }
    }
}

/// The facts at one point, or `None` if that point is unreachable.
#[derive(Clone, PartialEq)]
pub(super) struct State(Option<BTreeSet<Fact>>);

impl State {
    pub(super) fn start() -> State {
        State(Some(BTreeSet::new()))
    }

    pub(super) fn unreachable() -> State {
        State(None)
    }

    pub(super) fn is_reachable(&self) -> bool {
        self.0.is_some()
    }

    pub(super) fn len(&self) -> usize {
        self.0.as_ref().map_or(0, BTreeSet::len)
    }

    pub(super) fn facts(&self) -> impl Iterator<Item = &Fact> {
        self.0.iter().flatten()
    }

    pub(super) fn insert(&mut self, fact: Fact) {
        if let Some(facts) = &mut self.0 {
            facts.insert(fact);
        }
    }

    pub(super) fn forget(&mut self, is_obsolete: impl Fn(&Fact) -> bool) {
        if let Some(facts) = &mut self.0 {
            facts.retain(|fact| !is_obsolete(fact));
        }
    }

    /// Joins another path to this one.
    pub(super) fn merge(&mut self, other: State) {
        if let Some(facts) = other.0 {
            self.0.get_or_insert_default().extend(facts);
        }
    }

    /// Takes the state, leaving an unreachable one.
    pub(super) fn take(&mut self) -> State {
        State(self.0.take())
    }
}
