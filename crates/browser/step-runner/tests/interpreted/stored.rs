//! Lists the answers that are stored in the workspace.

use design_schema::misconception::{self, Header};
use std::fs;
use std::path::{Path, PathBuf};
use step_runner::Step;
use workbook::answers::rust_files;

#[derive(Debug, PartialEq)]
pub(crate) enum Role {
    Starter,
    Solution,
    Alternative,
    Wrong {
        rejected_by: String,
        misconception: Option<String>,
    },
}

pub(crate) struct Stored {
    pub(crate) step: &'static Step,
    /// The path from the workspace's root.
    pub(crate) path: String,
    /// The answer's name in a [`step_runner::Check`].
    pub(crate) name: String,
    pub(crate) role: Role,
    pub(crate) source: String,
}

/// Every starter file and stored answer. A course copy has only the starter files.
pub(crate) fn all() -> Vec<Stored> {
    step_runner::steps().flat_map(of_step).collect()
}

fn of_step(step: &'static Step) -> Vec<Stored> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..");
    let read = |file: PathBuf, role: Role| Stored {
        step,
        path: file.strip_prefix(&root).unwrap().to_string_lossy().replace('\\', "/"),
        name: if role == Role::Solution {
            "solution".into()
        } else {
            stem(&file)
        },
        role,
        source: fs::read_to_string(&file).unwrap(),
    };
    let starter = root.join(format!("exercises/{}/.starter/src/{}.rs", step.design, step.step));
    let mut stored = vec![read(starter, Role::Starter)];
    let solutions = root.join("solutions").join(step.design);
    if solutions.exists() {
        stored.push(read(solutions.join(format!("src/{}.rs", step.step)), Role::Solution));
    }
    for file in rust_files(&solutions.join("styles").join(step.step)) {
        stored.push(read(file, Role::Alternative));
    }
    for file in rust_files(&solutions.join("misconceptions").join(step.step)) {
        let rejected_by = Header::of(&fs::read_to_string(&file).unwrap()).rejected_by;
        let misconception = Some(stem(&file)).filter(|name| !misconception::is_outside(name));
        stored.push(read(file, Role::Wrong { rejected_by, misconception }));
    }
    stored
}

fn stem(file: &Path) -> String {
    file.file_stem().unwrap().to_string_lossy().into_owned()
}
