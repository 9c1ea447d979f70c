//! The typed tree that the checker produces. Dereferences and borrows are explicit.

use crate::definitions::{DataId, FunctionId};
use crate::error::Position;
use crate::operators::{BinaryOp, Comparison, UnaryOp};
use crate::types::{BOOL, Head, Type, UNIT};
use std::ops::Range;

/// An index into [`Body::locals`]. A variable has a higher one than every variable that is visible where it is
/// declared.
pub(crate) type LocalId = usize;
pub(crate) type LoopId = usize;

/// The body of a function or constant.
pub(crate) struct Body {
    /// The parameters, and then every other variable, including those of closures.
    pub(crate) locals: Vec<Local>,
    /// The constants that its patterns name.
    pub(crate) matched_constants: Vec<FunctionId>,
    pub(crate) expr: Expr,
}

pub(crate) struct Local {
    pub(crate) name: String,
    pub(crate) ty: Type,
    pub(crate) is_mutable: bool,
    pub(crate) position: Position,
}

pub(crate) struct Expr {
    pub(crate) kind: ExprKind,
    pub(crate) ty: Type,
    pub(crate) position: Position,
}

pub(crate) enum ExprKind {
    Literal(Literal),
    Local(LocalId),
    Field(Box<Expr>, usize),
    Index {
        list: Box<Expr>,
        index: Box<Expr>,
    },
    Slice {
        list: Box<Expr>,
        start: Box<Expr>,
        end: Option<Box<Expr>>,
        inclusive: bool,
    },
    Deref(Box<Expr>),
    Borrow(Box<Expr>),
    /// A two-phase borrow takes effect only once the call's other arguments have been evaluated.
    BorrowMut {
        place: Box<Expr>,
        two_phase: bool,
    },
    /// A tuple, struct, enum or range. The fields are in order of evaluation, each with its index.
    Record {
        variant: usize,
        fields: Vec<(usize, Expr)>,
        base: Option<Box<Expr>>,
    },
    List(Vec<Expr>),
    Repeat {
        item: Box<Expr>,
        length: Box<Expr>,
    },
    Unary(UnaryOp, Box<Expr>),
    Binary(BinaryOp, Box<Expr>, Box<Expr>),
    Compare(Comparison, Box<Expr>, Box<Expr>),
    And(Box<Expr>, Box<Expr>),
    Or(Box<Expr>, Box<Expr>),
    Cast(Box<Expr>),
    /// An assignment, which is compound if it has an operator.
    Assign {
        operator: Option<BinaryOp>,
        place: Box<Expr>,
        value: Box<Expr>,
    },
    Call(FunctionId, Vec<Expr>),
    Closure(Box<Closure>),
    CallClosure(Box<Expr>, Vec<Expr>),
    /// Turns a box of this type into a trait object.
    ToDyn(DataId, Box<Expr>),
    Block {
        statements: Vec<Expr>,
        result: Box<Expr>,
    },
    Let {
        pattern: Pattern,
        value: Box<Expr>,
        otherwise: Option<Box<Expr>>,
    },
    /// `let` without a value.
    Declare(LocalId),
    /// `let` in the condition of an `if` or `while`.
    Test(Pattern, Box<Expr>),
    If {
        condition: Box<Expr>,
        then: Box<Expr>,
        otherwise: Box<Expr>,
    },
    Match(Box<Expr>, Vec<Arm>),
    Loop(LoopId, Box<Expr>),
    For(Box<ForLoop>),
    Break(LoopId, Box<Expr>),
    Continue(LoopId),
    /// Leaves the innermost closure or function.
    Return(Box<Expr>),
    Print(Format),
    Panic(Format),
}

pub(crate) enum Literal {
    Int(i128),
    Float(f64),
    Bool(bool),
    Str(String),
}

pub(crate) struct Closure {
    pub(crate) params: Vec<Pattern>,
    pub(crate) body: Expr,
    /// The variables that the closure declares.
    pub(crate) locals: Range<LocalId>,
    pub(crate) is_move: bool,
    /// Whether rustc lets the result borrow from the arguments.
    pub(crate) may_return_arguments: bool,
}

pub(crate) struct Arm {
    pub(crate) pattern: Pattern,
    pub(crate) guard: Option<Expr>,
    pub(crate) body: Expr,
}

pub(crate) struct ForLoop {
    pub(crate) id: LoopId,
    pub(crate) source: Expr,
    /// A hidden variable that holds the borrows of `source`.
    pub(crate) iterator: LocalId,
    pub(crate) item: Type,
    pub(crate) pattern: Pattern,
    pub(crate) body: Expr,
}

