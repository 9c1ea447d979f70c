//! Compiles the tests of one or many steps in a single cargo run, and attributes compiler errors to exercises.

use super::Session;
use super::bar::Bar;
use crate::passing;
use anyhow::{Result, bail};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::io::IsTerminal;
use std::path::Path;
use workbook::build::{Build, Executable, Message, Output, Span};
use workbook::steps::StepId;
use workbook::workspace::Workspace;

/// Identifies a test executable by exercise folder and test name.
pub(super) type Name = (String, String);

/// The executables and errors that a build produced.
#[derive(Debug, Default)]
pub(super) struct Builds {
    pub(super) programs: BTreeMap<Name, Executable>,
    /// For each exercise, the first error in each file, such as `src/step4_operate.rs:12`.
    pub(super) errors: BTreeMap<String, Vec<String>>,
}

/// A step's compiled tests.
pub(crate) struct Program {
    executable: Executable,
    /// The Rust answer that was compiled, if that is known. The file may be saved again while the tests run.
    pub(crate) answer: Option<String>,
}

impl Program {
    /// `before` is the answer's text before the build. If it has changed, either version may have been compiled.
    pub(super) fn new(session: &Session, at: StepId, executable: Executable, before: Option<String>) -> Program {
        let answer = passing::current_text(session, at).filter(|now| Some(now) == before.as_ref());
        Program { executable, answer }
    }

    pub(crate) fn path(&self) -> &Path {
        self.executable.path()
    }
}

/// The result of compiling one step.
pub(crate) enum Compiled {
    Built(Program),
    /// The location of the first error in each file. The diagnostics have been printed.
    Failed(Vec<String>),
    Stopped,
}

/// Compiles a step's tests, calling `progress` regularly. It prints only the compiler's diagnostics.
pub(crate) fn build_one(
    session: &Session,
    at: StepId,
    progress: &dyn Fn(),
    stop: &dyn Fn() -> bool,
) -> Result<Compiled> {
    let (workspace, entry) = (&session.workspace, session.catalogue.entry(at));
    let (package, folder, test) = (entry.manifest.slug.as_str(), &entry.folder, &entry.test(at.step));
    let answer = passing::current_text(session, at);
    let arguments = [
        "test",
        "--no-run",
        "--quiet",
        message_format(),
        "--package",
        package,
        "--test",
        test,
    ];
    let printer = DiagnosticPrinter::default();
    let progress = |messages: &[Message]| {
        printer.print_new(messages, cli_support::term::relay);
        progress();
    };
    let Some(output) = Build::new(&workspace.root, &[package], &arguments).run(&progress, stop)? else {
        return Ok(Compiled::Stopped);
    };
    match (output.success, output.executable(test)) {
        (true, Some(executable)) => Ok(Compiled::Built(Program::new(session, at, executable, answer))),
        (false, _) if output.finished() => Ok(Compiled::Failed(
            Builds::of(&output).errors.remove(folder).unwrap_or_default(),
        )),
        _ => bail!(
            "cargo could not build {test} of {package}; see its output above. To reproduce: cargo test -p {package} --test {test}"
        ),
    }
}

/// Compiles the given (package, test) pairs. Returns `None` if stopped.
///
/// Uses `cargo build`, which produces the same executables as `cargo test` but can keep going after an error.
pub(super) fn build(
    workspace: &Workspace,
    wanted: &[(String, Name)],
    bar: &Bar,
    stop: &dyn Fn() -> bool,
) -> Result<Option<Builds>> {
    let packages: BTreeSet<&str> = wanted.iter().map(|(package, _)| package.as_str()).collect();
    let packages = Vec::from_iter(packages);
    let tests: BTreeSet<&str> = wanted.iter().map(|(_, (_, test))| test.as_str()).collect();
    let mut arguments = vec!["build", "--keep-going", "--quiet", message_format()];
    arguments.extend(packages.iter().flat_map(|p| ["--package", p]));
    arguments.extend(tests.iter().flat_map(|t| ["--test", t]));
    let printer = DiagnosticPrinter::default();
    // Cargo builds a named test in every selected package that has one, so some may not be wanted.
    let progress = |messages: &[Message]| {
        printer.print_new(messages, |text| bar.relay(text));
        let built = messages.iter().filter(|m| m.executable.is_some()).map(name_of);
        bar.update(built.filter(|name| wanted.iter().any(|(_, w)| w == name)).count());
    };
    let Some(output) = Build::new(&workspace.root, &packages, &arguments).run(&progress, stop)? else {
        return Ok(None);
    };
    if !output.finished() && !output.success {
        bail!(
            "cargo could not build the tests; see its output above. To reproduce: cargo test --no-run -p {}",
            packages.join(" -p ")
        );
    }
    Ok(Some(Builds::of(&output)))
}

