//! `--compile`: judges a step natively. Calling rustc directly leaves the clone's exercises alone, and lets several
//! students compile at once.

use crate::deadline::{Deadline, OutOfTime};
use crate::grade::{State, StepResult};
use crate::{files, scratch};
use anyhow::{Context, Result, ensure};
use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, mem, thread};
use workbook::build::link_flags;
use workbook::step_run::StepTests;
use workbook::steps::Entry;
use workbook::verdict::{self, Finding};

const POLL_INTERVAL: Duration = Duration::from_millis(10);

pub(crate) struct Compiler {
    root: PathBuf,
    /// The arguments that give rustc an exercise's dependencies.
    libraries: BTreeSet<String>,
}

impl Compiler {
    /// Asks cargo for the libraries that the grader itself was built from.
    pub(crate) fn prepare(root: &Path) -> Result<Compiler> {
        Ok(Compiler { root: root.into(), libraries: link_flags(root, "step-runner")? })
    }

    pub(crate) fn judge(&self, entry: &Entry, step: usize, exercise: &Path, deadline: Deadline) -> Result<StepResult> {
        let scratch = scratch::folder()?;
        let folder = scratch.path();
        files::copy(exercise, folder)?;
        let (name, test) = (entry.manifest.slug.replace('-', "_"), entry.test(step));
        let tests = workbook::read_text(&self.root.join("exercises").join(&entry.folder).join(entry.tests(step)))?;
        let test_file = format!("tests/{test}.rs");
        files::write(&folder.join(&test_file), tests.as_bytes())?;

        // Steps may share code, so replace only the other files that have errors with their starters.
        let mut others: Vec<String> = files::regular(&folder.join(".starter/src"))
            .map(|file| files::name(file.path()))
            .collect();
        others.retain(|file| *file != format!("{test}.rs"));
        let mut errors_elsewhere = None;
        while let Some(errors) = self.rustc(
            folder,
            deadline,
            &["--crate-type=lib", "--crate-name", &name, "src/lib.rs"],
        )? {
            let broken = match others.iter().position(|file| errors.contains(&format!("{file}:"))) {
                Some(index) => vec![others.swap_remove(index)],
                // A broken helper module or an unreadable file may belong to another step, so try without them all.
                None if !others.is_empty() && !errors.contains(&format!("{test}.rs:")) => {
                    errors_elsewhere = Some(errors);
                    mem::take(&mut others)
                }
                None => {
                    return Ok(StepResult::new(
                        State::DoesNotCompile,
                        errors_elsewhere.unwrap_or(errors),
                    ));
                }
            };
            for file in broken {
                fs::copy(folder.join(".starter/src").join(&file), folder.join("src").join(&file))?;
            }
        }
        if let Some(errors) = self.rustc(
            folder,
            deadline,
            &["--test", &format!("--extern={name}=lib{name}.rlib"), &test_file],
        )? {
            return Ok(StepResult::new(State::DoesNotCompile, errors));
        }
        let program = folder.join(&test).with_extension(env::consts::EXE_EXTENSION);
        let names = verdict::tests_in_order(&tests);
        let tests = StepTests {
            design: entry.folder.clone(),
            step: test,
            folder: folder.into(),
            names,
            skipped: Vec::new(),
        };
        let finished = tests
            .run(&program)
            .finish(&|| deadline.has_passed())?
            .ok_or(OutOfTime)?;
        Ok(match finished.finding {
            Finding::Passes { .. } => StepResult::of_pass(&finished.verdicts),
            // The system kills a process when the machine runs out of memory, whoever used it up.
            _ if finished.abnormal_exits.iter().any(|how| how.contains("signal 9 ")) => {
                StepResult::stopped("killed by the system")
            }
            Finding::Fails(mut failure) => {
                verdict::diagnose(&mut failure, &program, folder, &|| deadline.has_passed())?;
                StepResult::of_failure(failure.verdict)
            }
        })
    }

    /// Returns the errors in the code, if there are any.
    fn rustc(&self, folder: &Path, deadline: Deadline, arguments: &[&str]) -> Result<Option<String>> {
        let log = folder.join("errors.txt");
        let mut rustc = Command::new(env::var_os("RUSTC").unwrap_or("rustc".into()))
            .args(["--edition=2024", "--error-format=short", "-Awarnings"])
            .args(&self.libraries)
            .args(arguments)
            .current_dir(folder)
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(File::create(&log)?)
            .spawn()
            .context("cannot start rustc")?;
        // A constant or a macro can keep the compiler busy for ever.
        while rustc.try_wait()?.is_none() {
            if deadline.has_passed() {
                rustc.kill()?;
                rustc.wait()?;
                return Err(OutOfTime.into());
            }
            thread::sleep(POLL_INTERVAL);
        }
        if rustc.wait()?.success() {
            return Ok(None);
        }
        let errors = fs::read(log)?;
        let errors = String::from_utf8_lossy(&errors);
        // A full disk or a missing linker is not the student's mistake.
        ensure!(errors.contains(".rs:"), "rustc failed: {errors:.500}");
        Ok(Some(errors.into()))
    }
}
