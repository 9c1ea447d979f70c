//! Takes source text through every check.

use crate::declare::{Declarer, Item, Resolver, Scope};
use crate::definitions::{Definitions, FunctionId, FunctionKind, Implementation, Origin};
use crate::error::{Error, Position, Result, invalid};
use crate::ir::ExprKind;
use crate::types::Head;
use crate::{Host, Value, analysis, check, gaps, source, warnings};
use std::sync::Arc;

/// A checked program. Threads can share it, each with its own [`Machine`](crate::Machine).
#[derive(Clone)]
pub struct Program {
    pub(crate) definitions: Arc<Definitions>,
    scope: Arc<Scope>,
    host_scope: Arc<Scope>,
    warnings: Arc<[String]>,
}

/// A function or method of a [`Program`].
#[derive(Clone, Copy, Debug)]
pub struct Function(pub(crate) FunctionId);

impl Program {
    /// Checks a source file. The error is [`Invalid`](crate::ErrorKind::Invalid) or
    /// [`Unsupported`](crate::ErrorKind::Unsupported).
    pub fn new(host: &Host, source: &str) -> Result<Program> {
        isolated(|| Program::check(host, source))
    }

    fn check(host: &Host, source: &str) -> Result<Program> {
        let (file, tokens) = source::parse(source)?;
        let mut others = Vec::new();
        match source::screen(&file, tokens.clone()).and_then(|()| Program::build(host, &file, &mut others)) {
            Err(first) if first.is_limitation() => {
                let (definitions, scope) = host.environment();
                others.extend(gaps::survey(&definitions, &scope, tokens));
                Err(gaps::combine(first, others))
            }
            Err(error) => Err(error),
            Ok(program) => Ok(Program { warnings: warnings::find(&program.definitions, source).into(), ..program }),
        }
    }

    /// Returns the first error, and adds the limitations in later functions to `others`.
    fn build(host: &Host, file: &syn::File, others: &mut Vec<Error>) -> Result<Program> {
        let (mut definitions, mut scope) = host.environment();
        let bodies = Declarer::new(&mut definitions, &mut scope, Origin::Program).file(&file.items)?;
        let mut checked = bodies.iter().map(|pending| -> Result<()> {
            let body = check::body(&definitions, pending.scope.as_deref().unwrap_or(&scope), pending)?;
            analysis::check_body(&definitions, pending.id, &body)?;
            definitions.functions[pending.id].implementation = Implementation::Source(Arc::new(body));
            Ok(())
        });
        if let Some(first) = checked.find_map(Result::err) {
            if first.is_limitation() {
                others.extend(checked.filter_map(Result::err).filter(Error::is_limitation));
            }
            return Err(first);
        }
        let program = Program {
            definitions: definitions.into(),
            scope: scope.into(),
            host_scope: host.scope.clone().into(),
            warnings: Arc::default(),
        };
        analysis::check_program(&program)?;
        Ok(program)
    }

    /// Describes code that is valid but probably unintended, such as `n // 2`.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// Finds the public function with this signature, in which types have the host's names.
    pub fn function(&self, signature: &str) -> Result<Function> {
        let wanted = Resolver::new(&self.definitions, &self.host_scope, None).signature(&syn::parse_str(signature)?)?;
        if let Some(&Item::Function(id)) = self.scope.get(&wanted.name) {
            let found = &self.definitions.functions[id];
            if found.is_public && found.body().is_some() && found.signature == wanted {
                return Ok(Function(id));
            }
        }
        invalid(Position::default(), format!("the file must define `pub {signature}`"))
    }

    /// Finds a method of a `Box<dyn Trait>`, and returns it with the value to pass as `self`. Returns `None` if the
    /// program relies on the trait's default.
    pub fn method(&self, object: &Value, name: &str) -> Option<(Function, Value)> {
        let Value::Record(data, _) = object else { return None };
        let owner = Some(Head::Data(*data).plain());
        let mut methods = self.definitions.members_named(name);
        let (id, _) = methods.find(|(_, method)| method.owner == owner && method.kind == FunctionKind::TraitMethod)?;
        Some((Function(id), object.parts().first()?.clone()))
    }

    /// Whether a method of the program mentions any parameter but `self`.
    pub(crate) fn uses_arguments(&self, method: Function) -> bool {
        let function = &self.definitions.functions[method.0];
        let arguments = 1..function.signature.params.len();
        let is_argument = |kind: &ExprKind| matches!(kind, ExprKind::Local(local) if arguments.contains(local));
        function.body().is_none_or(|body| body.expr.count(&is_argument) > 0)
    }
}

/// Runs the checks on a thread of their own. Unoptimised, syn needs about 30 kB of stack for each level of a type, and
/// `proc_macro2` keeps every source for as long as its thread runs.
#[cfg(not(target_family = "wasm"))]
fn isolated<T: Send>(check: impl FnOnce() -> T + Send) -> T {
    const STACK_BYTES: usize = 32 << 20;
    std::thread::scope(|scope| {
        let thread = std::thread::Builder::new()
            .stack_size(STACK_BYTES)
            .spawn_scoped(scope, check);
        thread
            .expect("cannot start a thread")
            .join()
            .unwrap_or_else(|panic| std::panic::resume_unwind(panic))
    })
}

/// Runs the checks, and then makes `proc_macro2` release the source.
#[cfg(target_family = "wasm")]
fn isolated<T>(check: impl FnOnce() -> T) -> T {
    let result = check();
    proc_macro2::extra::invalidate_current_thread_spans();
    result
}
