//! Selects the answers that the tests are compiled against.

use crate::layout::{self, Design};
use anyhow::{Result, bail, ensure};
use std::path::{Path, PathBuf};

/// A comma-separated list of design folders and stored answers, relative to `solutions/`.
const SELECTION: &str = "STEP_RUNNER_ANSWERS";

/// One answer to one step.
pub(crate) struct Answer {
    pub(crate) design: Design,
    /// The stem of the test file: `step4_operate`.
    pub(crate) step: String,
    /// `solution`, or the stem of a stored answer's file.
    pub(crate) name: String,
    /// A module with the same public items as the step's starter file.
    pub(crate) source: PathBuf,
}

/// The answers listed in `STEP_RUNNER_ANSWERS`, or else every reference solution.
pub(crate) fn selected(root: &Path) -> Result<Vec<Answer>> {
    let entries = match layout::list_from_env(SELECTION) {
        Some(entries) => entries,
        None => layout::solved_designs(root)?,
    };
    let mut answers = Vec::new();
    for entry in entries {
        match entry.split('/').collect::<Vec<_>>()[..] {
            [design] => answers.extend(solution(root, design)?),
            [design, "misconceptions" | "styles", step, file] => answers.push(Answer {
                design: Design::new(root, design)?,
                step: step.into(),
                name: file.trim_end_matches(".rs").into(),
                source: root.join("solutions").join(&entry),
            }),
            _ => bail!(
                "{SELECTION} lists {entry:?}; use a design's folder, such as 04-retry-storm, or a stored answer, such \
                 as 04-retry-storm/misconceptions/STEP/NAME.rs"
            ),
        }
    }
    for answer in &answers {
        ensure!(
            answer.source.is_file(),
            "{} does not exist; restore it or correct {SELECTION}",
            answer.source.display()
        );
    }
    Ok(answers)
}

/// The reference solution to each step.
fn solution(root: &Path, design: &str) -> Result<Vec<Answer>> {
    let mut answers = Vec::new();
    for step in Design::new(root, design)?.steps()? {
        let source = root.join(format!("solutions/{design}/src/{step}.rs"));
        answers.push(Answer { design: Design::new(root, design)?, step, name: "solution".into(), source });
    }
    Ok(answers)
}
