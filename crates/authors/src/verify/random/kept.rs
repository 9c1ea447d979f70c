//! What was worked out once is read from a file: so a long run can be stopped, and goes on where it was.
//!
//! `verify` and the programs that it generates both compile this file.

use serde::Serialize;
use serde::de::DeserializeOwned;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

/// A short name for anything. Another compiler may give another one; then the work is done again.
pub(crate) fn name(of: impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    of.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}

/// What `work` gives for this question, from `folder` if it was asked before. A file that is cut off counts as none.
pub(crate) fn or<T: Serialize + DeserializeOwned, E>(
    folder: &Path,
    question: impl Hash,
    work: impl FnOnce() -> Result<T, E>,
) -> Result<T, E> {
    let file = folder.join(name(question));
    let read = std::fs::read(&file).ok();
    if let Some(known) = read.and_then(|text| serde_json::from_slice(&text).ok()) {
        return Ok(known);
    }
    let found = work()?;
    // What cannot be kept is worked out again the next time.
    if let (Ok(()), Ok(text)) = (std::fs::create_dir_all(folder), serde_json::to_vec(&found)) {
        let _ = std::fs::write(&file, text);
    }
    Ok(found)
}