/// A format string with its arguments.
#[derive(Default)]
pub(crate) struct Format {
    pub(crate) pieces: Vec<Piece>,
    pub(crate) args: Vec<Expr>,
}

#[derive(Clone)]
pub(crate) enum Piece {
    Text(String),
    Argument(usize, Spec),
}

/// The part of a placeholder after its colon.
#[derive(Clone, Copy, Default)]
pub(crate) struct Spec {
    pub(crate) style: Style,
    pub(crate) alignment: Option<Alignment>,
    pub(crate) width: usize,
    pub(crate) precision: Option<usize>,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(crate) enum Style {
    #[default]
    Display,
    Debug,
    PrettyDebug,
}

#[derive(Clone, Copy)]
pub(crate) enum Alignment {
    Left,
    Centre,
    Right,
}

#[derive(Clone)]
pub(crate) enum Pattern {
    Wildcard,
    Bind {
        local: LocalId,
        by_ref: bool,
    },
    /// A variable that borrows its part of the value mutably.
    BindMut(LocalId),
    /// A constant whose value is not known until the program runs.
    Constant(FunctionId),
    Text(String),
    /// `binding @ test`.
    At {
        binding: Box<Pattern>,
        test: Box<Pattern>,
    },
    /// An inclusive range of integers.
    Range(i128, i128),
    Bool(bool),
    /// A tuple, array, struct or enum variant, with a pattern for every field.
    Variant(usize, Vec<Pattern>),
    /// What is behind a reference of this kind.
    Deref(Box<Pattern>, Head),
    Or(Vec<Pattern>),
}

impl Pattern {
    /// Whether this pattern or any within it passes a test.
    pub(crate) fn contains(&self, test: fn(&Pattern) -> bool) -> bool {
        test(self)
            || match self {
                Pattern::At { test: inner, .. } | Pattern::Deref(inner, _) => inner.contains(test),
                Pattern::Variant(_, parts) | Pattern::Or(parts) => parts.iter().any(|part| part.contains(test)),
                _ => false,
            }
    }
}

/// Lists the direct subexpressions of an [`ExprKind`], through either a shared or a mutable reference.
macro_rules! children {
    ($kind:expr, $($mutability:tt)?) => {{
        use ExprKind as Kind;
        let mut children: Vec<&$($mutability)? Expr> = Vec::new();
        match $kind {
            Kind::Literal(_) | Kind::Local(_) | Kind::Declare(_) | Kind::Continue(_) => {}
            Kind::Field(only, _) | Kind::Deref(only) => children.push(only),
            Kind::Borrow(only) | Kind::BorrowMut { place: only, .. } => children.push(only),
            Kind::Unary(_, only) | Kind::Cast(only) | Kind::ToDyn(_, only) | Kind::Test(_, only) => children.push(only),
            Kind::Loop(_, only) | Kind::Break(_, only) | Kind::Return(only) => children.push(only),
            Kind::Index { list: first, index: second }
            | Kind::Repeat { item: first, length: second }
            | Kind::Assign { value: first, place: second, .. }
            | Kind::Binary(_, first, second)
            | Kind::Compare(_, first, second)
            | Kind::And(first, second)
            | Kind::Or(first, second) => {
                children.push(first);
                children.push(second);
            }
            Kind::Slice { list, start, end, .. } => {
                children.push(list);
                children.push(start);
                children.extend(end.into_iter().map(|end| &$($mutability)? **end));
            }
            Kind::Record { fields, base, .. } => {
                children.extend(fields.into_iter().map(|(_, field)| field));
                children.extend(base.into_iter().map(|base| &$($mutability)? **base));
            }
            Kind::List(args) | Kind::Call(_, args) => children.extend(args),
            Kind::Print(Format { args, .. }) | Kind::Panic(Format { args, .. }) => children.extend(args),
            Kind::Closure(closure) => children.push(&$($mutability)? closure.body),
            Kind::CallClosure(closure, args) => {
                children.push(closure);
                children.extend(args);
            }
            Kind::Block { statements, result } => {
                children.extend(statements);
                children.push(result);
            }
            Kind::Let { value, otherwise, .. } => {
                children.push(value);
                children.extend(otherwise.into_iter().map(|otherwise| &$($mutability)? **otherwise));
            }
            Kind::If { condition, then, otherwise } => {
                children.push(condition);
                children.push(then);
                children.push(otherwise);
            }
            Kind::Match(value, arms) => {
                children.push(value);
                for Arm { guard, body, .. } in arms {
                    children.extend(guard);
                    children.push(body);
                }
            }
            Kind::For(for_loop) => {
                children.push(&$($mutability)? for_loop.source);
                children.push(&$($mutability)? for_loop.body);
            }
        }
        children
    }};
}

impl Expr {
    pub(crate) fn new(kind: ExprKind, ty: Type, position: Position) -> Expr {
        Expr { kind, ty, position }
    }

