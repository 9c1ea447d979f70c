//! The simulator, which is a program of its own: asked only where a simulation is wanted, and compiled then.
//!
//! All else in `cargo learn` needs no design's code, so nobody who starts waits for it to be compiled.

use crate::build::Executable;
use crate::delegate;
use crate::steps::Entry;
use crate::workspace::Workspace;
use anyhow::{Context, Result, bail};
use design_schema::lab::{Lab, Run, Truth};
use design_schema::manifest::Question;
use serde::de::DeserializeOwned;
use std::path::PathBuf;
use std::process::{Command, Stdio};

/// Its package, and its program.
const NAME: &str = "lab-runner";

/// The simulator, compiled.
pub struct Simulator {
    program: Executable,
    root: PathBuf,
}

impl Simulator {
    /// Sees to it that it is compiled. Where that takes time a line says so, and cargo shows how far it is, on standard error.
    pub fn ready(workspace: &Workspace) -> Result<Simulator> {
        let program = delegate::compile(workspace, NAME, "the simulator")?;
        Ok(Simulator { program, root: workspace.root.clone() })
    }

    /// A design's lab, with `name=value` words turned.
    pub fn lab(&self, entry: &Entry, knobs: &[String]) -> Result<Lab> {
        self.query(&["lab", &entry.number()], knobs)
    }

    /// A complete run of it.
    pub fn run(&self, entry: &Entry, knobs: &[String], seed: u64) -> Result<Run> {
        self.query(&["run", &entry.number(), &seed.to_string()], knobs)
    }

    /// What it gives for each of a design's questions, in their order and units; not a number where it gives nothing.
    pub fn truths<'q>(&self, entry: &Entry, questions: impl IntoIterator<Item = &'q Question>) -> Result<Vec<f64>> {
        let told: Vec<Truth> = self.query(&["truths", &entry.number()], &[])?;
        let of = |id: &str| told.iter().find(|t| t.id == id)?.value.parse().ok();
        Ok(questions.into_iter().map(|q| of(&q.id).unwrap_or(f64::NAN)).collect())
    }

    fn query<T: DeserializeOwned>(&self, words: &[&str], knobs: &[String]) -> Result<T> {
        let done = Command::new(self.program.path())
            .args(words)
            .args(knobs)
            .current_dir(&self.root)
            .stdin(Stdio::null())
            .stderr(Stdio::inherit())
            .output()
            .with_context(|| format!("cannot start {}", self.program.path().display()))?;
        if !done.status.success() {
            bail!(
                "the simulator failed with {}; see its output above. To reproduce: cargo run --package {NAME} -- {}",
                done.status,
                words.join(" ")
            );
        }
        serde_json::from_slice(&done.stdout).with_context(|| {
            format!(
                "the simulator's output cannot be read; check that {} and `cargo learn` were built from the same clone",
                self.program.path().display()
            )
        })
    }
}
