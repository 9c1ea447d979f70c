//! Where drills keep their answers and progress. Each is stored like a step of one exercise.

use anyhow::{Result, bail};

/// The drills' folder in `exercises/` and `solutions/`.
pub const FOLDER: &str = "drills";

/// The name of a drill's answer, starter and solution files.
pub fn file(number: &str) -> String {
    format!("{number}.toml")
}

/// A drill's name in the progress file and the gradebook.
pub fn key(number: &str) -> String {
    format!("{FOLDER}/{number}")
}

/// Finds the drill that a user typed, with or without its leading zero.
pub fn resolve(numbers: &[String], name: &str) -> Result<String> {
    let number = format!("{:0>2}", name.trim());
    match numbers {
        [] => bail!("data/drills is missing or empty; restore it with `dsr update`, or with git in a clone"),
        _ if numbers.contains(&number) => Ok(number),
        _ => bail!("there is no drill {name:?}; the drills are {}", numbers.join(", ")),
    }
}