    pub(crate) fn unit(position: Position) -> Expr {
        Expr::record(0, Vec::new(), UNIT, position)
    }

    pub(crate) fn bool(value: bool, position: Position) -> Expr {
        Expr::new(ExprKind::Literal(Literal::Bool(value)), BOOL, position)
    }

    /// A record whose fields are all given, in order.
    pub(crate) fn record(variant: usize, fields: Vec<Expr>, ty: Type, position: Position) -> Expr {
        let fields = fields.into_iter().enumerate().collect();
        Expr::new(ExprKind::Record { variant, fields, base: None }, ty, position)
    }

    pub(crate) fn branch(condition: Expr, then: Expr, otherwise: Expr, ty: Type, position: Position) -> Expr {
        let kind = ExprKind::If { condition: condition.into(), then: then.into(), otherwise: otherwise.into() };
        Expr::new(kind, ty, position)
    }

    /// Makes this the operand of a new expression at the same position.
    pub(crate) fn wrap(self, kind: impl FnOnce(Box<Expr>) -> ExprKind, ty: Type) -> Expr {
        let position = self.position;
        Expr::new(kind(Box::new(self)), ty, position)
    }

    /// Makes this the result of a block with the given type.
    pub(crate) fn in_block(self, ty: Type) -> Expr {
        self.wrap(|result| ExprKind::Block { statements: Vec::new(), result }, ty)
    }

    /// `let pattern = self;`.
    pub(crate) fn bound_to(self, pattern: Pattern) -> Expr {
        self.wrap(|value| ExprKind::Let { pattern, value, otherwise: None }, UNIT)
    }

    pub(crate) fn borrowed(self) -> Expr {
        let ty = Head::Ref.of(self.ty.clone());
        self.wrap(ExprKind::Borrow, ty)
    }

    /// Dereferences an expression whose type has been resolved to a reference.
    pub(crate) fn dereferenced(self) -> Expr {
        let ty = self.ty.inner().clone();
        self.wrap(ExprKind::Deref, ty)
    }

    /// The direct subexpressions, in order of evaluation.
    pub(crate) fn children(&self) -> Vec<&Expr> {
        children!(&self.kind,)
    }

    pub(crate) fn children_mut(&mut self) -> Vec<&mut Expr> {
        children!(&mut self.kind, mut)
    }

    /// The number of nodes in the tree.
    pub(crate) fn size(&self) -> usize {
        1 + self.children().into_iter().map(Expr::size).sum::<usize>()
    }

    /// The number of nodes in the tree that pass a test.
    pub(crate) fn count(&self, test: &dyn Fn(&ExprKind) -> bool) -> usize {
        usize::from(test(&self.kind))
            + self
                .children()
                .into_iter()
                .map(|child| child.count(test))
                .sum::<usize>()
    }

    pub(crate) fn height(&self) -> usize {
        1 + self.children().into_iter().map(Expr::height).max().unwrap_or(0)
    }

    /// Whether this names a location, as opposed to computing a value.
    pub(crate) fn is_place(&self) -> bool {
        use ExprKind::{Deref, Field, Index, Local, Slice};
        matches!(self.kind, Local(_) | Field(..) | Index { .. } | Slice { .. } | Deref(_))
    }

    /// Whether this is a place in a variable or behind a `&mut` reference, and not part of a temporary value.
    pub(crate) fn has_address(&self) -> bool {
        match &self.kind {
            ExprKind::Local(_) => true,
            ExprKind::Deref(pointer) if pointer.ty.head == Head::RefMut => true,
            ExprKind::Field(base, _) | ExprKind::Index { list: base, .. } | ExprKind::Deref(base) => base.has_address(),
            _ => false,
        }
    }

    /// The variable through which a place is reached.
    pub(crate) fn root(&self) -> Option<LocalId> {
        match &self.kind {
            ExprKind::Local(local) => Some(*local),
            ExprKind::Field(base, _) | ExprKind::Index { list: base, .. } | ExprKind::Deref(base) => base.root(),
            _ => None,
        }
    }
}