fn message_format() -> &'static str {
    let colour = match std::env::var("CARGO_TERM_COLOR").as_deref() {
        Ok("always") => true,
        Ok("never") => false,
        _ => std::io::stderr().is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|v| v.is_empty()),
    };
    if colour {
        "--message-format=json,json-diagnostic-rendered-ansi"
    } else {
        "--message-format=json"
    }
}

/// Prints each compiler diagnostic once, even if the build is repeated.
#[derive(Default)]
struct DiagnosticPrinter {
    printed: RefCell<BTreeSet<String>>,
}

impl DiagnosticPrinter {
    fn print_new(&self, messages: &[Message], print: impl Fn(&str)) {
        for text in messages.iter().filter_map(|m| m.message.as_ref()?.rendered.as_ref()) {
            if self.printed.borrow_mut().insert(text.clone()) {
                print(text);
            }
        }
    }
}

fn name_of(message: &Message) -> Name {
    let folder = message.manifest_path.parent().and_then(Path::file_name);
    (
        folder.unwrap_or_default().to_string_lossy().into_owned(),
        message.target.name.clone(),
    )
}

impl Builds {
    fn of(output: &Output) -> Builds {
        let tests = output.executables().filter(|(m, _)| m.target.is("test"));
        let programs = tests.map(|(m, executable)| (name_of(m), executable)).collect();
        let mut builds = Builds { programs, errors: BTreeMap::new() };
        for message in &output.messages {
            if let Some(diagnostic) = &message.message
                && diagnostic.level.starts_with("error")
                && let Some(span) = diagnostic.spans.iter().find(|s| s.is_primary)
            {
                builds.add_error(name_of(message).0, span);
            }
        }
        builds
    }

    /// Records an error if it is the first in its file.
    fn add_error(&mut self, folder: String, span: &Span) {
        let path = span.file_name.replace('\\', "/");
        let file = match path.split_once(&format!("{folder}/")) {
            Some((_, below)) => below.to_owned(),
            None => path,
        };
        let places = self.errors.entry(folder).or_default();
        if !places.iter().any(|p| p.starts_with(&format!("{file}:"))) {
            places.push(format!("{file}:{}", span.line_start));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn groups_executables_and_errors_by_exercise() {
        let artifact = |folder: &str, name: &str, kind: &str| {
            serde_json::json!({
                "reason": "compiler-artifact", "manifest_path": format!("/c/exercises/{folder}/Cargo.toml"),
                "target": {"name": name, "kind": [kind]}, "executable": format!("/t/{folder}-{name}"),
            })
        };
        let error = |file: &str, line: usize, level: &str| {
            serde_json::json!({
                "reason": "compiler-message", "manifest_path": "/c/exercises/04-y/Cargo.toml",
                "target": {"name": "y", "kind": ["lib"]},
                "message": {"level": level, "rendered": null, "spans": [
                    {"file_name": "other.rs", "line_start": 1, "is_primary": false},
                    {"file_name": file, "line_start": line, "is_primary": true},
                ]},
            })
        };
        let lines = [
            artifact("02-x", "step4_operate", "test").to_string(),
            artifact("02-x", "step1_predict", "test").to_string(),
            artifact("02-x", "x", "lib").to_string(),
            error("exercises/04-y/src/step3_choose.rs", 12, "error").to_string(),
            error("exercises/04-y/src/step3_choose.rs", 40, "error").to_string(),
            error("exercises\\04-y\\src\\step4_operate.rs", 3, "error").to_string(),
            error("exercises/04-y/src/step5_attack.rs", 3, "warning").to_string(),
            r#"{"reason":"build-finished","success":false}"#.to_owned(),
        ];
        let program = ("02-x".to_owned(), "step4_operate".to_owned());
        let mut output = Output::default();
        output
            .messages
            .extend(lines.map(|line| serde_json::from_str(&line).unwrap()));
        let builds = Builds::of(&output);
        assert_eq!(builds.programs.len(), 2);
        assert_eq!(builds.programs[&program].path(), Path::new("/t/02-x-step4_operate"));
        assert_eq!(
            builds.errors["04-y"],
            ["src/step3_choose.rs:12", "src/step4_operate.rs:3"]
        );
        assert!(output.finished());
    }
}
