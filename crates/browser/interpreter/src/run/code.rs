//! The compiled form of a program.

use super::{Machine, Outcome};
use crate::Value;
use crate::ir::{LocalId, Pattern};
use std::cell::OnceCell;
use std::ops::Range;

type Closure<T> = Box<dyn Fn(&mut Machine) -> Outcome<T>>;

/// A compiled expression. Its cases let the commonest operands avoid an indirect call, or building a [`Value`].
pub(super) enum Code {
    Constant(Value),
    /// A constant expression. Evaluating it on first use keeps any panic where Rust would have it.
    Lazy(OnceCell<Value>, Box<Code>),
    /// A variable, or a field at some depth within it.
    Variable(LocalId, Vec<usize>),
    Bool(Closure<bool>),
    Int(Closure<i128>),
    Float(Closure<f64>),
    Computed(Closure<Value>),
}

// WebAssembly is optimised for size, so the hot paths have to insist on being inlined.
impl Code {
    pub(super) fn computed(run: impl Fn(&mut Machine) -> Outcome + 'static) -> Code {
        Code::Computed(Box::new(run))
    }

    pub(super) fn condition(run: impl Fn(&mut Machine) -> Outcome<bool> + 'static) -> Code {
        Code::Bool(Box::new(run))
    }

    /// The value, if it can be read without running anything.
    #[inline(always)]
    pub(super) fn peek<'a>(&'a self, machine: &'a Machine) -> Option<&'a Value> {
        match self {
            Code::Constant(value) => Some(value),
            Code::Lazy(cache, _) => cache.get(),
            Code::Variable(local, fields) => Some(field(machine.variable(*local), fields)),
            _ => None,
        }
    }

    #[inline(always)]
    pub(super) fn run(&self, machine: &mut Machine) -> Outcome {
        match self {
            Code::Computed(run) => run(machine),
            _ => self.evaluate(machine),
        }
    }

    fn evaluate(&self, machine: &mut Machine) -> Outcome {
        match self {
            Code::Constant(value) => Ok(value.clone()),
            Code::Lazy(cache, code) => match cache.get() {
                Some(value) => Ok(value.clone()),
                None => code.run(machine).map(|value| cache.get_or_init(|| value).clone()),
            },
            Code::Variable(local, fields) => Ok(field(machine.variable(*local), fields).clone()),
            Code::Bool(run) => run(machine).map(Value::Bool),
            Code::Int(run) => run(machine).map(Value::Int),
            Code::Float(run) => run(machine).map(Value::Float),
            Code::Computed(run) => run(machine),
        }
    }

    #[inline(always)]
    pub(super) fn test(&self, machine: &mut Machine) -> Outcome<bool> {
        match (self, self.peek(machine)) {
            (Code::Bool(run), _) => run(machine),
            (_, Some(value)) => Ok(value.is_true()),
            _ => Ok(self.run(machine)?.is_true()),
        }
    }

    #[inline(always)]
    pub(super) fn int(&self, machine: &mut Machine) -> Outcome<i128> {
        match (self, self.peek(machine)) {
            (Code::Int(run), _) => run(machine),
            (_, Some(Value::Int(value))) => Ok(*value),
            _ => Ok(self.run(machine)?.int()),
        }
    }

    #[inline(always)]
    pub(super) fn float(&self, machine: &mut Machine) -> Outcome<f64> {
        match (self, self.peek(machine)) {
            (Code::Float(run), _) => run(machine),
            (_, Some(Value::Float(value))) => Ok(*value),
            _ => Ok(self.run(machine)?.float()),
        }
    }
}

#[inline(always)]
fn field<'a>(mut value: &'a Value, path: &[usize]) -> &'a Value {
    for &index in path {
        value = &value.parts()[index];
    }
    value
}

pub(super) fn run_all(codes: &[Code], machine: &mut Machine) -> Outcome<Vec<Value>> {
    codes.iter().map(|code| code.run(machine)).collect()
}

/// The body of a function or closure.
pub(super) struct Routine {
    pub(super) code: Code,
    /// The fuel that a call costs, apart from its loops and further calls.
    pub(super) cost: usize,
    /// What a call counts towards the limit on depth.
    pub(super) height: usize,
    pub(super) locals: Range<LocalId>,
}

pub(super) struct CompiledClosure {
    pub(super) params: Vec<Pattern>,
    pub(super) routine: Routine,
    /// Whether it takes another closure, and so could be called again while it runs.
    pub(super) is_reentrant: bool,
}

pub(super) struct Executable {
    /// A routine for each function that the program defines.
    pub(super) functions: Vec<Option<Routine>>,
    pub(super) closures: Vec<CompiledClosure>,
}
