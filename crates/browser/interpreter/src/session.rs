//! Lets compiled code call a program as if it were compiled too, from any thread and with one budget for all calls.

use crate::{Error, ErrorKind, Function, Limits, Machine, Position, Program, Value};
use std::cell::RefCell;
use std::panic;
use std::rc::Rc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

const MAX_OUTPUT_BYTES: usize = 64_000;

/// What a program did during a [`Session`], apart from returning values.
#[derive(Clone, Default)]
pub struct Log {
    /// What it printed, up to 64 kB.
    pub output: String,
    /// The first panic or exceeded limit.
    pub fault: Option<Error>,
}

impl Log {
    fn print(&mut self, text: &str) {
        let space = MAX_OUTPUT_BYTES.saturating_sub(self.output.len());
        self.output.push_str(&text[..text.floor_char_boundary(space)]);
        if space > 0 && text.len() >= space {
            self.output.push_str("\n(further output is not shown)\n");
        }
    }
}

/// A series of calls to one program, such as those of one test.
pub struct Session {
    program: Program,
    fuel: u64,
    fuel_used: AtomicU64,
    log: Mutex<Log>,
}

impl Session {
    /// `fuel` is the work that all the calls may do together. Each call also has the default [`Limits`].
    pub fn new(program: &Program, fuel: u64) -> Arc<Session> {
        Arc::new(Session { program: program.clone(), fuel, fuel_used: AtomicU64::new(0), log: Mutex::default() })
    }

    /// Returns the log. Any later call fails, which stops a thread that has been abandoned.
    pub fn finish(&self) -> Log {
        self.fuel_used.store(self.fuel, Ordering::Relaxed);
        std::mem::take(&mut self.log())
    }

    /// The log is never left inconsistent, so poisoning can be ignored.
    fn log(&self) -> MutexGuard<'_, Log> {
        self.log.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// One thread's machine in a [`Session`].
pub struct Runner {
    session: Arc<Session>,
    machine: RefCell<Machine>,
}

impl Runner {
    /// Prepares to make calls on this thread.
    pub fn new(session: Arc<Session>) -> Rc<Runner> {
        let machine = RefCell::new(Machine::new(&session.program, Limits::default()));
        Rc::new(Runner { session, machine })
    }

    /// Calls a function, as [`Machine::call`] does.
    ///
    /// # Panics
    ///
    /// Unwinds with the message if the program panics or exceeds a limit. The session's log then has the fault.
    pub fn call(&self, function: Function, args: &mut [Value]) -> Value {
        let mut machine = self.machine.borrow_mut();
        let result = machine.call(function, args);
        let output = machine.take_output();
        if !output.is_empty() {
            self.session.log().print(&output);
        }
        let fuel = machine.fuel_used() as u64;
        match result {
            Ok(value) if self.session.fuel_used.fetch_add(fuel, Ordering::Relaxed) < self.session.fuel => value,
            Ok(_) => self.fail(Error {
                kind: ErrorKind::Limit,
                position: Position::default(),
                message: "the calls in this test ran for too long in total".into(),
            }),
            Err(error) => self.fail(error),
        }
    }

    /// Unwinds, as compiled code would. In WebAssembly this traps.
    fn fail(&self, error: Error) -> ! {
        let message = error.message.clone();
        self.session.log().fault.get_or_insert(error);
        // Unlike `panic!`, this does not print a location in this file.
        panic::resume_unwind(Box::new(message))
    }
}

/// A `Box<dyn Trait>` that a program returned.
#[derive(Clone)]
pub struct Object(Rc<Instance>);

struct Instance {
    runner: Rc<Runner>,
    /// The trait's methods in order, or `None` where the program relies on the default.
    methods: Vec<Option<Method>>,
    /// `self`, followed by the arguments of the last call.
    args: RefCell<Vec<Value>>,
}

#[derive(Clone, Copy)]
struct Method {
    function: Function,
    /// Converting an observation can cost more than the call, and a policy often leaves some methods empty.
    uses_arguments: bool,
}

impl Object {
    /// The other functions refer to a method by its index in `method_names`.
    pub fn new(runner: Rc<Runner>, boxed: &Value, method_names: &[&str]) -> Object {
        let program = &runner.session.program;
        let found = Vec::from_iter(method_names.iter().map(|name| program.method(boxed, name)));
        let describe = |&(function, _): &_| Method { function, uses_arguments: program.uses_arguments(function) };
        let methods = found.iter().map(|method| method.as_ref().map(describe)).collect();
        let state = found.into_iter().flatten().next();
        let args = RefCell::new(vec![state.map_or(Value::UNIT, |(_, state)| state)]);
        Object(Rc::new(Instance { runner, methods, args }))
    }

    /// Whether the program defines a method, instead of relying on the trait's default.
    #[inline(never)]
    pub fn defines(&self, method: usize) -> bool {
        self.0.methods[method].is_some()
    }

    /// Calls a method, as [`Runner::call`] does, after `store` has overwritten the `count` arguments that follow `self`.
    /// `store` is skipped if the method ignores them.
    pub fn call(&self, method: usize, count: usize, store: &dyn Fn(&mut [Value])) -> Value {
        let Instance { runner, methods, args } = &*self.0;
        let Method { function, uses_arguments } = methods[method].expect("the program defines every required method");
        let mut args = args.borrow_mut();
        if args.len() <= count {
            args.resize(count + 1, Value::UNIT);
        }
        if uses_arguments {
            store(&mut args[1..]);
        }
        runner.call(function, &mut args[..=count])
    }
}
