//! Routes a test's calls to the answer that is being judged.
//!
//! A test passes the answer around as plain functions, and the judge calls them on threads of its own. The answer
//! therefore has to be global, and a process runs one test at a time.

use interpreter::{Error, ErrorKind, Function, Limits, Machine, Position, Program, Value};
use std::cell::RefCell;
use std::panic;
use std::rc::Rc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The work that all of a test's calls may do together. It takes about as long as the judge's timeout, which
/// needs a clock.
const FUEL_PER_TEST: u64 = 1_000_000_000;
const MAX_OUTPUT_BYTES: usize = 64_000;

/// Held for the whole of a test.
static TURN: Mutex<()> = Mutex::new(());
static ACTIVE: Mutex<Option<Arc<Session>>> = Mutex::new(None);

thread_local! {
    static RUNNER: RefCell<Option<Rc<Runner>>> = const { RefCell::new(None) };
}

/// What the answer did during a test, apart from returning values.
#[derive(Clone, Default)]
pub(crate) struct Log {
    pub(crate) output: String,
    /// The first panic or exceeded limit.
    pub(crate) fault: Option<Error>,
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

/// One test of one answer.
struct Session {
    program: Program,
    /// The answer's functions, in the order of the starter file.
    functions: Vec<Function>,
    fuel_used: AtomicU64,
    log: Mutex<Log>,
}

/// Starts a test with this program as the answer. Call [`finish`] before releasing the returned guard.
pub(super) fn start(program: &Program, functions: &[Function]) -> MutexGuard<'static, ()> {
    let turn = lock(&TURN);
    *lock(&ACTIVE) = Some(Arc::new(Session {
        program: program.clone(),
        functions: functions.to_vec(),
        fuel_used: AtomicU64::new(0),
        log: Mutex::default(),
    }));
    turn
}

/// Ends the test that is running.
pub(super) fn finish() -> Log {
    RUNNER.take();
    let Some(session) = lock(&ACTIVE).take() else {
        return Log::default();
    };
    // The judge abandons a thread that times out. This stops it at its next call.
    session.fuel_used.store(FUEL_PER_TEST, Ordering::Relaxed);
    std::mem::take(&mut lock(&session.log))
}

/// Calls the answer's version of the starter file's function with this index.
pub(super) fn call(index: usize, args: &mut [Value]) -> Value {
    let runner = Runner::current();
    runner.call(runner.session.functions[index], args)
}

/// One thread's machine.
struct Runner {
    session: Arc<Session>,
    machine: RefCell<Machine>,
}

impl Runner {
    fn current() -> Rc<Runner> {
        let create = || {
            let session = lock(&ACTIVE).clone().expect("answers are called only during a test");
            let machine = RefCell::new(Machine::new(&session.program, Limits::default()));
            Rc::new(Runner { session, machine })
        };
        RUNNER.with_borrow_mut(|runner| Rc::clone(runner.get_or_insert_with(create)))
    }

    fn call(&self, function: Function, args: &mut [Value]) -> Value {
        let mut machine = self.machine.borrow_mut();
        let result = machine.call(function, args);
        let output = machine.take_output();
        if !output.is_empty() {
            lock(&self.session.log).print(&output);
        }
        let fuel = machine.fuel_used() as u64;
        match result {
            Ok(value) if self.session.fuel_used.fetch_add(fuel, Ordering::Relaxed) < FUEL_PER_TEST => value,
            Ok(_) => self.fail(Error {
                kind: ErrorKind::Limit,
                position: Position::default(),
                message: "the calls in this test ran for too long in total".into(),
            }),
            Err(error) => self.fail(error),
        }
    }

    /// Unwinds to the judge's guard, as a compiled answer would. In WebAssembly this traps.
    fn fail(&self, error: Error) -> ! {
        let message = error.message.clone();
        lock(&self.session.log).fault.get_or_insert(error);
        // Unlike `panic!`, this does not print a location in this file.
        panic::resume_unwind(Box::new(message))
    }
}

/// A `Box<dyn Trait>` that the answer returned. The build script implements the designs' traits for it.
#[derive(Clone)]
pub(super) struct Object(Rc<Instance>);

struct Instance {
    runner: Rc<Runner>,
    /// The trait's methods in order, or `None` where the answer relies on the default.
    methods: Vec<Option<Function>>,
    /// `self`, followed by the arguments of the last call.
    args: RefCell<Vec<Value>>,
}

impl Object {
    pub(super) fn new(boxed: &Value, method_names: &[&str]) -> Object {
        let runner = Runner::current();
        let found = method_names.iter();
        let found: Vec<_> = found.map(|name| runner.session.program.method(boxed, name)).collect();
        let methods = found.iter().map(|method| Some(method.as_ref()?.0)).collect();
        let state = found.into_iter().flatten().next();
        let args = RefCell::new(vec![state.map_or(Value::UNIT, |(_, state)| state)]);
        Object(Rc::new(Instance { runner, methods, args }))
    }

    pub(super) fn defines(&self, method: usize) -> bool {
        self.0.methods[method].is_some()
    }

    /// Calls a method, after `store` has filled in its `N` arguments.
    pub(super) fn call<const N: usize>(&self, method: usize, store: impl FnOnce(&mut [Value])) -> Value {
        let Instance { runner, methods, args } = &*self.0;
        let function = methods[method].expect("the answer defines every required method");
        let mut args = args.borrow_mut();
        if args.len() <= N {
            args.resize(N + 1, Value::UNIT);
        }
        store(&mut args[1..]);
        runner.call(function, &mut args[..=N])
    }
}

/// No lock is held while its data is inconsistent, so poisoning can be ignored.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
